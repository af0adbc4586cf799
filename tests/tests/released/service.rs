//! The files and the commands of a service on the crate `raftarium`. The example `locks` stands for all services.

use std::fs::{self, File};
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::{Command, Stdio};

use raftarium_kit::{Folder, Process, free_address, on_unix, output, reserve_ports, until, until_ok};
use serde_json::{Value, from_str, json};

use super::{assert_whole, copy, program, sample, text};

/// The working folder of all commands. It starts with a copy of the samples.
struct Service(Folder);

impl Service {
    fn new(name: &str) -> Self {
        Self::with_sample(name, "data/server-folders/0.1.1-locks")
    }

    fn with_sample(name: &str, files: &str) -> Self {
        let folder = Folder::new(name);
        copy(&sample(files), &folder);
        Self(folder)
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(program("locks"));
        command.args(line.split_whitespace()).current_dir(&self.0);
        command
    }

    /// Runs a command, and returns its output or its error.
    fn try_say(&self, line: &str) -> Result<String, String> {
        let output = output(&mut self.command(line));
        let text = |bytes| String::from_utf8(bytes).expect("text");
        if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
    }

    fn say(&self, line: &str) -> String {
        self.try_say(line).unwrap_or_else(|error| panic!("{line}: {error}"))
    }

    /// Runs a command, and writes its output to a file.
    fn save(&self, line: &str, file: &str) {
        fs::write(self.0.join(file), self.say(line)).expect("our folder");
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.join(file)).unwrap_or_else(|error| panic!("{file}: {error}"))
    }

    /// Creates the key of a server, and writes its line to `FOLDER.txt`. Returns its address for clients.
    fn key(&self, folder: &str, id: u64, address: SocketAddr) -> SocketAddr {
        let clients = free_address();
        self.save(&format!("key {folder} {id} {address} {clients}"), &format!("{folder}.txt"));
        clients
    }

    fn serve(&self, words: &str) -> Process {
        Process::spawn(self.command(&format!("serve {words}")).stderr(Stdio::null()))
    }

    /// Starts a new cluster from a backup, and returns its locks.
    fn locks_in(&self, backup: &str) -> Value {
        let clients = self.key("restored", 1, free_address());
        self.say(&format!("restore restored restored.txt {backup}"));
        let _server = self.serve("restored");
        ask(clients, &json!("List"))
    }
}

/// Sends the request of a client, and returns the reply.
fn ask(server: SocketAddr, request: &Value) -> Value {
    let mut stream = until_ok("the server listens", || TcpStream::connect(server));
    stream.write_all(format!("{request}\n").as_bytes()).expect("it reads");
    from_str(&BufReader::new(stream).lines().next().expect("an answer").expect("text")).expect("JSON")
}

/// Repeats a request while the reply is an error, as it can be during an election.
fn ask_until_answered(server: SocketAddr, request: &Value) -> Value {
    until_ok("the cluster answers", || {
        let reply = ask(server, request);
        if reply.get("Error").is_some() { Err(reply) } else { Ok(reply) }
    })
}

/// Returns the locks that the released program listed.
fn released_locks(name: &str) -> Value {
    from_str::<Value>(&text("data/server-folders/0.1.1-locks/locks.json")).expect("JSON")[name].take()
}

#[test]
fn a_released_backup_opens_whole() {
    let backup = sample("data/server-folders/0.1.1-locks/backup");
    let service = Service::new("released-backup");
    fs::copy(backup, service.0.join("monday")).expect("our folder");
    assert_eq!(service.locks_in("monday"), released_locks("backup"));
}

/// The addresses in the sample may belong to other programs now. So S1 continues alone, at a new address.
#[test]
fn a_released_folder_of_a_service_opens_whole() {
    let service = Service::new("released-folder");
    assert!(service.say("recover S1").starts_with("S1 keeps all entries up to 9 "));
    let (line, address) = (text("data/server-folders/0.1.1-locks/S1/keys/S1.line"), free_address());
    let old_address = line.split(' ').nth(1).expect("an address");
    let cluster = service.read("S1/servers").lines().next().expect("the number of the cluster").to_owned();
    copy(&service.0.join("S1/keys"), &service.0.join("operator/keys"));
    let list = format!("{cluster}\n{}\n", line.replace(old_address, &address.to_string()));
    fs::write(service.0.join("operator/servers"), list).expect("our folder");

    let _server = service.serve(&format!("S1 --listen {address}"));
    let members = until_ok("S1 answers", || service.try_say("status operator --servers"));
    assert_eq!(members, format!("{cluster}\n{line}\n"));
    service.say("backup operator now");
    assert_eq!(service.locks_in("now"), released_locks("folder"));
}

