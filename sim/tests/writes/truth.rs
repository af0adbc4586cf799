//! Checks the sentence, the card and the time bar against the oracle, in runs with every kind of fault.
//!
//! The oracle loses other servers than the claim, a little later, and writes at another moment. A failure prints its
//! seed, and `RAFTARIUM_SEEDS=7..8` repeats it.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::TraceEvent;
use raftarium_sim::core::{Event, random};
use raftarium_sim::fault::Fault;
use raftarium_sim::outlook::writes::{HORIZON, PROMPT};
use raftarium_sim::swarm::{self, Profile};

use super::faults::{FAULTS, KINDS, Target};
use super::oracle::{commits_through, commits_without, leaders};
use super::*;

/// The first seeds each have one fault in a small cluster.
const QUICK: u64 = FAULTS.len() as u64;
const ALL: u64 = 200;

/// The results for one kind of claim.
#[derive(Debug, Default)]
struct Score {
    runs: u32,
    /// The claims that are neither "go on" nor "stop".
    open: u32,
    /// The wrong answers that a count of the reachable voters gives.
    wrong_by_counting: u32,
}

/// A moment of a run, and the results so far.
struct Check<'a> {
    seed: u64,
    /// The moment of the claims, and a later one at which the page still shows them.
    timeline: Timeline,
    later: Timeline,
    scores: &'a mut BTreeMap<&'static str, Score>,
    wrong: &'a mut Vec<String>,
}

fn draw(seed: u64, purpose: u64, low: u64, high: u64) -> u64 {
    random::within(random::draw(&[seed, purpose]), low, high)
}

/// Returns a run without later commands. Every other slow seed begins with a run of the swarm.
fn run(seed: u64) -> Timeline {
    let mut timeline = if seed >= QUICK && seed.is_multiple_of(2) {
        let profile = Profile::ALL[seed as usize / 2 % Profile::ALL.len()];
        let mut run = swarm::trial(seed, profile, ms(2_000)).run;
        run.commands.retain(|timed| timed.at < Instant::from_millis(1_500));
        Timeline::replay(run).expect("a swarm draws valid runs")
    } else {
        let servers = if seed < QUICK { 3 } else { draw(seed, 0, 3, 6) as u32 };
        let raft = if seed >= QUICK && draw(seed, 1, 0, 1) == 1 { Settings::default() } else { Settings::plain() };
        Timeline::new(Setup { seed, servers, raft, ..Setup::default() }).expect("a valid setup")
    };
    timeline.seek(Instant::from_millis(1_500));
    while timeline.view().packets.is_empty() && timeline.now() < Instant::from_millis(1_600) {
        timeline.advance(ms(5));
    }

    let faults = if seed < QUICK { 1 } else { draw(seed, 2, 0, 2) + seed % 2 };
    for number in 0..faults {
        let kind = if seed < QUICK { seed } else { draw(seed, 10 + number, 0, QUICK - 1) };
        add_fault(&mut timeline, kind as usize, random::draw(&[seed, number]));
        timeline.advance(ms([0, 30, 700][draw(seed, 20 + number, 0, 2) as usize]));
    }
    timeline
}

/// Adds a fault. Most of them are between the leader and a follower.
fn add_fault(timeline: &mut Timeline, kind: usize, seed: u64) {
    let (count, leader) = (u64::from(timeline.setup().servers), timeline.world().leader().unwrap_or(S1));
    let peer = if draw(seed, 0, 0, 3) > 0 { leader } else { NodeId(draw(seed, 1, 1, count)) };
    let server = NodeId((peer.0 + draw(seed, 2, 0, count.max(2) - 2)) % count + 1);

    for command in FAULTS[kind](&Target { timeline, leader, server, peer }) {
        // An earlier fault can make the command impossible. The test checks that each kind is carried out.
        let _ = timeline.dispatch(command);
    }
}

/// The time of a write on the usual links, with the client's request and answer.
const ROUND_TRIP: Duration = ms(80);

