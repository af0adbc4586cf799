//! The decision of an attack: each of its values is checked against both runs.

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use raftarium_sim::core::{EntryId, Event, Instant, NodeId, Reason, Role, Share, Skipped, VoteRefusal, random};
use raftarium_sim::levels::{
    Compared, Decision, Level, Move, Moves, TimedMove, entry_at, receipts, simple_majority, torn,
};
use raftarium_sim::{Command, Driver, PacketKind, Run, ServerView, TraceEvent, View, whiteboard};

/// The number of random attacks on each level.
const ATTACKS: u64 = 8;
const LOOK: Duration = Duration::from_millis(7);

/// Returns the levels that have a solution.
fn levels() -> Vec<Level> {
    let files = fs::read_dir("../static/attacks").expect("a folder");
    let paths = files.map(|file| file.expect("readable").path());
    let texts = paths.filter(|path| path.extension().is_some_and(|end| end == "json")).map(fs::read_to_string);

    let mut levels = Vec::from_iter(texts.map(|text| Level::read(&text.expect("a text")).expect("a level")));
    levels.retain(|level| level.off.is_some());
    levels.sort_by_key(|level| level.number);
    levels
}

/// Returns a variant of the solution, as far as the tools allow. By the seed, its moves are shifted a little, come at
/// any time, hit other servers, or get company.
fn random_attack(level: &Level, seed: u64) -> Moves {
    let mut drawn = 0;
    let mut draw = |low, high| {
        drawn += 1;
        random::within(random::draw(&[seed, drawn]), low, high)
    };
    let millis = Duration::from_millis;

    let swapped = if seed % 4 == 2 { [NodeId(draw(1, 3)), NodeId(draw(2, 5))] } else { [NodeId(1); 2] };
    let swap = |id: &NodeId| swapped.iter().position(|one| one == id).map_or(*id, |at| swapped[1 - at]);
    let (mut wanted, mut after) = (Vec::new(), Duration::ZERO);
    for timed in &level.solution.0 {
        for _ in 0..if seed % 4 == 3 { draw(0, 2) } else { 0 } {
            let (one, other) = (NodeId(draw(1, 5)), NodeId(draw(1, 5)));
            let any = [Move::Cut(vec![one]), Move::Cut(vec![one, other]), Move::Crash(one), Move::Heal];
            after += millis(draw(20, 700));
            wanted.push(TimedMove { after, what: any[draw(0, 3) as usize].clone() });
        }

        after = match seed % 4 {
            0 => (timed.after + millis(100 * draw(0, 2))).saturating_sub(millis(100)).max(after),
            _ => after + Duration::from_micros(draw(20_000, 700_000)),
        };
        let what = match &timed.what {
            Move::Cut(side) => Move::Cut(side.iter().map(swap).collect()),
            Move::Crash(id) => Move::Crash(swap(id)),
            Move::Restart(id) => Move::Restart(swap(id)),
            other => other.clone(),
        };
        wanted.push(TimedMove { after, what });
    }

    let mut moves = Moves::default();
    for timed in wanted {
        let longer = Moves([&moves.0[..], std::slice::from_ref(&timed)].concat());
        if level.tools.after(&moves).allow(&timed.what) && level.attacked(&longer).is_ok() {
            moves = longer;
        }
    }
    moves
}

/// A run that the test plays on its own.
struct Played {
    driver: Driver,
    /// The events before the decision, without the commands.
    past: Vec<(Instant, TraceEvent)>,
    before: View,
    /// The events of the deciding server at that moment.
    events: Vec<TraceEvent>,
    after: View,
}

impl Played {
    fn through(run: &Run, decision: &Decision) -> Self {
        let (mut driver, mut past, mut events) = (Driver::new(run.clone()).expect("a run"), Vec::new(), Vec::new());
        driver.run_until(Instant::from_micros(decision.at.as_micros() - 1), |it| past.push((it.at, it.what.clone())));
        past.retain(|(_, event)| !matches!(event, TraceEvent::Commanded(Command::Requests { .. })));
        let before = driver.world().view();

        driver.run_until(decision.at, |record| events.push(record.what.clone()));
        events.retain(|event| event.server() == Some(decision.server));
        Self { after: driver.world().view(), driver, past, before, events }
    }

