//! The steps that replace damaged members while the other voters have a leader.
//!
//! They follow etcd's guide "Runtime reconfiguration" and HashiCorp's guides to outage recovery. A member that has lost
//! entries or votes must not take part under its old identity, so it leaves the cluster before it joins without data.
//! The steps have the same forms as those of [`recover`](crate::recover).

use super::text::plain;
use crate::explain::model::words::list;
use crate::{Software, Step, Survivor};

/// The commands that differ between the programs. Each one can run on any server that works.
struct Commands {
    /// Shows a server's leader, or that it has none.
    state: &'static str,
    /// Lists the members with their IDs.
    list: &'static str,
    /// Removes the member whose ID follows.
    remove: &'static str,
    /// The parts of the data folder that hold the data of Raft.
    data: &'static str,
}

const fn commands(software: Software) -> Commands {
    match software {
        Software::Etcd => Commands {
            state: "etcdctl --endpoints=CLIENT_URL endpoint status --write-out=table",
            list: "etcdctl --endpoints=CLIENT_URL member list",
            remove: "etcdctl --endpoints=CLIENT_URL member remove ",
            data: "DATA_DIR/member",
        },
        Software::Consul => Commands {
            state: "consul info",
            list: "consul operator raft list-peers",
            remove: "consul operator raft remove-peer -id=",
            data: "DATA_DIR/raft",
        },
        Software::Nomad => Commands {
            state: "nomad agent-info",
            list: "nomad operator raft list-peers",
            remove: "nomad operator raft remove-peer -peer-id=",
            data: "DATA_DIR/server/raft",
        },
        Software::Vault => Commands {
            state: "vault status",
            list: "vault operator raft list-peers",
            remove: "vault operator raft remove-peer ",
            data: "DATA_DIR/raft DATA_DIR/vault.db",
        },
    }
}

/// Returns the steps that remove the `damaged` voters, and let them join again without their data.
///
/// The other voters must be a majority. Unknown values appear in the commands as words in capitals.
pub fn replacement(software: Software, damaged: &[Survivor]) -> Vec<Step> {
    let commands = commands(software);
    let names = list(damaged.iter().map(|server| plain(&server.name)));

    // Nothing changes until the others have shown that they can do without these servers.
    let check = format!(
        "Check that the cluster has a leader without {names}: ask each server for its state. If it has none, stop \
         here, and add the other lost servers to --down."
    );
    let mut steps = vec![step(&check, &[commands.state]), step(&format!("Stop {names}."), &[])];
    steps.extend(damaged.iter().map(|server| copy(software, server)));

    // etcd adds no member while another one is away, so all are removed first.
    steps.push(step("Read the IDs in the list of members. Ask a server that runs.", &[commands.list]));
    steps.extend(damaged.iter().map(|server| remove(&commands, server)));
    for server in damaged {
        steps.push(move_aside(&commands, server));
        steps.extend(join(software, server));
    }

    let end =
        "Check that the cluster has your data and its servers, which can take a minute. Keep the copies until then.";
    steps.push(step(end, &[commands.list]));
    steps
}

fn step(text: &str, commands: &[&str]) -> Step {
    Step { commands: commands.iter().map(|&command| command.to_owned()).collect(), ..Step::new(text) }
}

/// Returns a step that concerns one server.
fn step_for(server: &Survivor, text: &str, commands: &[&str]) -> Step {
    Step { server: Some(plain(&server.name)), ..step(&plain(text), commands) }
}

/// Returns a value for a command. If it is unknown, or a shell could misread it, returns the word that stands for it.
fn value_or<'a>(value: &'a str, placeholder: &'static str) -> &'a str {
    let is_safe = value.chars().all(|sign| sign.is_ascii_alphanumeric() || "_-./:,".contains(sign));
    if is_safe && value.starts_with(char::is_alphanumeric) { value } else { placeholder }
}

/// `mkdir` fails before an earlier copy is overwritten. The dot follows a symbolic link.
fn copy(software: Software, server: &Survivor) -> Step {
    let hint = if software == Software::Etcd { " Treat its --wal-dir alike, if it has one." } else { "" };
    let text = format!("On {}, copy the data folder, if it still has one.{hint}", server.name);
    step_for(server, &text, &["mkdir DATA_DIR.copy && cp -a DATA_DIR/. DATA_DIR.copy"])
}

/// The autopilot of Consul and Nomad can have removed a dead server by itself.
fn remove(commands: &Commands, server: &Survivor) -> Step {
    let text = format!("Remove {} from the cluster, if the list has it. Ask a server that runs.", server.name);
    let command = format!("{}{}", commands.remove, value_or(&server.id, "MEMBER_ID"));
    let loses = format!("the vote of {}, until it joins again", plain(&server.name));
    Step { loses: Some(loses), ..step_for(server, &text, &[&command]) }
}

/// The data folder itself stays, because it is often a mount point. A server that has lost its disk lacks the parts.
fn move_aside(commands: &Commands, server: &Survivor) -> Step {
    let text = format!("On {}, move the old data aside.", server.name);
    let moves = commands.data.split(' ').map(|part| format!("test ! -e {part} || mv {part} DATA_DIR.old"));
    let loses = format!("the old data of {}. It gets the cluster's data when it joins", plain(&server.name));

    let mut step = Step { loses: Some(loses), ..step_for(server, &text, &["mkdir DATA_DIR.old"]) };
    step.commands.extend(moves);
    step
}

/// Returns the steps that let a server without data join.
fn join(software: Software, server: &Survivor) -> Vec<Step> {
    let name = &server.name;
    let own = |text: String, commands: &[&str]| step_for(server, &text, commands);

    match software {
        Software::Etcd => {
            let (own_name, url) = (value_or(name, "NAME"), value_or(&server.address, "PEER_URL"));
            let add = format!("etcdctl --endpoints=CLIENT_URL member add {own_name} --peer-urls={url}");
            let start = format!(
                "Start {name} with --initial-cluster-state=existing --initial-cluster=INITIAL_CLUSTER. The last \
                 command has printed INITIAL_CLUSTER. Take --force-new-cluster out of its settings first."
            );
            let text = format!("Add {name} as a new member. If etcd refuses, wait 5 s and try again.");
            vec![own(text, &[&add]), own(start, &[])]
        }
        Software::Vault => vec![
            own(format!("Start {name}. Don't initialize it."), &[]),
            own(
                format!("On {name}, join the cluster, unless retry_join does it."),
                &["vault operator raft join LEADER_API_URL"],
            ),
            own(
                format!("On {name}, unseal Vault, unless it unseals itself. Repeat the command for each key."),
                &["vault operator unseal"],
            ),
        ],
        Software::Consul | Software::Nomad => {
            let join =
                if software == Software::Nomad { "nomad server join OTHER_HOST" } else { "consul join OTHER_HOST" };
            vec![
                own(format!("Start {name}. Its bootstrap_expect must not be 1."), &[]),
                own(format!("On {name}, join the other servers, unless retry_join does it."), &[join]),
            ]
        }
    }
}
