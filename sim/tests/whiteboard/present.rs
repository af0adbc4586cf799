//! "Who can win?" answers for the present, also with partitions, changed rules and changed members.

use raftarium_kit::Random;
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::Stance::{Crashed, Grants, NotMember, Partitioned, Voted, VotedForOther};
use raftarium_sim::whiteboard::{Answer, Role, Stance, read};

use super::{played, whiteboard};

fn stances(answer: &Answer, candidate: usize) -> Vec<Stance> {
    answer.servers[candidate].now.ballots.iter().map(|ballot| ballot.stance).collect()
}

#[test]
fn crashed_servers_vote_only_after_a_restart() {
    let text = "Why is there no leader?\nS1: 1 crashed\nS2: 1 crashed\nS3: 1";
    let answer = played(text);

    assert_eq!(answer.verdict, "Nobody can win now: 1 of 3 servers is running. This holds with S1 and S2 crashed.");
    assert_eq!(stances(&answer, 2), [Crashed, Crashed, Grants]);
    assert!(answer.can_win_now.is_empty());
    assert_eq!(read(text).expect("a board").election(), answer.election);

    assert_eq!(answer.can_win, ["S1", "S2", "S3"]);
    assert!(answer.servers[2].votes.iter().all(|vote| vote.granted));
}

#[test]
fn a_split_vote_shows_the_cast_votes() {
    let text = "5 servers\nS1 times out\nS3 times out\ndeliver S1 -> S2\ndeliver S3 -> S4";
    let undecided = played(text);
    assert_eq!(stances(&undecided, 0), [Voted, Voted, VotedForOther, VotedForOther, Grants]);
    assert_eq!(undecided.election.headline, "S1 and S3 can still win term 1.");

    let split = played(&format!("{text}\nS5 crashes"));
    assert_eq!(split.election.headline, "S1 and S3 split the vote, and can't win term 1.");
    assert_eq!(split.can_win_now, ["S1", "S2", "S3", "S4"]);
}

#[test]
fn the_vote_of_a_crashed_server_counts_unless_its_reply_is_lost() {
    for (reply, stance) in [("deliver", Voted), ("delay", Voted), ("drop", Crashed)] {
        let answer = played(&format!("5 servers\nS1 times out\ndeliver S1 -> S2\n{reply} S2 -> S1\nS2 crashes"));
        assert_eq!(stances(&answer, 0)[1], stance, "{reply}");
    }
}

#[test]
fn only_the_larger_side_of_a_partition_can_win() {
    let answer = played("3 servers\npartition S1");
    assert_eq!(stances(&answer, 0), [Grants, Partitioned, Partitioned]);
    assert_eq!(answer.can_win_now, ["S2", "S3"]);
    assert_eq!(answer.servers[1].elected_by, ["S2 wins"]);

    let even = played("4 servers\npartition S1 S2");
    assert_eq!(even.election.headline, "Nobody can win now: no side of the partition has 3 running servers.");
}

#[test]
fn changed_rules_change_the_winners_and_promise_no_fate() {
    for (rule, winners) in [
        ("votes to win: 3", &["S2", "S3"][..]),
        ("votes to win: 1", &["S1", "S2", "S3"]),
        ("voters compare: length\nvotes to win: 3", &["S1"]),
    ] {
        let answer = played(&format!("S1: 1 1 1\nS2: 1 2\nS3: 1 2\n{rule}"));
        assert_eq!(answer.can_win_now, winners, "{rule}");
        assert!(answer.entries.iter().all(|entry| entry.fate == Fate::Unknown), "{rule}");
    }
}

#[test]
fn the_winners_are_unknown_until_a_change_of_members_is_committed() {
    let text = "4 servers\nS1 wins\nS1 appends x=1\nS1 replicates to all\nS1 removes S2";
    let changing = played(text);
    assert!(changing.servers.iter().all(|server| server.can_win.is_none() && server.now.can_win.is_none()));

    let settled = played(&format!("{text}\nS1 replicates to all"));
    assert_eq!(settled.cluster, "3 servers, so 2 are a majority.");
    assert_eq!(stances(&settled, 2), [Grants, NotMember, Grants, Grants]);
    assert_eq!(settled.can_win, ["S1", "S3", "S4"]);
}

fn random_step(random: &mut Random, answer: &Answer) -> String {
    let [one, other] = [(); 2].map(|()| random.choose(&answer.servers).name);
    let Some(leader) = answer.servers.iter().find(|server| server.state.role == Role::Leader) else {
        return format!("{one} {}", random.choose(&["wins", "wins", "restarts"]));
    };
    let leader = &leader.name;
    match random.below(10) {
        0 => format!("partition {one} {other}"),
        1 => format!("{one} {}", random.choose(&["crashes", "restarts", "times out"])),
        2 => format!("{one} wins"),
        3 => format!("{leader} removes {one}"),
        4 => format!("{leader} adds S9"),
        5 | 6 => format!("{leader} appends x=1"),
        7 => format!("{leader} replicates to {one}"),
        _ => format!("{leader} replicates to all"),
    }
}

#[test]
#[ignore = "slow"]
fn the_core_elects_exactly_the_servers_that_can_win_now() {
    let rules = ["", "", "", "votes to win: 2", "voters compare: length", "voters compare: last term"];
    let mut outcomes = [0, 0];

    for (seed, rule) in (0..30).zip(rules.iter().cycle()) {
        let mut random = Random::new(seed);
        let mut text = format!("{} servers\n{rule}", 3 + random.below(3));
        let mut answer = played(&text);
        for _ in 0..12 {
            let longer = format!("{text}\n{}", random_step(&mut random, &answer));
            let next = whiteboard(&longer).answer();
            if next.step > answer.step && next.unread.is_empty() {
                (text, answer) = (longer, next);
            }
        }

        for server in answer.servers.iter().filter(|server| server.now.can_win.is_some()) {
            let wins = whiteboard(&format!("{text}\n{} wins", server.name)).answer().step > answer.step;
            assert_eq!(answer.can_win_now.contains(&server.name), wins, "{}\n{text}", server.headline);
            outcomes[usize::from(wins)] += 1;
        }
    }
    assert!(outcomes.iter().all(|count| *count >= 10), "{outcomes:?}");
}
