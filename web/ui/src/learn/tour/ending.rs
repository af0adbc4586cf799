//! The last screen of the tour: the three rules, the link for a friend, and two offers beside the course.

use std::rc::Rc;

use raftarium_sim::core::{LogIndex, NodeId, Role, Term};
use raftarium_sim::notation::{Cell, Commitment, Owner, Picture, Remark, Row, Tile};
use yew::prelude::*;

use crate::browser::clipboard;
use crate::common::library::tour::link_for_others;
use crate::picture::logs::LogTable;
use crate::picture::primer::Primer;
use crate::picture::words::Word;
use crate::state::learn::lesson::Turn;
use crate::state::learn::tour::Language;
use crate::state::{About, Dispatch, NoticeAction, PlaceAction, on, use_dispatch};

const PAPER: &str = "https://raft.github.io/raft.pdf";

/// A server in the picture of a rule.
struct RuleServer {
    role: Role,
    /// Its log has the writes x=1 to x=`entries`.
    entries: u64,
    says: Option<Word>,
}

/// A rule, with the three servers that illustrate it.
struct Rule {
    key: &'static str,
    term: Term,
    servers: [RuleServer; 3],
}

const RULES: [Rule; 3] = [
    Rule {
        key: "rule_leader",
        term: Term(1),
        servers: [
            RuleServer { role: Role::Leader, entries: 0, says: Some(Word::Leader) },
            RuleServer { role: Role::Follower, entries: 0, says: Some(Word::Grant) },
            RuleServer { role: Role::Follower, entries: 0, says: Some(Word::Grant) },
        ],
    },
    Rule {
        key: "rule_commit",
        term: Term(1),
        servers: [
            RuleServer { role: Role::Leader, entries: 1, says: Some(Word::Answer) },
            RuleServer { role: Role::Follower, entries: 1, says: Some(Word::Acknowledge) },
            RuleServer { role: Role::Follower, entries: 0, says: None },
        ],
    },
    Rule {
        key: "rule_vote",
        term: Term(2),
        servers: [
            RuleServer { role: Role::Follower, entries: 1, says: Some(Word::Refuse) },
            RuleServer { role: Role::Follower, entries: 1, says: Some(Word::Refuse) },
            RuleServer { role: Role::Candidate, entries: 0, says: Some(Word::AskVote) },
        ],
    },
];

pub(super) fn rules(language: &Language) -> Html {
    let card = |rule: &Rule| {
        html! {
            <li>
                <div class="log" aria-hidden="true">
                    <LogTable picture={Rc::new(picture(rule, language))} label="" primer={Primer { words: language.picture.clone(), ..Primer::default() }} />
                </div>
                <p>{ language.page(rule.key) }</p>
            </li>
        }
    };
    html! { <ol class="tour-rules">{ for RULES.iter().map(card) }</ol> }
}

fn picture(rule: &Rule, language: &Language) -> Picture {
    let mut rows = Vec::new();
    for (number, server) in (1..).zip(&rule.servers) {
        let says = server.says.map(|word| language.picture.text(word).to_owned());
        rows.push(Row {
            number,
            name: NodeId(number as u64).to_string(),
            owner: Some(Owner { term: rule.term, role: Some(server.role) }),
            cells: (1..=server.entries).map(committed).collect(),
            remark: says.map(|text| Remark { text, ..Remark::default() }),
            ..Row::default()
        });
    }

    let length = rule.servers[0].entries;
    Picture::new(&Vec::from_iter((1..=length).map(LogIndex)), rows)
}

fn committed(index: u64) -> Cell {
    let tile =
        Tile { command: format!("x={index}"), commitment: Commitment::Committed, term: Term(1), ..Tile::default() };
    Cell::new(LogIndex(index), Some(tile))
}

pub(super) fn ways_on(dispatch: &Dispatch, language: &Language) -> Html {
    let label = |key: &str| {
        let about = format!("{key}_about");
        html! { <><span>{ language.page(key) }</span>{ " " }<small>{ language.page(&about) }</small></> }
    };
    let way = |key: &str, onclick: Callback<MouseEvent>| {
        html! { <button type="button" class="button" {onclick}>{ label(key) }</button> }
    };

    html! {
        <div class="exits">
            <CopyLink label={language.page("copy").to_owned()} done={language.page("copied").to_owned()} language={language.tag.clone()} />
            { way("lab", on(dispatch, PlaceAction::Learn(Turn::Lab))) }
            <a class="button" href={PAPER} target="_blank" rel="noreferrer">{ label("paper") }</a>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CopyProps {
    label: AttrValue,
    done: AttrValue,
    /// The tag of the reader's language.
    language: AttrValue,
}

/// Copies the address of the tour's beginning in the reader's language. Without a clipboard, it shows the address.
#[component]
fn CopyLink(props: &CopyProps) -> Html {
    let dispatch = use_dispatch();
    let is_copied = use_state_eq(|| false);
    let label = if *is_copied { &props.done } else { &props.label };

    let tag = props.language.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let link = link_for_others(&tag);
        let (dispatch, is_copied, shown) = (dispatch.clone(), is_copied.clone(), link.clone());
        clipboard::copy(&link, move |has_worked| {
            is_copied.set(has_worked);
            if !has_worked {
                dispatch.emit(NoticeAction::ShowError(About::Command, shown.clone()).into());
            }
        });
    });
    html! { <button type="button" class="button" aria-live="polite" {onclick}>{ label }</button> }
}