/// All servers were killed. S1 and S2 have a snapshot and later entries, and S3 has only its log.
#[test]
fn three_folders_of_0_1_6_open_whole_and_accept_writes() {
    assert_three_folders_open("data/server-folders/0.1.6-locks");
}

/// S1 has taken a snapshot at its stop, and the other servers were killed. S2 has a snapshot and later entries, and S3 has only its
/// log. Both replay their logs, and would halt if the state had another hash than their file `hash`.
#[test]
fn three_folders_of_0_1_7_open_whole_and_accept_writes() {
    assert_three_folders_open("data/server-folders/0.1.7-locks");
}

fn assert_three_folders_open(name: &str) {
    // The folders store three ports for servers, followed by three for clients.
    let _ports = reserve_ports(19_161..=19_166);
    let clients = [19_164, 19_165, 19_166].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
    let service = Service::with_sample("released-three", name);
    let _servers = ["S1", "S2", "S3"].map(|folder| service.serve(folder));
    let assert_all_list = |locks: &Value| {
        for server in clients {
            assert_eq!(&ask_until_answered(server, &json!("List")), locks, "{server}");
        }
    };

    let mut locks: Value = from_str(&service.read("locks.json")).expect("JSON");
    assert_all_list(&locks);

    // A session makes it safe to repeat the write.
    let session = ask_until_answered(clients[0], &json!("Open"))["Session"].take();
    let command = json!({ "Acquire": { "name": "new", "owner": "e", "ttl_ms": 1_000_000_000_u64 } });
    let write = json!({ "Do": { "session": session, "sequence": 1, "command": command } });
    let mut lock = ask_until_answered(clients[0], &write)["Answer"]["Held"].take();
    lock["owner"] = "e".into();
    locks["Locks"]["new"] = lock;
    assert_all_list(&locks);

    let compared = until_ok("the servers compare their data", || service.try_say("compare S1"));
    assert!(compared.contains("All servers have the same data."), "{compared}");
    for folder in ["S1", "S2", "S3"] {
        until("no conversion or other problem remains", || {
            let status: Value = from_str(&service.try_say(&format!("status {folder} --json")).ok()?).ok()?;
            status["problems"].as_array()?.is_empty().then_some(())
        });
    }
}

#[test]
fn released_keys_and_lists_of_servers_open_whole() {
    let service = Service::new("released-lists");
    let (lines, servers) =
        (text("data/server-folders/0.1.1-locks/lines.txt"), text("data/server-folders/0.1.1-locks/servers.txt"));
    let first: Vec<_> = lines.lines().next().expect("the line of S1").split(' ').collect();
    copy(&sample("data/server-folders/0.1.1-locks/S1/keys"), &service.0.join("again/keys"));
    assert_eq!(service.say(&format!("key again 1 {} {}", first[1], first[3])), first.join(" ") + "\n");
    // The number of the cluster depends on all keys.
    service.say("create again lines.txt");
    assert_eq!(service.read("again/servers"), servers);

    service.key("new", 4, free_address());
    service.say("join new servers.txt");
    assert_eq!(service.read("new/servers"), servers + &service.read("new.txt"));
}

/// Replaces each value by its kind, and keeps only the first item of a list.
fn shape(value: Value) -> Value {
    match value {
        Value::Object(fields) => fields.into_iter().map(|(name, value)| (name, shape(value))).collect(),
        Value::Array(items) => items.into_iter().take(1).map(shape).collect(),
        Value::String(_) => "a text".into(),
        Value::Bool(_) => "a flag".into(),
        Value::Number(_) | Value::Null => "a number, if it is known".into(),
    }
}

fn assert_has_metrics(name: &str, metrics: &str) {
    for metric in text(name).lines().filter(|line| line.starts_with("# TYPE")) {
        assert!(metrics.lines().any(|line| line == metric), "{metric} of {name} is missing");
    }
}

/// Checks the fields of a problem in the status of S1, and the kinds of problems that alerts can select.
fn assert_reports_a_silent_member(service: &Service) {
    let then: Value = from_str(&text("interfaces/service/problem.json")).expect("JSON");
    let then = &then["problems"][0];
    let now = until("S1 reports the silent member", || {
        let status: Value = from_str(&service.try_say("status 1 --json").ok()?).ok()?;
        status["problems"].as_array()?.iter().find(|problem| problem["kind"] == then["kind"]).cloned()
    });
    assert_whole("problem", &shape(then.clone()), &shape(now));

    let (name, metrics) = ("interfaces/service/problem.prom", service.say("metrics 1"));
    assert_has_metrics(name, &metrics);
    for line in text(name).lines().filter(|line| !line.starts_with('#')) {
        let (series, _) = line.rsplit_once(' ').expect("a series and its value");
        assert!(metrics.contains(series), "{series} is missing");
    }
}

