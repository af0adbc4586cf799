//! The logs as a grid. The page draws a row again only if its data has changed.

mod metrics;
mod subject;
mod window;

use std::ops::Range;
use std::rc::Rc;

use raftarium_sim::core::{LogIndex, Membership, NodeId, Term};
use raftarium_sim::{EntryView, ServerView, View};

pub(crate) use metrics::{LAPTOP, Metrics, Setting, Space};
pub(crate) use subject::first_in_question;
pub(crate) use window::{Extent, Scroll, Window};

use crate::facts::names;
use crate::facts::overwritten::Overwritten;
use crate::picture::logs::marks::{Marks, Remark, Tally};
use crate::widgets::geometry::Size;

/// The place in which the logs are visible.
#[derive(Clone, Copy)]
pub(crate) struct Frame {
    pub(crate) metrics: Metrics,
    pub(crate) scroll: Scroll,
    pub(crate) size: Size,
}

/// The part of the logs that is drawn.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Grid {
    pub(crate) metrics: Metrics,
    pub(crate) window: Window,
    /// The total number of logs.
    pub(crate) count: usize,
    /// The tally above each column of the window.
    pub(crate) tallies: Rc<[Option<Tally>]>,
    /// The columns of the window that were committed a moment ago.
    pub(crate) fresh: Range<u64>,
    pub(crate) rows: Vec<Rc<Row>>,
}

/// The log of a server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Row {
    pub(crate) id: NodeId,
    pub(crate) role: &'static str,
    /// Whether the server is selected.
    pub(crate) chosen: bool,
    /// The snapshot at the start of the log, if it is in the window.
    pub(crate) snapshot: Option<Snapshot>,
    /// The cells after the snapshot, up to the last one that shows something.
    pub(crate) cells: Vec<Cell>,
    /// The last index of the log.
    pub(crate) end: LogIndex,
    /// The leader's `matchIndex` and `nextIndex` for this server.
    pub(crate) progress: Option<(LogIndex, LogIndex)>,
    pub(crate) remark: Option<Remark>,
    /// The visible width after the cells, in pixels. Zero without a remark.
    pub(crate) spare: f64,
}

/// A snapshot. It is drawn in the place of the entries that it contains.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Snapshot {
    pub(crate) columns: usize,
    pub(crate) index: LogIndex,
    pub(crate) term: Term,
    /// Whether its last index is the commit index of the server.
    pub(crate) commit: bool,
}

/// An index in a log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cell {
    pub(crate) index: u64,
    pub(crate) entry: Option<Shown>,
    /// Whether this is the commit index of the server.
    pub(crate) commit: bool,
    /// Whether this is the leader's `matchIndex` for the server.
    pub(crate) matched: bool,
    /// Whether this is the leader's `nextIndex` for the server.
    pub(crate) next: bool,
    /// The term of an entry that was just deleted here, if it is known, and its opacity from 1 to 8.
    pub(crate) gone: Option<(Option<Term>, u8)>,
}

/// The entry in a cell.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shown {
    pub(crate) term: Term,
    pub(crate) content: Content,
    /// Empty if the entry has no data.
    pub(crate) words: String,
    pub(crate) committed: bool,
    pub(crate) durable: bool,
    pub(crate) applied: bool,
    /// Whether the entry can never commit.
    pub(crate) doomed: bool,
}

/// The kind of an entry.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Content {
    /// The setup has given only its term, or no more fits into its cell.
    Bare,
    NoOp,
    /// A change of the membership, with a text for narrow cells.
    Members(String),
    Command,
}

