//! The goal, the steps and the buttons of each task.

use raftarium_sim::core::NodeId;

use super::goals::Goal;
use super::states::Situation::{
    self, All, Any, Behind, Cut, CutsOfOneFollower, Disturber, Down, FollowerAway, HasLeader, JustElected, JustSaved,
    LeaderAlone, LeaderIsolated, Met, NoMajority, Not, OnlyCopy, Saved, TwoCandidates, TwoLeaders, Undecided, Voters,
};
use super::{Click, Control};

/// A part of the usual way to the goal of a task.
pub(super) struct Step {
    /// The state that ends the step. The last step has none, because only the goal ends it.
    pub(super) until: Option<Situation>,
    /// The clicks that lead there.
    pub(super) hint: &'static str,
    pub(super) setbacks: &'static [Setback],
}

const fn step(until: Situation, hint: &'static str, setbacks: &'static [Setback]) -> Step {
    Step { until: Some(until), hint, setbacks }
}

const fn last(hint: &'static str, setbacks: &'static [Setback]) -> Step {
    Step { until: None, hint, setbacks }
}

/// A state in which a step has failed, or can't succeed.
pub(super) struct Setback {
    pub(super) when: Situation,
    /// Whether the earlier steps are undone, so that the learner needs the first hint again.
    pub(super) starts_over: bool,
    /// Why the goal is not met, and what to do now.
    pub(super) says: &'static str,
}

const fn retry(when: Situation, says: &'static str) -> Setback {
    Setback { when, starts_over: false, says }
}

const fn start_over(when: Situation, says: &'static str) -> Setback {
    Setback { when, starts_over: true, says }
}

/// The texts and the steps of a task.
pub(super) struct Plan {
    /// The lesson that the task follows. 0 if there is none.
    pub(super) lesson: u32,
    /// The goal in words.
    pub(super) asks: &'static str,
    pub(super) goal: Goal,
    pub(super) steps: &'static [Step],
    pub(super) click: Option<Click>,
    pub(super) controls: &'static [Control],
    /// The sentence after the goal is met. It must be true of every way to the goal.
    pub(super) moral: &'static str,
}

const NEEDS_MAJORITY: &str = "No server reaches a majority, so nothing can happen. Press Heal.";
const NO_MAJORITY: Setback = retry(NoMajority, NEEDS_MAJORITY);
/// For a step that needs a leader, but no majority.
const NO_ELECTION: Setback = retry(All(&[NoMajority, Not(&HasLeader)]), NEEDS_MAJORITY);
const TOO_MANY_DOWN: Setback = retry(Down(3), "A write needs three running servers. Restart one.");
const TOO_FEW_DOWN: Setback =
    retry(JustSaved, "That write had more than three running servers. Write while two are down.");
const BACK_TOO_EARLY: Setback =
    start_over(Not(&Down(2)), "More than three servers are running again. Write while two are down.");
/// A task that 0.1.2 has saved can be at this step without a crash, and must keep its progress.
const FOLLOWER_BACK: Setback = retry(
    All(&[HasLeader, Not(&FollowerAway), Not(&Behind)]),
    "All servers are running, and none has missed a write. Crash a follower, and then write.",
);
const NOBODY_MISSED: Setback =
    retry(All(&[JustSaved, Not(&Behind)]), "Every server has stored that write. Write again while a follower is down.");
const BEFORE_REMOVAL: Setback = retry(JustSaved, "That write was for five members. Write again after the removal.");
const NOT_ONE_FOLLOWER: Setback = start_over(
    All(&[Cut, Not(&CutsOfOneFollower)]),
    "Only the links of one follower may be cut. Press Heal, and cut off one follower.",
);
const LEADER_CUT_OFF: Setback =
    start_over(LeaderAlone, "You have cut off the leader. Press Heal, and cut off a follower instead.");
const OTHER_ELECTION: Setback =
    start_over(JustElected, "That election doesn't count, because other links were cut too. Cut off one follower.");

/// The leader has a majority, and nobody challenges it.
const IN_CHARGE: Situation = All(&[HasLeader, Not(&LeaderAlone), Not(&Disturber)]);

