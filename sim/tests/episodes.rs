//! The story of a run: each episode has a sentence while it runs and one for its result, and the state of the world confirms each of them.

mod consequences;
mod headline;
mod reasons;
mod repairs;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use raftarium_sim::core::{Change, Event, Instant, Mistake, NodeId, Role, Transition};
use raftarium_sim::reason::{Decision, Reason, Share};
use raftarium_sim::story::{Line, Meter, Story, Topic};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::why::why;
use raftarium_sim::{
    Answer, ClientId, Command, DiskSettings, Op, RequestStatus, Retries, Run, ServerView, Setup, Timeline, TraceEvent,
    View,
};

const FAULTS: Duration = Duration::from_millis(1_500);

/// A timeline, and a story that follows each of its steps.
struct Watched {
    timeline: Timeline,
    story: Story,
    /// The texts of all headlines so far.
    headlines: Vec<String>,
}

impl Watched {
    fn new(setup: Setup) -> Self {
        let timeline = Timeline::new(setup).expect("the setup is valid");
        let mut watched = Self { timeline, story: Story::default(), headlines: Vec::new() };
        watched.wait(500);
        watched
    }

    fn wait(&mut self, millis: u64) {
        let until = self.timeline.now() + Duration::from_millis(millis);
        while self.timeline.now() < until && self.timeline.step_forward() {
            self.story.follow(&self.timeline);
            let text = self.headline().text;
            if self.headlines.last() != Some(&text) {
                self.headlines.push(text);
            }
        }
    }

    fn act(&mut self, command: Command, millis: u64) {
        self.timeline.dispatch(command).expect("the command fits");
        self.wait(millis);
    }

    fn write(&mut self, client: u32, server: u64, key: &str) {
        let op = Op::Put { key: key.into(), value: "1".into() };
        self.act(Command::Request { client: ClientId(client), server: Some(NodeId(server)), op }, 100);
    }

    fn headline(&self) -> Line {
        self.story.headline(&self.timeline.view())
    }

    fn running(&self) -> Vec<String> {
        self.story.running(&self.timeline.view(), 9).into_iter().map(|line| line.text).collect()
    }

    fn finished(&self) -> Vec<&str> {
        self.story.finished().map(|line| line.text.as_str()).collect()
    }
}

#[test]
fn an_election_and_a_write_have_two_sentences_each() {
    let mut watched = Watched::new(Setup::default());

    watched.write(1, 1, "x");

    let (won, committed) = (
        "S1 has a majority, and leads term 1. Each election begins a new term.",
        "x=1 is committed, and the client knows it.",
    );
    assert_eq!(
        watched.headlines,
        [
            "S1 asks for votes in term 1. It has timed out.",
            won,
            "S1 copies x=1 to a majority before it answers the client.",
            committed
        ]
    );
    assert_eq!(watched.finished(), [won, committed]);
    assert!(watched.running().is_empty());
}

#[test]
fn the_lost_terms_of_an_isolated_server_share_one_sentence() {
    let mut watched = Watched::new(Setup::default());

    watched.act(Command::Isolate { server: NodeId(4) }, 3_000);

    assert!(watched.timeline.view().servers[3].term.0 > 5, "S4 has lost several terms");
    assert_eq!(
        watched.finished()[2..],
        ["S4 loses one election after another, because no vote arrives from S1, S2, S3 and S5."]
    );
    assert_eq!(
        watched.headlines.last().map(String::as_str),
        Some("S4 can’t reach a majority, so it loses every election. S1 reaches a majority, so writes can commit.")
    );
    assert_eq!(
        watched.story.finished().last().and_then(|line| line.question),
        None,
        "it would explain the next election"
    );
}

#[test]
fn one_sentence_tells_an_action_for_all_servers_but_not_its_opposite() {
    let mut watched = Watched::new(Setup::default());
    let slow = DiskSettings { stalled: true, ..DiskSettings::default() };

    let faults = (1..=5).map(|id| Command::SetDisk { server: NodeId(id), settings: slow });
    for command in faults.chain([Command::SetDisk { server: NodeId(1), settings: DiskSettings::default() }]) {
        watched.timeline.dispatch(command).expect("the server exists");
    }
    watched.wait(1);

    let finished = watched.finished();
    assert!(matches!(finished[..], [_, all, _repair] if all.ends_with("The same goes for 4 more.")), "{finished:?}");
}

#[test]
fn a_read_tells_its_obstacle_and_its_value() {
    let mut watched = Watched::new(Setup::default());
    let get = || Command::Request { client: ClientId(1), server: Some(NodeId(1)), op: Op::Get { key: "x".into() } };

    watched.act(get(), 100);
    assert!(watched.finished().last() == Some(&"The client reads that x has no value."));

    watched.act(Command::Isolate { server: NodeId(1) }, 1);
    watched.act(get(), 50);
    assert!(watched.running()[0].starts_with("S1 can’t reach a majority"), "{:?}", watched.running());
}

