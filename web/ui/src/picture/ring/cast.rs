//! Decides what the ring shows of a scene. The parts of the ring draw this data as it is.

use std::rc::Rc;

use raftarium_sim::core::{Role, Timer};
use raftarium_sim::stage::joint::Joint;
use raftarium_sim::{ServerView, View};

use crate::facts::selection::Selection;
use crate::picture::primer::{Concept, Primer};
use crate::picture::ring::client::{self, Client};
use crate::picture::ring::disc::{Badge, Besides, Disc, Press, discs};
use crate::picture::ring::face::Face;
use crate::picture::ring::layout::Ring;
use crate::picture::ring::region::Region;
use crate::picture::ring::speech::{self, ShownMessage};
use crate::picture::ring::strength::Strength;
use crate::picture::ring::{Cuts, RingInput, Setting};
use crate::picture::words::Word;

/// With more sides, their captions would fill the picture.
const CAPTIONS_MAX: usize = 3;

/// Everything in the ring that has words.
pub(crate) struct Cast {
    /// The view without the hidden roles and timers.
    pub(crate) view: Rc<View>,
    pub(crate) discs: Vec<Disc>,
    pub(crate) clients: Vec<Client>,
    pub(crate) messages: Rc<[ShownMessage]>,
    pub(crate) regions: Vec<Region>,
    /// Whether the sides of a partition have captions.
    pub(super) has_captions: bool,
}

impl Cast {
    pub(super) fn new(scene: &RingInput, ring: &Ring, cuts: &Cuts) -> Self {
        let RingInput { primer, setting, .. } = scene;
        let view = if *setting == Setting::Tour { reduced(&scene.view, primer) } else { Rc::clone(&scene.view) };

        let has_captions = scene.tells_majority && (2..=CAPTIONS_MAX).contains(&cuts.groups.len());
        let mut regions = Region::of_marks(&scene.marked, ring, &primer.words);
        let joint = Joint::of(&view);
        regions.extend(joint.iter().flat_map(|joint| Region::of_joint(joint, ring)));
        for side in cuts.groups.iter().filter(|_| cuts.groups.len() > 1) {
            // A side's caption would be read as that of a list of members. The meter counts both lists instead.
            let is_counted = has_captions && joint.is_none();
            let strength = is_counted.then(|| Strength::of(side, &view, &cuts.reach, &scene.mistaken, &primer.words));
            let region = Region::of_side(side, strength.as_ref(), &primer.words);

            // Four tints would be too many to tell apart, and the line of the partition still shows its sides.
            regions.push(if joint.is_some() { region.without_tint() } else { region });
        }

        let mut messages = speech::messages(&scene.view, &scene.cargo, primer, ring, &cuts.divide);
        if let (Setting::Lesson, Selection::Packet(selected)) = (setting, scene.selection) {
            speech::single_out(&mut messages, selected.id, ring);
        }

        Self {
            discs: shown_discs(scene, &view, ring, cuts),
            clients: shown_clients(scene, ring),
            messages: messages.into(),
            regions,
            has_captions,
            view,
        }
    }

    /// Returns what a ring on a laptop shows of a scene.
    #[cfg(test)]
    pub(crate) fn on_laptop(scene: &RingInput) -> Self {
        use crate::facts::reach::Reach;
        use crate::widgets::geometry::Size;

        thread_local! {
            /// A layout takes longer than many frames.
            static LAST: std::cell::RefCell<Option<Ring>> = const { std::cell::RefCell::new(None) };
        }
        let plan = scene.plan(Size { width: 620.0, height: 430.0 });
        LAST.with_borrow_mut(|last| {
            last.take_if(|ring| ring.plan != plan);
            let ring = last.get_or_insert_with(|| Ring::new(plan));
            Self::new(scene, ring, &Cuts::new(Reach::of(&scene.view), ring))
        })
    }
}

