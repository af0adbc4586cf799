//! A rolling upgrade from the last release of the library, with real processes under load.
//!
//! The lock service takes a snapshot only after 10,000 entries, so the test asks for each snapshot. It also asserts that the
//! snapshots arrive, because a follower that catches up from the log would prove nothing about their encoding.

use std::path::{Path, PathBuf};
use std::thread;

use raftarium::Status;
use raftarium_kit::{until, until_ok};

use crate::clients::Clients;
use crate::cluster::Cluster;
use crate::{Judge, PROGRAM, restored};

/// Moves three servers from the last release to this checkout, with two downgrades on the way. The linearizability check of
/// all answers finds each command that was lost or applied twice. The test also asserts that servers of both releases can compare
/// their states, and that no server ever reports a difference.
///
/// Build the program of the last release outside the repository, and name it in `RAFTARIUM_EARLIER_LOCKS`:
///
/// ```text
/// mkdir ../earlier && git archive 45698c5b | tar -x -C ../earlier
/// (cd ../earlier && cargo build --locked -p raftarium-locks)
/// RAFTARIUM_EARLIER_LOCKS=$PWD/../earlier/target/debug/locks cargo test -p raftarium-locks by_hand_an_upgrade -- --ignored --nocapture
/// ```
#[test]
#[ignore = "it needs the program of the last release"]
fn by_hand_an_upgrade_with_crashes_and_downgrades_loses_and_doubles_nothing() {
    let earlier = program_in("RAFTARIUM_EARLIER_LOCKS");
    let (old, new) = (earlier.as_path(), Path::new(PROGRAM));

    let clients = Clients::default();
    let _judge = Judge(&clients);
    let mut operator = Operator { cluster: Cluster::new(old, "upgrade", None), clients: &clients };
    clients.meet(&operator.cluster);

    println!("all servers are old");
    clients.work(1, 200);
    restored(&operator.cluster, 1, new);

    operator.under_load(2, |operator| {
        println!("S1 is new");
        operator.transfer_snapshot(2, 1);
        operator.stop_and_start(1, new);
        operator.exchange_snapshots(1, 2);

        println!("S1 goes back, from a snapshot and a log that the new program wrote");
        operator.take_snapshot(1);
        operator.lead(1);
        operator.kill_and_start(1, old);
        operator.lead(1);

        // The cluster has now seen the new program on each server, but never on all servers at once.
        println!("S2 and S3 are new");
        operator.kill_and_start(2, new);
        operator.stop_and_start(3, new);
        operator.exchange_snapshots(3, 1);
        assert!(!operator.is_upgrading(3), "the last release is accepted, and its data needs no conversion");
    });

    println!("the old program restores a backup of the mixed cluster");
    restored(&operator.cluster, 3, old);

    operator.under_load(3, |operator| {
        println!("S2 and S3 go back");
        operator.take_snapshot(2);
        operator.lead(2);
        operator.kill_and_start(2, old);
        operator.stop_and_start(3, old);
        operator.compare(2);

        println!("all servers are upgraded, each while it leads");
        for id in operator.cluster.ids() {
            operator.lead(id);
            operator.kill_and_start(id, new);
        }
        operator.compare(1);
        operator.exchange_snapshots(1, 2);

        println!("all servers are killed at once");
        operator.cluster.restart_with(|_| ());
        operator.clients.wait_for_answers("a crash of all servers");
        operator.compare(3);
    });

    restored(&operator.cluster, 2, new);
    println!("{} answers", clients.answered());
}

/// Skips a release on one server, and then follows the remedy in its `status`. Build the program of the release before the last
/// one (`c65c9103`) as described above, and name it in `RAFTARIUM_REFUSED_LOCKS`.
#[test]
#[ignore = "it needs the programs of the last two releases"]
fn by_hand_a_skipped_release_is_refused_with_a_remedy_that_works() {
    let (refused, earlier) = (program_in("RAFTARIUM_REFUSED_LOCKS"), program_in("RAFTARIUM_EARLIER_LOCKS"));
    let new = Path::new(PROGRAM);

    let clients = Clients::default();
    let _judge = Judge(&clients);
    let mut operator = Operator { cluster: Cluster::new(&refused, "skipped", None), clients: &clients };
    clients.meet(&operator.cluster);

    operator.under_load(1, |operator| {
        operator.lead(2);
        operator.cluster.stop(1);
        operator.cluster.start_with(1, new);
        let problem = until_ok("S1 refuses the leader", || {
            let status = operator.cluster.status(1)?;
            let problem = status.problems.iter().find(|problem| problem.kind == "upgrade" && problem.server == 2);
            problem.cloned().ok_or_else(|| status.to_string())
        });
        println!("{}", problem.text);
        operator.clients.wait_for_answers("the refusal");

        operator.stop_and_start(1, &refused);
        for program in [earlier.as_path(), new] {
            operator.cluster.ids().into_iter().for_each(|id| operator.stop_and_start(id, program));
        }
        operator.compare(1);
    });
    println!("{} answers", clients.answered());
}

