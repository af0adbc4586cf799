//! The swarm catches every mistake that a server can make on purpose. For each one, `static/mistakes` has a small run
//! that shows it.
//!
//! `static/mistakes/catalogue.json` has the schedule, the public reports and the results of the hunts for each mistake.
//! `cargo xtask generate` generates the tables of `docs/reference/museum.md` and
//! `tests/MISTAKES.md` from it. Before that, it hunts each mistake whose entry lacks the field `hunted`, and writes its run.
//! Hunting all mistakes takes some minutes with `--release`.
#![allow(
    clippy::disallowed_types,
    reason = "how long a hunt takes is measured with the machine's clock, and only told"
)]

mod catalogue;

use std::fs;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, Once};
use std::thread;
use std::time::{Duration, Instant as Clock};

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{Harm, Mistake};
use raftarium_sim::gallery::{Gallery, GalleryMistake};
use raftarium_sim::scenario::{Group, Scenario};
use raftarium_sim::story::violation_after;
use raftarium_sim::swarm::{self, Catch};
use raftarium_sim::{Broken, Finding, Rule, Run, Timeline, Trial, shrink_by};

use self::catalogue::Figures;
use raftarium_tests::in_repository;

/// The duration of the faults in each seed.
const TIME: Duration = Duration::from_secs(10);
/// The maximum number of seeds in a hunt.
const SEEDS_MAX: u64 = 100_000;
/// The number of hunts for each mistake. Each hunt uses other seeds.
const HUNTS: u64 = 5;
/// The time limit for a hunt. After that, the hunt counts as one without a catch.
const HUNT_MAX: Duration = Duration::from_secs(120);
/// The maximum number of tries to shrink a run.
const TRIES: u32 = 1_500;

/// Returns the file name of the run that shows a mistake: `01-commit-earlier-terms.json`.
fn shown_name(mistake: Mistake) -> String {
    format!("{:02}-{}.json", place(mistake) + 1, mistake.name())
}

fn shown_path(mistake: Mistake) -> PathBuf {
    in_repository("static/mistakes").join(shown_name(mistake))
}

/// Returns the position of a mistake in `Mistake::ALL`.
fn place(mistake: Mistake) -> usize {
    Mistake::ALL.iter().position(|&it| it == mistake).expect("all of them are there")
}

/// Returns each mistake with the results of its hunts.
fn figures() -> impl Iterator<Item = (Figures, Mistake)> {
    catalogue::read().into_iter().zip(Mistake::ALL).map(|(entry, mistake)| {
        (entry.hunted.unwrap_or_else(|| panic!("hunt {mistake} with `cargo xtask generate`")), mistake)
    })
}

fn the_listed_seed_of_each_mistake_fails_only_with_that_mistake(part: Part) {
    written();
    for (line, mistake) in part.sample(figures(), 4) {
        let trial = swarm::trial_with(line.seed, mistake, TIME);
        let again = "delete its `hunted` in the catalogue, and run `cargo xtask generate`";
        let found = trial.judge().expect("valid").finding.map(|finding| finding.broken.name());
        assert_eq!(found, Some(line.finds.as_str()), "{mistake}, seed {}; {again}", line.seed);
        let without = trial.without_mistakes().judge().expect("valid").finding;
        assert_eq!(without, None, "seed {} without {mistake}", line.seed);
    }
}
test_in_two_parts!(the_listed_seed_of_each_mistake_fails_only_with_that_mistake);

