//! Explains why an entry is not applied, not on disk, or no longer in the log.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Event, LogIndex};

use super::look::Look;
use super::{Cause, NotSo, Thing, committed, otherwise, server};
use crate::model::command::Command;
use crate::model::reason;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::view::{EntryView, ServerView};

pub(super) fn not_durable(look: &Look<'_>, server: &ServerView, entry: &EntryView) -> Result<Vec<Cause>, NotSo> {
    let (id, index) = (server.id, entry.id.index);
    let about = Thing::Entry { server: id, index };
    if entry.durable {
        return otherwise(format!("{id} has entry {index} on its disk."));
    }
    let mut causes = Vec::new();
    let words = if server.writes == 0 {
        format!("{id} has entry {index} in memory, and has not started to write it.")
    } else {
        format!("{id} has entry {index} in memory, and its disk has not finished writing it.")
    };
    let appended = look.last_log_event(id, &|event| holds(event, index));
    causes.push(Cause::new(words, about).when(appended.as_ref()));
    let began = look.last(&|record| {
        matches!(&record.what, TraceEvent::WriteBegan { server, entries, .. } if *server == id && *entries > 0)
    });
    causes.extend(began.filter(|_| server.writes > 0).map(|began| look.told(&began)));
    causes.extend(disk(look, server));
    causes.extend(server::paused(look, server));
    causes.extend(appended.and_then(|appended| look.cause_of(&appended)).map(|arrived| look.told(&arrived)));
    Ok(causes)
}

/// Explains a stalled or slow disk.
fn disk(look: &Look<'_>, server: &ServerView) -> Option<Cause> {
    let id = server.id;
    let usual = look.timeline.setup().disk;
    let words = if server.disk.stalled {
        format!("The disk of {id} is stalled, and finishes no writes.")
    } else if server.disk.write_max + server.disk.sync_max > usual.write_max + usual.sync_max {
        format!("The disk of {id} is slower than at the start.")
    } else {
        return None;
    };
    let set = look.done(&|command| matches!(command, Command::SetDisk { server, .. } if *server == id));
    Some(Cause::new(words, Thing::Server(id)).when(set.as_ref()))
}

fn holds(event: &Event, index: LogIndex) -> bool {
    matches!(event, Event::Appended { first, last } if (*first..=last.index).contains(&index))
}

pub(super) fn not_applied(look: &Look<'_>, server: &ServerView, entry: &EntryView) -> Result<Vec<Cause>, NotSo> {
    let (id, index) = (server.id, entry.id.index);
    let about = Thing::Entry { server: id, index };
    if entry.applied {
        return otherwise(format!("{id} has applied entry {index}."));
    }
    if server.role.is_none() {
        let words =
            format!("{id} keeps its state machine in memory, and applies the log again after a restart (Figure 2).");
        let mut causes = [Cause::new(words, Thing::Server(id))].to_vec();
        causes.extend(server::stopped(look, server));
        return Ok(causes);
    }
    if !server.knows_committed(index) {
        let words =
            format!("Only committed entries are applied, and {id} does not know that this one is committed (§5.3).");
        let mut causes = [Cause::new(words, about)].to_vec();
        causes.extend(committed::is_not(look, server, entry)?);
        return Ok(causes);
    }
    let committed =
        look.last_log_event(id, &|event| matches!(event, Event::Committed { through } if through.index >= index));
    let words = format!(
        "{id} knows that entry {index} is committed, but has applied its log only up to entry {}.",
        server.applied
    );
    let mut causes = [Cause::new(words, about).when(committed.as_ref())].to_vec();
    if !entry.durable {
        let words = format!("{id} applies only entries that are on its disk, and this one is not there yet.");
        causes.push(Cause::new(words, about));
        causes.extend(not_durable(look, server, entry)?);
    } else if let Some(first) = first_not_durable(look, server) {
        let words = format!("The disk of {id} is still writing the entries from {first} on.");
        causes.push(Cause::new(words, Thing::Server(id)));
    }
    causes.extend(server::paused(look, server));
    Ok(causes)
}

fn first_not_durable(look: &Look<'_>, server: &ServerView) -> Option<LogIndex> {
    let first = look.node(server.id)?.durable_index().max(server.base.index).next();
    look.id_at(server, first).map(|id| id.index)
}

/// Explains why an entry is no longer in a log.
pub(super) fn gone(look: &Look<'_>, server: &ServerView, index: LogIndex) -> Result<Vec<Cause>, NotSo> {
    let id = server.id;
    let about = Thing::Entry { server: id, index };
    let erases = |record: &Record| match &record.what {
        TraceEvent::Node { server, event: Event::Truncated { first, last, .. } } => {
            *server == id && (*first..=last.index).contains(&index)
        }
        TraceEvent::Node { server, event: Event::SnapshotInstalled { last, keep_suffix: false } } => {
            *server == id && last.index < index
        }
        TraceEvent::Commanded(Command::Wipe { server }) => *server == id,
        TraceEvent::Crashed { server: of, .. } => *of == id && !survives(look, record, server, index),
        _ => false,
    };
    let appended = |before: RecordId| look.log_event_before(before, id, &|event| holds(event, index));
    let mut first = appended(RecordId(look.view.records));
    // If there is another entry now, the question is about the one before.
    if look.id_at(server, index).is_some() {
        first = first.and_then(|now| appended(now.id));
    }
    let mut found = None;
    if let Some(first) = &first {
        look.each(first.id, RecordId(look.view.records), &mut |record| {
            if found.is_none() && erases(record) {
                found = Some(record.clone());
            }
        });
    }
    let (Some(found), Some(first)) = (found, first) else {
        let last = server::last_of(server).index;
        if index > last {
            let words = format!("{id} has never had an entry {index}, as far as is known. Its log ends at {last}.");
            return Ok([Cause::new(words, Thing::Server(id))].to_vec());
        }
        return otherwise(format!("As far as is known, {id} has not lost an entry at index {index}."));
    };
    let mut causes = [look.told(&found)].to_vec();
    if let TraceEvent::Node { event: event @ Event::Truncated { by, .. }, .. } = &found.what {
        causes.extend(look.timeline.reason(found.id).map(|compared| Cause::new(reason::rule(event, compared), about)));
        let elected = look.landmark_before(found.id, &|record| {
            matches!(&record.what, TraceEvent::Node { event: Event::BecameLeader { term }, .. } if *term == by.term)
        });
        causes.extend(elected.map(|elected| look.told(&elected)));
        causes.extend(look.cause_of(&found).map(|arrival| look.told(&arrival)));
    } else if let TraceEvent::Crashed { .. } = found.what {
        causes.push(Cause::new("A crash loses everything that is not on disk.", about));
    }
    let before = look.told(&first);
    causes.push(Cause { words: format!("Earlier, the entry was there: {}", before.words), ..before });
    Ok(causes)
}

/// Whether an entry survived a crash. The log at the next start decides, or the disk if the server has not started
/// since.
fn survives(look: &Look<'_>, crash: &Record, server: &ServerView, index: LogIndex) -> bool {
    let starts = |record: &&Record| {
        record.id > crash.id && matches!(record.what, TraceEvent::Started { server: of, .. } if of == server.id)
    };
    match look.timeline.records().iter().find(starts).map(|record| &record.what) {
        Some(TraceEvent::Started { last, .. }) => *last >= index,
        Some(_) | None => look.id_at(server, index).is_some(),
    }
}
