//! Checks the servers, values and counts in the sentences of every beat and every answer against the simulated state.

use raftarium_sim::core::{Instant, NodeId, Role};
use raftarium_sim::gallery::{Beat, Lesson, Path, markup};
use raftarium_sim::outlook::writes::Search;
use raftarium_sim::{ClientId, Command, Op, ServerView, Setup, Timeline, View};

use crate::course::tour_and_lessons;

const NUMBERS: [&str; 8] = ["no", "one", "two", "three", "four", "five", "six", "seven"];
/// A sentence with such a word is about another world, or about the future.
const UNREAL: [&str; 11] =
    ["suppose", "if", "would", "could", "can", "can't", "may", "should", "will", "think", "without"];

fn server<'a>(view: &'a View, word: &str) -> Option<&'a ServerView> {
    let id = NodeId(word.strip_prefix('S')?.parse().ok()?);
    view.servers.iter().find(|server| server.id == id)
}

fn is_server(word: &str) -> bool {
    word.strip_prefix('S').is_some_and(|number| number.parse::<u64>().is_ok())
}

fn number(word: &str) -> Option<usize> {
    NUMBERS.iter().position(|name| name.eq_ignore_ascii_case(word)).or(word.parse().ok())
}

fn has(server: &ServerView, write: &str) -> bool {
    server.log.iter().flat_map(|entry| &entry.op).any(|op| op.to_string() == write)
}

fn copies(view: &View, write: &str) -> usize {
    view.servers.iter().filter(|server| has(server, write)).count()
}

fn is_committed(view: &View, write: &str) -> bool {
    let mut entries = view.servers.iter().flat_map(|server| &server.log);
    entries.any(|entry| entry.committed && entry.op.as_ref().is_some_and(|op| op.to_string() == write))
}

/// Judges a statement about the vote, the term or the log of one server. `words` follow the server's name.
fn holds_for(subject: &ServerView, words: &[&str]) -> Option<bool> {
    Some(match *words {
        ["votes", "for", "itself", ..] => subject.vote == Some(subject.id),
        ["votes", "for", name, ..] | ["has", "voted", "for", name, ..] if is_server(name) => {
            subject.vote.is_some_and(|vote| vote.to_string() == name)
        }
        ["starts", "term", term, ..] | ["is", "in", "term", term, ..] => subject.term.0 == term.parse::<u64>().ok()?,
        ["has" | "stores" | "appends" | "keeps", write, ..] if write.contains('=') => has(subject, write),
        ["lacks", write, ..] | ["has", "missed", write, ..] | ["is", "missing", write, ..] if write.contains('=') => {
            !has(subject, write)
        }
        _ => return None,
    })
}

/// Returns a variable of Figure 2. The outer `None` is for other words, the inner one if no leader has the value.
fn index(variable: &str, server: &ServerView, view: &View) -> Option<Option<u64>> {
    let known = view.servers.iter().flat_map(|leader| &leader.followers).find(|follower| follower.id == server.id);
    Some(match variable {
        "currentTerm" => Some(server.term.0),
        "commitIndex" => Some(server.commit.0),
        "lastApplied" => Some(server.applied.0),
        "nextIndex" => known.map(|known| known.next.0),
        "matchIndex" => known.map(|known| known.matched.0),
        _ => return None,
    })
}

