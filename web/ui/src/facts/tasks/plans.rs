//! The goal, the steps and the buttons of each task.

use raftarium_sim::core::NodeId;

use super::goals::Goal;
use super::{Click, Control};

/// A state on the way to the goal of a task, and the clicks that lead to it.
pub(super) struct Step {
    pub(super) goal: Goal,
    pub(super) hint: &'static str,
}

const fn step(goal: Goal, hint: &'static str) -> Step {
    Step { goal, hint }
}

/// The texts and the steps of a task.
pub(super) struct Plan {
    /// The lesson that the task follows. 0 if there is none.
    pub(super) lesson: u32,
    pub(super) goal: &'static str,
    pub(super) steps: &'static [Step],
    pub(super) click: Option<Click>,
    pub(super) controls: &'static [Control],
    /// The sentence after the last step.
    pub(super) moral: &'static str,
}

const WRITE: Step = step(Goal::Written(0), "Press Write.");
const CRASH_FOLLOWER: Step = step(Goal::FollowerAway, "Click a follower to crash it.");

/// The first task is for a cluster that has left a lesson in the middle. The last five are for learners who have finished the
/// tour, which has already shown them the usual tasks of these lessons. A stored task has a position in this list.
pub(super) static TASKS: [Plan; 16] = [
    Plan {
        lesson: 0,
        goal: "Get a write saved.",
        steps: &[step(Goal::Written(0), "A majority must run, and be connected. Press Heal, and then Write.")],
        click: None,
        controls: &[],
        moral: "The write is committed. The cluster is all yours.",
    },
    Plan {
        lesson: 1,
        goal: "Get a write saved with as few running servers as possible.",
        steps: &[
            step(Goal::Down(2), "A majority must remain. Click two servers to crash them."),
            step(Goal::Written(2), "Press Write while exactly two servers are crashed."),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "A majority was enough for this write.",
    },
    Plan {
        lesson: 2,
        goal: "Make the servers elect a leader for a later term.",
        steps: &[
            step(Goal::LeaderGone, "Heartbeats prevent elections. Crash the leader."),
            step(Goal::NewLeader, "Let the time run until an election timeout ends."),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[],
        moral: "An election timeout ran out, and a majority voted.",
    },
    Plan {
        lesson: 3,
        goal: "Let a follower miss a write, and then let it catch up.",
        steps: &[CRASH_FOLLOWER, WRITE, step(Goal::Agreed, "Press Heal, and watch the log of the follower.")],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "The leader kept trying, and sent the missing entry as soon as the follower was back.",
    },
    Plan {
        lesson: 4,
        goal: "Make the servers refuse their votes to a candidate whose log is not up to date.",
        steps: &[
            CRASH_FOLLOWER,
            WRITE,
            step(Goal::Refused, "Press “Restart as a candidate” while a crashed follower is missing a write."),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write, Control::RestartAsCandidate],
        moral: "A candidate that is missing a committed entry cannot win a majority.",
    },
    Plan {
        lesson: 5,
        goal: "Get two leaders at the same time. Then get back to one leader, with equal logs.",
        steps: &[
            step(Goal::LeaderAlone, "Click the leader to cut it off from the majority."),
            step(Goal::TwoLeaders, "Let the time run until the majority elects its own leader."),
            step(Goal::Agreed, "Press Heal, and watch the old leader. If the logs still differ, press Write."),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "The old leader saw the higher term and stepped down.",
    },
    Plan {
        lesson: 6,
        goal: "Get a write onto too few servers to commit it. Then make the next leader commit it.",
        steps: &[
            step(Goal::LeaderAlone, "Crash three followers."),
            step(Goal::Stranded, "Press Write."),
            step(Goal::Inherited, "Crash the leader, and restart only two of the followers. Who can win now?"),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "The new leader has committed its no-op, and with it your write.",
    },
    Plan {
        lesson: 7,
        goal: "Show that a saved write survives a moment in which no server runs.",
        steps: &[
            WRITE,
            step(Goal::Down(5), "Click each server to crash it."),
            step(Goal::NewLeader, "Restart three servers, and wait for a leader."),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "Terms, votes and logs have survived on the disks.",
    },
    Plan {
        lesson: 8,
        goal: "Store a value, and read it back without a new entry in the log.",
        steps: &[WRITE, step(Goal::Read, "Press Read, and watch the logs.")],
        click: None,
        controls: &[Control::Write, Control::Read],
        moral: "A read changes nothing, so it needs no entry.",
    },
    Plan {
        lesson: 9,
        goal: "Get a write saved by a cluster of four members.",
        steps: &[step(Goal::Voters(4), "Press “Remove a follower”."), WRITE],
        click: None,
        controls: &[Control::Write, Control::RemoveFollower],
        moral: "Three of four members are a majority now.",
    },
    Plan {
        lesson: 10,
        goal: "Force an election by disturbing only the connections of one follower.",
        steps: &[
            step(Goal::Disturber, "Click a follower to cut it off, and watch its term rise."),
            step(Goal::NewLeader, "Press Heal, and watch the leader."),
        ],
        click: Some(Click::CutOff),
        controls: &[],
        moral: "The follower's higher term forced a healthy leader to step down. PreVote prevents this.",
    },
    Plan {
        lesson: 1,
        goal: "Get two writes saved, each while a different pair of servers is down.",
        steps: &[
            step(Goal::Written(2), "Crash two followers, and press Write."),
            step(Goal::WrittenWithoutOtherPair, "Restart them, crash the other two followers, and press Write."),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "Any three of the five servers are a quorum, and they all get the writes in the same order.",
    },
    Plan {
        lesson: 2,
        goal: "Make two candidates compete in the same term, and watch the other servers vote.",
        steps: &[
            step(Goal::TwoCandidates, "Click two followers quickly, before the first request for a vote arrives."),
            step(Goal::NewLeader, "Let the time run until one server has a majority."),
        ],
        click: Some(Click::TimeOut),
        controls: &[],
        moral: "Each server votes once in a term, so only one of two candidates can win it.",
    },
    Plan {
        lesson: 3,
        goal: "Get a write into the leader's log only. Then make the next leader replace it with a new write.",
        steps: &[
            step(Goal::LeaderAlone, "Click the leader to cut it off from the others."),
            step(Goal::Stranded, "Press Write before the others have elected a new leader."),
            step(Goal::Erased, "When the others have a leader, press Heal. Then press Write again."),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "The entry was never committed, so the new leader's log could replace it.",
    },
    Plan {
        lesson: 4,
        goal: "Let a follower miss a write. Then make the next leader repair its log.",
        steps: &[
            CRASH_FOLLOWER,
            WRITE,
            step(
                Goal::RepairedByNewLeader,
                "Crash the leader. When another server leads, restart both crashed servers.",
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "The new leader had the write, because nobody without it could have won.",
    },
    Plan {
        lesson: 5,
        goal: "Stop all writes without crashing a server. Then get a write saved again.",
        steps: &[
            step(
                Goal::NoMajorityAnywhere,
                "One cut always leaves a majority on one side. Cut off three servers, one by one.",
            ),
            step(Goal::Written(0), "Press Heal, and then Write."),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "Without a majority in any group, Raft waits instead of risking two different logs.",
    },
];

/// A challenge of the tour. Its texts are in the language files, under the name of its screen.
pub(super) struct Challenge {
    pub(super) screen: &'static str,
    pub(super) plan: Plan,
}

const fn challenge(
    screen: &'static str,
    steps: &'static [Step],
    click: Click,
    controls: &'static [Control],
) -> Challenge {
    Challenge { screen, plan: Plan { lesson: 0, goal: "", steps, click: Some(click), controls, moral: "" } }
}

/// S4 and S5 lack a write. They lose an election while they lack it, and can win one after they have caught up.
const STALE_SERVER_RUNS: Goal = Goal::AnyOf(&[Goal::Refused, Goal::Leads(NodeId(4)), Goal::Leads(NodeId(5))]);

/// Their positions continue those of the tasks. Each has a single goal, so the order of the reader's moves doesn't matter.
pub(super) static CHALLENGES: [Challenge; 4] = [
    challenge("your-leader", &[step(Goal::Leads(NodeId(3)), "")], Click::CrashOrRestart, &[]),
    challenge("your-crashes", &[step(Goal::Stuck, "")], Click::CrashOrRestart, &[Control::Write]),
    challenge("your-candidate", &[step(STALE_SERVER_RUNS, "")], Click::TimeOut, &[]),
    challenge(
        "your-faults",
        &[step(Goal::NewLeader, "")],
        Click::CrashOrRestart,
        &[Control::Write, Control::CrashLeader, Control::Split, Control::Heal],
    ),
];
