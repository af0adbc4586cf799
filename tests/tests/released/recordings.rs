//! Flight recordings, and recorded messages of other implementations.

use std::fs;
use std::process::Command;

use raftarium_flight::End;
use raftarium_kit::output;
use raftarium_observe::check::{Happening, Recording, Scene};
use serde_json::{Value, from_str, json};

use super::{assert_whole, program, sample, samples, text};

/// Returns the JSON that `raftarium` prints about a sample.
fn report(command: &str, name: &str) -> Value {
    let output = output(Command::new(program("raftarium")).arg(command).arg(sample(name)).arg("--json"));
    serde_json::from_slice(&output.stdout).unwrap_or_else(|error| panic!("{name}: {error}: {output:?}"))
}

/// Removes the fields that later versions may compute or word differently.
fn remove(object: &mut Value, fields: &[&str]) {
    object.as_object_mut().expect("an object").retain(|field, _| !fields.contains(&&**field));
}

/// S3 has recorded itself without the commands.
#[test]
fn released_flight_recordings_open_whole_and_tell_the_same_story() {
    for id in 1..=3 {
        let file = sample("data/flight-recordings/0.1.1").join(format!("S{id}-000001-000001.flight"));
        let recording = raftarium_flight::Recording::open(fs::read(file).expect("a sample").into()).expect("it opens");
        assert_eq!((recording.node().id().0, recording.end()), (id, End::Complete));
        let mut cursor = recording.start();
        let steps: Vec<_> = std::iter::from_fn(|| recording.next(&mut cursor)).collect();
        assert_eq!(steps.last(), Some(&raftarium_flight::Step::Stopped), "S{id}");
        assert_eq!(format!("{steps:?}").contains("after the snapshot"), id != 3, "S{id}");
    }
    let mut then: Value = from_str(&text("data/flight-recordings/0.1.1.json")).expect("JSON");
    remove(&mut then, &["hash", "events", "broken"]);
    then["story"].as_array_mut().expect("a list").iter_mut().for_each(|event| remove(event, &["event"]));
    // `notes` would say if a server decided differently.
    let now = report("replay", "data/flight-recordings/0.1.1");
    assert_whole("replay", &then, &now);
    // The cluster was healthy. Its logs end with the last entry before the recordings, which is committed.
    assert_eq!(now["broken"], json!([]));
}

#[test]
fn released_messages_open_with_every_line() {
    for name in ["data/messages/0.1.1-receivers.jsonl", "data/messages/0.1.1-senders.jsonl"] {
        let text = text(name);
        let Recording { tests, notes, .. } = Recording::read(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!((tests.len(), notes), (1, vec![]), "{name}");
        let mut scenes = vec![];
        tests[0].scenes(|scene| scenes.push(scene));
        for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.contains("\"test\"")) {
            let scenes: Vec<_> = scenes.iter().filter(|scene| scene.line == number).collect();
            let mut then: Value = from_str(line).expect("JSON");
            then["entries"] = then["args"]["Entries"].as_array().map_or(0, Vec::len).into();
            let now = line_of(&scenes, &tests[0].names);
            for (field, now) in now.as_object().expect("an object") {
                let Some(then) = then.pointer(field) else { continue };
                assert_eq!(then, now, "{name}:{number}, {field}");
            }
        }
    }
}

/// Returns the values of a line, by their places in its JSON.
fn line_of(scenes: &[&Scene], names: &[String]) -> Value {
    let message = |is_reply: bool| {
        scenes.iter().find_map(|scene| match scene.happening {
            Happening::Sends(message) if message.accepts.is_some() == is_reply => Some(message),
            _ => None,
        })
    };
    let (request, reply) = (message(false), message(true));
    let Scene { server, picture, .. } = scenes.last().expect("the line has a scene");
    let id = |server: raftarium_observe::check::Server| {
        names[usize::from(server.0)].trim_start_matches('S').parse::<i64>().expect("a number")
    };
    json!({
        "/from": id(*server),
        "/to": request.or(reply).map(|message| id(message.to)),
        "/args/Term": request.map(|request| request.term),
        "/args/CandidateId": request.map(|request| id(request.from)),
        "/args/LeaderId": request.map(|request| id(request.from)),
        "/entries": request.map_or(0, |request| request.count),
        "/reply/Term": reply.map(|reply| reply.term),
        "/reply/VoteGranted": reply.map(|reply| reply.accepts),
        "/reply/Success": reply.map(|reply| reply.accepts),
        "/state/currentTerm": picture.term,
        "/state/votedFor": picture.vote.map_or(-1, id),
        "/state/commitIndex": picture.commit,
    })
}

#[test]
fn released_messages_break_the_same_rule() {
    let reports = samples("data/messages/*.json");
    for name in &samples("data/messages/*.jsonl") {
        let now = report("check", name);

        // The release's report has the name of its recording. One recording has none.
        let Some(saved) = reports.iter().find(|saved| name.starts_with(*saved)) else { continue };
        let mut then: Value = from_str(&text(saved)).expect("JSON");
        remove(&mut then, &["file", "notes", "unchecked"]);
        remove(&mut then["broken"][0], &["story", "harm", "calls"]);
        assert_whole(name, &then, &now);
    }
}
