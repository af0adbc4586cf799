//! The changes that people make in the table of the logs.

use raftarium_sim::core::{EntryId, LogIndex, NodeId, Term};
use raftarium_sim::whiteboard::{Board, INDEX_MAX, Marks, Server, TERM_MAX};

/// A change of one server before the first step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    /// Adds an entry at the end of the log.
    Append,
    /// Changes the term of an entry. Directly after the log, adds an entry with this term.
    EntryTerm(LogIndex, Term),
    RemoveEntry(LogIndex),
    Marks(Marks),
    /// `None` leaves the value to an assumption, here and in the next two changes.
    Term(Option<Term>),
    /// The candidate, as a position in the list of servers.
    Vote(Option<usize>),
    Commit(Option<LogIndex>),
    Remove,
}

impl Edit {
    /// Returns the entry that this change has written to a server.
    pub(super) fn written(self, server: &Server) -> Option<EntryId> {
        let index = match self {
            Self::Append => LogIndex(server.log.len() as u64),
            Self::EntryTerm(index, _) => index,
            _ => return None,
        };
        Some(EntryId::new(index, server.log.get((index.0 as usize).checked_sub(1)?)?.term))
    }

    /// Changes the server at a position. The board stays within the limits of the reader.
    pub(super) fn apply(self, board: &mut Board, position: usize) {
        let next_term = next_term(board, position);
        let Some(server) = board.servers.get_mut(position) else { return };
        let place = |index: LogIndex| (index.0 as usize).wrapping_sub(1);

        match self {
            Self::Append => server.log.push(next_term.into()),
            Self::EntryTerm(index, term) => {
                let term = term.clamp(Term(1), Term(TERM_MAX));
                match server.log.get_mut(place(index)) {
                    Some(entry) => entry.term = term,
                    None => server.log.push(term.into()),
                }
            }
            Self::RemoveEntry(index) if place(index) < server.log.len() => _ = server.log.remove(place(index)),
            Self::RemoveEntry(_) => {}
            Self::Marks(marks) => marks.apply(server),
            Self::Term(term) => server.term = term.map(|term| term.min(Term(TERM_MAX))),
            Self::Vote(candidate) => server.vote = candidate.map(id_of),
            Self::Commit(commit) => server.commit = commit,
            Self::Remove => return remove_server(board, position),
        }

        server.log.truncate(INDEX_MAX as usize);
        server.commit = server.commit.map(|commit| commit.min(LogIndex(server.log.len() as u64)));
    }
}

const fn id_of(position: usize) -> NodeId {
    NodeId(position as u64 + 1)
}

/// Returns the term for a new entry: that of a longer log with the same last entry, or else the log's own last term.
fn next_term(board: &Board, position: usize) -> Term {
    let log = board.servers.get(position).map_or(&[][..], |server| &server.log);
    let last = log.last().map(|entry| entry.term);

    let longer = board.servers.iter().filter_map(|other| other.log.get(..=log.len())?.split_last());
    let mut continued = longer.filter(|(_, earlier)| earlier.last().map(|entry| entry.term) == last);
    continued.next().map(|(next, _)| next.term).or(last).unwrap_or(Term(1))
}

/// Removes a server, unless it is the only one. Votes name positions, so they move with the later servers.
fn remove_server(board: &mut Board, position: usize) {
    if board.servers.len() == 1 {
        return;
    }
    board.servers.remove(position);

    let removed = id_of(position);
    for server in &mut board.servers {
        let vote = server.vote.filter(|vote| *vote != removed);
        server.vote = vote.map(|vote| if vote > removed { NodeId(vote.0 - 1) } else { vote });
    }
}
