//! Log Matching and Leader Append-Only (§5.3).

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{Entry, EntryId, LogIndex, Node, NodeId, Payload, Role, Term};

use super::breach::{Breach, Conflict, Misstep};
use super::terms::Terms;
use super::{Finding, is_same};
use crate::model::history::ByIndex;
use crate::model::rule::Rule;

/// All entries that were ever in any log, and each server's log at the last check.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Logs {
    known: ByIndex<Vec<(Term, Known)>>,
    /// By server, starting with S1.
    seen: Vec<Seen>,
}

/// The content of an entry, and the term of the entry before it. If all logs agree on both for an index and term, they
/// are identical up to that index, by induction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Known {
    before: Term,
    payload: Payload,
    first: NodeId,
}

/// A server's log when it was last looked at.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
struct Seen {
    base: LogIndex,
    /// The terms of the entries after the base.
    terms: Terms,
    leads: Option<Term>,
}

impl Logs {
    pub(super) fn new(servers: u32) -> Self {
        Self { known: ByIndex::default(), seen: (0..servers).map(|_| Seen::default()).collect() }
    }

    /// Begins after `start`.
    pub(super) fn begin_after(&mut self, start: LogIndex) {
        self.known = ByIndex::after(start);
    }

    pub(super) fn copy_bytes(&self) -> usize {
        let terms: usize = self.seen.iter().map(|seen| seen.terms.copy_bytes()).sum();
        self.known.copy_bytes() + terms + self.seen.len() * size_of::<Seen>()
    }

    /// Returns an entry that was in any log, and the term of the entry before it.
    pub(super) fn entry(&self, id: EntryId) -> Option<(Entry, Term)> {
        let (_, known) = self.known.get(id.index)?.iter().find(|(term, _)| *term == id.term)?;
        Some((Entry { id, payload: known.payload.clone() }, known.before))
    }

    pub(super) fn add_server(&mut self) {
        self.seen.push(Seen::default());
    }

    pub(super) fn crashed(&mut self, server: NodeId) {
        if let Some(seen) = seen(&mut self.seen, server) {
            seen.leads = None;
        }
    }

    /// Checks the log of `node`, and returns the entries that are new since the last check.
    pub(super) fn check<'a>(&mut self, node: &'a Node, findings: &mut Vec<Finding>) -> &'a [Entry] {
        let Some(seen) = seen(&mut self.seen, node.id()) else { return &[] };
        seen.start_after(node.log().base().index);
        let entries = node.log().entries();
        let mut same = seen.terms.len().min(entries.len());
        while same > 0 && seen.terms.get(same - 1) != Some(entries[same - 1].id.term) {
            same -= 1;
        }
        let term = node.hard_state().term;
        if seen.leads == Some(term) && node.role() == Role::Leader && same < seen.terms.len() {
            findings.push(Finding {
                rule: Rule::LeaderAppendOnly,
                servers: vec![node.id()],
                breach: Breach::Server(
                    node.id(),
                    Misstep::DeletedAsLeader { term, index: LogIndex(seen.base.0 + same as u64 + 1) },
                ),
            });
        }
        seen.leads = (node.role() == Role::Leader).then_some(term);
        seen.terms.truncate(same);
        entries[same..].iter().for_each(|entry| seen.terms.push(entry.id.term));
        let mut before = same.checked_sub(1).map_or(node.log().base().term, |last| entries[last].id.term);
        for entry in &entries[same..] {
            findings.extend(matches(&mut self.known, node.id(), before, entry));
            before = entry.id.term;
        }
        &entries[same..]
    }
}

impl Seen {
    /// Drops the terms up to `base`, where a snapshot has replaced the entries.
    fn start_after(&mut self, base: LogIndex) {
        self.terms.drop_first(usize::try_from(base.0.saturating_sub(self.base.0)).unwrap_or(usize::MAX));
        self.base = base;
    }
}

fn matches(all: &mut ByIndex<Vec<(Term, Known)>>, server: NodeId, before: Term, entry: &Entry) -> Option<Finding> {
    let EntryId { index, term } = entry.id;
    let same_index = all.get(index).map_or(&[][..], Vec::as_slice);
    let Some((_, known)) = same_index.iter().find(|(of, _)| *of == term) else {
        let known = Known { before, payload: entry.payload.clone(), first: server };
        let more = same_index.iter().cloned().chain([(term, known)]).collect();
        all.insert(index, more);
        return None;
    };
    let agrees = known.before == before && is_same(&known.payload, &entry.payload);
    (!agrees).then(|| Finding {
        rule: Rule::LogMatching,
        servers: vec![known.first, server],
        breach: Breach::Pair(known.first, server, Conflict::LogsDiffer { entry: entry.id }),
    })
}

fn seen(all: &mut [Seen], server: NodeId) -> Option<&mut Seen> {
    all.get_mut(usize::try_from(server.0.checked_sub(1)?).ok()?)
}
