//! The dialog "Share this answer", with a preview of each form.

use std::rc::Rc;

use js_sys::Array;
use raftarium_sim::whiteboard::{Board, Form as TextForm, Subject, Whiteboard};
use yew::prelude::*;

use crate::browser::{clipboard, files, location, picture};
use crate::common::share::with_local_warning;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Editor, Question};
use crate::state::learn::lecture::Edit;
use crate::state::{PanelAction, on, use_dispatch};
use crate::widgets::dialog::use_modal;

const SVG_NAME: &str = "raft-logs.svg";
const PNG_NAME: &str = "raft-logs.png";

/// A form of the answer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Markdown,
    Mermaid,
    Pictures,
    Link,
}

impl Form {
    const ALL: [Self; 4] = [Self::Markdown, Self::Mermaid, Self::Pictures, Self::Link];

    const fn name(self) -> &'static str {
        match self {
            Self::Markdown => "Markdown",
            Self::Mermaid => "Mermaid",
            Self::Pictures => "Pictures",
            Self::Link => "Link",
        }
    }

    const fn purpose(self) -> &'static str {
        match self {
            Self::Markdown => "The verdict, its reasons and the logs, for a forum or an issue. You can paste it back.",
            Self::Mermaid => "A sequence diagram of the steps, for a code block that is marked “mermaid”.",
            Self::Pictures => "The logs after the important steps, like Figure 8 of the paper.",
            Self::Link => "The link opens this text, at this step and with this selection.",
        }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) editor: Rc<Editor>,
}

/// The dialog. It opens when it is created.
#[component]
pub(crate) fn CopyAnswer(Props { editor }: &Props) -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::ShowAnswer(false)));
    let form = use_state_eq(|| Form::Markdown);
    let takes_all = use_state_eq(|| false);
    let report = use_state_eq(String::new);
    let onreport = use_callback(report.setter(), |text: String, report| report.set(text));

    let subject = if *takes_all { Subject::All } else { subject(editor.draft.chosen) };
    let text = use_memo((editor.draft.clone(), *form, subject), |(_, form, subject)| text(editor, *form, *subject));

    let choice = |choice: Form| {
        let (setter, onreport) = (form.setter(), onreport.clone());
        let onclick = move |_| {
            setter.set(choice);
            onreport.emit(String::new());
        };
        let is_pressed = choice == *form;
        html! { <button type="button" aria-pressed={is_pressed.to_string()} {onclick}>{ choice.name() }</button> }
    };
    let toggle = {
        let takes_all = takes_all.clone();
        move |_| takes_all.set(!*takes_all)
    };
    let purpose = match *form {
        Form::Markdown | Form::Link => with_local_warning(form.purpose()),
        Form::Mermaid | Form::Pictures => form.purpose().to_owned(),
    };
    let add_to_lecture = {
        let modal = modal.clone();
        dispatch.reform(move |_| {
            modal.close();
            Edit::AddShown.into()
        })
    };
    let (step, steps) = (editor.draft.step, editor.last_step());

    html! {
        <dialog
            ref={modal.node.clone()}
            class="palette answer-forms"
            aria-labelledby="copy-title"
            onclick={modal.beside()}
        >
            <div class="shelves">
                <h2 id="copy-title">{ "Share this answer" }</h2>
                { modal.close_button() }
            </div>
            <div class="segments">{ for Form::ALL.map(choice) }</div>
            <p class="muted">{ purpose }</p>
            <div class="preview" role="group" aria-label="Preview" tabindex="0">
                if *form == Form::Pictures {
                    // An image runs no scripts, so names and notes can do no harm.
                    <img src={picture::address(&text)} alt="The logs after each important step" />
                } else {
                    <pre>{ text.as_str() }</pre>
                }
            </div>
            <div class="buttons">
                { buttons(*form, &text, &onreport) }
                if *form == Form::Markdown {
                    <label class="check">
                        <input type="checkbox" checked={*takes_all} onchange={toggle} />
                        { "All three answers" }
                    </label>
                }
                if step < steps && *form != Form::Link {
                    <button type="button" class="button" onclick={on(&dispatch, BoardAction::GoTo(steps))}>
                        { "Include the later steps" }
                    </button>
                }
                <button type="button" class="button" onclick={add_to_lecture}>{ "Add to my lecture" }</button>
                <span role="status">{ report.as_str() }</span>
            </div>
        </dialog>
    }
}

