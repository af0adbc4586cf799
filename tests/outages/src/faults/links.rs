//! Cuts, delays and thins out the traffic between servers. The client always reaches every server.

use std::time::Duration;

use anyhow::Result;

use super::Injected;
use crate::cluster::Cluster;
use crate::network::Link;

/// Changes the links for which `chosen(from, to)` holds.
fn change(cluster: &Cluster, link: Link, chosen: impl Fn(&usize, &usize) -> bool) -> Injected {
    let pairs = cluster.all().into_iter().flat_map(|from| cluster.all().into_iter().map(move |to| (from, to)));
    let pairs: Vec<_> = pairs.filter(|(from, to)| chosen(from, to)).collect();
    pairs.iter().for_each(|&(from, to)| cluster.network.set_link(from, to, link));
    Injected::healed_by(move |cluster, _| {
        pairs.iter().for_each(|&(from, to)| cluster.network.set_link(from, to, Link::default()));
        Ok(())
    })
}

/// Separates the victims from the other servers.
pub(crate) fn isolate(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    Ok(change(cluster, Link::CUT, |from, to| victims.contains(from) != victims.contains(to)))
}

/// Cuts and mends the victims' links in turn, as a loose cable does.
pub(crate) fn flap(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let timeout = cluster.plan.election_seconds();
    let (down, up) = (cluster.between(timeout * 1.5, timeout * 3.5), cluster.between(0.5, 2.0));
    let (network, victims, all) = (cluster.network.clone(), victims.to_vec(), cluster.all());
    let set = move |is_cut| {
        let link = if is_cut { Link::CUT } else { Link::default() };
        for (&victim, &other) in victims.iter().flat_map(|victim| all.iter().map(move |other| (victim, other))) {
            network.set_link(victim, other, link);
            network.set_link(other, victim, link);
        }
    };
    Ok(Injected::in_turns(down, up, set).with("down_s", down).with("up_s", up))
}

/// Separates the victims from each other.
pub(crate) fn cut_between(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    Ok(change(cluster, Link::CUT, |from, to| victims.contains(from) && victims.contains(to)))
}

/// Cuts all links but those of the victims, as a broken switch does if they have a second one.
pub(crate) fn keep_only(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    Ok(change(cluster, Link::CUT, |from, to| !victims.contains(from) && !victims.contains(to)))
}

/// Leaves each server only the links to its two neighbours in a ring.
pub(crate) fn keep_ring(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let last = cluster.all().len() - 1;
    Ok(change(cluster, Link::CUT, |from, to| (2..last).contains(&from.abs_diff(*to))))
}

/// Separates three zones from each other.
pub(crate) fn split_zones(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    Ok(change(cluster, Link::CUT, |from, to| from % 3 != to % 3))
}

/// Delays only the packets that the victims send, as a full uplink does.
pub(crate) fn delay_outgoing(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let timeout = cluster.plan.election_seconds();
    let seconds = cluster.between(timeout * 2.0, timeout * 4.0);
    let link = Link { delay: Duration::from_secs_f64(seconds), ..Link::default() };
    Ok(change(cluster, link, |from, to| victims.contains(from) && from != to).with("delay_s", seconds))
}

pub(crate) fn block_one_way(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let outgoing = cluster.plan.random.bool();
    let injected = change(cluster, Link::CUT, |from, to| victims.contains(if outgoing { from } else { to }));
    Ok(injected.with("direction", if outgoing { "outgoing" } else { "incoming" }))
}

/// Drops the packets of the victims' Raft port, as a wrong firewall rule does. Gossip still passes.
pub(crate) fn block_peer_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let port = cluster.system().peer_port();
    let link = Link { blocked_port: Some(port), ..Link::default() };
    Ok(change(cluster, link, |from, to| victims.contains(from) || victims.contains(to)).with("port", port))
}

pub(crate) fn delay_much(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let timeout = cluster.plan.election_seconds();
    let seconds = cluster.between(timeout * 0.8, timeout * 1.8);
    Ok(delay(cluster, seconds))
}

/// Delays the victims' links, as after a move to a distant region.
pub(crate) fn delay_victims(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let timeout = cluster.plan.election_seconds();
    let seconds = cluster.between(timeout * 0.8, timeout * 2.5);
    let link = Link { delay: Duration::from_secs_f64(seconds), ..Link::default() };
    Ok(change(cluster, link, |from, to| victims.contains(from) != victims.contains(to)).with("delay_s", seconds))
}

pub(crate) fn delay_little(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let seconds = cluster.between(0.01, 0.03);
    Ok(delay(cluster, seconds))
}

fn delay(cluster: &Cluster, seconds: f64) -> Injected {
    change(cluster, Link { delay: Duration::from_secs_f64(seconds), ..Link::default() }, |_, _| true)
        .with("delay_s", seconds)
}

pub(crate) fn lose(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let loss = cluster.between(0.35, 0.7);
    Ok(change(cluster, Link { loss, ..Link::default() }, |_, _| true).with("loss", loss))
}

/// Thins out the victims' traffic, as a broken network card does.
pub(crate) fn lose_at_victims(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let loss = cluster.between(0.5, 0.85);
    let link = Link { loss, ..Link::default() };
    Ok(change(cluster, link, |from, to| victims.contains(from) != victims.contains(to)).with("loss", loss))
}

/// Drops large packets, as a tunnel with a wrong MTU does, and writes a large value.
pub(crate) fn drop_large_packets(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let mtu = cluster.plan.random.usize(1_200..1_450);
    let injected = change(cluster, Link { mtu: Some(mtu), ..Link::default() }, |_, _| true);
    super::disk::write_ballast(cluster, 1)?;
    Ok(injected.with("mtu", mtu))
}

/// Changes the data of the victims' packets behind a valid checksum, as a faulty network card does. Only TLS notices.
pub(crate) fn corrupt(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let corruption = cluster.between(0.4, 0.8);
    let link = Link { corruption, ..Link::default() };
    let is_hit = |from: &usize, to: &usize| victims.contains(from) || victims.contains(to);
    Ok(change(cluster, link, is_hit).with("corruption", corruption))
}
