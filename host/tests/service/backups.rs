//! Every answered command gets into a backup, even if the state can't be read back afterwards.

use std::collections::BTreeMap;
use std::path::Path;

use raftarium::{At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, until};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{Cluster, line};

#[derive(Debug, Default, Serialize, Deserialize)]
struct Books {
    credits: Vec<Decimal>,
    pages: Vec<Page>,
    events: Vec<Event>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Page {
    title: String,
    #[serde(flatten)]
    labels: BTreeMap<String, Value>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Event {
    Counted { total: u128 },
}

#[derive(Clone, Serialize, Deserialize)]
enum Command {
    /// A refund of `0.00` is `-0.00`, which is read back without its sign.
    Refund(Decimal),
    /// The label `title` has the name of a field.
    Label(String),
    /// `serde` can't read a `u128` inside a tagged enum.
    Count(u64),
    /// It answers with the negative amount.
    Quote(Decimal),
    Clear,
    Panic,
}

impl StateMachine for Books {
    type Command = Command;
    type Answer = Option<Decimal>;

    fn apply(&mut self, command: Command, _: At) -> Option<Decimal> {
        match command {
            Command::Refund(paid) => self.credits.push(-paid),
            Command::Label(key) => self.pages.push(Page { title: "Home".into(), labels: [(key, "x".into())].into() }),
            Command::Count(total) => self.events.push(Event::Counted { total: total.into() }),
            Command::Quote(paid) => return Some(-paid),
            Command::Clear => *self = Self::default(),
            Command::Panic => panic!("this command always panics"),
        }
        None
    }
}

const NOTHING: Decimal = Decimal::from_parts(0, 0, 0, false, 2);

fn open(folder: &Path) -> Raft<Books> {
    Raft::options().call_timeout(LIMIT).open(folder).expect("it starts")
}

fn single(folder: &Folder) -> Raft<Books> {
    raftarium::create(folder.join("1"), &line(folder, 1)).expect("a new server");
    open(&folder.join("1"))
}

fn restored(folder: &Folder, backup: &[u8]) -> Raft<Books> {
    raftarium::restore::<Books>(folder.join("2"), &line(folder, 2), backup).expect("it is whole");
    open(&folder.join("2"))
}

fn books(server: &Raft<Books>) -> (String, u64) {
    server.read(|books, at| (format!("{books:?}"), at.index)).wait().expect("it serves")
}

#[test]
fn a_state_that_cannot_be_read_back_names_its_field_and_still_has_a_backup() {
    let cases = [
        (Command::Refund(NOTHING), "`.credits[1]`"),
        (Command::Label("title".into()), "title"),
        (Command::Count(1), "`.events[0].total`"),
    ];
    for (nth, (command, field)) in cases.into_iter().enumerate() {
        let folder = Folder::new("backups");
        let server = single(&folder);
        server.apply(Command::Refund(Decimal::ONE)).wait().expect("an answer");
        if nth > 0 {
            server.snapshot().wait().expect("the state is still readable");
        }
        let session = server.open_session().wait().expect("a session");
        server.apply_once(session, 1, command.clone()).wait().expect("an answer");

        let (before, last_index) = books(&server);
        let copy = restored(&folder, &server.backup().wait().expect("the log has all commands"));
        copy.apply_once(session, 1, command).wait().expect("the session knows the command");
        let (after, next_index) = books(&copy);
        assert_eq!(after, before);
        assert!(next_index > last_index + (1 << 32), "the new history repeats no index");

        let problems = || server.status().wait().expect("it runs").problems;
        let problem = until("the server reports it", || problems().into_iter().find(|it| it.kind == "snapshots"));
        assert!(problem.text.contains(field), "{problem:?}");
        let refusal = server.snapshot().wait();
        assert!(matches!(&refusal, Err(Error::Refused(why)) if why.contains(field)), "{refusal:?}");

        // The manual's remedy is a command that removes the value.
        server.apply(Command::Clear).wait().expect("an answer");
        server.snapshot().wait().expect("the state is readable again");
        assert!(problems().iter().all(|problem| problem.kind != "snapshots"));
    }
}

#[test]
fn a_backup_with_a_log_keeps_the_skips() {
    let folder = Folder::new("backups");
    let server = single(&folder);
    server.apply(Command::Refund(NOTHING)).wait().expect("an answer");
    drop(server.apply(Command::Panic));
    server.ended().expect_err("it panics");
    let failed = std::fs::read_to_string(folder.join("1/failed")).expect("it has failed");
    raftarium::skip(folder.join("1"), failed.parse().expect("an entry")).expect("nobody has applied it");

    let server = open(&folder.join("1"));
    let backup = until("the skip is decided", || server.backup().wait().ok());
    assert_eq!(books(&restored(&folder, &backup)).0, books(&server).0);
}

#[test]
fn an_answer_that_cannot_be_read_back_reaches_the_caller_on_every_server() {
    let cluster = Cluster::create();
    for server in [1, 2, 3].map(|id| open(&cluster.server(id))).iter() {
        let answer = server.apply(Command::Quote(NOTHING)).wait();
        assert_eq!(answer.map(|amount| amount.map(|amount| amount.to_string())), Ok(Some("-0.00".into())));
    }
}
