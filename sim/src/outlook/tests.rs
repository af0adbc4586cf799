//! Barriers and plans against a search that tries everything.

use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::Term;
use raftarium_kit::{Part, Random, test_in_two_parts};

use super::barrier::Barrier;
use super::log::Log;
use super::plan::Plan;

type Terms = Vec<u64>;

fn is_up_to_date(candidate: &Terms, voter: &Terms) -> bool {
    (candidate.last(), candidate.len()) >= (voter.last(), voter.len())
}

fn wins(logs: &[Terms], candidate: usize) -> bool {
    2 * logs.iter().filter(|voter| is_up_to_date(&logs[candidate], voter)).count() > logs.len()
}

/// Returns all logs after one term: a winner appends at most one entry, and each other server gets any prefix.
fn after_one_term(logs: &[Terms], term: u64) -> Vec<Vec<Terms>> {
    let mut results = Vec::new();
    for (leader, appends) in
        (0..logs.len()).filter(|&server| wins(logs, server)).flat_map(|server| [(server, 0), (server, 1)])
    {
        let log = [logs[leader].clone(), vec![term; appends]].concat();
        let mut partial = vec![Vec::new()];
        for (server, own) in logs.iter().enumerate() {
            let new = (1..=log.len()).map(|length| log[..length].to_vec()).filter(|prefix| !own.starts_with(prefix));
            let choices = if server == leader { vec![log.clone()] } else { new.chain([own.clone()]).collect() };
            partial = partial
                .iter()
                .flat_map(|start| {
                    choices.iter().map(move |choice| [&start[..], core::slice::from_ref(choice)].concat())
                })
                .collect();
        }
        results.extend(partial);
    }
    results
}

/// Returns the logs that win within some terms.
fn winners(logs: &[Terms], terms: u64) -> BTreeSet<Terms> {
    let (mut states, mut winners) = (BTreeSet::from([logs.to_vec()]), BTreeSet::new());
    for term in 0..terms {
        if term > 0 {
            let sorted = |mut logs: Vec<Terms>| {
                logs.sort();
                logs
            };
            states = states.iter().flat_map(|logs| after_one_term(logs, 100 + term)).map(sorted).collect();
        }
        winners.extend(
            states.iter().flat_map(|logs| {
                (0..logs.len()).filter(|&server| wins(logs, server)).map(|server| logs[server].clone())
            }),
        );
    }
    winners
}

/// Returns logs that fit each other, whether or not elections can produce them.
fn random_logs(random: &mut Random, servers: usize, terms: u64) -> Vec<Terms> {
    let mut known: Vec<Terms> = vec![Vec::new()];
    for term in 1..=terms {
        let mut log = random.choose(&known);
        for _ in 0..random.choose(&[1, 1, 2]) {
            log.push(term);
            known.push(log.clone());
        }
    }
    (0..servers).map(|_| random.choose(&known)).collect()
}

fn reduced(logs: &[Terms]) -> Vec<Log> {
    logs.iter().map(|terms| terms.iter().copied().map(Term).collect()).collect()
}

fn is_barred(logs: &[Log], server: usize) -> bool {
    let possible = Vec::from_iter(logs.iter().map(|log| vec![log.clone()]));
    Barrier::highest(&possible).is_some_and(|barrier| logs[server].rank() <= barrier.rank)
}

fn no_search_elects_a_barred_log(part: Part) {
    for seed in part.seeds(0..300, 20) {
        let mut random = Random::new(seed);
        let (servers, terms) = random.choose(&[(2, 5), (3, 5), (3, 5), (4, 3), (5, 3)]);
        let logs = random_logs(&mut random, servers, 3);
        let winners = winners(&logs, terms);

        for server in (0..servers).filter(|&server| is_barred(&reduced(&logs), server)) {
            assert!(!winners.contains(&logs[server]), "RAFTARIUM_SEEDS={seed}: {:?} of {logs:?} wins", logs[server]);
        }
    }
}
test_in_two_parts!(no_search_elects_a_barred_log);

fn each_log_has_a_barrier_or_a_valid_plan(part: Part) {
    let mut longest = 0;
    for seed in part.seeds(0..50_000, 3_000) {
        let mut random = Random::new(seed);
        let (servers, terms) = (random.choose(&[1, 2, 3, 4, 5, 5, 6, 7, 9, 15]), random.choose(&[2, 4, 7, 12]));
        let start = random_logs(&mut random, servers, terms);

        for server in 0..servers {
            let plan = Plan::to_elect(&reduced(&start), server);
            assert_ne!(
                plan.is_some(),
                is_barred(&reduced(&start), server),
                "RAFTARIUM_SEEDS={seed}: {server} of {start:?}"
            );

            let mut logs = start.clone();
            for (term, reign) in (100..).zip(plan.iter().flat_map(|plan| &plan.reigns)) {
                assert!(wins(&logs, reign.leader), "RAFTARIUM_SEEDS={seed}: {reign:?} in {logs:?}");
                logs[reign.leader].extend((0..reign.appends).map(|_| term));
                for send in &reign.sends {
                    let prefix = logs[reign.leader][..send.through.0 as usize].to_vec();
                    assert!(!logs[send.to].starts_with(&prefix), "RAFTARIUM_SEEDS={seed}: {send:?} changes nothing");
                    logs[send.to] = prefix;
                }
            }
            assert_eq!(logs[server], start[server]);
            longest = longest.max(plan.map_or(0, |plan| plan.reigns.len()));
        }
    }
    assert!(longest >= 4, "the cases need no long plan");
}
test_in_two_parts!(each_log_has_a_barrier_or_a_valid_plan);