    fn reports(&self, is: impl Fn(&Event) -> bool) -> bool {
        self.events.iter().any(|event| matches!(event, TraceEvent::Node { event, .. } if is(event)))
    }

    fn acknowledges(&self) -> usize {
        let accepted = PacketKind::AppendReply { accepted: true };
        self.events.iter().filter(|it| matches!(it, TraceEvent::Sent { what, .. } if what.kind == accepted)).count()
    }
}

fn next_damage(driver: &mut Driver, limit: Instant) -> Option<Instant> {
    while driver.world().now() < limit {
        driver.run_until((driver.world().now() + LOOK).min(limit), |_| {});
        if torn(&driver.world().view()).is_some() {
            return Some(driver.world().now());
        }
    }
    None
}

fn server(view: &View, id: NodeId) -> &ServerView {
    view.servers.iter().find(|server| server.id == id).expect("the server exists")
}

fn has(server: &ServerView, entry: EntryId) -> bool {
    entry_at(server, entry.index).is_some_and(|own| own.id == entry)
}

fn last(server: &ServerView) -> EntryId {
    server.log.last().map_or(server.base, |entry| entry.id)
}

fn check_values(decision: &Decision, without: &Played, with: &Played) {
    let (id, before) = (decision.server, &without.before);
    let (was, wrong, right) = (server(before, id), server(&without.after, id), server(&with.after, id));
    let check_commit = |entry: EntryId| {
        assert!(has(was, entry) && was.role == Some(Role::Leader));
        assert!(wrong.commit == entry.index && right.commit < entry.index);
    };
    let check_copies = |entry: EntryId, copies: &Share| {
        // Further replies can arrive in the same microsecond. The rule has not counted them.
        let is_commit = |it: &TraceEvent| matches!(it, TraceEvent::Node { event: Event::Committed { .. }, .. });
        let afterwards = without.events.iter().skip_while(|it| !is_commit(it));
        let late = afterwards.filter(|it| matches!(it, TraceEvent::Node { event: Event::Matched { matched, .. }, .. } if *matched >= entry.index));
        let known = wrong.followers.iter().filter(|follower| follower.matched >= entry.index).count() - late.count();
        assert_eq!((copies.servers.len(), &copies.electorate[..]), (known + 1, was.membership.voters()));
        assert!(copies.servers.iter().all(|id| has(server(before, *id), entry)));
    };
    let check_election = |term, votes: &Share| {
        assert_eq!((was.term, wrong.role, right.role), (term, Some(Role::Leader), Some(Role::Candidate)));
        let granted = right.votes.iter().filter(|vote| vote.granted && votes.electorate.contains(&vote.from));
        assert_eq!(Vec::from_iter(granted.map(|vote| vote.from)), votes.servers);
        assert_eq!(right.membership.voters(), votes.electorate);
        assert!(!votes.is_majority());
    };

    match &decision.compared {
        Compared::Forbidden { reason: Reason::Copies { entry, copies, .. }, .. } if !copies.is_majority() => {
            check_commit(*entry);
            check_copies(*entry, copies);
        }
        Compared::Forbidden { term, reason: Reason::Votes { votes } } => check_election(*term, votes),
        Compared::Skipped(Skipped::Members { term, applied, logged }) => {
            let old = simple_majority(applied);
            check_election(*term, &simple_majority(logged));
            assert!(old.is_majority() && old.electorate == was.membership.voters());
            assert!(old.servers.iter().all(|voter| server(before, *voter).vote == Some(id)));
        }
        &Compared::Skipped(Skipped::Previous { leader, theirs, own: ours, ref entries }) => {
            assert!(has(was, ours) && has(server(before, leader), theirs));
            assert!(ours.index == theirs.index && ours.term != theirs.term);
            assert!(has(wrong, ours) && entries.iter().all(|entry| has(wrong, *entry)));
            assert!(with.reports(|event| matches!(event, Event::AppendRefused { prev, .. } if *prev == theirs)));
            assert_eq!(last(right), last(was));
        }
        &Compared::Forbidden { term, reason: Reason::Logs { candidate, theirs, own: ours } } => {
            assert_eq!((theirs, ours), (last(server(before, candidate)), last(was)));
            assert_eq!((wrong.term, wrong.vote, right.vote), (term, Some(candidate), None));
            let reason = VoteRefusal::LogBehind { candidate: theirs, ours };
            assert!(with.reports(|event| *event == Event::VoteRefused { to: candidate, reason }));
        }
        &Compared::Skipped(Skipped::Term { leader, theirs, own: ours, ref entries }) => {
            assert!(theirs < ours && ours == was.term && wrong.leader == Some(leader));
            assert!(with.reports(|event| *event == Event::StaleIgnored { from: leader, term: theirs }));
            assert_eq!(last(right), last(was));
            let keeps_its_log = was.log.iter().all(|entry| has(wrong, entry.id));
            assert!(keeps_its_log || entries.iter().all(|entry| has(wrong, *entry)));
        }
        Compared::Forbidden { reason: Reason::Copies { entry, term, copies }, .. } => {
            check_commit(*entry);
            check_copies(*entry, copies);
            assert!(entry.term < *term && *term == was.term);
        }
        Compared::Forbidden { reason, .. } => panic!("{reason:?} forbids nothing"),
        &Compared::Skipped(Skipped::Disk { leader, memory, disk }) => {
            assert!(has(wrong, memory) && disk < memory.index);
            assert!(wrong.log.iter().all(|entry| entry.durable == (entry.id.index <= disk)));
            match leader {
                Some(_) => assert!(wrong.leader == leader && with.acknowledges() < without.acknowledges()),
                None => check_commit(memory),
            }
        }
        Compared::Request { entry, first, number, last, once, twice } => {
            let pairs = |it: &ServerView| Vec::from_iter(it.state.iter().map(|it| format!("{}={}", it.key, it.value)));
            assert!(pairs(was).contains(once) && pairs(right).contains(once) && pairs(wrong).contains(twice));
            assert!(once != twice && first.index <= was.applied && right.applied >= entry.index);
            let retried = before.requests.iter().find(|request| request.sequence == Some(*number));
            assert!(retried.is_some_and(|request| request.retries > 0) && number == last);
        }
    }
}

