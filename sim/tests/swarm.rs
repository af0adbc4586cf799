//! The runs that the swarm draws from seeds.

use std::collections::BTreeSet;
use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{Change, Instant, NodeId, Settings, Transition};
use raftarium_sim::swarm::{self, Coverage, Profile, Sight, Watch};
use raftarium_sim::{
    Broken, ClientId, Command, Demand, DiskSettings, Driver, Ending, HostSettings, Op, Pace, Rule, Run, Setup, Timed,
    Timeline, Trial,
};

const TROUBLE: Duration = Duration::from_secs(10);

/// Judges a trial, and returns the faults and states that occurred.
fn watched_in(profile: Profile, trial: &Trial) -> Coverage {
    let mut watch = Watch::new(&trial.run.setup);
    let verdict = trial.judge_observed(|record| watch.look_at(record)).expect("a swarm draws valid runs");
    let finding = verdict.finding.filter(|finding| !profile.forgives(finding.broken));
    assert_eq!(finding, None, "seed {}, {profile}", trial.run.setup.seed);
    watch.coverage()
}

fn watched(trial: &Trial) -> Coverage {
    watched_in(Profile::Chaos, trial)
}

fn chaos(seed: u64) -> Trial {
    swarm::trial(seed, Profile::Chaos, TROUBLE)
}

#[test]
#[ignore = "slow"]
fn a_thousand_seeds_cover_every_fault_and_every_cluster_recovers() {
    let (mut met, mut sizes) = (Coverage::default(), BTreeSet::new());
    for trial in raftarium_kit::seeds(0..1_000).map(chaos) {
        sizes.insert(trial.run.setup.servers);
        met.add(&watched(&trial));
    }
    // Faults that Raft does not survive have profiles of their own.
    for profile in [Profile::Losses, Profile::StaleReads] {
        let some = (0..100).map(|seed| swarm::trial(seed, profile, TROUBLE));
        some.for_each(|trial| met.add(&watched_in(profile, &trial)));
    }
    let missing: Vec<&str> = met.counts().filter(|(_, count)| *count == 0).map(|(sight, _)| sight.name()).collect();
    assert_eq!(missing, [""; 0]);
    assert_eq!(sizes, (1..=9).collect());
}

fn a_seed_determines_the_run_and_the_verdict(part: Part) {
    for seed in part.seeds(0..20, 2) {
        assert_eq!(chaos(seed), chaos(seed));
        let verdict = chaos(seed).judge();
        assert_eq!(verdict, chaos(seed).judge());
        assert_eq!(verdict, chaos(seed).judge_observed(|record| assert!(record.at <= raftarium_sim::RUN_END)));
    }
    assert_ne!(chaos(1).run.commands, chaos(2).run.commands);
    let lossy = swarm::trial(1, Profile::Lossy, TROUBLE);
    assert_ne!(chaos(1).run.commands, lossy.run.commands);
}
test_in_two_parts!(a_seed_determines_the_run_and_the_verdict);

