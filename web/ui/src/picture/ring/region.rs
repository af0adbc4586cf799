//! Sets of servers as tinted regions with captions: the sides of a partition, the two lists of a joint membership, or two
//! groups that a reader marks.
//!
//! A side is a thick line through neighbours of the same group. A scattered group has several such patches, because
//! one patch around all its servers would also cover those of other groups.

use std::rc::Rc;

use raftarium_sim::core::{NodeId, Term};
use raftarium_sim::stage::joint::{Joint, List};
use yew::prelude::*;

use crate::picture::ring::Cuts;
use crate::picture::ring::layout::{LINE_HEIGHT, Ring};
use crate::picture::ring::members::Cover;
use crate::picture::ring::obstacles::{Area, Obstacles, best};
use crate::picture::ring::partition::{Group, is_between};
use crate::picture::ring::route::Route;
use crate::picture::ring::strength::Strength;
use crate::picture::words::{Word, Words, width_in_ems};
use crate::widgets::geometry::{Point, px};
use crate::widgets::term;

/// The costs of a caption that a line crosses or that stands on another side, and of one that a client's message might
/// cover later. A pixel of overlap costs 1, and a caption that costs more than [`TOLERATED`] is left out.
const CROSSED: f64 = 100.0;
const IN_THE_WAY: f64 = 0.5;
const TOLERATED: f64 = 4.0;

/// One of the two groups of servers that a reader marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Marked {
    pub(crate) name: String,
    pub(crate) servers: Vec<NodeId>,
    /// The term whose colour the group borrows.
    pub(crate) colour: Term,
}

/// A tinted set of servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Region {
    patch: Patch,
    /// The term whose colour it has. Term 0 is grey.
    colour: Term,
    pub(crate) caption: Vec<String>,
    /// The servers beside which the caption may stand.
    near: Group,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Patch {
    /// One patch for each run of neighbours.
    Runs(Group),
    /// One patch through all these servers, which may cross another region.
    Whole(Group),
    /// One of the lists of a joint membership. It covers no other server.
    Members(List, Group),
}

impl Region {
    /// Returns a side of a partition. Without its `strength`, it doesn't tell whether it has a majority.
    pub(super) fn of_side(side: &Group, strength: Option<&Strength>, words: &Words) -> Self {
        Self {
            patch: Patch::Runs(side.clone()),
            colour: strength.and_then(Strength::ruling_term).unwrap_or(Term(0)),
            caption: strength.map_or_else(Vec::new, |strength| strength.lines(words)),
            near: side.clone(),
        }
    }

    /// Returns only the caption of this region.
    pub(super) fn without_tint(self) -> Self {
        Self { patch: Patch::Runs(Group::new()), colour: Term(0), ..self }
    }

    /// Returns the old members and the new members. Each name stands beside a server that is only in its list, if there is one.
    pub(super) fn of_joint(joint: &Joint, ring: &Ring) -> [Self; 2] {
        let id = |at: &usize| ring.plan.numbering.id(*at);
        List::BOTH.map(|list| {
            let members = Group::from_iter((0..ring.servers.len()).filter(|at| joint.members(list).contains(&id(at))));
            let mut near = members.clone();
            near.retain(|at| !joint.is_in_both(id(at)));
            if near.is_empty() {
                near.clone_from(&members);
            }
            Self { patch: Patch::Members(list, members), colour: Term(0), caption: vec![list.name().to_owned()], near }
        })
    }

    /// Returns the positions of the servers, if the region is this list of a joint membership.
    #[cfg(test)]
    pub(crate) fn members_of(&self, wanted: List) -> Option<&Group> {
        match &self.patch {
            Patch::Members(list, members) if *list == wanted => Some(members),
            _ => None,
        }
    }

