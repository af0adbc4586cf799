//! A cluster switches only if all voters have the same state, and can read it back.
//! After a switch, the next version may drop the old behaviour. No server applies the old commands with that version unnoticed.

use std::cell::Cell;
use std::path::Path;

use raftarium::{At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::{crash, line};

/// Version 1 raises the price from 10 to 12. Version 2 no longer knows the old price.
#[derive(Default, Serialize, Deserialize)]
struct Till<const VERSION: u32> {
    sum: u64,
    jams_at_switch: bool,
    /// The state can't be read back while this is true.
    #[serde(skip_deserializing)]
    is_jammed: Cell<bool>,
}

#[derive(Serialize, Deserialize)]
enum Command {
    Sell,
    Jam,
    Unjam,
    /// It stands for a command that jams the state between the check and the switch.
    JamAtSwitch,
}

impl<const VERSION: u32> StateMachine for Till<VERSION> {
    type Command = Command;
    type Answer = ();

    const VERSION: u32 = VERSION;

    fn apply(&mut self, command: Command, at: At) {
        match command {
            Command::Sell if VERSION < 2 && at.version < 1 => self.sum += 10,
            Command::Sell => self.sum += 12,
            Command::Jam => self.is_jammed.set(true),
            Command::Unjam => self.is_jammed.set(false),
            Command::JamAtSwitch => self.jams_at_switch = true,
        }
    }

    fn next_expiry(&self, at: At) -> Option<u64> {
        if self.jams_at_switch && at.version > 0 {
            self.is_jammed.set(true);
        }
        None
    }
}

fn open<const VERSION: u32>(folder: &Path) -> Raft<Till<VERSION>> {
    Raft::options().call_timeout(LIMIT).open(folder).expect("it starts")
}

fn sum<const VERSION: u32>(server: &Raft<Till<VERSION>>) -> u64 {
    server.read(|till, _| till.sum).wait().expect("it serves")
}

/// Sells three times with version 0, applies `last`, and upgrades the only server to version 1.
fn switched(folder: &Folder, last: Option<Command>) -> Raft<Till<1>> {
    raftarium::create(folder.join("1"), &line(folder, 1)).expect("a new server");
    let old = open::<0>(&folder.join("1"));
    for command in [Command::Sell, Command::Sell, Command::Sell].into_iter().chain(last) {
        old.apply(command).wait().expect("an answer");
    }
    crash(&old, &folder.join("1"));

    let new = open::<1>(&folder.join("1"));
    wait_for("the cluster switches", || new.status().wait().expect("it runs").version == 1);
    new
}

/// Starts two servers with version 0. S1 leads.
fn pair(folder: &Folder) -> [Raft<Till<0>>; 2] {
    let lines = [1, 2].map(|id| line(folder, id)).join("\n");
    let servers = ["1", "2"].map(|name| {
        raftarium::create(folder.join(name), &lines).expect("a new server");
        open(&folder.join(name))
    });
    servers[0].hand_over(Some(1)).wait().expect("both run");
    servers
}

/// Ends all servers without a snapshot, and starts them with another version.
fn restart<M: StateMachine, N: StateMachine>(folder: &Folder, servers: [Raft<M>; 2]) -> [Raft<N>; 2] {
    servers.iter().for_each(|server| crash(server, &folder.join(server.id().to_string())));
    ["1", "2"].map(|name| Raft::options().call_timeout(LIMIT).open(folder.join(name)).expect("it starts"))
}

/// Waits until `status` on one of the servers has these words in a problem `upgrade`.
fn wait_for_obstacle<M: StateMachine>(servers: &[Raft<M>], words: &str) {
    until(&format!("`status` says that {words}"), || {
        let statuses = Vec::from_iter(servers.iter().map(|server| server.status().wait().expect("it runs")));
        assert!(statuses.iter().all(|status| status.version == 0), "the cluster has switched");
        let mut problems = statuses.into_iter().flat_map(|status| status.problems);
        problems.find(|problem| problem.kind == "upgrade" && problem.text.contains(words))
    });
}

#[test]
fn the_switch_waits_until_the_state_can_be_read_back() {
    let folder = Folder::new("switch");
    let old = pair(&folder);
    old[0].apply(Command::Jam).wait().expect("an answer");

    let new = restart::<_, Till<1>>(&folder, old);
    wait_for_obstacle(&new, "`.is_jammed`");

    new[0].apply(Command::Unjam).wait().expect("an answer");
    wait_for("the cluster switches", || new[0].status().wait().expect("it runs").version == 1);
}

#[test]
fn voters_with_different_states_do_not_switch_and_the_old_program_can_return() {
    /// A version 1 that has forgotten its `if at.version`.
    #[derive(Default, Serialize, Deserialize)]
    struct Forgetful(Till<2>);
    impl StateMachine for Forgetful {
        type Command = Command;
        type Answer = ();

        const VERSION: u32 = 1;

        fn apply(&mut self, command: Command, at: At) {
            self.0.apply(command, at);
        }
    }

    let folder = Folder::new("switch");
    let old = pair(&folder);
    old[0].apply(Command::Sell).wait().expect("an answer");
    old[0].snapshot().wait().expect("a snapshot");

    let new = restart::<_, Forgetful>(&folder, old);
    wait_for_obstacle(&new, "S1 and S2 have different data");

    assert_eq!(restart::<_, Till<0>>(&folder, new).each_ref().map(sum), [10, 10]);
}

#[test]
fn a_stop_right_after_the_switch_leaves_a_snapshot_for_the_next_version() {
    let folder = Folder::new("switch");
    switched(&folder, None).stop().wait().expect("it stops");
    assert_eq!(sum(&open::<2>(&folder.join("1"))), 30);
}

#[test]
fn a_server_that_joins_after_the_switch_gets_the_snapshot_instead_of_the_old_commands() {
    let folder = Folder::new("switch");
    let leader = switched(&folder, None);
    wait_for("the leader has its snapshot", || leader.status().wait().expect("it runs").snapshot > 0);

    line(&folder, 2);
    raftarium::join(folder.join("2"), &leader.servers().wait().expect("it runs")).expect("a new server");
    let learner = open::<2>(&folder.join("2"));
    leader.add_learner(2, learner.me().clone()).wait().expect("it runs");
    assert_eq!(sum(&learner), 30);
}

#[test]
fn a_server_without_a_snapshot_since_the_switch_halts_with_the_next_version() {
    let folder = Folder::new("switch");
    let server = switched(&folder, Some(Command::JamAtSwitch));
    let backup = server.backup().wait().expect("the log has all commands");
    server.stop().wait().expect("it stops");

    let late = open::<2>(&folder.join("1"));
    let refusal = late.read(|till, _| till.sum).wait().expect_err("it would have 36").to_string();
    assert!(refusal.contains("Install version 1 first"), "{refusal}");
    late.stop().wait().expect("it stops");
    assert_eq!(sum(&open::<1>(&folder.join("1"))), 30);

    let refusal =
        raftarium::restore::<Till<2>>(folder.join("3"), &line(&folder, 3), &backup).expect_err("it would have 36");
    assert!(refusal.to_string().contains("Restore it with version 1"), "{refusal}");
}

#[test]
fn a_rebuild_is_refused_while_the_leader_can_take_no_snapshot() {
    let folder = Folder::new("switch");
    let leader = switched(&folder, Some(Command::JamAtSwitch));
    line(&folder, 2);
    raftarium::join(folder.join("2"), &leader.servers().wait().expect("it runs")).expect("a new server");
    let learner = open::<2>(&folder.join("2"));
    leader.add_learner(2, learner.me().clone()).wait().expect("it runs");
    wait_for("the learner halts at the switch", || learner.status().wait().expect("it runs").halted.is_some());

    let refusal = learner.rebuild().wait();
    assert!(matches!(&refusal, Err(Error::Refused(why)) if why.contains("the leader is not healthy")), "{refusal:?}");
}

#[test]
fn a_program_that_skips_a_version_halts_at_a_command_until_the_next_version_has_run() {
    let folder = Folder::new("gap");
    let old = pair(&folder);
    old[0].apply(Command::Sell).wait().expect("an answer");
    assert_eq!(old.each_ref().map(sum), [10, 10]);

    let skipping = restart::<_, Till<2>>(&folder, old);
    for server in &skipping {
        let refusal = server.read(|till, _| till.sum).wait().expect_err("it would have 12").to_string();
        assert!(refusal.contains("Install version 1 first") && refusal.contains("the `VERSION` 1"), "{refusal}");
    }

    let next = restart::<_, Till<1>>(&folder, skipping);
    for server in &next {
        wait_for("`status` shows no problem", || {
            server.status().wait().is_ok_and(|status| status.version == 1 && status.problems.is_empty())
        });
    }
    assert_eq!(restart::<_, Till<2>>(&folder, next).each_ref().map(sum), [10, 10]);
}

#[test]
fn a_command_at_a_halted_leader_fails_with_the_reason_and_does_not_fill_the_log() {
    let folder = Folder::new("gap");
    raftarium::create(folder.join("1"), &line(&folder, 1)).expect("a new server");
    let old = open::<0>(&folder.join("1"));
    old.apply(Command::Sell).wait().expect("an answer");
    crash(&old, &folder.join("1"));

    let halted = open::<2>(&folder.join("1"));
    let last = || halted.status().wait().expect("it runs").last;
    halted.read(|_, _| ()).wait().expect_err("it halts at the old command");
    let before = last();

    let failure = halted.apply(Command::Sell).wait().expect_err("it applies nothing").to_string();
    assert!(failure.contains("Install version 1 first") && last() < before + 10, "{failure}, after entry {}", last());
}

#[test]
fn a_server_that_skips_a_version_halts_alone_even_if_it_leads() {
    for leader in [1, 2] {
        let folder = Folder::new("gap");
        let lines = [1, 2].map(|id| line(&folder, id)).join("\n");
        ["1", "2"].iter().for_each(|name| raftarium::create(folder.join(name), &lines).expect("a new server"));
        let (old, new) = (open::<0>(&folder.join("1")), open::<2>(&folder.join("2")));
        old.hand_over(Some(1)).wait().expect("both run");
        old.open_session().wait().expect("the cluster begins with version 0");
        old.hand_over(Some(leader)).wait().expect("both run");

        old.apply(Command::Sell).wait().expect("an answer");
        let halt = until("the new program halts", || new.status().wait().expect("it runs").halted);
        assert!(halt.contains("Install version 1 first"), "{halt}");
        assert_eq!(sum(&old), 10);
    }
}

#[test]
fn a_later_version_restores_an_old_state_and_its_commands_wait_for_the_activation() {
    let folder = Folder::new("gap");
    let old = pair(&folder);
    old[0].apply(Command::Sell).wait().expect("an answer");
    let backup = old[0].backup().wait().expect("a backup");

    raftarium::restore::<Till<3>>(folder.join("3"), &line(&folder, 3), &backup).expect("`migrate` reads it");
    let restored = open::<3>(&folder.join("3"));
    restored.apply(Command::Sell).wait().expect("an answer");
    assert_eq!(restored.read(|till, at| (till.sum, at.version)).wait(), Ok((22, 3)));
}

#[test]
fn a_new_cluster_begins_with_any_version_and_replays_its_commands() {
    let folder = Folder::new("gap");
    let lines = [1, 2, 3].map(|id| line(&folder, id)).join("\n");
    let servers = ["1", "2"].map(|name| {
        raftarium::create(folder.join(name), &lines).expect("a new server");
        open::<7>(&folder.join(name))
    });
    servers[0].apply(Command::Sell).wait().expect("two of three voters run");

    assert_eq!(restart::<_, Till<7>>(&folder, servers).each_ref().map(sum), [12, 12]);
}

#[test]
fn both_versions_restore_a_backup_from_before_the_switch() {
    let folder = Folder::new("switch");
    let lines = [1, 2].map(|id| line(&folder, id)).join("\n");
    ["1", "2"].iter().for_each(|name| raftarium::create(folder.join(name), &lines).expect("a new server"));
    let (old, new) = (open::<0>(&folder.join("1")), open::<1>(&folder.join("2")));
    old.hand_over(Some(1)).wait().expect("both run");
    old.apply(Command::Sell).wait().expect("an answer");
    old.apply(Command::Sell).wait().expect("an answer");
    let backup = new.backup().wait().expect("an upgraded server makes backups");

    raftarium::restore::<Till<0>>(folder.join("3"), &line(&folder, 3), &backup).expect("the earlier program reads it");
    raftarium::restore::<Till<1>>(folder.join("4"), &line(&folder, 4), &backup).expect("the new program reads it");
    assert_eq!((sum(&open::<0>(&folder.join("3"))), sum(&open::<1>(&folder.join("4")))), (20, 20));
    assert!(raftarium::restore::<Till<2>>(folder.join("5"), &line(&folder, 5), &backup).is_err(), "it would have 24");
}
