//! The commands that every program of a service gets.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::str::FromStr;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use std::{env, fmt, io, process, thread};

use tracing_subscriber::filter::LevelFilter;

use crate::admin::requests::{Access, AdminRequest, Answer};
use crate::admin::setup::{create, join, key, recover_with, restore_with, skip};
use crate::error::Result;
use crate::machine::StateMachine;
use crate::options::{Options, UntypedOptions};
use crate::peer::{Peer, Servers};
use crate::raft::Raft;
use crate::raft::handle::Handle;
use crate::storage::{CONFLICT, backup, skips};
use crate::sys::files;
use crate::sys::{self, system};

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

/// Runs the command that the arguments of this process name. For `serve`, it returns the running server, and the service can begin
/// its work. For all other commands, it returns `None`, and the program should end.
///
/// The process logs to its standard error output, from the level in `RUST_LOG` on (`info`), unless it already has a `tracing`
/// subscriber. If the server fails, for example because the disk is full, the process ends with the status 1. SIGTERM and Ctrl-C
/// end it with a handover.
///
/// # Errors
///
/// If the command is unknown or fails.
pub fn start<M: StateMachine>() -> Result<Option<Raft<M>>> {
    start_with(Options::default())
}

/// Does the same as [`start`], with other options for `serve`.
///
/// # Errors
///
/// If the command is unknown or fails.
pub fn start_with<M: StateMachine>(options: Options<M>) -> Result<Option<Raft<M>>> {
    run(options).map_err(|error| Plain(error.to_string()).into())
}

/// An error that `main` can return: Rust prints its `Debug` form, which would have quotes around a text.
#[derive(thiserror::Error)]
#[error("{0}")]
struct Plain(String);

impl fmt::Debug for Plain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

fn run<M: StateMachine>(options: Options<M>) -> Result<Option<Raft<M>>> {
    let words: Vec<String> = env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    if let ["serve", words @ ..] = &words[..]
        && words != ["--help"]
    {
        let (folder, options) = serve_options(options, words)?;
        return serve(options.untyped, Path::new(folder)).map(Raft::new).map(Some);
    }
    let program = env::args().next().map(PathBuf::from);
    let program = program.as_deref().and_then(Path::file_name).map_or("PROGRAM".into(), |name| name.to_string_lossy());
    let text = carry_out(&options.untyped, &program, &words, &|step| _ = writeln!(io::stderr(), "{step}"))?;
    io::stdout().write_all(text.as_bytes())?;
    Ok(None)
}

