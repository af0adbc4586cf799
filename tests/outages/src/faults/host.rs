//! Takes away the disk, memory, descriptors, folder, lock, routes or program of a server.

use std::fs::{self, File};
use std::io::Read;
use std::os::unix::fs::PermissionsExt;

use anyhow::{Context, Result, bail, ensure};
use rustix::process::{Resource, Rlimit, Signal, getrlimit, prlimit};
use serde_json::json;

use super::setup::{reconfigure, restart};
use super::{Injected, await_exit, disk};
use crate::cluster::Cluster;
use crate::machine::Machine;
use crate::plan::pick;
use crate::shell::{output, retry, sh};

/// Puts `words` before the victim's command at its next starts.
pub(super) fn wrap(cluster: &mut Cluster, victim: usize, words: &str) -> Result<()> {
    let (program, server) = (&cluster.plan.program.path, &mut cluster.servers[victim]);
    let (folder, name) = program.parent().zip(program.file_name()).context("the program has no folder")?;
    server.program = format!("{}/wrapper", server.machine.folder).into();
    let script = format!("#!/bin/sh\nPATH='{}':$PATH exec {words} {} \"$@\"\n", folder.display(), name.display());
    fs::write(&server.program, script)?;
    Ok(fs::set_permissions(&server.program, fs::Permissions::from_mode(0o755))?)
}

pub(super) fn unwrap(cluster: &mut Cluster, victim: usize) -> Result<()> {
    cluster.servers[victim].program.clone_from(&cluster.plan.program.path);
    Ok(())
}

/// Fails each `fsync` and `fdatasync` of the victims with an error such as `EIO`, even after a restart.
pub(crate) fn fail_disk(cluster: &mut Cluster, victims: &[usize], error: &str) -> Result<Injected> {
    let (calls, effect) = (disk::SYNCS, format!("error={error}"));
    for &victim in victims {
        wrap(cluster, victim, &format!("strace -D -f -qq -o /dev/null -e trace={calls} -e inject={calls}:{effect}"))?;
    }
    let mut tracers = disk::trace(cluster, victims, calls, &effect)?;
    Ok(Injected::healed_by(move |cluster, victims| {
        cluster.end(victims, Signal::KILL);
        tracers.iter_mut().try_for_each(|tracer| tracer.wait().map(drop))?;
        restart(cluster, victims, unwrap)
    }))
}

/// Restarts the victims with read-only disks, as after a failed check of the file system.
pub(crate) fn mount_read_only(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let remount = |cluster: &mut Cluster, victims: &[usize], mode: &str| {
        restart(cluster, victims, |cluster, victim| {
            retry(3.0, || sh(&format!("mount -o remount,{mode} {}", cluster.servers[victim].machine.data)))
        })
    };
    remount(cluster, victims, "ro")?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(move |cluster, victims| remount(cluster, victims, "rw")))
}

/// Limits the victims' memory to half of their use, even after a restart, and lets the data grow.
pub(crate) fn exhaust_memory(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    for &victim in victims {
        let pid = cluster.pid(victim)?;
        let status = fs::read_to_string(format!("/proc/{}/status", pid.as_raw_nonzero()))?;
        let used = status.lines().find_map(|line| line.strip_prefix("VmData:")?.strip_suffix("kB"));
        let limit = used.context("the status has no VmData")?.trim().parse::<u64>()? * 1024 / 2;
        wrap(cluster, victim, &format!("prlimit --data={limit}"))?;
        prlimit(Some(pid), Resource::Data, Rlimit { current: Some(limit), maximum: Some(limit) })?;
    }
    retry(20.0, || {
        if victims.iter().any(|&victim| cluster.runs(victim)) {
            disk::write_ballast(cluster, 25)?;
            bail!("a victim runs in spite of the limit");
        }
        Ok(())
    })?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)))
}

/// Lowers the victims' limit of open files below the number that they use.
pub(crate) fn exhaust_descriptors(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let maximum = getrlimit(Resource::Nofile).maximum;
    for &victim in victims {
        let pid = cluster.pid(victim)?;
        let open = fs::read_dir(format!("/proc/{}/fd", pid.as_raw_nonzero()))?.count() as u64;
        prlimit(Some(pid), Resource::Nofile, Rlimit { current: Some(open / 2), maximum })?;
    }
    Ok(Injected::healed_by(move |cluster, victims| {
        for &victim in victims {
            if cluster.runs(victim) {
                prlimit(Some(cluster.pid(victim)?), Resource::Nofile, Rlimit { current: maximum, maximum })?;
            }
        }
        cluster.start(victims)
    }))
}

