//! The texts of the panel "Roles".

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::{Arrow, Cause, Place, Roles};
use crate::model::text::list;
use crate::pictures::labels::Labels;

/// The most servers that a label names. More are counted.
const NAMED_MAX: usize = 3;

/// Returns the heading of a place.
pub(super) fn heading<'a>(roles: &Roles, place: Place, labels: &'a Labels) -> &'a str {
    let (key, english) = match place {
        Place::Follower => ("follower", "follower"),
        Place::Candidate if roles.servers.iter().any(|server| server.is_pre_candidate) => {
            ("candidate", "(pre-)candidate")
        }
        Place::Candidate => ("candidate", "candidate"),
        Place::Leader => ("leader", "leader"),
        Place::Crashed => ("crashed", "crashed"),
        Place::Learner => ("learner", "learner"),
        Place::Outside => ("no_member", "not a member"),
    };
    labels.text(key, english)
}

/// Returns the key under which a language file has the label of an arrow that is not lit.
pub(super) const fn rule_key(arrow: Arrow) -> &'static str {
    match arrow {
        Arrow::Campaign => "times_out",
        Arrow::Retry => "times_out_again",
        Arrow::Win => "wins_majority",
        Arrow::GiveUp => "sees_leader_or_term",
        Arrow::StepDown => "sees_term",
        Arrow::Restart => "restarts",
    }
}

/// Returns the key under which a language file has a [`deed`]. Causes with the same outcome share their words.
pub(super) const fn deed_key(cause: Cause) -> &'static str {
    match cause {
        Cause::Timeout | Cause::TimeoutWithPreVote | Cause::Command => "times_out",
        Cause::TimeoutAgain => "times_out_again",
        Cause::Transfer => "takes_over",
        Cause::PreVotes => "wins_pre_vote",
        Cause::Majority | Cause::BothMajorities | Cause::OwnVote | Cause::UnknownVotes => "wins_majority",
        Cause::SmallQuorum | Cause::TooFewVotes | Cause::InvalidVote => "wins_without_majority",
        Cause::Leader | Cause::SecondLeader => "sees_leader",
        Cause::HigherTerm => "sees_term",
        Cause::QuorumLost | Cause::DiskStalled | Cause::Removed => "steps_down",
        Cause::Restart => "restarts",
    }
}

/// Returns the label of an arrow that is not lit.
pub(super) const fn rule(arrow: Arrow) -> &'static str {
    match arrow {
        Arrow::Campaign => "times out",
        Arrow::Retry => "times out again",
        Arrow::Win => "wins a majority",
        Arrow::GiveUp => "sees the leader or a higher term",
        Arrow::StepDown => "sees a higher term",
        Arrow::Restart => "restarts",
    }
}

/// Returns what this number of servers do, without their names.
pub(super) fn deed(cause: Cause, servers: usize) -> String {
    const WIN: [&str; 2] = ["wins", "win"];
    const SEE: [&str; 2] = ["sees", "see"];
    const TIME: [&str; 2] = ["times", "time"];
    const BE: [&str; 2] = ["is", "are"];

    let ([one, several], rest) = match cause {
        Cause::Timeout => (TIME, " out"),
        Cause::TimeoutWithPreVote => (TIME, " out (pre-vote)"),
        Cause::TimeoutAgain => (TIME, " out again"),
        Cause::Command => (TIME, " out on command"),
        Cause::Transfer => (BE, " told to take over"),
        Cause::PreVotes => (WIN, " the pre-vote"),
        Cause::Majority => (WIN, " a majority"),
        Cause::BothMajorities => (WIN, " both majorities"),
        Cause::OwnVote => (WIN, " as the only voter"),
        Cause::SmallQuorum | Cause::TooFewVotes => (WIN, " without a majority"),
        Cause::InvalidVote => (WIN, " with an invalid vote"),
        Cause::UnknownVotes => (WIN, " the election"),
        Cause::Leader => (SEE, " the leader"),
        Cause::SecondLeader => (SEE, " a second leader"),
        Cause::HigherTerm => (SEE, " a higher term"),
        Cause::QuorumLost => (["hears", "hear"], " from too few servers"),
        Cause::DiskStalled => (["has", "have"], " a stalled disk"),
        Cause::Removed => (["loses", "lose"], " the right to vote"),
        Cause::Restart => (["restarts", "restart"], ""),
    };
    format!("{}{rest}", if servers == 1 { one } else { several })
}

/// Returns the word before the names in a label. The two arrows back to the followers lie close together, so their labels
/// tell where the servers come from.
pub(super) const fn former_role(arrow: Arrow, servers: &[NodeId]) -> &'static str {
    match (arrow, servers.len()) {
        (Arrow::GiveUp, 1) => "candidate ",
        (Arrow::GiveUp, 2..=NAMED_MAX) => "candidates ",
        (Arrow::StepDown, 1) => "leader ",
        _ => "",
    }
}

/// Names a few servers, or counts many.
pub(super) fn names(servers: &[NodeId]) -> String {
    if servers.len() <= NAMED_MAX { list(servers) } else { count(servers) }
}

/// Counts several servers, or names a single one.
pub(super) fn count(servers: &[NodeId]) -> String {
    if let [only] = servers { only.to_string() } else { format!("{} servers", servers.len()) }
}

/// Describes the panel for screen readers.
pub(super) fn description(roles: &Roles) -> String {
    let mut sentences = Vec::new();
    for place in Place::BOXES.into_iter().chain(Place::ROWS) {
        let servers = Vec::from_iter(roles.servers_in(place).iter().map(|server| server.id));
        if !servers.is_empty() {
            sentences.push(format!("{}: {}.", heading(roles, place, &Labels::default()), list(&servers)));
        }
    }

    for arrow in Arrow::ALL {
        let way = match arrow {
            Arrow::Campaign => "From follower to candidate",
            Arrow::Retry => "From candidate to candidate",
            Arrow::Win => "From candidate to leader",
            Arrow::GiveUp => "From candidate to follower",
            Arrow::StepDown => "From leader to follower",
            Arrow::Restart => "From crashed to follower",
        };
        let causes = roles.causes_of(arrow);
        if causes.is_empty() && roles.is_labelled {
            sentences.push(format!("{way} when a server {}.", rule(arrow)));
        }
        for (cause, servers) in causes {
            sentences.push(format!("{way}, just now: {} {}.", list(&servers), deed(cause, servers.len())));
        }
    }
    sentences.join(" ")
}
