//! A line of straight and curved pieces. The picture draws it, and messages travel along it.

use crate::widgets::geometry::{Point, xy};

/// The number of straight pieces that stand for a curve in calculations.
const PIECES: u32 = 12;

/// A line through the picture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Route {
    /// The line as an SVG path.
    pub(crate) path: String,
    /// The line as straight pieces. There is at least one point.
    pub(crate) points: Vec<Point>,
    pub(crate) length: f64,
}

/// A place on a route.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Spot {
    pub(crate) place: Point,
    /// The direction of the route, as a vector of length 1.
    pub(crate) heading: Point,
}

impl Route {
    pub(crate) fn new(start: Point) -> Self {
        Self { path: format!("M{}", xy(start)), points: vec![start], length: 0.0 }
    }

    pub(crate) fn end(&self) -> Point {
        self.points[self.points.len() - 1]
    }

    /// Adds a straight piece.
    pub(crate) fn line(mut self, to: Point) -> Self {
        self.path.extend(["L", &xy(to)]);
        self.push(to);
        self
    }

    /// Adds a straight piece to each point.
    pub(crate) fn through(self, points: &[Point]) -> Self {
        points.iter().copied().fold(self, Self::line)
    }

    /// Adds a curve that bends towards `control`.
    pub(crate) fn curve(mut self, control: Point, to: Point) -> Self {
        self.path.extend(["Q", &xy(control), " ", &xy(to)]);
        let from = self.end();
        for piece in 1..=PIECES {
            let part = f64::from(piece) / f64::from(PIECES);
            self.push(from.toward(control, part).toward(control.toward(to, part), part));
        }
        self
    }

    fn push(&mut self, point: Point) {
        self.length += self.end().distance(point);
        self.points.push(point);
    }

    /// Returns a measure of the sharp turns: 0 for a straight line, almost 0 for a curve, and 1 for each right angle.
    pub(crate) fn kinks(&self) -> f64 {
        let turn = |corner: &[Point]| corner[0].direction(corner[1]).distance(corner[1].direction(corner[2]));
        self.points.windows(3).map(turn).map(|turn| turn * turn / 2.0).sum()
    }

    /// Returns the place after this `part` of the length.
    pub(crate) fn at(&self, part: f64) -> Spot {
        let mut left = self.length * part;
        let mut spot = Spot { place: self.points[0], heading: Point::default() };
        for piece in self.points.windows(2) {
            let length = piece[0].distance(piece[1]);
            if left <= length {
                let heading = piece[0].direction(piece[1]);
                return Spot { place: piece[0].along(heading, left), heading };
            }
            left -= length;
            spot.place = piece[1];
        }
        spot
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_is_measured_along_all_pieces() {
        let route = Route::new(Point::new(0.0, 0.0)).through(&[Point::new(30.0, 0.0), Point::new(30.0, 70.0)]);
        assert_eq!(route.path, "M0 0L30 0L30 70");
        assert_eq!(route.at(0.5), Spot { place: Point::new(30.0, 20.0), heading: Point::new(0.0, 1.0) });
    }
}
