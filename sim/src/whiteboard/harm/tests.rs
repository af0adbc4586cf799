//! Holds the model to the core, and the shortcuts of the search to a search without them.

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Comparison, Mistakes};

use super::bounds::Bounds;
use super::model::{Group, Model, Move, Progress, Role, SearchState, Wait};
use super::search::{Pause, Search};
use super::symmetry::{Fingerprints, Hashes, Shape, mix};
use super::{import, moves, replay};
use crate::whiteboard::changes;
use crate::whiteboard::stage::ManualWorld;
use crate::whiteboard::{Board, Whiteboard, read};

const THREE: &str = "S1:\nS2:\nS3:";
const BOARDS: [&str; 6] = [
    THREE,
    "S1:\nS2:\nS3:\nS4:",
    "S1: 1 2\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1 3\nS5 crashes",
    "S1: 1 1 1\nS2: 1 2 2\nS3: 1\nS2 wins",
    "S1:\nS2:\nS3:\nS1 wins\nS1 proposes y=1\nS3 times out\ndeliver S1 -> S2",
    "S1: 1\nS2: 1\nS3: 1\nS1 wins\nS1 appends y=1\nS1 replicates to S2\npartition S1",
];
const NO_TWINS: Hashes = [0, 1, 2, 3, 4, 5, 6, 7, 8];

fn single_changes() -> Vec<Mistakes> {
    let none = Mistakes::NONE;
    let mut all = Vec::from([none, none.with_votes_to_win(3), none.with_copies_to_commit(3)]);
    all.extend([Comparison::Length, Comparison::LastTerm].map(|compared| none.with_comparison(compared)));
    let modelled = changes::all_omissions().filter(|omission| !changes::BUGS.contains(omission));
    all.extend(modelled.map(|omission| omission.change));
    all
}

fn start(text: &str, changes: Mistakes) -> (ManualWorld, Model) {
    let whiteboard = Whiteboard::new(Board { changes, ..read(text).unwrap() });
    let stage = whiteboard.stage.unwrap();
    let model = import::model(&whiteboard.board, &stage).unwrap();
    (stage, model)
}

fn all_faults(model: &Model) -> Bounds {
    Bounds { late_elections: 2, late_rounds: 2, depends_on_indexes: true, ..Bounds::of(model) }
}

/// Clears what the core doesn't show, and what a server keeps from an earlier role.
fn visible(cluster: &SearchState) -> SearchState {
    let mut cluster = SearchState { late_elections: 0, late_rounds: 0, ..cluster.clone() };
    let count = cluster.servers.len();
    for (id, server) in cluster.servers.iter_mut().enumerate() {
        server.round = 0;
        if server.role != Role::Candidate {
            (server.granted, server.refused) = (Group::NONE, Group::NONE);
        }
        for (follower, progress) in server.followers.iter_mut().enumerate() {
            let is_used = server.role == Role::Leader && follower != id && follower < count;
            *progress = if is_used { Progress { acknowledged_in: 0, ..*progress } } else { Progress::default() };
        }
    }

    cluster.messages.iter_mut().for_each(|message| message.round = 0);
    cluster.messages.sort_by_key(|message| (message.from, message.to, message.wait == Wait::Delayed));
    cluster
}

/// Counts the followers whose leaders have noticed that they lack acknowledged entries.
fn distrusted(model: &Model) -> usize {
    model.cluster.servers.iter().flat_map(|server| server.followers).filter(|progress| progress.has_lost_data).count()
}

/// Picks a kind of move first, because there are far more elections than other moves.
fn pick(moves: &[Move], random: u64) -> Move {
    let mut kinds = Vec::new();
    for step in moves {
        let kind = core::mem::discriminant(step);
        if !kinds.contains(&kind) {
            let weight =
                if matches!(step, Move::Replicates { .. } | Move::Appends(_) | Move::Delivers { .. }) { 4 } else { 1 };
            kinds.extend(core::iter::repeat_n(kind, weight));
        }
    }

    let kind = kinds[random as usize % kinds.len()];
    let of_kind = Vec::from_iter(moves.iter().filter(|step| core::mem::discriminant(*step) == kind));
    *of_kind[(random >> 32) as usize % of_kind.len()]
}

