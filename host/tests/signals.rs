//! SIGTERM and Ctrl-C stop a service gracefully, and also reach the handlers that it has set before `start`.

#[cfg(unix)]
fn main() -> raftarium::Result<()> {
    if std::env::args().nth(1).as_deref() == Some("serve") {
        return unix::serve();
    }
    ["INT", "TERM"].into_iter().try_for_each(unix::stop_with)
}

#[cfg(not(unix))]
fn main() {}

#[cfg(unix)]
mod unix {
    use std::process::Command;
    use std::{env, fs};

    use raftarium::{At, Raft, Result, StateMachine};
    use raftarium_kit::{Folder, Process, free_address, wait_for};
    use serde::{Deserialize, Serialize};
    use signal_hook::consts::{SIGINT, SIGTERM};
    use signal_hook::iterator::Signals;

    #[derive(Default, Serialize, Deserialize)]
    struct Counter(u64);

    impl StateMachine for Counter {
        type Command = ();
        type Answer = ();

        fn apply(&mut self, (): (), _: At) {
            self.0 += 1;
        }
    }

    /// Runs the service, which leaves the file `ready` after its first command, and `handled` after a signal.
    pub(super) fn serve() -> Result<()> {
        let mut signals = Signals::new([SIGINT, SIGTERM])?;
        let raft = raftarium::start::<Counter>()?.ok_or("`serve` starts a server")?;
        let delay = raft.delay_stop();
        raft.apply(()).wait()?;
        fs::write("ready", "")?;

        signals.forever().next();
        fs::write("handled", "")?;
        drop(delay);
        Ok(raft.ended()?)
    }

    pub(super) fn stop_with(signal: &str) -> Result<()> {
        let folder = Folder::new("signals");
        let data = folder.join("data");
        raftarium::create(&data, &raftarium::key(&data, 1, free_address().into(), "")?)?;
        let mut service =
            Process::spawn(Command::new(env::current_exe()?).args(["serve", "data"]).current_dir(&folder));
        wait_for("the service is ready", || folder.join("ready").exists());

        service.signal(signal);

        assert!(service.wait().success(), "SIG{signal}");
        assert!(folder.join("handled").exists(), "the service's own handler has missed SIG{signal}");
        let next = Raft::<Counter>::open(&data)?;
        assert!(next.status().wait()?.snapshot > 0, "the stop after SIG{signal} has taken no snapshot");
        Ok(next.stop().wait()?)
    }
}