/// Limits the size of the victims' files, as `ulimit -f` does, even after a restart.
pub(crate) fn limit_files(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // The limit also holds for the output, so the files of Raft must outgrow it first.
    const LIMIT: u64 = 1 << 20;
    for &victim in victims {
        wrap(cluster, victim, &format!("prlimit --fsize={LIMIT}"))?;
        prlimit(Some(cluster.pid(victim)?), Resource::Fsize, Rlimit { current: Some(LIMIT), maximum: Some(LIMIT) })?;
    }
    disk::write_ballast(cluster, 60)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)).with("bytes", LIMIT))
}

/// Restarts the victims on disks that have space, but take no new file.
pub(crate) fn exhaust_inodes(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let limit = |cluster: &mut Cluster, victims: &[usize], inodes: &str| {
        restart(cluster, victims, |cluster, victim| {
            let data = &cluster.servers[victim].machine.data;
            retry(3.0, || sh(&format!("cd {data}; mount -o remount,nr_inodes={inodes} \"$PWD\"")))
        })
    };
    limit(cluster, victims, "$(df --output=iused . | tail -1 | tr -d ' ')")?;
    Ok(Injected::healed_by(move |cluster, victims| limit(cluster, victims, "100k")))
}

/// Gives the victims' data to another user, as a careless restore does.
pub(crate) fn close_folder(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    close(cluster, victims, |machine| format!("{}/*", machine.data))
}

/// Restarts the victims with a key that only another user may read, as after a renewal by hand.
pub(crate) fn close_key(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    close(cluster, victims, |machine| format!("{}/pki/peer.key", machine.folder))
}

fn close(cluster: &mut Cluster, victims: &[usize], files: fn(&Machine) -> String) -> Result<Injected> {
    let give = move |cluster: &Cluster, victim: usize, user: u32| {
        sh(&format!("chown -R {user}:{user} {}", files(&cluster.servers[victim].machine)))
    };
    restart(cluster, victims, |cluster, victim| {
        give(cluster, victim, 1000)?;
        // In a new user namespace, root can't open other users' files.
        wrap(cluster, victim, "unshare --map-root-user")
    })?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(move |cluster, victims| {
        restart(cluster, victims, |cluster, victim| give(cluster, victim, 0).and_then(|()| unwrap(cluster, victim)))
    }))
}

/// Holds the lock of the victims' database while they restart, as a leftover process does.
pub(crate) fn lock_folder(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let system = cluster.system();
    let file = system.database();
    let mut locks = Vec::new();
    restart(cluster, victims, |cluster, victim| {
        let lock = File::open(format!("{}/{file}", cluster.servers[victim].machine.data))?;
        lock.try_lock()?;
        locks.push(lock);
        Ok(())
    })?;
    cluster.pass(3.0)?;
    let writes = |&victim: &usize| system.write(&cluster.api(victim), "health", "1").is_ok();
    ensure!(!victims.iter().any(writes), "a victim takes writes in spite of the lock");
    let heal = move |cluster: &mut Cluster, victims: &[usize]| {
        drop(locks);
        cluster.start(victims)
    };
    Ok(Injected::healed_by(heal).with("file", file))
}

/// Rejects the traffic between the victims and the others. Unlike with a cut link, a new connection fails at once.
pub(crate) fn reject_routes(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let route = pick(&mut cluster.plan.random, &["unreachable", "prohibit"]);
    add_routes(cluster, victims, route)
}

/// Adds routes that discard the traffic between the victims and the others, as a confused network plugin does.
pub(crate) fn add_black_holes(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    add_routes(cluster, victims, "blackhole")
}

fn add_routes(cluster: &mut Cluster, victims: &[usize], route: &'static str) -> Result<Injected> {
    let change = move |cluster: &Cluster, victims: &[usize], verb| {
        for from in cluster.all() {
            for to in cluster.all().into_iter().filter(|to| victims.contains(to) != victims.contains(&from)) {
                let address = cluster.network.address(to).to_string();
                output(cluster.servers[from].machine.command("ip").args(["route", verb, route, &address]))?;
            }
        }
        Ok(())
    };
    change(cluster, victims, "add")?;
    Ok(Injected::healed_by(move |cluster, victims| change(cluster, victims, "del")).with("route", route))
}

/// Restarts the victims with too few threads, as a low `TasksMax` of systemd does.
pub(crate) fn exhaust_threads(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let strace = "strace -D -f -qq -o /dev/null -e trace=clone,clone3 -e inject=clone,clone3:error=EAGAIN:when=2+";
    restart(cluster, victims, |cluster, victim| wrap(cluster, victim, strace))?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)))
}

