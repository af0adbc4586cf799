//! Decides whether the sentences of an answer are true. A sentence that fits no template counts as wrong.

use std::collections::BTreeMap;

use raftarium_sim::core::{EntryId, Event, LogIndex, Membership, NodeId, Role};
use raftarium_sim::story::sentence;
use raftarium_sim::why::{Asks, Cause, Explanation, Question, Thing};
use raftarium_sim::{Record, RecordId, TraceEvent, reason};

use super::facts::Facts;
use super::template::{Found, fit};
use super::{elections, entries, others};

/// A kind of sentence: its template and its check.
pub(super) type Kind = (&'static str, fn(&mut Case<'_>, &Found) -> bool);

/// A sentence of an answer, with the subjects of the sentences before it.
pub(super) struct Case<'a> {
    pub(super) facts: &'a Facts<'a>,
    pub(super) question: Question,
    pub(super) cause: &'a Cause,
    pub(super) record: Option<&'a Record>,
    /// The latest election in the answer.
    pub(super) stood: Option<&'a Record>,
    /// The candidate whose votes are counted.
    pub(super) candidate: Option<NodeId>,
    /// The leader that must commit the entry.
    pub(super) leader: Option<NodeId>,
    /// The entry that “it” means.
    pub(super) entry: Option<EntryId>,
    /// Whether an old entry has enough copies. The later sentences are then about the leader's own entry.
    pub(super) has_majority: bool,
}

impl Case<'_> {
    /// Whether the sentence leads to such an event.
    pub(super) fn shows(&self, wanted: impl Fn(&TraceEvent) -> bool) -> bool {
        self.record.is_some_and(|record| wanted(&record.what))
    }

    /// Whether the sentence leads to such an event of a server's node.
    pub(super) fn shows_event(&self, id: NodeId, wanted: impl Fn(&Event) -> bool) -> bool {
        self.shows(|what| matches!(what, TraceEvent::Node { server, event } if *server == id && wanted(event)))
    }

    /// Whether the sentence leads to nothing, or to such an event.
    pub(super) fn may_show(&self, wanted: impl Fn(&TraceEvent) -> bool) -> bool {
        self.record.is_none_or(|record| wanted(&record.what))
    }

    /// Returns the moment at which the election timer of the explained election expired.
    pub(super) fn expiry(&self) -> Option<RecordId> {
        let stood = self.stood?;
        let TraceEvent::Node { server, event } = &stood.what else { return None };
        let steps = |event: &Event| {
            matches!(event, Event::PreVoteStarted { .. } | Event::ElectionStarted { .. } | Event::SteppedDown { .. })
        };
        let before = self.facts.event_before(*server, stood.id, steps);
        let asked = before.filter(|before| {
            matches!(event, Event::ElectionStarted { .. })
                && matches!(before.what, TraceEvent::Node { event: Event::PreVoteStarted { .. }, .. })
        });
        Some(asked.map_or(stood.id, |asked| asked.id))
    }
}

/// Checks an answer, and returns its problems.
pub(super) fn check(facts: &Facts<'_>, explanation: &Explanation, seen: &mut BTreeMap<String, u64>) -> Vec<String> {
    let Explanation { question, causes, .. } = explanation;
    let (entry, leader) = match question.about {
        Thing::Entry { server, index } => (facts.entry(server, index), None),
        _ => (None, None),
    };
    let Some(first) = causes.first() else { return vec!["has no causes".into()] };
    let mut case = Case {
        facts,
        question: *question,
        cause: first,
        record: None,
        stood: None,
        candidate: None,
        leader,
        entry,
        has_majority: false,
    };
    let mut problems = Vec::new();
    if !answers(facts, *question, first) {
        problems.push(format!("begins with another subject: {first:?}"));
    }
    for cause in causes {
        // Later sentences build on earlier ones.
        if !problems.is_empty() {
            break;
        }
        case.cause = cause;
        case.record = cause.record.map(|id| facts.record(id));
        let text = &cause.words;
        let is_text = text.ends_with('.') && text.starts_with(char::is_uppercase);
        if !is_text || case.record.is_some_and(|record| Some(record.at) != cause.at) {
            problems.push(format!("has a malformed cause: {cause:?}"));
        }
        match kind(&mut case) {
            Some((kind, true)) => *seen.entry(kind).or_default() += 1,
            Some((_, false)) => problems.push(format!("says “{text}”, which is not true: {:?}", case.record)),
            None => problems.push(format!("says “{text}”, which no template knows: {:?}", case.record)),
        }
    }
    problems
}

/// Finds the template of a sentence, and checks the sentence. `None` if no template fits.
fn kind(case: &mut Case<'_>) -> Option<(String, bool)> {
    if let Some(record) = case.record
        && tells(case.facts, &case.cause.words, record)
    {
        if let TraceEvent::Node { event: Event::ElectionStarted { .. } | Event::PreVoteStarted { .. }, .. } =
            record.what
        {
            case.stood = Some(record);
        }
        return Some(("an event in the words of the list of events".into(), true));
    }
    let all = elections::KINDS.iter().chain(entries::KINDS).chain(others::KINDS);
    // Most templates have another end, which is quick to see.
    let end = |template: &str| template.rsplit('}').next().is_some_and(|end| case.cause.words.ends_with(end));
    let mut fitting = all
        .filter(|(template, _)| end(template))
        .filter_map(|(template, is_true)| Some((template, is_true, fit(template, &case.cause.words)?)));
    let (template, is_true, found) = fitting.next()?;
    Some(((*template).into(), is_true(case, &found)))
}