/// Carries out any command except `serve`, and returns its output. `tell` gets the steps of a long one.
pub(crate) fn carry_out(
    options: &UntypedOptions,
    program: &str,
    words: &[&str],
    tell: &dyn Fn(&str),
) -> Result<String> {
    if let Some(output) = options.own.run(program, words) {
        return output;
    }
    let secure = options.security();
    let access = |folder: &str| Access::new(Path::new(folder), &secure);
    let text = |folder, order| {
        access(folder)?.give(&order, tell, |answer| match answer {
            Answer::Text(text) => Ok(Some(text)),
            _ => Err("the server has sent no text".into()),
        })
    };
    let change = |folder, old, new| text(folder, AdminRequest::Change(old, new)).map(|text| text + "\n");
    let status = |folder| access(folder)?.status(None);
    let nothing = |()| String::new();
    Ok(match words[..] {
        [] | ["help" | "--help" | "-h"] | ["serve", "--help"] => {
            HELP.replace("PROGRAM", program) + &options.own.help(program)
        }
        ["key", folder, id, address] => key(folder, number(id)?, address.parse()?, "")? + "\n",
        ["key", folder, id, address, info] => key(folder, number(id)?, address.parse()?, info)? + "\n",
        ["create", folder, servers] => create(folder, &read(servers)?).map(nothing)?,
        ["join", folder, servers] => join(folder, &read(servers)?).map(nothing)?,
        ["restore", folder, servers, backup] => {
            let bytes = system().read(Path::new(backup)).map_err(|error| format!("{backup}: {error}"))?;
            backup::read(&bytes).map_err(|why| format!("{backup}: {why}"))?;
            restore_with(options.service, Path::new(folder), &read(servers)?, &bytes).map(nothing)?
        }
        ["recover", folder] => recover_with(options.service, Path::new(folder), &secure)? + "\n",
        ["skip", folder, entry] => skip(
            folder,
            entry.parse().map_err(|_| format!("`{}` is not the number of an entry", entry.escape_debug()))?,
        )
        .map(|()| "Start this server again. Its `status` shows whether it waits for others.\n".into())?,
        ["status", folder] => status(folder)?.to_string(),
        ["status", folder, "--json"] => serde_json::to_string(&status(folder)?)? + "\n",
        ["status", folder, "--prometheus"] => status(folder)?.prometheus(),
        ["status", folder, "--servers"] => text(folder, AdminRequest::Servers)?,
        ["add", folder, server] => change(folder, None, Some(line(server)?))?,
        ["add", folder, server, "--learner"]
        | ["add", folder, "--learner", server]
        | ["add", "--learner", folder, server] => {
            let (id, peer) = line(server)?;
            text(folder, AdminRequest::AddLearner(id, peer))?
        }
        ["compare", folder] => text(folder, AdminRequest::Compare)?,
        ["handover", folder] => text(folder, AdminRequest::HandOver(None))?,
        ["handover", folder, id] => text(folder, AdminRequest::HandOver(Some(number(id)?)))?,
        ["metrics", folder] => text(folder, AdminRequest::Metrics)?,
        ["snapshot", folder] => text(folder, AdminRequest::Snapshot)?,
        ["rebuild", folder] => text(folder, AdminRequest::Rebuild)?,
        ["remove", folder, id] => change(folder, Some(number(id)?), None)?,
        ["replace", folder, id, server] => change(folder, Some(number(id)?), Some(line(server)?))?,
        ["backup", folder, file] => {
            if !backup::may_replace(Path::new(file)) {
                return Err(format!("{file}: exists, and is no backup. Choose another name").into());
            }
            // If this server doesn't run, another one would answer.
            if skips::entry_in(&Path::new(folder).join(CONFLICT))?.is_some() {
                return Err(backup::in_conflict().into());
            }
            let mut bytes = vec![];
            access(folder)?.give(&AdminRequest::Backup, tell, |answer| match answer {
                Answer::Part(part) => {
                    bytes.extend(&part);
                    Ok(part.is_empty().then_some(()))
                }
                _ => Err("the server has sent no backup".into()),
            })?;
            backup::read(&bytes).map_err(|why| format!("the backup has not arrived whole: {why}"))?;
            files::save(Path::new(file), &bytes).map_err(|error| format!("{file}: {error}"))?;
            if system().read(Path::new(file))? != bytes {
                return Err(format!("{file}: the disk returns other bytes than were written").into());
            }
            format!("{file} has {} bytes\n", bytes.len())
        }
        _ => return Err(unknown(program, words).into()),
    })
}

/// Returns the error for an unknown command, or for a known one with wrong arguments.
fn unknown(program: &str, words: &[&str]) -> String {
    let start = format!("PROGRAM {} ", words.first().copied().unwrap_or_default());
    let usage = HELP.lines().find_map(|line| line.trim_start().strip_prefix(&start)?.split("  ").next());
    let next = usage.map_or_else(|| "help".to_owned(), |usage| format!("{} {usage}", words[0]));
    format!("`{}` is not a command; try `{program} {next}`", words.join(" ").escape_debug())
}

/// Returns the folder of the server, and the options with those of the command line.
fn serve_options<'a, M: StateMachine>(mut options: Options<M>, words: &[&'a str]) -> Result<(&'a str, Options<M>)> {
    let (mut folder, mut words) = (None, words.iter().copied());
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or_else(|| format!("{word} needs a value"));
        if let Some(flag) = options.untyped.own.flag(word) {
            let value = if flag.takes(0) { "" } else { value()? };
            options.untyped.own.given.insert(word.into(), value.into());
            continue;
        }
        options = match word {
            "--autopilot" => options.autopilot(seconds(value()?)?),
            "--spare" => options.spare(),
            "--listen" => options.listen(value()?.parse()?),
            "--record" => options.record(value()?),
            "--record-hidden" => options.record_hidden(value()?),
            _ if word.starts_with('-') || folder.is_some() => {
                return Err(format!("`{}` is no option of `serve`", word.escape_debug()).into());
            }
            _ => {
                folder = Some(word);
                options
            }
        };
    }
    Ok((folder.ok_or("`serve` needs the folder of a server")?, options))
}

