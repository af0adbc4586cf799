//! The short tasks on a running cluster that follow the lessons.

use raftarium_sim::core::Term;
use raftarium_sim::{Answer, Op, RequestStatus, ServerView, View};

use crate::facts::names::leader;

/// A state that the student brings about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Goal {
    Written,
    Read,
    /// At least this many servers are down.
    Down(usize),
    /// A follower is down, and the leader runs.
    FollowerDown,
    /// No running server leads.
    NoLeader,
    /// The leader reaches no majority.
    LeaderAlone,
    /// A server leads a later term than at the previous goal.
    NewLeader,
    /// The last entry of the leader is committed.
    Committed,
    /// All servers run, and have the same last entry.
    Agreed,
    /// A server has a higher term than the leader.
    Disturber,
    Voters(usize),
}

use Goal::{Agreed, Committed, Disturber, Down, FollowerDown, LeaderAlone, NewLeader, NoLeader, Read, Voters, Written};

type Steps = &'static [(Goal, &'static str)];

const WRITE: (Goal, &str) = (Written, "Press Write to store a value.");
const CRASH_LEADER: (Goal, &str) = (NoLeader, "Crash the leader.");
const ELECTION: (Goal, &str) = (NewLeader, "Watch the others elect a new leader.");

/// The steps of each task, and its last sentence. The first task is for a cluster that has left a lesson in the middle.
const TASKS: [(Steps, &str); 11] = [
    (
        &[(Written, "Press Write, and get the write confirmed. A majority must run, and be connected.")],
        "The write is committed. The cluster is all yours.",
    ),
    (&[(Down(2), "Click two servers, and crash each of them."), WRITE], "A majority was enough for this write."),
    (&[CRASH_LEADER, ELECTION], "An election timeout ran out, and a majority voted."),
    (
        &[
            (FollowerDown, "Click a follower, and crash it."),
            WRITE,
            (Agreed, "Restart the follower, and watch its log."),
        ],
        "The leader has repaired the log with AppendEntries.",
    ),
    (&[WRITE, CRASH_LEADER, ELECTION], "The new leader has your write: nobody else could have won."),
    (
        &[
            (LeaderAlone, "Draw a line that cuts the leader off from the majority."),
            ELECTION,
            (Agreed, "Heal the network, and watch the old leader."),
        ],
        "The old leader has met a higher term, and follows now.",
    ),
    (
        &[CRASH_LEADER, ELECTION, (Committed, "Watch the new leader commit an entry of its own term.")],
        "This empty entry protects all entries before it.",
    ),
    (
        &[WRITE, (Down(5), "Crash all five servers."), (NewLeader, "Restart three of them, and wait for a leader.")],
        "Terms, votes and logs have survived on the disks.",
    ),
    (
        &[WRITE, (Read, "Open “Send a request”, choose “Read”, and press Send.")],
        "The leader has answered after it asked a majority.",
    ),
    (
        &[
            (
                Voters(4),
                "Open the menu of a follower with a right-click or a long press. Under “Membership”, remove it.",
            ),
            WRITE,
        ],
        "Three of four members are a majority now.",
    ),
    (
        &[
            (Disturber, "Draw a line around one follower, and watch its term rise."),
            (NewLeader, "Heal the network, and watch the leader."),
        ],
        "One bad cable has forced an election. PreVote prevents this.",
    ),
];

/// A task, and the progress in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Task {
    /// The number of the lesson. 0 for the task that fits every cluster.
    pub(crate) number: u32,
    step: usize,
    /// The highest term of a leader, and the number of requests, when the step began.
    term: Term,
    requests: usize,
}

impl Task {
    pub(crate) fn new(number: u32, view: &View) -> Self {
        Self { number, step: 0, term: Term(0), requests: 0 }.begun(view)
    }

    /// Returns the text to store.
    pub(crate) fn to_text(self) -> String {
        format!("{} {} {} {}", self.number, self.step, self.term.0, self.requests)
    }

    /// Reads the stored text.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let mut next = || words.next()?.parse::<u32>().ok();
        let number = next().filter(|number| (*number as usize) < TASKS.len())?;
        Some(Self { number, step: next()? as usize, term: Term(next()?.into()), requests: next()? as usize })
    }

    fn begun(self, view: &View) -> Self {
        Self { term: leader(view).map_or(self.term, |leader| leader.term), requests: view.requests.len(), ..self }
    }

    fn all(self) -> (Steps, &'static str) {
        TASKS.get(self.number as usize).copied().unwrap_or(TASKS[0])
    }

    pub(crate) fn is_done(self) -> bool {
        self.step >= self.all().0.len()
    }

    /// Returns the number of the current step, from 1, and the number of all steps.
    pub(crate) fn position(self) -> (usize, usize) {
        (self.step + 1, self.all().0.len())
    }

    /// Returns the current instruction, or the last sentence.
    pub(crate) fn says(self) -> &'static str {
        let (steps, last) = self.all();
        steps.get(self.step).map_or(last, |(_, says)| says)
    }

    /// Returns the task after the student has reached this view.
    pub(crate) fn after(self, view: &View) -> Self {
        match self.all().0.get(self.step) {
            Some((goal, _)) if self.reaches(*goal, view) => Self { step: self.step + 1, ..self }.begun(view),
            // After a step back in time, the next request has an old number.
            _ => Self { requests: self.requests.min(view.requests.len()), ..self },
        }
    }

    fn reaches(self, goal: Goal, view: &View) -> bool {
        let succeeded = |reads: bool| {
            view.requests.iter().skip(self.requests).any(|request| {
                let RequestStatus::Answered { answer, .. } = &request.status else { return false };
                matches!(answer, Answer::Committed { .. } | Answer::Read { .. })
                    && matches!(request.op, Op::Get { .. } | Op::Read { .. }) == reads
            })
        };
        let down = view.servers.iter().filter(|server| server.role.is_none()).count();
        let last = |server: &ServerView| server.log.last().map(|entry| entry.id);
        match (goal, leader(view)) {
            (Written, _) => succeeded(false),
            (Read, _) => succeeded(true),
            (Down(count), _) => down >= count,
            (NoLeader, leader) => leader.is_none(),
            (_, None) => false,
            (FollowerDown, Some(_)) => down > 0,
            (LeaderAlone, Some(leader)) => {
                view.cuts.iter().filter(|cut| cut.from == leader.id).count() * 2 >= view.servers.len()
            }
            (NewLeader, Some(leader)) => leader.term > self.term,
            (Committed, Some(leader)) => {
                last(leader).is_some_and(|id| id.term == leader.term && id.index <= leader.commit)
            }
            (Agreed, Some(leader)) => down == 0 && view.servers.iter().all(|server| last(server) == last(leader)),
            (Disturber, Some(leader)) => view.servers.iter().any(|server| server.term > leader.term),
            (Voters(count), Some(leader)) => leader.membership.voters().len() == count,
        }
    }
}
