//! Draws the small pictures on the map of the course. Each shows a moment of its own lesson.
//!
//! The pictures have only shapes and the classes of the terms. `static/styles/map.css` colours them, so they follow the theme.

use std::f64::consts::TAU;
use std::fmt::Write;
use std::{fs, io};

use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::gallery::{Beat, Lesson, Path, markup};
use raftarium_sim::{Address, RequestStatus, ServerView, Timeline, View};

use crate::in_repository;

const WIDTH: f64 = 176.0;
const HEIGHT: f64 = 100.0;
const DISC: f64 = 14.0;
/// The number of colours for terms.
const COLOURS: u64 = 8;

#[derive(Clone, Copy)]
enum Form {
    Ring,
    /// A ring whose discs show their terms instead of their names.
    Terms,
    Logs,
}

/// For the tour, each part and the exam: the file in `static`, the first words of a beat, and the picture of its end.
const PICTURES: [(&str, &str, Form); 12] = [
    ("lessons/03-copying-the-log", "The new write x=1 needs", Form::Ring),
    ("lessons/01-one-server-is-not-enough", "Three of five servers are", Form::Ring),
    ("lessons/02-choosing-a-leader", "Two candidates, S1 and S5", Form::Ring),
    ("lessons/03-copying-the-log", "S2 guesses which entry", Form::Logs),
    ("lessons/04-the-leader-crashes", "The network works again", Form::Logs),
    ("lessons/05-the-network-splits", "S1 hasn't heard", Form::Ring),
    ("lessons/06-when-is-an-entry-safe", "Three of five servers now have", Form::Logs),
    ("lessons/07-what-must-be-on-disk", "S2 crashes, but", Form::Ring),
    ("lessons/08-clients", "S1 commits the entry", Form::Ring),
    ("lessons/09-changing-the-members", "We want to add", Form::Ring),
    ("lessons/10-trouble-in-practice", "Meanwhile, S1 still leads", Form::Terms),
    ("lessons/06-when-is-an-entry-safe", "S1 commits y=4", Form::Logs),
];

