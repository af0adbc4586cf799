//! The logs beside a question on paper or in the editor. They have no marks for committed entries, because those are
//! often the answer.

use raftarium_sim::core::{LogIndex, Role};
use raftarium_sim::gallery::{Beat, Path};
use raftarium_sim::story::commas;
use raftarium_sim::{ServerView, Timeline, View};
use yew::prelude::*;

use crate::facts::names::{carried, is_bare};
use crate::widgets::term;

/// The most entries of a log that fit on paper. Earlier ones are left out.
const COLUMNS_MAX: u64 = 14;

/// Returns the cluster at the end of a beat.
pub(crate) fn view_of(path: &Path, beat: &Beat) -> Option<View> {
    let mut timeline = Timeline::replay(path.run.clone()).ok()?;
    timeline.seek(beat.until);
    Some(timeline.view())
}

/// Returns a row for each server, and a sentence about the cut links.
pub(crate) fn logs(view: &View) -> Html {
    let last = view.servers.iter().map(|server| server.base.index.0 + server.log.len() as u64).max().unwrap_or(0);
    let indexes = last.saturating_sub(COLUMNS_MAX) + 1..=last;
    let row = |server: &ServerView| {
        let role = match server.role {
            None => "down, ",
            Some(Role::Leader) => "leader, ",
            Some(Role::Candidate) => "candidate, ",
            Some(_) => "",
        };
        html! {
            <tr>
                <th scope="row" translate="no">{ server.id.to_string() }</th>
                <td class="muted">{ format!("{role}term {}", server.term) }</td>
                { for indexes.clone().map(|index| cell(server, LogIndex(index))) }
            </tr>
        }
    };

    html! {
        <div class="plain-logs">
            <table>
                if last > 0 {
                    <tr>
                        <td />
                        <td class="muted">{ "index" }</td>
                        { for indexes.clone().map(|index| html! { <th scope="col" class="muted">{ index }</th> }) }
                    </tr>
                }
                { for view.servers.iter().map(row) }
            </table>
            { cuts(view) }
        </div>
    }
}

fn cell(server: &ServerView, index: LogIndex) -> Html {
    let Some(entry) = server.log.iter().find(|entry| entry.id.index == index) else {
        return html! { <td class="muted">{ (index <= server.base.index).then_some("snapshot") }</td> };
    };
    html! {
        <td class={classes!("entry", term::class(entry.id.term))} translate="no">
            <strong>{ entry.id.term.to_string() }</strong>
            if !is_bare(entry) {
                { format!(" {}", carried(entry)) }
            }
        </td>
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
