//! Kills, stops, freezes and seals servers.

use anyhow::Result;
use rustix::process::Signal;
use serde_json::json;

use super::Injected;
use crate::cluster::Cluster;
use crate::shell::{retry, signal, sleep};

pub(crate) fn kill(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    end_in_turn(cluster, victims, Signal::KILL)
}

pub(crate) fn stop(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    end_in_turn(cluster, victims, Signal::TERM)
}

/// Ends the victims as the watchdog of systemd does. Go then prints all stacks.
pub(crate) fn abort(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    end_in_turn(cluster, victims, Signal::ABORT)
}

/// Ends the victims as somebody does who only wants to see their stacks.
pub(crate) fn quit(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    end_in_turn(cluster, victims, Signal::QUIT)
}

/// Ends the victims as Ctrl+C does.
pub(crate) fn interrupt(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    end_in_turn(cluster, victims, Signal::INT)
}

/// Kills the victims with long pauses, as if nobody noticed the first loss.
pub(crate) fn kill_slowly(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let pause = cluster.between(8.0, 20.0);
    for victim in victims {
        cluster.end(&[*victim], Signal::KILL);
        cluster.pass(pause)?;
    }
    Ok(Injected::healed_by(Cluster::start).with("pause_s", pause))
}

fn end_in_turn(cluster: &mut Cluster, victims: &[usize], signal: Signal) -> Result<Injected> {
    let pause = cluster.between(-2.0, 2.0).max(0.0);
    for victim in victims {
        cluster.end(&[*victim], signal);
        sleep(pause);
    }
    Ok(Injected::healed_by(Cluster::start))
}

pub(crate) fn freeze(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let send = |cluster: &mut Cluster, victims: &[usize], which| {
        victims.iter().try_for_each(|&victim| cluster.pid(victim).map(|pid| signal(pid, which)))
    };
    send(cluster, victims, Signal::STOP)?;
    Ok(Injected::healed_by(move |cluster, victims| send(cluster, victims, Signal::CONT)))
}

/// Freezes the victims, and later kills and starts them, as a watchdog does.
pub(crate) fn kill_frozen(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let seconds = 4.0 * cluster.plan.election_seconds() + cluster.between(3.0, 9.0);
    freeze(cluster, victims)?;
    cluster.pass(seconds)?;
    cluster.end(victims, Signal::KILL);
    cluster.start(victims)?;
    Ok(Injected::default().with("frozen_s", seconds))
}

/// Ends the victims together with their machines, so that nobody closes their connections.
pub(crate) fn switch_off(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let cut = super::links::isolate(cluster, victims)?;
    cluster.end(victims, Signal::KILL);
    Ok(Injected::healed_by(move |cluster, victims| {
        cut.heal.map_or(Ok(()), |mend| mend(cluster, victims))?;
        cluster.start(victims)
    }))
}

/// Lets the victims run only in short bursts.
pub(crate) fn starve(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let pids = victims.iter().map(|&victim| cluster.pid(victim)).collect::<Result<Vec<_>>>()?;
    let timeout = cluster.plan.election_seconds();
    let (pause, burst) = (cluster.between(timeout * 0.8, timeout * 2.6), cluster.between(0.05, 0.4));
    let set =
        move |is_frozen| pids.iter().for_each(|&pid| signal(pid, if is_frozen { Signal::STOP } else { Signal::CONT }));
    Ok(Injected::in_turns(pause, burst, set).with("pause_s", pause).with("burst_s", burst))
}

/// Kills the victims soon after each start, as a liveness probe does that is too impatient.
pub(crate) fn crash_again(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (life, rounds) = (cluster.between(0.5, 2.0), cluster.plan.random.u32(2..5));
    for round in 1..=rounds {
        cluster.end(victims, Signal::KILL);
        cluster.pass(f64::from(round))?;
        cluster.spawn(victims)?;
        cluster.pass(life)?;
    }
    cluster.end(victims, Signal::KILL);
    Ok(Injected::healed_by(Cluster::start).with("life_s", life).with("rounds", rounds))
}

/// Kills the leader, and soon its successor.
pub(crate) fn kill_two_leaders(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.end(victims, Signal::KILL);
    let others: Vec<usize> = cluster.all().into_iter().filter(|server| !victims.contains(server)).collect();
    let both = [victims[0], retry(30.0, || cluster.leader_among(&others))?];
    cluster.end(&both[1..], Signal::KILL);
    Ok(Injected::healed_by(move |cluster, _| cluster.start(&both)))
}

/// Restarts Vault, and doesn't unseal it.
pub(crate) fn restart_sealed(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.end(victims, Signal::TERM);
    cluster.spawn(victims)?;
    Ok(Injected::healed_by(Cluster::start))
}

/// Seals the active Vault, as `vault operator seal` does.
pub(crate) fn seal(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.api(victims[0]).with_timeout(10).put("/v1/sys/seal", &json!({}))?;
    Ok(Injected::healed_by(Cluster::start))
}
