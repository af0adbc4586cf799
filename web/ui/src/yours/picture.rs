//! Draws the roles of the servers, the incidents and their causes.

use raftarium_observe::{Code, Doing, Effect, Incident, Lane, Mark, Moment, Outage, Stretch};
use raftarium_readers::logs::Report;
use raftarium_sim::Order;
use raftarium_sim::core::Term;
use yew::prelude::*;

use crate::widgets::term;
use crate::yours::length;
use crate::yours::window::{Window, marks};

/// The number of labels on the axis.
const TICKS: usize = 5;
/// The width of a letter in a label, in pixels. Large type fits, too.
const LETTER: f64 = 8.5;
/// The roles, with their classes and their words.
const ROLES: [(Doing, &str, &str); 5] = [
    (Doing::Leads, "leads", "leads"),
    (Doing::Replaced, "replaced", "thinks that it leads"),
    (Doing::Follows, "follows", "follows"),
    (Doing::Alone, "alone", "has no leader"),
    (Doing::Down, "down", "doesn't run"),
];

/// A report in a window.
#[derive(Clone, Copy)]
pub(super) struct ReportDrawing<'a> {
    pub(super) report: &'a Report,
    pub(super) chosen: Option<&'a Incident>,
    pub(super) window: Window,
    pub(super) all: Window,
    /// The width in pixels.
    pub(super) width: f64,
}

impl<'a> ReportDrawing<'a> {
    /// Returns the names beside the lanes.
    pub(super) fn names(self) -> Html {
        let name = |(server, lane): (usize, &Lane)| {
            let class = classes!("name", (!lane.has_log).then_some("none"), self.marked(server));
            html! { <div {class} title={lane.name.clone()}>{ &lane.short_name }</div> }
        };
        html! { <div class="names" aria-hidden="true">{ for self.servers().map(name) }</div> }
    }

    /// Returns the axis, the incidents and the lanes.
    pub(super) fn lanes(self) -> Html {
        let tick = |tick: usize| {
            let part = tick as f64 / TICKS as f64;
            let at = Moment((self.window.from + (self.window.to - self.window.from) * part) as i64);
            html! { <span class="tick" style={format!("left:{:.2}%", part * 100.0)}>{ at.clock() }</span> }
        };
        html! {
            <>
                { for (0..TICKS).map(tick) }
                { for self.report.gaps.iter().map(|gap| self.gap(gap)) }
                { for self.report.incidents.iter().map(|incident| self.incident(incident)) }
                { for self.servers().map(|(server, lane)| self.lane(server, lane)) }
            </>
        }
    }

    /// Explains the signs that the picture uses.
    pub(super) fn legend(self) -> Html {
        let sign =
            |class: Classes, words: &'static str| html! { <li><span class="lane"><i {class} /></span>{ words }</li> };
        let stretches = || self.report.servers.iter().flat_map(|lane| &lane.stretches);
        let roles = ROLES.into_iter().filter(|(state, ..)| stretches().any(|one| one.state == *state));
        let is_open = self.chosen.is_some_and(|incident| incident.causes[0].code == Code::NotInLog);
        html! {
            <ul class="signs">
                if self.report.incidents.iter().flat_map(marks).next().is_some() {
                    { sign(classes!("fault"), if is_open { "sign of trouble" } else { "cause" }) }
                }
                if self.report.incidents.iter().any(|incident| uncertain(incident).is_some()) {
                    { sign(classes!("maybe"), "began in this time") }
                }
                { for roles.map(|(_, class, words)| sign(classes!("bar", class, term::class(Term(1))), words)) }
                <li>{ "Each term has its colour. A term is the time of one leader." }</li>
            </ul>
        }
    }

    /// Describes a moment for screen readers.
    pub(super) fn said(self, at: Moment) -> String {
        let is_now = |(from, to): (Moment, Moment)| from <= at && at <= to;
        let mut said = at.clock();
        if self.report.gaps.iter().any(|gap| is_now(self.all.ends(gap.from, gap.to))) {
            said += ", no leader";
        }
        for incident in self.report.incidents.iter().filter(|one| is_now(self.all.ends(one.from, one.to))) {
            said += &format!(", {}", title(incident));
        }
        for (server, lane) in self.servers() {
            let now = lane.stretches.iter().rev().find(|one| is_now((one.from, one.to)));
            if let Some((.., does)) = now.and_then(|now| ROLES.iter().find(|role| role.0 == now.state)) {
                said += &format!(", {} {does}", lane.name);
            }
            if let Some(mark) = self.marks(server).find(|mark| is_now((mark.from, mark.to))) {
                said += &format!(", {}: {}", lane.name, mark.label);
            }
        }
        said
    }

    /// Returns the servers with their places in the report, sorted by name. Those without a log come last.
    fn servers(self) -> impl Iterator<Item = (usize, &'a Lane)> {
        let mut servers: Vec<_> = self.report.servers.iter().enumerate().collect();
        servers.order_by_key(|&(_, lane)| (!lane.has_log, &lane.name));
        servers.into_iter()
    }

    fn is_chosen(self, incident: &Incident) -> bool {
        self.chosen.is_some_and(|chosen| std::ptr::eq(chosen, incident))
    }