/// Judges the statement with which these words begin. `None` if they begin with none.
fn holds(words: &[&str], view: &View) -> Option<bool> {
    let is = |name: &str, wanted: &dyn Fn(&ServerView) -> bool| server(view, name).is_some_and(wanted);
    let leads = |server: &ServerView| server.role == Some(Role::Leader);
    let leaders = || view.servers.iter().filter(|server| leads(server));
    let shows_leaders = |count: &str| {
        let labelled = || leaders().filter(|leader| !view.is_old_leader(leader));
        Some(labelled().count() == number(count)? && labelled().is_sorted_by(|one, other| one.term == other.term))
    };
    Some(match *words {
        // The picture must call each of them "leader".
        [count, "leaders", "of", "the", "same", "term", ..] | [count, "servers", "lead", "the", "same", "term", ..] => {
            shows_leaders(count)?
        }
        ["term", term, "has", count, "leaders", ..] if number(term).is_some() => shows_leaders(count)?,
        ["accept", "different", "writes", ..] => {
            let last = |leader: &ServerView| leader.log.last().and_then(|entry| entry.op.clone());
            let writes: Vec<_> = leaders().filter_map(last).collect();
            writes.iter().any(|write| *write != writes[0])
        }
        [variable, "of", name, "is" | "stays" | "becomes", value, ..]
        | [variable, "of", name, "falls" | "rises", "to", value, ..]
            if is_server(name) =>
        {
            index(variable, server(view, name)?, view)? == value.parse().ok()
        }
        [name, "becomes", "a", "follower", ..] if is_server(name) => {
            is(name, &|server| server.role == Some(Role::Follower))
        }
        [name, "becomes", "a", "candidate", ..] if is_server(name) => {
            is(name, &|server| server.role == Some(Role::Candidate))
        }
        [name, "takes" | "installs", "a" | "the", "snapshot", ..] if is_server(name) => {
            is(name, &|server| server.base.index.0 > 0)
        }
        [name, "leads" | "wins", "term", term, ..] | [name, "still", "leads", "term", term, ..] if is_server(name) => {
            is(name, &|server| leads(server) && server.term.0.to_string() == term)
        }
        [name, "leads" | "wins", ..]
        | [name, "is" | "becomes" | "stays", "the", "leader", ..]
        | [name, "the", "leader", ..]
        | ["elect", name, ..]
            if is_server(name) =>
        {
            is(name, &leads)
        }
        [name, "crashes", ..] | [name, "has", "crashed", ..] if is_server(name) => {
            is(name, &|server| server.role.is_none())
        }
        [name, "restarts", ..] | [name, "is", "back", ..] if is_server(name) => {
            is(name, &|server| server.role.is_some())
        }
        [name, "steps", "down", ..] if is_server(name) => is(name, &|server| !leads(server)),
        [name, "asks", "for", "votes", ..] | [name, "starts", "an", "election", ..] if is_server(name) => {
            is(name, &|server| server.role == Some(Role::Candidate))
        }
        [name, "is", "cut", "off", ..] if is_server(name) => {
            is(name, &|server| view.cuts.iter().any(|cut| cut.from == server.id))
        }
        [write, "is", "committed", ..] | [write, "is", "now", "committed", ..] if write.contains('=') => {
            is_committed(view, write)
        }
        [write, "is", "not", "committed", ..] if write.contains('=') => !is_committed(view, write),
        [count, "of", "five", "servers", "have", write, ..]
        | [count, "of", "five", "servers", "now", "have", write, ..]
        | ["All", count, "logs", "now", "contain", write, ..]
        | [write, "is", "on", count, ..]
            if write.contains('=') =>
        {
            Some(copies(view, write)) == Some(number(count)?)
        }
        ["With", count, "servers", ..] => view.servers.len() == number(count)?,
        ["term", term, ..] => {
            let term = term.parse::<u64>().ok()?;
            view.servers.iter().any(|server| server.term.0 >= term)
        }
        [write, ..] if write.contains('=') => {
            let is_value =
                |server: &ServerView| server.state.iter().any(|pair| format!("{}={}", pair.key, pair.value) == write);
            copies(view, write) > 0
                || view.requests.iter().any(|request| request.op.to_string() == write)
                || view.servers.iter().any(is_value)
        }
        [name, ..] if is_server(name) => is(name, &|server| holds_for(server, &words[1..]) != Some(false)),
        _ => return None,
    })
}

/// Returns each state that a beat shows. Commands take effect just after their moment.
fn states(timeline: &mut Timeline, beat: &Beat) -> Vec<View> {
    timeline.seek(Instant::from_micros(beat.from.as_micros().saturating_sub(1)));
    let mut views = vec![timeline.view()];
    while timeline.step_forward() && timeline.now() <= beat.until {
        views.push(timeline.view());
    }
    views
}