    /// Returns a caption for each server that is in both marked groups, and the regions of the groups.
    pub(super) fn of_marks(groups: &[Marked], ring: &Ring, words: &Words) -> Vec<Self> {
        let id = |at: &usize| ring.plan.numbering.id(*at);
        let is_shared = |at: &usize| groups.len() > 1 && groups.iter().all(|group| group.servers.contains(&id(at)));

        let mut regions = Vec::new();
        for at in (0..ring.servers.len()).filter(is_shared) {
            let caption = vec![words.fill(Word::InBoth, &[("server", &id(&at))])];
            regions.push(Self { patch: Patch::Whole(Group::new()), colour: Term(0), caption, near: vec![at] });
        }
        for Marked { name, servers, colour } in groups.iter().filter(|group| !group.servers.is_empty()) {
            let (mut members, mut own) = (Group::new(), Group::new());
            for at in (0..ring.servers.len()).filter(|at| servers.contains(&id(at))) {
                members.push(at);
                if !is_shared(&at) {
                    own.push(at);
                }
            }

            let near = if own.is_empty() { members.clone() } else { own };
            regions.push(Self { patch: Patch::Whole(members), colour: *colour, caption: vec![name.clone()], near });
        }
        regions
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) ring: Rc<Ring>,
    pub(super) cuts: Rc<Cuts>,
    pub(super) regions: Vec<Region>,
    /// The places of the clients that are drawn.
    pub(super) clients: Vec<usize>,
    /// The clients that wait, each with its server.
    pub(super) ways: Vec<[usize; 2]>,
}

/// Draws the regions and their captions.
#[component]
pub(super) fn Regions(props: &Props) -> Html {
    let Props { ring, .. } = props;
    let servers = ring.servers.iter().map(|place| ring.disc(*place));
    let mut taken = Obstacles(servers.chain(props.clients.iter().map(|at| ring.clients[*at].frame)).collect());

    let mut regions = Vec::new();
    for Region { patch, colour, caption: lines, near } in &props.regions {
        let placed = match patch {
            Patch::Members(list, members) => place_name(*list, [near, members], &taken, props),
            _ => place_caption(lines, near, &taken, props).map(|(lines, area)| (lines.to_vec(), area)),
        };
        taken.0.extend(placed.as_ref().map(|(_, area)| *area));

        let plain = |path| Cover { path, thickness: thickness(ring), spokes: String::new() };
        let (cover, kind) = match patch {
            Patch::Runs(group) => (plain(patches(ring, group)), None),
            Patch::Whole(group) => (plain(outline(ring, group)), Some("chosen")),
            Patch::Members(list, group) => (Cover::of(ring, *list, group), Some(list.word())),
        };
        regions.push(html! {
            <g class={classes!("region", kind, term::class(*colour))}>
                <g class="patch">
                    <path d={cover.path} stroke-width={px(2.0 * cover.thickness)} />
                    <path d={cover.spokes} stroke-width={px(0.7 * ring.radius)} />
                </g>
                { placed.map(|(lines, area)| caption(&lines, area, ring)) }
            </g>
        });
    }
    html! { <g aria-hidden="true">{ for regions }</g> }
}

/// Returns the distance from the centre of a server to the edge of its region.
pub(super) fn thickness(ring: &Ring) -> f64 {
    ring.radius + ring.arc() + if ring.many { 1.5 } else { 4.0 }
}

/// Returns the path through each run of neighbours in a group.
fn patches(ring: &Ring, group: &Group) -> String {
    let count = ring.servers.len();
    let mut path = String::new();
    for &first in group.iter().filter(|at| !group.contains(&((**at + count - 1) % count))) {
        let run = (first..first + count).map(|at| at % count).take_while(|at| group.contains(at));
        let mut places = Vec::from_iter(run.map(|at| ring.servers[at]));

        // Many servers get a band along the ring. The way back keeps its inside empty.
        if ring.many {
            places.extend(places.clone().into_iter().rev());
        }
        let (start, route) = (places[0], Route::new(places[0]).through(&places));
        let control = inward_bend(ring, group, route.end().toward(start, 0.5));
        path += &if places.len() > 2 && !ring.many { route.curve(control, start) } else { route }.path;
    }
    path
}

/// Returns the path around all servers of a group.
pub(super) fn outline(ring: &Ring, group: &Group) -> String {
    let places = Vec::from_iter(group.iter().map(|at| ring.servers[*at]));
    places.first().map_or_else(String::new, |first| Route::new(*first).through(&places).line(*first).path)
}

