//! Three real processes record themselves, and two of them are killed. The replay must agree with their own logs.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, thread};

use raftarium::{At, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, Process, free_address, until, until_ok, wait_for};
use raftarium_sim::core::{Event, NodeId};
use raftarium_sim::{Timeline, TraceEvent, Violation};
use serde::{Deserialize, Serialize};

use crate::program;

/// Names the folder of the server that a process of this test runs.
const SERVER: &str = "RAFTARIUM_TEST_SERVER";
/// A day in microseconds.
const DAY: u64 = 86_400_000_000;

#[derive(Default, Serialize, Deserialize)]
struct Texts(Vec<String>);

impl StateMachine for Texts {
    type Command = String;
    type Answer = usize;

    fn apply(&mut self, text: String, _: At) -> usize {
        self.0.push(text);
        self.0.len()
    }
}

/// Runs a server in a separate process. In the process of the test, this returns at once.
#[test]
fn a_server() {
    let Ok(folder) = env::var(SERVER) else { return };
    tracing_subscriber::fmt().with_writer(std::io::stderr).with_ansi(false).with_target(false).init();
    let record = Path::new(&folder).with_file_name("flight");
    let raft = Raft::<Texts>::options().record(record).open(&folder).expect("it starts");
    loop {
        let _ = raft.apply("swordfish".into()).wait();
        thread::sleep(Duration::from_millis(2));
    }
}

struct Cluster {
    processes: Vec<Process>,
    folder: Folder,
}

/// The events in a replay of the recordings.
#[derive(Default)]
struct Story {
    /// The elections of each server, with their times in microseconds since 1970.
    elections: BTreeMap<NodeId, Vec<(u64, String)>>,
    delivered: u32,
    /// The number of delivered messages that are missing in the recording of their sender.
    strangers: u32,
    commands: u32,
    crashes: Vec<NodeId>,
    notes: Vec<String>,
    violations: Vec<Violation>,
}

impl Cluster {
    fn start() -> Self {
        let folder = Folder::new("flight");
        let line = |id: u64| {
            let address = free_address().to_string().parse().expect("valid");
            raftarium::key(folder.join(id.to_string()), id, address, "").expect("new")
        };
        let lines = (1..=3).map(line).collect::<Vec<_>>().join("\n");
        (1..=3).for_each(|id| raftarium::create(folder.join(id.to_string()), &lines).expect("a new server"));
        let processes = (0..3).map(|server| run(&folder, server)).collect();
        Self { processes, folder }
    }

    fn log(&self, server: usize) -> String {
        fs::read_to_string(self.folder.join(format!("{}.log", server + 1))).expect("a log")
    }

    /// Returns the latest leader and its term.
    fn leader(&self) -> Option<(u64, usize)> {
        let term = |line: &str| line.rsplit_once(" leads in term ")?.1.parse().ok();
        let all = (0..3).flat_map(|server| {
            self.log(server).lines().filter_map(term).map(|term: u64| (term, server)).collect::<Vec<_>>()
        });
        all.max()
    }

    /// Returns the lines about elections in the log of a server.
    fn elections(&self, server: usize) -> Vec<(u64, String)> {
        self.log(server).lines().filter_map(election).collect()
    }

    /// Replays the recordings as they are now.
    fn story(&self) -> Result<Story, String> {
        let files = fs::read_dir(self.folder.join("flight")).expect("recordings");
        let files = files.map(|file| file.expect("readable").path());
        let files = files.map(|file| (file.display().to_string(), fs::read(&file).expect("readable").into()));
        let replay = Timeline::of_recordings(files).map_err(|error| error.to_string())?;
        let (mut story, mut sent, mut driver) = (Story::default(), BTreeMap::new(), replay.driver());
        driver.run_until(replay.end, |record| match &record.what {
            TraceEvent::Node { server, event } => {
                let text = match event {
                    Event::BecameLeader { term } => format!("{server} leads in term {term}"),
                    Event::LeaderFound { leader, term } => format!("{server} follows {leader} in term {term}"),
                    Event::ElectionStarted { term, attempt, .. } => {
                        format!("{server} asks for votes in term {term}, attempt {attempt}")
                    }
                    _ => return,
                };
                let at = replay.start.as_micros() + record.at.as_micros();
                story.elections.entry(*server).or_default().push((at, text));
            }
            TraceEvent::Sent { packet, .. } => _ = sent.insert(*packet, record.at),
            TraceEvent::Delivered { packet, .. } => {
                story.delivered += 1;
                story.strangers += u32::from(sent.remove(packet) == Some(record.at));
            }
            TraceEvent::Called { what, .. } => story.commands += u32::from(what.contains("append a command")),
            TraceEvent::Crashed { server, .. } => story.crashes.push(*server),
            TraceEvent::Noted { what, .. } => story.notes.push(what.to_string()),
            _ => {}
        });
        Ok(Story { violations: driver.world().violations().to_vec(), ..story })
    }

