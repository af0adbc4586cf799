//! "What survives a restart?" The core plays a short term, and then one server crashes and restarts.
//!
//! The core writes its commit index along with a new term or vote. Here, that happens only before the first commit, so
//! it restarts as in Figure 2.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{NodeId, Role};

use super::Misconception::{
    CommitIndexIsOnDisk, LeadershipIsOnDisk, SnapshotIsForgotten, StateMachineIsOnDisk, TermIsForgotten,
    UncommittedIsDropped, VoteIsForgotten,
};
use super::scenes::Demo;
use super::{Choice, Kind, Look, Misconception, Picks, Picture, Question, Row, Scene, Value, first, traps};
use crate::model::address::position;
use crate::swarm::dice::Dice;
use crate::whiteboard::walk::{Resume, Step, Walk};
use crate::whiteboard::{id_of, read};
use crate::world::view::ServerView;

/// The number of variables in a question.
const SHOWN: usize = 5;
const NOTHING: &str = "none";

/// A variable of a server, with the reason for its fate.
struct Variable {
    name: &'static str,
    value: fn(&ServerView) -> Option<String>,
    reason: &'static str,
    /// The misconceptions by which it stays the same.
    kept_by: &'static [Misconception],
    /// The misconceptions by which it changes.
    lost_by: &'static [Misconception],
}

const MACHINE: &str = "The state machine restarts from the snapshot, or empty. The server applies the later entries \
                       again once it learns that they are committed.";

const VARIABLES: [Variable; 10] = [
    Variable {
        name: "role",
        value: |server| Some(if server.role? == Role::Leader { "leader" } else { "follower" }.into()),
        reason: "Every server starts as a follower (§5.2).",
        kept_by: &[LeadershipIsOnDisk],
        lost_by: &[],
    },
    Variable {
        name: "leaderId",
        value: |server| Some(server.leader.filter(|leader| *leader != server.id)?.to_string()),
        reason: "The next AppendEntries names the leader again.",
        kept_by: &[LeadershipIsOnDisk],
        lost_by: &[],
    },
    Variable {
        name: "matchIndex",
        value: |server| Some(format!("{}, {}", server.followers.first()?.matched, server.followers.last()?.matched)),
        reason: "Only a leader has it, and each new leader begins at 0.",
        kept_by: &[LeadershipIsOnDisk],
        lost_by: &[],
    },
    Variable {
        name: "currentTerm",
        value: |server| Some(server.term.to_string()),
        reason: "The term is saved on disk. Otherwise, the server could follow the leader of an old term.",
        kept_by: &[],
        lost_by: &[TermIsForgotten],
    },
    Variable {
        name: "votedFor",
        value: |server| Some(server.vote?.to_string()),
        reason: "The vote is saved on disk. Otherwise, the server could vote twice in one term.",
        kept_by: &[],
        lost_by: &[VoteIsForgotten, TermIsForgotten],
    },
    Variable {
        name: "lastLogIndex",
        value: |server| Some(server.log.last()?.id.index.to_string()),
        reason: "The whole log is on the disk. The entries after commitIndex may be committed, too.",
        kept_by: &[],
        lost_by: &[UncommittedIsDropped],
    },
    Variable {
        name: "commitIndex",
        value: |server| Some(server.commit.to_string()),
        reason: "It restarts at the end of the snapshot, or at 0. The leader’s next message raises it again.",
        kept_by: &[CommitIndexIsOnDisk],
        lost_by: &[SnapshotIsForgotten],
    },
    Variable {
        name: "lastApplied",
        value: |server| Some(server.applied.to_string()),
        reason: MACHINE,
        kept_by: &[StateMachineIsOnDisk],
        lost_by: &[SnapshotIsForgotten],
    },
    Variable {
        name: "x",
        value: |server| stored(server, "x"),
        reason: MACHINE,
        kept_by: &[StateMachineIsOnDisk],
        lost_by: &[SnapshotIsForgotten],
    },
    Variable {
        name: "y",
        value: |server| stored(server, "y"),
        reason: MACHINE,
        kept_by: &[StateMachineIsOnDisk],
        lost_by: &[SnapshotIsForgotten],
    },
];

const BELIEFS: [Misconception; 7] = [
    VoteIsForgotten,
    CommitIndexIsOnDisk,
    StateMachineIsOnDisk,
    UncommittedIsDropped,
    SnapshotIsForgotten,
    LeadershipIsOnDisk,
    TermIsForgotten,
];

fn stored(server: &ServerView, key: &str) -> Option<String> {
    server.state.iter().find(|pair| pair.key == key).map(|pair| pair.value.clone())
}

/// The server at one moment.
struct ServerAtStep {
    view: ServerView,
    row: Row,
}

impl ServerAtStep {
    fn of(walk: &Walk, server: NodeId) -> Self {
        let state = walk.states().swap_remove(position(server));
        let view = walk.view().servers.swap_remove(position(server));

        let mut row = Row::new(&server, state.log.iter().map(|cell| cell.term));
        row.facts.extend((view.base.index.0 > 0).then(|| format!("snapshot up to {}", view.base.index)));
        for (tile, cell) in row.tiles.iter_mut().zip(state.log) {
            tile.command = cell.command;
            if cell.is_in_snapshot {
                tile.look = Look::InSnapshot;
            } else if cell.index <= view.commit {
                tile.look = Look::Committed;
            }
        }
        Self { view, row }
    }

    fn text(&self, variable: &Variable) -> String {
        (variable.value)(&self.view).unwrap_or_else(|| NOTHING.into())
    }

