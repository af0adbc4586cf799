//! Draws the canvas of the ring as an SVG, because a generated picture has no program to paint it.
//!
//! The figures come from the page's own [`paint`], so a picture shows the same timers and messages as the program.

use std::cell::{Cell, RefCell};
use std::f64::consts::TAU;

use raftarium_sim::chart::escape;
use raftarium_sim::core::Instant;

use crate::picture::ring::brush::{Brush, CLEAR, Ink, Pose};
use crate::picture::ring::canvas::{Props, RENDERED};
use crate::picture::ring::paint::{Palette, RingDrawing, paint};
use crate::widgets::geometry::{Point, px};

/// Returns the canvas that was last rendered, at the moment `now`.
pub(super) fn of_last_canvas(now: Instant) -> String {
    let Props { ring, view, messages, longest, moments } = &RENDERED.take().expect("the page has a canvas");
    let palette = Palette::of_classes();
    let sketch = Sketch::default();
    paint(&sketch, &palette, &RingDrawing { ring, view, now, messages, longest: *longest, moments });

    let (width, height) = (px(ring.plan.size.width), px(ring.plan.size.height));
    let figures = sketch.figures.take();
    format!(r#"<svg class="pulses sketch" viewBox="0 0 {width} {height}" aria-hidden="true">{figures}</svg>"#)
}

/// A brush that writes SVG. Its colours are CSS classes, so that the figures follow the theme.
#[derive(Default)]
struct Sketch<'a> {
    figures: RefCell<String>,
    ink: Cell<Option<Ink<'a>>>,
}

impl Sketch<'_> {
    fn add(&self, figure: &str) {
        self.figures.borrow_mut().push_str(figure);
    }

    /// Adds a line in the chosen ink. `outline` is the name of an element with its geometry.
    fn stroke(&self, outline: &str) {
        let Ink { colour, width, opacity } = self.ink.get().expect("an ink is chosen first");
        self.add(&format!(r#"<{outline} class="{colour}" stroke-width="{}" opacity="{opacity:.2}"/>"#, px(width)));
    }

    /// Adds a filled figure with an edge. An element has only one colour, so these are two elements.
    fn filled(&self, pose: &Pose, outline: &str, fill: &str, edge: &str, width: f64) {
        let inside = if fill == CLEAR { String::new() } else { format!(r#"<{outline} class="solid {fill}"/>"#) };
        self.posed(pose, &format!(r#"{inside}<{outline} class="{edge}" stroke-width="{width}"/>"#));
    }

    fn posed(&self, &Pose { place, scale, turn, opacity }: &Pose, figure: &str) {
        let (Point { x, y }, turn) = (place, turn.to_degrees());
        let transform = format!("translate({x:.0} {y:.0}) scale({scale:.2}) rotate({turn:.0})");
        self.add(&format!(r#"<g transform="{transform}" opacity="{opacity:.2}">{figure}</g>"#));
    }
}

impl<'a> Brush<'a> for Sketch<'a> {
    fn shape(&self, pose: &Pose, path: &'static str, fill: &str, edge: &str, width: f64) {
        self.filled(pose, &format!(r#"path d="{path}""#), fill, edge, width);
    }

    fn plate(&self, pose: &Pose, half: Point, corner: f64, fill: &str, edge: &str) {
        let [x, y, width, height, corner] = [-half.x, -half.y, 2.0 * half.x, 2.0 * half.y, corner].map(px);
        let outline = format!(r#"rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{corner}""#);
        self.filled(pose, &outline, fill, edge, Self::PLATE_EDGE);
    }

    fn dip(&self, ink: Ink<'a>) {
        self.ink.set(Some(ink));
    }

    fn arc(&self, centre: Point, radius: f64, part: f64) {
        // The outline is a whole circle from the top, and a single dash draws the part.
        let [x, top, r, across] = [centre.x, centre.y - radius, radius, 2.0 * radius].map(px);
        let circle = format!("M{x} {top}a{r} {r} 0 0 1 0 {across}a{r} {r} 0 0 1 0 -{across}");
        self.stroke(&format!(r#"path d="{circle}" stroke-dasharray="{:.0} 999""#, TAU * radius * part));
    }

    fn line(&self, from: Point, to: Point) {
        self.stroke(&format!(r#"path d="M{:.0} {:.0}L{:.0} {:.0}""#, from.x, from.y, to.x, to.y));
    }

    fn dot(&self, centre: Point, radius: f64) {
        let Ink { colour, opacity, .. } = self.ink.get().expect("an ink is chosen first");
        let dot = format!(r#"<circle r="{}" class="solid {colour}"/>"#, px(radius));
        self.posed(&Pose { opacity, ..Pose::at(centre) }, &dot);
    }

    fn text(&self, pose: &Pose, text: &str, colour: &str, y: f64) {
        let text = escape(text);
        self.posed(pose, &format!(r#"<text y="{y}" class="solid {colour}">{text}</text>"#));
    }
}