#[test]
fn a_full_disk_and_its_stop_are_one_sentence() {
    let mut watched = Watched::new(Setup::default());

    watched.act(
        Command::SetDisk { server: NodeId(2), settings: DiskSettings { full: true, ..DiskSettings::default() } },
        1,
    );
    watched.write(1, 1, "x");

    assert!(watched.finished().contains(&"S2 stops, because its disk is full."));
    assert!(!watched.finished().iter().any(|text| text.contains("crashes")));
}

#[test]
fn the_entry_that_opens_a_session_is_not_the_write() {
    let mut watched = Watched::new(Setup { retries: Retries::Session, ..Setup::default() });

    watched.write(1, 1, "x");

    assert_eq!(watched.finished()[1..], ["x=1 is committed, and the client knows it."]);
    assert_eq!(watched.headline().entry.map(|entry| entry.index.0), Some(3));
}

#[test]
fn the_story_follows_into_the_past_and_into_another_branch() {
    let mut watched = Watched::new(Setup::default());
    watched.write(1, 1, "x");
    let (first, end) = (watched.timeline.branch(), watched.timeline.now());

    watched.timeline.seek(Instant::from_millis(400));
    watched.story.follow(&watched.timeline);
    assert_eq!(watched.finished().len(), 1);

    watched.write(1, 1, "y");
    assert!(watched.finished()[1].starts_with("y=1 is committed"));

    watched.timeline.switch(first).expect("the branch remains");
    watched.timeline.seek(end);
    watched.story.follow(&watched.timeline);
    assert!(matches!(watched.finished()[..], [_, write] if write.starts_with("x=1 is committed")));
}

/// Returns a run as people make them in the lab: many writes, also to old leaders, among a few splits and crashes. The
/// swarm's faults are so dense that few writes get far.
fn lab_run(seed: u64) -> Run {
    let mut state = seed;
    let mut draw = |below: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % below
    };
    let servers = 3 + draw(5);
    let retries = [Retries::Never, Retries::Plain, Retries::Session][draw(3) as usize];
    let setup = Setup { seed, servers: servers as u32, clients: 9, retries, ..Setup::default() };
    let mut timeline = Timeline::new(setup).expect("the setup is valid");

    while timeline.now() < Instant::ZERO + FAULTS {
        timeline.advance(Duration::from_millis(1 + draw(25)));
        let server = NodeId(1 + draw(servers));
        let leader = timeline.world().leader().unwrap_or(server);
        let op = Op::Put { key: "x".into(), value: timeline.now().as_micros().to_string() };
        let command = match draw(40) {
            0 => Command::Crash { server: leader },
            1 => Command::Partition { groups: vec![vec![leader, NodeId(leader.0 % servers + 1)]] },
            2 => Command::ChangeMembership {
                server: leader,
                changes: vec![Change::Remove(server)],
                how: Transition::Joint,
            },
            3 | 4 => Command::HealAll,
            5..=7 => Command::TimeOut { server },
            8..=15 => Command::Restart { server },
            _ => {
                Command::Request { client: ClientId(1 + draw(9) as u32), server: (draw(2) == 0).then_some(leader), op }
            }
        };
        // Some commands don't fit the moment, such as the restart of a running server.
        let _refused = timeline.dispatch(command);
    }
    timeline.run()
}

/// Returns the run of a seed. Some have damaged disks, or servers that break a rule.
fn run(seed: u64) -> Run {
    let mistakes = [Mistake::CommitEarlierTerms, Mistake::AcknowledgeBeforeFsync, Mistake::SkipUpToDateCheck];
    match seed % 10 {
        0..=4 => lab_run(seed),
        8 => swarm::trial(seed, Profile::Losses, FAULTS).run,
        9 => swarm::trial_with(seed, mistakes[seed as usize / 10 % mistakes.len()], FAULTS).run,
        _ => swarm::trial(seed, Profile::Chaos, FAULTS).run,
    }
}

/// Whether a meter shows exactly the count that the core has decided by.
fn shows(meter: Option<&Meter>, share: &Share) -> bool {
    let Some(Meter { groups, .. }) = meter else { return false };
    let counted = BTreeSet::from_iter(groups.iter().flat_map(|group| &group.counted));
    let tallies = share.outgoing.into_iter().chain([share.voters]).map(|it| [it.counted, it.all, it.needed]);
    counted.into_iter().eq(&share.servers)
        && groups.iter().map(|it| [it.counted.len(), it.voters, it.needed]).eq(tallies)
}

