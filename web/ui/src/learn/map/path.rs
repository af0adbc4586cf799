//! The main button of the map, and the path from the tour to the exam.

use yew::prelude::*;

use crate::common::library::shelf::Card;
use crate::learn::map::{Course, tour};
use crate::progress::path::Station;
use crate::progress::{EXERCISES, LESSONS};
use crate::state::{Action, OpenAction, PlaceAction, PracticeAction, Wanted, latest, on};

const TOUR_TITLE: &str = "Raft in ten minutes";

impl Course<'_> {
    /// Returns the card with the next station, and the one button that continues the course.
    pub(super) fn go_on(&self) -> Html {
        let label = match self.next {
            Station::Tour if tour::stopped_at(self.progress).is_some() => "Continue the tour".to_owned(),
            Station::Tour => "Take the tour".to_owned(),
            Station::End => "Practise".to_owned(),
            station => format!("Continue with {}", station.name()),
        };
        let title = match self.next {
            Station::Tour => TOUR_TITLE.to_owned(),
            Station::Attack(part) | Station::Lesson(part) | Station::Task(part) => {
                format!("Part {part}: {}", title(self.lessons, part))
            }
            Station::Exam => "The exam".to_owned(),
            Station::End => "Fresh questions about logs".to_owned(),
        };
        let action = if self.next == Station::End { PracticeAction::Start.into() } else { self.open(self.next) };

        html! {
            <section class="up-next" aria-label="Next for you">
                <p><small>{ "Next for you" }</small>{ " " }<strong>{ title }</strong>{ " " }<span>{ self.summary() }</span></p>
                <button type="button" class="button primary" onclick={on(self.dispatch, action)}>{ label }</button>
            </section>
        }
    }

    fn summary(&self) -> String {
        let progress = self.progress;
        let open = Station::of_parts().filter(|station| !station.is_done(progress));
        match (self.next, open.map(|station| station.minutes(progress)).sum::<u32>()) {
            (Station::Tour, _) => {
                "See how servers elect a leader, copy data and survive failures. You need no prior knowledge."
                    .to_owned()
            }
            (Station::End, _) => "You have finished the course, with all ten parts and the exam.".to_owned(),
            (_, 0) => "You have finished all ten parts. Now test yourself.".to_owned(),
            (_, left) => {
                format!("In each part, you break a rule, learn it, and try it. About {left} minutes are left.")
            }
        }
    }

    pub(super) fn path(&self) -> Html {
        html! {
            <ol class="path" aria-label="The path">
                { self.tour() }
                { for (1..=LESSONS).map(|number| self.part(number)) }
                { self.exam() }
            </ol>
        }
    }

    fn tour(&self) -> Html {
        let aside = match tour::stopped_at(self.progress) {
            Some(place) => html! { <tour::Stop {place} /> },
            None => self.aside(Station::Tour).into(),
        };
        let face = html! { <><strong>{ TOUR_TITLE }</strong>{ " " }<small>{ "The tour · " }{ aside }</small></> };
        self.row("▶", &[Station::Tour], self.button(Station::Tour, face))
    }

    fn part(&self, number: u32) -> Html {
        let stations = Station::of_part(number);
        let [attack, lesson, task] = stations;
        let (attack_title, lesson_title) = (title(self.attacks, number), title(self.lessons, number));

        let step = |station: Station, name: String, verb: &'static str| {
            let face = html! {
                <>
                    <span class="unseen">{ name }{ " " }</span>
                    <span>{ verb }</span>{ " " }<small>{ self.aside(station) }</small>
                </>
            };
            self.button(station, face)
        };
        let content = html! {
            <>
                <strong>{ lesson_title }</strong>
                { step(attack, format!("Attack {number}: {attack_title}"), "Break it") }
                { step(lesson, format!("Lesson {number}: {lesson_title}"), "Learn it") }
                { step(task, format!("Task {number}:"), "Try it") }
            </>
        };
        self.row(&number.to_string(), &stations, content)
    }

    fn exam(&self) -> Html {
        let minutes = Station::Exam.minutes(self.progress);
        let aside = match self.progress.open_exercises().count() as u32 {
            0 => format!("✓ You have answered all {EXERCISES} exercises."),
            EXERCISES => format!("{EXERCISES} exercises, {minutes} min."),
            left => format!("{left} of {EXERCISES} exercises are left, {minutes} min."),
        };
        let face = html! { <><strong>{ "Exam" }</strong>{ " " }<small>{ aside }</small></> };
        self.row("★", &[Station::Exam], self.button(Station::Exam, face))
    }

    /// Returns a row of the path, whose `sign` stands on the line.
    fn row(&self, sign: &str, stations: &[Station], content: Html) -> Html {
        let is_finished = stations.iter().all(|station| station.is_done(self.progress));
        let is_here = stations.contains(&self.next);
        html! {
            <li class={classes!(is_finished.then_some("finished"), is_here.then_some("here"))}>
                <span class="number" aria-hidden="true">{ if is_finished { "✓" } else { sign } }</span>
                { content }
            </li>
        }
    }

    fn button(&self, station: Station, face: Html) -> Html {
        let current = (self.next == station).then_some("step");
        let onclick = on(self.dispatch, self.open(station));
        html! { <button type="button" class="station" aria-current={current} {onclick}>{ face }</button> }
    }

    /// Returns the minutes of a station, or how the learner has finished it.
    fn aside(&self, station: Station) -> String {
        if !station.is_done(self.progress) {
            return format!("{} min", station.minutes(self.progress));
        }
        String::from(if station.has_open_goal(self.progress) { "skipped" } else { "✓ done" })
    }

    /// Returns the action that opens a station. An unfinished station continues where the learner has left it.
    fn open(&self, station: Station) -> Action {
        if station.is_done(self.progress) {
            return PlaceAction::GoTo(station).into();
        }
        if latest().place.of_run().station() == Some(station) && station != Station::Exam {
            return PlaceAction::ShowPage(None).into();
        }

        let has_place = self.progress.station() == Some(station) && station != Station::Exam;
        let saved = Wanted::saved_place(self.progress).filter(|_| has_place);
        saved.map_or(PlaceAction::GoTo(station).into(), |place| OpenAction::Want(place).into())
    }
}

/// Returns the title of the file with this number, or a placeholder while the list loads.
fn title(cards: &[Card], number: u32) -> &str {
    cards.get(number as usize - 1).map_or("…", Card::short_title)
}