/// The other tests here use `restore`, `recover`, `backup` and `--listen`.
#[test]
fn a_service_has_all_released_commands() {
    let service = Service::new("released-commands");
    for line in ["", "help", "--help", "-h"] {
        assert!(service.say(line).contains("locks serve FOLDER"), "`{line}`");
    }
    for line in ["explode", "compare missing", "skip S1 3"] {
        assert_eq!(output(&mut service.command(line)).status.code(), Some(1), "`{line}`");
    }
    assert!(service.say("help").contains("locks skip FOLDER ENTRY"));
    assert!(service.say("key plain S7 localhost:7101").starts_with("7 localhost:7101 "));

    service.key("1", 1, free_address());
    let list = File::open(service.0.join("1.txt")).expect("just written");
    assert!(Process::spawn(service.command("create 1 -").stdin(list)).wait().success());
    let mut first = service.serve("1 --record shown --autopilot 3600");
    let status = || from_str::<Value>(&service.try_say("status 1 --json").ok()?).ok();
    let status = until("S1 leads", || status().filter(|status| status["role"] == "leader"));
    let then = from_str(&text("interfaces/service/status.json")).expect("JSON");
    assert_whole("status", &shape(then), &shape(status));
    assert!(service.say("status 1").contains("S1 leads"));
    assert_has_metrics("interfaces/service/status.prom", &service.say("status 1 --prometheus"));
    assert_has_metrics("interfaces/service/metrics.prom", &service.say("metrics 1"));

    let join = |id: u64, options: &str| {
        service.save("status 1 --servers", "members.txt");
        service.key(&id.to_string(), id, free_address());
        service.say(&format!("join {id} members.txt"));
        service.serve(&format!("--record-hidden hidden {id} {options}"))
    };
    let change = |line: &str, voters: &str| {
        let said = service.say(line);
        assert!(said.starts_with(&format!("The voters are {voters}. ")), "{line}: {said}");
    };
    let _second = join(2, "");
    change("add 1 2.txt", "S1, S2");
    let _third = join(3, "");
    change("replace 1 2 3.txt", "S1, S3");
    for (line, answer) in [
        ("compare 1", "All servers have the same data."),
        ("snapshot 1", "S1 has a snapshot up to entry "),
        ("handover 1 S1", "S1 leads."),
        ("rebuild 3", "S3 has the data of the leader."),
        ("handover 1", " leads."),
    ] {
        let said = until_ok(line, || service.try_say(line));
        assert!(said.contains(answer), "{line}: {said}");
    }
    change("remove 1 S3", "S1");
    let spare = join(4, "--spare");
    assert_eq!(service.say("add 1 4.txt --learner"), "S4 is a learner.\n");
    drop(spare);
    assert_reports_a_silent_member(&service);

    if on_unix("the exit code of a server that gets SIGTERM") {
        first.signal("TERM");
        assert_eq!(first.wait().code(), Some(0));
    }
    for folder in ["shown", "hidden"] {
        until("a recording exists", || fs::read_dir(service.0.join(folder)).ok()?.next()?.ok());
    }
}

/// A request over HTTP, and its response.
#[derive(serde::Deserialize)]
struct Exchange {
    request: String,
    code: u16,
    /// `None` unless the body is JSON.
    body: Option<Value>,
}

fn exchange(server: SocketAddr, request: &str) -> Exchange {
    let mut stream = until_ok("the server listens", || TcpStream::connect(server));
    write!(stream, "{request} HTTP/1.0\r\n\r\n").expect("an open connection");

    let response = io::read_to_string(stream).expect("a response");
    let (head, body) = response.split_once("\r\n\r\n").expect("a head");
    let code = head.split(' ').nth(1).and_then(|code| code.parse().ok()).expect("a code");
    Exchange { request: request.into(), code, body: from_str(body).ok() }
}

#[test]
fn locks_has_all_released_routes() {
    let (service, http) = (Service::new("released-routes"), free_address());
    service.key("1", 1, free_address());
    service.say("create 1 1.txt");
    let _server = service.serve(&format!("1 --http {http}"));
    until("the server is ready", || (exchange(http, "GET /ready").code == 200).then_some(()));

    let mut token = Value::Null;
    for then in from_str::<Vec<Exchange>>(&text("interfaces/service/routes.json")).expect("JSON") {
        let now = exchange(http, &then.request.replace("TOKEN", &token.to_string()));
        let body = now.body.unwrap_or_default();
        token = body.pointer("/Held/token").cloned().unwrap_or(token);
        assert_eq!(now.code, then.code, "{}", then.request);
        assert_whole(&then.request, &shape(then.body.unwrap_or_default()), &shape(body));
    }
}
