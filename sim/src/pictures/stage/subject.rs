//! Chooses the meter and the client of a figure, so that both show what its text is about.
//!
//! A sentence of the story names its count and its request. A caption is in any language, and is never read. Its subject is
//! the entry in its focus, or the election or the request of a server in its focus. Without a focus, it is the only election or
//! request of its beat. If there are several, or if the beat also has another command such as a crash, there is no subject.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Event, Instant, LogIndex, NodeId};

use super::{Headline, speech};
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::request::{Request, RequestStatus};
use crate::model::trace::{Record, TraceEvent};
use crate::pictures::notation::cluster::tile;
use crate::story::{Counts, Meter, Story};
use crate::world::view::{EntryView, ServerView, View, entry_at};

/// The facts about the beat whose caption a figure shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Captioned {
    /// The beginning of the beat.
    pub begins: Instant,
    /// The time at which the picture rests below the caption.
    pub rests: Instant,
    /// The servers that the caption points at, each with the index of an entry or without.
    pub focus: Vec<(NodeId, Option<LogIndex>)>,
}

/// What a text is about.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    /// The count.
    pub meter: Option<Meter>,
    /// The entry whose copies are counted, in a few letters: `x=1`, or `#3` without a command.
    pub counted: Option<String>,
    /// The request.
    pub request: Option<Request>,
}

impl Subject {
    /// Returns the subject of the story's own sentence.
    pub(super) fn of_headline(story: &Story, headline: &Headline, view: &View) -> Self {
        let own = view.requests.iter().find(|request| Some(request.id) == headline.line.request);
        let request = if story.is_stream(view) { own.or(view.requests.last()) } else { own };
        Self { meter: headline.meter.as_deref().cloned(), counted: None, request: request.cloned() }
    }

    /// Returns the subject of a caption. `records` are those up to the moment of `view`.
    pub(super) fn of_beat(
        story: &Story,
        headline: &Headline,
        view: &View,
        records: &[Record],
        beat: &Captioned,
    ) -> Self {
        if beat.focus.iter().any(|(_, index)| index.is_some()) {
            return Self::of_focused_entry(story, view, beat).unwrap_or_default();
        }

        let recent = &records[records.partition_point(|record| record.at < beat.begins)..];
        if beat.focus.is_empty() && recent.iter().any(is_other_command) {
            return Self::default();
        }

        // A repair of the network can take the story's sentence while a vote goes on.
        let request = only_request(view, beat);
        let votes = headline.meter.as_deref().filter(|meter| meter.counts == Counts::Votes && !meter.is_enough());
        let Some(meter) = story.meter_of_beat(view, &headline.line, beat.begins).or_else(|| votes.cloned()) else {
            return Self { request: request.cloned(), ..Self::default() };
        };

        // The count of copies must be that of the beat's write.
        if meter.counts == Counts::Copies {
            let copy = meter.entry.and_then(|id| copy_at(view, meter.by, id.index).filter(|(_, own)| own.id == id));
            let copy = copy.filter(|(_, entry)| request.is_some_and(|it| entry.op.as_ref() == Some(&it.op)));
            let copies = copy.map(|(holder, entry)| Self::of_entry(story, view, holder, entry));
            return Self { request: request.cloned(), ..copies.unwrap_or_default() };
        }

        let is_about_votes = is_only_election(&meter, recent, beat);
        Self { meter: is_about_votes.then_some(meter), counted: None, request: request.cloned() }
    }

    /// `None` until the entry exists, and if the focus has different entries.
    fn of_focused_entry(story: &Story, view: &View, beat: &Captioned) -> Option<Self> {
        let mut copies = beat.focus.iter().filter_map(|&(server, index)| copy_at(view, server, index?));
        let (holder, entry) = copies.next()?;
        let is_one_index = beat.focus.iter().all(|(_, index)| index.is_none_or(|index| index == entry.id.index));
        (is_one_index && copies.all(|(_, other)| other.id == entry.id))
            .then(|| Self::of_entry(story, view, holder, entry))
    }

    fn of_entry(story: &Story, view: &View, holder: &ServerView, entry: &EntryView) -> Self {
        // Equal requests can't be told apart.
        let mut requests = view.requests.iter().filter(|request| entry.op.as_ref() == Some(&request.op));
        let request = requests.next().filter(|_| requests.next().is_none());

        let counted = match (&entry.op, tile(entry)) {
            (Some(op), tile) if entry.command.is_none() && !tile.command.is_empty() => speech::command(op),
            _ => alloc::format!("#{}", entry.id.index),
        };
        Self {
            meter: Some(story.stored_copies(view, holder, entry.id)),
            counted: Some(counted),
            request: request.cloned(),
        }
    }
}

impl Captioned {
    /// Without a focus, a caption can be about any server.
    fn allows(&self, server: NodeId) -> bool {
        self.focus.is_empty() || self.focus.iter().any(|(focused, _)| *focused == server)
    }
}

fn copy_at(view: &View, server: NodeId, index: LogIndex) -> Option<(&ServerView, &EntryView)> {
    let server = view.servers.iter().find(|other| other.id == server)?;
    Some((server, entry_at(server, index)?))
}

/// Whether the record is a command that neither makes a request nor starts an election.
const fn is_other_command(record: &Record) -> bool {
    match &record.what {
        TraceEvent::Commanded(command) => {
            !matches!(command, Command::Request { .. } | Command::Enqueue { .. } | Command::TimeOut { .. })
        }
        _ => false,
    }
}

/// Returns the request that begins in the beat, or else ends in it, or else the latest request if it waits at a server in the
/// focus. `None` if the caption could also be about another request or write.
fn only_request<'a>(view: &'a View, beat: &Captioned) -> Option<&'a Request> {
    let rank = |request: &Request| match request.status {
        _ if !beat.allows(request.server) => None,
        _ if request.asked >= beat.begins => Some(2),
        RequestStatus::Unknown { at } | RequestStatus::Answered { at, .. } => (at >= beat.begins).then_some(1),
        RequestStatus::Waiting => (!beat.focus.is_empty() && view.requests.last() == Some(request)).then_some(0),
    };
    let highest = view.requests.iter().filter_map(rank).max()?;
    let mut best = view.requests.iter().filter(|request| rank(request) == Some(highest));
    let request = best.next().filter(|_| best.next().is_none())?;
    if !beat.focus.is_empty() || matches!(request.op, Op::Read { .. }) {
        return Some(request);
    }

    // In Figure 8, the leader takes a new write while the caption is about an earlier entry that is not committed.
    let mut open = view.servers.iter().flat_map(|server| &server.log).filter(|entry| !entry.committed);
    open.all(|entry| entry.op.as_ref().is_none_or(|op| *op == request.op)).then_some(request)
}

/// Whether the caption can be about these votes, and about no others.
fn is_only_election(meter: &Meter, recent: &[Record], beat: &Captioned) -> bool {
    let candidates = meter.candidates();
    if !beat.focus.is_empty() {
        return candidates.iter().any(|candidate| beat.allows(candidate.by));
    }

    // A server that is cut off asks for pre-votes all the time, whatever the caption says.
    let mut elections = recent.iter().filter_map(|record| match record.what {
        TraceEvent::Node { server, event: Event::ElectionStarted { term, .. } } => Some((server, term)),
        _ => None,
    });
    meter.counts == Counts::Votes
        && elections.all(|(server, term)| term == meter.term && candidates.iter().any(|it| it.by == server))
}
