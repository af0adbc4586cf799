//! The only move of a step `deliver`: its messages travel, and each receiver shows what it has compared.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{AppendReply, AppendRequest, Body, Message};

use super::marks::Marks;
use super::request::{Answer, Check, Rewrite, span};
use super::{Flight, Load, Move, Setting, election, last_index};
use crate::model::address::position;
use crate::model::text::entries;
use crate::story::repair::{Arrived, Pin};
use crate::whiteboard::answer::Role;
use crate::whiteboard::stage::{Delivery, Guess};

/// Returns the move. `guesses` are those at the end of the step.
pub(super) fn only_move(setting: Setting<'_>, delivery: &Delivery, guesses: &[Guess]) -> Move {
    let mut shown = Move { marks: alloc::vec![Marks::default(); setting.before.len()], ..Move::default() };
    for message in &delivery.messages {
        let (from, to) = (position(message.from), position(message.to));
        if setting.before[to].role == Role::Down {
            continue;
        }

        // The first of several messages can change what the receiver compares with the next one.
        let is_alone = delivery.messages.iter().filter(|other| other.to == message.to).count() == 1;
        let end = |server: usize| (server, last_index(&setting.before[server]));
        let words = |words: &str| Flight { from: end(from), to: end(to), load: Load::Words(words.into()) };
        let flight = match &message.body {
            Body::VoteRequest(_) => {
                if is_alone {
                    vote(&mut shown, setting, message, delivery);
                }
                election::request(setting, message.from, message.to)
            }
            Body::AppendRequest(request) => {
                let check = Check::of(message, request.prev, delivery);
                if is_alone {
                    append(&mut shown, setting, request, check);
                }
                check.flight()
            }
            Body::AppendReply(reply) => {
                shown.marks[from].pin = pin(message, &delivery.guesses, guesses);
                words(if matches!(reply, AppendReply::Accepted { .. }) { "got it" } else { "no" })
            }
            Body::VoteReply(reply) => words(if reply.granted { "yes" } else { "no" }),
            Body::SnapshotChunk(_) => {
                let rewrite = Rewrite::of(message.to, setting);
                (shown.marks[to].deleted_from, shown.marks[to].arrived) = (rewrite.deleted_from(), rewrite.arrived);
                words("snapshot")
            }
            Body::SnapshotReply(_) => words("got it"),
            _ => continue,
        };
        if shown.flights.iter().all(|other| (other.from.0, other.to.0) != (from, to)) {
            shown.flights.push(flight);
        }
    }

    if delivery.messages.len() > 1 || setting.breach().is_some() {
        shown.sentence = String::new();
    }
    shown
}

fn vote(shown: &mut Move, setting: Setting<'_>, request: &Message, delivery: &Delivery) {
    let mut decisions = delivery.decisions.iter();
    let Some(decided) = decisions.find(|it| it.server == request.to && election::is_vote(it)) else { return };
    let marks = election::ballot(decided, setting.names);

    // The log of the candidate may have changed since it sent the request.
    if let Body::VoteRequest(sent) = &request.body
        && marks.last_entry.is_some()
        && delivery.logs[position(request.from)].contains(sent.last)
    {
        shown.marks[position(request.from)].last_entry = Some(sent.last.index);
    }
    shown.marks[position(request.to)] = marks;
    shown.sentence = election::sentence(decided, setting.names);
}

fn append(shown: &mut Move, setting: Setting<'_>, request: &AppendRequest, check: Check) {
    let rewrite = Rewrite::of(check.follower, setting);
    let mut marks = Marks { deleted_from: rewrite.deleted_from(), arrived: rewrite.arrived, ..check.marks() };

    let mut deeds = Vec::from_iter(rewrite.deleted().map(|deleted| format!("deletes {deleted}")));
    if let Some(Arrived { first, last }) = rewrite.arrived {
        deeds.push(format!("appends {}", entries(first, last)));
        marks.remark = Some(format!("appends {}", span(first, last)));
    }
    if let Some((first, last)) = request.entries.first().zip(request.entries.last())
        && deeds.is_empty()
        && check.answer == Answer::Accepts
    {
        deeds.push(format!("already has {}, and deletes nothing", entries(first.id.index, last.id.index)));
        marks.remark = Some(format!("already has {}", span(first.id.index, last.id.index)));
    }

    let clause = check.clause(setting.names);
    shown.sentence = match deeds.as_slice() {
        [] => format!("{clause}."),
        _ => format!("{clause}. It {}.", deeds.join(", and ")),
    };
    shown.marks[position(check.follower)] = marks;
}

/// Returns nextIndex for the sender of a reply.
fn pin(reply: &Message, before: &[Guess], after: &[Guess]) -> Option<Pin> {
    let next = Guess::among(after, (reply.to, reply.from))?.next;
    let from = Guess::among(before, (reply.to, reply.from)).map(|guess| guess.next).filter(|from| *from > next);
    Some(Pin { next, from })
}
