//! The commands of the program, and their options.

use std::io::{BufRead, Write};
use std::num::{NonZeroU32, NonZeroU64};
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

use clap::error::ErrorKind;
use clap::{ArgAction, Args, Parser, Subcommand};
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

const SERVERS: &str = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103,4=127.0.0.1:7104";

/// The command line. [`HELP`] explains it.
#[derive(Parser)]
#[command(name = "cluster", disable_help_flag = true, disable_help_subcommand = true, args_override_self = true)]
struct Arguments {
    #[command(subcommand)]
    task: Option<Task>,
    #[command(flatten)]
    options: Options,
    #[arg(long, global = true, action = ArgAction::Help)]
    help: (),
}

#[derive(Subcommand)]
enum Task {
    Help,
    Start,
    Init {
        id: u64,
    },
    Rotate {
        id: u64,
    },
    Serve {
        id: u64,
    },
    Recover {
        id: u64,
    },
    Load {
        megabytes: usize,
        seconds: u64,
    },
    Bench {
        seconds: u64,
    },
    Chaos {
        seconds: u64,
        seed: Option<u64>,
    },
    Shell,
    #[command(flatten)]
    Order(Order),
}

/// A command for running servers. It can also be a line of the shell.
#[derive(Parser)]
#[command(arg_required_else_help = false, disable_help_flag = true, disable_help_subcommand = true)]
pub(crate) enum Order {
    Put {
        #[arg(allow_hyphen_values = true)]
        key: String,
        #[arg(allow_hyphen_values = true)]
        value: String,
    },
    Get {
        #[arg(allow_hyphen_values = true)]
        key: String,
    },
    Incr {
        #[arg(allow_hyphen_values = true)]
        key: String,
        #[arg(allow_negative_numbers = true, default_value_t = 1)]
        by: i64,
    },
    LimitSessions {
        max: NonZeroU32,
    },
    Add {
        id: u64,
        address: String,
    },
    Remove {
        id: u64,
    },
    Replace {
        old: u64,
        new: u64,
        address: String,
    },
    Compare,
    Prioritize {
        id: u64,
        priority: u32,
    },
    Dump {
        id: u64,
    },
}

#[derive(Args)]
pub(crate) struct Options {
    #[arg(long, global = true, default_value = "cluster-data")]
    dir: PathBuf,
    #[arg(long, global = true, default_value = SERVERS, value_parser = addresses)]
    pub(crate) servers: Addresses,
    #[arg(long, global = true, default_value = "1000")]
    pub(crate) snapshot_after: NonZeroU64,
    #[arg(long, global = true, default_value = "0", value_parser = |word: &str| word.parse().map(ClusterId))]
    pub(crate) cluster: ClusterId,
}

impl Options {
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
    let Arguments { task, options, .. } = match Arguments::try_parse() {
        Err(error) if error.kind() == ErrorKind::DisplayHelp => Arguments::parse_from(["cluster"]),
        parsed => parsed.map_err(one_line)?,
    };
    match task.unwrap_or(Task::Help) {
        Task::Help => print!("{HELP}"),
        Task::Start => start(&options)?,
        Task::Init { id } => init(&options, NodeId(id))?,
        Task::Rotate { id } => {
            let identity = options.identity(NodeId(id));
            identity.rotate()?;
            println!("{} has a new key. {}", identity.id(), identity.copies());
        }
        Task::Serve { id } => service::run(&options, NodeId(id))?,
        Task::Recover { id } => println!("{}", raftarium::recover::<Values>(options.folder(NodeId(id)))?),
        Task::Load { megabytes, seconds } => load::load(&options, megabytes, Duration::from_secs(seconds))?,
        Task::Bench { seconds } => load::bench(&options, Duration::from_secs(seconds))?,
        Task::Chaos { seconds, seed } => chaos::run(Duration::from_secs(seconds), seed.unwrap_or(0))?,
        Task::Shell => shell(options.client())?,
        Task::Order(order) => {
            let mut client = options.client();
            println!("{}", say(&mut client, order)?);
            client.close()?;
        }
    }
    Ok(())
}

/// Answers each line of the standard input with one line.
fn shell(mut client: Client) -> Result<()> {
    for line in std::io::stdin().lock().lines() {
        let order = Order::try_parse_from(["shell"].into_iter().chain(line?.split_whitespace()));
        let said = order.map_err(|error| one_line(error).into()).and_then(|order| say(&mut client, order));
        println!("{}", said.unwrap_or_else(|error| format!("error: {error}")));
        std::io::stdout().flush()?;
    }
    client.close()
}

/// Returns the first paragraph of an error, which says what is wrong.
fn one_line(error: clap::Error) -> String {
    let text = error.to_string();
    let lines = text.trim_start_matches("error: ").lines().take_while(|line| !line.is_empty());
    format!("{}; try `cluster help`", Vec::from_iter(lines.map(str::trim)).join(" "))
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
pub(crate) fn say(client: &mut Client, order: Order) -> Result<String> {
    match order {
        Order::Put { key, value } => apply(client, &Command::Put { key, value }),
        Order::Get { key } => Ok(client.get(&key)?.unwrap_or_else(|| "(nothing)".into())),
        Order::Incr { key, by } => apply(client, &Command::Incr { key, by }),
        Order::LimitSessions { max } => apply(client, &Command::LimitSessions(max)),
        Order::Add { id, address } => change(client, None, Some((NodeId(id), address.parse()?))),
        Order::Remove { id } => change(client, Some(NodeId(id)), None),
        Order::Replace { old, new, address } => {
            change(client, Some(NodeId(old)), Some((NodeId(new), address.parse()?)))
        }
        Order::Compare => change(client, None, None),
        Order::Prioritize { id, priority } => ask(client, NodeId(id), &Request::Prioritize(priority)),
        Order::Dump { id } => ask(client, NodeId(id), &Request::Dump),
    }
}

fn apply(client: &mut Client, command: &Command) -> Result<String> {
    match client.command(command)? {
        Response::Done => Ok("ok".into()),
        Response::Total(total) => Ok(total.to_string()),
        Response::Refused(why) => Err(why.into()),
    }
}

/// Sends an operator's request to one server.
fn ask(client: &mut Client, server: NodeId, request: &Request) -> Result<String> {
    let answer = client.ask_only(server, request)?;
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
