//! Turns a seed into a case: the program, the fault, the size, the names and the settings.

use std::net::Ipv4Addr;

use fastrand::Rng;
use serde::Serialize;

use crate::kinds::{Need, Scenario};
use crate::programs::Program;
use crate::systems::System;

#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Settings {
    pub(crate) election_timeout_ms: u32,
    /// `None` leaves the program's default.
    pub(crate) pre_vote: Option<bool>,
    pub(crate) json_logs: bool,
    pub(crate) log_level: &'static str,
    pub(crate) peer_tls: bool,
    /// The servers know each other by names in this domain, or else by addresses.
    pub(crate) domain: Option<&'static str>,
    pub(crate) quota_bytes: Option<u32>,
    /// A server that exits is started again after a few seconds, as systemd would do.
    pub(crate) supervised: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct Plan {
    pub(crate) seed: u64,
    pub(crate) program: Program,
    pub(crate) older: Option<Program>,
    pub(crate) scenario: Scenario,
    /// The number of servers at the first start. The lists may have one more, which joins later.
    pub(crate) size: usize,
    pub(crate) names: Vec<String>,
    pub(crate) files: Vec<String>,
    pub(crate) addresses: Vec<Ipv4Addr>,
    pub(crate) settings: Settings,
    /// The source of the later choices: victims, moments and lengths.
    pub(crate) random: Rng,
}

pub(crate) fn pick<T: Clone>(random: &mut Rng, choices: &[T]) -> T {
    choices[random.usize(..choices.len())].clone()
}

/// Returns a number in the range, with two decimals.
pub(crate) fn between(random: &mut Rng, low: f64, high: f64) -> f64 {
    ((low + random.f64() * (high - low)) * 100.0).round() / 100.0
}

impl Plan {
    /// Plans a case. `all` has the installed programs, among which an older release may be.
    pub(crate) fn new(seed: u64, program: &Program, scenario: &Scenario, all: &[Program]) -> Self {
        let mut random = Rng::with_seed(seed);
        let sizes: Vec<_> = [1, 2, 3, 3, 3, 3, 3, 3, 5].into_iter().filter(|size| scenario.fits(*size)).collect();
        let size = pick(&mut random, &sizes);
        let count = size + usize::from(scenario.needs(Need::Spare));
        let names = names(&mut random, program.system, count);
        let addresses = addresses(&mut random, count);
        let style = random.usize(..6);
        let file = |index: usize| match style {
            0 => format!("{}.log", char::from(b'a' + index as u8)),
            1 => format!("{}.log", addresses[index]),
            2 => format!("host{}-{}.log", count - index, program.system),
            _ => format!("{}.log", names[index]),
        };
        Self {
            seed,
            program: program.clone(),
            older: program.older(all).cloned(),
            scenario: scenario.clone(),
            size,
            files: (0..count).map(file).collect(),
            names,
            addresses,
            settings: settings(&mut random, program, scenario),
            random,
        }
    }

    /// Returns the name of the recording's folder.
    pub(crate) fn name(&self) -> String {
        format!("{}-{}-{}", self.program, self.scenario.name(), self.seed)
    }

    /// Returns the address of the client and the resolver.
    pub(crate) fn client_address(&self) -> Ipv4Addr {
        let [a, b, c, _] = self.addresses[0].octets();
        Ipv4Addr::new(a, b, c, 2)
    }

    /// Returns an address of the servers' network that no machine has.
    pub(crate) fn unused_address(&self) -> Ipv4Addr {
        let [a, b, c, _] = self.addresses[0].octets();
        Ipv4Addr::new(a, b, c, 250)
    }

    pub(crate) fn has_pre_vote(&self) -> bool {
        let default_since = match self.program.system {
            System::Etcd => [3, 5, 0],
            System::Consul => [1, 20, 0],
            System::Vault => [1, 18, 0],
            System::Nomad => [1, 9, 0],
        };
        self.settings.pre_vote.unwrap_or(self.program.version >= default_since)
    }

