//! Slows, fills, empties and damages the servers' disks.

use std::fs;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result, ensure};
use rustix::process::{Pid, Signal};
use serde_json::json;

use super::{Injected, await_exit};
use crate::cluster::Cluster;
use crate::plan::pick;
use crate::shell::{retry, sh, signal};
use crate::systems::{System, etcd};

pub(super) const SYNCS: &str = "fsync,fdatasync";

/// Attaches `strace` to the victims, with an `effect` on these system calls.
pub(super) fn trace(cluster: &Cluster, victims: &[usize], calls: &str, effect: &str) -> Result<Vec<Child>> {
    let (traced, injection) = (format!("trace={calls}"), format!("inject={calls}:{effect}"));
    let mut tracers = Vec::new();
    for &victim in victims {
        let pid = cluster.pid(victim)?.as_raw_nonzero().to_string();
        let options = ["-f", "-o", "/dev/null", "-e", &traced, "-e", &injection, "-p", &pid];
        tracers.push(Command::new("strace").args(options).stderr(Stdio::null()).spawn()?);
        retry(5.0, || {
            let status = fs::read_to_string(format!("/proc/{pid}/status"))?;
            // An injected error can end the victim at once.
            ensure!(!status.contains("TracerPid:\t0\n") || status.contains("State:\tZ"), "strace can't attach");
            Ok(())
        })?;
    }
    Ok(tracers)
}

/// Delays each `fsync` and `fdatasync` of the victims.
pub(crate) fn slow(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    delay(cluster, victims, SYNCS)
}

/// Delays only the writes to the victims' database, as a slow volume does if the Raft log has another one.
pub(crate) fn slow_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    delay(cluster, victims, "pwrite64")
}

fn delay(cluster: &mut Cluster, victims: &[usize], calls: &str) -> Result<Injected> {
    let seconds = cluster.between(2.2, 6.0);
    delay_by(cluster, victims, calls, seconds)
}

/// Delays each of these system calls of the victims.
pub(super) fn delay_by(cluster: &Cluster, victims: &[usize], calls: &str, seconds: f64) -> Result<Injected> {
    let mut tracers = trace(cluster, victims, calls, &format!("delay_enter={}", (seconds * 1e6) as u64))?;
    let heal = move |_: &mut Cluster, _: &[usize]| {
        tracers.iter().for_each(|tracer| signal(Pid::from_child(tracer), Signal::TERM));
        tracers.iter_mut().try_for_each(|tracer| Ok(tracer.wait().map(drop)?))
    };
    Ok(Injected::healed_by(heal).with("delay_s", seconds))
}

/// Writes large values until a write fails. Returns whether one failed.
pub(super) fn write_ballast(cluster: &Cluster, count: usize) -> Result<bool> {
    let (api, value) = (cluster.api(cluster.leader_among(&cluster.all())?), "x".repeat(40_000));
    Ok((0..count).any(|number| cluster.system().write(&api, &format!("large/{number}"), &value).is_err()))
}

/// Shrinks the disks to their content, and lets the data grow.
pub(crate) fn fill(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let resize = |cluster: &Cluster, victims: &[usize], size: &str| {
        victims.iter().try_for_each(|&victim| {
            let script = format!("cd {}; mount -o remount,size={size} \"$PWD\"", cluster.servers[victim].machine.data);
            retry(3.0, || sh(&script))
        })
    };
    resize(cluster, victims, "$(df -k --output=used . | tail -1 | tr -d ' ')k")?;
    write_ballast(cluster, 25)?;
    Ok(Injected::healed_by(move |cluster, victims| {
        resize(cluster, victims, "1g")?;
        cluster.start(victims)
    }))
}

pub(crate) fn exceed_quota(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    ensure!(write_ballast(cluster, 400)?, "the quota refused no write");
    Ok(Injected::healed_by(|cluster, _| {
        let running: Vec<_> = cluster.all().into_iter().filter(|&server| cluster.runs(server)).collect();
        let api = cluster.api(cluster.leader_among(&running)?).with_timeout(10);
        api.post("/v3/kv/deleterange", &json!({"key": etcd::bytes("large/"), "range_end": etcd::bytes("large0")}))?;
        etcd::compact(&api)?;
        running.iter().try_for_each(|&server| etcd::defragment(&cluster.api(server)))?;
        etcd::disarm_alarms(&api)
    }))
}

/// Kills the victims, and empties their data folders.
pub(super) fn erase(cluster: &mut Cluster, victims: &[usize]) -> Result<()> {
    cluster.end(victims, Signal::KILL);
    delete_files(cluster, victims)
}

fn delete_files(cluster: &Cluster, victims: &[usize]) -> Result<()> {
    for &victim in victims {
        cluster.note("empty the folder of", victim);
        sh(&format!("find {} -mindepth 1 -delete", cluster.servers[victim].machine.data))?;
    }
    Ok(())
}

pub(crate) fn empty(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    erase(cluster, victims)?;
    cluster.start(victims)?;
    Ok(Injected::default())
}

