//! Every answer to every offered question, over many random runs. `sentences.rs` decides whether each sentence is true.

use std::collections::BTreeMap;

use super::facts::Facts;
use super::*;
use super::{refusals, sentences};

/// The number of random runs.
const RUNS: u64 = 1_000;
/// The length of their faults.
const FAULTS: Duration = ms(1_200);

/// The number of checked answers, and of checked sentences of each kind.
#[derive(Default)]
struct Tally {
    answers: u64,
    sentences: BTreeMap<String, u64>,
    wrong: Vec<String>,
}

/// Returns all things at a moment that a user could ask about.
fn things(view: &View) -> Vec<Thing> {
    let mut all = vec![Thing::Cluster];
    for one in &view.servers {
        all.push(Thing::Server(one.id));
        let next = one.log.last().map_or(one.base.index, |last| last.id.index).next();
        let latest = one.log.iter().rev().take(3).map(|entry| entry.id.index);
        all.extend(latest.chain([next]).map(|index| Thing::Entry { server: one.id, index }));
        all.extend(view.servers.iter().filter(|to| to.id != one.id).map(|to| Thing::Link { from: one.id, to: to.id }));
    }
    all.extend(view.packets.iter().take(6).map(|packet| Thing::Packet(packet.id)));
    all.extend(view.requests.iter().rev().take(4).map(|request| Thing::Request(request.id)));
    all.extend((0..).zip(&view.violations).map(|(number, _)| Thing::Violation(number)));
    all
}

/// Returns all questions that fit the kind of a thing, also those that no menu offers.
fn all_about(about: Thing) -> &'static [Asks] {
    match about {
        Thing::Cluster => &[Asks::NoLeader],
        Thing::Server(_) => &[
            Asks::NotLeader,
            Asks::NotCandidate,
            Asks::Leads,
            Asks::Candidate,
            Asks::SteppedDown,
            Asks::VotedNo,
            Asks::Down,
            Asks::Lags,
        ],
        Thing::Entry { .. } => &[Asks::NotCommitted, Asks::NotApplied, Asks::NotDurable, Asks::Gone],
        Thing::Packet(_) => &[Asks::Sent, Asks::Lost, Asks::Held],
        Thing::Request(_) => &[Asks::Unanswered, Asks::Refused],
        Thing::Violation(_) => &[Asks::Broken],
        Thing::Link { .. } => &[Asks::Blocked],
    }
}

/// Returns the run of a seed. Some have damaged disks, or servers that break a rule.
fn run(seed: u64) -> Run {
    let mistakes = [
        Mistake::CommitEarlierTerms,
        Mistake::AcknowledgeBeforeFsync,
        Mistake::SkipUpToDateCheck,
        Mistake::LeaveRemovedWaiting,
    ];
    let trial = match seed % 10 {
        8 => swarm::trial(seed, Profile::Losses, FAULTS),
        9 => swarm::trial_with(seed, mistakes[seed as usize / 10 % mistakes.len()], FAULTS),
        _ => swarm::trial(seed, Profile::Chaos, FAULTS),
    };
    trial.run
}

fn check(seed: u64, tally: &mut Tally) {
    let mut timeline = Timeline::replay(run(seed)).expect("a swarm draws valid runs");
    // One moment in the middle of the faults, and one near their end.
    for at in [200 + seed % 7 * 100, 900 + seed % 5 * 120] {
        timeline.seek(Instant::from_millis(at));
        let view = timeline.view();
        let facts = Facts::new(&timeline, &view);
        for about in things(&view) {
            let offered = questions(&view, about);
            // Only the trace knows whether a server has stepped down or refused to vote. A user may ask anyway.
            let past = |asks: &Asks| matches!(asks, Asks::SteppedDown | Asks::VotedNo);
            let asked =
                all_about(about).iter().filter(|asks| offered.contains(asks) || past(asks) || seed.is_multiple_of(4));
            for &asks in asked {
                let question = Question { asks, about };
                let problems = match why(&timeline, question) {
                    Ok(explanation) => sentences::check(&facts, &explanation, &mut tally.sentences),
                    Err(error) if offered.contains(&asks) => vec![format!("is offered, but {error}")],
                    Err(error) => refusals::check(&facts, question, &error.to_string(), &mut tally.sentences),
                };
                tally.answers += 1;
                let told = problems.iter().map(|problem| format!("seed {seed} at {at} ms: {question} {problem}"));
                tally.wrong.extend(told);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_sentence_of_every_answer_is_true() {
    let workers = std::thread::available_parallelism().map_or(1, usize::from).min(4) as u64;
    let mut all = Tally::default();
    std::thread::scope(|scope| {
        let part = |first: u64| {
            move || {
                let mut tally = Tally::default();
                raftarium_kit::seeds(0..RUNS)
                    .skip(first as usize)
                    .step_by(workers as usize)
                    .for_each(|seed| check(seed, &mut tally));
                tally
            }
        };
        let parts: Vec<_> = (0..workers).map(|first| scope.spawn(part(first))).collect();
        for part in parts {
            let Tally { answers, sentences, wrong } = part.join().expect("no answer panics");
            all.answers += answers;
            all.wrong.extend(wrong);
            sentences.into_iter().for_each(|(kind, count)| *all.sentences.entry(kind).or_default() += count);
        }
    });
    let count: u64 = all.sentences.values().sum();
    println!("{} answers with {count} sentences of {} kinds", all.answers, all.sentences.len());
    let examples: Vec<&String> = all.wrong.iter().take(20).collect();
    assert!(all.wrong.is_empty(), "{} wrong sentences, such as {examples:#?}", all.wrong.len());
}
