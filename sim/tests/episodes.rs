//! The story of a run: its sentences grow and remain, and the state of the world confirms each of them.

mod reasons;

use std::collections::BTreeMap;
use std::time::Duration;

use raftarium_sim::core::{Change, Event, Instant, Mistake, NodeId, Role, Transition};
use raftarium_sim::reason::{Decision, Reason, Share};
use raftarium_sim::story::{LINES_KEPT, Line, Story, Topic};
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
    /// All sentences that were running at some step.
    grown: Vec<String>,
}

impl Watched {
    fn new(setup: Setup) -> Self {
        let timeline = Timeline::new(setup).expect("the setup is valid");
        let mut watched = Self { timeline, story: Story::default(), grown: Vec::new() };
        watched.wait(500);
        watched
    }

    fn wait(&mut self, millis: u64) {
        let until = self.timeline.now() + Duration::from_millis(millis);
        while self.timeline.now() < until && self.timeline.step_forward() {
            self.story.follow(&self.timeline);
            let new = self.running().into_iter().filter(|text| !self.grown.contains(text));
            self.grown.extend(new.collect::<Vec<_>>());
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

    fn running(&self) -> Vec<String> {
        self.story.running(&self.timeline.view(), 9).into_iter().map(|line| line.text).collect()
    }

    fn finished(&self) -> Vec<&str> {
        self.story.finished().map(|line| line.text.as_str()).collect()
    }
}

#[test]
fn an_election_and_a_write_grow_and_then_remain() {
    let mut watched = Watched::new(Setup::default());

    watched.write(1, 1, "x");

    assert_eq!(
        watched.grown,
        [
            "No heartbeat came, so S1 wants to lead term 1, and has 1 of 5 votes, its own. It needs 2 more.",
            "No heartbeat came, so S1 wants to lead term 1, and has 2 of 5 votes. It needs one more.",
            "The client C1 sends x=1 to S1.",
            "S1 adds x=1 to its log, and sends copies to the others.",
            "x=1 is on 1 of 5 disks. S1 needs 2 more.",
            "x=1 is on 2 of 5 disks. S1 needs one more.",
            "x=1 is on a majority of the disks. S1 waits for the confirmations.",
        ]
    );
    assert_eq!(
        watched.finished(),
        [
            "S1 has 3 of 5 votes, a majority, so it leads term 1.",
            "S1 sees x=1 confirmed on 3 of 5 servers, a majority, so S1 commits it."
        ]
    );
    assert!(watched.running().is_empty());
}

#[test]
fn the_write_of_a_minority_waits_and_is_then_lost() {
    let mut watched = Watched::new(Setup::default());

    watched.act(Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] }, 10);
    watched.write(1, 1, "y");
    assert_eq!(watched.running()[0], "y=1 is on 2 of 5 disks. S1 needs one more, but can’t reach S3, S4 and S5.");

    watched.wait(1_000);
    watched.act(Command::HealAll, 300);

    let new = watched.timeline.world().leader().expect("the majority has elected one");
    let finished = watched.finished();
    assert_eq!(
        finished[1],
        "S1 and S2 are cut off from the others. The side of the leader S1 has only 2 of 5 servers."
    );
    assert!(finished.iter().any(|text| text.ends_with("The old leader S1 doesn’t know yet.")), "{finished:#?}");
    assert_eq!(
        finished[finished.len() - 1],
        format!(
            "y=1 went to the old leader S1, and never committed. {new} has gone on without it. S1 and S2 delete it."
        )
    );
    assert!(watched.running().is_empty());
}

#[test]
fn the_new_leader_replaces_a_write_that_the_old_leader_accepts_after_the_election() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] }, 1_000);
    watched.write(1, 1, "y");

    watched.act(Command::HealAll, 300);

    let new = watched.timeline.world().leader().expect("the majority has elected one");
    let expected = format!("y=1 went to the old leader S1, and never committed. {new} has gone on without it.");
    let finished = watched.finished();
    assert!(finished.iter().any(|text| text.starts_with(&expected)), "{finished:#?}");
}

fn lonely_defeat(term: u64) -> String {
    format!("S4 gets only 1 of 5 votes in term {term}, because no vote arrives from S1, S2, S3 and S5.")
}

#[test]
fn a_long_isolation_keeps_its_cause_and_its_latest_terms() {
    let mut watched = Watched::new(Setup::default());
    watched.act(Command::Isolate { server: NodeId(4) }, 1);
    let beginning = Vec::from_iter(watched.finished().into_iter().map(String::from));

    watched.timeline.advance(Duration::from_secs(10));
    watched.story.follow(&watched.timeline);

    let term = watched.timeline.view().servers[3].term.0;
    let first_kept = term - (LINES_KEPT - beginning.len()) as u64;
    assert!(first_kept > 2, "the story has dropped terms");
    assert_eq!(watched.finished(), [beginning, Vec::from_iter((first_kept..term).map(lonely_defeat))].concat());
}