/// Returns the control point of the edge that closes a patch. It bends the edge away from a near server of another side.
fn inward_bend(ring: &Ring, group: &Group, middle: Point) -> Point {
    let others = (0..ring.servers.len()).filter(|at| !group.contains(at)).map(|at| ring.servers[at]);
    let Some(nearest) = best(others, |place| place.distance(middle)) else { return middle };

    // A curve reaches half of the way to its control point.
    let missing = (2.0 * thickness(ring) + 0.5 * ring.radius - nearest.distance(middle)).max(0.0);
    middle.along(nearest.direction(middle), 2.0 * missing)
}

/// Returns as much of a caption as has room, and its place. The verdict in its last line matters most.
fn place_caption<'a>(
    lines: &'a [String],
    group: &Group,
    taken: &Obstacles,
    props: &Props,
) -> Option<(&'a [String], Area)> {
    let (count, verdict) = lines.split_at(lines.len().saturating_sub(1));
    [lines, verdict, count].into_iter().find_map(|lines| Some((lines, room_for(lines, group, taken, props)?)))
}

/// Returns the name of a list of members, and its place beside one of the `groups`. With little room, the name takes two
/// lines, or only its first word.
fn place_name(list: List, groups: [&Group; 2], taken: &Obstacles, props: &Props) -> Option<(Vec<String>, Area)> {
    let words = Vec::from_iter(list.name().split(' ').map(str::to_owned));
    let forms = [vec![list.name().to_owned()], words, vec![list.word().to_owned()]];
    let beside = |group| forms.iter().find_map(|lines| Some((lines.clone(), room_for(lines, group, taken, props)?)));
    groups.into_iter().find_map(beside)
}

/// What a bold "m" or "w" needs beyond the average letter, in ems. Otherwise, "new members" leaves a narrow picture.
const WIDE_LETTER: f64 = 0.3;

/// Returns a free place for the lines of a caption, near the servers of its group and on their side of the partition.
fn room_for(lines: &[String], group: &Group, taken: &Obstacles, props: &Props) -> Option<Area> {
    let Props { ring, cuts, ways, .. } = props;
    let font = ring.plan.font();
    let width = |line: &String| width_in_ems(line) + WIDE_LETTER * line.matches(['m', 'w']).count() as f64;
    let widest = lines.iter().map(width).reduce(f64::max)?;
    let half = Point::new(font * widest / 2.0, font * LINE_HEIGHT * lines.len() as f64 / 2.0);

    // Any link can appear under the pointer. Among many servers, a few of them stand for the rest.
    let mut crossing =
        Vec::from_iter(cuts.divide.lines.iter().chain(ways.iter().map(|&[from, to]| ring.way(from, to))));
    let stride = group.len().div_ceil(9);
    let members = || group.iter().copied().step_by(stride);
    let linked = if ring.many { Vec::from_iter(members()) } else { Vec::from_iter(0..ring.servers.len()) };
    for (number, &a) in linked.iter().enumerate() {
        crossing.extend(linked[..number].iter().map(|&b| ring.link(a, b)));
    }
    let possible = Vec::from_iter(members().filter(|_| !ring.clients.is_empty()).map(|at| ring.way(0, at)));

    let cost = |&(server, area): &(Point, Area)| {
        let overlap = (-taken.gap(&area)).max(0.0);
        if overlap > TOLERATED {
            return CROSSED + overlap;
        }

        let is_hit =
            |area: Area, routes: &[&Route]| routes.iter().any(|route| !Obstacles(vec![area]).is_free(&route.points));
        let nearest = best(0..ring.servers.len(), |at| ring.servers[*at].distance(area.centre));
        let is_elsewhere = nearest.is_some_and(|at| !group.contains(&at))
            || cuts.divide.borders.iter().any(|border| is_between(border, server, area.centre));
        if is_elsewhere || is_hit(area, &crossing) {
            return CROSSED;
        }

        // A message reaches about one line beyond its wire.
        let with_margin = Area::frame(area.centre, Point::new(half.x + font, half.y + font));
        overlap + if is_hit(with_margin, &possible) { IN_THE_WAY } else { 0.0 }
    };

    let mut choices = Vec::new();
    for (distance, turn) in [0.0, font, 3.0 * font].into_iter().flat_map(|it| (0..16).map(move |turn| (it, turn))) {
        choices.extend(members().map(|at| (ring.servers[at], beside(ring, at, half, distance, turn))));
    }
    best(choices.into_iter(), cost).filter(|choice| cost(choice) <= TOLERATED).map(|(_, area)| area)
}

