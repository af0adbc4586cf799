//! The majority meter: a place for each voter, which fills with a name when that server is counted.

use raftarium_sim::chart::escape;
use raftarium_sim::core::quorum::majority;
use raftarium_sim::story::{Group, Meter};
use yew::prelude::*;

use crate::browser::picture::Drawing;
use crate::picture::words::{Word, Words};
use crate::widgets::term;

/// More places don't fit on a phone, so a larger group is a bar with a count.
const PLACES_MAX: usize = 9;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) meter: Meter,
    #[prop_or_default]
    pub(super) words: Words,
}

/// The meter, with a row for each group of voters, or for each of two candidates.
#[component]
pub(super) fn MajorityMeter(Props { meter, words }: &Props) -> Html {
    let rows = meter.rows();
    let is_joint = rows.len() > 1 && meter.rival.is_none();
    let class =
        classes!("meter", term::class(meter.term), (rows.len() > 1).then_some("two-rows"), is_joint.then_some("joint"));

    let rows = rows.into_iter().enumerate().map(|(row, (name, group))| {
        let is_new_list = row == 1 && is_joint;
        html! {
            <div class={classes!("voters", is_reached(group).then_some("reached"))}>
                if let Some(name) = name {
                    <span class={classes!("which", is_new_list.then_some("new"))}>{ name }</span>
                }
                { if group.voters <= PLACES_MAX { places(group, words) } else { bar(group, words) } }
                if is_joint {
                    <span class="row-verdict">{ verdict(group) }</span>
                }
            </div>
        }
    });
    html! {
        <div {class} role="img" aria-label={description(meter, words)}>
            if meter.rival.is_none() {
                <span class="counts">{ &meter.label }</span>
            }
            <div>{ for rows }</div>
        </div>
    }
}