    /// Returns the variables, each with its different value at an earlier moment.
    fn picture(&self, variables: &[&Variable], earlier: &Self) -> Picture {
        let value = |variable: &&Variable| {
            let (old, new) = (earlier.text(variable), self.text(variable));
            Value { replaces: (old != new).then_some(old), ..Value::new(variable.name, &new) }
        };
        let caption = format!("Variables of {}", self.view.id);
        Picture { caption, values: variables.iter().map(value).collect(), rows: Vec::from([self.row.clone()]) }
    }
}

pub(super) fn question(dice: &mut Dice) -> Question {
    let stay = [(); SHOWN].map(|()| dice.percent(50));
    first(|| draft(dice, stay))
}

/// Returns a whiteboard on which a leader commits some writes, and `server` gets a last one.
fn story(dice: &mut Dice, leader: NodeId, server: NodeId) -> String {
    let mut values = [1, 2, 3, 4, 5, 6, 7, 8, 9];
    dice.shuffle(&mut values);
    let [first, second, third, fourth, last, ..] = values;
    let (old_term, changed) = (dice.between(1, 3), dice.one_of(&["x", "y"]));

    // The second round tells the followers of the commit.
    let commit = format!("{leader} replicates to all\n").repeat(2);
    let snapshot = format!("{server} takes a snapshot\n");
    let (early, late) = dice.one_of(&[("", ""), ("", ""), (&snapshot, ""), (&snapshot, ""), ("", &snapshot)]);
    let more = if dice.percent(50) { format!("{leader} appends {changed}={fourth}\n") } else { String::new() };
    let to_server = if server == leader { String::new() } else { format!("{leader} replicates to {server}\n") };

    let logs = String::from_iter((0..3).map(|at| format!("{}: {old_term}(x={first})\n", id_of(at))));
    let term = old_term + dice.between(1, 3);
    format!(
        "{logs}\n{leader} wins term {term}\n{leader} appends y={second}\n{commit}{early}\
         {leader} appends {changed}={third}\n{more}{commit}{late}{leader} appends {}={last}\n{to_server}\
         {server} crashes\n{server} restarts\n",
        dice.one_of(&["x", "y"])
    )
}

fn draft(dice: &mut Dice, stay: [bool; SHOWN]) -> Option<Question> {
    let (leader, server) = (id_of(dice.position(3)), id_of(dice.position(3)));
    let board = read(&story(dice, leader, server)).ok()?;
    let walk = &mut Walk::start(&board)?;
    let mut play = |steps: &[Step]| {
        walk.play(steps)?;
        Some(ServerAtStep::of(walk, server))
    };

    let steps = board.steps();
    let (life, restart) = steps.split_at(steps.len() - 2);
    let (before, after) = (play(life)?, play(restart)?);
    let variables = choose(dice, stay, &before, &after)?;

    if server == leader {
        play(&[
            Step::Wins { server, term: None, voters: None },
            Step::Appends { server, entries: 1, command: String::new() },
        ])?;
    }
    let recovered =
        play(&[Step::Replicates { server: leader, followers: None, through: None, resume: Resume::AtNextIndex }])?;

    let is_kept = |variable: &Variable| before.text(variable) == after.text(variable);
    let believed = |belief: Misconception| {
        let keeps = |it: &&Variable| it.kept_by.contains(&belief) || is_kept(it) && !it.lost_by.contains(&belief);
        (belief, variables.iter().map(keeps).collect())
    };
    let right = Picks::from_iter(variables.iter().map(|variable| is_kept(variable)));

    let scenes = Vec::from([
        Scene {
            title: format!("{server} crashes and restarts"),
            text: "It reads its term, its vote, its log and any snapshot from the disk. Everything else is gone."
                .into(),
            picture: after.picture(&variables, &before),
        },
        Scene {
            title: if server == leader {
                format!("{leader} wins again")
            } else {
                format!("{leader} sends a heartbeat")
            },
            text: format!("{server} learns which entries are committed, and applies them. No committed write is lost."),
            picture: recovered.picture(&variables, &after),
        },
    ]);
    let choice = |variable: &&Variable| {
        let brief = format!("{} {}", if is_kept(variable) { "stays" } else { "becomes" }, after.text(variable));
        Choice {
            name: variable.name.into(),
            is_right: is_kept(variable),
            reason: format!("{} {brief}. {}", variable.name, variable.reason),
            brief,
            board: board.clone(),
            demo: Demo::Known(scenes.clone()),
        }
    };

    let mut picture = before.picture(&variables, &before);
    picture.values.iter_mut().enumerate().for_each(|(position, value)| value.choice = Some(position));
    Some(Question {
        kind: Kind::Restart,
        text: format!("{server} crashes and restarts. Which values stay the same?"),
        instruction: "The disk has only what Raft requires, and any snapshot. Mark each value that is the same before \
                      the first message arrives.",
        picture,
        choices: variables.iter().map(choice).collect(),
        rule: "The term, the vote and the log are on the disk (Figure 2). A snapshot restores the state machine up to \
               its last entry (§7).",
        lesson: "07-what-must-be-on-disk",
        traps: Some(traps(right, BELIEFS.map(believed))).filter(|traps| !traps.is_empty())?,
    })
}

/// Chooses variables that stay the same or change, as `stay` demands. `None` if one sort has too few.
fn choose(
    dice: &mut Dice,
    stay: [bool; SHOWN],
    before: &ServerAtStep,
    after: &ServerAtStep,
) -> Option<Vec<&'static Variable>> {
    let mut left = Vec::from_iter(VARIABLES.iter().filter(|variable| (variable.value)(&before.view).is_some()));
    dice.shuffle(&mut left);

    let take = |stays| Some(left.remove(left.iter().position(|it| (before.text(it) == after.text(it)) == stays)?));
    stay.into_iter().map(take).collect()
}