/// Deletes the files of running victims, as a cleanup job does. Open files last, so only the next snapshot fails.
pub(crate) fn delete_while_running(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    delete_files(cluster, victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default())
}

/// Deletes the victims' Raft log and keeps their other files, as somebody does who needs space.
pub(crate) fn delete_log(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let files = if cluster.system() == System::Etcd { "*.wal" } else { "raft.db" };
    super::setup::restart(cluster, victims, |cluster, victim| {
        sh(&format!("rm {}/{}/{files}", cluster.servers[victim].machine.data, cluster.system().raft_folder()))
    })?;
    Ok(Injected::default())
}

/// Deletes the victims' database and keeps their Raft log, as a cleanup of large files does.
pub(crate) fn delete_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    super::setup::restart(cluster, victims, |cluster, victim| {
        Ok(fs::remove_file(format!("{}/{}", cluster.servers[victim].machine.data, cluster.system().database()))?)
    })?;
    Ok(Injected::default())
}

/// Cuts the victims' snapshots in half, as an interrupted copy does.
pub(crate) fn truncate_snapshots(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    super::setup::restart(cluster, victims, |cluster, victim| {
        let folder = format!("{}/member/snap", cluster.servers[victim].machine.data);
        sh(&format!("cd {folder}; for file in *.snap; do truncate --size=$(($(wc -c < $file) / 2)) $file; done"))
    })?;
    Ok(Injected::default())
}

/// Copies the victim's folder, and puts the copy back some seconds later.
pub(crate) fn restore_old_copy(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (machine, pid) = (&cluster.servers[victims[0]].machine, cluster.pid(victims[0])?);
    let (data, copy) = (machine.data.clone(), format!("{}/copy", machine.folder));
    signal(pid, Signal::STOP);
    sh(&format!("cp -a {data} {copy}"))?;
    signal(pid, Signal::CONT);
    let age = cluster.between(3.0, 7.0);
    cluster.pass(age)?;
    erase(cluster, victims)?;
    cluster.note("put an old copy into the folder of", victims[0]);
    sh(&format!("cp -a {copy}/. {data}"))?;
    cluster.start(victims)?;
    Ok(Injected::default().with("age_s", age))
}

/// Starts the victim with a copy of another server's folder, as after cloning a machine.
pub(crate) fn clone_folder(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    erase(cluster, victims)?;
    let original = (victims[0] + 1) % cluster.servers.len();
    let [from, to] = [original, victims[0]].map(|server| &cluster.servers[server].machine.data);
    sh(&format!("cp -a {from}/. {to}"))?;
    cluster.start(victims)?;
    Ok(Injected::default())
}

/// Starts two victims with each other's folders, as after attaching the wrong volumes.
pub(crate) fn swap_folders(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.end(victims, Signal::TERM);
    let [one, two] = [0, 1].map(|place| &cluster.servers[victims[place]].machine);
    let (aside, one, two) = (format!("{}/aside", one.folder), &one.data, &two.data);
    sh(&format!("mkdir {aside} && mv {one}/* {aside} && mv {two}/* {one} && mv {aside}/* {two}"))?;
    cluster.start(victims)?;
    Ok(Injected::default())
}

/// Damages etcd's WAL, or the others' `raft.db`.
pub(crate) fn damage_log(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let system = cluster.system();
    let file = if system == System::Etcd { "0000000000000000-0000000000000000.wal" } else { "raft.db" };
    damage(cluster, victims, &format!("{}/{file}", system.raft_folder()))
}

pub(crate) fn damage_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    damage(cluster, victims, &cluster.system().database())
}

/// Cuts off the end of the victims' database, as an interrupted copy does.
pub(crate) fn truncate_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (file, bytes) = (cluster.system().database(), cluster.plan.random.u64(5_000..16_000));
    cluster.end(victims, Signal::TERM);
    for &victim in victims {
        sh(&format!("truncate --no-create --size={bytes} {}/{file}", cluster.servers[victim].machine.data))?;
    }
    cluster.start(victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default().with("file", file).with("bytes", bytes))
}

/// Overwrites the start of the victims' database with zeros, as a disk does that loses its cache.
pub(crate) fn zero_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.end(victims, Signal::KILL);
    for &victim in victims {
        let path = format!("{}/{}", cluster.servers[victim].machine.data, cluster.system().database());
        fs::File::options().write(true).open(path)?.write_all_at(&[0; 2 * 4096], 0)?;
    }
    cluster.start(victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default())
}

/// Puts a folder in the place of the victims' database, as Docker does if a mounted file is missing.
pub(crate) fn hide_database(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.end(victims, Signal::TERM);
    for &victim in victims {
        let path = format!("{}/{}", cluster.servers[victim].machine.data, cluster.system().database());
        fs::remove_file(&path)?;
        fs::create_dir(&path)?;
    }
    cluster.start(victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default())
}