    /// Kills servers as soon as the recordings have all their logged elections, and a story that is long `enough`.
    fn kill_when_recorded(&mut self, servers: &[usize], enough: impl Fn(&Story) -> bool) -> Story {
        let recorded = || {
            let story = self.story()?;
            for &server in servers {
                let told = story.elections.get(&id(server)).map_or(&[][..], Vec::as_slice);
                let logged = self.elections(server);
                if !told.iter().map(|(_, text)| text).eq(logged.iter().map(|(_, text)| text)) {
                    return Err(format!("the replay has {told:?}, and the log has {logged:?}"));
                }
            }
            let Story { delivered, strangers, commands, .. } = story;
            let sizes = format!("{delivered} messages, {strangers} without a sender, {commands} commands");
            if enough(&story) { Ok(story) } else { Err(sizes) }
        };
        let signal = |name| servers.iter().for_each(|&server| self.processes[server].signal(name));
        let story = until_ok("the recordings agree with the logs", || {
            recorded()?;
            // A running server could log another election between the comparison and its end.
            signal("STOP");
            recorded().inspect_err(|_| signal("CONT"))
        });
        servers.iter().for_each(|&server| self.processes[server].kill());
        story
    }
}

fn id(server: usize) -> NodeId {
    NodeId(server as u64 + 1)
}

fn run(folder: &Path, server: usize) -> Process {
    let log = OpenOptions::new().create(true).append(true).open(folder.join(format!("{}.log", server + 1)));
    let mut command = Command::new(env::current_exe().expect("this test"));
    command.args(["--exact", "flight::a_server", "--nocapture"]).env(SERVER, folder.join((server + 1).to_string()));
    Process::spawn(command.stdout(Stdio::null()).stderr(log.expect("a log")))
}

/// Returns the time and the text of a line about an election. The time is in microseconds of its day.
fn election(line: &str) -> Option<(u64, String)> {
    let (time, text) = line.trim().split_once("  INFO ")?;
    let (_, time) = time.trim_end_matches('Z').split_once('T')?;
    let parts: Vec<f64> = time.split(':').map(|part| part.parse().expect("a number")).collect();
    let time = ((parts[0] * 60.0 + parts[1]) * 60.0 + parts[2]) * 1e6;
    let is_one = text.contains(" leads in term ") || text.contains(" follows S") || text.contains(" asks for votes ");
    is_one.then(|| (time as u64, text.split(" (").next().unwrap_or_default().to_owned()))
}

#[test]
fn a_replay_agrees_with_the_logs_of_servers_that_were_killed() {
    let mut cluster = Cluster::start();
    let (_, first) = until("a server leads", || cluster.leader());
    let before = cluster.kill_when_recorded(&[first], |story| story.commands > 50).commands;
    wait_for("another server leads", || cluster.leader().is_some_and(|(_, server)| server != first));
    wait_for("it takes commands", || cluster.story().is_ok_and(|story| story.commands > before + 50));
    let follows = |cluster: &Cluster| cluster.log(first).matches(" follows S").count();
    let earlier = follows(&cluster);
    cluster.processes[first] = run(&cluster.folder, first);
    wait_for("the restarted server follows", || follows(&cluster) > earlier);
    let before = until_ok("the recordings open", || cluster.story()).commands;
    // The last messages of a killed process may be missing, but not their arrival.
    let story = cluster.kill_when_recorded(&[0, 1, 2], |story| {
        story.commands > before + 50 && story.delivered > 1_000 && story.strangers < story.delivered / 50
    });

    assert_eq!(story.violations, []);
    assert_eq!(story.crashes, [id(first)]);
    assert!(!story.notes.iter().any(|note| note.contains("no longer matches")), "{:?}", story.notes);
    for server in 0..3 {
        // The clocks may differ by `SLACK`. A line in the log comes after its event, so an earlier line wraps to a day.
        const SLACK: u64 = 2_000_000;
        let delay = |((at, _), (time, _)): (&(u64, String), (u64, String))| (time + SLACK + DAY - at % DAY) % DAY;
        let mut all: Vec<_> = story.elections[&id(server)].iter().zip(cluster.elections(server)).map(delay).collect();
        all.sort_unstable();
        // A busy machine may write single lines late. A wrong clock in the replay would move all of them.
        assert!(all[(all.len() - 1) / 2] < 2 * SLACK && Duration::from_micros(all[all.len() - 1]) < LIMIT, "{all:?}");
    }

    let output = program::raftarium(&cluster.folder, &["replay", "flight"]);
    let text = output.text();
    assert_eq!(output.code, Some(0), "{text}");
    assert!(text.contains(&format!("The last events of {} before its crash", id(first))), "{text}");
    assert!(text.contains("No rule was broken."), "{text}");
}
