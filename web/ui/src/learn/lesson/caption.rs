//! The caption of a beat: its sentence, and below it the verdict on the last answer, the question and other remarks.

use raftarium_sim::core::{Mistake, NodeId};
use raftarium_sim::gallery::{Beat, LessonKind};
use raftarium_sim::story::commas;
use yew::prelude::*;

use super::reports::Reports;
use crate::common::words::{coloured, untranslated_names, with_names};
use crate::learn::player::{Caption, remark};
use crate::learn::wording::Wording;
use crate::state::learn::lesson::{Feedback, LessonState, Turn, minutes};
use crate::state::learn::tour::Tour;
use crate::state::{Dispatch, PlaceAction, State, on};

pub(super) fn of_beat(dispatch: &Dispatch, state: &State, lesson: &LessonState) -> Caption {
    let Some(beat) = lesson.shown() else { return Caption { lead: Html::default(), remarks: Vec::new() } };
    let wording = Wording::of(state);
    let mut remarks = Vec::new();
    remarks.extend(lesson.feedback.as_ref().and_then(|feedback| verdict(feedback, wording)));
    let has_picked = lesson.groups().is_some_and(|([_, voters], size)| voters.len() == size);
    if let Some(tour) = lesson.tour().filter(|_| has_picked && beat.question.is_some()) {
        remarks.push(remark("wrong", tour.language().page("overlap").into()));
    } else if let Some(question) = beat.question.as_ref().filter(|question| !question.is_slider()) {
        remarks.push(remark("question", with_names(wording.text(&question.text))));
    }

    let title = match lesson.tour() {
        Some(tour) => {
            remarks.extend(broken_rule(tour));
            lesson.begins().then(|| tour.language().page("title"))
        }
        None => {
            add_remarks_of_lesson(&mut remarks, dispatch, state, lesson);
            title_in_lesson(lesson, beat)
        }
    };

    let lead = html! {
        <span key={beat.says.clone()}>
            if let Some(title) = title {
                <small>{ title }{ " " }</small>
            }
            { coloured(wording.text(&beat.says), &state.run.view) }
        </span>
    };
    Caption { lead, remarks }
}

/// Repeats the question, and says whether the answer was right. `None` if the question has no right answer.
fn verdict(feedback: &Feedback, wording: Wording<'_>) -> Option<Html> {
    let right = wording.text(feedback.right.as_ref()?);
    let (kind, english) = match feedback.given {
        None => ("revealed", "The right answer is “{right}”."),
        Some(_) if feedback.is_right => ("right", "Your answer “{given}” is right."),
        Some(_) => ("wrong", "Your answer “{given}” is not right. The right answer is “{right}”."),
    };

    let mut pattern = wording.page(kind, english);
    // An answer can be a sentence with its own full stop.
    if right.ends_with(['.', '!', '?']) && !feedback.is_right {
        pattern = pattern.trim_end_matches('.');
    }
    let given = wording.text(feedback.given.as_deref().unwrap_or_default());
    let sentence = pattern.replace("{right}", right).replace("{given}", given);

    let question = with_names(wording.text(&feedback.question));
    let content =
        html! { <>{ question }{ " " }<strong data-verdict={kind}>{ untranslated_names(&sentence) }</strong></> };
    Some(remark("feedback", content))
}

/// Warns that the screen shows the consequences of an answer that Raft forbids.
fn broken_rule(tour: Tour<'_>) -> Option<Html> {
    tour.breaks_a_rule().then(|| remark("wrong", tour.language().page("not_raft").into()))
}

/// Returns the source of a scenario or the title of a scene, at their first beat.
fn title_in_lesson<'a>(lesson: &'a LessonState, beat: &Beat) -> Option<&'a str> {
    if lesson.file.kind == LessonKind::Scenario && lesson.begins() {
        return Some(&lesson.file.source);
    }
    // The remark about the recap takes the title's room.
    if lesson.follows_first_recap() {
        return None;
    }
    let scene = lesson.scene();
    (!scene.title.is_empty() && scene.path.beats.first() == Some(beat)).then_some(&scene.title)
}

fn add_remarks_of_lesson(remarks: &mut Vec<Html>, dispatch: &Dispatch, state: &State, lesson: &LessonState) {
    if let Some(warning) = lesson.warning.as_deref().filter(|_| lesson.begins()) {
        remarks.push(remark("wrong", warning.into()));
    }
    if lesson.follows_first_recap() {
        remarks.push(remark("source", "The recap of the tour is skipped. Back shows it.".into()));
    }
    if lesson.is_rewound {
        remarks.push(remark("source", "Rewound to the moment before your answer.".into()));
    }
    if let Some((groups, size)) = lesson.groups() {
        remarks.push(remark("marked", marks(groups, size, state.run.view.servers.len()).into()));
    }
    if lesson.offers_deeper() {
        remarks.push(go_deeper(dispatch, lesson));
    }

    if lesson.ends() && lesson.course().is_none() && state.lectures.seat.is_none() {
        remarks.push(end_of_story(lesson));
    }
}

/// Offers the optional scenes, with their topics and their length.
fn go_deeper(dispatch: &Dispatch, lesson: &LessonState) -> Html {
    let topics: Vec<&str> = lesson.deeper_scenes().map(|scene| scene.title.as_str()).collect();
    let onclick = on(dispatch, PlaceAction::Learn(Turn::Deeper));
    html! {
        <span class="deeper">
            <button type="button" class="ask-why" title="Go deeper (d)" aria-keyshortcuts="d" {onclick}>{ "Go deeper" }</button>
            { format!(" Optional, {} min", minutes(lesson.deeper_scenes())) }
            <span class="wide-only">{ ": " }{ untranslated_names(&topics.join(" · ")) }</span>
        </span>
    }
}

/// Says that a story is over. The story of a broken rule links to the reports of that mistake.
fn end_of_story(lesson: &LessonState) -> Html {
    let made = lesson.file.run.setup.raft.mistakes;
    let mistake = Mistake::ALL.into_iter().find(|&one| lesson.file.kind == LessonKind::Mistake && made.has(one));
    html! {
        <span class="source">
            { "This story ends here." }
            if let Some(mistake) = mistake {
                <Reports mistake={mistake.name()} />
            }
        </span>
    }
}

/// Describes the two groups that the student marks: `First group: S1, S3`.
fn marks([one, two]: [&[NodeId]; 2], size: usize, servers: usize) -> String {
    let shared: Vec<NodeId> = one.iter().copied().filter(|server| two.contains(server)).collect();
    let or_none = |group: &[NodeId]| if group.is_empty() { "–".to_owned() } else { commas(group) };
    let taken = one.len() + two.len() - shared.len() == servers;
    match (one.len() == size, two.len() == size) {
        (true, true) if shared.is_empty() => "No server is in both groups.".into(),
        (true, true) => format!("Both groups contain {}.", commas(&shared)),
        (true, false) if taken => "No other server is left. Which one should be in both groups?".into(),
        (true, false) => format!("Second group: {}", or_none(two)),
        (false, _) => format!("First group: {}", or_none(one)),
    }
}
