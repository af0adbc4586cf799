//! Servers and their files: damage, locks and losses.

use std::fs;
use std::thread;

use raftarium_cluster::connection::{Hello, encode};
use raftarium_cluster::processes::{Cluster, output_at_end};
use raftarium_core::{Body, ClusterId, EntryId, Header, LogIndex, Membership, Message, NodeId, SnapshotChunk, Term};
use raftarium_kit::{until, wait_for};

use crate::{cluster, open};

/// Returns three servers that have executed some commands and were killed.
fn killed(name: &str, snapshot_after: u32) -> Cluster {
    let mut cluster = cluster(name, snapshot_after);
    cluster.start_all();
    let mut shell = cluster.shell();
    for number in 1..=10 {
        assert_eq!(shell.say("incr n"), number.to_string());
    }
    shell.close();
    until("S1 has all of it", || cluster.dump(1).filter(|dump| dump.ends_with(" n=10")));
    kill_at_rest(&mut cluster, |cluster| cluster.snapshots(1).len() == usize::from(snapshot_after <= 10));
    cluster
}

/// Kills all servers. S1 is the last, when it has finished its writes and `is_written` holds.
fn kill_at_rest(cluster: &mut Cluster, is_written: impl Fn(&Cluster) -> bool) {
    cluster.kill(2);
    cluster.kill(3);
    wait_for("the files of S1 are at rest", || {
        let compacts = names(cluster, 1).iter().any(|name| name.starts_with("log-"));
        let places = fs::read(cluster.file(1, "log")).ok().and_then(|log| records(&log));
        let has_all_receipts = places.is_some_and(|places| places.len() % 2 == 1);
        !compacts && has_all_receipts && is_written(cluster)
    });
    cluster.kill(1);
}

/// Returns the names of a server's files.
fn names(cluster: &Cluster, id: u64) -> Vec<String> {
    let files = fs::read_dir(cluster.file(id, "")).expect("its folder").map(|file| file.expect("a file").file_name());
    files.map(|name| name.into_string().expect("text")).collect()
}

/// Returns the start of each record and the end of the last one, or `None` if the last record is incomplete. A receipt
/// follows each record, and has the form of a record. Zeros reserve the space for further ones.
fn records(log: &[u8]) -> Option<Vec<usize>> {
    let (mut places, mut place) = (vec![], 8);
    while let Some(length) =
        log.get(place..).and_then(|rest| rest.first_chunk::<4>()).filter(|length| **length != [0; 4])
    {
        places.push(place);
        place += 12 + usize::try_from(u32::from_le_bytes(*length)).expect("small");
    }
    places.push(place);
    (log.get(place..)?.iter().all(|&byte| byte == 0) && log[place - 1] != 0).then_some(places)
}

#[test]
fn a_flipped_bit_is_never_mistaken_for_a_torn_write() {
    let cluster = killed("flipped", 1_000);
    let (path, whole) = (cluster.file(1, "log"), fs::read(cluster.file(1, "log")).expect("it was written"));
    let places = records(&whole).expect("it is complete");
    let [.., last, receipt, _] = places[..] else { panic!("{places:?}") };
    // Damage every byte of the last record, which may have been acknowledged, and some earlier bytes.
    let spoilt = (0..last).step_by(23).chain(last..receipt);
    for (at, bit) in spoilt.zip((0..8).cycle()) {
        let mut bytes = whole.clone();
        bytes[at] ^= 1 << bit;
        fs::write(&path, &bytes).expect("it can be written");
        let output = output_at_end(cluster.serve(1));
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success(), "byte {at}: it serves, and says {said}");
        let record = places.iter().filter(|&&place| place <= at).count();
        let file = path.display();
        let named = match record {
            0 => format!("cluster: {file}: it does not begin with"),
            _ => format!("cluster: {file}: record {record}, at byte {}: ", places[record - 1]),
        };
        assert!(said.starts_with(&named), "byte {at}: {said}, and not {named}");
        assert!(said.contains("this server does not start"), "byte {at}: {said}");
        assert_eq!(fs::read(&path).expect("it is there"), bytes, "byte {at}: the file was changed");
    }
}

#[test]
fn a_server_never_uses_a_damaged_snapshot() {
    let mut cluster = killed("snapshot", 5);
    let [name] = &cluster.snapshots(1)[..] else { panic!("{:?}, and not one snapshot", cluster.snapshots(1)) };
    let path = &cluster.file(1, name);
    let whole = fs::read(path).expect("it was written");
    let spoilt = |at: usize| whole.iter().enumerate().map(|(place, byte)| byte ^ u8::from(place == at)).collect();
    let cases: [(&str, Vec<u8>); 4] = [
        ("its first byte", spoilt(0)),
        ("its last byte", spoilt(whole.len() - 1)),
        ("one byte less", whole[1..].into()),
        ("one zero more", [&whole[..], &[0]].concat()),
    ];
    for (what, bytes) in &cases {
        fs::write(path, bytes).expect("it can be written");
        cluster.start_with_log(1);
        let named = format!("{}: its checksum is ", path.display());
        wait_for(what, || cluster.log(1).contains(&named));
        assert_eq!(cluster.dump(1), None, "{what}");
        cluster.kill(1);
        assert_eq!(&fs::read(path).expect("it is there"), bytes, "{what}: the file was changed");
    }
    fs::remove_file(path).expect("it was there");
    let output = output_at_end(cluster.serve(1));
    assert!(String::from_utf8_lossy(&output.stderr).starts_with(&format!("cluster: {}: not found", path.display())));

    fs::write(path, &cases[0].1).expect("it can be written");
    cluster.start_all();
    until("S1 has the state of the others", || cluster.dump(1).filter(|dump| dump.ends_with(" n=10")));
}