#[test]
fn the_small_run_of_each_mistake_fails_only_with_that_mistake() {
    written();
    for mistake in Mistake::ALL {
        let path = shown_path(mistake);
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let shown = Scenario::from_json(&text).unwrap_or_else(|error| panic!("{mistake}: {error}"));
        assert_eq!(shown.group, Group::Mistakes, "{mistake}");
        assert!(shown.title.ends_with('.') && shown.look.ends_with('.'), "{mistake}: {}", shown.look);
        assert!(shown.world.mistakes == mistake.into(), "{mistake} and no other");
        shown.play().unwrap_or_else(|failure| panic!("{mistake}: {failure}"));
        let verdict = swarm::judge(&shown.trial().expect("it was played"), mistake).expect("valid");
        let found = verdict.finding.map(|finding| finding.broken);
        assert!(found.is_some(), "{mistake}: with it something is found, and nothing without it");
        assert_eq!(found, shown.violates(), "{mistake}");
    }
    let files = fs::read_dir(in_repository("static/mistakes")).expect("the folder").count();
    assert_eq!(files, Mistake::ALL.len() + 1, "the catalogue, and no other files");
}

#[test]
fn the_list_on_the_page_matches_the_files_and_the_catalogue() {
    written();
    let mistakes = figures().map(|(line, mistake)| {
        let text = fs::read_to_string(shown_path(mistake)).expect("its file");
        let shown = Scenario::from_json(&text).expect("a scenario");
        GalleryMistake { finds: line.finds, ..GalleryMistake::new(shown_name(mistake), &shown, mistake, line.seeds) }
    });
    let list = raftarium_finish::list(&in_repository("static/mistakes")).expect("a list");
    assert_eq!(serde_json::from_str::<Gallery>(&list).expect("a list"), Gallery { mistakes: mistakes.collect() });
}

#[test]
fn generated_tables_match_the_catalogue() {
    written();
    for (path, expected) in catalogue::documents(&catalogue::read()) {
        let text = fs::read_to_string(in_repository(path)).expect("the file exists");
        let line = expected.lines().zip(text.lines()).take_while(|(one, other)| one == other).count() + 1;
        let remedy = "Edit the catalogue, and run `cargo xtask generate`";
        assert!(text == expected, "{path}:{line} differs from static/mistakes/catalogue.json. {remedy}");
    }
}

#[test]
fn each_report_has_a_secure_address() {
    written();
    for report in catalogue::read().iter().flat_map(|entry| &entry.reports) {
        assert!(report.url.starts_with("https://"), "{}", report.url);
    }
}

/// Updates the catalogue, its tables and the runs if `RAFTARIUM_UPDATE` is set.
fn written() {
    static ONCE: Once = Once::new();
    if raftarium_kit::should_update() {
        ONCE.call_once(write);
    }
}

/// The results of all hunts for a mistake.
struct Hunted {
    mistake: Mistake,
    catches: Vec<(Catch, Duration)>,
}

/// Writes the tables, and hunts the mistakes that have no results. Saves the catalogue after each mistake.
fn write() {
    let entries = catalogue::read();
    catalogue::write(&entries);

    let wanted: Vec<_> = Mistake::ALL.into_iter().filter(|&mistake| entries[place(mistake)].hunted.is_none()).collect();
    let (next, entries) = (AtomicUsize::new(0), Mutex::new(entries));
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some(&mistake) = wanted.get(next.fetch_add(1, Ordering::SeqCst)) {
                    let hunted = hunt(mistake);
                    hunted.show();
                    let mut entries = entries.lock().expect("no other thread has panicked");
                    entries[place(mistake)].hunted = hunted.figures();
                    catalogue::write(&entries);
                }
            });
        }
    });
}

fn hunt(mistake: Mistake) -> Hunted {
    let mut catches = Vec::new();
    for number in 0..HUNTS {
        let (begin, seeds) = (Clock::now(), number * SEEDS_MAX..(number + 1) * SEEDS_MAX);
        if let Some(caught) = swarm::hunt(mistake, seeds, TIME, || begin.elapsed() < HUNT_MAX) {
            catches.push((caught, begin.elapsed()));
        }
    }
    Hunted { mistake, catches }
}

fn middle<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<T> = values.collect();
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

