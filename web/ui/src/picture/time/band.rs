//! The band of the time bar: who led, for how long, and whether it could commit. Below it, words name the faults.

use std::ops::Range;
use std::rc::Rc;

use raftarium_sim::Order;
use raftarium_sim::core::Instant;
use raftarium_sim::outlook::writes::Outcome;
use yew::prelude::*;

use crate::facts::chronicle::{Chronicle, Note, Part, Tone, lasted};
use crate::picture::time::axis::Axis;
use crate::picture::time::input::Input;
use crate::picture::time::slider::px_percent;
use crate::widgets::{keyed, seconds, term};

/// Reigns that are shorter than this part of the axis are not drawn, in percent.
const LEAST: f64 = 0.06;
/// The width of a character, in pixels, and the space around a text.
const CHARACTER: f64 = 7.4;
const SPACE: f64 = 16.0;
/// Longer notes are cut off, see `time.css`.
const WORDS_MAX: usize = 48;
/// A longer step would make the last duration jump, and a shorter one would draw the band with every frame.
const STEP: u64 = 100_000;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) axis: Axis,
    pub(crate) chronicle: Rc<Chronicle>,
    /// The end of the known time, see [`rounded`].
    pub(crate) end: Instant,
    /// The width of the axis, in units that grow with the font size.
    pub(crate) width: f64,
    /// The latest stretch of the chronicle without a verdict. Verdicts are added in place, so only this shows a new one.
    pub(crate) untried: Option<u64>,
    /// Whether the run is a recording, which gets no verdicts.
    pub(crate) is_recorded: bool,
}

/// Rounds a time down, so that the band changes only a few times per second.
pub(crate) const fn rounded(end: Instant) -> Instant {
    Instant::from_micros(end.as_micros() / STEP * STEP)
}

/// One coloured part for each leader that can commit. Times without a leader or without commits are hatched.
#[component]
pub(crate) fn Band(props: &Props) -> Html {
    let Props { axis, chronicle, end, width, is_recorded, .. } = props;

    let all = chronicle.parts(*end);
    let parts = all.iter().enumerate().filter_map(|(number, part)| {
        let (from, to) = (axis.percent(part.first.from), axis.percent(part.until));
        // The slider covers the end of the last part, which is not known yet.
        let drawn = if number + 1 == all.len() && axis.has(part.until) { 100.0 } else { to };
        let look = || if *is_recorded { Look::of_reign(part) } else { Look::of(part) };
        (drawn - from >= LEAST).then(|| look().draw(part, from..drawn, (to - from) / 100.0 * width))
    });

    let (without, leaders) = chronicle.summary(*end);
    let mut summary = match leaders {
        0 => "No leader yet".to_owned(),
        1 => format!("One leader, {} without a leader", lasted(without)),
        _ => format!("{leaders} leaders, {} without a leader", lasted(without)),
    };
    if let stuck @ 1.. = all.iter().filter(|part| part.is_stuck()).map(Part::length).sum() {
        summary += &format!(", {} with a leader that can’t commit", lasted(stuck));
    }
    html! { <ol class="reigns" aria-label={summary}>{ for parts }</ol> }
}

/// The colour and the words of a part.
struct Look {
    class: Classes,
    /// The words after the leader's name, the longest first.
    labels: Vec<String>,
    title: String,
}

impl Look {
    /// Tells only who leads.
    fn of_reign(part: &Part<'_>) -> Self {
        let (time, since) = (lasted(part.length()), seconds(part.first.from));
        let Some(leader) = &part.first.leader else {
            let title = format!("No leader for {time}, since {since}");
            // Every run begins without a leader. That is no fault.
            let is_start = part.first.from == Instant::ZERO;
            let (class, short) = if is_start { ("starting", "start") } else { ("vacant", "none") };
            let labels = vec![format!("no leader {time}"), "no leader".to_owned(), short.to_owned()];
            return Self { class: class.into(), labels, title };
        };
        Self {
            class: term::class(leader.term).into(),
            labels: vec![format!(" leads term {} · {time}", leader.term), format!(" · {time}"), String::new()],
            title: format!("{} leads term {} for {time}, since {since}", leader.name, leader.term),
        }
    }