/// Restarts the victims without a free port for their own connections, as a leak of sockets does.
pub(crate) fn exhaust_ports(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let reserve = |cluster: &Cluster, victim: usize, ports: &str| {
        let script = format!("echo {ports} > /proc/sys/net/ipv4/ip_local_reserved_ports");
        output(cluster.servers[victim].machine.command("sh").args(["-c", &script])).map(drop)
    };
    restart(cluster, victims, |cluster, victim| reserve(cluster, victim, "32768-60999"))?;
    Ok(Injected::healed_by(move |cluster, victims| victims.iter().try_for_each(|&victim| reserve(cluster, victim, ""))))
}

/// Restarts the victims without their address, as after a boot on which the network comes late.
pub(crate) fn lose_address(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    restart(cluster, victims, |cluster, victim| {
        output(cluster.servers[victim].machine.command("ip").args(["addr", "flush", "dev", "eth0"])).map(drop)
    })?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| {
        restart(cluster, victims, |cluster, victim| {
            cluster.servers[victim].machine.set_address(cluster.network.address(victim))
        })
    }))
}

/// Restarts the victims with a program that isn't executable or is built for another processor, as after a bad upgrade.
pub(crate) fn break_program(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    const ELF_MACHINE: usize = 18;
    let (flaw, mode) = pick(&mut cluster.plan.random, &[("mode", 0o644), ("processor", 0o755)]);
    // The kernel refuses the program after its header, so the rest needs no copy.
    let mut header = [0; 4096];
    File::open(&cluster.plan.program.path)?.read_exact(&mut header)?;
    header[ELF_MACHINE] = 0;
    restart(cluster, victims, |cluster, victim| {
        let path = format!("{}/{}.new", cluster.servers[victim].machine.folder, cluster.system());
        fs::write(&path, header)?;
        fs::set_permissions(&path, fs::Permissions::from_mode(mode))?;
        wrap(cluster, victim, "sh -c 'exec /var/lib/$0.new \"$@\"'")
    })?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)).with("flaw", flaw))
}

/// Gives the victims a netmask that excludes their peers, as a wrong DHCP lease does. The client keeps its route.
pub(crate) fn narrow_netmask(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    for &victim in victims {
        let (own, client) = (cluster.network.address(victim), cluster.plan.client_address());
        let script = format!("ip addr add {own}/32 dev eth0; ip route add {client} dev eth0 src {own}");
        cluster.servers[victim].machine.sh(&format!("ip addr flush dev eth0; {script}"))?;
    }
    Ok(Injected::healed_by(|cluster, victims| {
        let restore = |&victim: &usize| cluster.servers[victim].machine.set_address(cluster.network.address(victim));
        victims.iter().try_for_each(restore)
    }))
}

/// Restarts Vault with `mlock`, but without the right to lock memory, as in a container without `IPC_LOCK`.
pub(crate) fn deny_memory_lock(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    for &victim in victims {
        // In a new user namespace, the limit holds for root, too.
        wrap(cluster, victim, "prlimit --memlock=65536 unshare --map-root-user")?;
    }
    let injected = reconfigure(cluster, victims, &json!({"disable_mlock": false}))?;
    await_exit(cluster, victims).map(|()| injected)
}

/// Restarts the victims on a file system that can't lock files, as NFS without its lock service is.
pub(crate) fn refuse_locks(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let strace = "strace -D -f -qq -o /dev/null -e trace=flock -e inject=flock:error=ENOLCK";
    restart(cluster, victims, |cluster, victim| wrap(cluster, victim, strace))?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)))
}

/// Restarts the victims on a file system that can't map their database into memory, as with some FUSE volumes.
pub(crate) fn refuse_mappings(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let file = format!("/var/lib/{}/{}", cluster.system(), cluster.system().database());
    let strace = format!("strace -D -f -qq -o /dev/null -P {file} -e trace=mmap -e inject=mmap:error=ENODEV");
    restart(cluster, victims, |cluster, victim| wrap(cluster, victim, &strace))?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)))
}

/// Restarts the victims on machines whose ARP table is full, as in a large flat network. Each `connect` fails.
pub(crate) fn fill_neighbour_table(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // The real table's limit holds for all namespaces, and so for the recording machine.
    let strace = "strace -D -f -qq --seccomp-bpf -o /dev/null -e trace=connect -e inject=connect:error=ENOBUFS";
    restart(cluster, victims, |cluster, victim| wrap(cluster, victim, strace))?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)))
}

/// Restarts the victims with a limit like `ulimit -v`. The program fits, but the mapping of its database doesn't.
pub(crate) fn limit_address_space(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let gigabytes = cluster.plan.random.u64(6..9);
    restart(cluster, victims, |cluster, victim| wrap(cluster, victim, &format!("prlimit --as={}", gigabytes << 30)))?;
    await_exit(cluster, victims)?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, unwrap)).with("gigabytes", gigabytes))
}
