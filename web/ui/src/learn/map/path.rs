//! The ten parts of the course.

use yew::prelude::*;

use crate::common::library::shelf::Card;
use crate::facts::path::Station;
use crate::facts::progress::{LESSONS, Progress};
use crate::learn::map::{Course, tour};
use crate::state::{Action, OpenAction, PlaceAction, PracticeAction, Shelf, Wanted, latest, on};

impl Course<'_> {
    /// Returns the button that continues the course.
    pub(super) fn go_on(&self) -> Html {
        let (words, action) = match Station::next(self.progress) {
            _ if tour::stopped_at(self.progress).is_some() => ("Continue the tour".to_owned(), self.open_tour()),
            _ if tour::is_next(self.progress) => ("Take the tour".to_owned(), self.open_tour()),
            Some(next @ Station::Attack(number)) => (format!("Continue with attack {number}"), self.open(next)),
            Some(next @ Station::Lesson(number)) => (format!("Continue with lesson {number}"), self.open(next)),
            None => ("Practise".to_owned(), PracticeAction::Start.into()),
        };
        html! { <button type="button" class="button primary" onclick={on(self.dispatch, action)}>{ words }</button> }
    }

    pub(super) fn path(&self) -> Html {
        let next = if tour::is_next(self.progress) { None } else { Station::next(self.progress) };
        let part = |number: u32| {
            let stations = [Station::Attack(number), Station::Lesson(number)];
            let is_done = stations.iter().all(|station| station.is_done(self.progress));
            let is_here = next.is_some_and(|next| stations.contains(&next));
            html! {
                <li class={classes!(is_done.then_some("finished"), is_here.then_some("here"))}>
                    <span class="number" aria-hidden="true">{ number }</span>
                    { for stations.map(|station| self.station(station, next)) }
                </li>
            }
        };

        html! {
            <section class="path" aria-label="The path">
                <h3>{ "Then, Raft in depth" }</h3>
                <p class="extent">{ summary(self.progress) }</p>
                <p class="column-names" aria-hidden="true"><span /><span>{ "Attack" }</span><span>{ "Lesson and task" }</span></p>
                <ol>{ for (1..=LESSONS).map(part) }</ol>
            </section>
        }
    }

    fn station(&self, station: Station, next: Option<Station>) -> Html {
        let (name, card) = match station {
            Station::Attack(number) => (format!("Attack {number}"), self.attacks.get(number as usize - 1)),
            Station::Lesson(number) => (format!("Lesson {number}"), self.lessons.get(number as usize - 1)),
        };
        let (is_next, is_done) = (next == Some(station), station.is_done(self.progress));
        let minutes = format!("{} min", station.minutes());
        let aside = match (is_done, is_next) {
            (true, _) => "✓ done".to_owned(),
            (false, true) => format!("You are here · {minutes}"),
            (false, false) => minutes,
        };

        let class = classes!("station", is_done.then_some("finished"));
        html! {
            <button type="button" {class} aria-current={is_next.then_some("step")} onclick={on(self.dispatch, self.open(station))}>
                <span class="unseen">{ format!("{name}: ") }</span>
                <strong>{ card.map_or("…", Card::short_title) }</strong>{ " " }<small>{ aside }</small>
            </button>
        }
    }

    /// Returns the action that opens a station. One that was left for the map continues at its moment.
    fn open(&self, station: Station) -> Action {
        let (state, is_begun) = (latest(), !station.is_done(self.progress));
        let behind = state.place.of_run();
        let wanted = match station {
            Station::Attack(number) if is_begun && behind.attack().is_some_and(|it| it.level.number == number) => None,
            Station::Lesson(number) if is_begun && behind.lesson().is_some_and(|it| it.number() == number) => None,
            Station::Attack(number) => Some(Wanted::new(Shelf::Attacks, number.to_string())),
            Station::Lesson(number) => {
                let is_it = |name: &str| self.lessons.get(number as usize - 1).is_some_and(|card| card.name == name);
                let place = Wanted::saved_place(self.progress).filter(|place| is_begun && is_it(&place.name));
                place.or_else(|| Some(Wanted::new(Shelf::Lessons, number.to_string())))
            }
        };
        wanted.map_or(PlaceAction::ShowPage(None).into(), |wanted| OpenAction::Want(wanted).into())
    }
}

fn summary(progress: &Progress) -> String {
    let all: u32 = Station::all().map(Station::minutes).sum();
    let left: u32 = Station::all().filter(|station| !station.is_done(progress)).map(Station::minutes).sum();
    match left {
        0 => "You have finished all ten parts. Now test yourself.".to_owned(),
        _ if left == all => {
            format!(
                "The ten parts take about {all} minutes. In each part, you attack a cluster, and then take a lesson."
            )
        }
        _ => format!("About {left} of {all} minutes are left. Take the parts in any order."),
    }
}
