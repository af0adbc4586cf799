//! Filters or diverts the packets of a server, with `nft` in its network namespace.

use std::io::{self, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::thread;

use anyhow::Result;

use super::Injected;
use crate::cluster::Cluster;
use crate::shell::output;
use crate::systems::System;

fn apply(cluster: &Cluster, victims: &[usize], script: &str) -> Result<()> {
    victims.iter().try_for_each(|&victim| output(cluster.servers[victim].machine.command("nft").arg(script)).map(drop))
}

fn filter(cluster: &Cluster, victims: &[usize], rule: &str) -> Result<Injected> {
    let chain = "add table ip wall; add chain ip wall arrivals { type filter hook input priority 0; }";
    apply(cluster, victims, &format!("{chain}; add rule ip wall arrivals iif eth0 {rule}"))?;
    Ok(Injected::healed_by(|cluster, victims| apply(cluster, victims, "delete table ip wall")).with("rule", rule))
}

/// Answers each packet for the victims' Raft port with a reset. A stopped program looks the same from outside.
pub(crate) fn reject_peer_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    filter(cluster, victims, &format!("tcp dport {} reject with tcp reset", cluster.system().peer_port()))
}

/// Drops the victims' gossip. Raft still passes.
pub(crate) fn block_gossip(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let port = if cluster.system() == System::Nomad { 4648 } else { 8301 };
    filter(cluster, victims, &format!("meta l4proto {{ tcp, udp }} th dport {port} drop"))
}

/// Lets only a few packets per second reach the victims' Raft port, as a guard against floods does.
pub(crate) fn limit_rate(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (port, rate) = (cluster.system().peer_port(), cluster.plan.random.u8(1..4));
    filter(cluster, victims, &format!("tcp dport {port} limit rate over {rate}/second drop"))
}

/// Drops the packets of the open connections between the victims, as a firewall does that loses its state.
/// New connections pass.
pub(crate) fn forget_connections(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let client = cluster.plan.client_address().to_string();
    let mut connections = Vec::new();
    for &victim in victims {
        let mut list = cluster.servers[victim].machine.command("ss");
        for line in output(list.args(["-Htn", "state", "established", "not", "dst", &client]))?.lines() {
            // The last two columns are the local and the remote end. An IPv6 socket writes `[::ffff:10.0.0.3]:2380`.
            let ends = line.split_whitespace().skip(2).collect::<Vec<_>>().join(":");
            connections.push(ends.replace("[::ffff:", "").replace(']', "").replace(':', " . "));
        }
    }
    let rule = format!("ip daddr . tcp dport . ip saddr . tcp sport {{ {} }} drop", connections.join(", "));
    filter(cluster, victims, &rule)
}

/// Restarts the victims behind the proxy of a service mesh, which accepts and closes their Raft connections.
pub(crate) fn add_sidecar(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let proxy = TcpListener::bind((cluster.plan.client_address(), 15001))?;
    let rule = format!("oif eth0 tcp dport {} dnat to {}", cluster.system().peer_port(), proxy.local_addr()?);
    thread::spawn(move || {
        for mut stream in proxy.incoming().flatten() {
            thread::spawn(move || stream.read(&mut [0]));
        }
    });
    let chain = "add table ip mesh; add chain ip mesh departures { type nat hook output priority -100; }";
    let script = format!("{chain}; add rule ip mesh departures {rule}");
    super::setup::restart(cluster, victims, |cluster, victim| apply(cluster, &[victim], &script))?;
    Ok(Injected::healed_by(|cluster, victims| apply(cluster, victims, "delete table ip mesh")))
}

