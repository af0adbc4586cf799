//! The picture of a request with its receivers, and the scenes in which one of them follows Figure 2.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{LogIndex, Role};

use super::Form;
use super::call::{Reaction, Receiver};
use super::situation::Situation;
use crate::pictures::notation::Owner;
use crate::practice::logs::terms;
use crate::practice::{Look, Outcome, Picture, Row, Scene, Tile, Value};

/// The position of the rule that compares an entry with the message, among the rules of AppendEntries.
const MATCH_RULE: usize = 1;
/// The caption names the sender of a message, and its entries have their own row.
const SHOWN_ELSEWHERE: [&str; 3] = ["leaderId", "candidateId", "entries"];

impl Form {
    /// Returns the positions of the receiver's rules that the question is about.
    const fn rules(self) -> &'static [usize] {
        match self {
            Self::Vote => &[0, 1, 2],
            Self::Accept | Self::Delete => &[0, 1, 2, 3],
            Self::Commit => &[0, 1, 4],
        }
    }

    pub(super) const fn reply(self, reaction: &Reaction) -> &'static str {
        match self {
            Self::Vote if !reaction.is_yes => "refuses",
            _ if !reaction.is_yes => "rejects",
            Self::Vote => "grants its vote",
            Self::Accept | Self::Delete | Self::Commit => "accepts",
        }
    }

    /// Returns the reply as it continues a sentence after the name of the server.
    pub(super) const fn decision(self, reaction: &Reaction) -> &'static str {
        match (self, reaction.is_yes) {
            (Self::Vote, true) => "grants its vote",
            (Self::Vote, false) => "refuses its vote",
            (_, true) => "accepts the message",
            (_, false) => "rejects the message",
        }
    }

    fn row(self, Receiver { id, log, state }: &Receiver) -> Row {
        let mut row = Row::new(id, terms(log));
        row.owner = Some(Owner { term: state.term, role: Some(Role::Follower) });
        row.facts.push(format!("term {}", state.term));
        match self {
            Self::Vote => row.facts.push(state.vote.map_or("no vote".into(), |vote| format!("voted for {vote}"))),
            Self::Commit => {
                row.facts.push(format!("commitIndex {}", state.commit));
                (1..=state.commit.0).for_each(|index| row.show(LogIndex(index), Look::Committed));
            }
            Self::Accept | Self::Delete => {}
        }
        row
    }
}

impl Situation {
    /// Returns the message above its receivers, which are the last rows.
    pub(super) fn picture(&self) -> Option<Picture> {
        let (call, figure) = (&self.call, self.call.figure(self.receivers.first()?)?);
        let fields = figure.fields.iter().filter(|(name, _)| !SHOWN_ELSEWHERE.contains(name));
        let values = fields.map(|(name, value)| Value::new(name, value)).collect();

        let mut rows = Vec::from_iter(self.receivers.iter().map(|receiver| call.form.row(receiver)));
        if !call.entries.is_empty() {
            rows[0].begins_group = true;
            let tiles = call.entries.iter().map(|id| Tile { index: id.index, term: id.term, ..Tile::default() });
            rows.insert(0, Row { name: "entries".into(), tiles: tiles.collect(), ..Row::default() });
        }
        let contents = if call.form == Form::Commit { ", without entries" } else { "" };
        Some(Picture { caption: format!("{} from {}{contents}", figure.name, call.from), values, rows })
    }

    /// Returns a scene for each rule that a receiver gets to.
    pub(super) fn scenes(&self, receiver: &Receiver, reaction: &Reaction) -> Option<Vec<Scene>> {
        let (form, rules) = (self.call.form, self.call.figure(receiver)?.rules);
        let reached = form.rules().iter().filter_map(|&at| Some((at, rules.get(at)?.asks, rules[at].finds.as_ref()?)));

        let mut aside = self.picture()?;
        let place = aside.rows.iter().position(|row| row.name == receiver.id.to_string())?;
        aside.rows.iter_mut().filter(|row| !row.facts.is_empty()).for_each(|row| row.is_aside = true);
        let before = Row { is_aside: false, ..aside.rows[place].clone() };
        let after = Row { begins_group: before.begins_group, ..form.row(&reaction.after).after(&before) };

        let scene = |(at, asks, finds): (usize, &str, &String)| {
            let mut row = if form != Form::Vote && at > MATCH_RULE { after.clone() } else { before.clone() };
            match (form, at) {
                (Form::Vote, 2) => row.show(receiver.log.last().index, Look::Watched),
                (Form::Accept | Form::Delete | Form::Commit, MATCH_RULE) => {
                    row.show(self.call.anchor.index, Look::Watched);
                }
                _ => {}
            }

            let mut picture = aside.clone();
            picture.rows[place] = row;
            Scene { title: asks.into(), text: finds.clone(), picture }
        };
        let mut scenes = Vec::from_iter(reached.map(scene));

        let last = &mut scenes.last_mut()?.picture.rows[place];
        last.owner = after.owner;
        last.facts = after.facts;
        last.outcome = Some(Outcome { is_yes: reaction.is_yes, text: form.reply(reaction).into() });
        Some(scenes)
    }
}