/// A power cut can lose any page of the last write, and its receipt. No client has an answer for that write.
#[test]
fn a_torn_write_is_dropped_and_nothing_else() {
    let mut cluster = cluster("torn", 1_000);
    cluster.start_all();
    assert_eq!(cluster.say(&["put", "long", &"v".repeat(40_000)]), "ok");
    until("S1 has all of it", || cluster.dump(1).filter(|dump| dump.ends_with("vvv")));
    let path = cluster.file(1, "log");
    kill_at_rest(&mut cluster, |_| {
        records(&fs::read(&path).expect("its log")).and_then(|mut all| all.pop()) > Some(40_000)
    });
    let mut whole = fs::read(&path).expect("it was written");
    let places = records(&whole).expect("it is complete");
    let last = places.windows(2).position(|places| places[1] - places[0] > 40_000).expect("a long record");
    let (last, end) = (places[last], places[last + 1]);
    whole.truncate(end);
    let page = (last / 4_096 + 3) * 4_096;
    let lost = |from: usize, to: usize| [&whole[..from], &vec![0; to - from], &whole[to..]].concat();
    let cases = [
        ("all of it", whole.clone(), 0),
        ("zeros after it", [&whole[..], &[0; 512]].concat(), 0),
        ("its first byte", whole[..=last].into(), 1),
        ("all but its last byte", whole[..end - 1].into(), end - 1 - last),
        ("zeros at its end", lost(page, end), end - last),
        ("a page of zeros in its middle", lost(page, page + 4_096), end - last),
    ];
    for (what, bytes, dropped) in cases {
        fs::write(&path, bytes).expect("it can be written");
        let expected = match dropped {
            0 => String::new(),
            _ => {
                format!("{}: the last {dropped} bytes belong to no complete write, and are dropped\n", path.display())
            }
        };
        assert_eq!(cluster.start_and_kill(1), expected, "the log has {what}");
    }

    // The other servers still have the last entry.
    cluster.start_all();
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    until("S1 has all of it", || cluster.dump(1).filter(|dump| dump.ends_with("vvv n=1")));
}

#[test]
fn a_server_leaves_the_files_of_others_alone() {
    let mut cluster = cluster("others", 5);
    let files = ["log.old", "log.bak", "log-1", "snapshot-1-1.bak", "snapshot-copy", "S1 copy/log", "lost+found/#12"];
    for name in files {
        let path = cluster.file(1, name);
        fs::create_dir_all(path.parent().expect("in a folder")).expect("our folder");
        fs::write(path, name).expect("our folder");
    }
    cluster.start_all();
    let mut shell = cluster.shell();
    for number in 1..=20 {
        assert_eq!(shell.say("incr n"), number.to_string());
    }
    wait_for("S1 has a snapshot", || !cluster.snapshots(1).iter().all(|name| files.contains(&&name[..])));
    cluster.kill(1);
    cluster.start(1);
    for name in files {
        assert_eq!(fs::read_to_string(cluster.file(1, name)).ok().as_deref(), Some(name));
    }
}

#[test]
fn a_server_never_runs_twice_on_the_same_files() {
    let mut cluster = cluster("twice", 1_000);
    cluster.start(1);
    // With another address, only the lock stops the second process.
    let mut second = cluster.serve(1);
    second.args(["--servers", &format!("1={}", cluster.address(4))]);
    let output = output_at_end(second);
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && said.contains("this server runs already"), "{said}");

    // The lock is released when the process ends, even if it is killed.
    cluster.kill(1);
    cluster.start(1);
}

/// A snapshot is installed only after its checksum was verified. A server could not start again from a partial
/// snapshot.
#[test]
fn a_damaged_snapshot_is_never_installed() {
    let mut cluster = cluster("damaged", 1_000);
    cluster.start_all();
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    cluster.kill_all();

    let server = cluster.serve(1);
    let server = thread::spawn(move || output_at_end(server));
    let leader = open(&cluster, 2, Hello::Peer);
    let last = EntryId::new(LogIndex(1_000), Term(1_000));
    let membership = Box::new(Membership::new([1, 2, 3].map(NodeId)).expect("three voters"));
    let chunk = SnapshotChunk { last, membership, offset: 0, data: vec![1; 100].into(), done: true };
    let (header, body) = (Header::new(ClusterId::default()), Body::SnapshotChunk(chunk));
    let message = Message { header, from: NodeId(2), to: NodeId(1), term: last.term, body };
    leader.send(&encode(&message).expect("short")).expect("the server listens");
    let output = server.join().expect("it ends");
    let said = String::from_utf8_lossy(&output.stderr);
    // A server that times out before the snapshot arrives first reports that it can't reach the others.
    let reason = said.lines().last().unwrap_or_default();
    assert!(
        output.status.code() == Some(1) && reason.starts_with("cluster: the leader's snapshot: its checksum"),
        "{said}"
    );

    cluster.start_all();
    assert_eq!(cluster.say(&["incr", "n"]), "2");
}
