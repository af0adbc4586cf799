//! The results of a class: the answers of each student, and the questions that most have missed.

use js_sys::Array;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser::files;
use crate::common::share::{choose_files, tell};
use crate::results::class::{Class, Reason, Unread};
use crate::results::table::{Column, Missed, Table};
use crate::results::{Given, Sent};
use crate::state::{Dispatch, VisitorAction};
use crate::widgets::count;

const CSV_NAME: &str = "raftarium-results.csv";

/// Returns a field for the links of the students, and the tables.
pub(super) fn class(dispatch: &Dispatch, text: &AttrValue) -> Html {
    let oninput = dispatch.reform(|event: InputEvent| {
        VisitorAction::SetResults(event.target_unchecked_into::<HtmlTextAreaElement>().value()).into()
    });
    let picker = choose_files(dispatch);
    let class = Class::read(text);
    let table = Table::of(&class.results);

    let (dispatch, results) = (dispatch.clone(), text.clone());
    let save = move |_| {
        let csv = Table::of(&Class::read(&results).results).to_csv();
        let done = files::save(CSV_NAME, "text/csv;charset=utf-8", &Array::of1(&csv.into()));
        tell(&dispatch, "The table", CSV_NAME, done.is_ok());
    };

    html! {
        <>
            <label>
                { "Paste the links of your students, or drop files with them" }
                <textarea rows="4" spellcheck="false" value={text} {oninput} />
            </label>
            { picker }
            <p class="muted">
                { "Results are self-reported: a student can change a link. They stay in this tab until you reload it." }
            </p>
            <div class="sum">
                <p role="status">{ count(class.results.len() as u64, "result", "results") }</p>
                if !class.results.is_empty() {
                    <button type="button" class="button primary" onclick={save}>{ "Save as CSV" }</button>
                }
            </div>
            { for class.unread.iter().map(|unread| html! { <p class="wrong">{ warning(unread) }</p> }) }
            { for table.repeated_names().map(|name| html! { <p class="wrong">{ warning_of_name(name) }</p> }) }
            if !class.results.is_empty() {
                { students(&table) }
                { questions(&table) }
            }
        </>
    }
}

/// Says what is not counted, and where the teacher finds it.
fn warning(Unread { file, sender, line, reason }: &Unread) -> String {
    let subject = match (sender, file, reason) {
        (Some(sender), Some(file), _) => format!("The mail from {sender} in “{file}”"),
        (Some(sender), None, _) => format!("The mail from {sender} at line {line}"),
        (None, Some(file), Reason::NoResult) if *line == 1 => format!("The file “{file}”"),
        (None, Some(file), Reason::NoResult) => format!("The text at line {line} of “{file}”"),
        (None, None, Reason::NoResult) => format!("The text at line {line}"),
        (None, Some(file), _) => format!("Line {line} of “{file}”"),
        (None, None, _) => format!("Line {line}"),
    };
    match reason {
        Reason::NoResult => format!("{subject} has no result."),
        Reason::OtherLink if sender.is_some() => format!("{subject} also has a link without a result."),
        Reason::OtherLink => format!("{subject} has a link without a result."),
        Reason::Damaged => format!("{subject} has a damaged or incomplete result."),
        Reason::Repeats(name) => format!("{subject} repeats the result of {name}."),
        Reason::Overlaps(name) => format!(
            "{subject} has another result with the name {name}. One of the two includes all answers of the other, so \
             only that result is counted. If two students have this name, ask one to send a link with another name."
        ),
    }
}

fn warning_of_name(name: &str) -> String {
    format!(
        "Several results with the name {name} have different answers, so each has a row and is counted. If they are \
         from one student, delete the links that should not count."
    )
}

fn students(table: &Table<'_>) -> Html {
    let head = |column: &Column<'_>| html! { <th scope="col" title={column.text()}>{ &column.label }</th> };
    let row = |(row, sent): (usize, &Sent)| {
        html! {
            <tr>
                if sent.name.is_empty() {
                    <th scope="row">{ "Without a name" }</th>
                } else {
                    <th scope="row" translate="no"><bdi>{ table.name(row) }</bdi></th>
                }
                <td>{ format!("{} of {}", sent.right(), sent.total()) }</td>
                { for table.columns.iter().map(|column| mark(column.of(sent))) }
            </tr>
        }
    };

    html! {
        <div class="students" role="region" aria-label="Students" tabindex="0">
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ "Student" }</th>
                        <th scope="col">{ "Right" }</th>
                        { for table.columns.iter().map(head) }
                    </tr>
                </thead>
                <tbody>{ for table.rows.iter().enumerate().map(row) }</tbody>
            </table>
        </div>
    }
}

fn mark(given: Option<&Given>) -> Html {
    let (sign, name) = match given {
        Some(given) if given.is_right => ("✓", "right"),
        Some(_) => ("✗", "wrong"),
        None => ("–", "no answer"),
    };
    let (title, class) = (given.map(|given| given.answer.clone()), (name == "wrong").then_some(name));
    html! { <td {title}><span {class} role="img" aria-label={name}>{ sign }</span></td> }
}

fn questions(table: &Table<'_>) -> Html {
    let row = |Missed { column, answered, wrong, favourite }: Missed<'_>| {
        html! {
            <tr>
                <td>{ &column.label }</td>
                <th scope="row">{ column.text() }</th>
                <td>{ format!("{wrong} of {answered}") }</td>
                <td>{ favourite }</td>
            </tr>
        }
    };
    let head = |name| html! { <th scope="col">{ name }</th> };

    html! {
        <table aria-label="Questions">
            <thead><tr>{ for ["No.", "Question", "Wrong", "Most common wrong answer"].map(head) }</tr></thead>
            <tbody>{ for table.missed().into_iter().map(row) }</tbody>
        </table>
    }
}
