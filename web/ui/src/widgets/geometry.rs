//! Positions and shapes, as pure functions. One unit is one pixel.

use crate::widgets::trig;

/// A point in a picture.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub(crate) struct Point {
    pub(crate) x: f64,
    pub(crate) y: f64,
}

/// The size of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub(crate) struct Size {
    pub(crate) width: f64,
    pub(crate) height: f64,
}

impl Size {
    /// Returns the style that gives an element this size.
    pub(crate) fn style(self) -> String {
        format!("width:{}px;height:{}px", px(self.width), px(self.height))
    }
}

impl Point {
    pub(crate) const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Returns the point after this `part` of the way to `other`.
    pub(crate) fn toward(self, other: Self, part: f64) -> Self {
        Self { x: self.x + (other.x - self.x) * part, y: self.y + (other.y - self.y) * part }
    }

    pub(crate) fn distance(self, other: Self) -> f64 {
        length(other.x - self.x, other.y - self.y)
    }

    /// Returns the point on an ellipse around this one, at `angle` radians clockwise from the right.
    pub(crate) fn on_ellipse(self, rx: f64, ry: f64, angle: f64) -> Self {
        let (sin, cos) = trig::sin_cos(angle);
        Self { x: self.x + rx * cos, y: self.y + ry * sin }
    }

    /// Returns the vector of length 1 from here to `other`, or a zero vector if both points are the same.
    pub(crate) fn direction(self, other: Self) -> Self {
        let distance = self.distance(other);
        if distance < 1e-9 {
            return Self::default();
        }
        Self { x: (other.x - self.x) / distance, y: (other.y - self.y) / distance }
    }

    /// Returns the point at this `distance` in this `direction`.
    pub(crate) fn along(self, direction: Self, distance: f64) -> Self {
        Self { x: self.x + direction.x * distance, y: self.y + direction.y * distance }
    }
}

/// Returns the length of a vector.
pub(crate) fn length(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}

/// Returns the ends of a line between two discs, from rim to rim.
pub(crate) fn between_rims(from: Point, from_radius: f64, to: Point, to_radius: f64) -> (Point, Point) {
    let direction = from.direction(to);
    (from.along(direction, from_radius), to.along(direction, -to_radius))
}

/// Formats a number for an attribute, with at most one decimal. The code is much smaller than the standard formatting.
pub(crate) fn px(number: f64) -> String {
    let tenths = (number * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    let (whole, tenth) = (tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10);
    if tenth == 0 { format!("{sign}{whole}") } else { format!("{sign}{whole}.{tenth}") }
}

/// Formats a fraction or a scale with two decimals. Negative numbers become zero.
pub(crate) fn px_hundredths(number: f64) -> String {
    let hundredths = (number.max(0.0) * 100.0).round() as u64;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

/// Formats a point for a path: `x y`.
pub(crate) fn xy(point: Point) -> String {
    format!("{} {}", px(point.x), px(point.y))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_have_at_most_one_decimal() {
        let cases = [(0.0, "0"), (-0.04, "0"), (1.25, "1.3"), (-1.26, "-1.3"), (-0.5, "-0.5"), (300.0, "300")];
        for (number, text) in cases {
            assert_eq!(px(number), text);
        }
        assert_eq!([0.0, 0.056, 1.3].map(px_hundredths), ["0.00", "0.06", "1.30"]);
    }

    #[test]
    fn a_link_ends_at_the_rims() {
        let (start, end) = between_rims(Point::new(0.0, 0.0), 10.0, Point::new(100.0, 0.0), 20.0);
        assert_eq!((start, end), (Point::new(10.0, 0.0), Point::new(80.0, 0.0)));
    }
}
