//! The actions of the buttons that the lab and the challenges share. Each one chooses its servers and its client itself.

use raftarium_sim::core::NodeId;
use raftarium_sim::{Command, Op, View};

use crate::facts::aims;
use crate::facts::clients::{first_free, waiting};
use crate::facts::names::leader;
use crate::state::{Action, RunAction};

/// Lets a free one of so many `clients` store the next number in x. Without a `server`, the client finds the leader.
pub(crate) fn write(view: &View, clients: u32, server: Option<NodeId>) -> Action {
    let op = Op::Put { key: "x".to_owned(), value: (view.requests.len() + 1).to_string() };
    let client = first_free(&waiting(view), clients);
    RunAction::Ask { client, server, op, retries: None }.into()
}

/// `None` while there is no leader.
pub(crate) fn crash_leader(view: &View) -> Option<Action> {
    Some(RunAction::Do(Command::Crash { server: leader(view)?.id }).into())
}

/// `None` with fewer than two voters.
pub(crate) fn split(view: &View) -> Option<Action> {
    Some(RunAction::Do(aims::split(view)?).into())
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::quorum::VoteResult;
    use raftarium_sim::core::{Change, Membership, Role, Term, Transition};

    use super::*;
    use crate::fixture;

    fn ids(numbers: impl IntoIterator<Item = u64>) -> Vec<NodeId> {
        numbers.into_iter().map(NodeId).collect()
    }

    /// Returns a cluster with these members and this leader. Of the `away` servers, odd ones have crashed and even ones are
    /// paused.
    fn cluster(servers: u32, membership: &Membership, leader: Option<NodeId>, away: &[NodeId]) -> View {
        let mut view = fixture::view(servers);
        for server in &mut view.servers {
            server.membership = membership.clone();
            if Some(server.id) == leader {
                server.role = Some(Role::Leader);
            } else if away.contains(&server.id) && server.id.0 % 2 == 1 {
                server.role = None;
            }
            server.paused = away.contains(&server.id) && server.role.is_some();
        }
        view
    }

    fn side(view: &View) -> Vec<NodeId> {
        let Some(Action::Run(RunAction::Do(Command::Partition { groups }))) = split(view) else { panic!("no split") };
        groups.concat()
    }

    fn voters(count: u64) -> Membership {
        Membership::new(ids(1..=count)).expect("there are voters")
    }

    #[test]
    fn a_split_leaves_a_running_majority_whenever_there_is_one_without_the_leader() {
        let changes = [Change::AddVoter(NodeId(4)), Change::AddVoter(NodeId(5)), Change::Remove(NodeId(1))];
        let joint = voters(3).enter_joint(&changes, Transition::Auto).expect("a valid change");
        let with_learners = Membership::with_learners(ids([1, 3, 5]), ids([2, 4])).expect("valid members");
        let clusters = [(3, voters(3)), (4, voters(4)), (5, voters(5)), (6, voters(6)), (5, joint), (5, with_learners)];

        for (servers, membership) in clusters {
            for leader in (0..=u64::from(servers)).map(|number| (number > 0).then_some(NodeId(number))) {
                for mask in 0..1 << servers {
                    let away = ids((1..=u64::from(servers)).filter(|number| mask >> (number - 1) & 1 == 1));
                    let has_majority_without = |gone: &[NodeId]| {
                        membership.vote_result(|id| Some(!away.contains(&id) && !gone.contains(&id))) == VoteResult::Won
                    };

                    let side = side(&cluster(servers, &membership, leader, &away));

                    let case = format!("{side:?} of {membership:?} with leader {leader:?}, without {away:?}");
                    assert_eq!(has_majority_without(&side), has_majority_without(leader.as_slice()), "{case}");
                    assert!(!side.is_empty() && leader.is_none_or(|leader| side.contains(&leader)), "{case}");
                }
            }
        }
    }

    #[test]
    fn a_split_takes_the_crashed_voters_and_then_the_next_neighbours() {
        let cases = [
            (2, None, vec![], vec![1]),
            (2, Some(2), vec![], vec![2]),
            (5, None, vec![], vec![1, 2]),
            (5, Some(5), vec![], vec![1, 5]),
            (5, Some(3), vec![1], vec![1, 3]),
            (7, Some(4), vec![2], vec![2, 4, 5]),
            (51, Some(51), Vec::from_iter(20..44), Vec::from_iter((20..44).chain([51]))),
        ];
        for (servers, leader, away, expected) in cases {
            let view = cluster(servers, &voters(servers.into()), leader.map(NodeId), &ids(away));
            assert_eq!(side(&view), ids(expected));
        }
    }

    #[test]
    fn of_two_leaders_a_split_cuts_off_the_newer_one() {
        let mut view = cluster(5, &voters(5), Some(NodeId(1)), &[]);
        (view.servers[2].role, view.servers[2].term) = (Some(Role::Leader), Term(2));

        assert_eq!(side(&view), ids([3, 4]));
    }
}
