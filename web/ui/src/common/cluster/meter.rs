//! Decides what the majority meter counts beside the text of a lesson or of the tour: votes, copies, or marks.

use raftarium_sim::View;
use raftarium_sim::core::{Instant, NodeId, Role};
use raftarium_sim::story::{Counts, Group, Meter, Topic};

use crate::common::staging::{Audience, Staging};
use crate::picture::primer::Concept;
use crate::picture::ring::region::Marked;
use crate::picture::words::{Word, Words};
use crate::state::State;
use crate::state::learn::lesson::LessonState;

/// A lesson has at most this many elections and requests at a time.
const RUNNING_MAX: usize = 4;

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

    let meter = of_beat(state, staging.beat?.from)?;
    if staging.audience != Audience::Tour {
        return Some(meter);
    }

    let concept = if meter.counts == Counts::Copies { Concept::Replication } else { Concept::Votes };
    staging.primer.shows(concept).then(|| translated(meter, &staging.primer.words))
}

/// Returns the lab's meter for a task or an attack. Their slow clock shows a finished write for long, so it counts all its copies.
pub(crate) fn meter_of_free_play(state: &State) -> Option<Meter> {
    let meter = state.run.headline.meter.as_deref()?.clone();
    Some(if meter.counts == Counts::Copies { with_later_copies(meter, &state.run.view) } else { meter })
}

/// Names the two candidates of a meter that has a rival.
fn name_candidates(meter: &mut Meter, words: &Words) {
    let Some(rival) = &mut meter.rival else { return };
    rival.label = words.fill(Word::VotesFor, &[("server", &rival.by)]);
    meter.label = words.fill(Word::VotesFor, &[("server", &meter.by)]);
}

/// Returns the count that the displayed beat is about.
///
/// The story's count ends with the decision, but a caption goes on to tell of the later copies and of the loser's votes.
fn of_beat(state: &State, begins: Instant) -> Option<Meter> {
    match of_story(state, begins) {
        Some(meter) if meter.counts == Counts::Copies => Some(with_later_copies(meter, &state.run.view)),
        Some(meter) if !meter.is_enough() => Some(meter),
        decided => of_winner_and_loser(state).or(decided),
    }
}

/// Adds the followers that have acknowledged the entry after its commit.
fn with_later_copies(mut meter: Meter, view: &View) -> Meter {
    let leader = view.servers.iter().find(|server| server.id == meter.by && server.term == meter.term);
    let (Some(leader), Some(entry)) = (leader, meter.entry) else { return meter };

    // The leader may have gone on to other members since the commit, and then its lists are not those of the meter.
    let mut lists = vec![leader.membership.outgoing(), leader.membership.voters()];
    lists.retain(|list| !list.is_empty());
    if !lists.iter().map(|list| list.len()).eq(meter.groups.iter().map(|group| group.voters)) {
        return meter;
    }

    for (group, list) in meter.groups.iter_mut().zip(lists) {
        for follower in leader.followers.iter().filter(|follower| follower.matched >= entry.index) {
            if list.contains(&follower.id) && !group.counted.contains(&follower.id) {
                group.counted.push(follower.id);
            }
        }
    }
    meter
}

/// Returns the votes of the latest winner, beside those of a candidate of the same term that doesn't know of its defeat.
fn of_winner_and_loser(state: &State) -> Option<Meter> {
    let story = state.run.story();
    let mut meters = story.finished().rev().filter_map(|line| line.meter.as_ref());
    let winner = meters.find(|meter| meter.counts == Counts::Votes && meter.is_enough())?;
    let [group] = &winner.groups[..] else { return None };

    let mut servers = state.run.view.servers.iter();
    let loser = servers.find(|server| server.role == Some(Role::Candidate) && server.term == winner.term)?;
    let counted = loser.votes.iter().filter(|vote| vote.granted).map(|vote| vote.from).collect();
    let rival = Meter { by: loser.id, groups: vec![Group { counted, ..*group }], ..winner.clone() };

    let mut meter = Meter { rival: Some(Box::new(rival)), ..winner.clone() };
    name_candidates(&mut meter, &Words::default());
    Some(meter)
}

/// Returns the count of the story that belongs to the displayed beat. A finished count ends with its beat.
fn of_story(state: &State, begins: Instant) -> Option<Meter> {
    let headline = &*state.run.headline.line;
    if headline.at > begins {
        return headline.meter.clone();
    }

    // The headline can stay with a write that is stuck, while the beat shows an election elsewhere.
    let story = state.run.story();
    let running = story.running(&state.run.view, RUNNING_MAX);
    let mut latest = headline;
    for line in running.iter().chain(story.finished().next_back()) {
        if line.meter.is_some() && line.at > latest.at {
            latest = line;
        }
    }
    latest.meter.clone().filter(|_| latest.topic == Topic::Running || latest.at > begins)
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