impl Hunted {
    /// Returns the results for the catalogue, or `None` if the mistake was not caught.
    fn figures(&self) -> Option<Figures> {
        let Self { catches, .. } = self;
        let of = |value: fn(&Catch) -> u64| middle(catches.iter().map(|(caught, _)| value(caught)));
        let (first, _) = catches.first()?;
        Some(Figures {
            finds: first.finding.broken.name().to_owned(),
            seed: first.seed,
            caught: catches.len(),
            seeds: of(|caught| caught.seeds)?,
            simulated_seconds: of(|caught| caught.simulated_us)? / 1_000_000,
            events: of(|caught| caught.events)?,
            machine_ms: middle(catches.iter().map(|(_, took)| took.as_millis() as u64))?,
        })
    }

    /// Shrinks the runs that caught the mistake, and saves the smallest one.
    fn show(&self) {
        let mistake = self.mistake;
        let find = |trial: &Trial| {
            let finding = swarm::judge(trial, mistake).ok()?.finding?;
            Some((finding.broken, finding.at))
        };
        let small = |(caught, _): &(Catch, Duration)| {
            let trial = swarm::trial_with(caught.seed, mistake, TIME);
            shrink_by(&trial, TRIES, find, |_| true)
        };
        let size = |trial: &Trial| (before_ending(trial).commands.len(), trial.run.setup.servers);
        // Prefer runs that show the typical harm of the mistake, then the smallest one.
        let shrunk = self.catches.iter().take(3).filter_map(small);
        let Some(best) = shrunk.min_by_key(|small| (!is_harm(mistake, small.broken), size(&small.trial))) else {
            return;
        };
        let finding = best.trial.judge().expect("valid").finding.expect("it was found");
        let path = shown_path(mistake);
        fs::create_dir_all(in_repository("static/mistakes")).expect("it can be made");
        fs::write(path, scenario(mistake, &finding, &best.trial).to_json()).expect("it can be written");
    }
}

/// Whether the violation is the typical harm of the mistake.
fn is_harm(mistake: Mistake, broken: Broken) -> bool {
    let Broken::Rule(rule) = broken else { return mistake.harm() == Harm::Availability };
    match mistake.harm() {
        Harm::ElectionSafety => rule == Rule::ElectionSafety,
        Harm::LeaderCompleteness => [Rule::LeaderCompleteness, Rule::CommittedIsDurable].contains(&rule),
        Harm::StateMachineSafety => rule == Rule::StateMachineSafety,
        Harm::OneChangeAtATime => rule == Rule::OneChangeAtATime,
        Harm::StaleRead => rule == Rule::Linearizability,
        Harm::AppliedTwice => rule == Rule::ExactlyOnce,
        Harm::Availability => false,
    }
}

/// Describes the finding in a sentence, with the requests in words.
fn look(trial: &Trial, finding: &Finding) -> String {
    let mut timeline = Timeline::replay(trial.run.clone()).expect("valid");
    timeline.seek(finding.at);
    sentence(violation_after(timeline.world(), finding.after).as_ref().unwrap_or(&finding.story))
}

/// Converts `text` to a sentence.
fn sentence(text: &str) -> String {
    let mut letters = text.trim_end_matches('.').chars();
    let first = letters.next().map(char::to_uppercase).into_iter().flatten();
    first.chain(letters).chain(['.']).collect()
}

/// Returns the run of a trial without the commands that end its faults.
fn before_ending(trial: &Trial) -> Run {
    let mut run = trial.run.clone();
    run.commands.retain(|timed| trial.ending.as_ref().is_none_or(|ending| timed.at < ending.at));
    run
}

/// Returns the scenario in which `mistake` leads to `finding`.
fn scenario(mistake: Mistake, finding: &Finding, trial: &Trial) -> Scenario {
    let until = trial.ending.as_ref().map_or(finding.at, |ending| ending.at);
    let told = Scenario::of_run(&before_ending(trial), until).expect("a short run");
    Scenario {
        title: mistake.statement().to_owned(),
        group: Group::Mistakes,
        chapter: format!("{} ({})", mistake.rule(), mistake.section()),
        look: look(trial, finding),
        end: Vec::new(),
        ending: trial.ending.clone(),
        missing: if let Broken::Liveness(missing) = finding.broken { Some(missing) } else { None },
        ..told
    }
}
