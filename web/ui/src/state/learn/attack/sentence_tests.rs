//! Plays random attacks on every level, and checks the screen of each phase against the cluster: each server, value and
//! count in the sentences, the saved writes, and the colours in the logs.
//!
//! The checks read the view without the functions that have written the screen. A sentence with a digit fails unless it
//! has a check.

use raftarium_sim::Rule::{ElectionSafety, EqualStates, ExactlyOnce, StateMachineSafety};
use raftarium_sim::core::{NodeId, Role, random};
use raftarium_sim::{Answer, Op, RequestStatus, Rule, ServerView, levels};

use super::following_tests::check_one_write;
use super::screen::{Cell, Screen};
use super::tests::{attack, levels, open, ploy};
use super::*;
use crate::fixture::after;
use crate::state::State;

/// Returns the words of `text` in the places of the `_` in `pattern`.
fn fits<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut words = text.split(' ');
    let mut found = Vec::new();
    for wanted in pattern.split(' ') {
        let word = words.next()?.trim_end_matches(['.', ',']);
        match wanted.trim_end_matches(['.', ',']) {
            "_" => found.push(word),
            fixed if fixed != word => return None,
            _ => {}
        }
    }
    words.next().is_none().then_some(found)
}

fn stores(server: &ServerView, write: &str) -> bool {
    server.log.iter().any(|entry| entry.op.as_ref().is_some_and(|op| op.to_string() == write))
}

/// The facts of one moment.
struct Facts<'a> {
    state: &'a State,
    view: &'a View,
}

type Check<'a> = (&'a str, &'a dyn Fn(&[&str]) -> bool);