impl Grid {
    /// Returns the part of the logs in and around a frame. `gone` are the entries that were just deleted. If the
    /// `selected` server is a leader, its `matchIndex` and `nextIndex` are marked.
    pub(crate) fn new(
        view: &View,
        frame: Frame,
        marks: &Marks,
        gone: &[Overwritten],
        selected: Option<NodeId>,
    ) -> Self {
        let Frame { metrics, scroll, size } = frame;
        let window = scroll.window(metrics, size.height, view.servers.len());
        let (first, last) = (*window.columns.start(), *window.columns.end());

        let leader = view.servers.iter().find(|server| Some(server.id) == selected);
        let rows = view.servers[window.rows.clone()].iter().map(|server| {
            let known = leader.and_then(|leader| leader.followers.iter().find(|follower| follower.id == server.id));
            let mut row = row(server, &window, known.map(|known| (known.matched, known.next)), gone, marks);
            if view.is_old_leader(server) {
                row.role = "old leader";
            }
            if !metrics.has_words {
                row.cells.iter_mut().flat_map(|cell| &mut cell.entry).for_each(|entry| entry.content = Content::Bare);
            }
            row.chosen = selected == Some(server.id);
            row.remark = marks.after(view, server).filter(|_| (scroll.hidden + 1..=last).contains(&row.end.0));
            if let (Some(_), Some(cell)) = (&row.remark, row.cells.last()) {
                row.spare = size.width - metrics.left(cell.index + 1 - scroll.hidden);
            }
            Rc::new(row)
        });

        Self {
            rows: rows.collect(),
            tallies: window.columns.clone().map(|index| marks.above(view, index)).collect(),
            fresh: marks.fresh.start.max(first)..marks.fresh.end.min(last + 1),
            count: view.servers.len(),
            metrics,
            window,
        }
    }

    /// Returns the entries that are drawn.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Shown> {
        self.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.entry.as_ref())
    }

    /// Whether this entry exists and is drawn.
    pub(crate) fn has(&self, server: NodeId, index: LogIndex) -> bool {
        let row = self.rows.iter().find(|row| row.id == server);
        row.is_some_and(|row| row.cells.iter().any(|cell| cell.index == index.0 && cell.entry.is_some()))
    }

    /// Returns the first entry that is drawn.
    pub(crate) fn first(&self) -> Option<(NodeId, LogIndex)> {
        self.rows.iter().find_map(|row| {
            let cell = row.cells.iter().find(|cell| cell.entry.is_some())?;
            Some((row.id, LogIndex(cell.index)))
        })
    }
}

impl Cell {
    /// Whether the cell shows nothing.
    const fn is_empty(&self) -> bool {
        self.entry.is_none() && !self.matched && !self.next && self.gone.is_none()
    }
}

fn row(
    server: &ServerView,
    window: &Window,
    progress: Option<(LogIndex, LogIndex)>,
    gone: &[Overwritten],
    marks: &Marks,
) -> Row {
    let base = server.base;
    let compacted = window.columns.clone().take_while(|index| *index <= base.index.0).count();
    let snapshot = (compacted > 0).then(|| Snapshot {
        columns: compacted,
        index: base.index,
        term: base.term,
        commit: server.commit == base.index && base.index.0 <= *window.columns.end(),
    });

    let doomed = marks.doomed_from(server).unwrap_or(u64::MAX);
    let cells = window.columns.clone().skip(compacted).map(|index| {
        let entry = entry_at(server, index);
        let at = LogIndex(index);
        Cell {
            index,
            commit: server.commit == at && entry.is_some(),
            entry: entry.map(|entry| Shown { doomed: index >= doomed, ..shown(entry) }),
            matched: progress.is_some_and(|(matched, _)| matched == at),
            next: progress.is_some_and(|(_, next)| next == at),
            gone: gone.iter().rev().find_map(|gone| gone.at(server.id, at)),
        }
    });
    let mut cells = Vec::from_iter(cells);
    cells.truncate(cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1));

    let end = server.log.last().map_or(base, |entry| entry.id).index;
    let (id, role) = (server.id, names::role(server));
    Row { id, role, chosen: false, snapshot, cells, end, progress, remark: None, spare: 0.0 }
}

/// Returns the entry at an index. A log has no gaps, so its position is known.
pub(crate) fn entry_at(server: &ServerView, index: u64) -> Option<&EntryView> {
    let offset = index.checked_sub(server.log.first()?.id.index.0)?;
    server.log.get(usize::try_from(offset).ok()?)
}

/// Returns the last index of the longest log.
pub(crate) fn last_index(view: &View) -> u64 {
    let last = |server: &ServerView| server.log.last().map_or(server.base.index.0, |entry| entry.id.index.0);
    view.servers.iter().map(last).max().unwrap_or(0)
}

