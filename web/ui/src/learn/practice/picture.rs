//! Draws the values and the logs of a question. A choice is a button: a value, a whole row, or an entry.
//!
//! The style sheet derives the size of the type from the numbers of rows and columns, so the picture always fits.

use raftarium_sim::practice::{Look, Picks, Picture, Question, Row, Tile, Value};
use yew::prelude::*;

use crate::widgets::term;

pub(super) struct Drawing<'a> {
    pub(super) question: &'a Question,
    /// The picture of the question, or of one of its scenes.
    pub(super) picture: &'a Picture,
    pub(super) marks: Marks,
    /// `None` on paper.
    pub(super) onpick: Option<Callback<usize>>,
}

#[derive(Clone, Copy)]
pub(super) enum Marks {
    None,
    Picked(Picks),
    /// The picks beside the right answer, and the position of the choice whose reason is displayed.
    Solved {
        picks: Picks,
        explained: Option<usize>,
    },
}

/// A value, a row or an entry.
struct Part {
    class: Classes,
    style: Option<String>,
    label: String,
    choice: Option<usize>,
    /// Whether an earlier copy of the entry has the same choice. Tab skips the part then.
    is_copy: bool,
    content: Html,
}

fn columns(picture: &Picture) -> u64 {
    picture.rows.iter().filter_map(|row| Some(row.tiles.last()?.index.0)).max().unwrap_or(0)
}

impl Drawing<'_> {
    pub(super) fn html(&self) -> Html {
        let (picture, start) = (self.picture, &self.question.picture);
        let columns = columns(picture).max(columns(start));
        let style = format!("--columns:{columns};--rows:{}", picture.rows.len().max(start.rows.len()));
        let has_commands = picture.rows.iter().flat_map(|row| &row.tiles).any(|tile| !tile.command.is_empty());
        let is_by_rows = start.rows.iter().any(|row| row.choice.is_some());
        let class = classes!("quiz", has_commands.then_some("commands"), is_by_rows.then_some("by-rows"));

        html! {
            <div {class} {style} role="group" aria-label="Logs">
                if !picture.values.is_empty() {
                    <div class="values" role="group" aria-label={picture.caption.clone()}>
                        <p>{ &picture.caption }</p>
                        { for picture.values.iter().map(|value| self.value(value)) }
                    </div>
                }
                <div class="line indexes" aria-hidden="true">
                    <span>{ "index" }</span>
                    { for (1..=columns).map(|index| html! { <span>{ index }</span> }) }
                </div>
                { for picture.rows.iter().enumerate().map(|(position, row)| self.row(position, row)) }
            </div>
        }
    }

    /// Returns the result of a choice in a few words, once the answer is visible.
    fn brief(&self, choice: Option<usize>) -> Option<&str> {
        choice.filter(|_| matches!(self.marks, Marks::Solved { .. })).map(|at| &*self.question.choices[at].brief)
    }

    fn part(&self, Part { mut class, style, label, choice, is_copy, content }: Part) -> Html {
        let Some(choice) = choice else {
            return html! { <div {class} {style} role="group" aria-label={label}>{ content }</div> };
        };

        let is_right = self.question.choices[choice].is_right;
        let (is_picked, state, words) = match self.marks {
            Marks::None => (false, "", ""),
            Marks::Picked(picks) => (picks.has(choice), if picks.has(choice) { "picked" } else { "" }, ""),
            Marks::Solved { picks, explained } => {
                class.push((explained == Some(choice)).then_some("explained"));
                match (picks.has(choice), is_right) {
                    (true, true) => (true, "hit", ", right"),
                    (true, false) => (true, "amiss", ", wrongly marked"),
                    (false, true) => (false, "missed", ", missed"),
                    (false, false) => (false, "left", ""),
                }
            }
        };
        html! {
            <button
                type="button"
                class={classes!(class, "choice", state)}
                {style}
                aria-label={label + words}
                aria-pressed={is_picked.to_string()}
                tabindex={(is_copy || self.onpick.is_none()).then_some("-1")}
                onclick={self.onpick.as_ref().map(|onpick| onpick.reform(move |_| choice))}
            >
                <i class="tickbox" />
                { content }
            </button>
        }
    }

    fn value(&self, Value { name, text, replaces, choice, .. }: &Value) -> Html {
        let content = html! {
            <>
                <small translate="no">{ name }</small>
                <b translate="no">
                    if let Some(old) = replaces {
                        <del>{ old }</del>
                    }
                    { text }
                </b>
                <em>{ self.brief(*choice) }</em>
            </>
        };
        let label = format!("{name} {text}");
        self.part(Part { class: "value".into(), style: None, label, choice: *choice, is_copy: false, content })
    }

    fn row(&self, position: usize, row: &Row) -> Html {
        let outcome = match (&row.outcome, self.brief(row.choice)) {
            (Some(outcome), _) => {
                html! { <em class={if outcome.is_yes { "yes" } else { "no" }}>{ &outcome.text }</em> }
            }
            (None, Some(brief)) => html! { <em>{ brief }</em> },
            (None, None) => Html::default(),
        };
        let above = &self.picture.rows[..position];
        let is_copy = |tile: &Tile| above.iter().flat_map(|row| &row.tiles).any(|other| other.choice == tile.choice);
        let content = html! {
            <>
                <span class="owner">
                    <b translate="no">{ &row.name }</b>
                    <span>{ for row.facts.iter().map(|fact| html! { <small>{ fact }</small> }) }</span>
                </span>
                { for row.tiles.iter().map(|tile| self.part(Part { is_copy: is_copy(tile), ..entry(row, tile) })) }
                { outcome }
            </>
        };

        let terms = Vec::from_iter(row.tiles.iter().map(|tile| tile.term.to_string())).join(" ");
        let log = if terms.is_empty() { "empty".to_owned() } else { format!("terms {terms}") };
        let label = [&row.name].into_iter().chain(&row.facts).fold(String::new(), |all, word| all + word + ", ") + &log;
        let class = classes!("line", row.begins_group.then_some("apart"), row.is_aside.then_some("aside"));
        self.part(Part { class, style: None, label, choice: row.choice, is_copy: false, content })
    }
}

fn entry(row: &Row, tile: &Tile) -> Part {
    let look = match tile.look {
        Look::Committed => "committed",
        Look::InSnapshot => "in-snapshot",
        Look::New => "new",
        Look::Watched => "watched",
        Look::Broken => "breaks-a-rule",
        Look::Deleted => "deleted",
        _ => "",
    };
    let content = html! {
        <>
            <b>{ tile.term.0 }</b>
            if !tile.command.is_empty() {
                <small translate="no">{ &tile.command }</small>
            }
            if let Some(old) = tile.replaces {
                <del>{ old.0 }</del>
            }
        </>
    };

    let label =
        format!("{} index {}, term {} {} {}", row.name, tile.index, tile.term, tile.command, look.replace('-', " "));
    Part {
        class: classes!("box", term::class(tile.term), look),
        style: Some(format!("grid-column:{}", tile.index.0 + 1)),
        label: label.trim_end().to_owned(),
        choice: tile.choice,
        is_copy: false,
        content,
    }
}
