//! The rules. Each file has one cause, with its evidence, its counter-evidence and a test with real lines.
//!
//! A rule looks at one [`Case`], and knows no other rule. It needn't check whether its fault is deep or large enough,
//! because `verdict` does. A new rule should decide several recordings: switch it off, and count the changed answers.

mod certificate;
mod closed_port;
mod copied_folder;
mod emptied_folder;
mod ended;
mod failed_start;
mod forced_cluster;
mod hung_start;
mod links;
mod local_address;
mod lost_packets;
mod misdirected;
mod name_resolution;
mod needless_election;
mod new_address;
mod new_id;
mod no_majority;
mod other_cluster;
mod passed;
mod planned;
mod proxy;
mod removed;
mod reported;
mod sealed;
mod slow_database;
mod slow_disk;
mod stalled_leader;
#[cfg(test)]
mod tests;
mod unknown;
mod unreadable_database;
mod wrong_port;

pub(super) use self::no_majority::also_down;
pub(super) use self::unknown::unknown;
use super::candidate::Candidate;
use super::case::Case;

/// Proposes a cause for a trouble, or `None` without evidence.
type Rule = for<'a> fn(&Case<'a>) -> Option<Candidate<'a>>;

/// Their order decides nothing.
const RULES: &[Rule] = &[
    certificate::propose,
    closed_port::propose,
    copied_folder::propose,
    emptied_folder::propose,
    ended::propose,
    failed_start::propose,
    forced_cluster::propose,
    hung_start::propose,
    local_address::propose,
    lost_packets::propose,
    misdirected::propose,
    name_resolution::propose,
    needless_election::propose,
    new_address::propose,
    new_id::propose,
    no_majority::propose,
    other_cluster::propose,
    passed::propose,
    planned::propose,
    proxy::propose,
    removed::propose,
    sealed::propose,
    slow_database::propose,
    slow_disk::propose,
    stalled_leader::propose,
    unreadable_database::propose,
    wrong_port::propose,
];

/// Returns the candidates of all rules. Servers can report several faults at once.
pub(super) fn propose<'a>(case: &Case<'a>) -> Vec<Candidate<'a>> {
    let mut all = reported::propose(case);
    all.extend(RULES.iter().filter_map(|rule| rule(case)));
    all
}