/// Describes an entry, as if it were not doomed.
pub(crate) fn shown(entry: &EntryView) -> Shown {
    let content = match (&entry.op, &entry.membership, &entry.command) {
        _ if names::is_bare(entry) => Content::Bare,
        (None, Some(membership), _) => Content::Members(head_count(membership)),
        (None, None, None) => Content::NoOp,
        _ => Content::Command,
    };
    Shown {
        term: entry.id.term,
        words: if content == Content::Bare { String::new() } else { names::carried(entry) },
        content,
        committed: entry.committed,
        durable: entry.durable,
        applied: entry.applied,
        doomed: false,
    }
}

/// Returns the number of voters: `5`, `5+1` with a learner, or `5›6` while joint.
fn head_count(membership: &Membership) -> String {
    let voters = membership.voters().len();
    match (membership.outgoing().len(), membership.learners().len()) {
        (0, 0) => voters.to_string(),
        (0, learners) => format!("{voters}+{learners}"),
        (outgoing, _) => format!("{outgoing}›{voters}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use raftarium_sim::{ClientId, Command, Op};
    use std::time::Duration;

    fn grid(view: &View) -> Grid {
        let size = Size { width: 420.0, height: 260.0 };
        let space = Space { window: LAPTOP, frame: size };
        let metrics = Metrics::of(view, Setting::Lab, space, crate::browser::shape::shape());
        let mut scroll = Scroll::default();
        scroll.fit(Extent { fitting: 10, last: last_index(view), selected: None });
        let frame = Frame { metrics, scroll, size };
        Grid::new(view, frame, &Marks::default(), &[], names::leader(view).map(|leader| leader.id))
    }

    fn put(value: &str) -> Command {
        let op = Op::Put { key: "x".into(), value: value.into() };
        fixture::request(ClientId(1), op)
    }

    #[test]
    fn an_entry_becomes_durable_committed_and_applied() {
        let mut timeline = fixture::settled(3);
        let leader = names::leader(&timeline.view()).expect("a leader after a second").id;
        timeline.dispatch(put("1")).expect("the client is idle");
        let mut seen = Vec::new();
        while timeline.now() < raftarium_sim::core::Instant::from_millis(1_200) {
            let grid = grid(&timeline.view());
            let row = grid.rows.iter().find(|row| row.id == leader).expect("all rows fit");
            if let Some(entry) =
                row.cells.iter().find_map(|cell| cell.entry.as_ref().filter(|entry| entry.words == "x=1"))
            {
                let state = (entry.durable, entry.committed, entry.applied);
                if seen.last() != Some(&state) {
                    seen.push(state);
                }
            }
            assert!(timeline.step_forward());
        }
        assert_eq!(seen.first(), Some(&(false, false, false)));
        assert_eq!(seen.last(), Some(&(true, true, true)));
    }

    #[test]
    fn followers_have_marks_for_match_index_and_next_index() {
        let view = fixture::settled(3).view();
        let leader = names::leader(&view).expect("a leader after a second").id;
        for row in grid(&view).rows {
            let marks = |of: fn(&Cell) -> bool| {
                row.cells.iter().filter(|cell| of(cell)).map(|cell| cell.index).collect::<Vec<_>>()
            };
            let expected: (&[u64], &[u64]) = if row.id == leader { (&[], &[]) } else { (&[1], &[2]) };
            assert_eq!((&marks(|cell| cell.matched)[..], &marks(|cell| cell.next)[..]), expected, "{}", row.id);
        }
    }

    #[test]
    fn a_snapshot_is_one_block() {
        let mut timeline = fixture::settled(1);
        let compact = Command::Compact { server: NodeId(1) };
        for command in [put("1"), put("2"), compact, put("3")] {
            timeline.dispatch(command).expect("the server is the leader");
            timeline.advance(Duration::from_millis(300));
        }
        let grid = grid(&timeline.view());
        let row = &grid.rows[0];
        let snapshot = row.snapshot.expect("the log has a snapshot");
        assert_eq!((snapshot.columns, snapshot.index), (3, LogIndex(3)));
        assert_eq!(grid.first(), Some((NodeId(1), LogIndex(4))));
        assert!(grid.has(NodeId(1), LogIndex(4)) && !grid.has(NodeId(1), LogIndex(3)));
    }
}
