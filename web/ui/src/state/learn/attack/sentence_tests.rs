//! Plays random attacks on every level, and checks the screen of each stage against the cluster: each server, value and
//! count in the sentences, the receipt, and the colours in the logs.
//!
//! The checks read the view without the functions that have written the screen. A sentence with a digit fails unless it
//! has a check.

use raftarium_sim::Rule::{ElectionSafety, EqualStates, ExactlyOnce, StateMachineSafety};
use raftarium_sim::core::{Role, random};
use raftarium_sim::{Answer, ClientId, Command, Op, RequestStatus, Rule, ServerView};

use super::following_tests::check_one_write;
use super::news::News;
use super::screen::{Cell, Screen};
use super::tests::{attack, levels, open, ploy};
use super::*;
use crate::fixture::after;
use crate::state::{PlaybackAction, State};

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

    fn running(&self) -> impl Iterator<Item = &ServerView> {
        self.view.servers.iter().filter(|server| server.role.is_some())
    }

    fn leaders(&self) -> impl Iterator<Item = &ServerView> {
        self.running().filter(|server| server.role == Some(Role::Leader))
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

    fn is_apart(&self, from: &str, to: &str) -> bool {
        self.view.cuts.iter().any(|cut| (cut.from, cut.to) == (self.server(from).id, self.server(to).id))
    }

    fn reached(&self, name: &str) -> usize {
        let voters = self.server(name).membership.voters();
        self.running().filter(|to| voters.contains(&to.id) && !self.is_apart(name, &to.id.to_string())).count()
    }

    fn reaches(&self, name: &str, reached: &str, all: &str) -> bool {
        [self.reached(name), self.server(name).membership.voters().len()].map(|it| it.to_string()) == [reached, all]
    }

    fn has_majority(&self, name: &str) -> bool {
        self.reached(name) * 2 > self.server(name).membership.voters().len()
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

    /// Ends all faults, gives each forgetful leader a write, and looks for the red entries.
    fn will_erase(&self, red: &[&Cell]) -> bool {
        let mut later = self.state.run.timeline.borrow().clone();
        let down = self.view.servers.iter().filter(|it| it.role.is_none()).map(|it| Command::Restart { server: it.id });
        let forgetful = self.leaders().filter(|leader| red.iter().any(|cell| !stores(leader, &cell.write)));
        let op = Op::Put { key: "z".into(), value: "1".into() };
        let writes = forgetful.map(|it| Command::Request { client: ClientId(1), server: Some(it.id), op: op.clone() });

        let stops = (1..=later.setup().clients).map(|client| Command::GiveUp { client: ClientId(client) });
        for command in stops.chain(down).chain([Command::HealAll]).chain(writes) {
            later.dispatch(command).expect("a valid command");
        }
        later.advance(Duration::from_secs(1));
        later.view().servers.iter().all(|server| red.iter().all(|cell| !stores(server, &cell.write)))
    }

    fn of_news(&self, sentence: &str) -> Option<bool> {
        let misses = |it: &[&str]| {
            it.split_last().is_some_and(|(by, all)| self.leads(by) && all.iter().all(|one| self.is_apart(by, one)))
        };
        let lacks = |it: &[&str]| self.was_told(it[1]) && !self.has(it[0], it[1]);
        let is_rare = |write: &str| self.copies(write) == 1;
        verdict(
            sentence,
            &[
                ("There is no leader.", &|_| self.leaders().next().is_none()),
                ("The servers are choosing a new leader.", &|_| {
                    self.running().any(|it| it.role == Some(Role::Candidate))
                }),
                ("The leader _ reaches all _ servers.", &|it| self.reaches(it[0], it[1], it[1])),
                ("The leader _ is in a group of _ of _ servers, enough to save writes.", &|it| {
                    self.reaches(it[0], it[1], it[2]) && self.has_majority(it[0])
                }),
                ("The leader _ reaches no other server.", &|it| self.leads(it[0]) && self.reached(it[0]) <= 1),
                ("The leader _ is in a group of only _ of _ servers.", &|it| {
                    self.reaches(it[0], it[1], it[2]) && !self.has_majority(it[0])
                }),
                ("_ is the new leader, but it has every confirmed write.", &|it| {
                    self.leads(it[0]) && self.has_all(it[0])
                }),
                ("_ still leads, and it has every confirmed write.", &|it| self.leads(it[0]) && self.has_all(it[0])),
                ("_ still leads, and it would replace _.", &|it| self.leads(it[0]) && !self.has(it[0], it[1])),
                ("Too few servers are left to elect a leader or to commit a write.", &|_| {
                    self.running().all(|server| !self.has_majority(&server.id.to_string()))
                }),
                ("The leader has replaced the entry that differed, so all logs agree.", &|_| {
                    let logs = || self.view.servers.iter().map(|server| &server.log);
                    logs().all(|one| logs().all(|other| one.iter().zip(other).all(|(a, b)| a.id == b.id)))
                }),
                ("_ has heard of term _, and stepped down.", &|it| {
                    !self.leads(it[0]) && self.server(it[0]).term.to_string() == it[1]
                }),
                ("_ has confirmed no write that _ is missing.", &|it| self.has_all(it[1])),
                ("Good: _ is cut off, but it can still confirm writes.", &|it| {
                    self.leads(it[0]) && !self.has_majority(it[0])
                }),
                ("Good: _ has confirmed _, which can't cross the cut.", &|it| {
                    self.was_told(it[1]) && self.has(it[0], it[1]) && !self.has_majority(it[0])
                }),
                ("The leader _ has every confirmed write, and the client has no more writes to send.", &|it| {
                    self.leads(it[0]) && self.has_all(it[0])
                }),
                ("Good: _ and _ get no more writes from _.", &misses),
                ("Good: _ leads now, and doesn't know that _ has _.", &|it| {
                    self.leads(it[0]) && self.has(it[1], it[2]) && !self.has(it[0], it[2])
                }),
                ("Good: _ can't replace _ any more.", &|it| !self.leads(it[0]) && is_rare(it[1])),
                ("Good: _ is missing _.", &lacks),
                ("Good: _ is missing _, and reaches a majority again.", &|it| lacks(it) && self.has_majority(it[0])),
                ("The others must hear _, but not _.", &|it| self.server(it[0]).term < self.server(it[1]).term),
                ("Good: _ is cut off, but still leads.", &|it| self.leads(it[0]) && !self.has_majority(it[0])),
                ("Good: _ and _ both lead.", &|it| self.leads(it[0]) && self.leads(it[1])),
                ("Wait until _ has confirmed a write.", &|it| self.has_majority(it[0])),
                ("Good: nobody leads, so nobody can replace _ on _.", &|it| {
                    self.leaders().next().is_none() && self.has(it[1], it[0])
                }),
                ("Good: _ is confirmed, but only _ of _ servers still have it.", &|it| {
                    self.was_told(it[0]) && self.counts(it[0], it[1], it[2]) && !self.is_on_most(it[0])
                }),
                ("Good: _ and _ each reach a majority of the members that they count.", &|it| {
                    self.has_majority(it[0]) && self.has_majority(it[1]) && self.is_apart(it[0], it[1])
                }),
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
        let is_newest = |name: &str, write: &str| {
            let mut writes =
                self.server(name).log.iter().rev().filter_map(|entry| Some(entry.op.as_ref()?.to_string()));
            writes.find(|own| !own.starts_with("y=")).is_some_and(|own| own == write)
        };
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
                ("The receipt says that _ is saved.", &|it| self.was_told(it[0])),
                ("All servers copy the leader's list of writes, so _ has taken the place of _.", &|it| {
                    let is_replaced = |lost: &&Cell| {
                        lost.write == it[1]
                            && self.leaders().any(|leader| shows(&leader.id.to_string(), lost.column, it[0]))
                    };
                    red.iter().any(is_replaced) && self.view.servers.iter().all(|server| !stores(server, it[1]))
                }),
                ("All servers copy the leader's list of writes, so no server has _ any more.", &|it| {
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
                ("✗ missing on _", &|it| screen.torn.as_ref().is_some_and(|write| !self.has(it[0], write))),
                ("Red: the leader is missing it, and will erase it.", &|_| self.will_erase(&red)),
                ("Red: confirmed, and erased.", &|_| {
                    all_red(&|it| self.was_told(&it.write) && self.copies(&it.write) == 0)
                }),
                ("Red: confirmed, but _ is missing it.", &|it| {
                    all_red(&|cell| self.was_told(&cell.write) && !self.has(it[0], &cell.write))
                }),
                ("Red: _ keeps a wrong entry.", &|it| all_red(&|cell| shows(it[0], cell.column, &cell.write))),
                ("Red: the same request again.", &|_| all_red(&|cell| cell.words.contains("again"))),
                ("_ still has _", &|it| self.has(it[0], it[1])),
                ("The leader _ has no _", &|it| self.leads(it[0]) && !self.has(it[0], it[1])),
                ("_ now has no _", &|it| !self.leads(it[0]) && !self.has(it[0], it[1])),
                ("The leader _ has _", &|it| self.leads(it[0]) && is_newest(it[0], it[1])),
                ("_ now has _", &|it| !self.leads(it[0]) && is_newest(it[0], it[1])),
                ("All servers count _", &|it| all_hold(it[0])),
                ("_ counts _", &|it| Self::holds(self.server(it[0]), it[1])),
                ("_ has applied _", &|it| it[1] == "nothing" || self.has(it[0], it[1])),
                ("Leader of term _ _", &|it| self.leads(it[1]) && self.server(it[1]).term.to_string() == it[0]),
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
                ("The promise holds.", &|_| levels::torn(self.view).is_none()),
                ("No two servers have applied different writes.", &|_| !self.broke(&[StateMachineSafety, EqualStates])),
                ("No term had two leaders.", &|_| !self.broke(&[ElectionSafety])),
                ("Each request was applied at most once.", &|_| !self.broke(&[ExactlyOnce])),
                ("No write was confirmed, so nobody was lied to.", &|_| self.confirmed().is_empty()),
                ("This time _ was not confirmed, so nobody was lied to.", &|it| !self.was_told(it[0])),
                ("The write _ is confirmed, and _ of _ _ have it.", &|it| {
                    self.was_told(it[0]) && self.counts(it[0], it[1], it[2])
                }),
                ("The client had to send _ again.", &|it| {
                    self.view.requests.iter().any(|request| request.op.to_string() == it[0] && request.tries > 1)
                }),
                ("The client had to send request _ again, but the servers counted it only once.", &|it| {
                    self.was_retried(it[0]) && !self.broke(&[ExactlyOnce])
                }),
                ("The last receipt is _, and _ of _ _ have it.", &|it| {
                    self.was_told(it[0]) && self.counts(it[0], it[1], it[2])
                }),
            ],
        )
    }
}

fn place(state: &State) -> String {
    let Attack { name, moves, stage, .. } = attack(state);
    format!("{name:?}, {moves}, {stage:?} at {:?}", state.playback.now)
}

fn assert_true(sentence: &str, verdict: Option<bool>, state: &State) {
    let is_true = verdict.unwrap_or_else(|| !sentence.contains(|letter: char| letter.is_ascii_digit()));
    assert!(is_true, "“{sentence}” is wrong ({verdict:?}): {}", place(state));
}

fn check_news(news: &News, state: &State) {
    let (News::Progress(text) | News::Setback(text) | News::Neutral(text)) = news;
    for sentence in text.split_inclusive(". ").map(str::trim_end) {
        assert_true(sentence, Facts { state, view: &state.run.view }.of_news(sentence), state);
    }
}

fn check_screen(state: &Rc<State>) {
    let (screen, facts) = (Screen::of(state), Facts { state, view: &state.run.view });
    let rule = attack(state).level.off.as_ref().map(|off| format!("{}, {}", off.name, off.chapter)).unwrap_or_default();
    for sentence in screen.sentences.iter().chain(&screen.figures).filter(|it| !rule.contains(*it)) {
        let verdict = facts.of_damage(sentence, &screen).or_else(|| facts.of_rule(sentence));
        assert_true(sentence, verdict.or_else(|| facts.of_news(sentence)), state);
    }

    let receipts = || screen.cells.iter().filter(|cell| cell.row == "Receipts");
    for green in receipts().filter(|cell| !cell.is_red && receipts().any(|other| other.is_red)) {
        let is_safe = facts.leaders().all(|leader| stores(leader, &green.write));
        assert!(is_safe || facts.is_on_most(&green.write), "{} is green: {}", green.write, place(state));
    }
    if let Some(value) = screen.torn.as_ref().filter(|_| !facts.is_sold("x=0")) {
        assert!(facts.is_sold(value), "the receipt has {value}: {}", place(state));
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

/// Makes the moves, each after its number of frames, and waits for the damage. Returns all news, too.
fn strike(mut state: Rc<State>, moves: Vec<(u64, Move)>) -> (Rc<State>, Vec<News>) {
    // Each frame takes 25 ms of simulated time.
    let frames = |count| (0..count).map(|_| PlaybackAction::Frame(625_000).into());
    let strikes = moves.into_iter().flat_map(|(wait, what)| frames(wait).chain([ploy(AttackAction::Strike(what))]));

    let mut all = Vec::new();
    for action in strikes.chain(frames(40)) {
        state = after(state, [action]);
        if attack(&state).stage != Stage::Open {
            break;
        }
        if let Some(news) = attack(&state).news(&state.run.view) {
            check_news(&news, &state);
            all.push(news);
        }
    }
    (state, all)
}

/// Checks the screen at the end of each stage after the damage.
pub(super) fn check_stages(mut state: Rc<State>) {
    assert!(state.news.told.iter().all(|told| !told.text.contains("is broken")), "{:?}", state.news.told);
    check_one_write(&state);
    check_screen(&state);
    while !attack(&state).is_finished() {
        state = after(state, [ploy(AttackAction::Next)]);
        // A decision shows other moments than the run behind it, so `following_tests` checks its steps.
        if attack(&state).is_over && attack(&state).stage != Stage::Decision {
            check_screen(&state);
        }
    }

    let without = after(Rc::clone(&state), [ploy(AttackAction::Play(Stage::WithoutRule)), ploy(AttackAction::Skip)]);
    check_screen(&without);
    assert!(Screen::of(&without).torn.is_some() && Screen::of(&state).torn.is_none(), "{}", place(&state));
}

fn attack_all(seeds: std::ops::Range<u64>) {
    let count = seeds.end - seeds.start;
    for (name, level) in levels() {
        let mut wins = 0;
        for seed in seeds.clone() {
            let (state, _) = strike(open(&name, &level, Moves::default()), random_moves(&level, seed));
            if attack(&state).stage == Stage::Damage {
                check_stages(state);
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
fn a_solution_is_called_progress_and_never_a_setback() {
    for (name, level) in levels().into_iter().filter(|(_, level)| level.off.is_some()) {
        let frames = |timed: &TimedMove| timed.after.as_millis() as u64 / 25;
        let before = [0].into_iter().chain(level.solution.0.iter().map(frames));
        let moves: Vec<_> =
            level.solution.0.iter().zip(before).map(|(it, last)| (frames(it) - last, it.what.clone())).collect();

        let (_, first) = strike(open(&name, &level, Moves::default()), moves[..1].to_vec());
        assert!(matches!(first.last(), Some(News::Progress(_))), "{name}: {:?}", first.last());
        let (state, all) = strike(open(&name, &level, Moves::default()), moves);
        assert_eq!(all.iter().find(|news| matches!(news, News::Setback(_))), None, "{name}");
        assert_eq!(attack(&state).stage, Stage::Damage, "{name}");
        check_stages(state);
    }
}

#[test]
fn two_leaders_that_meet_are_a_setback_with_a_reason() {
    let (name, level) = levels().swap_remove(4);
    let healed = (18..24).map(|wait| {
        strike(open(&name, &level, Moves::default()), vec![(4, Move::Cut(vec![NodeId(1)])), (wait, Move::Heal)])
    });
    let failed: Vec<_> = healed.filter(|(state, _)| attack(state).stage == Stage::Open).collect();

    let reason = News::Setback("S1 has heard of term 2, and stepped down. Keep the two leaders apart.".to_owned());
    assert!(!failed.is_empty() && failed.iter().all(|(_, all)| all.last() == Some(&reason)));
}
