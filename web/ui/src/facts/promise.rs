//! The promise that an attack is about, and the sentences about a cluster that keeps it.

use raftarium_sim::core::EntryId;
use raftarium_sim::levels::{self, Receipt};
use raftarium_sim::{Answer, RequestStatus, ServerView, View};

/// A promise of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Promise {
    /// A saved write stays.
    Saved,
    /// A write counts once.
    Once,
    OneLog,
    OneLeader,
    TrueAnswers,
}

impl Promise {
    /// Describes a cluster that has kept the promise.
    pub(crate) fn held(self, view: &View) -> String {
        match (self, levels::receipts(view).first()) {
            (Self::OneLog, _) => "No two servers have applied different writes.".to_owned(),
            (Self::OneLeader, _) => "No term had two leaders.".to_owned(),
            (Self::Once, _) => "Each request was applied at most once.".to_owned(),
            (Self::Saved | Self::TrueAnswers, None) => "No write was saved, so nobody was lied to.".to_owned(),
            (Self::Saved | Self::TrueAnswers, Some(last)) => {
                let Copies { count, all, of } = Copies::of(view, |server| has(server, last));
                format!("The last saved write is {}, and {count} of {all} {of} have it.", last.write)
            }
        }
    }
}

/// The number of members that have a write.
struct Copies {
    count: usize,
    all: usize,
    /// The word for the members.
    of: &'static str,
}

impl Copies {
    /// Counts by the list of the server that knows of the most commits.
    fn of(view: &View, has_it: impl Fn(&ServerView) -> bool) -> Self {
        let informed = view.servers.iter().max_by_key(|server| (server.applied, server.commit));
        let members =
            || view.servers.iter().filter(|server| informed.is_some_and(|it| it.membership.is_voter(server.id)));

        let all = members().count();
        let of = if all == view.servers.len() { "servers" } else { "members" };
        Self { count: members().filter(|server| has_it(server)).count(), all, of }
    }
}

/// Tells what has become of a write in the run with the rule. Without the rule, the write was in the entry `first`.
pub(crate) fn fate(write: &str, first: EntryId, view: &View) -> String {
    let request = view.requests.iter().rev().find(|request| request.op.to_string() == write);
    if let Some(request) = request
        && let RequestStatus::Answered { answer: Answer::Committed { entry, .. }, .. } = request.status
    {
        let Copies { count, all, of } = Copies::of(view, |server| levels::has_write(server, entry, &write));
        let kept = format!("The write {write} is saved, and {count} of {all} {of} have it.");

        // A client also tries again when it looks for the leader, but that attempt leaves no entry behind.
        let was_retried = request.retries > 0 || request.tries > 1 && entry != first;
        return if was_retried { format!("The client had to send {write} again. {kept}") } else { kept };
    }
    format!("This time the client never heard that {write} is saved, so it knows that it has to try again.")
}

/// Whether a server has a saved write.
pub(crate) fn has(server: &ServerView, receipt: &Receipt) -> bool {
    levels::has_write(server, receipt.entry, &receipt.write)
}