/// Plays random moves on the model and on the stage, and compares them. Returns whether the walk has ended in harm.
fn walk(changes: Mistakes, seed: u64) -> bool {
    let board = BOARDS[seed as usize % BOARDS.len()];
    let (mut stage, mut model) = start(board, changes);
    if replay::damage(&stage).is_some() {
        // Under some changes, the steps on the board already do harm, and no search begins.
        return false;
    }

    let bounds = Bounds { last_term: 9, last_index: 5, ..all_faults(&model) };
    let mut text = format!("{}\n{board}", changes::lines(changes).join("\n"));

    let mut previous = None;
    for turn in 0..30 {
        let moves = moves::all(&model, &bounds, &NO_TWINS, previous);
        if moves.is_empty() {
            break;
        }
        let next = pick(&moves, mix(seed, turn));
        let step = replay::step_of(next, &model, &stage);
        text = format!("{text}\n{}", step.text(stage.names()));
        previous = Some(next);

        let distrusted_before = distrusted(&model);
        let refusal = stage.play(&step).err();
        assert_eq!(model.play(next), refusal.is_none(), "{refusal:?}\n{text}");
        if refusal.is_some() {
            break;
        }

        // If one follower denies its entries while another acknowledges them, the faster reply decides about the commit.
        let is_race = matches!(next, Move::Replicates { followers, .. } if followers.size() > 1);
        if is_race && distrusted(&model) > distrusted_before {
            break;
        }

        assert_eq!(model.cluster.history.is_harmed, replay::damage(&stage).is_some(), "{text}");
        if model.cluster.history.is_harmed {
            return true;
        }

        let real = visible(&import::cluster(&stage, &mut model.logs).unwrap());
        if let Move::Replicates { followers, .. } = next
            && is_race
        {
            // The replies of several followers race, and that decides which of them already hear of the commit.
            for id in model.ids().filter(|&id| followers.has(id)).map(usize::from) {
                model.cluster.servers[id].memory.commit = real.servers[id].memory.commit;
            }
        }

        let modelled = visible(&model.cluster);
        for (modelled, real) in modelled.servers.iter().zip(&real.servers) {
            assert_eq!(modelled, real, "{text}");
        }
        assert_eq!(modelled.messages, real.messages, "{text}");
        assert_eq!(modelled.history, real.history, "{text}");
    }
    false
}

fn compare_walks(seeds: core::ops::Range<u64>) {
    let mut harmful = 0;
    let singles = single_changes();
    for seed in seeds {
        for (number, &single) in (0..).zip(&singles) {
            let seed = mix(seed, number);
            let second = singles[(seed >> 32) as usize % singles.len()];
            harmful += usize::from(walk(single, seed)) + usize::from(walk(changes::with(single, second), !seed));
        }
    }
    assert!(harmful > 0, "no walk has tested the checks");
}

#[test]
fn the_model_follows_the_core_under_every_change() {
    compare_walks(0..2);
}

#[test]
#[ignore = "slow"]
fn the_model_follows_the_core_on_many_walks() {
    compare_walks(2..8);
}

/// Searches all runs of up to `steps` moves. Returns the shortest one that does harm.
fn harmful_run(model: Model, bounds: Bounds, steps: usize) -> Option<Vec<Move>> {
    let mut search = Search::new(model, bounds, usize::MAX);
    let mut best = Vec::new();
    while search.steps_covered < steps || search.has_run {
        match search.advance() {
            Pause::SliceEnded => {}
            Pause::Foreseen(run) => (best, search.has_run) = (run, true),
            Pause::NothingShorter => return Some(best),
            Pause::Found(run) => return Some(run),
            Pause::Exhausted | Pause::OutOfMemory => break,
        }
    }
    None
}

/// Whether a run of at most `steps` moves does harm. It uses no twins, ignores no index, and foresees no election.
fn is_harmful_within(mut model: Model, steps: usize) -> bool {
    let bounds = Bounds { depends_on_indexes: true, ..Bounds::of(&model) };
    let (mut shape, mut seen) = (Shape::default(), Fingerprints::default());
    let mut level = Vec::from([(model.cluster.clone(), None)]);

    for _ in 0..steps {
        for (cluster, previous) in core::mem::take(&mut level) {
            model.cluster.reset_to(&cluster);
            for next in moves::all(&model, &bounds, &NO_TWINS, previous) {
                model.cluster.reset_to(&cluster);
                if !model.play(next) {
                    continue;
                }
                if model.cluster.history.is_harmed {
                    return true;
                }
                if seen.insert(shape.fingerprint(&model, &bounds)) {
                    level.push((model.cluster.clone(), Some(next)));
                }
            }
        }
    }
    false
}

#[test]
#[ignore = "slow"]
fn the_shortcuts_of_the_search_lose_no_shorter_run() {
    for changes in single_changes() {
        let model = || start(THREE, changes).1;

        if let Some(run) = harmful_run(model(), Bounds::of(&model()), 7) {
            assert!(is_harmful_within(model(), run.len()), "{changes:?}");
            assert!(!is_harmful_within(model(), run.len() - 1), "{changes:?}");
        } else {
            assert!(!is_harmful_within(model(), 7), "{changes:?}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn raft_withstands_all_faults_together() {
    let (_, model) = start(THREE, Mistakes::NONE);
    let bounds = all_faults(&model);

    assert_eq!(harmful_run(model, bounds, 6), None);
}

#[test]
fn a_run_that_the_core_does_not_confirm_is_never_reported() {
    let mut search = Whiteboard::new(read("3 servers\ncopies to commit: 2").unwrap()).search_harm().with_memory(20_000);
    search.work.as_mut().unwrap().search.model.rules.copies_to_commit = 1;

    while !search.work.as_ref().unwrap().is_in_doubt {
        assert_eq!(search.advance(), None);
    }
    let harm = search.finish();

    assert_eq!((harm.found, harm.steps.len(), harm.bounds.len()), (None, 0, 0));
}