/// Kills the victims, and empties the file with their ID or gossip keys, as a power cut does to a file without `fsync`.
pub(crate) fn empty_state_file(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let files = if cluster.system() == System::Nomad {
        ["server/node-id", "server/serf.keyring"]
    } else {
        ["node-id", "serf/local.keyring"]
    };
    let file = pick(&mut cluster.plan.random, &files);
    cluster.end(victims, Signal::KILL);
    for &victim in victims {
        fs::File::options().write(true).open(format!("{}/{file}", cluster.servers[victim].machine.data))?.set_len(0)?;
    }
    cluster.start(victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default().with("file", file))
}

/// Flips a bit of one key in the victims' database, as bad memory does. The file stays valid, but the copies differ.
pub(crate) fn flip_bit(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let key = format!("app/s0-{}", cluster.plan.random.u8(10..15));
    for &victim in victims {
        let path = format!("{}/{}", cluster.servers[victim].machine.data, cluster.system().database());
        // A running etcd could copy the key's page between the read and the write.
        signal(cluster.pid(victim)?, Signal::STOP);
        let (content, file) = (fs::read(&path)?, fs::File::options().write(true).open(&path)?);
        // Free pages hold old copies of the key.
        for (place, _) in content.windows(key.len()).enumerate().filter(|(_, bytes)| *bytes == key.as_bytes()) {
            file.write_all_at(&[content[place] ^ 2], place as u64)?;
        }
        signal(cluster.pid(victim)?, Signal::CONT);
    }
    Ok(Injected::default().with("key", key))
}

fn damage(cluster: &mut Cluster, victims: &[usize], file: &str) -> Result<Injected> {
    const BOLT_HEADERS: usize = 2 * 4096;
    cluster.end(victims, Signal::KILL);
    for &victim in victims {
        let path = PathBuf::from(&cluster.servers[victim].machine.data).join(file);
        let handle =
            fs::File::options().read(true).write(true).open(&path).with_context(|| format!("opening {file}"))?;
        // The files begin with their content, and end with reserved space.
        let mut start = vec![0; 1 << 20];
        _ = handle.read_at(&mut start, 0)?;
        let used = start.iter().rposition(|byte| *byte != 0).context("the file is empty")?;
        let random = &mut cluster.plan.random;
        let range = if file.ends_with(".wal") {
            // etcd takes a damaged length for a torn write, and cuts its log there. A damaged key fails the checksum.
            let skipped = used * random.usize(30..80) / 100;
            let key = start[skipped..].windows(4).position(|bytes| bytes == b"app/").context("the WAL has no key")?;
            skipped + key..skipped + key + 4
        } else if random.bool() {
            0..BOLT_HEADERS
        } else {
            BOLT_HEADERS..used
        };
        handle.write_all_at(&range.clone().map(|_| random.u8(1..)).collect::<Vec<_>>(), range.start as u64)?;
        cluster.note(&format!("overwrite the bytes {range:?} in {file} of"), victim);
    }
    cluster.start(victims)?;
    await_exit(cluster, victims)?;
    Ok(Injected::default().with("file", file))
}

/// Puts Vault's audit log on a small disk, which soon is full. Vault refuses each request that it can't audit.
pub(crate) fn fill_audit_disk(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let mount = |cluster: &Cluster, server: usize, options: &str| {
        let script = format!("mkdir -p /var/lib/audit; mount -t tmpfs -o {options} audit /var/lib/audit");
        cluster.servers[server].machine.sh(&script)
    };
    let kilobytes = cluster.plan.random.u32(100..300);
    for server in cluster.all() {
        mount(cluster, server, &format!("size={}k", if victims.contains(&server) { kilobytes } else { 100_000 }))?;
    }
    let api = cluster.api(victims[0]);
    api.put("/v1/sys/audit/file", &json!({"type": "file", "options": {"file_path": "/var/lib/audit/audit.log"}}))?;
    retry(30.0, || System::Vault.write(&api, "health", "1").err().context("the audit log still has space"))?;
    let heal = move |cluster: &mut Cluster, victims: &[usize]| mount(cluster, victims[0], "remount,size=100m");
    Ok(Injected::healed_by(heal).with("kilobytes", kilobytes))
}

/// Empties the database of running victims, as somebody does who takes it for a log file. Its mapped pages vanish.
pub(crate) fn truncate_while_running(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let file = cluster.system().database();
    for &victim in victims {
        fs::File::options().write(true).open(format!("{}/{file}", cluster.servers[victim].machine.data))?.set_len(0)?;
    }
    await_exit(cluster, victims)?;
    Ok(Injected::default().with("file", file))
}

/// Deletes the victims' snapshots, as somebody does who takes them for backups. Only they have the oldest entries.
pub(crate) fn delete_snapshots(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let folder = |cluster: &Cluster, victim: usize| {
        format!("{}/{}/snapshots", cluster.servers[victim].machine.data, cluster.system().raft_folder())
    };
    for &victim in victims {
        retry(20.0, || sh(&format!("ls {}/*[0-9]/state.bin", folder(cluster, victim))))?;
    }
    super::setup::restart(cluster, victims, |cluster, victim| sh(&format!("rm -r {}/*", folder(cluster, victim))))?;
    await_exit(cluster, victims)?;
    Ok(Injected::default())
}
