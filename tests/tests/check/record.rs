//! Records a simulated run as messages with the fields of Figure 2.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Duration;

use raftarium_core::{Node, NodeId};
use raftarium_sim::{Command, Driver, TraceEvent, Trial};

use crate::figure2::{fields, numbers};

/// Returns the recording of a trial, and whether the simulator has found a broken rule.
pub(crate) fn record(trial: &Trial) -> (String, bool) {
    let mut driver = Driver::new(trial.run.clone()).expect("a valid run");
    let (mut text, mut states, mut sent) = ("{\"test\":true}\n".to_owned(), BTreeMap::new(), Vec::new());
    let mut servers: Vec<_> = (1..=trial.run.setup.servers.into()).map(NodeId).collect();
    loop {
        let (world, now) = (driver.world(), driver.world().now().as_micros());
        let mut line = |from: NodeId, fields: &str| {
            let (seconds, micros) = (now / 1_000_000, now % 1_000_000);
            writeln!(text, r#"{{"ts":{seconds}.{micros:06},"from":{},{fields}}}"#, from.0).expect("a string");
        };
        servers.dedup();
        for node in servers.drain(..).filter_map(|id| world.node(id)) {
            let state = state(node);
            if states.get(&node.id()) != Some(&state) {
                line(node.id(), &state);
                states.insert(node.id(), state);
            }
        }
        for message in sent.drain(..).filter_map(|packet| world.message(packet)) {
            fields(message).iter().for_each(|fields| line(message.from, fields));
        }
        // A broken cluster can flood its network.
        let until =
            world.violations().first().map_or(trial.until, |first| trial.until.min(first.at + Duration::from_secs(3)));
        let mut is_forged = false;
        let stepped = driver.step(until, |record| match record.what {
            // No server has sent the message of an attacker.
            TraceEvent::Commanded(Command::Attack { .. }) => is_forged = true,
            TraceEvent::Sent { packet, .. } if !is_forged => sent.push(packet),
            TraceEvent::Node { server, .. } | TraceEvent::Started { server, .. } => servers.push(server),
            _ => {}
        });
        if !stepped {
            return (text, !driver.world().violations().is_empty());
        }
    }
}

pub(crate) fn state(node: &Node) -> String {
    let (hard, last, members) = (node.hard_state(), node.log().last(), node.membership());
    let (boot, role, vote) = (node.boot().0, node.role(), hard.vote.map_or(-1, |vote| vote.0.cast_signed()));
    let log = format!(r#""commitIndex":{},"lastLogIndex":{},"lastLogTerm":{}"#, hard.commit, last.index, last.term);
    let voters = format!(r#""voters":{:?},"outgoing":{:?}"#, numbers(members.voters()), numbers(members.outgoing()));
    format!(
        r#""boot":{boot},"state":{{"currentTerm":{},"votedFor":{vote},"role":"{role:?}",{log},{voters}}}"#,
        hard.term
    )
}