fn check(decision: &Decision, run: &Run, broke: Instant) {
    let (mut without, mut with) = (Played::through(run, decision), Played::through(&decision.with_rule, decision));
    assert!(without.past == with.past, "the traces agree before the decision");
    assert_eq!(decision.before.servers, without.before.servers);
    check_values(decision, &without, &with);

    without.driver.run_until(broke, |_| {});
    assert_eq!(next_damage(&mut with.driver, decision.until), None, "the promise holds");
    let (damaged, saved) = (without.driver.world().view(), with.driver.world().view());
    assert_eq!(Some(&decision.damage), torn(&damaged).as_ref());

    let writes = |view: &View| Vec::from_iter(view.requests.iter().map(|it| (it.id, it.op.clone(), it.sequence)));
    assert!(writes(&damaged).starts_with(&writes(&saved)), "the same writes have the same numbers");

    assert_eq!(decision.stake.is_some(), decision.damage.lost.is_some());
    if let Some(stake) = &decision.stake {
        assert!(receipts(&damaged).iter().any(|receipt| receipt.is_lost && receipt.write == stake.write));
        assert_eq!(receipts(&saved).iter().any(|receipt| receipt.write == stake.write), stake.is_confirmed);

        for server in &damaged.servers {
            let has = server.log.iter().any(|entry| entry.id == stake.entry);
            assert_eq!(stake.holders.contains(&server.id), has);
            assert!(stake.eraser != Some(server.id) || !has && server.leader == Some(server.id));
        }
    }
}

