//! The legend. Its samples have the classes of real entries, so they always look like them.

use raftarium_sim::notation::Mark;
use yew::prelude::*;

/// Explains some marks, usually those that `Picture::legend` has found. Screen readers skip the legend, because the
/// name of each entry has the same words.
pub(crate) fn legend(marks: &[Mark]) -> Html {
    let keys = marks.iter().map(|&mark| {
        let class = classes!("cell-sample", "t0", class_of(mark));
        html! { <li key={mark.words()}><span {class} />{ mark.words() }</li> }
    });
    html! { <ul class="legend" aria-hidden="true">{ for keys }</ul> }
}

/// Like [`legend`], for a question on paper, where students take an empty box for an answer to tick. The samples
/// therefore have a term, and the plain entry, which claims nothing, has no sample.
pub(crate) fn legend_on_paper(marks: &[Mark]) -> Html {
    let marks = Vec::from_iter(marks.iter().copied().filter(|mark| *mark != Mark::Unstated));
    html! {
        if !marks.is_empty() {
            <div class="paper-legend" aria-hidden="true">{ "Legend:" }{ legend(&marks) }</div>
        }
    }
}

/// Returns the class by which `log-table.css` draws a mark.
pub(super) const fn class_of(mark: Mark) -> &'static str {
    match mark {
        Mark::MatchIndex => "matchIndex",
        Mark::NextIndex => "nextIndex",
        Mark::Applied => "applied",
        Mark::Committed => "committed",
        Mark::NotCommitted => "uncommitted",
        Mark::Harm => "harmed",
        Mark::Safe => "is-safe",
        Mark::Doomed => "doomed",
        Mark::UnknownFate => "is-unknown",
        Mark::Deleted => "deleted",
        Mark::CommitIndex => "commit",
        Mark::NotOnDisk => "volatile",
        Mark::InSnapshot => "in-snapshot",
        Mark::Changed => "has-changed",
        Mark::Chosen => "selected",
        Mark::Unstated => "unstated",
        Mark::Term => "of-term",
    }
}