    pub(crate) fn election_seconds(&self) -> f64 {
        f64::from(self.settings.election_timeout_ms) / 1000.0
    }
}

fn names(random: &mut Rng, system: System, count: usize) -> Vec<String> {
    let style = random.usize(..7);
    let name = |index: usize| match style {
        0 => format!("{system}-{index}"),
        1 => format!("{system}{:02}", index + 1),
        2 => format!("node{}", index + 1),
        3 => format!("cp-{}", char::from(b'a' + index as u8)),
        4 => ["alder", "birch", "cedar", "elm", "fir", "hazel"][index].to_owned(),
        5 => format!("prod-{system}-{:04x}", random.u16(..) & 0xfff8 | index as u16),
        _ => format!("infra{index}"),
    };
    (0..count).map(name).collect()
}

/// Returns private addresses of one /24 network. Their last numbers are below 120.
fn addresses(random: &mut Rng, count: usize) -> Vec<Ipv4Addr> {
    let networks = [[10, random.u8(..200)], [172, random.u8(16..32)], [192, 168]];
    let ([a, b], c) = (pick(random, &networks), random.u8(..));
    let (first, step) = (random.u8(3..60), pick(random, &[1, 1, 7, 11]));
    (0..count as u8).map(|index| Ipv4Addr::new(a, b, c, first + index * step)).collect()
}

fn settings(random: &mut Rng, program: &Program, scenario: &Scenario) -> Settings {
    let system = program.system;
    let etcd = system == System::Etcd;
    let timeouts: &[u32] = match system {
        System::Etcd => &[1000, 1000, 1000, 1000, 500, 2000, 2500],
        System::Consul | System::Vault => &[1000, 1000, 2000, 5000],
        System::Nomad => &[1000, 1000, 1000, 2000],
    };
    let pre_vote = match pick(random, &[None, None, None, Some(true), Some(false)]) {
        _ if !etcd => None,
        _ if scenario.needs(Need::PreVote) => Some(true),
        _ if scenario.needs(Need::NoPreVote) => Some(false),
        choice => choice,
    };
    let mut wants =
        |need, percent| (random.u8(..100) < percent && !scenario.needs(Need::PlainAddresses)) || scenario.needs(need);
    let peer_tls = wants(Need::Tls, 25) && system != System::Vault;
    let named = wants(Need::Names, 35) && matches!(system, System::Etcd | System::Vault);
    let domain = pick(random, &["internal", "dc1.example", "peers.default.svc.cluster.test"]);
    Settings {
        election_timeout_ms: pick(random, timeouts),
        pre_vote,
        // Since 3.5, etcd writes JSON only.
        json_logs: random.u8(..3) == 0 || (etcd && program.version >= [3, 5, 0]),
        log_level: if random.u8(..12) == 0 && !etcd { "debug" } else { "info" },
        peer_tls,
        domain: named.then_some(domain),
        quota_bytes: scenario.needs(Need::Quota).then_some(random.u32(2..6) << 20),
        supervised: random.bool(),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::kinds::scenarios;
    use crate::programs::tests::some_programs;

    #[test]
    fn plans_are_repeatable_and_valid() {
        let all = some_programs();
        for (seed, scenario) in (0..1000).zip(scenarios().iter().cycle()) {
            let [plan, again] = [(); 2].map(|()| Plan::new(seed, &all[1], scenario, &all));
            assert_eq!(format!("{plan:?}"), format!("{again:?}"));
            let count = plan.names.len();
            assert_eq!(BTreeSet::from_iter(&plan.names).len(), count, "seed {seed}");
            assert_eq!(BTreeSet::from_iter(&plan.files).len(), count, "seed {seed}");
            assert!(plan.addresses.iter().all(|address| address.is_private() && address.octets()[3] < 120));
            assert!(plan.settings.peer_tls || !scenario.needs(Need::Tls), "seed {seed}");
            assert!(plan.settings.domain.is_none() || !scenario.needs(Need::PlainAddresses), "seed {seed}");
        }
    }
}
