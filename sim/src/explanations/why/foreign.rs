//! Answers questions about the run of another implementation. Its timers, links and disks are unknown, so an answer names
//! only recorded events.

use alloc::vec::Vec;

use raftarium_core::Event;

use super::look::Look;
use super::{Asks, CAUSES_MAX, Cause, Question, Thing};
use crate::model::trace::{Record, RecordId, TraceEvent};

pub(super) fn causes(look: &Look<'_>, question: Question) -> Vec<Cause> {
    let (mut causes, mut end) = (Vec::new(), RecordId(look.view.records));
    while causes.len() + 1 < CAUSES_MAX
        && let Some(record) = look.last_before(end, &|record| matters(look, question, record))
    {
        causes.push(look.told(&record));
        end = record.id;
    }
    causes.push(Cause::new("The recording tells no more about this.", question.about));
    causes
}

fn matters(look: &Look<'_>, Question { asks, about }: Question, record: &Record) -> bool {
    let (server, event) = match &record.what {
        TraceEvent::Node { server, event } => (*server, event),
        TraceEvent::Sent { packet, .. } => return about == Thing::Packet(*packet),
        _ => return false,
    };
    let is_about_log = matches!(event, Event::Appended { .. } | Event::Truncated { .. } | Event::Committed { .. });
    match (about, event) {
        (Thing::Entry { index, .. }, Event::Appended { first, last } | Event::Truncated { first, last, .. }) => {
            (*first..=last.index).contains(&index)
        }
        (Thing::Server(id), _) if asks == Asks::Lags => id == server && is_about_log,
        (Thing::Server(id), Event::VoteGranted { to, term }) if *to == id => {
            look.find(id).is_some_and(|it| it.term == *term)
        }
        (Thing::Server(id), _) => id == server && !is_about_log,
        (Thing::Cluster, _) => !is_about_log,
        _ => false,
    }
}
