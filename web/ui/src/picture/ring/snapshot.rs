//! Records what the ring draws at one moment, so that a test can tell whether a reader would see it move.
//!
//! The figures come from the page's own [`paint`]. Waves are left out, because they only underline another change.

use std::cell::RefCell;
use std::f64::consts::TAU;

use raftarium_sim::core::Instant;

use crate::facts::reach::Reach;
use crate::picture::ring::brush::{Brush, Ink, Pose};
use crate::picture::ring::cast::Cast;
use crate::picture::ring::disc::Disc;
use crate::picture::ring::layout::Ring;
use crate::picture::ring::paint::{Palette, RingDrawing, paint};
use crate::picture::ring::{Cuts, RingInput};
use crate::widgets::geometry::{Point, Size};

/// A message or the end of an arc must move by this many pixels, which is about the height of a letter.
const NOTICEABLE: f64 = 10.0;

/// The ring of a scene on a laptop.
pub(crate) struct Camera {
    scene: RingInput,
    ring: Ring,
    cast: Cast,
}

/// The servers, and the place of each message and of the end of each arc.
pub(crate) struct Snapshot {
    discs: Vec<Disc>,
    places: Vec<Point>,
}

impl Camera {
    /// Looks at a scene. A layout takes longer than many frames, so that of the `last` camera is used again if it fits.
    pub(crate) fn new(scene: RingInput, last: Option<Self>) -> Self {
        let plan = scene.plan(Size { width: 620.0, height: 430.0 });
        let ring = last.map(|last| last.ring).filter(|ring| ring.plan == plan).unwrap_or_else(|| Ring::new(plan));
        let cast = Cast::new(&scene, &ring, &Cuts::new(Reach::of(&scene.view), &ring));
        Self { scene, ring, cast }
    }

    pub(crate) fn snapshot(&self, now: Instant) -> Snapshot {
        let Cast { view, discs, messages, .. } = &self.cast;
        let (ring, longest) = (&self.ring, self.scene.full_arc());
        let picture = RingDrawing { ring, view, now, messages, longest, moments: &[] };

        let places = Places::default();
        paint(&places, &Palette::of_classes(), &picture);
        Snapshot { discs: discs.clone(), places: places.0.take() }
    }
}

impl Snapshot {
    /// Whether a server has changed, or a figure has appeared, disappeared or noticeably moved.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        self.discs != other.discs
            || self.places.len() != other.places.len()
            || self.places.iter().zip(&other.places).any(|(here, there)| here.distance(*there) >= NOTICEABLE)
    }
}

/// A brush that notes the place of each figure.
#[derive(Default)]
struct Places(RefCell<Vec<Point>>);

impl Brush<'_> for Places {
    fn shape(&self, pose: &Pose, _: &'static str, _: &str, _: &str, _: f64) {
        self.0.borrow_mut().push(pose.place);
    }

    fn plate(&self, pose: &Pose, _: Point, _: f64, _: &str, _: &str) {
        self.0.borrow_mut().push(pose.place);
    }

    fn arc(&self, centre: Point, radius: f64, part: f64) {
        self.0.borrow_mut().push(centre.on_ellipse(radius, radius, TAU * part));
    }

    fn dot(&self, centre: Point, _: f64) {
        self.0.borrow_mut().push(centre);
    }

    // Lines and texts belong to a figure whose place is already noted.
    fn line(&self, _: Point, _: Point) {}

    fn text(&self, _: &Pose, _: &str, _: &str, _: f64) {}

    fn dip(&self, _: Ink<'_>) {}
}