#[test]
fn each_term_of_a_lonely_server_has_its_own_sentence() {
    let mut watched = Watched::new(Setup::default());

    watched.act(Command::Isolate { server: NodeId(4) }, 3_000);

    let term = watched.timeline.view().servers[3].term.0;
    assert!(term > 3, "S4 has lost several terms");
    assert_eq!(watched.finished()[2..], Vec::from_iter((2..term).map(lonely_defeat)));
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
    assert!(watched.finished().last().is_some_and(|text| text.starts_with("C1 gets its answer to “get x”: ")));

    watched.act(Command::Isolate { server: NodeId(1) }, 1);
    watched.act(get(), 50);
    assert!(watched.running()[0].ends_with("but can’t reach S2, S3, S4 and S5."), "{:?}", watched.running());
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

    assert_eq!(watched.finished()[1..], ["S1 sees x=1 confirmed on 3 of 5 servers, a majority, so S1 commits it."]);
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
    assert!(watched.finished()[1].starts_with("S1 sees y=1 "));

    watched.timeline.switch(first).expect("the branch remains");
    watched.timeline.seek(end);
    watched.story.follow(&watched.timeline);
    assert!(matches!(watched.finished()[..], [_, write] if write.starts_with("S1 sees x=1 ")));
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

/// Whether `share` counts exactly its servers, and these are a majority for `leader`.
fn is_majority(share: &Share, leader: &ServerView) -> bool {
    let voters = leader.membership.voters().len();
    // A commit can end a joint membership in the same step.
    share.outgoing.is_some()
        || share.to_string() == format!("{} of {voters}", share.servers.len()) && 2 * share.servers.len() > voters
}

fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    Some(text.split_once(before)?.1.split_once(after)?.0)
}

/// Whether the write in a line such as `S1 sees x=1 …` is committed. A snapshot or a crash in the same step hides it.
fn has_committed(leader: &ServerView, line: &Line) -> bool {
    let name = line.text.split(' ').nth(2).expect("the write");
    let is_named = |op: &Op| !matches!(op, Op::Put { .. }) || op.to_string() == name || name.contains('…');
    let is_in_log = leader.log.iter().any(|entry| entry.committed && entry.op.as_ref().is_some_and(is_named));
    is_in_log || leader.base.index == leader.commit || leader.role.is_none()
}

/// Checks a sentence that the last step has finished. Returns its kind.
fn check(line: &Line, timeline: &Timeline) -> Result<&'static str, String> {
    let view = &timeline.view();
    let holds = |kind, is_true: bool| if is_true { Ok(kind) } else { Err(format!("{} {}", line.text, line.reason)) };
    let server = |id: &NodeId| &view.servers[id.0 as usize - 1];
    let stated_votes = between(&line.text, " has ", " votes, a majority");
    let stated_copies = between(&line.text, " confirmed on ", " servers, a majority");
    let states_no_count = stated_votes.is_none() && stated_copies.is_none();
    let Some(Decision { record, server: decider, reason }) = line.decisions.first() else {
        return holds("other", states_no_count);
    };
    let leader = server(decider);

    match (reason, &timeline.record(*record).expect("a short run").what) {
        (Reason::Votes { votes }, &TraceEvent::Node { event: Event::BecameLeader { term }, .. }) => {
            let has_voted = |voter: &ServerView| voter.term != term || voter.vote.is_none_or(|vote| vote == leader.id);
            let leads = leader.role.is_none() || leader.role == Some(Role::Leader) && leader.term == term;
            let is_stated = stated_votes == Some(votes.to_string().as_str());
            holds(
                "won",
                leads && is_stated && votes.servers.iter().map(server).all(has_voted) && is_majority(votes, leader),
            )
        }
        // A sentence names the count only if it claims that the copies are on the disks.
        (Reason::Copies { entry, copies, .. }, _) if stated_copies.is_some() => {
            // A slow host tells its node only later that a write is durable.
            let is_slow = !timeline.setup().hosts.is_empty();
            let has = |server: &ServerView| {
                server.base.index >= entry.index
                    || server.log.iter().any(|its| its.id == *entry && (its.durable || is_slow))
            };
            let is_there = copies.servers.iter().map(server).all(has) || leader.role.is_none();
            let is_later = leader.log.iter().any(|own| own.id == *entry && own.op.is_none());
            let is_counted = stated_copies == Some(copies.to_string().as_str()) && is_majority(copies, leader);
            holds(
                if is_later { "committed later" } else { "committed" },
                is_there && is_counted && has_committed(leader, line),
            )
        }
        (Reason::EntryTerms { leader, own, .. }, _) if line.topic == Topic::Failed => holds("lost", leader != own),
        _ => holds("other", states_no_count),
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

        let is_lost = lines.iter().filter(is_about).any(|line| line.topic == Topic::Failed && line.question.is_none());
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