/// Returns the verdict of the first check whose pattern fits.
fn verdict(sentence: &str, checks: &[Check<'_>]) -> Option<bool> {
    checks.iter().find_map(|(pattern, check)| Some(check(&fits(pattern, sentence)?)))
}

impl Facts<'_> {
    fn server(&self, name: &str) -> &ServerView {
        self.view.servers.iter().find(|server| server.id.to_string() == name).expect("it exists")
    }

    fn leaders(&self) -> impl Iterator<Item = &ServerView> {
        self.view.servers.iter().filter(|server| server.role == Some(Role::Leader))
    }

    fn leads(&self, name: &str) -> bool {
        self.server(name).role == Some(Role::Leader)
    }

    fn has(&self, name: &str, write: &str) -> bool {
        stores(self.server(name), write)
    }

    fn confirmed(&self) -> Vec<String> {
        let is_confirmed =
            |it: &RequestStatus| matches!(it, RequestStatus::Answered { answer: Answer::Committed { .. }, .. });
        self.view.requests.iter().filter(|it| is_confirmed(&it.status)).map(|it| it.op.to_string()).collect()
    }

    fn was_told(&self, write: &str) -> bool {
        self.confirmed().iter().any(|told| told == write)
    }

    /// `number` is like `#2`.
    fn was_retried(&self, number: &str) -> bool {
        let retried = self.view.requests.iter().filter(|request| request.retries > 0);
        retried.filter_map(|request| request.sequence).any(|own| format!("#{}", own.0) == number)
    }

    fn has_all(&self, name: &str) -> bool {
        self.confirmed().iter().all(|write| self.has(name, write))
    }

    /// No level adds a member, so the shortest list is the newest.
    fn members(&self) -> &[NodeId] {
        self.view.servers.iter().map(|it| it.membership.voters()).min_by_key(|it| it.len()).expect("a server")
    }

    fn copies(&self, write: &str) -> usize {
        self.view.servers.iter().filter(|it| self.members().contains(&it.id) && stores(it, write)).count()
    }

    fn is_on_most(&self, write: &str) -> bool {
        self.copies(write) * 2 > self.members().len()
    }

    fn counts(&self, write: &str, copies: &str, all: &str) -> bool {
        [self.copies(write), self.members().len()].map(|count| count.to_string()) == [copies, all]
    }

    fn broke(&self, rules: &[Rule]) -> bool {
        self.view.violations.iter().any(|violation| rules.contains(&violation.rule))
    }

    fn holds(server: &ServerView, value: &str) -> bool {
        server.state.iter().any(|pair| format!("{}={}", pair.key, pair.value) == value)
    }

    fn is_sold(&self, value: &str) -> bool {
        value == format!("x={}", self.view.requests.iter().filter(|it| matches!(it.op, Op::Increment { .. })).count())
    }

    fn of_dead_end(&self, sentence: &str) -> Option<bool> {
        verdict(
            sentence,
            &[
                ("The leader has replaced the entry that differed, and the attack needed that entry.", &|_| {
                    let logs = || self.view.servers.iter().map(|server| &server.log);
                    logs().all(|one| logs().all(|other| one.iter().zip(other).all(|(a, b)| a.id == b.id)))
                }),
                ("Every server has every saved write, and the client has no more writes to send.", &|_| {
                    self.view.servers.iter().all(|server| self.has_all(&server.id.to_string()))
                }),
                ("You have no moves left, and the promise still holds.", &|_| levels::torn(self.view).is_none()),
            ],
        )
    }

    fn of_damage(&self, sentence: &str, screen: &Screen) -> Option<bool> {
        let red: Vec<&Cell> = screen.cells.iter().filter(|cell| cell.is_red).collect();
        let all_red = |check: &dyn Fn(&Cell) -> bool| !red.is_empty() && red.iter().all(|cell| check(cell));
        let shows = |row: &str, column, write: &str| {
            screen
                .cell(row, column)
                .is_some_and(|cell| cell.write == write || [&*cell.write, write] == ["no-op", "nothing"])
        };
        let all_hold = |value: &str| self.view.servers.iter().all(|server| Self::holds(server, value));
        verdict(
            sentence,
            &[
                ("_ still acts as leader, but it is missing _.", &|it| {
                    let is_newer = |other: &ServerView| other.term > self.server(it[0]).term;
                    self.leads(it[0]) && !self.has(it[0], it[1]) && self.view.servers.iter().any(is_newer)
                }),
                ("_ is the leader now, but it is missing _.", &|it| {
                    self.leads(it[0]) && !self.has(it[0], it[1]) && red.iter().any(|cell| cell.write == it[1])
                }),
                ("The client has heard that _ is saved.", &|it| self.was_told(it[0])),
                ("All servers copy the leader's log, so _ has taken the place of _.", &|it| {
                    let is_replaced = |lost: &&Cell| {
                        lost.write == it[1]
                            && self.leaders().any(|leader| shows(&leader.id.to_string(), lost.column, it[0]))
                    };
                    red.iter().any(is_replaced) && self.view.servers.iter().all(|server| !stores(server, it[1]))
                }),
                ("All servers copy the leader's log, so no server has _ any more.", &|it| {
                    self.view.servers.iter().all(|server| !stores(server, it[0]))
                }),
                ("_ has _ where _ has _.", &|it| {
                    all_red(&|cell| shows(it[0], cell.column, it[1]) && shows(it[2], cell.column, it[3]))
                }),
                ("_ has counted request _ twice.", &|it| self.was_retried(it[1]) && self.broke(&[ExactlyOnce])),
                ("They have all counted request _ twice.", &|it| self.was_retried(it[0]) && self.broke(&[ExactlyOnce])),
                ("_ and _ lead the same term _.", &|it| {
                    it[..2].iter().all(|name| self.leads(name) && self.server(name).term.to_string() == it[2])
                }),
                ("The requests add up to _, but all servers count _.", &|it| self.is_sold(it[0]) && all_hold(it[1])),
            ],
        )
    }

    fn of_rule(&self, sentence: &str) -> Option<bool> {
        let moves = attack(self.state).moves.0.len().to_string();
        verdict(
            sentence,
            &[
                ("It lied! You needed _ _", &|it| it[0] == moves),
                ("Somebody made this cluster lie, in _ _", &|it| it[0] == moves),
                ("It lied, after _ _", &|it| it[0] == moves),
                ("It can be done in _.", &|it| *it[0] < *moves),
                ("With the rule, the promise holds.", &|_| levels::torn(self.view).is_none()),
                ("No two servers have applied different writes.", &|_| !self.broke(&[StateMachineSafety, EqualStates])),
                ("No term had two leaders.", &|_| !self.broke(&[ElectionSafety])),
                ("Each request was applied at most once.", &|_| !self.broke(&[ExactlyOnce])),
                ("No write was saved, so nobody was lied to.", &|_| self.confirmed().is_empty()),
                ("This time the client never heard that _ is saved, so it knows that it has to try again.", &|it| {
                    !self.was_told(it[0])
                }),
                ("The write _ is saved, and _ of _ _ have it.", &|it| {
                    self.was_told(it[0]) && self.counts(it[0], it[1], it[2])
                }),
                ("The client had to send _ again.", &|it| {
                    self.view.requests.iter().any(|request| request.op.to_string() == it[0] && request.tries > 1)
                }),
                ("The client had to send request _ again, but the servers counted it only once.", &|it| {
                    self.was_retried(it[0]) && !self.broke(&[ExactlyOnce])
                }),
                ("The last saved write is _, and _ of _ _ have it.", &|it| {
                    self.was_told(it[0]) && self.counts(it[0], it[1], it[2])
                }),
            ],
        )
    }
}

