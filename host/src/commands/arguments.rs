//! The command line of a service. Every service compiles this parser, so it uses `clap` without its macros and its generated help.

use std::time::Duration;

use clap::error::ErrorKind;
use clap::{Arg, ArgAction, ArgGroup, ArgMatches, Command};

use crate::admin::own::{Own, Usage};
use crate::error::Result;

const HELP: &str = "\
A replicated service. Create a cluster of three servers:

    PROGRAM key FOLDER ID ADDRESS [INFO]     create the key of a server, and print its line for the list of servers
    PROGRAM create FOLDER SERVERS            create the files of a server. SERVERS is a file with the lines of all of them
    PROGRAM serve FOLDER                     run a server. Ctrl-C or SIGTERM hands over its leadership, and ends it

ADDRESS is for the other servers, like 10.0.0.1:7101. INFO is a text that the service uses, often its address for clients.

Options of `serve`:

    --listen ADDRESS          listen at another address than the one that the others know
    --record DIRECTORY        keep the last inputs of the server, for `raftarium replay`
    --record-hidden DIRECTORY the same without the commands of users
    --autopilot SECONDS       while it leads, replace a voter that is silent for this time by a spare
    --spare                   be such a spare, after `add --learner`

With the folder of any server that runs:

    PROGRAM status FOLDER                    show the cluster as this server sees it; also with --json or --servers
    PROGRAM compare FOLDER                   check that all voters have the same data
    PROGRAM handover FOLDER [ID]             let another server lead
    PROGRAM backup FOLDER FILE               save the data
    PROGRAM remove FOLDER ID                 remove a server, whether it runs or not
    PROGRAM add FOLDER SERVER                add a server. SERVER is a file with its line. With --learner, it gets no vote
    PROGRAM replace FOLDER ID SERVER         replace a server by a new one

With the folder of the server itself:

    PROGRAM metrics FOLDER                   print its metrics for Prometheus. `status --prometheus` prints the older ones
    PROGRAM snapshot FOLDER                  take a snapshot, and shorten the log
    PROGRAM rebuild FOLDER                   replace its wrong data by that of a healthy leader

Before `add` and `replace`, run the new server:

    PROGRAM status FOLDER --servers > SERVERS
    PROGRAM key NEW-FOLDER ID ADDRESS [INFO] > SERVER
    PROGRAM join NEW-FOLDER SERVERS
    PROGRAM serve NEW-FOLDER

After a disaster:

    PROGRAM restore FOLDER SERVERS FILE      like `create`, with the data of a backup
    PROGRAM recover FOLDER                   go on with one server, if the majority is lost for good
    PROGRAM skip FOLDER ENTRY                refuse a command at which all servers fail. Run it for each of them
";

/// The flags of `status`, which exclude each other.
const FORMATS: [&str; 3] = ["json", "prometheus", "servers"];

/// Returns the help, with the flags and commands of the service.
pub(super) fn help(program: &str, own: &Own) -> String {
    HELP.replace("PROGRAM", program) + &own.help(program)
}

/// Returns the name of the command, with its arguments. `None` if the words ask for the help.
pub(super) fn parse(program: &str, own: &Own, words: &[&str]) -> Result<Option<(String, ArgMatches)>> {
    // A service may give its flag fewer than two hyphens, as in `-http`, which `clap` would take for four short flags.
    let with_hyphens = |word: &&str| match own.flag(word) {
        Some(flag) if words[0] == "serve" => format!("--{}", long(flag)),
        _ => (*word).to_owned(),
    };

    match commands(own).bin_name(program).try_get_matches_from(words.iter().map(with_hyphens)) {
        Ok(mut matches) => Ok(matches.remove_subcommand().filter(|(name, _)| name != "help")),
        Err(error) if error.kind() == ErrorKind::DisplayHelp => Ok(None),
        // Rust adds its own "Error: " when `main` returns the error.
        Err(error) => Err(error.to_string().trim_start_matches("error: ").trim_end().into()),
    }
}

fn commands(own: &Own) -> Command {
    let required = |name| Arg::new(name).required(true);
    let command = |name| Command::new(name).arg(required("FOLDER"));
    let id = || required("ID").value_parser(server_number);
    let help = Arg::new("help").short('h').long("help").action(ArgAction::Help).global(true);

    let root = Command::new("service").no_binary_name(true).args_override_self(true);
    root.disable_help_flag(true).disable_help_subcommand(true).arg(help).subcommands([
        Command::new("help"),
        command("key").args([id(), required("ADDRESS"), Arg::new("INFO").allow_hyphen_values(true)]),
        command("create").arg(required("SERVERS")),
        command("join").arg(required("SERVERS")),
        command("serve").args(serve_flags(own)),
        command("status").args(FORMATS.map(switch)).group(ArgGroup::new("format").args(FORMATS)),
        command("compare"),
        command("handover").arg(id().required(false)),
        command("backup").arg(required("FILE")),
        command("remove").arg(id()),
        command("add").args([required("SERVER"), switch("learner")]),
        command("replace").args([id(), required("SERVER")]),
        command("metrics"),
        command("snapshot"),
        command("rebuild"),
        command("restore").args([required("SERVERS"), required("FILE")]),
        command("recover"),
        command("skip").arg(required("ENTRY").value_parser(clap::value_parser!(u64))),
    ])
}

/// Returns the flags of `serve`. A flag of the service replaces the library's flag with the same name.
fn serve_flags(own: &Own) -> Vec<Arg> {
    let library = [
        option("listen", "ADDRESS"),
        option("record", "DIRECTORY"),
        option("record-hidden", "DIRECTORY"),
        option("autopilot", "SECONDS").value_parser(seconds),
        switch("spare"),
    ];

    let mut flags: Vec<Arg> = vec![];
    for flag in own.flags.iter().map(own_flag).chain(library) {
        if flag.get_long() != Some("help") && flags.iter().all(|earlier| earlier.get_long() != flag.get_long()) {
            flags.push(flag);
        }
    }
    flags
}

/// Returns a flag of the service. Its ID is its whole usage, so that it differs from the IDs of the library.
fn own_flag(flag: &Usage) -> Arg {
    // `clap` needs names that live forever. A process parses its command line only once.
    let forever = |text: &str| -> &'static str { text.to_owned().leak() };

    let arg = Arg::new(forever(&flag.words)).long(forever(long(flag)));
    match flag.words.split_whitespace().nth(1) {
        Some(value) if !flag.takes(0) => arg.value_name(forever(value)).allow_hyphen_values(true),
        _ => arg.action(ArgAction::SetTrue),
    }
}

fn long(flag: &Usage) -> &str {
    flag.name().trim_start_matches('-')
}

fn option(name: &'static str, value: &'static str) -> Arg {
    Arg::new(name).long(name).value_name(value)
}

fn switch(name: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue)
}

fn seconds(word: &str) -> Result<Duration> {
    let seconds = word.parse().ok().filter(|seconds| *seconds > 0);
    Ok(Duration::from_secs(seconds.ok_or("it is not a number of seconds from 1 on")?))
}

fn server_number(word: &str) -> Result<u64> {
    Ok(word.strip_prefix('S').unwrap_or(word).parse().map_err(|_| "it is not the number of a server")?)
}
