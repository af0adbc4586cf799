//! The commands of the program, and their options.

use std::io::{BufRead, Write};
use std::num::NonZeroU64;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use raftarium::Address;
use raftarium::wire::{Addresses, CLIENT, Created, Identity, addresses, create_files};
use raftarium_core::{ClusterId, NodeId};

use tracing::Level;
use tracing_subscriber::filter::filter_fn;
use tracing_subscriber::prelude::*;

use crate::client::Client;
use crate::compare::compare;
use crate::request::{Answer, Request};
use crate::store::{Command, Response, Values};
use crate::{Result, chaos, fail, load, service};

const HELP: &str = "\
A replicated key-value service. Start a cluster of three servers:

    cluster start

and talk to it from a second terminal:

    cluster put color blue       set a key
    cluster get color            read the latest value, through any server
    cluster incr visits [BY]     add 1 or BY exactly once, even if the client retries
    cluster dump 2               print the data of one server, which may be old
    cluster shell                read commands from the standard input, in one session
    cluster load 90 30           write 90 MB, then measure the latency of small writes for 30 seconds
    cluster bench 5              measure 1, 4, 16 and 64 clients for 5 seconds each, as JSON for `raftarium join`

To kill single servers, start each in a terminal of its own. No data is lost while two of them run:

    cluster serve 1              the same for 2 and 3. Before the first start: `cluster init 1`

Change the cluster while it runs:

    cluster init 4 && cluster serve 4
    cluster replace 2 4 127.0.0.1:7104     S4 takes the place of S2, whether S2 is dead or alive
    cluster add 4 127.0.0.1:7104
    cluster remove 2             a server that has lost its files comes back under a new number, like S4
    cluster compare              check that all servers have the same data, also done after the commands above
    cluster rotate 1             replace the key of S1 (0: the key of the clients)
    cluster prioritize 3 10      let S3 win elections against servers of lower priority
    cluster limit-sessions 500   end the sessions that were not used for longest, if there are more

If two of three servers are lost for good, continue with the entries of the third one. Entries that only the others had are
gone. The new cluster has a new number, so that it never mixes with the old one:

    cluster recover 3 && cluster serve 3 --cluster 1

Kill, pause and flood three other servers for 600 seconds, and check every answer:

    cluster chaos 600 [SEED]

Options: --dir DIR                  the folder of the files (cluster-data)
         --servers 1=HOST:PORT,...  the first servers and this one (1=127.0.0.1:7101 to 4=127.0.0.1:7104)
         --cluster NUMBER           the cluster that a server belongs to (0)
         --snapshot-after ENTRIES   take a snapshot after this many entries (1000)
";

/// The members of a new cluster. All other servers join it later.
const FIRST: [u64; 3] = [1, 2, 3];

pub(crate) struct Options {
    words: Vec<String>,
    dir: PathBuf,
    pub(crate) servers: Addresses,
    pub(crate) snapshot_after: NonZeroU64,
    pub(crate) cluster: ClusterId,
}

impl Options {
    fn read() -> Result<Self> {
        let mut options = Self {
            words: vec![],
            dir: "cluster-data".into(),
            servers: addresses("1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103,4=127.0.0.1:7104")?,
            snapshot_after: NonZeroU64::new(1_000).expect("not zero"),
            cluster: ClusterId::default(),
        };
        let mut arguments = std::env::args().skip(1);
        while let Some(argument) = arguments.next() {
            let mut value = || arguments.next().ok_or_else(|| format!("{argument} needs a value"));
            match argument.as_str() {
                "--dir" => options.dir = value()?.into(),
                "--servers" => options.servers = addresses(&value()?)?,
                "--snapshot-after" => options.snapshot_after = value()?.parse()?,
                "--cluster" => options.cluster = ClusterId(value()?.parse()?),
                _ if argument.starts_with("--") => return Err(format!("{argument} is not known; try `help`").into()),
                _ => options.words.push(argument),
            }
        }
        Ok(options)
    }

    /// Returns the identity of a server, or of the clients.
    pub(crate) fn identity(&self, id: NodeId) -> Identity {
        Identity::new(&self.dir, self.cluster, id)
    }

    /// Returns a new client.
    pub(crate) fn client(&self) -> Client {
        Client::new(self.servers.clone(), self.identity(CLIENT))
    }

    /// Returns the folder of a server.
    pub(crate) fn folder(&self, id: NodeId) -> PathBuf {
        self.dir.join(id.to_string())
    }
}

