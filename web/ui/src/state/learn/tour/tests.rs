//! Checks the tour's files in every language, and the ways through the tour.

use std::collections::BTreeSet;
use std::time::Duration;

use raftarium_sim::core::Role;
use raftarium_sim::gallery::Beat;
use raftarium_sim::gallery::markup::{Piece, pieces, plain};
use raftarium_sim::stage::pace::reading_time;
use serde_json::Value;

use super::*;
use crate::fixture::{self, after, released, tour_file};
use crate::picture::primer::Concept;
use crate::picture::words::Word;
use crate::progress::Progress;
use crate::state::learn::lesson::Turn;
use crate::state::{OpenAction, PanelAction, PlaceAction, PlaybackAction, Selection, State, Wanted};

fn tour_of(state: &State) -> Tour<'_> {
    state.place.tour().expect("the page shows the tour")
}

fn turned(state: Rc<State>, turn: Turn) -> Rc<State> {
    after(state, [PlaceAction::Learn(turn).into()])
}

fn json(name: &str) -> Value {
    serde_json::from_str(&tour_file(name)).expect("JSON")
}

/// The microseconds of a frame.
const FRAME: u64 = 50_000;

fn frame(state: Rc<State>) -> Rc<State> {
    after(state, [PlaybackAction::Frame(FRAME).into()])
}

