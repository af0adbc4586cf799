//! Nothing Goes Back (Figure 2, §5.1, §5.3).

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{
    AppendReply, Ballot, Body, Boot, LogIndex, Message, Node, NodeId, Role, Term, VoteReply, VoteRequest,
};

use super::Finding;
use super::breach::{Breach, Conflict, Misstep};
use crate::model::rule::Rule;

/// The highest terms and indexes seen so far on each server.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Monotonic {
    servers: Sorted<NodeId, Seen>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
struct Seen {
    /// The highest term that the server has sent to others. It must survive a crash.
    told: Term,
    /// The highest term in which the server acknowledged entries, and the last index that it acknowledged there. While
    /// the server is in that term, its log holds these entries: the term has one leader, which only appends.
    acknowledged: (Term, LogIndex),
    life: Option<Life>,
}

/// The state of a server since its last start.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Life {
    boot: Boot,
    term: Term,
    commit: LogIndex,
    leads: bool,
    /// The match index of each follower.
    matched: Vec<(NodeId, LogIndex)>,
}

impl Monotonic {
    /// Records the term and the acknowledged index of a message as it leaves its sender.
    pub(super) fn sent(&mut self, message: &Message) {
        // Pre-vote messages carry a term that has not begun.
        let begun = !matches!(
            &message.body,
            Body::VoteRequest(VoteRequest { ballot: Ballot::PreVote, .. })
                | Body::VoteReply(VoteReply { pre_vote: true, .. })
        );
        if begun {
            let seen = self.servers.entry(message.from).or_default();
            seen.told = seen.told.max(message.term);
            if let Body::AppendReply(AppendReply::Accepted { matched, .. }) = message.body {
                seen.acknowledged = seen.acknowledged.max((message.term, matched));
            }
        }
    }

    /// Forgets everything about `server` after its disk was wiped.
    pub(super) fn wiped(&mut self, server: NodeId) {
        self.servers.remove(&server);
    }

    pub(super) fn check(&mut self, node: &Node, findings: &mut Vec<Finding>) {
        let (id, state) = (node.id(), node.hard_state());
        let seen = self.servers.entry(id).or_default();
        let mut found = |breach: Breach| {
            findings.push(Finding { rule: Rule::NothingGoesBack, servers: vec![id], breach });
        };
        let leads = node.role() == Role::Leader;
        match seen.life.as_mut().filter(|life| life.boot == node.boot()) {
            Some(life) => {
                if state.term < life.term {
                    found(Breach::Server(id, Misstep::TermWentBack { before: life.term, now: state.term }));
                }
                if state.commit < life.commit {
                    found(Breach::Server(id, Misstep::CommitWentBack { before: life.commit, now: state.commit }));
                }
                let led = life.leads && leads && life.term == state.term;
                for follower in node.followers().iter().filter(|_| led) {
                    let (peer, now) = (follower.id(), follower.matched());
                    let before = life.matched.iter().find(|(known, _)| *known == peer);
                    if let Some((_, before)) = before.filter(|(_, before)| *before > now) {
                        found(Breach::Pair(id, peer, Conflict::MatchWentBack { before: *before, now }));
                    }
                }
                (life.term, life.commit, life.leads) = (state.term, state.commit, leads);
                life.remember(node);
            }
            None => {
                if state.term < seen.told {
                    found(Breach::Server(id, Misstep::ForgotTerm { before: seen.told, now: state.term }));
                }
                let (last, (term, index)) = (node.log().last().index, seen.acknowledged);
                if state.term == term && last < index {
                    found(Breach::Server(id, Misstep::ForgotEntries { acknowledged: index, term, last }));
                }
                let mut life =
                    Life { boot: node.boot(), term: state.term, commit: state.commit, leads, matched: Vec::new() };
                life.remember(node);
                seen.life = Some(life);
            }
        }
    }
}

impl Life {
    fn remember(&mut self, node: &Node) {
        self.matched.clear();
        self.matched.extend(node.followers().iter().map(|follower| (follower.id(), follower.matched())));
    }
}