/// Returns a line of SVG for each picture.
pub(crate) fn draw_all() -> io::Result<String> {
    let mut lines = String::new();
    for (file, words, form) in PICTURES {
        let lesson = Lesson::read(&fs::read_to_string(in_repository(&format!("static/{file}.json")))?);
        let path = lesson.map_err(io::Error::other)?.path;
        let view = path.and_then(|path| moment(&path, words));
        let view = view.ok_or_else(|| io::Error::other(format!("{file} has no step that begins with “{words}”")))?;

        let shapes = if matches!(form, Form::Logs) { logs(&view) } else { ring(&view, form) };
        _ = writeln!(lines, r#"<svg viewBox="0 0 {WIDTH} {HEIGHT}">{shapes}</svg>"#);
    }
    Ok(lines)
}

/// Returns the cluster at the end of the beat that begins with these words.
fn moment(path: &Path, words: &str) -> Option<View> {
    let beat = path.beats.iter().find(|beat: &&Beat| markup::plain(&beat.says).starts_with(words))?;
    let mut timeline = Timeline::replay(path.run.clone()).ok()?;
    timeline.seek(beat.until);
    Some(timeline.view())
}

fn colour(term: Term) -> String {
    format!("t{}", term.0.checked_sub(1).map_or(0, |earlier| earlier % COLOURS + 1))
}

#[derive(Clone, Copy)]
struct Point {
    x: f64,
    y: f64,
}

impl Point {
    fn towards(self, other: Self, share: f64) -> Self {
        Self { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
}

fn ring(view: &View, form: Form) -> String {
    let waiting = view.requests.iter().find(|request| request.status == RequestStatus::Waiting);
    let count = view.servers.len() as f64;
    let (middle, radius) = if waiting.is_some() { (WIDTH * 0.6, WIDTH * 0.28) } else { (WIDTH / 2.0, WIDTH * 0.36) };

    // The lowest discs stand on the lower edge.
    let depth = 1.0 + (TAU / 2.0 / count).cos();
    let place = |address: Address| {
        let Some(NodeId(number)) = address.server() else { return Point { x: DISC + 6.0, y: DISC + 2.0 } };
        let angle = TAU * (number - 1) as f64 / count;
        Point {
            x: middle + radius * angle.sin(),
            y: DISC + 2.0 + (HEIGHT - 2.0 * DISC - 4.0) * (1.0 - angle.cos()) / depth,
        }
    };
    let line = |class: &str, from: Point, to: Point| {
        format!(r#"<path class="{class}" d="M{:.0} {:.0}L{:.0} {:.0}"/>"#, from.x, from.y, to.x, to.y)
    };

    // A leader talks to its followers and to its client, and a cut link is red.
    let mut shapes = String::new();
    let is_cut = |from, to| view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
    for (from, to) in view.servers.iter().flat_map(|from| view.servers.iter().map(move |to| (from, to))) {
        let ends = [from, to].map(|server| place(Address::Server(server.id)));
        let talks = from.role == Some(Role::Candidate) || from.role == Some(Role::Leader) && to.leader == Some(from.id);
        if is_cut(from.id, to.id) && from.id < to.id {
            shapes += &line("cut", ends[0], ends[1]);
        } else if talks && from.id != to.id && !is_cut(from.id, to.id) && to.role.is_some() {
            shapes += &line(&format!("link {}", colour(from.term)), ends[0], ends[1]);
        }
    }
    if let Some(request) = waiting {
        let client = place(Address::Client(request.client));
        shapes += &line("link t0", client, place(Address::Server(request.server)));
        _ = write!(
            shapes,
            r#"<g class="client"><rect x="1" y="5" width="44" height="22" rx="5"/><text x="23" y="16">client</text></g>"#
        );
    }

    for packet in view.packets.iter().filter(|packet| packet.lost.is_none()) {
        let share = view.now.since(packet.sent).div_duration_f64(packet.arrives.since(packet.sent));
        let at = place(packet.from).towards(place(packet.to), 0.3 + 0.4 * share.min(1.0));
        _ = write!(shapes, r#"<circle class="message" cx="{:.0}" cy="{:.0}" r="3"/>"#, at.x, at.y);
    }
    shapes.extend(view.servers.iter().map(|server| disc(server, place(Address::Server(server.id)), form)));
    shapes
}

fn disc(server: &ServerView, Point { x, y }: Point, form: Form) -> String {
    let role = match server.role {
        None => "is-down",
        Some(Role::Leader) => "leads",
        Some(Role::Candidate | Role::PreCandidate) => "campaigns",
        Some(Role::Follower) => "follows",
    };
    let label = if matches!(form, Form::Terms) { server.term.to_string() } else { server.id.to_string() };
    format!(
        r#"<g class="{role} {}"><circle cx="{x:.0}" cy="{y:.0}" r="{DISC}"/><text x="{x:.0}" y="{y:.0}">{label}</text></g>"#,
        colour(server.term)
    )
}

fn logs(view: &View) -> String {
    const NAME: f64 = 26.0;
    const COLUMN: f64 = 32.0;

    let columns = view.servers.iter().map(|server| server.log.len()).max().unwrap_or(0) as f64;
    let (left, row) = ((WIDTH - NAME - columns * COLUMN) / 2.0, HEIGHT / view.servers.len() as f64);

    let mut shapes = String::new();
    for (position, server) in view.servers.iter().enumerate() {
        let (top, class) = (row * position as f64, if server.role.is_some() { "name" } else { "name is-down" });
        let y = top + row / 2.0;
        _ = write!(shapes, r#"<text class="{class}" x="{:.0}" y="{y:.0}">{}</text>"#, left + 10.0, server.id);

        for (column, entry) in server.log.iter().enumerate() {
            let (x, term) = (left + NAME + COLUMN * column as f64, entry.id.term);
            let class = if entry.committed { "entry is-committed" } else { "entry" };
            _ = write!(
                shapes,
                r#"<g class="{class} {}"><rect x="{x:.0}" y="{:.0}" width="{}" height="{:.0}" rx="4"/><text x="{:.0}" y="{y:.0}">{term}</text></g>"#,
                colour(term),
                top + 1.0,
                COLUMN - 4.0,
                row - 3.0,
                x + COLUMN / 2.0 - 2.0,
            );
        }
    }
    shapes
}
