//! The text fields "Logs" and "Then".
//!
//! An invisible copy of the text lies below each field, and wraps in the same way. It gives the field its height, and
//! each line its mark.

use raftarium_sim::whiteboard::{EXAMPLES, Outcome};
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use super::shown::Shown;
use super::{BOARD, return_to_results};
use crate::browser::reveal;
use crate::common::paste::{open_pasted, pasted};
use crate::common::questions::ShownAnswer;
use crate::state::lab::whiteboard::{BoardAction, Draft, Field, FieldLine, Paste};
use crate::state::on;
use crate::widgets::drop::{drop_down, drop_item};

/// The id of the menu with the examples.
const MENU: &str = "board-examples";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
    pub(super) field: Field,
}

/// The reason why the text is unreadable, or why a step is impossible.
struct Problem {
    line: Option<usize>,
    text: String,
}

/// Returns the id of a field.
const fn id(field: Field) -> &'static str {
    match field {
        Field::Logs => "board-logs",
        Field::Then => "board-then",
    }
}

/// A field with its label, the marks of its lines, and its problem.
#[component]
pub(super) fn TextField(Props { shown, field }: &Props) -> Html {
    let (field, text) = (*field, shown.editor.draft.field(*field));
    let problem = problem(shown, field);

    let entry = use_context::<ShownAnswer>().flatten();
    let frame = use_node_ref();
    let scrolled = frame.clone();
    use_effect_with((shown.position(), problem.as_ref().map(|problem| problem.line)), move |_| {
        let frame = scrolled.cast::<Element>();
        let line = frame.as_ref().and_then(|frame| frame.query_selector(".current, .unreadable, .unread").ok()?);
        frame.zip(line).inspect(|(frame, line)| reveal(frame, line));
    });

    let oninput = shown.dispatch.reform(move |event: InputEvent| {
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        let [before, _] = around_selection(&area);
        BoardAction::Type(FieldLine { field, line: before.split('\n').count() }, area.value()).into()
    });
    let placeholder = match field {
        // Example logs above real steps would look like their start.
        Field::Logs if !shown.editor.draft.then.is_empty() => "All logs start empty.".to_owned(),
        Field::Logs => "S1: 1 1 2\nS2: 1 1\nS3: 1".to_owned(),
        Field::Then => format!("{} wins", shown.editor.board.servers.first().map_or("S1", |server| &server.name)),
    };
    let unread = unread_lines(shown, field).first().copied();
    let problem_id = format!("{}-problem", id(field));
    let marked = problem.as_ref().and_then(|problem| problem.line).filter(|_| shown.editor.error.is_some());
    html! {
        <>
            <div class="title">
                <h2><label for={id(field)}>{ field.name() }</label></h2>
                if field == Field::Logs {
                    { examples(shown) }
                } else {
                    <span class="muted">{ "One step on each line" }</span>
                }
            </div>
            <div class={classes!("frame", id(field))} ref={frame}>
                <div class="lined">
                    <div class="lines" aria-hidden="true">{ lines(shown, field, marked) }</div>
                    <textarea
                        id={id(field)}
                        rows="1"
                        spellcheck="false"
                        autocapitalize="off"
                        autocomplete="off"
                        {placeholder}
                        aria-invalid={(problem.is_some() || unread.is_some()).then_some("true")}
                        aria-describedby={problem_id.clone()}
                        value={text.clone()}
                        {oninput}
                        onpaste={onpaste(shown, field, &entry)}
                    />
                </div>
            </div>
            <div id={problem_id} role="status">
                if let Some(Problem { line, text }) = problem {
                    <p class="problem">
                        <strong>{ line.map(|line| format!("Line {line}: ")) }</strong>
                        { text }
                    </p>
                } else if let Some(line) = unread {
                    <p class="not-understood">{ format!("Line {line} is not understood.") }</p>
                }
            </div>
        </>
    }
}

fn examples(shown: &Shown) -> Html {
    let open = |text| shown.on_showing(BoardAction::Open(Draft::of(text)), BOARD);
    let items = EXAMPLES.iter().map(|example| drop_item(MENU, example.title, None, open(example.text)));
    drop_down(MENU, "Examples", "Examples".into(), items.collect())
}