/// Returns the subject of the last click. Without a click, the copy answers the question in the text.
const fn subject(chosen: Chosen) -> Subject {
    match chosen {
        Chosen { question: Some(Question::Entry), entry: Some(entry), .. } => Subject::Entry(entry),
        Chosen { question: Some(Question::Entry), .. } => Subject::Entries,
        Chosen { question: Some(Question::Entries(property)), .. } => Subject::EntriesWith(property),
        Chosen { question: Some(Question::Election), server: Some(server), .. } => Subject::Candidate(server),
        Chosen { question: Some(Question::Election), .. } => Subject::Elections,
        Chosen { question: Some(Question::Origin), .. } => Subject::Origin,
        _ => Subject::Asked,
    }
}

fn markdown(editor: &Editor, subject: Subject, link: Option<&str>) -> String {
    let board = Board::clone(&editor.board);
    let form = TextForm::Markdown { link };
    let is_about_harm = subject == Subject::Asked && editor.draft.chosen.question == Some(Question::Harm);

    match editor.finding() {
        Some(finding) if is_about_harm => Whiteboard::at(board, finding.harm.after).write_harm(&finding.harm, form),
        _ => Whiteboard::at(board, editor.understood_steps()).write(subject, form),
    }
}

fn text(editor: &Editor, form: Form, subject: Subject) -> String {
    let link = editor.draft.to_link().ok().map(|link| location::for_others(&link));
    let whiteboard = || Whiteboard::at(Board::clone(&editor.board), editor.understood_steps());
    match form {
        Form::Markdown => markdown(editor, subject, link.as_deref()),
        Form::Mermaid => whiteboard().to_mermaid(),
        Form::Pictures => whiteboard().to_svg(),
        Form::Link => link.unwrap_or_default(),
    }
}

fn buttons(form: Form, text: &Rc<String>, onreport: &Callback<String>) -> Html {
    let listener = |act: fn(&str, Callback<String>)| {
        let (text, onreport) = (Rc::clone(text), onreport.clone());
        Callback::from(move |_: MouseEvent| act(&text, onreport.clone()))
    };
    let (label, first) = match form {
        Form::Markdown => ("Copy the Markdown", listener(copy)),
        Form::Mermaid => ("Copy the diagram", listener(copy)),
        Form::Pictures => ("Save as PNG", listener(save_png)),
        Form::Link => ("Copy the link", listener(copy)),
    };
    html! {
        <>
            <button type="button" class="button primary" autofocus=true onclick={first}>{ label }</button>
            if form == Form::Pictures {
                <button type="button" class="button" onclick={listener(save_svg)}>{ "Save as SVG" }</button>
            }
        </>
    }
}

fn copy(text: &str, onreport: Callback<String>) {
    let missed = "The browser refuses to copy. Select the text above, and copy it yourself.";
    clipboard::copy(text, move |is_copied| onreport.emit(if is_copied { "Copied." } else { missed }.to_owned()));
}

fn save_svg(svg: &str, onreport: Callback<String>) {
    onreport.emit(saving_report(SVG_NAME, files::save(SVG_NAME, "image/svg+xml", &Array::of1(&svg.into())).ok()));
}

fn save_png(svg: &str, onreport: Callback<String>) {
    picture::png(svg, move |blob| {
        onreport.emit(saving_report(PNG_NAME, blob.and_then(|blob| files::save_blob(PNG_NAME, &blob).ok())));
    });
}

fn saving_report(name: &str, saved: Option<()>) -> String {
    saved.map_or_else(|| format!("The browser could not save {name}."), |()| format!("Saved as {name}."))
}