/// Returns a box at this `distance` from the region of a server. Turn 0 is straight outside, and each further one lies
/// alternately to the right and to the left.
fn beside(ring: &Ring, at: usize, half: Point, distance: f64, turn: u32) -> Area {
    let place = ring.servers[at];
    let outward = ring.oval.centre.direction(place);
    let sign = if turn.is_multiple_of(2) { 1.0 } else { -1.0 };
    let angle = crate::widgets::trig::angle(outward.x, outward.y) + sign * 0.39 * f64::from(turn.div_ceil(2));

    let region = Area::disc(place, thickness(ring) + 2.0 + distance);
    Area::frame(place, half).beside(&region, Point::default().on_ellipse(1.0, 1.0, angle)).inside(ring.plan.size)
}

fn caption(lines: &[String], Area { centre, half, .. }: Area, ring: &Ring) -> Html {
    let font = ring.plan.font();
    let texts = lines.iter().zip(0..).map(|(line, row)| {
        let y = centre.y - half.y + font * (1.0 + LINE_HEIGHT * f64::from(row));
        html! { <text style={format!("font-size:{}px", px(font))} x={px(centre.x)} y={px(y)}>{ line }</text> }
    });
    Html::from_iter(texts)
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Command;
    use raftarium_sim::core::NodeId;

    use super::*;
    use crate::facts::reach::Reach;
    use crate::fixture;
    use crate::widgets::geometry::Size;

    #[test]
    fn a_caption_leaves_room_for_the_messages_of_the_client() {
        let mut timeline = fixture::timeline(5);
        timeline.dispatch(Command::Partition { groups: vec![vec![NodeId(1)]] }).expect("the server exists");

        for (width, height) in [(390.0, 230.0), (620.0, 430.0), (620.0, 450.0), (930.0, 700.0)] {
            let ring = Rc::new(Ring::sample(Size { width, height }, 5));
            let cuts = Rc::new(Cuts::new(Reach::of(&timeline.view()), &ring));
            let props = Props { ring: Rc::clone(&ring), cuts, regions: Vec::new(), clients: vec![0], ways: Vec::new() };
            let mut taken = ring.room();
            taken.0.truncate(ring.servers.len() + 1);

            let lines = ["1 of 5", "no majority"].map(str::to_owned);
            let (_, Area { centre, half, .. }) = place_caption(&lines, &vec![0], &taken, &props).expect("a place");
            let with_message = Area::frame(centre, Point::new(half.x, half.y + ring.plan.font()));
            assert!(Obstacles(vec![with_message]).is_free(&ring.way(0, 0).points), "{width}×{height}");
        }
    }

    #[test]
    fn both_sides_of_a_split_have_room_for_their_captions() {
        let sizes = [(390.0, 230.0), (500.0, 420.0), (620.0, 430.0), (930.0, 700.0)];
        for ((width, height), count) in sizes.into_iter().flat_map(|size| [3, 5, 9].map(|count| (size, count))) {
            let ring = Rc::new(Ring::sample(Size { width, height }, count as usize));
            for first in 0..count {
                let minority = (first..first + count / 2).map(|at| NodeId(at % count + 1)).collect();
                let mut timeline = fixture::timeline(count as u32);
                timeline.dispatch(Command::Partition { groups: vec![minority] }).expect("the servers exist");

                let cuts = Rc::new(Cuts::new(Reach::of(&timeline.view()), &ring));
                let props =
                    Props { ring: Rc::clone(&ring), cuts, regions: Vec::new(), clients: vec![0], ways: Vec::new() };
                let mut taken = ring.room();
                taken.0.truncate(ring.servers.len() + 1);

                let lines = ["2 of 5", "no majority"].map(str::to_owned);
                for group in &props.cuts.groups {
                    let placed = place_caption(&lines, group, &taken, &props);
                    let least = if height < 400.0 { 1 } else { 2 };
                    assert!(
                        placed.is_some_and(|(lines, _)| lines.len() >= least),
                        "{width}×{height}: {group:?} of {count}"
                    );
                    taken.0.extend(placed.map(|(_, area)| area));
                }
            }
        }
    }
}