fn serve(options: UntypedOptions, folder: &Path) -> Result<Handle> {
    let level = env::var("RUST_LOG").ok().and_then(|level| LevelFilter::from_str(&level).ok());
    // An error means that the program has its own subscriber.
    let _ = tracing_subscriber::fmt()
        .with_writer(io::stderr)
        .with_max_level(level.unwrap_or(LevelFilter::INFO))
        .with_target(false)
        // It would panic if it can't write.
        .log_internal_errors(false)
        .try_init();
    let running = Arc::new(OnceLock::<Handle>::new());
    let stopping = Arc::clone(&running);
    // A signal can arrive while the server starts.
    let stop = move || process::exit(stopping.get().map_or(0, |raft| i32::from(raft.stop().wait().is_err())));
    // An error means that the program handles its signals itself.
    if ignores_interrupts() || ctrlc::set_handler(stop.clone()).is_ok() {
        on_sigterm(stop)?;
    }
    let raft = options.open(folder)?;
    let failing = raft.weak();
    let _ = running.set(raft.weak());
    thread::Builder::new().spawn(move || {
        if let Err(error) = failing.ended() {
            let _ = writeln!(io::stderr(), "{error}");
            process::exit(1);
        }
    })?;
    Ok(raft)
}

/// Whether the process has inherited that it ignores SIGINT, as the background jobs of a script do. Only Linux tells.
fn ignores_interrupts() -> bool {
    const SIGINT_BIT: u64 = 1 << 1;
    let status = sys::read_text(Path::new("/proc/self/status")).unwrap_or_default();
    let ignored = status.lines().find_map(|line| u64::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok());
    ignored.is_some_and(|signals| signals & SIGINT_BIT != 0)
}

#[cfg(unix)]
fn on_sigterm(stop: impl Fn() + Send + 'static) -> io::Result<()> {
    let mut signals = signal_hook::iterator::Signals::new([signal_hook::consts::SIGTERM])?;
    thread::Builder::new().spawn(move || signals.forever().for_each(|_| stop())).map(drop)
}

#[cfg(not(unix))]
fn on_sigterm(_: impl Fn()) -> io::Result<()> {
    Ok(())
}

fn seconds(word: &str) -> Result<Duration> {
    let seconds = word.parse().ok().filter(|seconds| *seconds > 0);
    Ok(Duration::from_secs(
        seconds.ok_or_else(|| format!("`{}` is not a number of seconds from 1 on", word.escape_debug()))?,
    ))
}

fn number(word: &str) -> Result<u64> {
    let digits = word.strip_prefix('S').unwrap_or(word);
    Ok(digits.parse().map_err(|_| format!("`{}` is not the number of a server", word.escape_debug()))?)
}

/// Reads a file, or the standard input for `-`.
fn read(path: &str) -> Result<String> {
    let text = if path == "-" { io::read_to_string(io::stdin()) } else { sys::read_text(Path::new(path)) };
    Ok(text.map_err(|error| format!("{path}: {error}"))?)
}

/// Reads a file with the line of a server.
fn line(path: &str) -> Result<(u64, Peer)> {
    let servers: Servers = read(path)?.parse().map_err(|error| format!("{path}: {error}"))?;
    match <[_; 1]>::try_from(servers.peers) {
        Ok([(id, peer)]) => Ok((id.0, peer)),
        Err(peers) => Err(format!("{path}: has {} servers, but must have one", peers.len()).into()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_with_wrong_arguments_gets_its_usage() {
        assert_eq!(unknown("locks", &["skip", "data"]), "`skip data` is not a command; try `locks skip FOLDER ENTRY`");
        assert_eq!(unknown("locks", &["skup"]), "`skup` is not a command; try `locks help`");
    }

    #[test]
    fn a_program_adds_flags_and_commands() {
        let options = || {
            let options = Options::<crate::machine::tests::Pairs>::default().flag("--http ADDRESS", "serve HTTP");
            options.flag("--quiet", "say less").command("greet NAME [TIMES]", "say hello", |words| Ok(words.join("+")))
        };
        let run = |words: &[&str]| {
            carry_out(&options().untyped, "x", words, &|_| ()).unwrap_or_else(|error| error.to_string())
        };
        assert_eq!([run(&["greet", "a"]), run(&["greet", "a", "2"])], ["a", "a+2"]);
        assert_eq!(run(&["greet"]), "`greet` is not a command; try `x greet NAME [TIMES]`");
        assert!(run(&["help"]).contains("x serve FOLDER --http ADDRESS      serve HTTP\n"), "{}", run(&["help"]));
        let (folder, read) = serve_options(options(), &["--quiet", "data", "--http", ":80"]).expect("known flags");
        assert_eq!(
            (folder, &*read.untyped.own.given["--quiet"], &*read.untyped.own.given["--http"]),
            ("data", "", ":80")
        );
        for wrong in [&["data", "--http"][..], &["data", "--htp", ":80"], &["data", "--autopilot", "0"]] {
            assert!(serve_options(options(), wrong).is_err(), "{wrong:?}");
        }
    }
}
