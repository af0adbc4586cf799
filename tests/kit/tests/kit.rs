//! The promises of the kit. Some tests start this program again, as a second test program.

use std::collections::BTreeSet;
use std::io::{self, BufRead as _, Read};
use std::net::{SocketAddr, TcpListener};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, thread};

use raftarium_kit::{Folder, Part, Process, Random, free_address, has_shell, output, skip};

const SECOND: &str = "RAFTARIUM_TEST_SECOND";

/// Returns the command that runs one test in a second program, or `None` in that program.
fn second_program(test: &str) -> Option<Command> {
    let mut command = Command::new(env::current_exe().expect("this program"));
    command.args(["--exact", test]).env(SECOND, "1").stdout(Stdio::null()).stderr(Stdio::piped());
    env::var_os(SECOND).is_none().then_some(command)
}

/// Returns a program that prints a line, and then runs for longer than the time limit.
fn sleeper() -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", "echo ready >&2; exec sleep 600"]);
    command
}

/// Waits until every process that can write to a pipe has ended.
fn wait_until_closed(mut pipe: impl Read + Send + 'static) {
    let reader = thread::spawn(move || io::copy(&mut pipe, &mut io::sink()));
    raftarium_kit::wait_for("the pipe is closed", || reader.is_finished());
}

#[test]
fn a_child_ends_when_it_is_dropped() {
    if !has_shell("the end of a dropped child") {
        return;
    }

    let mut child = Process::spawn(sleeper().stderr(Stdio::piped()));
    let pipe = child.stderr();
    assert_eq!(child.status(), None);
    drop(child);
    wait_until_closed(pipe);
}

#[test]
fn a_child_ends_when_its_test_program_is_killed() {
    if !has_shell("the end of a child with its test program") {
        return;
    }

    let Some(mut command) = second_program("a_child_ends_when_its_test_program_is_killed") else {
        let mut child = Process::spawn(&mut sleeper());
        skip("the rest", "the child has started");
        child.wait();
        return;
    };
    let mut program = Process::spawn(&mut command);
    let mut pipe = program.stderr();
    assert!((&mut pipe).lines().any(|line| line.expect("text") == "skipped: the rest, because the child has started"));
    program.kill();
    wait_until_closed(pipe);
}

#[test]
fn long_output_is_read_whole_and_a_hanging_child_is_killed() {
    if !has_shell("the output of a child") {
        return;
    }

    let long =
        output(Command::new("sh").args(["-c", "head -c 300000 /dev/zero; head -c 200000 /dev/zero >&2; exit 3"]));
    assert_eq!((long.status.code(), long.stdout.len(), long.stderr.len()), (Some(3), 300_000, 200_000));
    let hanging = Process::spawn(sleeper().stderr(Stdio::piped())).output_within(Duration::from_millis(10));
    assert_eq!(hanging.expect_err("it does not end").status.code(), None);
}

#[test]
fn programs_that_run_at_once_get_different_addresses() {
    let own: Vec<_> = (0..500).map(|_| free_address()).collect();
    let Some(mut command) = second_program("programs_that_run_at_once_get_different_addresses") else {
        let lines: String = own.iter().map(|address| format!("{address}\n")).collect();
        io::Write::write_all(&mut io::stderr(), lines.as_bytes()).expect("it is open");
        return;
    };
    let text = String::from_utf8(output(&mut command).stderr).expect("text");
    let others = text.lines().map(|line| line.parse::<SocketAddr>().expect("an address"));
    assert_eq!(others.chain(own.iter().copied()).collect::<BTreeSet<_>>().len(), 1_000);
    for address in own {
        TcpListener::bind(address).expect("it is free");
    }
}

#[test]
fn only_a_failing_test_keeps_its_folder() {
    let parent = Folder::new("kit");
    drop(Folder::inside(&parent, "passes"));
    assert_eq!(parent.read_dir().expect("a folder").count(), 0);
    let failure = std::panic::catch_unwind(|| {
        let _folder = Folder::inside(&parent, "fails");
        panic!("on purpose");
    });
    assert!(failure.is_err());
    assert_eq!(parent.read_dir().expect("a folder").count(), 1);
}

#[test]
fn the_two_parts_of_a_test_have_each_case_once() {
    let parts = [Part::Quick, Part::Rest];
    assert_eq!(parts.map(|part| part.range(5..20, 3)), [5..8, 8..20]);
    assert_eq!(parts.map(|part| part.range(5..7, 3)), [5..7, 7..7]);
    assert_eq!(parts.map(|part| Vec::from_iter(part.sample(0..7, 3))), [vec![0, 3, 6], vec![1, 2, 4, 5]]);
}

/// Tests rely on the numbers of particular seeds.
#[test]
fn the_random_numbers_never_change() {
    let mut random = Random::new(0);
    assert_eq!([random.bits(), random.bits()], [0xe220_a839_7b1d_cdaf, 0x6e78_9e6a_a1b9_65f4]);
    let first = |mut random: Random| [(); 3].map(|()| random.below(1_000));
    assert_eq!(first(Random::chained(1)), [566, 368, 693]);
    assert_eq!(first(Random::linear(1)), [774, 153, 196]);
}

#[test]
fn a_named_seed_runs_in_either_part() {
    let Some(mut command) = second_program("a_named_seed_runs_in_either_part") else {
        assert_eq!([Part::Quick, Part::Rest].map(|part| part.seeds(0..10, 2)), [777..778, 777..778]);
        return;
    };

    assert!(output(command.env("RAFTARIUM_SEEDS", "777")).status.success());
}
