//! Runs installations and builds at the same time, and tells the waiting user how far they are.
//!
//! The jobs themselves print little, because their lines would mix, and push the advice off the screen.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use crate::error::Result;
use crate::say;

/// The time between two reports of the progress.
const REPORT_EVERY: Duration = Duration::from_secs(60);

/// An installation or a build.
pub(crate) struct Job<'a> {
    /// Its result, such as "trunk 0.22.1".
    pub(crate) name: String,
    /// Its usual duration on two slow cores. Jobs that share these cores end after the sum of their minutes.
    pub(crate) minutes: u8,
    /// A sentence that each report repeats, or nothing.
    pub(crate) advice: &'static str,
    pub(crate) work: Box<dyn FnOnce() -> Result<()> + Send + 'a>,
}

/// Runs all `jobs` to their end, also after a failure, so that a second attempt needn't repeat the others.
///
/// # Errors
///
/// The error of the job that has failed first.
pub(super) fn run(jobs: Vec<Job<'_>>) -> Result<()> {
    let start = Instant::now();
    let minutes = jobs.iter().map(|job| job.minutes).sum();
    let advice = Vec::from_iter(jobs.iter().map(|job| job.advice).filter(|advice| !advice.is_empty())).join(" ");
    let mut running = Vec::from_iter(jobs.iter().map(|job| job.name.clone()));
    say::note(report(&running, Duration::ZERO, minutes, &advice));

    thread::scope(|scope| {
        let (sender, results) = mpsc::channel();
        for Job { name, work, .. } in jobs {
            let sender = sender.clone();
            scope.spawn(move || _ = sender.send((name, work())));
        }
        drop(sender);

        let mut outcome = Ok(());
        loop {
            match results.recv_timeout(REPORT_EVERY) {
                Ok((name, result)) => {
                    running.retain(|other| *other != name);
                    match &result {
                        Ok(()) => say::note(format_args!("finished {name} after {}", say::duration(start.elapsed()))),
                        // The caller reports the error too, but that can be minutes later.
                        Err(error) if !running.is_empty() => say::error(error),
                        Err(_) => {}
                    }
                    outcome = outcome.and(result);
                }
                Err(RecvTimeoutError::Timeout) => say::note(report(&running, start.elapsed(), minutes, &advice)),
                Err(RecvTimeoutError::Disconnected) => return outcome,
            }
        }
    })
}

/// Returns a line that names the `running` jobs, and compares the `elapsed` time with the usual `minutes` of all jobs.
fn report(running: &[String], elapsed: Duration, minutes: u8, advice: &str) -> String {
    let time = match (elapsed.as_secs() / 60, minutes) {
        (_, 0) => "This usually takes a few seconds".to_owned(),
        (0, _) => format!("This is needed once, and takes about {minutes} minutes on two slow cores"),
        (passed, _) => format!("{passed} of about {minutes} minutes have passed"),
    };
    format!("preparing {}. {time}. {advice}", running.join(", ")).trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::Error;

    fn job<'a>(name: &str, work: impl FnOnce() -> Result<()> + Send + 'a) -> Job<'a> {
        Job { name: name.to_owned(), minutes: 1, advice: "", work: Box::new(work) }
    }

    #[test]
    fn jobs_run_at_the_same_time_and_go_on_after_a_failure() {
        let (sender, signal) = mpsc::channel();
        let mut has_ended = false;
        let ended = &mut has_ended;

        let waits_for_the_other = move || {
            *ended = signal.recv().is_ok();
            Ok(())
        };
        let fails = move || {
            sender.send(()).unwrap();
            Err(Error::Steps(7))
        };
        let outcome = run(vec![job("first", waits_for_the_other), job("second", fails)]);

        assert!(matches!(outcome, Err(Error::Steps(7))));
        assert!(has_ended);
    }

    #[test]
    fn each_report_has_the_running_jobs_the_whole_time_and_the_advice() {
        let running = ["trunk".to_owned(), "the site".to_owned()];
        for seconds in [0, 200] {
            let line = report(&running, Duration::from_secs(seconds), 18, "Read on.");
            assert!(
                ["trunk, the site", "about 18 minutes", "Read on."].iter().all(|part| line.contains(part)),
                "{line}"
            );
        }
    }
}
