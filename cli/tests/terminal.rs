//! The program in a terminal: colours, Ctrl-C, and the Tab key.

use std::fs::File;
use std::io::Read as _;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};

use raftarium_kit::{Folder, Process, wait_for};
use rustix::fs::{Mode, OFlags};
use rustix::pty::{self, OpenptFlags};

use crate::program::{Ended, command, here, raftarium};

/// The screen of a pseudo-terminal.
struct Screen {
    bytes: Arc<Mutex<Vec<u8>>>,
    reader: JoinHandle<()>,
}

impl Screen {
    /// Returns a screen, and the terminal that writes to it.
    fn open() -> (Self, File) {
        let screen = pty::openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).expect("a pseudo-terminal");
        pty::grantpt(&screen).and_then(|()| pty::unlockpt(&screen)).expect("it is ours");
        let name = pty::ptsname(&screen, []).expect("it has a name");
        let terminal = rustix::fs::open(name, OFlags::RDWR | OFlags::NOCTTY | OFlags::CLOEXEC, Mode::empty());
        let (mut screen, bytes) = (File::from(screen), Arc::<Mutex<Vec<u8>>>::default());
        let shown = Arc::clone(&bytes);
        let reader = thread::spawn(move || {
            let mut piece = [0; 4_096];
            while let Ok(count @ 1..) = screen.read(&mut piece) {
                shown.lock().expect("no thread panics").extend(&piece[..count]);
            }
        });
        (Self { bytes, reader }, terminal.expect("it opens").into())
    }

    fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes.lock().expect("no thread panics")).into_owned()
    }

    /// Returns all positions that progress bars have shown: the 3 of "3 of 100".
    fn positions(&self) -> Vec<u64> {
        let text = self.text();
        let words: Vec<&str> = text.split(' ').collect();
        words.windows(2).filter(|pair| pair[1] == "of").filter_map(|pair| pair[0].parse().ok()).collect()
    }
}

/// Returns everything that the program prints to a terminal.
fn shown(arguments: &[&str], variables: &[(&str, &str)]) -> String {
    let (screen, terminal) = Screen::open();
    let mut command = command(here(), arguments);
    command.env("TERM", "xterm").envs(variables.iter().copied());
    Process::spawn(command.stdout(terminal.try_clone().expect("a second handle")).stderr(terminal)).wait();
    drop(command);
    wait_for("the terminal is closed", || screen.reader.is_finished());
    screen.text()
}

#[test]
fn help_and_errors_have_colours_only_in_a_terminal_that_wants_them() {
    for arguments in [&[][..], &["--help"], &["help"], &["fuzz", "--help"], &["fuz"], &["run", "missing.json"]] {
        let coloured = shown(arguments, &[]);
        assert!(coloured.contains("\u{1b}[32m") || coloured.contains("\u{1b}[31m"), "{arguments:?}: {coloured:?}");
        let piped = raftarium(here(), arguments).text();
        for plain in [shown(arguments, &[("NO_COLOR", "1")]), shown(arguments, &[("TERM", "dumb")]), piped] {
            assert!(plain.contains("raftarium") && !plain.contains('\u{1b}'), "{arguments:?}: {plain:?}");
        }
    }
}

#[test]
fn arguments_cannot_control_the_terminal() {
    let clear = "\u{1b}[2J";
    for arguments in [&[clear][..], &["help", clear], &["fuzz", clear], &["fuzz", "--time", clear], &["run", clear]] {
        let text = shown(arguments, &[]);
        assert!(text.contains("\\u{1b}[2J") && !text.contains(clear), "{arguments:?}: {text:?}");
    }
}

#[test]
fn a_command_says_that_it_waits_for_the_keyboard_and_one_ctrl_c_ends_it() {
    // A command without a handler inherits whether SIGINT is ignored, as it is in the background jobs of a script.
    for (name, signal) in [("explain", "INT"), ("advise", "TERM"), ("attack", "TERM"), ("replay", "TERM")] {
        let (screen, terminal) = Screen::open();
        let keyboard = terminal.try_clone().expect("a second handle");
        let mut process = Process::spawn(command(here(), &[name, "-"]).stdin(keyboard).stderr(terminal));
        wait_for("the program says that it waits", || screen.text().contains("Waiting for input"));

        process.signal(signal);

        assert!(matches!(process.wait().code(), None | Some(130)), "{name}");
    }
}