pub(crate) fn run() -> Result<()> {
    log();
    let options = Options::read()?;
    let words: Vec<_> = options.words.iter().map(String::as_str).collect();
    match words[..] {
        [] | ["help"] => print!("{HELP}"),
        ["start"] => start(&options)?,
        ["init", id] => init(&options, number(id)?)?,
        ["rotate", id] => {
            let identity = options.identity(number(id)?);
            identity.rotate()?;
            println!("{} has a new key. {}", identity.id(), identity.copies());
        }
        ["serve", id] => service::run(&options, number(id)?)?,
        ["recover", id] => println!("{}", raftarium::recover::<Values>(options.folder(number(id)?))?),
        ["load", megabytes, seconds] => {
            load::load(&options, megabytes.parse()?, Duration::from_secs(seconds.parse()?))?;
        }
        ["bench", seconds] => load::bench(&options, Duration::from_secs(seconds.parse()?))?,
        ["chaos", seconds] => chaos::run(Duration::from_secs(seconds.parse()?), 0)?,
        ["chaos", seconds, seed] => chaos::run(Duration::from_secs(seconds.parse()?), seed.parse()?)?,
        ["shell"] => {
            let mut client = options.client();
            for line in std::io::stdin().lock().lines() {
                let said = say(&mut client, &line?.split_whitespace().collect::<Vec<_>>());
                println!("{}", said.unwrap_or_else(|error| format!("error: {error}")));
                std::io::stdout().flush()?;
            }
            client.close()?;
        }
        _ => {
            let mut client = options.client();
            println!("{}", say(&mut client, &words)?);
            client.close()?;
        }
    }
    Ok(())
}

/// Logs warnings and errors. The program itself prints the error that ends it, which `options` would log too.
fn log() {
    let is_warning = filter_fn(|event| match *event.level() {
        Level::ERROR => event.target() != "raftarium::options",
        level => level == Level::WARN,
    });
    let lines = tracing_subscriber::fmt::layer().without_time().with_level(false).with_target(false);
    tracing_subscriber::registry().with(lines.with_writer(std::io::stderr).with_filter(is_warning)).init();
}

fn number(word: &str) -> Result<NodeId> {
    Ok(NodeId(word.parse().map_err(|_| format!("`{word}` is not the number of a server"))?))
}

/// Runs a cluster in this process. The first start creates its files.
fn start(options: &Options) -> Result<()> {
    if !options.dir.exists() {
        FIRST.into_iter().try_for_each(|id| init(options, NodeId(id)))?;
    }
    thread::scope(|scope| {
        for id in FIRST.map(NodeId) {
            scope.spawn(move || service::run(options, id).unwrap_or_else(|error| fail(&*error)));
        }
    });
    Ok(())
}

/// Creates the files of a server. If it exists, this creates its missing keys.
fn init(options: &Options, id: NodeId) -> Result<()> {
    let mut has_new_keys = false;
    for identity in [CLIENT, id].map(|id| options.identity(id)) {
        let created = identity.create()?;
        if let Created::Again(file) = &created {
            println!("{} was empty. {} has a new key. {}", file.display(), identity.id(), identity.copies());
        }
        has_new_keys |= created != Created::Nothing;
    }
    if has_new_keys && options.folder(id).join("log").exists() {
        println!("{id} exists already, and keeps its data. Only its missing keys are new");
        return Ok(());
    }
    create_files(options.folder(id), id.0, if FIRST.contains(&id.0) { &FIRST } else { &[] })
}

/// Runs a command of a client or an operator, and returns the answer as a line.
pub(crate) fn say(client: &mut Client, words: &[&str]) -> Result<String> {
    let command = match *words {
        ["put", key, value] => Command::Put { key: key.into(), value: value.into() },
        ["incr", key] => Command::Incr { key: key.into(), by: 1 },
        ["incr", key, by] => Command::Incr { key: key.into(), by: by.parse()? },
        ["limit-sessions", max] => Command::LimitSessions(max.parse()?),
        ["get", key] => return Ok(client.get(key)?.unwrap_or_else(|| "(nothing)".into())),
        _ => return ask(client, words),
    };
    match client.command(&command)? {
        Response::Done => Ok("ok".into()),
        Response::Total(total) => Ok(total.to_string()),
        Response::Refused(why) => Err(why.into()),
    }
}

/// Runs an operator's command.
fn ask(client: &mut Client, words: &[&str]) -> Result<String> {
    let answer = match *words {
        ["add", id, at] => return change(client, None, Some((number(id)?, at.parse()?))),
        ["remove", id] => return change(client, Some(number(id)?), None),
        ["replace", old, new, at] => return change(client, Some(number(old)?), Some((number(new)?, at.parse()?))),
        ["compare"] => return change(client, None, None),
        ["prioritize", id, priority] => client.ask_only(number(id)?, &Request::Prioritize(priority.parse()?))?,
        ["dump", id] => client.ask_only(number(id)?, &Request::Dump)?,
        _ => return Err(format!("`{}` is not known; try `help`", words.join(" ")).into()),
    };
    let Answer::Text(text) = answer else { return Err(format!("an unexpected answer: {answer:?}").into()) };
    Ok(text)
}

/// Changes the members, and compares the data of all voters afterwards.
fn change(client: &mut Client, old: Option<NodeId>, new: Option<(NodeId, Address)>) -> Result<String> {
    let answer = client.ask(&Request::ChangeMembers { old, new: new.clone() })?;
    let Answer::Voters(voters) = answer else { return Err(format!("an unexpected answer: {answer:?}").into()) };
    if let Some((id, address)) = new {
        client.learn(id, address);
    }
    let names: Vec<_> = voters.iter().map(NodeId::to_string).collect();
    Ok(format!("The voters are {}. {}", names.join(", "), compare(client, &voters)))
}