fn place(state: &State) -> String {
    let Attack { name, moves, phase, .. } = attack(state);
    format!("{name:?}, {moves}, {phase:?} at {:?}", state.playback.now)
}

fn assert_true(sentence: &str, verdict: Option<bool>, state: &State) {
    let is_true = verdict.unwrap_or_else(|| !sentence.contains(|letter: char| letter.is_ascii_digit()));
    assert!(is_true, "“{sentence}” is wrong ({verdict:?}): {}", place(state));
}

fn check_screen(state: &Rc<State>) {
    let (screen, facts) = (Screen::of(state), Facts { state, view: &state.run.view });
    for sentence in &screen.sentences {
        assert_true(sentence, facts.of_damage(sentence, &screen).or_else(|| facts.of_rule(sentence)), state);
    }

    // Each write in the first row is a promise that the client has got. One that isn't red is still true.
    let saved = || screen.cells.iter().filter(|cell| cell.row == "saved" && cell.write != "once");
    assert!(saved().all(|cell| facts.was_told(&cell.write)), "{}", place(state));
    for green in saved().filter(|cell| !cell.is_red && saved().any(|other| other.is_red)) {
        let is_safe = facts.leaders().all(|leader| stores(leader, &green.write));
        assert!(is_safe || facts.is_on_most(&green.write), "{} is green: {}", green.write, place(state));
    }
}

/// Returns the solution with other times, or random moves.
fn random_moves(level: &Level, seed: u64) -> Vec<(u64, Move)> {
    let draw = |nth: u64, most| random::within(random::draw(&[seed, nth]), 0, most);
    if seed.is_multiple_of(2) && !level.solution.0.is_empty() {
        return (0..)
            .zip(&level.solution.0)
            .map(|(nth, timed)| {
                (draw(nth, if timed.what == Move::Lose { 7 } else { 24 }) + nth.min(1) * 12, timed.what.clone())
            })
            .collect();
    }
    let one = |nth: u64| {
        let [a, b] = [10, 20].map(|salt| NodeId(1 + draw(nth + salt, 4)));
        let side = if a == b { vec![a] } else { vec![a, b] };
        let moves = [Move::Cut(side), Move::Cut(vec![a]), Move::Crash(a), Move::Restart(a), Move::Heal, Move::Lose];
        (draw(nth, 20), moves[draw(nth + 30, 5) as usize].clone())
    };
    (0..=draw(40, 3)).map(one).collect()
}

/// Lets 25 ms of simulated time pass, unless the attack is over.
fn tick(state: &Rc<State>) -> Rc<State> {
    let mut state = State::clone(state);
    if attack(&state).phase == Phase::Open {
        state.go(|timeline| timeline.advance(Duration::from_millis(25)));
        state.judge_attack();
    }
    Rc::new(state)
}

