//! The data of the servers, and the last answer to each client. Only lessons about clients show them.

use raftarium_sim::core::NodeId;
use raftarium_sim::story::commas;
use raftarium_sim::{Request, View};
use yew::prelude::*;

use crate::clients::request::heard;

/// Shows the data and the answers below the logs.
pub(crate) fn data(view: &View) -> Html {
    let mut last: Vec<&Request> = Vec::new();
    for request in &view.requests {
        match last.iter_mut().find(|other| other.client == request.client) {
            Some(other) => *other = request,
            None => last.push(request),
        }
    }
    let told: Vec<String> = last.iter().map(|request| format!("{}: {}", request.client, heard(request))).collect();
    html! {
        <dl class="data" aria-label="Data">
            <dt>{ "Data" }</dt>
            <dd>{ states(view).join(" · ") }</dd>
            <dt>{ "Clients" }</dt>
            <dd>{ told.join(" · ") }</dd>
        </dl>
    }
}

/// Describes the data of the running servers: `S1: x=1`, `S2, S3: x=7`. Servers with the same data share a text.
fn states(view: &View) -> Vec<String> {
    let mut groups: Vec<(String, Vec<NodeId>)> = Vec::new();
    for server in view.servers.iter().filter(|server| server.role.is_some()) {
        let pairs: Vec<String> = server.state.iter().map(|pair| format!("{}={}", pair.key, pair.value)).collect();
        let state = if pairs.is_empty() { "none".to_owned() } else { pairs.join(", ") };
        match groups.iter_mut().find(|(other, _)| *other == state) {
            Some((_, servers)) => servers.push(server.id),
            None => groups.push((state, vec![server.id])),
        }
    }
    let alone = groups.len() == 1;
    let line = |(state, servers): &(String, Vec<NodeId>)| {
        if alone { format!("all servers: {state}") } else { format!("{}: {state}", commas(servers)) }
    };
    groups.iter().map(line).collect()
}
