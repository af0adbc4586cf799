//! The main button of the map, and the path from the tour to the exam, with a card for each part.

use yew::prelude::*;

use crate::common::library::shelf::Card;
use crate::learn::map::{Course, tour};
use crate::progress::path::Station;
use crate::progress::{EXERCISES, LESSONS};
use crate::state::{Action, OpenAction, PlaceAction, PracticeAction, Wanted, latest, on};

const TOUR_TITLE: &str = "Raft in ten minutes";
/// The question that each part answers.
const QUESTIONS: [&str; LESSONS as usize] = [
    "How many servers must store a write?",
    "How do servers agree on one leader?",
    "How does a write reach every log?",
    "Who may lead after a crash?",
    "What if there are two leaders?",
    "Can an entry on a majority be lost?",
    "What must a server never forget?",
    "What prevents double writes and stale reads?",
    "How do you add or remove a server?",
    "Why can a safe cluster still stall?",
];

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
        let face = self.face(0, "The tour".into(), TOUR_TITLE, aside);
        self.card(&[Station::Tour], self.button(Station::Tour, face))
    }

    fn part(&self, number: u32) -> Html {
        let stations = Station::of_part(number);
        let left = stations.iter().filter(|station| !station.is_done(self.progress));
        let minutes: u32 = left.clone().map(|station| station.minutes(self.progress)).sum();
        let pip =
            |station: &Station| html! { <i class={classes!(station.is_done(self.progress).then_some("is-done"))} /> };
        let progress = html! {
            <>
                <span class="pips" aria-hidden="true">{ for stations.iter().map(pip) }</span>
                { match left.count() {
                    0 => "✓ done".to_owned(),
                    3 => format!("{minutes} min"),
                    left => format!("{} of 3 done", 3 - left),
                } }
            </>
        };

        let name = format!("{number} · {}", title(self.lessons, number));
        let (is_open, onclick) = (self.open_part == number, self.onopen.reform(move |_| number));
        let content = html! {
            <>
                <button type="button" class="part" aria-expanded={is_open.to_string()} {onclick}>
                    { self.face(number as usize, name, QUESTIONS[number as usize - 1], progress) }
                </button>
                if is_open {
                    { self.contents(number) }
                }
            </>
        };
        self.card(&stations, content)
    }

    /// Returns the ways into a part: its chapter of the article, and its three stations.
    fn contents(&self, number: u32) -> Html {
        let [attack, lesson, task] = Station::of_part(number);
        let step = |station: Station, kind: &str, verb: &'static str, title: &str| {
            let face = html! {
                <>
                    <strong>{ format!("{kind} {number}: {verb}") }</strong>{ " " }<span>{ title }</span>{ " " }
                    <small>{ self.aside(station) }</small>
                </>
            };
            self.button(station, face)
        };

        html! {
            <div class="contents" role="group" aria-label={format!("Part {number}")}>
                if let Some(chapter) = self.chapters.of_lesson(number) {
                    <a class="station" href={chapter.address()}>
                        <strong>{ "Article: read it" }</strong>{ " " }<span>{ chapter.title() }</span>
                    </a>
                }
                { step(attack, "Attack", "break it", title(self.attacks, number)) }
                { step(lesson, "Lesson", "learn it", title(self.lessons, number)) }
                { step(task, "Task", "try it", "A task on a live cluster") }
            </div>
        }
    }

    fn exam(&self) -> Html {
        let minutes = Station::Exam.minutes(self.progress);
        let aside = match self.progress.open_exercises().count() as u32 {
            0 => format!("✓ all {EXERCISES} answered"),
            EXERCISES => format!("{EXERCISES} exercises, {minutes} min"),
            left => format!("{left} of {EXERCISES} left, {minutes} min"),
        };
        let face = self.face(LESSONS as usize + 1, "Exam".into(), "Have you understood it?", aside.into());
        self.card(&[Station::Exam], self.button(Station::Exam, face))
    }

    /// Returns the contents of the card at this position on the path.
    fn face(&self, position: usize, name: String, question: &'static str, progress: Html) -> Html {
        // The pictures come with the page, like its style sheets.
        let picture = self.pictures.lines().nth(position).map(|svg| Html::from_html_unchecked(svg.to_owned().into()));
        html! {
            <>
                <span class="thumbnail" aria-hidden="true">{ picture }</span>
                <small class="name">{ name }</small>{ " " }<strong>{ question }</strong>{ " " }
                <small class="so-far">{ progress }</small>
            </>
        }
    }

    fn card(&self, stations: &[Station], content: Html) -> Html {
        let is_finished = stations.iter().all(|station| station.is_done(self.progress));
        let is_here = stations.contains(&self.next);
        html! { <li class={classes!(is_finished.then_some("finished"), is_here.then_some("here"))}>{ content }</li> }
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
