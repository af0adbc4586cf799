//! The words of a server: the lines inside its disc.
//!
//! A small disc gets fewer words instead of smaller ones. The accessible name of the server always has them all.

use yew::prelude::*;

use crate::picture::ring::disc::Disc;
use crate::picture::ring::layout::Ring;
use crate::picture::words::width_in_ems;
use crate::widgets::geometry::{Point, px};

/// The smallest type, in pixels.
const TYPE_MIN: f64 = 11.0;
/// The height of the type's box, relative to its size, and the pixels by which the boxes of two lines overlap.
const LEADING: f64 = 1.21;
const OVERLAP: f64 = 1.2;
/// The radii that `S51` and `51` need in the smallest type.
const WHOLE_NAME: f64 = 13.0;
const NUMBER: f64 = 10.0;
/// The radii from which a disc has room for one, two and three lines below its name.
const MORE_LINES: [f64; 3] = [19.0, 27.0, 40.0];

/// The texts of a server, besides its name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Face {
    pub(super) role: Option<String>,
    /// The data of the server, or its newest write.
    pub(crate) values: Option<String>,
    pub(super) term: Option<String>,
}

/// A line in a disc.
struct DiscLine {
    class: &'static str,
    text: String,
    size: f64,
}

impl Face {
    /// Whether a disc of this radius lacks the room for some of these lines.
    pub(super) fn overflows(&self, radius: f64) -> bool {
        [&self.role, &self.values, &self.term].into_iter().flatten().count() > room(radius)
    }
}

/// Returns the number of lines that fit below the name.
fn room(radius: f64) -> usize {
    MORE_LINES.iter().filter(|least| radius >= **least).count()
}

/// Draws the lines as one block in the middle of the disc.
pub(super) fn lines(disc: &Disc, place: Point, ring: &Ring) -> Html {
    // The smaller disc of a learner keeps its number for as long as the voters do.
    let radius = (ring.radius * disc.standing.scale()).max(ring.radius.min(NUMBER));
    let lines = fitting_lines(disc, radius);

    let mut top = place.y - lines.iter().map(|line| LEADING * line.size - OVERLAP).sum::<f64>() / 2.0;
    let mut texts = Vec::new();
    for DiscLine { class, text, size } in lines {
        let style = format!("font-size:{}px", px(size));
        texts.push(
            html! { <text {class} {style} x={px(place.x)} y={px(top + 0.94 * size - OVERLAP / 2.0)}>{ text }</text> },
        );
        top += LEADING * size - OVERLAP;
    }
    Html::from_iter(texts)
}

fn fitting_lines(disc: &Disc, radius: f64) -> Vec<DiscLine> {
    if radius < NUMBER {
        return Vec::new();
    }
    let name = if radius >= WHOLE_NAME { disc.id.to_string() } else { disc.id.0.to_string() };
    let least = if radius >= MORE_LINES[0] { 13.0 } else { TYPE_MIN };
    let mut lines = vec![DiscLine { class: "name", text: name, size: (0.42 * radius).max(least) }];

    // A disc is widest in its middle, where the role stands if another line follows.
    let Face { role, values, term, .. } = &disc.face;
    let role_width = if room(radius) > 1 { 1.9 } else { 1.8 };
    let wanted = [("role", role, 0.3, role_width), ("value", values, 0.3, 1.7), ("term", term, 0.27, 1.6)];

    for (class, text, share, width) in wanted {
        let Some(text) = text.as_ref().filter(|_| lines.len() <= room(radius)) else { continue };
        let largest = radius * width / (width_in_ems(text) + 0.3);
        let size = (radius * share).min(0.88 * largest).max(TYPE_MIN);
        match class {
            "role" if largest < TYPE_MIN - 0.5 => {}
            "term" if largest < TYPE_MIN - 2.0 => lines.push(DiscLine { class, text: format!("t{}", disc.term), size }),
            _ => lines.push(DiscLine { class, text: text.clone(), size }),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::picture::ring::disc::{Besides, discs};

    #[test]
    fn a_smaller_disc_has_fewer_words() {
        let timeline = fixture::settled(5);
        let discs = discs(&timeline.view(), &Besides { usual: &timeline.setup().disk, mistaken: &[], cut_off: &[] });

        let cases = [
            (48.0, "S1, leader, term 1", "S2, follower, term 1"),
            (27.0, "S1, leader, term 1", "S2, follower, term 1"),
            (21.0, "S1, leader", "S2, term 1"),
            (15.0, "S1", "S2"),
            (10.0, "1", "2"),
            (6.0, "", ""),
        ];
        for (radius, leader, follower) in cases {
            let words = |disc| Vec::from_iter(fitting_lines(disc, radius).into_iter().map(|line| line.text)).join(", ");
            assert_eq!([words(&discs[0]), words(&discs[1])], [leader, follower], "radius {radius}");
        }
    }
}