    /// Returns the marks on a lane. Those of the chosen incident come first.
    fn marks(self, server: usize) -> impl Iterator<Item = &'a Mark> {
        let others = self.report.incidents.iter().filter(move |incident| !self.is_chosen(incident));
        self.chosen.into_iter().chain(others).flat_map(marks).filter(move |mark| mark.server == server)
    }

    /// Returns the class of a lane with marks, which is taller. Its height doesn't depend on the window.
    fn marked(self, server: usize) -> Option<&'static str> {
        self.marks(server).next().map(|_| "marked")
    }

    /// Returns the style of an element between two moments.
    fn between(self, from: Moment, to: Moment) -> String {
        let (left, right) = (self.window.place(from).min(99.7), self.window.place(to));
        format!("left:{left:.2}%;width:{:.2}%", (right - left).max(0.15))
    }

    /// Returns the edges of a label in pixels, and its style. It is centred on a time, and stays within the picture.
    fn label(self, from: Moment, to: Moment, words: &str) -> (f64, f64, String) {
        let middle = (self.window.place(from) + self.window.place(to)) / 200.0 * self.width;
        let width = (words.chars().count() as f64 * LETTER).min(self.width);
        let left = (middle - width / 2.0).min(self.width - width).max(0.0);
        let align = match left {
            _ if left <= 0.0 && middle < width / 4.0 => "left",
            _ if middle > self.width - width / 4.0 => "right",
            _ => "center",
        };
        (left, left + width, format!("left:{left:.0}px;width:{:.0}px;text-align:{align}", width.floor()))
    }

    /// Draws a time without a leader that is no incident, such as the first start.
    fn gap(self, gap: &Outage) -> Html {
        let (from, to) = self.all.ends(gap.from, gap.to);
        let mut incidents = self.report.incidents.iter().map(|incident| self.all.ends(incident.from, incident.to));
        if !self.window.shows(from, to) || incidents.any(|(start, end)| start <= from && to <= end) {
            return Html::default();
        }
        let title = format!("No leader for {}", length(std::time::Duration::from_micros(to.0.abs_diff(from.0))));
        html! { <div class="hole mild" style={self.between(from, to)} {title} /> }
    }

    fn incident(self, incident: &Incident) -> Html {
        // Trouble on some servers would hide the outages, and its marks show it.
        if incident.effect == Effect::SomeServers && !self.is_chosen(incident) {
            return Html::default();
        }
        let (from, to) = self.all.ends(incident.from, incident.to);
        let maybe = uncertain(incident);
        let (earliest, sure) = maybe.map_or((from, from), |(earliest, latest)| (earliest, latest.min(to)));
        let mild = (incident.effect == Effect::SomeServers).then_some("mild");
        let title = title(incident);
        html! {
            <>
                if maybe.is_some() && self.window.shows(earliest, sure) {
                    <div class={classes!("maybe", mild)} style={self.between(earliest, sure)} />
                }
                if self.window.shows(sure, to) {
                    <div class={classes!("hole", mild)} style={self.between(sure, to)} title={title.to_owned()} />
                }
                if self.is_chosen(incident) && self.window.shows(earliest, to) {
                    <span class="harm" style={self.label(earliest, to, title).2} title={title.to_owned()}>{ title }</span>
                }
            </>
        }
    }

    fn lane(self, server: usize, lane: &Lane) -> Html {
        let bar = |one: &Stretch| {
            let class = ROLES.iter().find(|role| role.0 == one.state).map_or("unknown", |role| role.1);
            let term = one.term.map_or("t0", |number| term::class(Term(number)));
            let pixels = (self.window.place(one.to) - self.window.place(one.from)) / 100.0 * self.width;
            let label = one.term.map_or_else(|| "leads".to_owned(), |number| format!("leads term {number}"));
            let label = (one.state == Doing::Leads && pixels > (label.len() + 1) as f64 * LETTER).then_some(label);
            html! { <div class={classes!("bar", class, term)} style={self.between(one.from, one.to)}>{ label }</div> }
        };
        // A label that would cover another one appears at a closer zoom.
        let mut taken: Vec<(f64, f64)> = Vec::new();
        let fault = |mark: &Mark| {
            let (left, right, style) = self.label(mark.from, mark.to, &mark.label);
            let is_free = taken.iter().all(|other| right <= other.0 || other.1 <= left);
            taken.extend(is_free.then_some((left, right)));
            html! {
                <>
                    <div class="fault" style={self.between(mark.from, mark.to)} title={mark.label.clone()} />
                    if is_free {
                        <span class="cause" {style} title={mark.label.clone()}>{ &mark.label }</span>
                    }
                </>
            }
        };
        let faults: Html = self.marks(server).filter(|mark| self.window.shows(mark.from, mark.to)).map(fault).collect();
        html! {
            <div class={classes!("lane", self.marked(server))}>
                { for lane.stretches.iter().filter(|one| self.window.shows(one.from, one.to)).map(bar) }
                { faults }
            </div>
        }
    }
}

/// Returns the name of an incident among others. The headline of a mild one speaks of the whole logs.
pub(super) fn title(incident: &Incident) -> &str {
    match incident.effect {
        Effect::SomeServers if incident.causes.iter().all(|cause| cause.code == Code::NoFault) => "A harmless change",
        Effect::SomeServers => "Trouble on some servers",
        _ => &incident.headline,
    }
}

/// Returns the time in which an incident began, if the logs don't show the moment.
pub(super) fn uncertain(incident: &Incident) -> Option<(Moment, Moment)> {
    let (earliest, latest) = (incident.earliest.or(incident.from)?, incident.latest.or(incident.from)?);
    (earliest < latest).then_some((earliest, latest))
}