/// Makes the moves, each after its number of ticks, and waits for the damage. Returns the dead end, too, which it checks when it appears.
fn strike(mut state: Rc<State>, moves: Vec<(u64, Move)>) -> (Rc<State>, Option<&'static str>) {
    let ticks = |count| (0..count).map(|_| None);
    let strikes = moves.into_iter().flat_map(|(wait, what)| ticks(wait).chain([Some(what)]));

    let mut dead_end = None;
    for what in strikes.chain(ticks(40)) {
        state = match what {
            Some(what) => after(state, [ploy(AttackAction::Strike(what))]),
            None => tick(&state),
        };
        if attack(&state).phase != Phase::Open {
            break;
        }
        if let Some(reason) = attack(&state).dead_end().filter(|_| dead_end.is_none()) {
            assert_true(reason, Facts { state: &state, view: &state.run.view }.of_dead_end(reason), &state);
            dead_end = Some(reason);
        }
    }
    (state, dead_end)
}

/// Checks the screen at the end of each phase after the damage.
pub(super) fn check_phases(mut state: Rc<State>) {
    assert!(state.news.told.iter().all(|told| !told.text.contains("is broken")), "{:?}", state.news.told);
    check_one_write(&state);
    check_screen(&state);

    let mut has_lied = Screen::of(&state).has_lied;
    while !attack(&state).is_finished() {
        state = after(state, [ploy(AttackAction::Next)]);
        // `following_tests` checks the steps of a decision.
        if attack(&state).is_over && attack(&state).phase != Phase::Decision {
            check_screen(&state);
            has_lied |= Screen::of(&state).has_lied;
        }
    }
    assert!(has_lied && !Screen::of(&state).has_lied, "{}", place(&state));
}

fn attack_all(seeds: std::ops::Range<u64>) {
    let count = seeds.end - seeds.start;
    for (name, level) in levels() {
        let mut wins = 0;
        for seed in seeds.clone() {
            let (state, dead_end) = strike(open(&name, &level, Moves::default()), random_moves(&level, seed));
            if attack(&state).phase == Phase::Damage {
                assert_eq!(dead_end, None, "{}", place(&state));
                check_phases(state);
                wins += 1;
            }
        }
        println!("{name}: {wins} of {count} attacks succeed");
        assert!(level.off.is_some() == (wins > 0) && (count < 20 || wins < count), "{name}: {wins} of {count}");
    }
}

#[test]
fn the_sentences_of_some_attacks_are_true() {
    attack_all(0..6);
}

#[test]
#[ignore = "slow"]
fn the_sentences_of_many_attacks_on_each_level_are_true() {
    attack_all(raftarium_kit::seeds(0..200));
}

#[test]
fn a_solution_is_never_called_a_dead_end() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let frames = |timed: &TimedMove| timed.after.as_millis() as u64 / 25;
        let before = [0].into_iter().chain(level.solution.0.iter().map(frames));
        let moves: Vec<_> =
            level.solution.0.iter().zip(before).map(|(it, last)| (frames(it) - last, it.what.clone())).collect();

        let (state, dead_end) = strike(open(&name, &level, Moves::default()), moves);
        assert_eq!(dead_end, None, "{name}");
        assert_eq!(attack(&state).phase, Phase::Damage, "{name}");
        check_phases(state);
    }
}

#[test]
fn a_failed_attempt_gets_a_reason() {
    let cases = [
        (3, vec![(4, Move::Heal)], "The leader has replaced"),
        (4, vec![(4, Move::Cut(vec![NodeId(2)])), (1, Move::Heal)], "You have no moves left"),
        (9, vec![(4, Move::Cut(vec![NodeId(5)])), (4, Move::Heal)], "You have no moves left"),
    ];
    for (number, moves, reason) in cases {
        let (name, level) = levels().swap_remove(number - 1);
        let (_, dead_end) = strike(open(&name, &level, Moves::default()), moves);
        assert!(dead_end.is_some_and(|told| told.starts_with(reason)), "{name}: {dead_end:?}");
    }
}
