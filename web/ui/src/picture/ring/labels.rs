//! The labels beside the servers: roles, votes, and the moments of a leader.
//!
//! A label has a role and a detail. If the ring has room for one line only, the more important one is shown. Many
//! servers share one label, which is about the leader or the best candidate. If a small ring has no room for all
//! labels, the less important ones are left out.

use std::rc::Rc;

use raftarium_sim::core::{Instant, NodeId, Role};
use yew::prelude::*;

use crate::picture::ring::Setting;
use crate::picture::ring::disc::Disc;
use crate::picture::ring::layout::{LINE_HEIGHT, Ring};
use crate::picture::ring::moment::{Feat, Moment};
use crate::picture::ring::obstacles::{Area, Obstacles};
use crate::picture::ring::tally::Tally;
use crate::picture::words::width_in_ems;
use crate::widgets::geometry::{Point, px};
use crate::widgets::term;

/// The area of a label is larger than its words, so it may overlap another area by this many pixels.
const PADDING: f64 = 4.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    /// The servers that may have a label.
    pub(crate) discs: Vec<Disc>,
    pub(crate) moments: Vec<Moment>,
    pub(crate) setting: Setting,
}

/// Returns the servers that may have a label.
pub(crate) fn labelled(discs: &[Disc], ring: &Ring, setting: Setting) -> Vec<Disc> {
    if !ring.many {
        return discs.iter().filter(|disc| setting == Setting::Lab || disc.label().is_some()).cloned().collect();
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
    html! { <Shown ring={Rc::clone(&props.ring)} discs={props.discs.clone()} setting={props.setting} {moments} /> }
}

/// Screen readers skip the labels, because each server has a more detailed name.
#[component]
fn Shown(Props { ring, discs, moments, setting }: &Props) -> Html {
    let labels = arrange(ring, discs, moments, *setting).into_iter().map(|label| label.draw(ring));
    html! { <g aria-hidden="true">{ for labels }</g> }
}

/// The words beside one server, and their place.
pub(super) struct Label<'a> {
    pub(super) disc: &'a Disc,
    pub(super) lines: Vec<String>,
    pub(super) area: Area,
    is_moment: bool,
}

/// Returns the labels that have room. Leaders choose first, then candidates, and then the others.
pub(super) fn arrange<'a>(ring: &Ring, discs: &'a [Disc], moments: &[Moment], setting: Setting) -> Vec<Label<'a>> {
    let servers = ring.servers.iter().map(|place| Area::disc(*place, ring.radius));
    let mut taken = Obstacles(servers.chain(ring.clients.iter().map(|seat| seat.frame)).collect());

    let mut labels = Vec::new();
    for role in [Some(Role::Leader), Some(Role::Candidate), Some(Role::PreCandidate), None, Some(Role::Follower)] {
        for disc in discs.iter().filter(|disc| disc.role == role) {
            let feat = feat_of(disc, moments);
            let lines = match (&disc.wording, recent_vote(disc, discs, moments)) {
                (Some(wording), _) => wording.label.clone(),
                _ if ring.many => vec![headline(disc, feat)],
                (None, Some(candidate)) => vec![format!("voted for {candidate}")],
                (None, None) => lines(disc, feat, ring.plan.lines(), setting),
            };
            if lines.is_empty() {
                continue;
            }

            let area = area_for(&lines, disc, ring);
            if taken.gap(&area) >= -PADDING {
                taken.0.push(area);
                labels.push(Label { disc, lines, area, is_moment: feat.is_some() });
            }
        }
    }
    labels
}

fn feat_of<'a>(disc: &Disc, moments: &'a [Moment]) -> Option<&'a Feat> {
    moments.iter().find(|moment| moment.server == disc.id).map(|moment| &moment.feat)
}

/// Returns the server that has the vote of `voter`, while the election of their term is open or has just been won.
fn recent_vote(voter: &Disc, discs: &[Disc], moments: &[Moment]) -> Option<NodeId> {
    let chosen = discs.iter().find(|disc| Some(disc.id) == voter.vote && disc.term == voter.term)?;
    let has_won = matches!(feat_of(chosen, moments), Some(Feat::Won { .. }));
    (has_won || chosen.role == Some(Role::Candidate)).then_some(chosen.id)
}

/// Returns at most `room` lines about a server.
fn lines(disc: &Disc, feat: Option<&Feat>, room: usize, setting: Setting) -> Vec<String> {
    let Some(role) = disc.label() else { return Vec::new() };

    // The texts of the course speak of "the leader", so that word never gives way to a detail.
    let keeps_role = setting == Setting::Course && disc.role == Some(Role::Leader);
    if keeps_role && room == 1 {
        return vec![role.to_owned()];
    }

    let (role, detail) = match (feat, &disc.tallies[..]) {
        (Some(Feat::Won { votes: Some(votes), voters }), _) if room > 1 => {
            (if keeps_role { role } else { "wins with" }, format!("{votes} of {voters} votes"))
        }
        (Some(Feat::Won { .. }), _) => (role, format!("wins term {}", disc.term)),
        (Some(Feat::Committed(entry)), _) => (role, format!("commits {entry}")),
        (None, []) if disc.is_old && disc.holds.is_none() && room > 1 => (role, format!("of term {}", disc.term)),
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

/// Returns the area of `lines` inside the room that the layout has kept, as near to their server as possible.
fn area_for(lines: &[String], disc: &Disc, ring: &Ring) -> Area {
    let at = ring.plan.numbering.place(disc.id);
    let room = &ring.labels[if ring.many { 0 } else { at }];
    let goal = if ring.many { room.centre } else { ring.servers[at] };

    let font = ring.plan.font();
    let longest = lines.iter().map(|line| width_in_ems(line)).fold(0.0, f64::max);
    let width = (font * (longest + 1.3)).min(2.0 * room.half.x);
    let height = font * (LINE_HEIGHT * lines.len() as f64 + 0.3);
    let half = Point::new(width / 2.0, height / 2.0);
    Area::frame(room.nearest(half, goal), half)
}

impl Label<'_> {
    /// Draws the label. The style sheet decides whether it has a frame.
    fn draw(self, ring: &Ring) -> Html {
        let Self { disc, lines, area: Area { centre, half, .. }, is_moment } = self;
        let place = ring.servers[ring.plan.numbering.place(disc.id)];
        let glow = if ring.many { 2.2 * ring.radius + 6.0 } else { ring.radius + 13.0 };
        let class = classes!("words", disc.classes(), term::class(disc.term), is_moment.then_some("moment"));

        let (left, top) = (centre.x - half.x, centre.y - half.y);
        let texts = lines.iter().zip(0..).map(|(line, row)| {
            let y = top + ring.plan.font() * (1.15 + LINE_HEIGHT * f64::from(row));
            html! { <text class="label" x={px(centre.x)} y={px(y)}>{ line }</text> }
        });
        html! {
            <g key={disc.id.0} {class}>
                if is_moment {
                    <circle class="glow" cx={px(place.x)} cy={px(place.y)} r={px(glow)} />
                }
                <rect class="plate" x={px(left)} y={px(top)} width={px(2.0 * half.x)} height={px(2.0 * half.y)} rx="8" />
                { for texts }
            </g>
        }
    }
}
