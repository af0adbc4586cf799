//! The line below the logs. It explains only the looks that matter now, so that it stays one line.

use yew::prelude::*;

use crate::picture::logs::grid::{Content, Grid, Shown};

/// A look and its meaning.
#[derive(Clone, Copy)]
struct Key {
    class: &'static str,
    words: &'static str,
}

const fn key(class: &'static str, words: &'static str) -> Key {
    Key { class, words }
}

const ENTRIES: [Key; 2] = [key("committed", "committed"), key("open", "not committed")];
/// With further keys, the line would wrap beside a card.
const KEYS_MAX: usize = 4;
/// The marks of a selected server. Only a leader has the last two.
const SERVER: [Key; 4] =
    [key("commit", "commit index"), key("applied", "applied"), key("match", "match index"), key("next", "next index")];

pub(super) fn legend(grid: &Grid) -> Html {
    let has = |fits: fn(&Shown) -> bool| grid.entries().any(fits);
    let special = [
        has(|entry| entry.doomed).then_some(key("doomed", "can never commit")),
        has(|entry| matches!(entry.content, Content::Members(_))).then_some(key("members", "number of voters")),
        has(|entry| entry.content == Content::NoOp).then_some(key("no-op", "opens a term")),
        Some(key("volatile", "not on disk")),
    ];

    let keys: Vec<Key> = if grid.rows.iter().any(|row| row.progress.is_some()) {
        SERVER.into()
    } else if grid.rows.iter().any(|row| row.chosen) {
        ENTRIES.iter().chain(&SERVER[..2]).copied().collect()
    } else {
        ENTRIES.into_iter().chain(special.into_iter().flatten()).take(KEYS_MAX).collect()
    };
    let keys =
        keys.iter().map(|key| html! { <span><span class={classes!("swatch", key.class)} />{ key.words }</span> });
    html! { <p class="legend" aria-hidden="true">{ for keys }</p> }
}