/// Whether a text is the sentence of `record`, perhaps with the source of a rule, or with an introduction.
fn tells(facts: &Facts<'_>, text: &str, record: &Record) -> bool {
    let decision = match &record.what {
        TraceEvent::Node { server, event } => reason::sentence(*server, event, facts.timeline.reason(record.id)),
        _ => None,
    };
    let own = decision.unwrap_or_else(|| sentence(record, facts.records));
    let text = text.strip_prefix("Earlier, the entry was there: ").unwrap_or(text);
    let with_rule = text.strip_prefix(own.trim_end_matches('.')).is_some_and(|rest| {
        let rule = rest.strip_prefix(" (").and_then(|rest| rest.strip_suffix(")."));
        rule.is_some_and(|rule| !rule.contains(['(', ')']))
    });
    text == own || with_rule
}

/// Whether the first cause is about the state or the event in the question.
fn answers(facts: &Facts<'_>, question: Question, first: &Cause) -> bool {
    let record = first.record.map(|id| facts.record(id));
    let event = |wanted: &dyn Fn(NodeId, &Event) -> bool| {
        record.is_none_or(|record| matches!(&record.what, TraceEvent::Node { server, event } if wanted(*server, event)))
    };
    let last = |id: NodeId, wanted: &dyn Fn(&TraceEvent) -> bool| {
        facts.before(facts.end()).find(|record| record.what.server() == Some(id) && wanted(&record.what))
    };
    match (question.asks, question.about) {
        (Asks::Leads, Thing::Server(id)) => {
            let now = facts.server(id).term;
            event(&|server, event| server == id && matches!(event, Event::BecameLeader { term } if *term == now))
        }
        (Asks::Candidate, Thing::Server(id)) => {
            let (now, pre) = (facts.server(id).term, facts.role(id) == Some(Role::PreCandidate));
            event(&|server, event| match event {
                Event::ElectionStarted { term, .. } => server == id && !pre && *term == now,
                Event::PreVoteStarted { term, .. } => server == id && pre && *term == now.next(),
                _ => false,
            })
        }
        (Asks::Down, Thing::Server(id)) => {
            let stops = |what: &TraceEvent| {
                matches!(
                    what,
                    TraceEvent::Crashed { .. }
                        | TraceEvent::StartRefused { .. }
                        | TraceEvent::StartImpossible { .. }
                        | TraceEvent::Started { .. }
                )
            };
            let stopped = last(id, &stops);
            stopped == record && !stopped.is_some_and(|record| matches!(record.what, TraceEvent::Started { .. }))
        }
        (Asks::SteppedDown, Thing::Server(id)) => {
            let ends = |what: &TraceEvent| {
                matches!(what, TraceEvent::Node { event: Event::SteppedDown { was: Role::Leader, .. }, .. })
            };
            let gave_up = last(id, &ends);
            let crashed = record.is_some_and(|record| matches!(record.what, TraceEvent::Crashed { .. }));
            gave_up == record || crashed && gave_up.is_none_or(|gave_up| Some(gave_up.id) < first.record)
        }
        (Asks::VotedNo, Thing::Server(id)) => {
            let refuses = |what: &TraceEvent| {
                matches!(what, TraceEvent::Node { event: Event::VoteRefused { .. } | Event::VoteIgnored { .. }, .. })
            };
            last(id, &refuses) == record
        }
        (Asks::Lost, Thing::Packet(id)) => {
            record.is_some_and(|record| matches!(record.what, TraceEvent::Lost { packet, .. } if packet == id))
        }
        (Asks::Sent, Thing::Packet(id)) => record.is_some_and(|record| match record.what {
            TraceEvent::Sent { packet, .. } => packet == id,
            TraceEvent::Doubled { copy, .. } => copy == id,
            _ => false,
        }),
        (Asks::Broken, Thing::Violation(number)) => {
            first.record == facts.view.violations.get(number as usize).map(|violation| violation.after)
        }
        _ => true,
    }
}

/// Returns the entry of a server at an index.
pub(super) fn at(facts: &Facts<'_>, server: NodeId, index: u64) -> Option<EntryId> {
    facts.entry(server, LogIndex(index))
}

/// Whether a sentence counts exactly the voters for which `counts` holds, as in `2 of 5 votes (S1 and S2), less than a
/// majority`.
pub(super) fn has_count(text: &str, things: &str, membership: &Membership, counts: impl Fn(&NodeId) -> bool) -> bool {
    let among = |group: &[NodeId]| group.iter().filter(|id| counts(id)).count();
    let (new, old) = (membership.voters(), membership.outgoing());
    let mut numbers = format!("{} of {}", among(new), new.len());
    if !old.is_empty() {
        numbers = format!("{} of {} old and {numbers} new", among(old), old.len());
    }

    let counted = Vec::from_iter(membership.all().into_iter().filter(|id| membership.is_voter(*id) && counts(id)));
    let names = if counted.is_empty() { String::new() } else { format!(" ({})", raftarium_sim::story::list(&counted)) };
    let is_majority = [new, old].iter().all(|group| group.is_empty() || 2 * among(group) > group.len());
    let verdict = match old {
        _ if is_majority => "a majority",
        [] => "less than a majority",
        _ => "but each group needs a majority",
    };
    text.contains(&format!(" {numbers} {things}{names}, {verdict}"))
}