fn program_in(variable: &str) -> PathBuf {
    std::env::var_os(variable).unwrap_or_else(|| panic!("{variable} must name a program")).into()
}

/// Operates a cluster. Each step waits until the clients get answers again.
struct Operator<'a> {
    cluster: Cluster,
    clients: &'a Clients,
}

impl Operator<'_> {
    /// Runs `steps` while the clients work, and then checks all answers so far against the final locks.
    fn under_load(&mut self, seed: u64, steps: impl FnOnce(&mut Self)) {
        let clients = self.clients;
        thread::scope(|scope| {
            let _end = clients.start(seed, scope);
            steps(self);
        });

        clients.list();
        assert!(clients.violations().is_empty(), "there are violations");
    }

    /// Stops a server with SIGTERM, and starts it with `program`.
    fn stop_and_start(&mut self, id: u64, program: &Path) {
        self.cluster.stop(id);
        self.cluster.start_with(id, program);
        self.catch_up(id);
    }

    /// Kills a server with SIGKILL, and starts it with `program`.
    fn kill_and_start(&mut self, id: u64, program: &Path) {
        self.cluster.kill(id);
        self.cluster.start_with(id, program);
        self.catch_up(id);
    }

    /// Whether a server reports an unfinished upgrade, or a refused release.
    fn is_upgrading(&self, id: u64) -> bool {
        let status = until_ok(&format!("S{id} answers"), || self.cluster.status(id));
        status.problems.iter().any(|problem| problem.kind == "upgrade")
    }

    /// Lets two servers send each other a snapshot. Each server is killed once as a follower and once as the leader.
    fn exchange_snapshots(&mut self, one: u64, other: u64) {
        self.transfer_snapshot(one, other);
        self.transfer_snapshot(other, one);

        // `compare` also makes the servers send each other the hashes of their regular comparison.
        self.compare(one);
        self.compare(other);
        for id in self.cluster.ids() {
            let status = until_ok(&format!("S{id} answers"), || self.cluster.status(id));
            assert!(status.problems.iter().all(|problem| problem.kind != "differs"), "{status}");
            assert_eq!(status.halted, None, "S{id} has halted");
        }
    }

    /// Makes the server `to` install a snapshot that the server `from` has taken.
    fn transfer_snapshot(&mut self, from: u64, to: u64) {
        // On a busy machine, the third server can win an election and send its log instead.
        until(&format!("S{to} installs the snapshot of S{from}"), || {
            self.cluster.kill(to);
            self.lead(from);
            let snapshot = self.take_snapshot(from);

            // Until its restart, a server can still send the last entries that its snapshot covers.
            self.cluster.kill(from);
            self.cluster.start(from);
            self.lead(from);

            self.cluster.start(to);
            (self.catch_up(to).snapshot == snapshot).then_some(())
        });
    }

    /// Takes a snapshot on a server, and returns the index of its last entry.
    fn take_snapshot(&self, id: u64) -> u64 {
        until_ok(&format!("S{id} takes a snapshot"), || self.cluster.try_run("snapshot", id, &[]));
        until_ok(&format!("S{id} answers"), || self.cluster.status(id)).snapshot
    }

    /// Makes a server the leader.
    fn lead(&mut self, id: u64) {
        until_ok(&format!("S{id} leads"), || {
            self.cluster.check();
            self.cluster.try_run("handover", id, &[&id.to_string()])
        });
        self.clients.wait_for_answers(&format!("a handover to S{id}"));
    }

    /// Waits until a server has applied all commands that were answered before this call, and returns its status.
    fn catch_up(&mut self, id: u64) -> Status {
        let last = until_ok("a server leads", || {
            self.cluster.check();
            let mut all = self.cluster.ids().into_iter().filter_map(|id| self.cluster.status(id).ok());
            all.find(|status| status.leader == Some(status.id)).map(|status| status.last).ok_or("none does")
        });

        let status = until_ok(&format!("S{id} catches up"), || {
            self.cluster.check();
            let status = self.cluster.status(id)?;
            assert_eq!(status.halted, None, "S{id} has halted");
            if status.applied >= last { Ok(status) } else { Err(status.to_string()) }
        });

        self.clients.wait_for_answers(&format!("the start of S{id}"));
        status
    }

    /// Runs `compare` on a server until all servers have reported the same data.
    fn compare(&self, id: u64) {
        until_ok("all servers report their data", || self.try_compare(id));
    }

    /// Runs `compare` once, which must find no difference. Returns an error if it can't tell, because a server is slow.
    fn try_compare(&self, id: u64) -> Result<(), String> {
        match self.cluster.try_run("compare", id, &[]) {
            Ok(_) => Ok(()),
            Err(error) if error.contains("Cannot tell") => Err(error),
            Err(error) => panic!("{error}"),
        }
    }
}
