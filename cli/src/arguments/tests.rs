use std::fs;

use super::*;

/// The start of `docs/reference/commands.md`.
const INTRODUCTION: &str = "\
# The program `raftarium`

Install it with `cargo install --locked --path cli`. Arguments after `--` are never options. If you repeat an option, the
last value counts. The options that list servers, such as `--voters`, `--down`, `--zone` and `--address`, add up instead.

This page has the help of each command. `cargo xtask generate` writes it.
";

fn parse_line(line: &str) -> Result<Request, Error> {
    let words = shlex::split(line).expect("all quotes end");
    parse(&words.into_iter().map(OsString::from).collect::<Vec<_>>())
}

fn refusal(line: &str) -> String {
    let Err(error @ Error::Usage(_)) = parse_line(line) else { panic!("{line:?} is refused") };
    error.to_string()
}

#[test]
fn the_definition_is_consistent() {
    program().debug_assert();
}

#[test]
fn the_overview_has_each_command_once() {
    let mut listed: Vec<_> = help::names().collect();
    listed.sort_unstable();
    assert_eq!(listed, program().get_subcommands().map(clap::Command::get_name).collect::<Vec<_>>());
}

#[test]
fn each_help_has_examples_that_parse() {
    for (title, page) in help::pages(program().term_width(80)) {
        let page = page.to_string();
        let (_, examples) = page.split_once("Examples:\n").unwrap_or_else(|| panic!("{title} has no example"));
        let lines: Vec<_> = examples.lines().map(str::trim).filter(|line| !line.starts_with('#')).collect();
        assert!(lines.iter().any(|line| line.contains(&title)), "{title} has no example of its own");
        for line in lines {
            // An example that is too long for the screen has a second line, and fails here.
            let (_, call) = line.split_once("raftarium ").unwrap_or_else(|| panic!("`{line}` is no example"));
            assert!(!line.contains("static/"), "`{line}` needs the repository");
            let call = call.split(['>', ')']).next().unwrap_or_default();
            assert!(matches!(parse_line(call), Ok(Request::Run(_))), "{line}");
        }
    }
}

#[test]
fn generated_manual_is_up_to_date() {
    let mut manual = INTRODUCTION.to_owned();
    for (title, page) in help::pages(program().term_width(help::WIDTH)) {
        let page = page.to_string().lines().map(str::trim_end).collect::<Vec<_>>().join("\n");
        manual += &format!("\n## `{title}`\n\n```text\n{page}\n```\n");
    }
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/reference/commands.md");
    if raftarium_kit::should_update() {
        fs::write(path, &manual).expect("the manual is writable");
    }
    let stored = fs::read_to_string(path).expect("the manual exists");
    assert!(
        stored.replace("\r\n", "\n") == manual,
        "docs/reference/commands.md is out of date. Run `cargo xtask generate`"
    );
}

#[test]
fn invalid_arguments_are_refused_with_a_reason() {
    for (line, reason) in [
        ("dance", "there is no command `dance`; the commands are advise, ask, attack, bench, check, completions, "),
        ("versions", "there is no command `versions`; the commands are advise, "),
        ("fuzz --seeds 9..5", "--seeds is `9..5`, but must be A..B"),
        ("fuzz --seeds 9", "--seeds is `9`, but must be A..B"),
        ("fuzz --seeds", "--seeds needs a value."),
        ("fuzz --shard 0/3", "--shard is `0/3`, but must be I/N with I between 1 and N"),
        ("fuzz --shard 4/3", "--shard is `4/3`, but must be I/N with I between 1 and N"),
        ("fuzz --time 1d", "--time is `1d`, but must be a number with a unit"),
        ("fuzz --time -5s", "--time is `-5s`, but must be a number with a unit"),
        ("fuzz --time 2h", "--time is `2h`, but must be between 0 s and 3600 s"),
        ("fuzz --jobs 0", "--jobs is `0`, but must be a whole number from 1 to 4096"),
        ("fuzz --jobs 18446744073709551615", "--jobs is `18446744073709551615`, but must be a whole number from 1"),
        ("fuzz --profile mad", "--profile is `mad`, but must be calm, lossy"),
        ("fuzz --mistake zzz", "--mistake is `zzz`, but must be all, commit-earlier-terms, vote-"),
        ("fuzz --json=yes", "--json takes no value, but has `yes`."),
        ("run", "`raftarium run` needs a file"),
        ("run a b", "unexpected argument `b`"),
        ("replay a --tries 3", "unexpected argument `--tries`"),
        // The guards of releases rely on this: `--help` hides no error before it.
        ("fuzz --jobs 0 --help", "--jobs is `0`"),
        ("fuzz --zzz --help", "unexpected argument `--zzz`"),
    ] {
        let found = refusal(line);
        assert!(found.starts_with(reason), "{line}: {found}");
    }
}

#[test]
fn mistyped_words_get_a_suggestion() {
    for (line, word) in [
        ("fuz", "fuzz"),
        ("explian a.log", "explain"),
        ("--verison", "--version"),
        ("fuzz --seed 0..9", "--seeds"),
        ("advise --voter 1,2,3", "--voters"),
        ("fuzz --profile choas", "chaos"),
        ("fuzz --mistake vote-before-durabel", "vote-before-durable"),
        ("advise --for ectd", "etcd"),
        ("bench election", "elections"),
        ("completions bsah", "bash"),
    ] {
        let found = refusal(line);
        assert!(found.ends_with(&format!(". Did you mean `{word}`?")), "{line}: {found}");
    }
}

#[test]
fn refusals_show_control_characters() {
    for start in ["", "--", "fuzz ", "fuzz --", "fuzz --json=", "fuzz --jobs ", "fuzz --profile calm", "bench "] {
        let found = refusal(&format!("{start}'\u{1b}[2J\n\u{202e}'"));
        assert!(found.contains("\\u{1b}[2J\\n\\u{202e}"), "{start}: {found:?}");
        assert!(!found.contains(['\u{1b}', '\n', '\u{202e}']), "{start}: {found:?}");
    }
}