#[test]
fn a_timeline_replays_a_swarm_run_to_the_same_trace() {
    for seed in [3, 7, 23, 42] {
        let trial = chaos(seed);
        let verdict = trial.judge().expect("valid");
        let mut timeline = Timeline::replay(trial.run).expect("valid");
        while timeline.world().steps() < verdict.steps && timeline.step_forward() {}
        assert_eq!((timeline.hash(), timeline.now()), (verdict.hash, verdict.until), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn each_profile_causes_only_its_own_faults() {
    use Sight::{
        AddServer, ClockDrift, Clog, Crash, CutOneWay, Doubled, LostByChance, LostByQueue, LyingDisk, MembershipSimple,
        Overtaken, PacketDropped, Partition, Pause, ReadUnchecked, TimeOut, Wiped,
    };
    let of = |profile, expected: &[Sight]| {
        let mut met = Coverage::default();
        // Leave out the commands of the ending. They start a moment before it, and do not belong to the profile.
        for seed in 0..1_000 {
            // Only rare faults need more than 40 seeds.
            if seed >= 40 && expected.iter().all(|&sight| met.count(sight) > 0) {
                break;
            }
            let mut trial = swarm::trial(seed, profile, TROUBLE);
            let moment_before = |at: Instant| Instant::from_micros(at.as_micros() - 1_000);
            let end = trial.ending.take().map_or(trial.until, |ending| moment_before(ending.at));
            trial.run.commands.retain(|timed| timed.at < end);
            trial.until = end;
            met.add(&watched_in(profile, &trial));
        }
        met
    };
    let all = [
        Crash,
        CutOneWay,
        Partition,
        LostByChance,
        Doubled,
        Overtaken,
        LostByQueue,
        Clog,
        PacketDropped,
        TimeOut,
        AddServer,
        ClockDrift,
        MembershipSimple,
        Pause,
        Wiped,
        LyingDisk,
        ReadUnchecked,
    ];
    let cases: [(Profile, &[Sight]); 14] = [
        (Profile::Calm, &[]),
        (Profile::Lossy, &[LostByChance, Doubled, Overtaken, LostByQueue, Clog]),
        (Profile::Partitions, &[CutOneWay, Partition]),
        (Profile::Crashes, &[Crash]),
        (Profile::SlowDisks, &[Crash]),
        // Actions on single packets let some packets overtake others.
        (Profile::ByHand, &[PacketDropped, TimeOut, Overtaken]),
        (Profile::Processes, &[Crash, Pause]),
        (Profile::Clocks, &[ClockDrift]),
        (Profile::Members, &[AddServer, MembershipSimple]),
        (Profile::BrokenDisks, &[Crash, AddServer, Wiped, MembershipSimple]),
        (Profile::Chaos, &all[..all.len() - 2]),
        (Profile::Losses, &[Crash, TimeOut, Wiped, LyingDisk]),
        (Profile::StaleReads, &[Crash, CutOneWay, Partition, ReadUnchecked]),
        (Profile::Attackers, &[CutOneWay, Partition, TimeOut]),
    ];
    assert_eq!(cases.map(|(profile, _)| profile), Profile::ALL);
    for (profile, expected) in cases {
        let met = of(profile, expected);
        let seen: BTreeSet<Sight> = all.into_iter().filter(|&sight| met.count(sight) > 0).collect();
        assert_eq!(seen, expected.iter().copied().collect(), "{profile}");
        assert!(met.count(Sight::Committed) > 0, "{profile}");
    }
}

#[test]
fn a_profile_is_found_only_by_its_exact_name() {
    for profile in Profile::ALL {
        assert_eq!(profile.name().parse(), Ok(profile));
    }
    let error = "Chaos".parse::<Profile>().expect_err("names are in small letters").to_string();
    let allowed = "calm, lossy, partitions, crashes, slow-disks, by-hand, processes, clocks, members, \
                   broken-disks, chaos, losses, stale-reads, attackers";
    assert_eq!(error, format!("there is no profile `Chaos`; the profiles are {allowed}"));
}

fn the_ending_leaves_a_working_majority(part: Part) {
    let mut sizes = BTreeSet::new();
    for trial in part.seeds(0..200, 15).map(chaos) {
        let (servers, ending) = (trial.run.setup.servers, trial.ending.expect("a swarm ends its faults"));
        assert!(ending.core.len() > servers as usize / 2, "{ending:?}");
        assert!(ending.crashed.iter().all(|server| !ending.core.contains(server)), "{ending:?}");
        let changes = |timed: &Timed| matches!(timed.command, Command::ChangeMembership { .. });
        let is_new = |server: &NodeId| server.0 > u64::from(servers);
        if trial.run.commands.iter().any(changes) || ending.core.iter().any(is_new) {
            let gone = ending.crashed.len();
            assert!(
                ending.core.len() + gone >= servers as usize && 2 * gone < servers as usize,
                "nobody knows what a majority is then"
            );
            continue;
        }
        sizes.insert((servers as usize - ending.core.len(), ending.crashed.len()));
        let mends = trial.run.commands.iter().filter(|timed| timed.at == ending.at);
        let first =
            |timed: &&Timed| matches!(timed.command, Command::Isolate { server } if server.0 <= u64::from(servers));
        let isolated = mends.filter(first).count();
        assert_eq!(isolated, servers as usize - ending.core.len() - ending.crashed.len() - ending.stalled.len());
    }
    if part == Part::Rest {
        assert!(sizes.len() > 5, "{sizes:?}");
    }
}
test_in_two_parts!(the_ending_leaves_a_working_majority);

#[test]
#[ignore = "slow"]
fn a_liveness_finding_names_the_missing_condition() {
    use raftarium_sim::Missing;
    // The core has a majority even without one of its servers.
    let calm = |seed| swarm::trial(seed, Profile::Calm, TROUBLE);
    let spare =
        |trial: &Trial| trial.ending.as_ref().is_some_and(|e| e.core.len() > 1 + trial.run.setup.servers as usize / 2);
    let mut trial = (0..99).map(calm).find(spare).expect("some seed has such a core");
    let ending = trial.ending.clone().expect("a swarm ends its faults");
    let without = |trial: &Trial, wanted: fn(&Command) -> bool| {
        let mut trial = trial.clone();
        trial.run.commands.retain(|timed| wanted(&timed.command));
        trial.judge().expect("valid").finding.map(|finding| finding.broken)
    };
    assert_eq!(without(&trial, |_| true), None);
    let no_requests = |command: &Command| !matches!(command, Command::Request { .. } | Command::Requests { .. });
    assert_eq!(without(&trial, no_requests), Some(Broken::Liveness(Missing::Service)));
    // Isolate one server of the core just after the ending, then crash all of them.
    let after = ending.at + Duration::from_micros(1);
    let cut = |server: NodeId| Timed { at: after, command: Command::Isolate { server } };
    let first_request = trial.run.commands.partition_point(|timed| timed.at <= after);
    trial.run.commands.insert(first_request, cut(ending.core[0]));
    let one = trial.judge().expect("valid").finding.expect("one is cut off");
    assert_eq!((one.broken, one.servers), (Broken::Liveness(Missing::Convergence), vec![ending.core[0]]));
    for &server in &ending.core {
        trial.run.commands.insert(first_request, Timed { at: after, command: Command::Crash { server } });
    }
    let all = trial.judge().expect("valid").finding.expect("all are down");
    assert_eq!(all.broken, Broken::Liveness(Missing::Leader));
    assert!(all.story.starts_with("The faults ended at 10.000 s, but "), "{}", all.story);
}

fn the_losses_profile_has_findings_only_after_a_disk_loses_data(part: Part) {
    let losing = |command: &Command| {
        matches!(command, Command::Wipe { .. } | Command::FlipBit { .. })
            || matches!(command, Command::SetDisk { settings, .. } if settings.lies)
    };
    let mut told = [0; 2];
    for seed in part.seeds(0..100, 3) {
        let mut trial = swarm::trial(seed, Profile::Losses, TROUBLE);
        let finding = trial.judge().expect("valid").finding;
        let first = trial.run.commands.iter().find(|timed| losing(&timed.command)).map(|timed| timed.at);
        if let Some(finding) = finding {
            assert!(Profile::Losses.forgives(finding.broken), "seed {seed}: {finding:?}");
            assert!(first.is_some_and(|first| first <= finding.at), "seed {seed}: {first:?}, {finding:?}");
            told[0] += 1;
        }
        trial.run.commands.retain(|timed| !losing(&timed.command));
        told[1] += usize::from(trial.judge().expect("valid").finding.is_some());
    }
    assert_eq!(told[1], 0, "findings without a loss");
    if part == Part::Rest {
        assert!(told[0] > 20, "{told:?}");
    }
}
test_in_two_parts!(the_losses_profile_has_findings_only_after_a_disk_loses_data);

/// S1, S2 and S3 elect a leader and commit an entry. Then `faults` happen. Returns the broken rule.
fn after(faults: &[(u64, Command)]) -> Option<Rule> {
    let put = Op::Put { key: "x".into(), value: "1".into() };
    let ask = (1_000, Command::Request { client: ClientId(1), server: None, op: put });
    let timed = |(at, command): &(u64, Command)| Timed { at: Instant::from_millis(*at), command: command.clone() };
    let commands = [ask].iter().chain(faults).map(timed).collect();
    let setup = Setup { servers: 3, ..Setup::default() };
    let trial = Trial { run: Run { setup, commands }, until: Instant::from_millis(10_000), ending: None };
    trial.judge().expect("valid").finding.map(|finding| match finding.broken {
        Broken::Rule(rule) => rule,
        Broken::Liveness(missing) => panic!("{missing:?}"),
    })
}

#[test]
fn committed_entries_are_lost_only_if_a_majority_of_disks_fails() {
    let server = NodeId;
    let lies = |id| {
        let settings = DiskSettings { lies: true, ..DiskSettings::default() };
        (500, Command::SetDisk { server: server(id), settings })
    };
    let crash = |at, id| (at, Command::Crash { server: server(id) });
    let wipe = |at, id| (at, Command::Wipe { server: server(id) });
    let restart = |at, id| (at, Command::Restart { server: server(id) });
    let flip = |at, id| (at, Command::FlipBit { server: server(id), index: None });
    // If a minority of the disks fails, no committed entry is lost.
    assert_eq!(after(&[lies(1)]), None);
    assert_eq!(after(&[crash(3_000, 2), wipe(3_000, 2)]), None);
    assert_eq!(after(&[flip(3_000, 2), crash(3_000, 2), restart(3_001, 2)]), None);
    // If a majority fails, committed entries are lost.
    let told = Some(Rule::CommittedIsDurable);
    assert_eq!(after(&[lies(1), lies(2)]), told);
    assert_eq!(after(&[crash(3_000, 1), wipe(3_000, 1), crash(3_000, 2), wipe(3_000, 2)]), told);
    assert_eq!(after(&[flip(3_000, 1), flip(3_000, 2)]), told);
    // A wiped server has no entries after its restart either.
    assert_eq!(after(&[crash(900, 3), crash(3_000, 2), wipe(3_000, 2), restart(3_001, 2)]), told);
}

/// Faults that provoke mistakes do not harm correct servers. Flipped bits are an exception: a majority of the disks may
/// really lose committed entries, and the report of this is correct.
#[test]
#[ignore = "slow"]
fn lures_do_not_harm_correct_servers() {
    use raftarium_sim::core::Mistake;
    use raftarium_sim::swarm::Lure;
    use raftarium_sim::{Broken, Rule};
    let mut lured = BTreeSet::new();
    for mistake in Mistake::ALL.into_iter().filter(|&mistake| lured.insert(Lure::of(mistake))) {
        for seed in 0..40 {
            let trial = swarm::trial_with(seed, mistake, TROUBLE).without_mistakes();
            let found = trial.judge().expect("valid").finding.map(|finding| finding.broken);
            let rightly =
                Lure::of(mistake) == Lure::Corruption && found == Some(Broken::Rule(Rule::CommittedIsDurable));
            assert!(found.is_none() || rightly, "{}, seed {seed}: {found:?}", Lure::of(mistake).name());
        }
    }
}

/// A new server that receives one entry at a time may need more time than the limit. It may go on as long as it makes
/// progress, and a server without progress is still a finding.
#[test]
fn a_follower_may_exceed_the_deadline_while_it_makes_progress() {
    use raftarium_sim::Missing;
    let mut setup = Setup { servers: 3, clients: 1, ..Setup::default() };
    (setup.raft.max_append_entries, setup.raft.max_in_flight_appends) = (1, 1);
    let at = |ms| Instant::from_millis(ms);
    let put = Op::Put { key: "x".into(), value: "1".into() };
    let many = Command::Requests { client: ClientId(1), server: None, ops: vec![put; 2_000], pace: Pace::Answered };
    let commands = vec![
        Timed { at: at(500), command: Command::Crash { server: NodeId(3) } },
        Timed { at: at(1_000), command: many },
    ];
    let core = vec![NodeId(1), NodeId(2), NodeId(3)];
    let end = at(70_000);
    let ending = Ending { at: end, core, ..Ending::default() };
    let run = Run { setup, commands };
    let mut trial = Trial::ending_with(run, ending.clone());
    let verdict = trial.judge().expect("valid");
    assert_eq!(verdict.finding, None);
    assert!(verdict.until > ending.deadline(&trial.run.setup), "it took longer, and was allowed to: {}", verdict.until);
    let after = trial.run.commands.partition_point(|timed| timed.at <= at(75_000));
    let stall = Timed { at: at(75_000), command: Command::Isolate { server: NodeId(3) } };
    trial.run.commands.insert(after, stall);
    let finding = trial.judge().expect("valid").finding.expect("it stands still");
    assert_eq!((finding.broken, finding.servers), (Broken::Liveness(Missing::Convergence), vec![NodeId(3)]));
}

/// A leader has many entries of an earlier term, which it can only commit with one of its own (§5.4.2). The others
/// receive one entry at a time.
#[test]
fn an_outcome_may_take_longer_while_a_majority_catches_up() {
    use raftarium_sim::Missing;
    let mut setup = Setup { servers: 3, clients: 2, ..Setup::default() };
    (setup.raft.max_append_entries, setup.raft.max_in_flight_appends, setup.raft.check_quorum) = (1, 1, false);
    (setup.link.latency_min, setup.link.latency_max) = (Duration::from_millis(60), Duration::from_millis(60));
    let timed = |ms, command| Timed { at: Instant::from_millis(ms), command };
    let (leader, others) = (NodeId(1), [NodeId(2), NodeId(3)]);
    let put = Op::Put { key: "x".into(), value: "1".into() };
    let pace = Pace::Every(Duration::from_micros(10));
    let many = Command::Requests { client: ClientId(1), server: Some(leader), ops: vec![put.clone(); 2_000], pace };
    let one = Command::Request { client: ClientId(2), server: Some(leader), op: put };
    let mut commands = vec![timed(10, Command::TimeOut { server: leader })];
    commands.extend(others.map(|server| timed(1_000, Command::Pause { server })));
    commands.extend([timed(1_001, many), timed(4_000, Command::Kill { server: leader })]);
    commands.extend(others.map(|server| timed(4_000, Command::Resume { server })));
    commands.extend([timed(4_001, Command::Restart { server: leader }), timed(6_000, one)]);
    let core = vec![leader, others[0], others[1]];
    let ending = Ending { at: Instant::from_millis(7_000), core, demand: Demand::Nothing, ..Ending::default() };
    let mut trial = Trial::ending_with(Run { setup, commands }, ending.clone());
    let verdict = trial.judge().expect("valid");
    assert_eq!(verdict.finding, None);
    assert!(verdict.until > ending.deadline(&trial.run.setup), "it took longer, and was allowed to: {}", verdict.until);
    trial.run.commands.extend(others.map(|server| timed(8_000, Command::Pause { server })));
    let finding = trial.judge().expect("valid").finding.expect("they stand still");
    assert_eq!(finding.broken, Broken::Liveness(Missing::Outcome));
}

/// Somebody who starts a removed server again needs it, perhaps for the vote that adds it again.
#[test]
fn a_host_stops_a_removed_server_only_once() {
    let mut setup = Setup { servers: 3, ..Setup::default() };
    setup.hosts = vec![HostSettings { stops_if_removed: true, ..HostSettings::default() }];
    let timed = |ms, command| Timed { at: Instant::from_millis(ms), command };
    let changes = vec![Change::Remove(NodeId(3))];
    let commands = vec![
        timed(10, Command::TimeOut { server: NodeId(1) }),
        timed(1_000, Command::ChangeMembership { server: NodeId(1), changes, how: Transition::Auto }),
        timed(3_000, Command::Restart { server: NodeId(3) }),
    ];
    let mut driver = Driver::new(Run { setup, commands }).expect("valid");
    for (ms, up) in [(900, true), (2_900, false), (6_000, true)] {
        driver.run_until(Instant::from_millis(ms), |_| {});
        assert_eq!(driver.world().view().servers[2].role.is_some(), up, "after {ms} ms");
    }
}

/// Clients write while a new server receives one entry at a time.
#[test]
fn a_leader_keeps_its_log_for_a_follower_that_catches_up() {
    let trial = swarm::trial(1_100_079_898, Profile::Chaos, Duration::from_secs(60));
    assert_eq!(trial.judge().expect("valid").finding, None);
}

/// Two servers need a snapshot before the leader can commit anything, and its host reads slowly. By then, every client
/// waits for its next attempt.
#[test]
fn the_cluster_waits_for_clients_that_have_not_tried_again() {
    let trial = swarm::trial(1_100_178_263, Profile::Chaos, Duration::from_secs(60));
    assert_eq!(trial.judge().expect("valid").finding, None);
}

/// A removed server has nothing more to do, so it also doesn't repeat a snapshot that failed.
#[test]
fn the_log_of_a_removed_server_may_stay_long() {
    let mut setup = Setup { servers: 4, clients: 1, ..Setup::default() };
    (setup.raft.pre_vote, setup.raft.check_quorum) = (true, true);
    setup.hosts = vec![HostSettings { failing_snapshots: 1, ..HostSettings::default() }];
    let at = |ms| Instant::from_millis(ms);
    let put = Op::Put { key: "x".into(), value: "1".into() };
    let many = Command::Requests { client: ClientId(1), server: None, ops: vec![put; 40], pace: Pace::Answered };
    let changes = vec![Change::Remove(NodeId(4))];
    let remove = Command::ChangeMembership { server: NodeId(1), changes, how: Transition::Auto };
    let settings = Settings { snapshot_after_entries: NonZeroU64::new(3), ..setup.raft.clone() };
    let limit = |server| {
        let settings = Box::new(settings.clone());
        Timed { at: at(7_000), command: Command::Configure { server: NodeId(server), settings } }
    };
    let mut commands = vec![
        Timed { at: at(10), command: Command::TimeOut { server: NodeId(1) } },
        Timed { at: at(1_000), command: many },
        Timed { at: at(6_000), command: remove },
    ];
    commands.extend((1..=4).map(limit));
    let ending = Ending { at: at(7_500), core: (1..=4).map(NodeId).collect(), ..Ending::default() };
    let verdict = Trial::ending_with(Run { setup, commands }, ending).judge().expect("valid");
    assert_eq!(verdict.finding, None);
}

fn an_ending_never_demands_more_than_the_settings_allow(part: Part) {
    for trial in part.seeds(0..600, 30).map(chaos) {
        let (raft, link) = (&trial.run.setup.raft, &trial.run.setup.link);
        match trial.ending.expect("a swarm ends its faults").demand {
            // Without writes and no-ops, a new leader cannot commit the entries of earlier terms (§5.4.2).
            Demand::Nothing | Demand::Reads => assert!(raft.no_op_on_election),
            // A client that waits for each answer asks too rarely if its link loses messages.
            Demand::Writes => assert_eq!(link.loss_ppm, 0),
            Demand::Probes => {}
        }
    }
}
test_in_two_parts!(an_ending_never_demands_more_than_the_settings_allow);

/// S3 lacks many entries when a new leader goes back one entry at a time (§5.3), which needs a round trip for each.
/// Until the logs match, S3 rejects the leader's entries, so the leader has no lease.
#[test]
#[ignore = "slow"]
fn a_leader_may_backtrack_one_entry_at_a_time() {
    for (count, end, leases) in [(2_000, 70_000, false), (200, 12_000, true)] {
        let mut setup = Setup { servers: 3, clients: 1, ..Setup::default() };
        (setup.raft.use_reject_hints, setup.raft.snapshot_after_entries) = (false, None);
        (setup.raft.leader_stickiness, setup.raft.leases) = (leases, leases);
        let timed = |ms, command| Timed { at: Instant::from_millis(ms), command };
        let put = Op::Put { key: "x".into(), value: "1".into() };
        let many = Command::Requests { client: ClientId(1), server: None, ops: vec![put; count], pace: Pace::Answered };
        let commands = vec![
            timed(500, Command::Crash { server: NodeId(3) }),
            timed(1_000, many),
            timed(end - 1_000, Command::Crash { server: NodeId(1) }),
            timed(end - 1_000, Command::Crash { server: NodeId(2) }),
        ];
        let (core, crashed, demand) = if leases {
            (vec![NodeId(1), NodeId(3)], vec![NodeId(2)], Demand::Reads)
        } else {
            (vec![NodeId(1), NodeId(2), NodeId(3)], vec![], Demand::default())
        };
        let ending = Ending { at: Instant::from_millis(end), core, crashed, demand, ..Ending::default() };
        let trial = Trial::ending_with(Run { setup, commands }, ending.clone());
        let verdict = trial.judge().expect("valid");
        assert_eq!(verdict.finding, None);
        assert!(leases || verdict.until > ending.deadline(&trial.run.setup), "it took longer, and was allowed to");
    }
}

/// In these runs, the cluster does not recover, and Raft promises nothing better.
#[test]
#[ignore = "slow"]
fn runs_without_a_liveness_guarantee_have_no_finding() {
    for (seed, why) in [
        // Without PreVote and CheckQuorum, the server deposes every leader (§4.2.3 of the dissertation).
        (30_618, "a server has an entry with a membership that the others erased"),
        // Elections succeed only by luck (§5.6).
        (33_767, "writing a term and a vote takes longer than an election timeout"),
        // The clients are still answered.
        (9_059_764, "there are fewer sessions than clients, so each new session ends another one"),
        (9_065_141, "the same, and a client is told that its session has ended"),
        (10_166_643, "one client, whose messages are often lost, asks eleven servers in turn"),
    ] {
        let trial = swarm::trial(seed, Profile::Chaos, Duration::from_secs(60));
        assert_eq!(trial.judge().expect("valid").finding, None, "seed {seed}: {why}");
    }
}

/// S1 has removed itself, but leads until a voter that receives one entry at a time has the entry that says so.
#[test]
fn a_leader_that_removed_itself_may_lead_until_its_removal_is_committed() {
    let trial = swarm::trial(11_053_298, Profile::Chaos, Duration::from_secs(60));
    assert_eq!(trial.judge().expect("valid").finding, None);
}