impl Check<'_> {
    fn running_voters(&self) -> Vec<NodeId> {
        let view = self.later.view();
        let membership = view.status().membership;
        let running = view.servers.iter().filter(|server| server.role.is_some() && !server.paused);
        running.map(|server| server.id).filter(|id| membership.is_voter(*id)).collect()
    }

    /// Returns `size` running voters.
    fn some(&self, size: usize, purpose: u64) -> Vec<NodeId> {
        let mut voters = self.running_voters();
        voters.sort_by_key(|id| random::draw(&[self.seed, purpose, id.0]));
        voters.into_iter().take(size).collect()
    }

    /// Whether the oracle confirms that writes go on, or that they stop, without these servers.
    fn confirms(&self, lost: &[NodeId], outcome: Outcome) -> bool {
        let pause = ms(draw(self.seed, 3, 0, 600));
        match outcome {
            Outcome::GoesOn => commits_without(&self.later, lost, pause, HORIZON),
            Outcome::Stops => !commits_without(&self.later, lost, pause, PROMPT),
            Outcome::Falters | Outcome::Unknown => true,
        }
    }

    /// Whether the oracle confirms the sentence.
    fn holds(&self, claim: &Claim) -> bool {
        let stops_without_each = |servers: &[NodeId]| servers.iter().all(|id| self.confirms(&[*id], Outcome::Stops));
        match claim {
            Claim::Stopped => self.confirms(&[], Outcome::Stops),
            Claim::Needs(servers) => self.confirms(&[], Outcome::GoesOn) && stops_without_each(servers),
            Claim::Spare(0) => self.confirms(&[], Outcome::GoesOn) && stops_without_each(&self.running_voters()),
            Claim::Spare(spare) => (0..3).all(|set| self.confirms(&self.some(*spare, set), Outcome::GoesOn)),
            _ => true,
        }
    }

    fn note(&mut self, kind: &'static str, verdict: Verdict) {
        let score = self.scores.entry(kind).or_default();
        score.runs += 1;
        score.open += u32::from(verdict.is_open);
        score.wrong_by_counting += u32::from(!verdict.counting_holds);
        if !verdict.holds {
            let faults = Vec::from_iter(writes::weaknesses(self.later.world()).into_iter().map(|it| it.words));
            self.wrong.push(format!("seed {}, {kind}: {}, while {faults:?}", self.seed, verdict.claim));
        }
    }

    fn sentence(&self) -> Verdict {
        let margin = Search::new(self.timeline.world()).finish();
        let losses = self.timeline.view().status().losses();
        let counted = if losses.has_stopped() { Claim::Stopped } else { Claim::Spare(losses.spare()) };

        let holds = self.holds(&margin.claim);
        let is_open = matches!(margin.claim, Claim::Falters | Claim::Misses(_) | Claim::Unknown);
        let counting_holds = if counted == margin.claim { holds } else { self.holds(&counted) };
        Verdict { claim: margin.to_string(), holds, is_open, counting_holds }
    }

    fn card(&self) -> Option<Verdict> {
        let id = *self.some(1, 4).first()?;
        let outcome = Attempt::without(Rc::new(self.timeline.world().clone()), vec![id]).finish();
        let works = self.timeline.view().status().works_without(|lost| lost.id == id);
        let counted = if works { Outcome::GoesOn } else { Outcome::Stops };

        let holds = self.confirms(&[id], outcome);
        let counting_holds = if counted == outcome { holds } else { self.confirms(&[id], counted) };
        Some(Verdict { claim: format!("{outcome:?} without {id}"), holds, is_open: is_open(outcome), counting_holds })
    }

    /// The time bar tries the beginning of a stretch, and shows the result for all of it.
    fn time_bar(&self) -> Option<Verdict> {
        let leader = *leaders(&self.later).first()?;
        let begins = self.later.records().iter().rfind(|record| match &record.what {
            TraceEvent::Node { server, event: Event::BecameLeader { .. } } => *server == leader,
            _ => writes::affects(record, leader),
        });
        let outcome = Attempt::through(&self.later, begins?.id, leader)?.finish();

        // Even a healthy leader can be deposed before its next write is through. Then its successor must commit.
        let mut soon = self.later.clone();
        soon.advance(ROUND_TRIP);
        let is_deposed = !leaders(&soon).contains(&leader);
        let counting_holds =
            commits_through(&self.later, leader, HORIZON) || is_deposed && self.confirms(&[], Outcome::GoesOn);
        let holds = match outcome {
            Outcome::GoesOn => counting_holds,
            Outcome::Stops => !commits_through(&self.later, leader, PROMPT),
            Outcome::Falters | Outcome::Unknown => true,
        };
        Some(Verdict { claim: format!("{outcome:?} at {leader}"), holds, is_open: is_open(outcome), counting_holds })
    }
}

struct Verdict {
    claim: String,
    holds: bool,
    is_open: bool,
    counting_holds: bool,
}

const fn is_open(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::Falters | Outcome::Unknown)
}

/// Returns the run a little later, if the circumstances are still the same then.
fn later(timeline: &Timeline, seed: u64) -> Timeline {
    let mut later = timeline.clone();
    later.advance(ms(draw(seed, 5, 1, 400)));
    if Circumstances::of(later.world()) == Circumstances::of(timeline.world()) { later } else { timeline.clone() }
}

fn each_claim_agrees_with_a_copy_that_loses_servers_and_writes(part: Part) {
    let (mut scores, mut wrong, mut kinds) = (BTreeMap::new(), Vec::new(), BTreeSet::new());
    let mut faults = BTreeSet::new();
    let seeds = part.seeds(0..ALL, QUICK);
    for seed in seeds.clone() {
        let timeline = run(seed);
        faults.extend(timeline.records().iter().filter_map(|record| match &record.what {
            TraceEvent::Commanded(command) => command.describe().possible_fault(timeline.setup()),
            _ => None,
        }));
        kinds.extend(timeline.records().iter().filter_map(|record| match &record.what {
            TraceEvent::Commanded(command) => format!("{command:?}").split(' ').next().map(str::to_owned),
            _ => None,
        }));

        let later = later(&timeline, seed);
        let mut check = Check { seed, timeline, later, scores: &mut scores, wrong: &mut wrong };
        let verdicts = [("sentence", Some(check.sentence())), ("card", check.card()), ("time bar", check.time_bar())];
        for (kind, verdict) in verdicts {
            verdict.into_iter().for_each(|verdict| check.note(kind, verdict));
        }
    }

    println!("{scores:#?}");
    assert!(wrong.is_empty(), "{wrong:#?}");
    if seeds.end - seeds.start < QUICK {
        return;
    }

    assert_eq!(KINDS.split(' ').find(|kind| !kinds.contains(*kind)), None, "each further command occurs");
    assert_eq!(Vec::from_iter(faults), Fault::ALL, "each kind of fault occurs");
    assert!(scores.values().all(|score| score.open * 4 < score.runs), "most claims are definite");
    assert!(scores["sentence"].wrong_by_counting > 0, "the oracle can refute a claim");
}
test_in_two_parts!(each_claim_agrees_with_a_copy_that_loses_servers_and_writes);
