//! The labels beside the servers: roles, votes, and the moments of a leader.
//!
//! A label has a role and a detail. If the ring has room for one line only, the more important one is shown. Many
//! servers share one label, which is about the leader or the best candidate.

use std::rc::Rc;

use raftarium_sim::core::{Instant, Role};
use yew::prelude::*;

use crate::picture::ring::disc::Disc;
use crate::picture::ring::layout::{LINE_HEIGHT, Ring};
use crate::picture::ring::moment::{Feat, Moment};
use crate::picture::ring::obstacles::Area;
use crate::picture::ring::tally::Tally;
use crate::widgets::geometry::{Point, px};
use crate::widgets::term;

/// The average width of a letter, relative to the size of the type.
const LETTER: f64 = 0.54;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    /// The servers that have a label.
    pub(crate) discs: Vec<Disc>,
    pub(crate) moments: Vec<Moment>,
}

/// Returns the servers that have a label.
pub(crate) fn labelled(discs: &[Disc], ring: &Ring) -> Vec<Disc> {
    if !ring.many {
        return discs.iter().filter(|disc| disc.label().is_some()).cloned().collect();
    }

    let leads = |disc: &Disc| disc.role == Some(Role::Leader);
    let rank = |disc: &&Disc| (leads(disc), disc.term, disc.tallies.first().map(|tally| tally.granted));
    discs.iter().filter(|disc| leads(disc) || !disc.tallies.is_empty()).max_by_key(rank).cloned().into_iter().collect()
}

/// Follows the time, and draws the labels again only when a moment ends.
#[component]
pub(crate) fn Labels(props: &Props) -> Html {
    let now = use_context::<Instant>().unwrap_or_default();
    let moments: Vec<Moment> = props.moments.iter().filter(|moment| moment.is_shown(now)).cloned().collect();
    html! { <Shown ring={Rc::clone(&props.ring)} discs={props.discs.clone()} {moments} /> }
}

/// Screen readers skip the labels, because each server has a more detailed name.
#[component]
fn Shown(Props { ring, discs, moments }: &Props) -> Html {
    let labels = discs.iter().map(|disc| {
        let feat = moments.iter().find(|moment| moment.server == disc.id).map(|moment| &moment.feat);
        let at = ring.plan.numbering.place(disc.id);
        let (place, room) = (ring.servers[at], &ring.labels[if ring.many { 0 } else { at }]);
        let lines = if ring.many { vec![headline(disc, feat)] } else { lines(disc, feat, ring.plan.lines()) };

        let kind = feat.map(|_| "moment");
        let glow = if ring.many { 2.2 * ring.radius + 6.0 } else { ring.radius + 13.0 };
        html! {
            <g key={disc.id.0} class={classes!("words", disc.classes(), term::class(disc.term), kind)}>
                if feat.is_some() {
                    <circle class="glow" cx={px(place.x)} cy={px(place.y)} r={px(glow)} />
                }
                { label(&lines, room, if ring.many { room.centre } else { place }, ring.plan.font()) }
            </g>
        }
    });
    html! { <g aria-hidden="true">{ for labels }</g> }
}

/// Returns at most `room` lines about a server.
fn lines(disc: &Disc, feat: Option<&Feat>, room: usize) -> Vec<String> {
    let role = disc.label().unwrap_or_default();
    let (role, detail) = match (feat, &disc.tallies[..]) {
        (Some(Feat::Won { votes: Some(votes), voters }), _) if room > 1 => {
            ("wins with", format!("{votes} of {voters} votes"))
        }
        (Some(Feat::Won { .. }), _) => (role, format!("wins term {}", disc.term)),
        (Some(Feat::Committed(entry)), _) => (role, format!("commits {entry}")),
        (None, []) if disc.is_old && room > 1 => (role, format!("of term {}", disc.term)),
        (None, []) => return vec![role.to_owned()],
        (None, [_]) if disc.role == Some(Role::PreCandidate) => (role, format!("{} agree", votes(&disc.tallies))),
        (None, [_]) => (role, format!("{} votes", votes(&disc.tallies))),
        (None, both) => (role, votes(both)),
    };
    if room > 1 { vec![role.to_owned(), detail] } else { vec![detail] }
}

/// Returns the only label of many servers.
fn headline(disc: &Disc, feat: Option<&Feat>) -> String {
    match (feat, &disc.tallies[..]) {
        (Some(Feat::Won { .. }), _) => format!("{} wins", disc.id),
        (Some(Feat::Committed(_)), _) => format!("{} commits", disc.id),
        (None, [_]) => format!("{}: {}", disc.id, votes(&disc.tallies)),
        (None, [_, ..]) => format!("{} asks", disc.id),
        (None, []) => format!("{} leads", disc.id),
    }
}

/// Returns `2 of 5`, or `2/3 and 1/3` for a joint membership.
fn votes(tallies: &[Tally]) -> String {
    let of = if tallies.len() > 1 { "/" } else { " of " };
    tallies.iter().map(|tally| format!("{}{of}{}", tally.granted, tally.voters)).collect::<Vec<_>>().join(" and ")
}

/// Draws `lines` inside of `room`, as near to `server` as possible. The style sheet decides whether they have a frame.
fn label(lines: &[String], room: &Area, server: Point, font: f64) -> Html {
    let letters = lines.iter().map(String::len).max().unwrap_or(0) as f64;
    let width = (font * (letters * LETTER + 1.3)).min(2.0 * room.half.x);
    let height = font * (LINE_HEIGHT * lines.len() as f64 + 0.3);
    let Point { x, y } = room.nearest(Point::new(width / 2.0, height / 2.0), server);

    let top = y - height / 2.0;
    let texts = lines.iter().zip(0..).map(|(line, row)| {
        let y = top + font * (1.15 + LINE_HEIGHT * f64::from(row));
        html! { <text class="label" x={px(x)} y={px(y)}>{ line }</text> }
    });
    html! {
        <>
            <rect class="plate" x={px(x - width / 2.0)} y={px(top)} width={px(width)} height={px(height)} rx="8" />
            { for texts }
        </>
    }
}