const WRITE: Step = step(Saved, "Press Write.", &[NO_MAJORITY]);
const CRASH_FOLLOWER: Step =
    step(Any(&[FollowerAway, Behind]), "Click a follower to crash it.", &[NO_MAJORITY, NOBODY_MISSED]);
const MISS_WRITE: Step =
    step(Behind, "Press Write while a follower is down.", &[NO_MAJORITY, NOBODY_MISSED, FOLLOWER_BACK]);

/// The first task is for a cluster that has left a lesson in the middle. The last five are for learners who have finished the
/// tour, which has already shown them the usual tasks of these lessons. A stored task has a position in this list.
pub(super) static TASKS: [Plan; 16] = [
    Plan {
        lesson: 0,
        asks: "Get a write saved.",
        goal: Goal::Written,
        steps: &[last("A majority must run, and be connected. Press Heal, and then Write.", &[])],
        click: None,
        controls: &[],
        moral: "The write is committed. The cluster is all yours.",
    },
    Plan {
        lesson: 1,
        asks: "Get a write saved with as few running servers as possible.",
        goal: Goal::WrittenByThree(1),
        steps: &[
            step(Down(2), "A majority must remain. Click two servers to crash them.", &[TOO_FEW_DOWN]),
            last("Press Write while exactly two servers are crashed.", &[TOO_MANY_DOWN, NO_MAJORITY, BACK_TOO_EARLY]),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "A majority was enough for this write.",
    },
    Plan {
        lesson: 2,
        asks: "Make the servers elect a leader for a later term.",
        goal: Goal::NewLeader,
        steps: &[
            step(Not(&IN_CHARGE), "Heartbeats prevent elections. Crash the leader.", &[]),
            last(
                "Let the time run until an election timeout ends.",
                &[NO_MAJORITY, start_over(IN_CHARGE, "The leader's heartbeats arrive again. Stop them for longer.")],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[],
        moral: "An election timeout ran out, and a majority voted.",
    },
    Plan {
        lesson: 3,
        asks: "Let a follower miss a write, and then let it catch up.",
        goal: Goal::CaughtUp,
        steps: &[
            CRASH_FOLLOWER,
            MISS_WRITE,
            last(
                "Press Heal, and watch the log of the follower.",
                &[start_over(Not(&Behind), "That write was only slow. Crash a follower, and write again.")],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "A leader keeps trying until each follower has the entries that it has missed.",
    },
    Plan {
        lesson: 4,
        asks: "Make the servers refuse their votes to a candidate whose log is not up to date.",
        goal: Goal::Refused,
        steps: &[
            CRASH_FOLLOWER,
            MISS_WRITE,
            last(
                "Press “Restart as a candidate” while a crashed follower is missing a write.",
                &[start_over(Not(&Behind), "The follower has caught up before it ran. Let it miss another write.")],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write, Control::RestartAsCandidate],
        moral: "A candidate that is missing a committed entry cannot win a majority.",
    },
    Plan {
        lesson: 5,
        asks: "Get two leaders at the same time. Then get back to one leader, with equal logs.",
        goal: Goal::Reunited,
        steps: &[
            step(Any(&[LeaderAlone, TwoLeaders]), "Click the leader to cut it off from the majority.", &[NO_MAJORITY]),
            step(
                TwoLeaders,
                "Let the time run until the majority elects its own leader.",
                &[NO_MAJORITY, start_over(IN_CHARGE, "There was only one leader at a time. Cut it off for longer.")],
            ),
            last("Press Heal, and watch the old leader. If the logs still differ, press Write.", &[]),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "The old leader saw the higher term and stepped down.",
    },
    Plan {
        lesson: 6,
        asks: "Get a write onto too few servers to commit it. Then make the next leader commit it.",
        goal: Goal::Inherited,
        steps: &[
            step(
                LeaderAlone,
                "Crash three followers.",
                &[NO_ELECTION, retry(JustSaved, "A majority has stored that write. Crash three followers first.")],
            ),
            step(
                All(&[LeaderAlone, Undecided]),
                "Press Write.",
                &[start_over(Not(&LeaderAlone), "Your write needs a leader that reaches no majority.")],
            ),
            last(
                "Crash the leader, and restart only two of the followers. Who can win now?",
                &[start_over(
                    Not(&Undecided),
                    "That write was saved too early, or the next leader lacked it. Try a new write.",
                )],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "The new leader has committed its no-op, and with it your write.",
    },
    Plan {
        lesson: 7,
        asks: "Show that a saved write survives a moment in which no server runs.",
        goal: Goal::Survived,
        steps: &[
            step(Saved, "Press Write.", &[retry(NoMajority, "No write is saved yet. Press Heal, and then Write.")]),
            step(Down(5), "Click each server to crash it.", &[]),
            last("Restart three servers or press Heal, and wait for a leader.", &[]),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "Terms, votes and logs have survived on the disks.",
    },
    Plan {
        lesson: 8,
        asks: "Store a value, and read it back without a new entry in the log.",
        goal: Goal::ReadBack,
        steps: &[WRITE, last("Press Read, and watch the logs.", &[NO_MAJORITY])],
        click: None,
        controls: &[Control::Write, Control::Read],
        moral: "A read changes nothing, so it needs no entry.",
    },
    Plan {
        lesson: 9,
        asks: "Get a write saved by a cluster of four members.",
        goal: Goal::WrittenByFourMembers,
        steps: &[
            step(Voters(4), "Press “Remove a follower”.", &[NO_MAJORITY, BEFORE_REMOVAL]),
            last(
                "Press Write.",
                &[
                    NO_MAJORITY,
                    start_over(Voters(5), "The new leader doesn't have the removal. Remove a follower again."),
                    BEFORE_REMOVAL,
                ],
            ),
        ],
        click: None,
        controls: &[Control::Write, Control::RemoveFollower],
        moral: "Three of four members are a majority now.",
    },
    Plan {
        lesson: 10,
        asks: "Force an election by disturbing only the connections of one follower.",
        goal: Goal::Disrupted,
        steps: &[
            step(
                All(&[Disturber, Cut, CutsOfOneFollower]),
                "Click a follower to cut it off, and watch its term rise.",
                &[LEADER_CUT_OFF, NOT_ONE_FOLLOWER, OTHER_ELECTION],
            ),
            last("Press Heal, and watch the leader.", &[LEADER_CUT_OFF, NOT_ONE_FOLLOWER, OTHER_ELECTION]),
        ],
        click: Some(Click::CutOff),
        controls: &[],
        moral: "The follower's higher term forced a healthy leader to step down. PreVote prevents this.",
    },
    Plan {
        lesson: 1,
        asks: "Get two writes saved, each while a different pair of servers is down.",
        goal: Goal::WrittenWithoutTwoPairs,
        steps: &[
            step(
                Met(Goal::WrittenByThree(1)),
                "Crash two followers, and press Write.",
                &[TOO_MANY_DOWN, NO_MAJORITY, TOO_FEW_DOWN],
            ),
            last(
                "Restart them, crash the other two followers, and press Write.",
                &[
                    TOO_MANY_DOWN,
                    NO_MAJORITY,
                    retry(
                        All(&[JustSaved, Met(Goal::WrittenByThree(2)), Down(2)]),
                        "The same pair was down for both writes. Restart it, and crash another pair.",
                    ),
                    retry(All(&[JustSaved, Not(&Down(2))]), TOO_FEW_DOWN.says),
                ],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "Any three of the five servers are a quorum, and they all get the writes in the same order.",
    },
    Plan {
        lesson: 2,
        asks: "Make two candidates compete in the same term, and watch the other servers vote.",
        goal: Goal::Contested,
        steps: &[
            step(
                TwoCandidates,
                "Click two followers quickly, before the first request for a vote arrives.",
                &[NO_MAJORITY, retry(JustElected, "That winner had no rival. Click two followers more quickly.")],
            ),
            last(
                "Let the time run until one server has a majority.",
                &[
                    NO_MAJORITY,
                    start_over(
                        Not(&TwoCandidates),
                        "Nobody could vote for those candidates. Try two connected followers.",
                    ),
                ],
            ),
        ],
        click: Some(Click::TimeOut),
        controls: &[],
        moral: "Each server votes once in a term, so at most one of two candidates can win it.",
    },
    Plan {
        lesson: 3,
        asks: "Get a write into the leader's log only. Then make the next leader replace it with a new write.",
        goal: Goal::Replaced,
        steps: &[
            step(
                LeaderIsolated,
                "Click the leader to cut it off from the others.",
                &[
                    NO_ELECTION,
                    retry(LeaderAlone, "A follower would get your write too. Cut the leader off from all others."),
                    retry(JustSaved, "The followers have stored that write too. Cut off the leader first."),
                ],
            ),
            step(
                All(&[LeaderIsolated, OnlyCopy]),
                "Press Write before the others have elected a new leader.",
                &[start_over(Not(&LeaderIsolated), "A write would now be copied. Cut off the current leader first.")],
            ),
            last(
                "When the others have a leader, press Heal. Then press Write again.",
                &[start_over(
                    Not(&OnlyCopy),
                    "No new write can replace that one any more. Cut off the leader, and write again.",
                )],
            ),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "The entry was never committed, so the new leader's log could replace it.",
    },
    Plan {
        lesson: 4,
        asks: "Let a follower miss a write. Then make the next leader repair its log.",
        goal: Goal::RepairedByNewLeader,
        steps: &[
            CRASH_FOLLOWER,
            MISS_WRITE,
            last(
                "Crash the leader. When another server leads, restart both crashed servers.",
                &[
                    retry(NoMajority, "An election needs three connected servers. Restart one, or press Heal."),
                    start_over(
                        Not(&Behind),
                        "The same leader has repaired the log. Let a follower miss another write.",
                    ),
                ],
            ),
        ],
        click: Some(Click::CrashOrRestart),
        controls: &[Control::Write],
        moral: "A new leader has every committed write, and sends each follower what it lacks.",
    },
    Plan {
        lesson: 5,
        asks: "Stop all writes without crashing a server. Then get a write saved again.",
        goal: Goal::WrittenAfterStop,
        steps: &[
            step(
                NoMajority,
                "One cut always leaves a majority on one side. Cut off three servers, one by one.",
                &[retry(JustSaved, "Writes still work, because a majority is connected. Cut off more servers.")],
            ),
            last("Press Heal, and then Write.", &[]),
        ],
        click: Some(Click::CutOff),
        controls: &[Control::Write],
        moral: "Without a majority in any group, Raft waits instead of risking two different logs.",
    },
];

/// A challenge of the tour. Its texts are in the language files, under the name of its screen. A setback has the key of
/// its text instead of the text.
pub(super) struct Challenge {
    pub(super) screen: &'static str,
    pub(super) plan: Plan,
}

const fn challenge(
    screen: &'static str,
    goal: Goal,
    steps: &'static [Step],
    click: Click,
    controls: &'static [Control],
) -> Challenge {
    Challenge { screen, plan: Plan { lesson: 0, asks: "", goal, steps, click: Some(click), controls, moral: "" } }
}

const ONE_STEP: &[Step] = &[last("", &[])];
const COUNT_CRASHES: &[Step] = &[last("", &[retry(Down(4), "fewer_crashes")])];

/// S4 and S5 lack a write. They lose an election while they lack it, and can win one after they have caught up.
const STALE_SERVER_RUNS: Goal = Goal::AnyOf(&[Goal::Refused, Goal::Leads(NodeId(4)), Goal::Leads(NodeId(5))]);

/// Their positions continue those of the tasks.
pub(super) static CHALLENGES: [Challenge; 4] = [
    challenge("your-leader", Goal::Leads(NodeId(3)), ONE_STEP, Click::CrashOrRestart, &[]),
    challenge("your-crashes", Goal::StuckWithoutThree, COUNT_CRASHES, Click::CrashOrRestart, &[Control::Write]),
    challenge("your-candidate", STALE_SERVER_RUNS, ONE_STEP, Click::TimeOut, &[]),
    challenge(
        "your-faults",
        Goal::NewLeader,
        ONE_STEP,
        Click::CrashOrRestart,
        &[Control::Write, Control::CrashLeader, Control::Split, Control::Heal],
    ),
];