/// Plays the rest of the beat.
fn watched(mut state: Rc<State>) -> Rc<State> {
    while tour_of(&state).lesson.shown().is_some_and(|beat| state.playback.now < beat.until) {
        state = frame(state);
    }
    state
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
    if Task::challenge(&screen.name, &fixture::start().run.view).is_some() {
        keys.extend(["hint", "done"].map(|part| format!("{}.{part}", screen.name)));
    }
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

/// Returns the part of the picture that nobody can read before its term has been explained.
fn concept_of(term: &str) -> Option<Concept> {
    match term {
        "election timeout" => Some(Concept::Timeouts),
        "term" => Some(Concept::Terms),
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

        // In the first chapter, the arcs are all that moves before an election. They have no word or number.
        let is_overview = tour.chapters()[0].beats.contains(&screen.beat);
        let is_drawn = |concept| screen.shows.has(concept) && !(is_overview && concept == Concept::Timeouts);

        let visible = visible.to_lowercase();
        for key in &unexplained {
            let term = &file["terms"][key];
            let forms = term["forms"].as_array().into_iter().flatten().chain([&term["name"]]);
            let is_said = forms.filter_map(Value::as_str).any(|form| mentions(&visible, &form.to_lowercase()));
            if is_said || concept_of(key).is_some_and(is_drawn) {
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
    assert_eq!(keys(&english["texts"]), screens.iter().flat_map(|screen| keys_on(tour, screen)).collect());
    let main = Vec::from_iter(screens.iter().filter(|screen| screen.branch.is_none()).map(|screen| &screen.name));
    assert_eq!(BTreeSet::from_iter(&main).len(), main.len(), "two screens share a name");
    assert_eq!(keys(&english["chapters"]), tour.chapters().iter().map(|chapter| chapter.name.clone()).collect());
    assert_eq!(keys(&english["picture"]), Word::ALL.iter().map(|word| word.key().to_owned()).collect());
    assert!(
        plan.pictures
            .keys()
            .chain(plan.cuts.keys())
            .chain(plan.marks.keys())
            .all(|name| tour.screen_named(name).is_some())
    );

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

        file["texts"]["copies"] = file["terms"]["heartbeat"]["name"].clone();
        assert_eq!(early_uses(tour, &file), ["heartbeat on copies"], "{}", language.tag);
    }
}

#[test]
fn the_reader_acts_or_predicts_in_every_chapter_and_each_later_one_ends_with_a_challenge() {
    let state = fixture::tour("#tour");
    let tour = tour_of(&state);
    for Chapter { name, beats } in tour.chapters() {
        assert!(beats.clone().any(|beat| tour.lesson.at(beat).question().is_some()), "{name}");
    }

    for Chapter { name, beats } in &tour.chapters()[1..] {
        let last = tour.lesson.at(beats.end.min(tour.lesson.len() - 1) - 1);
        assert!(
            after(Rc::clone(&state), [OpenAction::OpenTour(Box::new(last)).into()]).place.task().is_some(),
            "{name}"
        );
    }
}

#[test]
fn next_alone_reaches_the_end_and_back_retraces_every_screen() {
    let mut state = fixture::tour("#tour");
    let mut seen = Vec::new();
    for _ in 1..tour_of(&state).lesson.len() {
        seen.push(state.link(None));
        state = turned(state, Turn::Next);
    }
    assert!(state.steps_of_part().is_last && state.visitor.progress.has(TOUR));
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
        ("#tour&screen=rules&lang=zh-Hans", "#tour&lang=zh-Hans"),
        ("#tour&screen=nowhere&lang=tlh", "#tour"),
    ] {
        assert_eq!(fixture::tour(given).link(None).as_deref(), Ok(written));
    }
}

#[test]
fn each_released_link_and_saved_place_opens_its_screen_or_the_nearest_one() {
    assert_eq!(open_released_screens("data/tour-links/0.1.4.json"), 57);
    assert_eq!(open_released_screens("data/tour-links/0.1.5.json"), 48);
    assert_eq!(open_released_screens("data/tour-links/0.1.6.json"), 50);
}

/// Opens each link and each saved place of a sample. Returns the number of places.
fn open_released_screens(sample: &str) -> usize {
    let released: Value = serde_json::from_str(&released(sample)).expect("JSON");
    let plan = json(PLAN);
    let mut reached = Vec::new();

    for screen in released.as_array().expect("a list") {
        let text = |field: &str| screen[field].as_str().expect("a text");
        let nearest = plan["replaced"][text("screen")].as_str().unwrap_or(text("screen"));

        // The last screen has the address of the whole tour, so that a reader can share it.
        let linked = if text("link") == "#tour" { "welcome" } else { nearest };
        assert_eq!(tour_of(&fixture::tour(text("link"))).screen().name, linked);

        // The screens of an answer have saved the place of their question.
        let Some(wanted) = Wanted::saved_place(&Progress::read(text("saved"))) else { continue };
        if !reached.contains(&wanted.beat) {
            assert_eq!(tour_of(&after(fixture::start(), [fixture::open_tour(&wanted)])).screen().name, nearest);
            reached.push(wanted.beat);
        }
    }
    reached.len()
}

#[test]
fn each_link_and_named_place_of_0_1_7_opens_its_screen_or_the_nearest_one() {
    let released: Value = serde_json::from_str(&released("data/tour-links/0.1.7.json")).expect("JSON");
    let (plan, screens) = (json(PLAN), released.as_array().expect("a list"));

    // The last screen saves no place, and has the address of the first screen.
    let (_, screens) = screens.split_last().expect("several screens");
    for screen in screens {
        let text = |field: &str| screen[field].as_str().expect("a text");
        let nearest = plan["replaced"][text("screen")].as_str().unwrap_or(text("screen"));
        assert_eq!(tour_of(&fixture::tour(text("link"))).screen().name, nearest);

        let wanted = Wanted::saved_place(&Progress::read(text("saved"))).expect("a place");
        assert_eq!(tour_of(&after(fixture::start(), [fixture::open_tour(&wanted)])).screen().name, nearest);
    }
}

#[test]
fn each_named_place_opens_its_screen_or_its_station() {
    let places: Value = serde_json::from_str(&released("data/saved-state/0.1.7-early-places.json")).expect("JSON");
    for place in places.as_array().expect("a list") {
        let text = |field: &str| place[field].as_str().expect("a text");
        let mut state = State::clone(&fixture::start());
        state.visitor.progress = Rc::new(Progress::read(text("saved")));
        assert_eq!(state.visitor.progress.to_text(), text("saved"));

        state.continue_course();
        let state = fixture::fetched(Rc::new(state));
        assert_eq!(state.place.station().expect("a station").name(), text("station"));
        if let Some(tour) = state.place.tour() {
            assert_eq!(tour.link(), tour_of(&fixture::tour(text("link"))).link());
        }
    }
}

#[test]
fn a_translation_of_a_released_tour_shows_english_where_it_has_no_text() {
    for (sample, missing) in [
        ("data/tour-languages/0.1.4.json", Some("race")),
        ("data/tour-languages/0.1.5.json", Some("tie")),
        ("data/tour-languages/0.1.6.json", None),
        ("data/tour-languages/0.1.7.json", None),
    ] {
        let languages = [tour_file("en"), released(sample)];
        let taught = open(&tour_file(PLAN), &tour_file(LESSON), &languages, &Wanted::tour()).expect("a tour");
        let tour = taught.tour().expect("the tour");
        let [english, translated] = tour.languages() else { panic!("two languages") };

        assert_ne!(translated.text("majority"), english.text("majority"));
        assert_eq!(missing.map(|key| translated.text(key)), missing.map(|key| english.text(key)));
        for key in tour.guide.contents.screens.iter().flat_map(|screen| keys_on(tour, screen)) {
            assert_ne!(translated.text(&key), key);
        }
        assert!(english.glossary.terms.keys().all(|term| translated.glossary.get(term).is_some()), "{sample}");
    }
}

#[test]
fn any_crash_of_the_first_minute_leads_to_the_election() {
    for server in 1..=3 {
        let click = |server| PanelAction::Select(Selection::Server(NodeId(server))).into();
        let mut state = watched(after(fixture::tour("#tour&screen=choose"), [click(server)]));
        assert_eq!(state.run.view.servers[server as usize - 1].role, None);
        assert_eq!(tour_of(&state).lesson.feedback, None);

        if server != 1 {
            state = after(turned(state, Turn::Next), [click(1)]);
        }
        assert_eq!(tour_of(&state).screen().name, "elected");
    }
}

#[test]
fn the_voters_that_the_reader_picks_share_a_server_with_the_holders() {
    let groups = |state: &State| {
        let (groups, _) = tour_of(state).lesson.groups().expect("two groups");
        groups.map(|group| Vec::from_iter(group.iter().map(|server| server.0)))
    };
    let clicks = |servers: &[u64]| {
        let clicks = servers.iter().map(|server| PanelAction::Select(Selection::Server(NodeId(*server))).into());
        after(watched(fixture::tour("#tour&screen=pick")), Vec::from_iter(clicks))
    };

    assert_eq!(groups(&clicks(&[])), [vec![1, 2, 3], vec![]]);
    assert_eq!(groups(&clicks(&[1, 4])), [vec![1, 2, 3], vec![4]], "the crashed S1 can't vote");
    assert_eq!(groups(&turned(clicks(&[]), Turn::Answer(3)))[1], [4], "the key 4 picks S4");
    assert_eq!(groups(&turned(clicks(&[4]), Turn::Next)), [[1, 2, 3], [3, 4, 5]]);
    assert_eq!(groups(&turned(clicks(&[3, 4, 5, 2]), Turn::Next)), [[1, 2, 3], [4, 5, 2]]);
}

#[test]
fn a_reader_who_skips_an_event_sees_none_of_it_under_the_next_caption() {
    let state = frame(fixture::tour("#tour&screen=elected"));
    assert!(state.playback.pace.caption.awaits_event(state.playback.now));

    let state = turned(state, Turn::Next);
    assert_eq!(Some(state.playback.now), tour_of(&state).lesson.shown().map(|beat| beat.from));
    assert_eq!(state.run.view.servers[1].role, Some(Role::Leader));
}

#[test]
fn heartbeats_keep_running_on_the_first_screen_and_while_the_caption_talks_about_them() {
    for screen in ["welcome", "heartbeats"] {
        let state = (0..500).fold(fixture::tour(&format!("#tour&screen={screen}")), |state, _| frame(state));
        assert!(state.playback.playing, "{screen}");
    }
}

#[test]
fn the_tour_keeps_the_place_in_an_unfinished_lesson() {
    let mut before = Progress::default();
    before.reached("08-clients", 5, false);

    let mut progress = Rc::new(before.clone());
    for link in ["#tour", "#tour&screen=rules"] {
        tour_of(&fixture::tour(link)).lesson.note_in(&mut progress);
        assert_eq!(progress.place, before.place);
    }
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

/// Plays each screen for a reader who reads all of it, watches it to its end, and then presses Next.
#[test]
fn the_first_chapter_takes_about_a_minute_and_the_tour_at_most_ten() {
    const PREDICTION: Duration = Duration::from_secs(5);
    const CHALLENGE: Duration = Duration::from_secs(45);
    let mut state = fixture::tour("#tour");
    let (mut total, mut words, mut captions) = (Duration::ZERO, 0, Vec::new());

    while !tour_of(&state).lesson.ends() {
        let start = Rc::clone(&state);
        let tour = tour_of(&start);
        let beat = beat_of(tour, tour.screen());
        let caption = plain(tour.language().text(&beat.says));
        let question = beat.question.map_or_else(String::new, |question| plain(tour.language().text(&question.text)));

        let mut watching = Duration::ZERO;
        while state.playback.now < beat.until {
            (state, watching) = (frame(state), watching + Duration::from_micros(FRAME));
        }
        total += watching.max(reading_time(&caption) + reading_time(&question));
        total += PREDICTION * u32::from(tour.lesson.has_choice()) + CHALLENGE * u32::from(tour.challenge().is_some());

        captions.push(caption.split_whitespace().count());
        words += caption.split_whitespace().chain(question.split_whitespace()).count();
        println!("{:>4} s {words:>4} words, {watching:>6.1?} of motion: {}", total.as_secs(), beat.says);
        assert!(beat.says != "elected" || total.as_secs() <= 60 && words <= 100, "{total:?}, {words} words");
        state = turned(state, Turn::Next);
    }

    captions.sort_unstable();
    println!("The median caption has {} words.", captions[captions.len() / 2]);
    assert!(total.as_secs() <= 600, "{total:?}");
}
