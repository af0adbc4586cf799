use raftarium_sim::practice::Version;

use super::PracticeAction::{Back, Check, Next, Pick};
use super::*;
use crate::addresses::Route;

fn first_of(kind: Kind) -> Practice {
    Practice::of(Generated { version: Version::LATEST, kind, seed: 1 })
}

fn marked(kind: Kind, picks: impl Fn(&Question) -> Picks) -> Practice {
    let mut practice = first_of(kind);
    let picks = picks(&practice.question);
    (0..practice.question.choices.len()).filter(|choice| picks.has(*choice)).for_each(|it| practice.apply(&Pick(it)));
    practice
}

#[test]
fn a_wrong_answer_plays_out_and_only_the_first_answer_counts() {
    for kind in Kind::ALL {
        let mut practice = marked(kind, |question| question.traps[0].picks);
        practice.apply(&Check);
        assert_eq!(practice.stage, QuestionPhase::Scene(Grade::Wrong, 0), "{kind:?}");
        let (given, record) = (practice.given(), practice.record);
        assert!(given.as_ref().is_some_and(|given| !given.is_right));

        let scenes = practice.scenes.len();
        (0..scenes).for_each(|_| practice.apply(&Next));
        assert!(practice.is_finished());
        (0..=scenes).for_each(|_| practice.apply(&Back));
        assert!(practice.is_at_start());

        practice.picks = practice.question.right();
        practice.apply(&Check);
        assert_eq!(
            (practice.stage, practice.given(), practice.record),
            (QuestionPhase::Solved(Grade::Right), given, record)
        );
    }
}

#[test]
fn next_reveals_the_answer_before_it_goes_on() {
    let mut practice = Practice { scope: Scope::Mix, ..first_of(Kind::Safe) };

    practice.apply(&Next);
    assert_eq!((practice.stage, practice.record), (QuestionPhase::Solved(Grade::Revealed), Record::default()));
    assert!(practice.given().is_some_and(|given| !given.is_right));

    practice.apply(&Next);
    assert!(practice.is_at_start() && practice.question.kind != Kind::Safe);
}

#[test]
fn a_missed_kind_returns_until_three_answers_are_right() {
    let share = |record: Record| (0..1_155).filter(|random| record.draw(*random, None) == Kind::Arise).count();
    let mut record = Record::default();
    Kind::ALL.into_iter().for_each(|kind| record.note(kind, Grade::Right));

    let shares = [Grade::Wrong, Grade::Right, Grade::Right, Grade::Right].map(|verdict| {
        record.note(Kind::Arise, verdict);
        share(record)
    });
    assert_eq!(shares, [735, 641, 495, 231]);
    assert_eq!(Record::read(&record.to_text()), Some(record));
}

#[test]
fn a_damaged_record_keeps_its_valid_words() {
    let record = Record::read("1 safe=9/2/0 arise=1/2/99 winners=x restart=1/1 other=1/1/1").map(Record::to_text);
    assert_eq!(record.as_deref(), Some("1 winners=0/0/0 safe=0/0/0 arise=1/2/3 receiver=0/0/0 restart=0/0/0"));
    assert_eq!((Record::read(""), Record::read("2 safe=1/1/0")), (None, None));
}

#[test]
fn the_address_has_the_question() {
    let open = |link: &str| {
        Practice::from_route(&Route::of_intact(link)).map(|it| it.map(|it| it.to_link().expect("it is short")))
    };

    for link in ["#practice=1.safe.42", "#practice=2.safe.42", "#practice=1.restart.18446744073709551615&only"] {
        assert_eq!(open(link), Some(Ok(link.to_owned())));
    }
    assert!(open("#practice=arise").is_some_and(|link| link.is_ok_and(|it| it.starts_with("#practice=2.arise."))));
    for link in ["#practice=", "#practice=1.safe", "#practice=1.easy.1", "#practice=0.safe.1", "#practice=3.safe.1"] {
        assert!(matches!(open(link), Some(Err(_))), "{link}");
    }
    assert_eq!(open("#practices"), None);
}

#[test]
fn an_old_link_keeps_its_question_and_the_next_question_has_the_latest_version() {
    let route = Route::of_intact("#practice=1.safe.42&only");
    let mut practice = Practice::from_route(&route).expect("a practice link").expect("a valid link");
    assert_eq!(*practice.question, Question::of_version(Version::V1, Kind::Safe, 42));

    practice.apply(&Next);
    practice.apply(&Next);
    assert_eq!(practice.name.version, Version::LATEST);
}
