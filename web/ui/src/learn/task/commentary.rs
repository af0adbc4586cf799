//! The answer to what a learner does in free play: the lab's sentence and the lab's meter.
//!
//! The simulator words its sentences in English. A translated tour therefore gets one of a few general sentences from its
//! language file, which the same meter decides.

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use raftarium_sim::story::{Counts, Meter};
use yew::prelude::*;

use crate::common::cluster::{meter_of_free_play, translated};
use crate::common::words::coloured;
use crate::learn::wording::Wording;
use crate::picture::primer::Concept;
use crate::state::State;
use crate::tasks::{is_refused_for_its_log, reached_by};

const REFUSED: &str = "now_refused";

pub(super) fn meter(state: &State, wording: Wording<'_>) -> Option<Meter> {
    let meter = meter_of_free_play(state)?;
    Some(if wording.is_translated() { translated(meter, &wording.picture()) } else { meter })
}

/// Returns the sentence about the displayed moment. `None` until the learner has acted.
pub(super) fn sentence(state: &State, wording: Wording<'_>) -> Option<Html> {
    let (headline, view) = (&state.run.headline, &state.run.view);
    let begins = wording.tour().and_then(|tour| tour.lesson.shown()).map_or(Instant::ZERO, |beat| beat.until);
    let has_acted = state.commands_so_far().last().is_some_and(|last| last.at > begins);
    if !has_acted {
        return None;
    }

    let Some(tour) = wording.tour() else { return Some(coloured(&headline.line.text, view)) };

    // The lab explains a refusal with indexes, which the tour never introduces.
    let meter = headline.meter.as_deref()?;
    let key = general_sentence(meter, view);
    if wording.is_translated() || key == REFUSED {
        return Some(coloured(&tour.language().page(key).replace("{server}", &meter.by.to_string()), view));
    }

    // The lab's second sentence is usually about commits.
    let knows_commits = tour.primer().shows(Concept::Committed);
    let text = if knows_commits { headline.line.text.clone() } else { headline.line.lead() };
    Some(coloured(&text, view))
}

/// Returns the key of the sentence that says what the meter counts, and what follows from the count.
fn general_sentence(meter: &Meter, view: &View) -> &'static str {
    let counter = view.servers.iter().find(|server| server.id == meter.by);
    let reaches_majority = counter.is_some_and(|server| reached_by(server, view) * 2 > view.servers.len());

    match meter.counts {
        Counts::Votes if meter.is_enough() => "now_elected",
        Counts::Copies if meter.is_enough() => "now_committed",
        _ if !reaches_majority => "now_no_majority",
        Counts::Votes if counter.is_some_and(|server| is_refused_for_its_log(server, view)) => REFUSED,
        Counts::Votes => "now_voting",
        Counts::Copies => "now_copying",
        Counts::Reach => "now_leading",
        _ => "now_no_leader",
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use raftarium_kit::Random;
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::common::moves;
    use crate::facts::names::leader;
    use crate::fixture::{self, after};
    use crate::progress::path::Station;
    use crate::state::{PanelAction, PlaceAction, PlaybackAction, Selection};

    #[test]
    fn each_click_gets_a_sentence_and_a_meter_in_every_frame() {
        let challenges = ["your-leader", "your-crashes", "your-candidate", "your-faults"];
        let links =
            challenges.iter().flat_map(|name| ["en", "zh-Hans"].map(|tag| format!("#tour&screen={name}&lang={tag}")));
        let tasks = (1..=7).map(|number| after(fixture::start(), [PlaceAction::GoTo(Station::Task(number)).into()]));
        let mut general = BTreeSet::new();

        for (seed, mut state) in (0..).zip(links.map(|link| fixture::tour(&link)).chain(tasks)) {
            let mut random = Random::new(seed);
            assert_eq!(sentence(&state, Wording::of(&state)), None, "seed {seed}");

            for turn in 0..10 {
                let server = NodeId(1 + random.below(state.run.view.servers.len() as u64));
                let click = PanelAction::Select(Selection::Server(server)).into();
                let action = if turn % 3 == 2 { moves::write(&state.run.view, 2, None) } else { click };
                state = after(state, [action]);

                for _ in 0..random.below(80) {
                    state = after(state, [PlaybackAction::Frame(100_000).into()]);
                    let wording = Wording::of(&state);
                    assert!(state.notice.is_some() || sentence(&state, wording).is_some(), "seed {seed}");

                    let key = general_sentence(&meter(&state, wording).expect("a meter"), &state.run.view);
                    assert!(!wording.is_translated() || !wording.page(key, "").is_ascii(), "{key}");
                    assert!(key != "now_leading" || leader(&state.run.view).is_some(), "seed {seed}");
                    general.insert(key);
                }
            }
        }
        assert_eq!(general.len(), 8, "{general:?}");
    }

    #[test]
    fn a_lone_candidate_learns_that_crashed_servers_count() {
        let click = |server| PanelAction::Select(Selection::Server(NodeId(server))).into();
        let mut state = after(fixture::tour("#tour&screen=your-leader&lang=zh-Hans"), [click(1), click(2)]);

        for _ in 0..200 {
            state = after(state, [PlaybackAction::Frame(100_000).into()]);
            let meter = state.run.headline.meter.as_deref().expect("a meter");
            assert_eq!(general_sentence(meter, &state.run.view), "now_no_majority");
        }
    }
}
