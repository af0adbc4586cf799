//! Finds free places in the picture, so that no line or label covers another object.
//!
//! Every object takes an [`Area`]. A layout tries places in the order of its preference, and [`best`] picks one. A
//! picture that is too small still gets a layout: the one with the least overlap.

use crate::widgets::geometry::{Point, Size, length};
use crate::widgets::trig::within;

/// The space that stays free around a box, in pixels.
const MARGIN: f64 = 2.0;
/// The shortest step along a line, in pixels. A longer one could jump over the corner of a box.
const STEP: f64 = 1.0;

/// A box with a round margin. A disc is a margin around a point.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Area {
    pub(crate) centre: Point,
    /// Half the width and half the height.
    pub(crate) half: Point,
    margin: f64,
}

impl Area {
    pub(crate) const fn disc(centre: Point, radius: f64) -> Self {
        Self { centre, half: Point::new(0.0, 0.0), margin: radius }
    }

    pub(crate) const fn frame(centre: Point, half: Point) -> Self {
        Self { centre, half, margin: MARGIN }
    }

    /// Returns the distance to `other`. It is negative if they overlap.
    pub(crate) fn gap(&self, other: &Self) -> f64 {
        let x = (self.centre.x - other.centre.x).abs() - self.half.x - other.half.x;
        let y = (self.centre.y - other.centre.y).abs() - self.half.y - other.half.y;
        length(x.max(0.0), y.max(0.0)) + x.max(y).min(0.0) - self.margin - other.margin
    }

    /// Moves this area in `direction` until it has left `other`.
    pub(crate) fn beside(mut self, other: &Self, direction: Point) -> Self {
        while self.gap(other) < 0.0 && direction != Point::default() {
            self.centre = self.centre.along(direction, STEP.max(-self.gap(other)));
        }
        self
    }

    /// Moves this area into a picture.
    pub(crate) fn inside(self, size: Size) -> Self {
        let half = Point::new(size.width / 2.0, size.height / 2.0);
        let around = Point::new(self.half.x + 2.0 * MARGIN, self.half.y + 2.0 * MARGIN);
        Self { centre: Self::frame(half, half).nearest(around, self.centre), ..self }
    }

    /// Returns the centre of a smaller box within this one, as near to `goal` as possible.
    pub(crate) fn nearest(&self, half: Point, goal: Point) -> Point {
        let (x, y) = ((self.half.x - half.x).max(0.0), (self.half.y - half.y).max(0.0));
        let centre = self.centre;
        Point::new(within(goal.x, centre.x - x, centre.x + x), within(goal.y, centre.y - y, centre.y + y))
    }
}

/// The areas that are taken.
#[derive(Clone, Debug)]
pub(crate) struct Obstacles(pub(crate) Vec<Area>);

impl Obstacles {
    /// Returns the distance from `area` to the nearest taken one. It is negative if they overlap.
    pub(crate) fn gap(&self, area: &Area) -> f64 {
        self.0.iter().map(|taken| taken.gap(area)).fold(f64::INFINITY, f64::min)
    }

    /// Returns the length of the free part at the start of a line.
    pub(crate) fn reach(&self, from: Point, to: Point) -> f64 {
        let (direction, whole) = (from.direction(to), from.distance(to));
        let mut reached = 0.0;
        while reached < whole {
            let free = self.gap(&Area::disc(from.along(direction, reached), 0.0));
            if free < 0.0 {
                return reached;
            }
            reached += free.max(STEP);
        }
        whole
    }

    /// Whether a line through these points is free.
    pub(crate) fn is_free(&self, line: &[Point]) -> bool {
        line.windows(2).all(|piece| self.reach(piece[0], piece[1]) >= piece[0].distance(piece[1]))
    }
}

/// Returns the first choice whose cost is at most zero, or else the cheapest one.
pub(crate) fn best<T>(choices: impl Iterator<Item = T>, mut cost: impl FnMut(&T) -> f64) -> Option<T> {
    let (mut cheapest, mut least) = (None, f64::INFINITY);
    for choice in choices {
        let cost = cost(&choice);
        if cheapest.is_none() || cost < least {
            (cheapest, least) = (Some(choice), cost);
        }
        if least <= 0.0 {
            break;
        }
    }
    cheapest
}