/// Draws the meter for a saved picture, with a line for each row. Its shapes take the colour of the picture's text.
pub(crate) fn draw_meter(meter: &Meter) -> Drawing {
    // All sizes are in pixels. A place is as wide as a row is high.
    const PLACE: usize = 34;
    const LETTER: usize = 8;
    const GOAL: usize = 14;
    const RESULT: usize = 230;

    let rows = meter.rows();
    let label = |name: Option<&str>| match name {
        Some(name) if meter.rival.is_none() => format!("{}, {name} voters", meter.label),
        name => name.unwrap_or(&meter.label).to_owned(),
    };
    let left = LETTER * rows.iter().map(|(name, _)| label(name.as_deref()).chars().count() + 1).max().unwrap_or(0);

    let (mut svg, mut width) = (String::new(), 0);
    for (row, (name, group)) in rows.iter().enumerate() {
        let y = row * PLACE + PLACE / 2;
        let text = |x: usize, anchor: &str, words: &str| {
            format!(r#"<text x="{x}" y="{}" font-size="14" text-anchor="{anchor}">{}</text>"#, y + 5, escape(words))
        };
        svg += &text(0, "start", &label(name.as_deref()));

        let mut x = left;
        for place in (0..group.voters).filter(|_| group.voters <= PLACES_MAX) {
            let (middle, counted) = (x + PLACE / 2, group.counted.get(place));
            let opacity = if counted.is_some() { 0.25 } else { 0.07 };
            svg += &format!(r#"<circle cx="{middle}" cy="{y}" r="15" fill-opacity="{opacity}"/>"#);
            svg.extend(counted.map(|server| text(middle, "middle", &server.to_string())));
            x += PLACE;

            if place + 1 == group.needed {
                svg += &format!(r#"<rect x="{}" y="{}" width="2" height="30"/>"#, x + GOAL / 2 - 1, y - 15);
                x += GOAL;
            }
        }

        let (counted, Group { voters, needed, .. }) = (group.counted.len(), group);
        svg += &text(x + LETTER, "start", &format!("{counted} of {voters}, and a {} is {needed}", group.goal()));
        width = width.max(x + RESULT);
    }
    Drawing { width: width as f64, height: (rows.len() * PLACE) as f64, svg }
}

const fn is_reached(group: &Group) -> bool {
    group.counted.len() >= group.needed
}

/// Tells whether one list of a joint membership has its majority.
fn verdict(group: &Group) -> String {
    if is_reached(group) { "✓ enough".into() } else { format!("{} missing", group.needed - group.counted.len()) }
}

fn places(group: &Group, words: &Words) -> Html {
    let place = |place: usize| match group.counted.get(place) {
        Some(server) => html! { <span class="voter counted" translate="no">{ server.to_string() }</span> },
        None => html! { <span class="voter" /> },
    };
    html! {
        <>
            { for (0..group.needed).map(place) }
            { goal(group, words) }
            { for (group.needed..group.voters).map(place) }
        </>
    }
}

/// Returns a bar in two parts: up to the goal, and beyond it.
fn bar(group: &Group, words: &Words) -> Html {
    let counted = group.counted.len();
    let part = |filled: usize, length: usize| {
        html! { <span class="stretch" style={format!("--filled:{filled};--length:{length}")} /> }
    };
    html! {
        <>
            <span class="so-far">{ count(group, words) }</span>
            <span class="stretches">
                { part(counted.min(group.needed), group.needed) }
                { goal(group, words) }
                { part(counted.saturating_sub(group.needed), group.voters.saturating_sub(group.needed)) }
            </span>
        </>
    }
}

fn count(group: &Group, words: &Words) -> String {
    words.fill(Word::Count, &[("count", &group.counted.len()), ("all", &group.voters)])
}

fn goal(group: &Group, words: &Words) -> Html {
    html! { <span class="goal"><span>{ name_of_goal(group, words) }</span></span> }
}

/// Only a changed rule has another goal than a majority, and the translated tour changes none.
fn name_of_goal<'a>(group: &Group, words: &'a Words) -> &'a str {
    if group.needed == majority(group.voters) { words.text(Word::Majority) } else { group.goal() }
}

/// Returns the meter in words, such as "votes: 2 of 5 (S4, S3). The majority of 3 is not reached."
fn description(meter: &Meter, words: &Words) -> String {
    let mut parts = Vec::new();
    for meter in meter.candidates() {
        parts.push(format!("{}:", meter.label));
        parts.extend(meter.named_groups().into_iter().map(|(name, group)| describe_group(name, group, words)));
    }
    parts.join(" ")
}

fn describe_group(name: Option<&str>, group: &Group, words: &Words) -> String {
    let Group { counted, voters, needed } = group;
    let which = name.map(|name| format!(" {name} voters")).unwrap_or_default();

    let servers: Vec<String> = counted.iter().map(ToString::to_string).collect();
    let has_names = *voters <= PLACES_MAX && !servers.is_empty();
    let servers = if has_names { format!(" ({})", servers.join(", ")) } else { String::new() };

    let result = if is_reached(group) { Word::Reached } else { Word::NotReached };
    let result = words.fill(result, &[("goal", &name_of_goal(group, words)), ("needed", needed)]);
    format!("{}{which}{servers}. {result}", count(group, words))
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{NodeId, Term};
    use raftarium_sim::story::Counts;

    use super::*;

    fn group(counted: &[u64], voters: usize, needed: usize) -> Group {
        Group { counted: counted.iter().copied().map(NodeId).collect(), voters, needed }
    }

    fn votes(by: u64, label: &str, groups: Vec<Group>) -> Meter {
        let (by, label) = (NodeId(by), label.into());
        Meter { counts: Counts::Votes, by, entry: None, label, term: Term(1), groups, rival: None }
    }

    #[test]
    fn the_description_has_all_that_the_meter_shows() {
        let cases = [
            (vec![group(&[4, 3], 5, 3)], "votes: 2 of 5 (S4, S3). The majority of 3 is not reached."),
            (vec![group(&[4, 3], 5, 2)], "votes: 2 of 5 (S4, S3). The quorum of 2 is reached."),
            (vec![group(&[4, 3], 51, 26)], "votes: 2 of 51. The majority of 26 is not reached."),
            (
                vec![group(&[1, 2], 3, 2), group(&[], 1, 1)],
                "votes: 2 of 3 old voters (S1, S2). The majority of 2 is reached. \
                 0 of 1 new voters. The majority of 1 is not reached.",
            ),
        ];
        for (groups, words) in cases {
            assert_eq!(description(&votes(1, "votes", groups), &Words::default()), words);
        }
    }

    #[test]
    fn each_list_of_a_joint_membership_has_its_verdict() {
        assert_eq!([group(&[3, 1, 2], 3, 2), group(&[3], 3, 2)].each_ref().map(verdict), ["✓ enough", "1 missing"]);
    }

    #[test]
    fn a_rival_with_only_one_of_two_majorities_does_not_look_like_a_winner() {
        let rival = Some(Box::new(votes(2, "votes for S2", vec![group(&[1, 2], 3, 2), group(&[], 3, 2)])));
        let meter = Meter { rival, ..votes(4, "votes for S4", vec![group(&[3], 3, 2), group(&[4, 5], 3, 2)]) };

        let rows = Vec::from_iter(meter.rows().into_iter().map(|(name, group)| (name, is_reached(group))));
        assert_eq!(rows, [(Some("new votes for S2".into()), false), (Some("old votes for S4".into()), false)]);
    }

    #[test]
    fn two_candidates_have_a_row_each_in_the_order_of_their_numbers() {
        let rival = Some(Box::new(votes(2, "votes for S2", vec![group(&[2], 5, 3)])));
        let meter = Meter { rival, ..votes(4, "votes for S4", vec![group(&[4, 5], 5, 3)]) };

        assert_eq!(
            Vec::from_iter(meter.rows().into_iter().filter_map(|(name, _)| name)),
            ["votes for S2", "votes for S4"]
        );
        let drawn = draw_meter(&meter).svg;
        assert!([">votes for S2<", ">S5<", ">2 of 5, and a majority is 3<"].iter().all(|text| drawn.contains(text)));
        assert_eq!(
            description(&meter, &Words::default()),
            "votes for S2: 1 of 5 (S2). The majority of 3 is not reached. \
             votes for S4: 2 of 5 (S4, S5). The majority of 3 is not reached."
        );
    }
}
