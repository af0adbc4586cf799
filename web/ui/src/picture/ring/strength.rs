//! Finds out whether a side of a partition has a majority. Where the answer would be doubtful, it says less.

use raftarium_sim::core::{NodeId, Share, Term};
use raftarium_sim::{ServerView, View};

use crate::facts::mistaken::Mistaken;
use crate::facts::names::LinkState;
use crate::facts::reach::Reach;
use crate::picture::words::{Word, Words};

/// The voters on one side.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Strength {
    /// The count, such as `2 of 5`. A joint membership has two counts, which would not fit.
    count: Option<String>,
    has_majority: Option<bool>,
    /// The highest term on this side.
    term: Term,
}

impl Strength {
    /// Counts the running voters among the servers at the places `group`.
    pub(super) fn of(group: &[usize], view: &View, reach: &Reach, mistaken: &[Mistaken], words: &Words) -> Self {
        let side = Vec::from_iter(group.iter().filter_map(|at| view.servers.get(*at)));
        let running = Vec::from_iter(side.iter().filter(|it| it.role.is_some() && !it.paused).map(|it| it.id));

        // The newest log can win an election here, so its members count unless they are outdated.
        let newest = side.iter().max_by_key(|server| (running.contains(&server.id), last_entry(server)));
        let Some(members) = newest.map(|server| view.members().of(server)).filter(|it| !it.voters().is_empty()) else {
            return Self::default();
        };
        let share = Share::of(members, |id| running.contains(&id));

        // The count needs a reason if it differs from the discs that a reader can count.
        let (counted, all) = (share.voters.counted, share.voters.all);
        let fill = |word| words.fill(word, &[("count", &counted), ("all", &all)]);
        let count = match side.iter().filter(|server| members.is_voter(server.id)).count() {
            voters if voters > counted => fill(Word::CountRunning),
            _ if members.voters().len() < view.servers.len() => fill(Word::Count) + " voters",
            _ => fill(Word::Count),
        };
        let count = (!members.is_joint()).then_some(count);

        // Further cuts within the side can keep each of its servers from the majority.
        let reaches = |from: NodeId, to| from == to || LinkState::in_reach(reach, from, to) == LinkState::Connected;
        let gathers =
            |from: &NodeId| Share::of(members, |id| running.contains(&id) && reaches(*from, id)).is_majority();
        let has_other_quorum =
            mistaken.iter().any(|it| it.mistakes.votes_to_win().or(it.mistakes.copies_to_commit()).is_some());
        let is_certain = !has_other_quorum && (!share.is_majority() || running.iter().any(gathers));

        let term = side.iter().map(|server| server.term).max().unwrap_or_default();
        Self { count, has_majority: is_certain.then(|| share.is_majority()), term }
    }

    /// Returns the lines of the caption, such as `2 of 5` and `no majority`.
    pub(super) fn lines(&self, words: &Words) -> Vec<String> {
        let verdict =
            self.has_majority.map(|has| words.text(if has { Word::HasMajority } else { Word::NoMajority }).to_owned());
        self.count.iter().cloned().chain(verdict).collect()
    }

    /// Returns the term whose colour the side has, if it has a majority.
    pub(super) fn ruling_term(&self) -> Option<Term> {
        (self.has_majority == Some(true)).then_some(self.term)
    }
}

/// Returns what elections compare: the term and the index of the last entry (§5.4.1).
fn last_entry(server: &ServerView) -> (Term, u64) {
    let last = server.log.last().map_or(server.base, |entry| entry.id);
    (last.term, last.index.0)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::Command;
    use raftarium_sim::core::{Change, Mistakes, Transition};

    use super::*;
    use crate::fixture;

    /// Returns the captions of both sides, when S1 and S2 are cut off after these commands.
    fn captions(commands: Vec<Command>, mistaken: &[Mistaken]) -> String {
        let mut timeline = fixture::settled(5);
        for command in commands {
            timeline.dispatch(command).expect("the command is possible");
            timeline.advance(Duration::from_millis(100));
        }

        let mut view = timeline.view();
        timeline.dispatch(Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] }).expect("both exist");
        view.cuts.extend(timeline.view().cuts);

        let reach = Reach::of(&view);
        let words = &Words::default();
        let caption = |group: &Vec<usize>| Strength::of(group, &view, &reach, mistaken, words).lines(words).join(": ");
        Vec::from_iter(reach.groups().iter().map(caption)).join(" | ")
    }

    #[test]
    fn only_running_voters_make_a_majority() {
        let change = |changes, how| Command::ChangeMembership { server: NodeId(1), changes, how };
        let leave = vec![Change::Remove(NodeId(4)), Change::Remove(NodeId(5))];
        let one_way = |from, to| Command::Cut { from: NodeId(from), to: NodeId(to), both: false };
        let cases = [
            (vec![], "2 of 5: no majority | 3 of 5: a majority"),
            (vec![Command::Crash { server: NodeId(4) }], "2 of 5: no majority | 2 of 5 running: no majority"),
            (
                vec![change(vec![Change::AddLearner(NodeId(5))], Transition::Auto)],
                "2 of 4 voters: no majority | 2 of 4 voters: no majority",
            ),
            (vec![change(leave, Transition::JointUntilLeft)], "no majority | no majority"),
            (vec![one_way(3, 4), one_way(4, 5)], "2 of 5: no majority | 3 of 5"),
        ];
        for (commands, expected) in cases {
            assert_eq!(captions(commands, &[]), expected);
        }

        let flexible = Mistaken { server: NodeId(1), mistakes: Mistakes::NONE.with_copies_to_commit(2) };
        assert_eq!(captions(Vec::new(), &[flexible]), "2 of 5 | 3 of 5");
    }
}