/// Plays an attack, and checks its decision. Returns whether it has one, or `None` if the attack fails.
fn try_attack(level: &Level, moves: &Moves) -> Option<bool> {
    let mut run = level.attacked(moves).expect("possible moves");
    let mut driver = Driver::new(run.clone()).expect("a run");
    driver.run_until(level.begins, |_| {});
    let broke = next_damage(&mut driver, level.at(moves.last()) + Duration::from_secs(1))?;
    run.commands.retain(|timed| timed.at <= broke);

    let decision = Decision::find(&run, level.begins, broke);
    println!("#attack={}&moves={moves}: {:?}", level.number, decision.as_ref().map(|it| (it.server, &it.compared)));
    decision.iter().for_each(|decision| check(decision, &run, broke));
    Some(decision.is_some())
}

fn broken_rule(compared: &Compared) -> &'static str {
    match compared {
        Compared::Forbidden { reason: Reason::Copies { copies, .. }, .. } if copies.is_majority() => "entry's term",
        Compared::Forbidden { reason: Reason::Copies { .. }, .. } => "copies",
        Compared::Forbidden { reason: Reason::Votes { .. }, .. } => "votes",
        Compared::Forbidden { .. } => "logs",
        Compared::Skipped(Skipped::Term { .. }) => "leader's term",
        Compared::Skipped(Skipped::Previous { .. }) => "previous entry",
        Compared::Skipped(Skipped::Disk { .. }) => "disk",
        Compared::Skipped(Skipped::Members { .. }) => "members",
        Compared::Request { .. } => "request",
    }
}

#[test]
fn each_solution_has_a_decision_of_its_own_kind() {
    let mut kinds = Vec::new();
    for level in levels() {
        assert_eq!(try_attack(&level, &level.solution), Some(true), "{}", level.title);

        let decision = Decision::of_attack(&level, &level.solution).expect("a decision");
        let kind = broken_rule(&decision.compared);
        assert!(!kinds.contains(&kind), "{}", level.title);
        kinds.push(kind);

        if let Some(text) = decision.whiteboard() {
            let board = whiteboard::read(&text).expect("a board");
            let lengths = Vec::from_iter(board.servers.iter().map(|server| server.log.len()));
            assert_eq!(
                lengths,
                Vec::from_iter(decision.before.servers.iter().map(|server| server.log.len())),
                "{text}"
            );
        }

        // A decision about one entry is about a lost write, and not about the first write that broke the rule.
        if let Some((entry, stake)) = decision.compared.entry().zip(decision.stake.as_ref()) {
            let write = decision.entry(entry).and_then(|entry| entry.op.as_ref());
            assert_eq!(write.map(ToString::to_string).as_ref(), Some(&stake.write), "{}", level.title);
        }
    }
    assert_eq!(kinds.len(), 9);
}

#[test]
#[ignore = "slow"]
fn random_winning_attacks_have_true_decisions() {
    let mut counts = BTreeMap::<_, u32>::new();
    for level in levels() {
        for found in
            raftarium_kit::seeds(0..ATTACKS).filter_map(|seed| try_attack(&level, &random_attack(&level, seed)))
        {
            *counts.entry((found, level.number)).or_default() += 1;
        }
    }

    println!("The winning attacks, by (has a decision, level): {counts:?}");
    assert!(counts.keys().all(|(found, _)| *found) && counts.len() == 9, "{counts:?}");
}

#[test]
fn a_leader_that_counts_its_own_memory_is_the_server_that_decides() {
    // In the first edition of this level, the leader's disk is slow, too.
    let text = include_str!("../../static/attacks/07-on-disk.json");
    let level = &Level::read_first_edition(text).expect("a level").expect("a first edition");
    let moves = "200-crash-1_400-cut-2-3_600-restart-1".parse().expect("moves");
    assert_eq!(try_attack(level, &moves), Some(true));

    let decision = Decision::of_attack(level, &moves).expect("a decision");
    assert!(
        decision.server == NodeId(1)
            && matches!(decision.compared, Compared::Skipped(Skipped::Disk { leader: None, .. }))
    );
}

#[test]
fn an_attack_that_fails_has_no_decision() {
    let level = &levels()[0];
    assert_eq!(Decision::find(&level.run, level.begins, level.at(Duration::from_millis(300))), None);
}