/// Gives the victims' new Raft connections a gateway's address as their source, as a masquerading rule does.
/// etcd compares the source with the peer's certificate. Open connections keep their source, so the victims restart.
pub(crate) fn masquerade(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let sources: Vec<_> = victims.iter().map(|&victim| cluster.network.address(victim).to_string()).collect();
    let (port, gateway) = (cluster.system().peer_port(), cluster.plan.unused_address());
    // The network has no gateway, so the receivers translate the source.
    let chain = "add table ip gateway; add chain ip gateway arrivals { type nat hook input priority 100; }";
    let rule = format!("iif eth0 ip saddr {{ {} }} tcp dport {port} snat to {gateway}", sources.join(", "));
    apply(cluster, &cluster.all(), &format!("{chain}; add rule ip gateway arrivals {rule}"))?;
    super::setup::restart(cluster, victims, |_, _| Ok(()))?;
    let heal = |cluster: &mut Cluster, _: &[usize]| apply(cluster, &cluster.all(), "delete table ip gateway");
    Ok(Injected::healed_by(heal).with("source", gateway.to_string()))
}

/// Restarts the victims behind a load balancer that begins each Raft connection with a header of the PROXY protocol.
pub(crate) fn add_proxy_header(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let port = cluster.system().peer_port();
    let mut script =
        "add table ip balancer; add chain ip balancer departures { type nat hook output priority -100; }".to_owned();
    for server in cluster.all() {
        let target = SocketAddr::from((cluster.network.address(server), port));
        let proxy = TcpListener::bind((cluster.plan.client_address(), 0))?;
        let rule = format!("oif eth0 ip daddr {} tcp dport {port} dnat to {}", target.ip(), proxy.local_addr()?);
        script = format!("{script}; add rule ip balancer departures {rule}");
        thread::spawn(move || {
            for stream in proxy.incoming().flatten() {
                thread::spawn(move || relay_with_header(&stream, target));
            }
        });
    }
    super::setup::restart(cluster, victims, |cluster, victim| apply(cluster, &[victim], &script))?;
    Ok(Injected::healed_by(|cluster, victims| apply(cluster, victims, "delete table ip balancer")))
}

fn relay_with_header(near: &TcpStream, target: SocketAddr) -> io::Result<()> {
    let (source, mut far) = (near.peer_addr()?, TcpStream::connect(target)?);
    let header = format!("PROXY TCP4 {} {} {} {}\r\n", source.ip(), target.ip(), source.port(), target.port());
    far.write_all(header.as_bytes())?;
    let copy = |mut from: &TcpStream, mut to: &TcpStream| {
        _ = io::copy(&mut from, &mut to);
        _ = to.shutdown(Shutdown::Both);
    };
    thread::scope(|scope| {
        scope.spawn(|| copy(near, &far));
        copy(&far, near);
    });
    Ok(())
}

/// Lets the victims' peers share a gateway's address with many agents, which use up `rpc_max_conns_per_client`.
pub(crate) fn exhaust_connections(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    const DEFAULT_LIMIT: usize = 100;
    let (port, gateway) = (cluster.system().peer_port(), cluster.plan.client_address());
    // The first byte chooses ordinary RPC. Without it, the server soon closes the connection.
    let protocol = u8::from(cluster.system() == System::Nomad);
    let mut agents = Vec::new();
    for &victim in victims {
        for _ in 0..DEFAULT_LIMIT {
            let mut agent = TcpStream::connect((cluster.network.address(victim), port))?;
            agent.write_all(&[protocol])?;
            agents.push(agent);
        }
    }
    // The network has no gateway, so the receivers translate the source. Older connections get a reset.
    let peers = format!("iif eth0 ip saddr != {gateway} tcp dport {port}");
    let script = format!(
        "add table ip gateway
         add chain ip gateway arrivals {{ type nat hook input priority 100; }}
         add rule ip gateway arrivals {peers} snat to {gateway}
         add chain ip gateway leftovers {{ type filter hook input priority 200; }}
         add rule ip gateway leftovers {peers} reject with tcp reset"
    );
    apply(cluster, victims, &script)?;
    let heal = move |cluster: &mut Cluster, victims: &[usize]| {
        drop(agents);
        apply(cluster, victims, "delete table ip gateway")
    };
    Ok(Injected::healed_by(heal).with("source", gateway.to_string()))
}