    /// Also tells whether the leader can commit.
    fn of(part: &Part<'_>) -> Self {
        let (mut look, verdict) = (Self::of_reign(part), part.first.verdict());
        let trouble = match verdict.map(|verdict| verdict.outcome) {
            Some(Outcome::Stops) => "can’t commit",
            Some(Outcome::Falters) => "hardly commits",
            Some(Outcome::GoesOn) => return look,
            Some(Outcome::Unknown) | None => {
                look.class.push(part.first.leader.as_ref().map(|_| "untried"));
                return look;
            }
        };

        let cause = verdict.and_then(|it| it.cause.as_ref()).map_or(String::new(), |cause| format!(": {cause}"));
        let leads = format!(" leads, but {trouble}");
        Self {
            class: "stuck".into(),
            labels: vec![format!("{leads}{cause}"), leads, format!(" {trouble}"), " stuck".to_owned()],
            title: format!("{}, but {trouble}{cause}", look.title),
        }
    }

    /// Draws a part. `span` is in percent of the axis, and `room` is the width for words.
    fn draw(self, part: &Part<'_>, span: Range<f64>, room: f64) -> Html {
        let name = part.first.leader.as_ref().map_or("", |leader| &leader.name);
        let fits = |rest: &&String| (name.len() + rest.chars().count()) as f64 * CHARACTER + SPACE <= room;
        let style = format!("left:{}%;width:{}%", px_percent(span.start), px_percent(span.end - span.start));
        html! {
            <li key={part.first.event} class={classes!("reign", self.class)} {style} title={self.title.clone()}>
                <span class="unseen">{ self.title }</span>
                if let Some(rest) = self.labels.iter().find(fits) {
                    <span class="words" aria-hidden="true"><strong>{ name }</strong>{ rest }</span>
                }
            </li>
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct NotesProps {
    pub(crate) axis: Axis,
    pub(crate) chronicle: Rc<Chronicle>,
    pub(crate) width: f64,
    /// In a comparison: the time of the first difference.
    pub(crate) parting: Option<Instant>,
    pub(crate) oninput: Callback<Input>,
}

/// The faults in words, as far as there is room. The others are small marks. Tab skips them, because the list of events
/// has the same links.
#[component]
pub(crate) fn Notes(props: &NotesProps) -> Html {
    let go_to = |at: Instant| props.oninput.reform(move |_: MouseEvent| Input::PauseAt(at));
    let axis = props.axis;
    let visible: Vec<&Note> = props.chronicle.notes().iter().filter(|note| axis.has(note.at)).collect();
    let (places, parting) = placed(&visible, props.parting.filter(|at| axis.has(*at)), axis, props.width);
    let notes = visible.iter().zip(places).filter_map(|(note, place)| {
        let class = match note.tone {
            Tone::Broken => "broken",
            Tone::Fault => "fault",
            Tone::Mend => "mend",
        };
        let sign = match note.tone {
            Tone::Broken => "▲",
            Tone::Fault => "✕",
            Tone::Mend => "+",
        };
        let at = px_percent(axis.percent(note.at));
        let (side, style) = match place {
            NoteSide::Nowhere => return None,
            NoteSide::Right | NoteSide::Sign => (None, format!("left:{at}%")),
            NoteSide::Left => (Some("left"), format!("right:{}%", px_percent(100.0 - axis.percent(note.at)))),
        };
        let words = AttrValue::from(Rc::clone(&note.words));
        let seen = if place == NoteSide::Sign { "unseen" } else { "" };
        Some(html! {
            <button key={note.event} type="button" class={classes!("note", class, side)} {style} tabindex="-1" title={words.clone()} onclick={go_to(note.at)}>
                <b aria-hidden="true">{ sign }</b><span class={seen} title={words.clone()}>{ words }</span><span class="unseen">{ format!("at {}", seconds(note.at)) }</span>
            </button>
        })
    });
    let parting = parting.map(|at| {
        let style = format!("left:{}%", px_percent(axis.percent(at)));
        let words = format!("first difference between A and B, {}", seconds(at));
        html! {
            <button type="button" class="note parting" {style} tabindex="-1" title={words.clone()} aria-label={words} onclick={go_to(at)}>{ "≠" }</button>
        }
    });
    html! { <div class="notes">{ keyed(notes) }{ parting }</div> }
}

/// Where the words of a note are, seen from its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NoteSide {
    Right,
    Left,
    /// There is room only for the sign.
    Sign,
    /// Another note with the same look is in the same place.
    Nowhere,
}

/// Finds a place for each note, so that no two overlap. More important notes choose first, and then later ones.
/// Also returns `parting` if its sign finds a place.
fn placed(notes: &[&Note], parting: Option<Instant>, axis: Axis, width: f64) -> (Vec<NoteSide>, Option<Instant>) {
    const SIGN: f64 = 12.0;
    let mut order: Vec<usize> = (0..notes.len()).collect();
    order.order_by_key(|at| (notes[*at].tone, core::cmp::Reverse(*at)));
    let x = |at: Instant| axis.percent(at) / 100.0 * width;
    let mut taken: Vec<(f64, f64)> = Vec::new();
    let mut places = vec![NoteSide::Nowhere; notes.len()];

    // First, each sign gets its place. Otherwise, words would hide later signs.
    let mut take_sign = |at: Instant| {
        let from = x(at) - SIGN / 2.0;
        let is_free = !taken.iter().any(|(start, end)| from < *end && from + SIGN > *start);
        taken.extend(is_free.then_some((from, from + SIGN)));
        is_free
    };
    for at in order.iter().filter(|at| take_sign(notes[**at].at)) {
        places[*at] = NoteSide::Sign;
    }
    let parting = parting.filter(|at| take_sign(*at));

    for at in order.into_iter().filter(|at| places[*at] == NoteSide::Sign).collect::<Vec<_>>() {
        let middle = x(notes[at].at);
        let length = notes[at].words.chars().count().min(WORDS_MAX) as f64 * CHARACTER * 0.92 + 6.0;
        let is_free = |from: f64, to: f64| {
            from >= 0.0 && to <= width && !taken.iter().any(|(start, end)| from < *end && to > *start)
        };
        let (right, left) = (middle + SIGN / 2.0, middle - SIGN / 2.0);
        let found = if is_free(right, right + length) {
            Some((NoteSide::Right, (right, right + length)))
        } else if is_free(left - length, left) {
            Some((NoteSide::Left, (left - length, left)))
        } else {
            None
        };
        if let Some((place, room)) = found {
            places[at] = place;
            taken.push(room);
        }
    }
    (places, parting)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn note(event: u64, millis: u64, tone: Tone, words: &str) -> Note {
        Note { event, at: Instant::from_millis(millis), tone, words: words.into() }
    }

    fn places(notes: &[Note]) -> Vec<NoteSide> {
        beside_parting(notes, None).0
    }

    fn beside_parting(notes: &[Note], parting: Option<Instant>) -> (Vec<NoteSide>, Option<Instant>) {
        placed(&Vec::from_iter(notes), parting, Axis::covering(Instant::from_millis(9_000)), 1_000.0)
    }

    #[test]
    fn the_first_difference_covers_no_note() {
        let crash = [note(1, 5_000, Tone::Fault, "S1 crashes")];
        let [at_once, soon] = [5_001, 5_300].map(|millis| Some(Instant::from_millis(millis)));
        assert_eq!(beside_parting(&crash, at_once), (vec![NoteSide::Right], None));
        assert_eq!(beside_parting(&crash, soon), (vec![NoteSide::Left], soon));
    }

    #[test]
    fn words_never_overlap_and_broken_rules_come_first() {
        let far = [note(1, 1_000, Tone::Fault, "S1 crashes"), note(2, 5_000, Tone::Mend, "S1 restarts")];
        assert_eq!(places(&far), [NoteSide::Right, NoteSide::Right]);
        let near = [
            note(1, 5_000, Tone::Fault, "S1 crashes"),
            note(2, 5_300, Tone::Broken, "Leader Completeness is broken"),
            note(3, 5_301, Tone::Mend, "S1 restarts"),
        ];
        assert_eq!(places(&near), [NoteSide::Left, NoteSide::Right, NoteSide::Nowhere]);
        assert_eq!(
            places(&[note(1, 9_900, Tone::Fault, "S1 crashes")]),
            [NoteSide::Left],
            "there is no room on the right"
        );
    }

    #[test]
    fn many_faults_leave_only_signs() {
        let notes: Vec<Note> = (0..2_000).map(|at| note(at, at * 5, Tone::Fault, "S1 loses power")).collect();
        let places = places(&notes);
        let signs = places.iter().filter(|place| **place != NoteSide::Nowhere).count();
        assert!((60..=84).contains(&signs), "{signs}");
    }
}