/// Returns the number of checked statements in a path and in its answers, and adds the false ones to `wrong`.
fn check(path: &Path, wrong: &mut Vec<String>) -> usize {
    let mut timeline = Timeline::replay(path.run.clone()).expect("a run");
    let mut checked = 0;
    for beat in &path.beats {
        let views = states(&mut timeline, beat);
        for sentence in markup::plain(&beat.says).split(['.', '?']) {
            let words: Vec<&str> = sentence.split([' ', ',', ':']).filter(|word| !word.is_empty()).collect();
            if words.iter().any(|word| UNREAL.contains(&&*word.to_lowercase())) {
                continue;
            }
            for rest in (0..words.len()).map(|at| &words[at..]).filter(|rest| holds(rest, &views[0]).is_some()) {
                checked += 1;
                if !views.iter().any(|view| holds(rest, view) == Some(true)) {
                    wrong.push(format!("“{}” in “{}”", rest.join(" "), beat.says));
                }
            }
        }
        let answers = beat.question.iter().flat_map(|question| &question.choices);
        checked += answers.map(|answer| check(&answer.path, wrong)).sum::<usize>();
    }
    checked
}

fn path(text: &str) -> Path {
    Lesson::read(text).expect("a lesson").path.expect("a lesson has beats")
}

#[test]
fn the_sentences_of_every_beat_and_every_answer_are_true() {
    let mut wrong = Vec::new();
    let checked: usize = tour_and_lessons().iter().map(|(_, text, _)| check(&path(text), &mut wrong)).sum();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(checked > 350, "only {checked} statements were understood");
}

#[test]
fn a_wrong_server_value_or_count_is_noticed() {
    let text = r#"{ "version": 1, "title": "A write", "group": "course", "world": { "initial": [] }, "steps": [
        { "at": 1, "do": [{ "crash": "S4" }, { "crash": "S5" }, { "time_out": "S1" }] },
        { "when": { "leads": "S1" }, "do": [{ "put": { "client": 1, "key": "x", "value": "3", "server": "S1" } }] },
        { "after": 80, "say": "S2 has voted for S1, and S1 leads [[term]] 1. A client has written x=3." },
        { "ask": { "question": "@deeper", "answers": [{ "text": "Copies", "steps": [
            { "say": "Three of five servers now have x=3, so x=3 is **committed**. S4 lacks x=3." }
        ] }] } }
    ] }"#;
    let mut wrong = Vec::new();
    check(&path(text), &mut wrong);
    assert!(wrong.is_empty(), "{wrong:?}");

    for (right, changed) in [
        ("S1 leads", "S2 leads"),
        ("[[term]] 1", "[[term]] 2"),
        ("voted for S1", "voted for S3"),
        ("written x=3", "written x=8"),
        ("Three of five", "Four of five"),
        ("is **committed**", "is not **committed**"),
        ("S4 lacks", "S2 lacks"),
    ] {
        let mut wrong = Vec::new();
        check(&path(&text.replace(right, changed)), &mut wrong);
        assert!(wrong.iter().any(|words| words.contains(changed)), "{changed}: {wrong:?}");
    }
}

#[test]
fn a_leader_that_hears_no_follower_is_told_as_stopped() {
    let leader = NodeId(1);
    let mut timeline = Timeline::new(Setup { servers: 3, ..Setup::default() }).expect("a valid setup");
    timeline.seek(Instant::from_millis(1_000));
    assert_eq!(timeline.world().leader(), Some(leader));

    let cuts = [2, 3].map(|from| Command::Cut { from: NodeId(from), to: leader, both: false });
    let op = Op::Put { key: "x".into(), value: "1".into() };
    for command in cuts.into_iter().chain([Command::Request { client: ClientId(1), server: None, op }]) {
        timeline.dispatch(command).expect("a possible command");
    }
    timeline.seek(Instant::from_millis(7_000));

    assert_eq!(holds(&["x=1", "is", "committed"], &timeline.view()), Some(false));
    let claim = Search::new(timeline.world()).finish().to_string();
    assert!(claim.starts_with("Writes have stopped"), "{claim}");
}