/// Presses Ctrl-C as soon as the positions of the progress bars show some work.
fn interrupted(arguments: &[&str], has_worked: fn(&[u64]) -> bool) -> Ended {
    signalled("INT", arguments, has_worked)
}

fn signalled(signal: &str, arguments: &[&str], has_worked: fn(&[u64]) -> bool) -> Ended {
    let (folder, (screen, terminal)) = (Folder::new("interrupt"), Screen::open());
    let process =
        Process::spawn(command(&folder, arguments).env("TERM", "xterm").stdout(Stdio::piped()).stderr(terminal));
    wait_for("the progress bar shows some work", || has_worked(&screen.positions()));
    process.signal(signal);
    Ended { stderr: screen.text(), ..Ended::new(process.output()) }
}

fn has_moved(positions: &[u64]) -> bool {
    positions.iter().any(|position| *position > 0)
}

#[test]
fn ctrl_c_stops_fuzz_and_prints_the_summary() {
    for signal in ["INT", "TERM", "HUP"] {
        let output = signalled(signal, &["fuzz", "--json", "--seeds", "0..100000000", "--time", "1s"], has_moved);
        let summary = output.objects().pop().expect("a summary");
        assert_eq!((output.code, &summary["interrupted"]), (Some(130), &true.into()));
        let done = summary["done"].as_u64().expect("a count");
        assert!((1..100_000_000).contains(&done), "{done}");
    }
}

#[test]
#[ignore = "slow"]
fn ctrl_c_keeps_the_results_so_far() {
    let bench =
        interrupted(&["bench", "elections", "--timeout", "1s..2s", "--crashes", "1000000", "--json"], has_moved);
    let plan = ["rehearse", "--voters", "1,2,3", "--want", "1,2,4", "--runs", "1000000", "--json"];
    // `when` has a progress bar for each moment, and keeps only complete moments.
    let has_restarted = |positions: &[u64]| !positions.is_sorted();
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/scenarios/16-half-broken-switch-plain.json");
    let when = |tries| interrupted(&["when", scenario, "--tries", tries, "--json"], has_restarted);
    // A fast machine can finish before the signal arrives, and then gets more work.
    let when = ["100", "1000", "10000"].into_iter().map(when).find(|output| output.stdout.contains("\"interrupted\""));
    let when = when.expect("`when` reports the interruption");
    for (output, field) in [(bench, "times_us"), (interrupted(&plan, has_moved), "steps"), (when, "odds")] {
        let result = output.objects().into_iter().next().unwrap_or_else(|| panic!("{field}: {}", output.stderr));
        assert!(result[field].as_array().is_some_and(|values| !values.is_empty()), "{field}: {result}");
        assert_eq!(result["interrupted"], true);
        assert!(matches!(output.code, Some(1 | 130)), "{field}: {:?}", output.code);
    }
}

#[test]
fn bash_completes_commands_options_and_values() {
    if Command::new("bash").arg("--version").output().is_err() {
        return raftarium_kit::skip("the completions for bash", "bash is not installed");
    }
    // bash calls the registered function with the program, the current word and the word before it.
    let script = r#"eval "$("$0" completions bash)"
        function=$(complete -p raftarium | sed 's/.*-F \([^ ]*\).*/\1/')
        COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
        "$function" raftarium "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
        echo "${COMPREPLY[@]}""#;
    for (line, offered) in [
        ("raftarium re", "rehearse replay"),
        ("raftarium help sh", "shrink"),
        ("raftarium fuzz --st", "--stop-after"),
        ("raftarium fuzz --profile sl", "slow-disks"),
        ("raftarium fuzz --mistake vote", "vote-before-durable"),
        ("raftarium advise --for ", "etcd consul nomad vault"),
        ("raftarium bench el", "elections"),
    ] {
        let mut bash = Command::new("bash");
        let output = Ended::of(bash.args(["-c", script, env!("CARGO_BIN_EXE_raftarium")]).args(line.split(' ')));
        assert_eq!(output.stdout.trim(), offered, "{line}: {}", output.stderr);
    }
}