/// Checks a sentence that the last step has finished. Returns its kind.
fn check(line: &Line, timeline: &Timeline) -> Result<&'static str, String> {
    let view = &timeline.view();
    let holds = |kind, is_true: bool| if is_true { Ok(kind) } else { Err(format!("{line:?}")) };
    let server = |id: &NodeId| &view.servers[id.0 as usize - 1];
    let Some(Decision { record, server: decider, reason }) = line.decisions.first() else { return Ok("other") };
    let leader = server(decider);

    match (reason, &timeline.record(*record).expect("a short run").what) {
        (Reason::Votes { votes }, &TraceEvent::Node { event: Event::BecameLeader { term }, .. }) => {
            let has_voted = |voter: &ServerView| voter.term != term || voter.vote.is_none_or(|vote| vote == leader.id);
            let leads = leader.role.is_none() || leader.role == Some(Role::Leader) && leader.term == term;
            holds("won", leads && shows(line.meter.as_ref(), votes) && votes.servers.iter().map(server).all(has_voted))
        }
        (Reason::Copies { entry, copies, .. }, _) => {
            let own = line.entry.expect("a sentence about a commit has an entry");
            let mut cells = view.servers.iter().flat_map(|server| &server.log).filter(|cell| cell.id == own);
            let is_committed = cells.all(|cell| cell.committed) || !view.violations.is_empty();
            let kind = if entry.term == own.term { "committed" } else { "committed later" };
            holds(kind, is_committed && own.index <= entry.index && shows(line.meter.as_ref(), copies))
        }
        (Reason::EntryTerms { leader, own, .. }, _) if line.topic == Topic::Failed => holds("lost", leader != own),
        _ => Ok("other"),
    }
}

/// Checks the sentences of a whole run against the answers of its clients.
fn check_answers(lines: &[Line], view: &View, seed: u64) {
    let is_unique = |op: &Op| view.requests.iter().filter(|request| request.op == *op).count() == 1;
    for request in view.requests.iter().filter(|request| matches!(request.op, Op::Put { .. }) && is_unique(&request.op))
    {
        let name = request.op.to_string();
        let is_about = |line: &&Line| line.text.split(' ').any(|word| word.trim_end_matches(['.', ',', ':']) == name);
        let is_done = lines.iter().filter(is_about).any(|line| line.topic == Topic::Done);

        let is_confirmed = matches!(request.status, RequestStatus::Answered { answer: Answer::Committed { .. }, .. });
        // Sentences shorten long values.
        if is_confirmed && name.len() <= 24 {
            assert!(is_done, "seed {seed}: no sentence tells that {name} is committed");
        }

        let is_lost = lines.iter().filter(is_about).any(|line| line.text.contains(" is not saved"));
        if is_lost && request.tries == 1 && !is_done {
            let mut entries = view.servers.iter().flat_map(|server| &server.log);
            let is_committed = entries.any(|entry| entry.committed && entry.op.as_ref() == Some(&request.op));
            assert!(!is_confirmed && !is_committed, "seed {seed}: {name} is not lost");
        }
    }
}

fn check_runs(seeds: std::ops::Range<u64>) {
    let mut kinds = BTreeMap::<&str, u64>::new();
    for seed in seeds {
        let mut timeline = Timeline::replay(run(seed)).expect("a swarm draws valid runs");
        let (mut story, mut lines) = (Story::default(), Vec::<Line>::new());

        while timeline.now() < Instant::ZERO + FAULTS && timeline.step_forward() {
            story.follow(&timeline);
            let known = lines.last().map(|last| last.record);
            for line in story.finished().filter(|line| Some(line.record) > known) {
                let kind = check(line, &timeline).unwrap_or_else(|text| panic!("seed {seed}: {text}"));
                *kinds.entry(kind).or_default() += 1;
                lines.push(line.clone());
            }
        }

        let view = timeline.view();
        if view.violations.is_empty() {
            check_answers(&lines, &view, seed);

            let mut at_once = Story::default();
            at_once.follow(&timeline);
            assert!(at_once.finished().eq(story.finished()), "seed {seed}: a jump tells another story");
            assert_eq!(at_once.running(&view, 9), story.running(&view, 9), "seed {seed}");
            assert_eq!(at_once.headline(&view), story.headline(&view), "seed {seed}");
        }

        for line in story.running(&view, 9) {
            let answer = line.question.map(|question| why(&timeline, question));
            assert!(answer.as_ref().is_none_or(Result::is_ok), "seed {seed}: {} {answer:?}", line.text);
        }
        for line in story.finished().rev().take(4) {
            timeline.seek_record(line.record).expect("it is in the past");
            let answer = line.question.map(|question| why(&timeline, question));
            assert!(answer.as_ref().is_none_or(Result::is_ok), "seed {seed}: {} {answer:?}", line.text);
        }
    }

    for kind in ["won", "committed", "committed later", "lost"] {
        assert!(kinds.contains_key(kind), "no sentence of the kind {kind}: {kinds:?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_world_confirms_the_sentences_of_random_runs() {
    check_runs(0..60);
}
