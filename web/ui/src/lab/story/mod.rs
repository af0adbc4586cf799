//! The story of the run on the stage. The simulator words the sentences.
//!
//! [`Story`] shows the headline above the picture, [`history`] lists the earlier sentences in a tab, and [`foot`] has the
//! messages beside the buttons.

pub(crate) mod foot;
pub(crate) mod history;
mod reason;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::Instant;
use raftarium_sim::stage::dare::Dare;
use raftarium_sim::story::Line;
use yew::prelude::*;

use crate::browser::focus;
use crate::common::words::coloured;
use crate::lab::story::reason::{Reason, use_asked};
use crate::picture::stage::{Headline, WHY};
use crate::state::panels::{OpenReason, ReasonPlace};
use crate::state::{State, Told};
use crate::widgets::icon::{Picture, icon};

/// The words for a story without a sentence.
const NOTHING_YET: &str = "Nothing has happened yet.";
/// The words for a run that is paused before its first moment, as with reduced motion. No timer runs down yet.
const PRESS_PLAY: &str = "Press Play to start the servers’ timers.";

#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    told: Rc<Told>,
    /// The view that gives the names their colours.
    view: Rc<View>,
    /// The number of the visitor's actions.
    actions: u32,
    reason: Option<OpenReason>,
    awaits_play: bool,
    /// The dare, while it takes the place of the headline.
    dare: Option<Rc<Dare>>,
}

impl Props {
    pub(crate) fn of(state: &State) -> Self {
        let shown = state.shown();
        let awaits_play = !state.playback.playing && state.playback.end == Instant::ZERO && state.run.is_simulated();

        // The headline's meter has stopped at the majority that committed the write, and would contradict the dare.
        let (mut told, dare) = (Told::of(&shown), state.dare_in_headline().cloned());
        if let Some(line) = told.headline.as_mut().filter(|_| dare.is_some()) {
            line.meter = None;
            told.meter = state.run.story().meter(&state.run.view, line);
        }

        Self {
            told: Rc::new(told),
            dare,
            view: Rc::clone(&shown.run.view),
            actions: state.playback.actions,
            reason: state.panels.reason,
            awaits_play,
        }
    }
}

/// The headline, and its open reason. The reason stays with its sentence when the next headline appears.
#[component]
pub(crate) fn Story(Props { told, view, reason, awaits_play, dare, .. }: &Props) -> Html {
    let asked = use_asked(*reason, ReasonPlace::Headline);
    let headline = told.headline.as_ref();
    let explained = headline.into_iter().chain(&told.history).find(|line| asked.is_about(line));

    let onclose = asked.close();
    let close = onclose.reform(|_| focus(WHY));
    let detail = headline.map(Line::detail).filter(|detail| !detail.is_empty());
    let (lead, detail) = match dare {
        Some(dare) => (dare.lead.clone(), Some(dare.detail.clone())),
        None if *awaits_play => (PRESS_PLAY.into(), detail),
        None => (headline.map_or_else(|| NOTHING_YET.into(), Line::lead), detail),
    };
    html! {
        <>
            <Headline
                lead={coloured(&lead, view)}
                detail={detail.map(|detail| coloured(&detail, view))}
                why={headline.and_then(|line| asked.why(line))}
                meter={told.meter.clone()}
            />
            if let Some(line) = explained {
                <section class="panel explanation" aria-label="Reason">
                    <h2>{ line.lead() }</h2>
                    <Reason line={line.clone()} oncauses={onclose} />
                    <button type="button" class="inside" aria-label="Close the reason" onclick={close}>
                        { icon(Picture::Close) }
                    </button>
                </section>
            }
        </>
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Setup;

    use super::*;
    use crate::fixture::{after, at, crash};
    use crate::state::PlaybackAction;

    #[test]
    fn only_a_paused_run_that_has_not_begun_asks_for_play() {
        let paused = Rc::new(State::new(Setup::default(), false));
        assert!(Props::of(&paused).awaits_play);

        for actions in [vec![PlaybackAction::PlayOrPause.into()], vec![crash(1)], vec![at(1_000), at(0)]] {
            assert!(!Props::of(&after(Rc::clone(&paused), actions)).awaits_play);
        }
    }
}
