//! Decides what the majority meter counts beside the text of a lesson or of the tour: votes, copies, or marks.

use raftarium_sim::View;
use raftarium_sim::core::NodeId;
use raftarium_sim::story::{Counts, Group, Meter};

use crate::common::staging::{Audience, Staging};
use crate::picture::primer::Concept;
use crate::picture::ring::region::Marked;
use crate::picture::words::{Word, Words};
use crate::state::State;
use crate::state::learn::lesson::LessonState;

/// Returns the meter of the displayed moment, with its label in the reader's language.
pub(crate) fn meter(state: &State, lesson: &LessonState) -> Option<Meter> {
    let staging = Staging::of(state);
    if let Some((_, size)) = lesson.groups() {
        return of_marks(staging, size, &state.run.view);
    }

    // The count would answer many a question.
    if lesson.has_choice() {
        return None;
    }

    let meter = state.run.story().meter_of_beat(&state.run.view, &state.run.headline.line, staging.beat?.from)?;
    if staging.audience != Audience::Tour {
        return Some(meter);
    }

    let concept = if meter.counts == Counts::Copies { Concept::Replication } else { Concept::Votes };
    staging.primer.shows(concept).then(|| translated(meter, &staging.primer.words))
}

/// Returns the lab's meter for a task or an attack. Their slow clock shows a finished write for long, so it counts all its copies.
pub(crate) fn meter_of_free_play(state: &State) -> Option<Meter> {
    let meter = state.run.headline.meter.as_deref()?.clone();
    Some(if meter.counts == Counts::Copies { meter.with_later_copies(&state.run.view) } else { meter })
}

/// Names the two candidates of a meter that has a rival.
fn name_candidates(meter: &mut Meter, words: &Words) {
    let Some(rival) = &mut meter.rival else { return };
    rival.label = words.fill(Word::VotesFor, &[("server", &rival.by)]);
    meter.label = words.fill(Word::VotesFor, &[("server", &meter.by)]);
}

/// Counts the group of this `size` that the reader is marking.
fn of_marks(staging: Staging<'_>, size: usize, view: &View) -> Option<Meter> {
    let mut groups = staging.marked;
    if groups.first()?.servers.len() < size && staging.audience != Audience::Tour {
        groups.pop();
    }

    let Marked { name, servers, colour } = groups.pop()?;
    let group = Group { counted: servers, voters: view.servers.len(), needed: size };
    let (by, groups) = (NodeId(1), vec![group]);
    Some(Meter { counts: Counts::Group, label: name, by, term: colour, entry: None, groups, rival: None })
}

/// Returns a meter with its labels in the language of `words`.
pub(crate) fn translated(mut meter: Meter, words: &Words) -> Meter {
    let word = match meter.counts {
        Counts::Copies => Word::Copies,
        Counts::Reach => Word::Reaches,
        Counts::Group => Word::LargestGroup,
        _ => Word::VotesCounted,
    };
    meter.label = words.fill(word, &[("server", &meter.by)]);
    name_candidates(&mut meter, words);
    meter
}
