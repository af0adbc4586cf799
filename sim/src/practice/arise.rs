//! "Can this arise?" Two logs of three are known, and each proposal for the third is possible by the toss of a coin.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Term;

use super::Misconception::{LogsNeverConflict, MatchingSuffices, RisingTermsSuffice, TermsHaveNoGaps};
use super::logs::{Shape, asking, board, terms};
use super::scenes::Demo;
use super::{Choice, Kind, Look, Picks, Picture, Question, Row, Scene, first, traps};
use crate::model::text::count;
use crate::swarm::dice::Dice;
use crate::whiteboard::{Board, OriginVerdict};

/// The logs are so small that a test can search through all runs.
const LENGTH_MAX: u64 = 4;
const TERM_MAX: u64 = 5;
const NAMES: [&str; 3] = ["A", "B", "C"];
/// The proposals to try beside two logs. Some pairs have none of the wanted sort.
const TRIES: usize = 40;

/// The sorts of proposals. Half of this list is possible, and most of the rest looks so.
const SORTS: [Sort; 10] = {
    use Sort::{FallingTerms, Mismatch, NoElection, Possible};
    [Possible, Possible, Possible, Possible, Possible, FallingTerms, Mismatch, Mismatch, NoElection, NoElection]
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sort {
    Possible,
    FallingTerms,
    Mismatch,
    NoElection,
}

type Terms = Vec<Term>;

pub(super) fn question(dice: &mut Dice) -> Question {
    // Falling terms fool nobody, so a question needs other proposals, too.
    let is_varied = |sorts: &[Sort; 3]| sorts.iter().filter(|sort| **sort == Sort::FallingTerms).count() <= 1;
    let sorts = first(|| Some(NAMES.map(|_| dice.one_of(&SORTS))).filter(is_varied));
    first(|| draft(dice, sorts))
}

fn draft(dice: &mut Dice, sorts: [Sort; 3]) -> Option<Question> {
    let shape = Shape { servers: 3, calm: dice.between(1, 2), length_max: LENGTH_MAX, term_max: TERM_MAX };
    let known = Vec::from_iter(shape.draw(dice).iter().take(2).map(terms));
    if known[0] == known[1] || known.iter().any(|log| log.len() < 2) {
        return None;
    }

    // Short logs break fewer rules, so all proposals have one length.
    let length = dice.between(3, LENGTH_MAX) as usize;
    let (mut logs, mut choices) = (known.clone(), Vec::new());
    for (name, sort) in NAMES.into_iter().zip(sorts) {
        let (log, choice) = (0..TRIES).find_map(|_| {
            let log = Some(proposal(dice, &known)).filter(|log| log.len() == length && !logs.contains(log))?;
            let choice = choice(name, board(known.iter().chain([&log]).cloned()), sort)?;
            Some((log, choice))
        })?;
        logs.push(log);
        choices.push(choice);
    }

    let proposals = &logs[known.len()..];
    let marking = |fits: &dyn Fn(&Terms) -> bool| Picks::from_iter(proposals.iter().map(fits));
    let right = Picks::from_iter(choices.iter().map(|choice| choice.is_right));
    let has_no_gap = |log: &Terms| log.is_sorted_by(|one, next| one == next || one.next() == *next);
    let beliefs = [
        (MatchingSuffices, marking(&|log| log.is_sorted() && known.iter().all(|other| match_logs(log, other)))),
        (RisingTermsSuffice, marking(&|log| log.is_sorted())),
        (LogsNeverConflict, marking(&|log| known.iter().all(|other| log.starts_with(other) || other.starts_with(log)))),
        (TermsHaveNoGaps, marking(&has_no_gap)),
    ];
    let traps = Some(traps(right, beliefs)).filter(|traps| traps.len() > 1)?;

    let mut picture = Picture::of_board(&board(known));
    picture.rows.extend(NAMES.iter().zip(proposals).enumerate().map(|(position, (name, log))| Row {
        owner: None,
        facts: Vec::from(["for S3".into()]),
        begins_group: position == 0,
        choice: Some(position),
        ..Row::new(name, log.iter().copied())
    }));
    Some(Question {
        kind: Kind::Arise,
        text: "Which of the logs A, B and C can S3 have?".into(),
        instruction: "The cluster has three servers. Mark each log that can arise together with the logs \
                      of S1 and S2.",
        picture,
        choices,
        rule: "Terms never decrease in a log. Logs with a common entry agree before it (§5.3). And the creator of each \
               entry has won an election with its log (§5.4.1).",
        lesson: "03-copying-the-log",
        traps,
    })
}

/// Returns a known log with another term at one index, or a start of one with up to two runs of other entries.
fn proposal(dice: &mut Dice, known: &[Terms]) -> Terms {
    let mut log = known[dice.position(known.len())].clone();
    if dice.percent(40) {
        let changed = dice.position(log.len());
        log[changed] = Term(dice.between(1, TERM_MAX));
        return log;
    }

    log.truncate(dice.position(log.len() + 1));
    for _ in 0..dice.between(1, 2) {
        let term = Term(dice.between(1, TERM_MAX));
        log.extend((0..dice.between(1, 2)).map(|_| term));
    }
    log.truncate(LENGTH_MAX as usize);
    log
}

/// Whether two logs agree before each common entry.
fn match_logs(one: &Terms, other: &Terms) -> bool {
    one.iter().zip(other).skip_while(|(own, others)| own == others).all(|(own, others)| own != others)
}

/// Returns the choice for the last log of a board. `None` if it is of another sort.
fn choice(name: &str, board: Board, sort: Sort) -> Option<Choice> {
    let is_rising = board.servers.last()?.log.is_sorted_by_key(|entry| entry.term);
    if is_rising == (sort == Sort::FallingTerms) {
        return None;
    }

    let (brief, reason, demo) = match (board.verdict(), sort) {
        (OriginVerdict::Possible(reigns), Sort::Possible) => {
            let elections = count(reigns.len() as u64, "election", "elections");
            ("can arise", format!("A run with {elections} leads to these three logs."), Demo::History)
        }
        (OriginVerdict::Contradictory(flaw), Sort::FallingTerms | Sort::Mismatch)
        | (OriginVerdict::Impossible(flaw), Sort::NoElection) => {
            let whole = Picture::of_board(&board);
            let mut broken = whole.clone();
            for place in flaw.places(&board) {
                broken.rows[place.server].show(place.index, Look::Broken);
            }

            let reason = flaw.text(&board);
            let text = String::from("Then some run must lead to these three logs.");
            let supposed = Scene { title: format!("Suppose that S3 has log {name}"), text, picture: whole };
            let refuted = Scene { title: "No run leads here".into(), text: reason.clone(), picture: broken };
            ("can't arise", reason, Demo::Known(Vec::from([supposed, refuted])))
        }
        _ => return None,
    };
    Some(Choice {
        name: format!("log {name}"),
        is_right: sort == Sort::Possible,
        brief: brief.into(),
        reason: format!("Log {name} {brief}. {reason}"),
        board: asking(&board, "Can these logs arise?".into()),
        demo,
    })
}
