//! The logs beside a question on paper or in the editor. They have no marks for committed entries, because those are
//! often the answer.

use std::rc::Rc;

use raftarium_sim::core::LogIndex;
use raftarium_sim::gallery::{Beat, Path};
use raftarium_sim::notation::Picture;
use raftarium_sim::story::commas;
use raftarium_sim::{Timeline, View};
use yew::prelude::*;

use crate::picture::logs::{LogTable, legend_on_paper};
use crate::state::learn::lecture::is_text_only;
use raftarium_sim::notation::cluster;

/// The most entries of a log that fit on paper. Earlier ones are left out.
const COLUMNS_MAX: u64 = 14;

/// Returns the cluster at the end of a beat. `None` for a question without logs.
pub(crate) fn view_of(path: &Path, beat: &Beat) -> Option<View> {
    if is_text_only(path) {
        return None;
    }

    let mut timeline = Timeline::replay(path.run.clone()).ok()?;
    timeline.seek(beat.until);
    Some(timeline.view())
}

/// Returns a row for each server, and a sentence about the cut links.
pub(crate) fn logs(view: &View) -> Html {
    let last = cluster::last_index(view);
    let indexes = Vec::from_iter((last.saturating_sub(COLUMNS_MAX) + 1..=last).map(LogIndex));

    let mut rows = Vec::new();
    for server in &view.servers {
        let mut row = cluster::row(view, server, &indexes);
        row.facts.push(format!("term {}", server.term));
        cluster::conceal_progress(&mut row);
        // Paper has no tooltips, so memberships are written out.
        row.tiles_mut().for_each(|tile| tile.voters = None);
        rows.push(row);
    }

    let cells = rows.iter().flat_map(|row| &row.cells);
    let longest = cells.filter_map(|cell| Some(cell.tile.as_ref()?.command.chars().count())).max().unwrap_or(0);
    let picture = Rc::new(Picture::new(&indexes, rows));
    html! {
        <div class="plain-logs" style={format!("--longest:{longest}")}>
            <LogTable picture={Rc::clone(&picture)} label="Logs" />
            { legend_on_paper(&picture.legend()) }
            { cuts(view) }
        </div>
    }
}

fn cuts(view: &View) -> Html {
    let is_cut = |from, to| view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
    let names = Vec::from_iter(view.cuts.iter().filter_map(|cut| match is_cut(cut.to, cut.from) {
        true => (cut.from < cut.to).then(|| format!("{}–{}", cut.from, cut.to)),
        false => Some(format!("{} → {}", cut.from, cut.to)),
    }));
    html! {
        if !names.is_empty() {
            <p class="muted">{ format!("Cut links: {}", commas(&names)) }</p>
        }
    }
}
