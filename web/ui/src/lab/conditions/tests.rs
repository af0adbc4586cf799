//! Moves the sliders of a running cluster, and reads what follows.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Event, NodeId, Settings, TIMEOUT_MAX};
use raftarium_sim::{Command, LinkSettings, TraceEvent};

use super::Condition::{Delay, Loss, Timeout};
use super::*;
use crate::facts::names::leader;
use crate::fixture::{after, at, crash, start};
use crate::lab::actions::first;
use crate::state::address::{self, AddressContent};
use crate::state::{OpenAction, PanelAction};

const USUAL: [&str; 3] = ["8 to 16 ms", "0 %", "150 to 300 ms"];

const fn ms(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

/// Returns a cluster in which S1 leads.
fn running() -> Rc<State> {
    after(start(), [at(1_000)])
}

fn opened(link: &str) -> Rc<State> {
    let Ok(AddressContent::Run(stored, extras)) = address::parse(link) else { panic!("{link}") };
    after(start(), [OpenAction::Open(stored, extras).into()])
}

fn done(state: Rc<State>, command: Command) -> Rc<State> {
    after(state, [RunAction::Do(command).into()])
}

fn configured(state: Rc<State>, server: u64, change: impl Fn(&mut Settings)) -> Rc<State> {
    let mut settings = settings(&state, server);
    change(&mut settings);
    done(state, Command::Configure { server: NodeId(server), settings: settings.into() })
}

fn settings(state: &State, server: u64) -> Settings {
    state.run.with_world(|world| world.settings(NodeId(server)).cloned()).expect("a server")
}

/// Releases a slider at the stop that shows these words.
fn slid(state: Rc<State>, condition: Condition, words: &str) -> Rc<State> {
    let reading = Reading::of(condition, &state.run).expect("a slider");
    let stop = (0..=condition.last_stop()).find(|stop| reading.words_at(*stop) == words).expect(words);
    let action = set(&state, condition, stop);
    after(state, action)
}

fn shown(state: &State) -> Vec<String> {
    readings(state).iter().map(Reading::words).collect()
}

/// Returns the number of candidacies and of victories after the first second.
fn elections(state: &State) -> [usize; 2] {
    let mut counts = [0, 0];
    for record in state.run.all_records().iter().filter(|record| record.at.as_micros() > 1_000_000) {
        match record.what {
            TraceEvent::Node { event: Event::ElectionStarted { .. }, .. } => counts[0] += 1,
            TraceEvent::Node { event: Event::BecameLeader { .. }, .. } => counts[1] += 1,
            _ => {}
        }
    }
    counts
}

#[test]
fn each_stop_shows_the_value_that_it_sets_and_leaves_the_other_sliders() {
    for (position, condition) in Condition::ALL.into_iter().enumerate() {
        for stop in 0..=condition.last_stop() {
            let state = running();
            let mut expected = USUAL.map(str::to_owned);
            expected[position] = readings(&state)[position].words_at(stop);

            let action = set(&state, condition, stop);
            assert_eq!(action.is_none(), expected == USUAL);
            let state = after(state, action);

            assert_eq!((shown(&state), readings(&state)[position].stop()), (expected.to_vec(), stop));
        }
    }
}

#[test]
fn a_slider_keeps_cuts_and_the_other_settings_of_each_link() {
    let (from, to) = (NodeId(2), NodeId(3));
    let own = LinkSettings { duplicate_ppm: 7, latency_max: ms(33), ..LinkSettings::default() };
    let state = done(running(), Command::SetLink { from, to, both: false, settings: own });
    let state = done(state, Command::Isolate { server: NodeId(5) });
    let cuts = state.run.view.cuts.clone();

    let state = slid(state, Loss, "10 %");

    assert_eq!((state.run.view.links.len(), &state.run.view.cuts), (20, &cuts));
    for link in &state.run.view.links {
        let before = if (link.from, link.to) == (from, to) { own } else { LinkSettings::default() };
        assert_eq!(link.settings, LinkSettings { loss_ppm: 100_000, ..before });
    }
    assert!(state.run.headline.line.text.starts_with("Each link now loses 10 %"), "{}", state.run.headline.line.text);
}

#[test]
fn the_timeout_is_valid_and_takes_effect_whatever_the_other_settings_are() {
    let changes: [fn(&mut Settings); 5] = [
        |it| (it.priority, it.heartbeat_interval) = (7, Duration::from_micros(149_999)),
        |it| (it.leases, it.leader_stickiness) = (true, true),
        |it| (it.election_timeout_min, it.election_timeout_max) = (ms(1_000), ms(1_900)),
        |it| (it.election_timeout_min, it.heartbeat_interval) = (ms(20), ms(5)),
        |it| (it.election_timeout_min, it.election_timeout_max) = (TIMEOUT_MAX / 2, TIMEOUT_MAX),
    ];
    for change in changes {
        for stop in 0..=Timeout.last_stop() {
            let state = configured(running(), 2, change);
            let before = settings(&state, 2);

            let action = set(&state, Timeout, stop);
            let state = after(state, action);

            let now = settings(&state, 2);
            let longest = state.run.with_world(|it| Some(it.node(NodeId(2))?.config().settings().election_timeout_max));
            assert!(state.notice.is_none() && longest == Some(now.election_timeout_max), "{before:?}, stop {stop}");
            assert_eq!(now, Settings { election_timeout_max: now.election_timeout_max, ..before });
        }
    }
}

#[test]
fn a_value_off_the_scale_or_with_differences_is_shown_as_it_is() {
    let odd = LinkSettings { latency_min: ms(3_000), latency_max: ms(7_000), loss_ppm: 333_000, ..Default::default() };
    let state = done(running(), Command::SetAllLinks { settings: odd });
    assert_eq!(shown(&state)[..2], ["3 to 7 s", "33.3 %"]);
    assert_eq!(readings(&state)[0].stop(), Delay.last_stop());

    let state = done(running(), Command::SetLink { from: NodeId(1), to: NodeId(2), both: true, settings: odd });
    let state = configured(state, 3, |it| it.election_timeout_max = ms(444));
    assert_eq!(shown(&state), ["8 ms to 7 s, varies", "up to 33.3 %, varies", "150 to 444 ms, varies"]);
}

#[test]
fn the_sliders_follow_heal_undo_the_time_and_links() {
    let slow = slid(slid(running(), Delay, "40 to 80 ms"), Loss, "5 %");
    let all = after(slid(after(slow, [at(1_100)]), Timeout, "150 to 152 ms"), [at(1_200)]);
    let changed = ["40 to 80 ms", "5 %", "150 to 152 ms"];

    let copy = after(opened(&all.link(None).expect("a link")), [at(1_200)]);
    assert_eq!((shown(&copy), copy.run.view.hash), (changed.map(str::to_owned).to_vec(), all.run.view.hash));

    let undone = after(copy, [at(500)]);
    assert_eq!(shown(&undone), USUAL);

    let undone = after(all, [RunAction::Undo.into()]);
    assert_eq!(shown(&undone), [changed[0], changed[1], USUAL[2]]);

    // The timeout is a setting of the servers, and no fault.
    let redone = after(undone, [RunAction::Redo.into()]);
    let heal = first::heal(&redone);
    assert_eq!(shown(&after(redone, [heal])), [USUAL[0], USUAL[1], changed[2]]);
}

#[test]
fn both_clusters_of_a_comparison_get_the_conditions_and_keep_their_difference() {
    let difference = "pre_vote:true".parse().expect("a difference");
    let state = after(running(), [RunAction::Compare(difference).into()]);

    let state = slid(slid(state, Loss, "5 %"), Timeout, "150 to 160 ms");

    assert_eq!(shown(&state), [USUAL[0], "5 %", "150 to 160 ms"]);
    let second = &state.run.other.as_ref().expect("a comparison").state;
    assert!(settings(second, 1).pre_vote && !settings(&state, 1).pre_vote);
}

#[test]
fn a_narrow_range_splits_the_votes() {
    let usual = after(running(), [crash(1), at(3_000)]);
    let narrow = after(slid(running(), Timeout, "150 to 152 ms"), [crash(1), at(3_000)]);

    let term = |state: &State| state.run.view.servers[1].term.0;
    assert!(term(&usual) <= 3 && term(&narrow) > 5, "{} and {}", term(&usual), term(&narrow));
}

#[test]
fn a_long_delay_leads_to_endless_elections() {
    let state = after(slid(running(), Delay, "500 ms to 1 s"), [at(10_000)]);

    let [candidacies, victories] = elections(&state);
    assert!(candidacies > 50 && victories == 0 && leader(&state.run.view).is_none(), "{candidacies}, {victories}");
}

#[test]
fn the_story_says_what_a_condition_means() {
    let cases = [
        (Delay, "25 to 50 ms", "Commits and elections take longer."),
        (Delay, "1 to 2 ms", "Commits and elections take less time."),
        (Delay, "250 to 500 ms", "Timers can run out before votes arrive."),
        (Loss, "20 %", "Lost heartbeats can start elections."),
        (Loss, "100 %", "No server hears another."),
        (
            Timeout,
            "150 to 152 ms",
            "of 5 servers is now 150 to 152 ms. A narrower range makes split votes more likely.",
        ),
        (Timeout, "150 to 750 ms", "A wider range makes split votes rarer, but elections start later."),
    ];
    for (condition, words, meaning) in cases {
        let text = slid(running(), condition, words).run.headline.line.text.clone();
        assert!(text.contains(words) && text.contains(meaning), "{text}");
    }
}

#[test]
fn escape_closes_the_conditions() {
    let state = after(running(), [PanelAction::ShowConditions(true).into()]);
    assert_eq!(state.panels.close_topmost(), Some(PanelAction::ShowConditions(false)));
}
