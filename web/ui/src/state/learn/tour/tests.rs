//! Checks the tour's files in every language, and the ways through the tour.

use std::collections::BTreeSet;
use std::time::Duration;

use raftarium_sim::gallery::Beat;
use raftarium_sim::gallery::markup::{Piece, pieces, plain};
use serde_json::Value;

use super::*;
use crate::facts::progress::Progress;
use crate::fixture::{self, after, tour_file};
use crate::picture::primer::Concept;
use crate::picture::words::Word;
use crate::state::learn::lesson::{Turn, time_for};
use crate::state::{OpenAction, PlaceAction, State, Wanted};

fn tour_of(state: &State) -> Tour<'_> {
    state.place.tour().expect("the page shows the tour")
}

fn turned(state: Rc<State>, turn: Turn) -> Rc<State> {
    after(state, [PlaceAction::Learn(turn).into()])
}

fn json(name: &str) -> Value {
    serde_json::from_str(&tour_file(name)).expect("JSON")
}

fn keys(section: &Value) -> BTreeSet<String> {
    section.as_object().expect("an object").keys().cloned().collect()
}

fn beat_of(tour: Tour<'_>, screen: &Screen) -> Beat {
    tour.at(&screen.name).and_then(|taught| taught.shown().cloned()).expect("a beat")
}

/// Returns the keys of the text, the question and the answers of a screen.
fn keys_on(tour: Tour<'_>, screen: &Screen) -> Vec<String> {
    let beat = beat_of(tour, screen);
    let mut keys = vec![beat.says];
    if let Some(question) = beat.question {
        keys.push(question.text);
        keys.extend(question.choices.into_iter().map(|choice| choice.text));
    }
    keys
}

/// Returns the parts of a text that no translation may change: servers, writes, numbers and placeholders.
fn notations(text: &str) -> BTreeSet<&str> {
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"={}".contains(letter));
    words.filter(|word| word.contains(|letter: char| letter.is_ascii_digit() || letter == '{')).collect()
}

/// Whether a text has this word or its plural. Only Latin letters can continue a word.
fn mentions(text: &str, word: &str) -> bool {
    let is_latin = |letter: char| letter.is_ascii_alphabetic();
    text.match_indices(word).any(|(at, _)| {
        let rest = &text[at + word.len()..];
        !text[..at].ends_with(is_latin) && !rest.strip_prefix('s').unwrap_or(rest).starts_with(is_latin)
    })
}

/// Returns the part of the picture that a term explains.
fn concept_of(term: &str) -> Option<Concept> {
    match term {
        "client" => Some(Concept::Clients),
        "leader" | "follower" => Some(Concept::Roles),
        "election timeout" => Some(Concept::Timeouts),
        "candidate" => Some(Concept::Votes),
        "term" => Some(Concept::Terms),
        "heartbeat" => Some(Concept::Heartbeats),
        "log" | "entry" => Some(Concept::Logs),
        "committed" => Some(Concept::Committed),
        _ => None,
    }
}

/// Returns each term that a text, a definition or the picture uses before the screen that introduces it.
fn early_uses(tour: Tour<'_>, file: &Value) -> Vec<String> {
    let mut unexplained = keys(&file["terms"]);
    let mut found = Vec::new();

    for screen in &tour.guide.contents.screens {
        let texts: Vec<_> = keys_on(tour, screen).iter().filter_map(|key| file["texts"][key].as_str()).collect();
        let mut visible = plain(&texts.join(" "));
        for piece in texts.iter().flat_map(|text| pieces(text)) {
            let Piece::Term(term) = piece else { continue };
            assert_eq!(unexplained.remove(term.key), term.is_new, "{}: {}", screen.name, term.source);
            assert!(!term.is_new || screen.branch.is_none(), "not every reader sees {}", screen.name);
            visible.extend([" ", file["terms"][term.key]["definition"].as_str().expect("a definition")]);
        }

        let visible = visible.to_lowercase();
        for key in &unexplained {
            let term = &file["terms"][key];
            let forms = term["forms"].as_array().into_iter().flatten().chain([&term["name"]]);
            let is_said = forms.filter_map(Value::as_str).any(|form| mentions(&visible, &form.to_lowercase()));
            if is_said || concept_of(key).is_some_and(|concept| screen.shows.has(concept)) {
                found.push(format!("{key} on {}", screen.name));
            }
        }
    }
    assert!(unexplained.is_empty(), "never introduced: {unexplained:?}");
    found
}

#[test]
fn every_language_has_exactly_the_texts_that_the_tour_needs() {
    let state = fixture::tour("#tour");
    let tour = tour_of(&state);
    let Contents { plan, screens, .. } = &*tour.guide.contents;

    let english = json("en");
    let needed: Vec<_> = screens.iter().flat_map(|screen| keys_on(tour, screen)).collect();
    assert_eq!(keys(&english["texts"]), needed.iter().cloned().collect());
    assert_eq!(keys(&english["texts"]).len(), needed.len(), "two screens share a name");
    assert_eq!(keys(&english["chapters"]), tour.chapters().iter().map(|chapter| chapter.name.clone()).collect());
    assert_eq!(keys(&english["picture"]), Word::ALL.iter().map(|word| word.key().to_owned()).collect());
    assert!(plan.pictures.keys().chain(plan.cuts.keys()).all(|name| tour.screen_named(name).is_some()));

    for Language { tag, identity, .. } in &tour.languages()[1..] {
        let file = json(tag);
        assert!(!identity.note.is_empty(), "{tag} must say who translated it");
        assert_eq!(keys(&file["terms"]), keys(&english["terms"]), "{tag}");

        for section in ["page", "chapters", "texts", "picture"] {
            assert_eq!(keys(&file[section]), keys(&english[section]), "{tag}");
            for key in keys(&file[section]) {
                let [translated, original] =
                    [&file, &english].map(|file| file[section][&key].as_str().expect("a text"));
                assert!(!translated.is_empty(), "{tag}: {key}");
                assert_eq!(notations(translated), notations(original), "{tag}: {key}");
            }
        }
    }
}

