//! The kinds of faults, and the scenarios of one or two faults.

mod table;

use std::fmt;

use fastrand::Rng;

use crate::faults::Inject;
use crate::programs::Program;
use crate::systems::System;

/// The servers that a fault hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Victims {
    Nobody,
    Leader,
    Follower,
    LeaderAndFollower,
    Followers,
    /// Just enough servers to leave the others without a majority.
    Majority,
    /// The same number, without the leader.
    MajorityOfFollowers,
    /// One follower in a third of the cases, and otherwise `Majority`.
    OneOrMajority,
    All,
    /// The server that isn't a member yet.
    Spare,
}

/// The effect that a fault must have on the client. A case with another effect is discarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// An operator's ordinary action. Writes may pause for an election.
    Planned,
    /// Writes go on.
    Unnoticed,
    /// Writes may stop. If they go on, the case is harmless.
    Open,
    /// Writes stop.
    Outage,
    /// The case is harmful even if writes go on.
    Damage,
}

/// A condition that a fault needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    Tls,
    Names,
    /// Neither names nor certificates.
    PlainAddresses,
    PreVote,
    NoPreVote,
    Quota,
    /// etcd, Consul and Nomad take snapshots early. Without one, etcd rebuilds a lost database from its log.
    Snapshots,
    /// etcd compares the hashes of its members' databases every few seconds.
    HashChecks,
    /// Consul and Nomad leave the cluster when they get `SIGINT`.
    GracefulLeave,
    Spare,
    OlderRelease,
    /// etcd can limit the version of TLS, which it does since 3.5.8.
    TlsVersions,
    /// The fault shows only after its end, so it always ends before the logs do.
    Healing,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Kind {
    pub(crate) name: &'static str,
    /// The cause, as a code of `raftarium explain`.
    pub(crate) code: &'static str,
    /// Other codes that are right, too.
    pub(crate) also: &'static [&'static str],
    pub(crate) effect: Effect,
    pub(crate) victims: Victims,
    pub(crate) inject: Inject,
    systems: &'static [System],
    sizes: &'static [usize],
    needs: &'static [Need],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Order {
    /// The second fault comes while the first lasts.
    Together,
    /// The cluster recovers between the faults.
    InTurn,
}

#[derive(Clone, Debug)]
pub(crate) struct Scenario {
    pub(crate) kinds: Vec<Kind>,
    pub(crate) order: Order,
    /// Codes that are right only because the faults meet.
    pub(crate) also: &'static [&'static str],
}

pub(crate) fn scenarios() -> Vec<Scenario> {
    let kinds = table::kinds();
    let named = |name| *kinds.iter().find(|kind| kind.name == name).expect("pairs name kinds of the table");
    let singles = kinds.iter().map(|kind| Scenario { kinds: vec![*kind], order: Order::InTurn, also: &[] });
    let pairs = table::PAIRS.map(|(a, order, b, also)| Scenario { kinds: vec![named(a), named(b)], order, also });
    singles.chain(pairs).collect()
}

impl Scenario {
    pub(crate) fn name(&self) -> String {
        let names: Vec<_> = self.kinds.iter().map(|kind| kind.name).collect();
        names.join(if self.order == Order::Together { "-and-" } else { "-then-" })
    }

    pub(crate) fn needs(&self, need: Need) -> bool {
        self.kinds.iter().any(|kind| kind.needs.contains(&need))
    }

    /// Returns whether the scenario suits a cluster of this size. Two faults at once are made for three servers.
    pub(crate) fn fits(&self, size: usize) -> bool {
        self.kinds.iter().all(|kind| kind.sizes.contains(&size)) && (self.order == Order::InTurn || size == 3)
    }

    pub(crate) fn applies_to(&self, program: &Program, all: &[Program]) -> bool {
        self.has_system(program.system)
            && (!self.needs(Need::OlderRelease) || program.older(all).is_some())
            && (!self.needs(Need::TlsVersions) || program.version >= [3, 5, 8])
    }

    fn has_system(&self, system: System) -> bool {
        self.kinds.iter().all(|kind| kind.systems.contains(&system))
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let codes: Vec<_> = self.kinds.iter().map(|kind| kind.code).collect();
        write!(f, "{:48} {:30}", self.name(), codes.join(", "))?;
        System::ALL.iter().filter(|system| self.has_system(**system)).try_for_each(|system| write!(f, " {system}"))
    }
}

impl Victims {
    /// Chooses among the `healthy` members of a cluster with `size` voters.
    pub(crate) fn choose(self, random: &mut Rng, size: usize, healthy: &[usize], leader: usize) -> Vec<usize> {
        let mut anyone = healthy.to_vec();
        random.shuffle(&mut anyone);
        let followers: Vec<_> = anyone.iter().copied().filter(|server| *server != leader).collect();
        let majority = size.div_ceil(2);
        match self {
            Self::Nobody => Vec::new(),
            Self::Leader => vec![leader],
            Self::Follower => vec![followers[0]],
            Self::LeaderAndFollower => vec![leader, followers[0]],
            Self::Followers => followers,
            Self::OneOrMajority if size > 2 && random.u8(..3) == 0 => vec![followers[0]],
            Self::Majority | Self::OneOrMajority => anyone[..majority].to_vec(),
            Self::MajorityOfFollowers => followers[..majority].to_vec(),
            Self::All => anyone,
            Self::Spare => vec![size],
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn names_are_unique() {
        assert_eq!(BTreeSet::from_iter(scenarios().iter().map(Scenario::name)).len(), scenarios().len());
    }

    #[test]
    fn each_kind_finds_its_victims_at_each_of_its_sizes() {
        for kind in table::kinds() {
            for (&size, seed) in kind.sizes.iter().cycle().zip(0..24) {
                let victims = kind.victims.choose(&mut Rng::with_seed(seed), size, &Vec::from_iter(0..size), 0);
                assert_eq!(victims.is_empty(), kind.victims == Victims::Nobody, "{}", kind.name);
                if matches!(kind.victims, Victims::Majority | Victims::MajorityOfFollowers) {
                    assert_eq!(size - victims.len(), size / 2, "{}: one server short of a majority", kind.name);
                }
            }
        }
    }
}
