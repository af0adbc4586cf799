//! Draws paths, arcs and small texts on the cluster's canvas.

use std::cell::{Cell, RefCell};
use std::f64::consts::{FRAC_PI_2, TAU};

use web_sys::{CanvasRenderingContext2d, Path2d};

use crate::widgets::geometry::Point;

/// The colour of parts that aren't drawn.
pub(crate) const CLEAR: &str = "transparent";

/// The size of the brush's type, in pixels.
pub(crate) const TYPE: f64 = 11.0;
/// The font is this many times as large as the type.
const FINER: f64 = 4.0;

/// The place and the look of a figure.
#[derive(Clone, Copy)]
pub(crate) struct Pose {
    pub(crate) place: Point,
    pub(crate) scale: f64,
    /// The rotation in radians, clockwise.
    pub(crate) turn: f64,
    pub(crate) opacity: f64,
}

impl Pose {
    pub(crate) const fn at(place: Point) -> Self {
        Self { place, scale: 1.0, turn: 0.0, opacity: 1.0 }
    }
}

/// The look of arcs and dots.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Ink<'a> {
    pub(crate) colour: &'a str,
    pub(crate) width: f64,
    pub(crate) opacity: f64,
}

/// Draws figures: on the canvas, or as SVG for the generated pictures of the opening.
pub(crate) trait Brush<'a> {
    /// The width of the edge of a plate.
    const PLATE_EDGE: f64 = 1.7;

    /// Draws a path in the syntax of SVG.
    fn shape(&self, pose: &Pose, path: &'static str, fill: &str, edge: &str, width: f64);

    /// Draws a box with round corners. `half` is half its size.
    fn plate(&self, pose: &Pose, half: Point, corner: f64, fill: &str, edge: &str);

    /// Chooses the look of the following arcs and dots.
    fn dip(&self, ink: Ink<'a>);

    /// Draws this `part` of a circle, clockwise from the top.
    fn arc(&self, centre: Point, radius: f64, part: f64);

    fn line(&self, from: Point, to: Point);

    fn dot(&self, centre: Point, radius: f64);

    /// Draws a small text in the middle, moved down by `y`.
    fn text(&self, pose: &Pose, text: &str, colour: &str, y: f64);
}

/// Draws on the canvas. It refuses only invalid numbers, and such a figure is then missing in one frame.
pub(crate) struct CanvasBrush<'a> {
    context: CanvasRenderingContext2d,
    /// The ink that the canvas has. Most arcs and dots look alike, and each change makes the browser parse a colour.
    ink: Cell<Option<Ink<'a>>>,
    /// Whether this brush has set the font, which is the most expensive setting.
    has_font: Cell<bool>,
}

impl CanvasBrush<'_> {
    pub(crate) const fn new(context: CanvasRenderingContext2d) -> Self {
        Self { context, ink: Cell::new(None), has_font: Cell::new(false) }
    }

    fn posed(&self, pose: &Pose, draw: impl FnOnce(&CanvasRenderingContext2d)) {
        let context = &self.context;
        context.save();
        let _ = context.translate(pose.place.x, pose.place.y);
        let _ = context.scale(pose.scale, pose.scale);
        let _ = context.rotate(pose.turn);
        context.set_global_alpha(pose.opacity);

        draw(context);
        context.restore();
    }
}

impl<'a> Brush<'a> for CanvasBrush<'a> {
    fn shape(&self, pose: &Pose, path: &'static str, fill: &str, edge: &str, width: f64) {
        let Some(path) = parsed(path) else { return };
        self.posed(pose, |context| {
            context.set_fill_style_str(fill);
            context.set_stroke_style_str(edge);
            context.set_line_width(width);
            context.fill_with_path_2d(&path);
            context.stroke_with_path(&path);
        });
    }

    fn plate(&self, pose: &Pose, half: Point, corner: f64, fill: &str, edge: &str) {
        self.posed(pose, |context| {
            let (x, y) = (half.x - corner, half.y - corner);
            context.begin_path();
            for (quarter, (x, y)) in [(x, y), (-x, y), (-x, -y), (x, -y)].into_iter().enumerate() {
                let start = FRAC_PI_2 * quarter as f64;
                let _ = context.arc(x, y, corner, start, start + FRAC_PI_2);
            }
            context.close_path();

            context.set_fill_style_str(fill);
            context.set_stroke_style_str(edge);
            context.set_line_width(Self::PLATE_EDGE);
            context.fill();
            context.stroke();
        });
    }

    fn dip(&self, ink: Ink<'a>) {
        if self.ink.replace(Some(ink)) != Some(ink) {
            self.context.set_fill_style_str(ink.colour);
            self.context.set_stroke_style_str(ink.colour);
            self.context.set_line_width(ink.width);
            self.context.set_global_alpha(ink.opacity);
        }
    }

    fn arc(&self, centre: Point, radius: f64, part: f64) {
        self.context.begin_path();
        let _ = self.context.arc(centre.x, centre.y, radius, -FRAC_PI_2, TAU * part - FRAC_PI_2);
        self.context.stroke();
    }

    fn line(&self, from: Point, to: Point) {
        self.context.begin_path();
        self.context.move_to(from.x, from.y);
        self.context.line_to(to.x, to.y);
        self.context.stroke();
    }

    fn dot(&self, centre: Point, radius: f64) {
        self.context.begin_path();
        let _ = self.context.arc(centre.x, centre.y, radius, 0.0, TAU);
        self.context.fill();
    }

    fn text(&self, pose: &Pose, text: &str, colour: &str, y: f64) {
        // Nobody could read the text of a shrunken figure.
        if pose.scale < 1.0 {
            return;
        }
        if !self.has_font.replace(true) {
            self.context.set_font("650 44px Inter, system-ui, sans-serif");
            self.context.set_text_align("center");
            self.context.set_text_baseline("middle");
        }

        self.posed(pose, |context| {
            context.set_fill_style_str(colour);
            // Browsers round the widths of letters to whole pixels, which would show when a small type is enlarged.
            let _ = context.scale(1.0 / FINER, 1.0 / FINER);
            let _ = context.fill_text(text, 0.0, y * FINER);
        });
    }
}

/// Returns a path for the canvas. Each of the few shapes is parsed only once.
fn parsed(text: &'static str) -> Option<Path2d> {
    thread_local! {
        static PATHS: RefCell<Vec<(&'static str, Path2d)>> = const { RefCell::new(Vec::new()) };
    }

    PATHS.with_borrow_mut(|paths| {
        if let Some((_, path)) = paths.iter().find(|(known, _)| *known == text) {
            return Some(path.clone());
        }
        let path = Path2d::new_with_path_string(text).ok()?;
        paths.push((text, path.clone()));
        Some(path)
    })
}