/// Returns a view without the hidden roles and timers, and without the disk writes, which the tour never explains.
fn reduced(whole: &View, primer: &Primer) -> Rc<View> {
    let mut view = whole.clone();
    for server in &mut view.servers {
        // A candidate's new timeout would be the longest arc, just when a text says that its time has run out first.
        // It matters only after a refusal, because then the candidate may have to try again.
        let is_refused = server.role == Some(Role::Candidate) && server.votes.iter().any(|vote| !vote.granted);
        let is_waiting = (server.role == Some(Role::Follower) || is_refused) && primer.shows(Concept::Timeouts);
        server.deadline.take_if(|deadline| deadline.timer != Timer::Election || !is_waiting);

        server.writes = 0;
        if !primer.shows(Concept::Roles) && server.role.is_some() {
            server.role = Some(Role::Follower);
        }
    }
    Rc::new(view)
}

fn shown_clients(scene: &RingInput, ring: &Ring) -> Vec<Client> {
    let mut clients = client::active(ring, &scene.view, &scene.primer.words);
    if !scene.primer.shows(Concept::Clients) {
        // A request must come from somewhere.
        clients.retain(|client| client.way().is_some());
    } else if clients.is_empty() && !ring.clients.is_empty() {
        clients.push(Client::idle());
    }
    clients
}

/// Returns the servers of `view`, with the words that the scene asks for.
fn shown_discs(scene: &RingInput, view: &View, ring: &Ring, cuts: &Cuts) -> Vec<Disc> {
    let cut_off = &super::cut_off(&cuts.reach, view);
    let besides = Besides { usual: &scene.setup.disk, mistaken: &scene.mistaken, cut_off };
    let mut shown = discs(view, &besides);

    for (disc, server) in shown.iter_mut().zip(&view.servers) {
        match scene.setting {
            Setting::Lab | Setting::Lesson => {}
            Setting::Tour => word_for_tour(disc, server, &scene.primer),
        }

        // Most servers are followers, so a small disc leaves that role out, and keeps the lines that carry the news.
        let is_plain_follower = server.role == Some(Role::Follower) && disc.standing.words().is_none();
        if is_plain_follower && disc.face.overflows(ring.radius) {
            disc.face.role = None;
        }

        if scene.invited.contains(&disc.id) {
            disc.press = Press::IsInvited;
        }
        for group in scene.marked.iter().filter(|group| group.servers.contains(&server.id)) {
            disc.name = format!("{}, {}", disc.name, group.name);
        }
    }
    shown
}

/// Translates a disc, and removes what the tour hasn't introduced.
fn word_for_tour(disc: &mut Disc, server: &ServerView, primer: &Primer) {
    let words = &primer.words;
    let has_role = primer.shows(Concept::Roles) || server.role.is_none();
    let face = Face {
        role: has_role.then(|| words.text(Word::of_role(server.role)).to_owned()),
        values: values(server, primer),
        term: primer.shows(Concept::Terms).then(|| words.fill(Word::Term, &[("term", &server.term)])),
    };

    let cut_off = disc.badges.contains(&Badge::CutOff).then(|| words.text(Word::CutOff).to_owned());
    disc.name = server.id.to_string();
    for part in [&face.role, &face.term, &face.values, &cut_off].into_iter().flatten() {
        disc.name = format!("{}, {part}", disc.name);
    }

    disc.face = face;

    // Both leaders of a partition look alike, because neither of them knows which one is outdated.
    disc.is_old = false;
    disc.badges.clear();
    disc.press = Press::DoesNothing;
}

/// Returns the data of a running server. Without logs, this line is the only sign of a copy, so it appears with the
/// copy. Otherwise a client would hear "saved" while the followers still look empty.
fn values(server: &ServerView, primer: &Primer) -> Option<String> {
    server.role?;
    if primer.shows(Concept::Logs) {
        let applied = Vec::from_iter(server.state.iter().map(|pair| format!("{}={}", pair.key, pair.value)));
        return (primer.shows(Concept::Values) && !applied.is_empty()).then(|| applied.join(" "));
    }

    match server.log.iter().rev().find_map(|entry| entry.op.as_ref()) {
        Some(write) => (primer.shows(Concept::Values) || primer.shows(Concept::Clients)).then(|| write.to_string()),
        None => primer.shows(Concept::Values).then(|| primer.words.text(Word::Empty).to_owned()),
    }
}