#[test]
fn no_text_definition_or_picture_uses_a_term_before_its_introduction() {
    let state = fixture::tour("#tour");
    let tour = tour_of(&state);

    for language in tour.languages() {
        let mut file = json(&language.tag);
        assert_eq!(early_uses(tour, &file), [""; 0], "{}", language.tag);

        file["texts"]["outage"] = file["terms"]["heartbeat"]["name"].clone();
        assert_eq!(early_uses(tour, &file), ["heartbeat on outage"], "{}", language.tag);
    }
}

#[test]
fn the_reader_acts_or_predicts_in_every_chapter() {
    let state = fixture::tour("#tour");
    let tour = tour_of(&state);
    for Chapter { name, beats } in tour.chapters() {
        assert!(beats.clone().any(|beat| tour.taught.at(beat).question().is_some()), "{name}");
    }
}

#[test]
fn a_clicker_reaches_the_end_and_back_retraces_every_screen() {
    let mut state = fixture::tour("#tour");
    let mut seen = Vec::new();
    for _ in 1..tour_of(&state).taught.len() {
        seen.push(state.link(None));
        let turn = tour_of(&state).taught.presented();
        state = turned(state, turn);
    }
    assert!(state.is_part_finished() && state.visitor.progress.has(TOUR));
    assert_eq!(state.visitor.progress.place, None, "a finished tour is no place to continue");

    for link in seen.into_iter().rev() {
        state = turned(state, Turn::Back);
        assert_eq!(state.link(None), link);
    }
}

#[test]
fn a_link_keeps_its_screen_and_its_language() {
    for (given, written) in [
        ("#tour", "#tour"),
        ("#tour&screen=majority&lang=zh-Hans", "#tour&screen=majority&lang=zh-Hans"),
        ("#tour&lang=en&screen=overwritten", "#tour&screen=overwritten&lang=en"),
        ("#tour&lang=ZH-cn", "#tour&lang=zh-Hans"),
        ("#tour&screen=nowhere&lang=tlh", "#tour"),
    ] {
        assert_eq!(fixture::tour(given).link(None).as_deref(), Ok(written));
    }
}

#[test]
fn the_next_visit_continues_at_the_same_screen() {
    let state = fixture::tour("#tour&screen=heartbeats");
    let wanted = Wanted::saved_place(&state.visitor.progress).expect("a saved place");
    assert!(wanted.is_tour());
    assert_eq!(tour_of(&after(fixture::start(), [fixture::open_tour(&wanted)])).screen().name, "heartbeats");
}

#[test]
fn the_tour_keeps_the_place_in_an_unfinished_lesson() {
    let mut before = Progress::default();
    before.reached("08-clients", 5, false);

    let mut progress = Rc::new(before.clone());
    for link in ["#tour", "#tour&screen=end"] {
        tour_of(&fixture::tour(link)).taught.note_in(&mut progress);
        assert_eq!((&progress.place, progress.edition), (&before.place, before.edition));
    }
    assert!(progress.has(TOUR));
}

#[test]
fn the_best_language_of_the_browser_is_offered_until_the_reader_chooses() {
    let offer = |state: &State, tags: &str| {
        let tags: Vec<_> = tags.split(',').map(str::to_owned).collect();
        tour_of(state).offer(&tags).map(|language| language.tag.clone())
    };
    let state = fixture::tour("#tour");
    assert_eq!(offer(&state, "tlh,zh-CN,en").as_deref(), Some("zh-Hans"));
    assert_eq!(offer(&state, "en-GB,zh-CN"), None);

    let english = OpenAction::OpenTour(Box::new(tour_of(&state).in_language("en")));
    assert_eq!(offer(&after(state, [english.into()]), "zh-CN"), None);
}

#[test]
fn a_broken_translation_is_reported_with_its_file_and_line() {
    let languages = [tour_file("en"), "{\n,".to_owned()];
    let error = open(&tour_file(PLAN), &tour_file(LESSON), &languages, &Wanted::tour()).expect_err("invalid JSON");
    assert!(error.contains("tour/zh-Hans.json") && error.contains("line 2"), "{error}");
}

/// Uses the estimate that the map has for lessons, for a reader who gives the right answers.
#[test]
fn the_tour_takes_at_most_ten_minutes_and_elects_a_leader_within_three() {
    const PREDICTION: Duration = Duration::from_secs(5);
    let state = fixture::tour("#tour");
    let tour = tour_of(&state);

    let mut total = Duration::ZERO;
    for screen in tour.guide.contents.screens.iter().filter(|screen| screen.branch.is_none()) {
        let texts: Vec<_> = keys_on(tour, screen).iter().map(|key| plain(tour.language().text(key))).collect();
        total += time_for(&Beat { says: texts.join(" "), question: None, ..beat_of(tour, screen) });
        if tour.taught.at(screen.beat).has_choice() {
            total += PREDICTION;
        }

        println!("{:>4} s {}", total.as_secs(), screen.name);
        assert!(screen.name != "majority" || total.as_secs() <= 180, "{total:?}");
    }
    assert!(total.as_secs() <= 600, "{total:?}");
}
