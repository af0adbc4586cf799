//! A folder of `cluster`: logs, snapshots and keys. The commands of the program also keep working.

use std::fs;
use std::process::Stdio;

use raftarium_cluster::processes::{Cluster, until};

use super::{copy, program, sample};

const DATA: &str = "Grüße 🎉=naïve = “ü”, 雪 after=the snapshot color=green count=4 debt=-9223372036854775808 empty= \
                    visits=9007199254740994";

/// Writes until each of these servers stores commands in the named encoding, which it does only after the conversion.
fn wait_for_conversion(cluster: &Cluster, servers: [u64; 3]) {
    const NAMED_COMMAND: &[u8] = b"\xff\xff\xffCBOR\0\xfe";
    for id in servers {
        until("the server has converted its data", || {
            assert_eq!(cluster.say(&["put", "empty", ""]), "ok");
            let log = fs::read(cluster.file(id, "log")).ok()?;
            log.windows(NAMED_COMMAND.len()).any(|bytes| bytes == NAMED_COMMAND).then_some(())
        });
    }
}

/// S4 has replaced S2. S3 was killed between a new log and its snapshot, and the key of S4 was being replaced.
#[test]
fn a_released_folder_opens_whole() {
    let mut cluster = Cluster::new(&program("cluster"), "released", 1_000);
    fs::remove_dir_all(&cluster.dir).expect("the new files");
    copy(&sample("data/server-folders/0.1.0-cluster"), &cluster.dir);
    for id in [1, 3] {
        cluster.start(id);
    }
    for id in [1, 3] {
        until("the server has all data", || cluster.dump(id).filter(|dump| dump.ends_with(&format!(": {DATA}"))));
        assert!(cluster.dump(id).expect("it runs").contains("voters S1,S3,S4, applied"), "S{id}");
    }
    cluster.start(2);
    let before = "Grüße 🎉=naïve = “ü”, 雪 color=green debt=-9223372036854775808 empty= visits=9007199254740993";
    until("the removed server has its data", || cluster.dump(2).filter(|dump| dump.ends_with(before)));
    // The members know an old address of S4.
    cluster.start(4);
    let address = cluster.address(4).to_string();
    let same = |voters: &str| format!("The voters are {voters}. All servers have the same data.");
    assert_eq!(cluster.say(&["add", "4", &address]), same("S1, S3, S4"));
    wait_for_conversion(&cluster, [1, 3, 4]);
    assert!(cluster.dump(4).expect("it runs").ends_with(DATA));

    assert!(cluster.say(&["rotate", "4"]).contains("4 has a new key"));
    for (words, answer) in [
        (&["put", "color", "blue"][..], "ok"),
        (&["get", "color"], "blue"),
        (&["incr", "visits"], "9007199254740995"),
        (&["incr", "visits", "5"], "9007199254741000"),
        (&["prioritize", "3", "10"], "ok"),
        (&["limit-sessions", "400"], "ok"),
        (&["remove", "4"], &same("S1, S3")),
        (&["replace", "1", "4", &address], &same("S3, S4")),
        (&["compare"], &same("S3, S4")),
    ] {
        assert_eq!(cluster.say(words), answer, "{words:?}");
    }
    // Both commands measure how fast the servers write.
    assert!(cluster.say(&["load", "1", "1"]).contains("ms"));
    assert_eq!(cluster.say(&["bench", "1"]).lines().count(), 4);
    for id in 1..=4 {
        cluster.kill(id);
    }
    assert!(cluster.say(&["recover", "3"]).starts_with("S3 keeps all entries up to"));
    cluster.number = 1;
    cluster.start(3);
    assert_eq!(cluster.say(&["get", "Grüße 🎉"]), "naïve = “ü”, 雪");
}

/// S3 was killed between a new log and its snapshot.
#[test]
fn a_folder_of_the_second_release_opens_whole() {
    let data = |after: &str| {
        format!(": Grüße 🎉=naïve = “ü”, 雪 {after}count=3 debt=-9223372036854775808 empty= visits=9007199254740993")
    };
    let mut cluster = Cluster::new(&program("cluster"), "released-second", 1_000);
    let unpack = |cluster: &Cluster| {
        fs::remove_dir_all(&cluster.dir).expect("the earlier files");
        copy(&sample("data/server-folders/0.1.1-cluster"), &cluster.dir);
    };
    unpack(&cluster);
    // This release accepts host names.
    cluster.detours = (1..=3).map(|id| (id, format!("localhost:{}", cluster.address(id).port()))).collect();
    cluster.start_all();
    for id in 1..=3 {
        let all = data("after=the snapshot ");
        until("the server has all data", || cluster.dump(id).filter(|dump| dump.ends_with(&all)));
    }
    wait_for_conversion(&cluster, [1, 2, 3]);
    let mut shell = cluster.shell();
    assert_eq!([shell.say("incr count"), shell.say("get count")], ["4", "4"]);
    shell.close();
    cluster.kill_all();

    // Alone, S3 cannot get its data from the others.
    unpack(&cluster);
    assert!(cluster.say(&["recover", "3"]).starts_with("S3 keeps all entries up to 25 (term 1)"));
    cluster.number = 1;
    cluster.start(3);
    until("S3 has all its data", || cluster.dump(3).filter(|dump| dump.ends_with(&data(""))));
}

#[test]
fn one_command_still_starts_three_servers() {
    let cluster = Cluster::new(&program("cluster"), "released-start", 1_000);
    let mut servers = cluster.command(&["start"]).stdout(Stdio::null()).spawn().expect("it starts");
    let answer = cluster.say(&["put", "color", "blue"]);
    servers.kill().expect("it is ours");
    servers.wait().expect("it is ours");
    assert_eq!(answer, "ok");
}