/// Returns the copy of each line, with its number or its outcome. A click on an outcome goes to that step.
fn lines(shown: &Shown, field: Field, unreadable: Option<usize>) -> Html {
    let draft = &shown.editor.draft;
    let texts = Vec::from_iter(draft.field(field).split('\n'));

    let mut steps = vec![None; texts.len()];
    let answered = shown.answer().filter(|_| shown.editor.error.is_none()).map_or(&[][..], |answer| &answer.steps);
    for (number, (step, line)) in (1..).zip(answered.iter().zip(&shown.editor.board.lines)) {
        let place = draft.locate(line.number);
        if let Some(slot) = steps.get_mut(place.line - 1).filter(|_| place.field == field) {
            let is_reached = number <= shown.editor.last_step();
            *slot = Some((number, if is_reached { step.outcome } else { Outcome::NotReached }));
        }
    }

    let unread = unread_lines(shown, field);
    let line = |line: usize| {
        let (text, step) = (texts[line - 1], steps[line - 1]);
        let (class, mark, title) = match step {
            _ if unread.contains(&line) => ("unread", "?".into(), Some("Not understood")),
            Some((_, Outcome::Impossible)) => ("impossible", "✗".into(), Some("Impossible")),
            Some((number, Outcome::Played)) if number <= shown.position() => ("played", "✓".into(), Some("Played")),
            Some((_, Outcome::Played)) => ("ahead", line.to_string(), Some("Possible. Click to go there")),
            Some((_, Outcome::NotReached)) => ("unreached", "–".into(), Some("The run stops at an earlier line")),
            None => ("", line.to_string(), None),
        };
        let is_current = step.is_some_and(|(number, _)| number == shown.position());
        let is_unreadable = unreadable == Some(line);
        let onclick = step.map(|(number, _)| on(&shown.dispatch, BoardAction::GoTo(number)));
        html! {
            <div class={classes!(class, is_current.then_some("current"), is_unreadable.then_some("unreadable"))}>
                <span class="sign" data-sign={mark} {title} {onclick} />
                <span class="copy">{ format!("{text} ") }</span>
            </div>
        }
    };
    (1..=texts.len()).map(line).collect()
}

/// Returns the numbers of the field's lines that are not understood.
fn unread_lines(shown: &Shown, field: Field) -> Vec<usize> {
    let editor = &shown.editor;
    if editor.error.is_some() {
        return Vec::new();
    }
    let places = editor.board.unread.iter().map(|unread| editor.draft.locate(unread.line));
    places.filter(|place| place.field == field).map(|place| place.line).collect()
}

fn problem(shown: &Shown, field: Field) -> Option<Problem> {
    let (line, text) = match &shown.editor.error {
        Some(error) if error.is_only_question() => return None,
        Some(error) => (error.line, error.problem.clone()),
        None => {
            let steps = &shown.answer()?.steps;
            let understood = shown.editor.board.unread.first().map_or(steps.len(), |unread| unread.step);
            let place = steps.iter().take(understood).position(|step| step.outcome == Outcome::Impossible)?;
            (Some(shown.editor.board.lines.get(place)?.number), steps[place].sentences.join(" "))
        }
    };

    let place = line.map(|line| shown.editor.draft.locate(line));
    let is_here = place.map_or(Field::Logs, |place| place.field) == field;
    is_here.then(|| Problem { line: place.map(|place| place.line), text })
}

/// Returns a listener that lets a pasted whiteboard replace both fields.
fn onpaste(shown: &Shown, field: Field, entry: &ShownAnswer) -> Callback<Event> {
    let is_from_library = entry.as_ref().is_some_and(|entry| entry.has_text_of(&shown.editor.draft));
    let (draft, dispatch) = (shown.editor.draft.clone(), shown.dispatch.clone());
    Callback::from(move |event: Event| {
        let Some(text) = pasted(&event) else { return };
        let [before, after] = around_selection(&event.target_unchecked_into());
        let paste = Paste { field, text: &text, before: &before, after: &after };
        if draft.is_replaced_by(&paste) || (is_from_library && paste.replaces_example()) {
            event.prevent_default();
            dispatch.emit(open_pasted(&text).into());
            return_to_results();
        }
    })
}

/// Returns the texts before and after the selection. Browsers count their positions in UTF-16.
fn around_selection(area: &HtmlTextAreaElement) -> [String; 2] {
    let units = Vec::from_iter(area.value().encode_utf16());
    let [start, end] = [area.selection_start(), area.selection_end()]
        .map(|position| position.ok().flatten().map_or(units.len(), |position| units.len().min(position as usize)));
    [&units[..start], &units[end..]].map(String::from_utf16_lossy)
}
