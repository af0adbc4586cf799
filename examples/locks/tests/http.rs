//! The HTTP API, as `curl` uses it.

use std::fs;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::process::Command;

use raftarium_kit::{Folder, Process, free_address, output, until_ok, wait_for};
use serde_json::Value;

/// Sends a request, such as `GET /locks`.
fn send(server: SocketAddr, request: &str) -> TcpStream {
    let mut stream = until_ok("the server listens", || TcpStream::connect(server));
    write!(stream, "{request} HTTP/1.0\r\n\r\n").expect("an open connection");
    stream
}

/// Returns the status code and the body of the response.
fn response(mut stream: TcpStream) -> (u16, String) {
    let mut text = String::new();
    stream.read_to_string(&mut text).expect("a response");
    let (head, body) = text.split_once("\r\n\r\n").expect("a head");
    (head[9..12].parse().expect("a code"), body.to_owned())
}

#[test]
fn an_acquire_waits_for_a_release_or_an_expiry_and_a_stop_answers_it() {
    let (program, folder, http) = (env!("CARGO_BIN_EXE_locks"), Folder::new("http"), free_address());
    let run = |words: &[&str]| output(Command::new(program).args(words).current_dir(&folder));
    let line = run(&["key", "data", "1", &free_address().to_string(), &free_address().to_string()]).stdout;
    fs::write(folder.join("servers"), line).expect("our folder");
    assert!(run(&["create", "data", "servers"]).status.success());
    let words = ["serve", "data", "--http", &http.to_string()];
    let mut server = Process::spawn(Command::new(program).args(words).current_dir(&folder));
    let ask = |request: &str| response(send(http, request));
    wait_for("the server is ready", || ask("GET /ready").0 == 200);
    let token = |(code, body): (u16, String)| {
        assert_eq!(code, 200, "{body}");
        serde_json::from_str::<Value>(&body).expect("JSON")["Held"]["token"].as_u64().expect("a token")
    };
    let applied =
        || ask("GET /metrics").1.lines().find(|line| line.starts_with("raftarium_applied_index")).map(str::to_owned);
    let wait = |owner: &str| {
        let before = applied();
        let stream = send(http, &format!("POST /locks/a?owner={owner}&ttl_ms=3600000&wait_ms=3600000"));
        wait_for("the first attempt is applied", || applied() != before);
        stream
    };

    let first = token(ask("POST /locks/a?owner=one&ttl_ms=3600000"));
    assert_eq!(ask("POST /locks/a?owner=two&ttl_ms=1&wait_ms=20").0, 409);
    assert_eq!(
        [ask("POST /locks/a?owner=two").0, ask("DELETE /locks/a?token=0").0, ask("GET /alive").0],
        [400, 409, 200]
    );
    let waiting = wait("two");
    assert_eq!(ask(&format!("DELETE /locks/a?token={first}")).0, 200);
    let second = token(response(waiting));
    let waiting = wait("three");
    assert_eq!(ask(&format!("PUT /locks/a?token={second}&ttl_ms=300")).0, 200);
    assert!(token(response(waiting)) > second && ask("GET /locks").1.contains("three"));

    if !raftarium_kit::on_unix("the answer of a server that gets SIGTERM") {
        return;
    }
    let waiting = wait("four");
    server.signal("TERM");
    assert_eq!(response(waiting).0, 409);
    assert!(server.wait().success());
}
