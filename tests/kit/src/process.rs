//! Child processes that end with their test.

use std::io::{BufReader, Read};
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, ExitStatus, Output, Stdio};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::system::send_signal;
use crate::wait::{LIMIT, poll, until};

/// Runs a program without input until it ends, and returns its output.
#[track_caller]
pub fn output(command: &mut Command) -> Output {
    Process::spawn(command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped())).output()
}

/// A child process that is killed on drop. On Unix with `sh`, it also ends if the test program is killed.
#[derive(Debug)]
pub struct Process {
    name: String,
    child: Child,
    /// A shell that kills the child when the shell's input closes, which happens when this program dies.
    watchdog: Option<Child>,
    /// After its end, the id of the child may belong to another process.
    has_ended: bool,
}

impl Process {
    /// Starts a program.
    #[track_caller]
    pub fn spawn(command: &mut Command) -> Self {
        let name = format!("{command:?}");
        let child = command.spawn().unwrap_or_else(|error| panic!("{name} does not start: {error}"));
        let mut process = Self { name, child, watchdog: None, has_ended: false };
        if cfg!(unix) {
            let mut shell = Command::new("sh");
            // Ctrl-C reaches the whole process group, and the child may survive it.
            let script = "trap '' INT TERM HUP; read -r line; kill -s KILL \"$0\"";
            shell.args(["-c", script, &process.id().to_string()]);
            shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
            process.watchdog = shell.spawn().ok();
        }
        process
    }

    /// Returns the id of the process.
    #[must_use]
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    /// Takes the standard input, which must be piped.
    pub fn stdin(&mut self) -> ChildStdin {
        self.child.stdin.take().expect("the input is piped")
    }

    /// Takes the standard output, which must be piped.
    pub fn stdout(&mut self) -> BufReader<ChildStdout> {
        BufReader::new(self.child.stdout.take().expect("the output is piped"))
    }

    /// Takes the error output, which must be piped.
    pub fn stderr(&mut self) -> BufReader<ChildStderr> {
        BufReader::new(self.child.stderr.take().expect("the error output is piped"))
    }

    /// Sends the signal `INT`, `TERM`, `HUP`, `STOP` or `CONT`. The process must not have been waited for.
    ///
    /// Other systems have no signals, so ask [`on_unix`](crate::on_unix) first.
    #[track_caller]
    pub fn signal(&self, signal: &str) {
        assert!(!self.has_ended, "{} cannot get the signal {signal}", self.name);
        if let Err(error) = send_signal(&self.child, signal) {
            panic!("{} did not get the signal {signal}: {error}", self.name);
        }
    }

    /// Returns the exit status, or `None` if the process still runs.
    pub fn status(&mut self) -> Option<ExitStatus> {
        let status = self.child.try_wait().expect("it is our child");
        if status.is_some() {
            self.note_end();
        }
        status
    }

    /// Kills the process without warning (SIGKILL), and waits until it is gone. An ended process keeps its status.
    pub fn kill(&mut self) {
        let _ = self.child.kill();
        self.note_end();
        let _ = self.child.wait();
    }

    /// Closes a piped input, and waits until the process ends by itself.
    #[track_caller]
    pub fn wait(&mut self) -> ExitStatus {
        self.child.stdin = None;
        until(&format!("{} has ended", self.name), || self.status())
    }

    /// Closes a piped input, waits until the process ends by itself, and returns the piped output that was not taken.
    #[track_caller]
    pub fn output(self) -> Output {
        let name = self.name.clone();
        match self.output_within(LIMIT) {
            Ok(output) => output,
            Err(output) => panic!("after {LIMIT:?}, {name} has not ended: {output:?}"),
        }
    }

    /// Like [`output`](Self::output), but kills the process after `limit`.
    ///
    /// # Errors
    ///
    /// Returns the output so far if the process had to be killed.
    pub fn output_within(mut self, limit: Duration) -> Result<Output, Output> {
        self.child.stdin = None;
        let readers = [read(self.child.stdout.take()), read(self.child.stderr.take())];
        let has_ended = poll(limit, || self.status().ok_or(())).is_ok();
        self.kill();
        let [stdout, stderr] = readers.map(|reader| reader.join().expect("the output is readable"));
        let output = Output { status: self.wait(), stdout, stderr };
        if has_ended { Ok(output) } else { Err(output) }
    }

    fn note_end(&mut self) {
        self.has_ended = true;
        if let Some(mut watchdog) = self.watchdog.take() {
            let _ = watchdog.kill();
            let _ = watchdog.wait();
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Reads a pipe in a thread, because a full pipe would block the child.
fn read(pipe: Option<impl Read + Send + 'static>) -> JoinHandle<Vec<u8>> {
    thread::spawn(move || {
        let mut bytes = Vec::new();
        if let Some(mut pipe) = pipe {
            pipe.read_to_end(&mut bytes).expect("a pipe is readable");
        }
        bytes
    })
}
