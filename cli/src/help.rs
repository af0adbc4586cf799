//! The layout and the colours of the help.

use clap::Command;
use clap::builder::StyledStr;
use clap::builder::styling::{AnsiColor, Style, Styles};

const HEADING: Style = AnsiColor::Green.on_default().bold();
const LITERAL: Style = AnsiColor::Cyan.on_default().bold();
pub(crate) const STYLES: Styles =
    Styles::plain().header(HEADING).usage(HEADING).literal(LITERAL).placeholder(AnsiColor::Cyan.on_default());

const ABOUT: &str = "Raftarium simulates and teaches Raft, and explains outages of real clusters.";

/// The maximum width of the help, in columns.
pub(crate) const WIDTH: usize = 100;

/// The help of a command. `before_help` has the details of its description.
pub(crate) const TEMPLATE: &str = "{about}.\n\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

/// All commands, grouped by their users.
pub(crate) const GROUPS: [(&str, &[&str]); 4] = [
    ("For operators of real clusters", &["explain", "advise", "rehearse", "bench", "join"]),
    ("For developers of Raft", &["check", "fuzz", "replay", "shrink", "when"]),
    ("For teachers and students", &["ask", "run", "scenario", "attack"]),
    ("For everyone", &["completions", "help"]),
];

/// Returns the names of all commands, in the order of the overview.
pub(crate) fn names() -> impl Iterator<Item = &'static str> {
    GROUPS.into_iter().flat_map(|(_, names)| names).copied()
}

/// Returns one line for each command. It fits a screen of 80 columns and 24 lines.
pub(crate) fn overview(program: &Command) -> StyledStr {
    let mut text = format!("{ABOUT}\n{HEADING}Usage:{HEADING:#} {LITERAL}raftarium{LITERAL:#} <COMMAND> [OPTIONS]\n");
    for (users, names) in GROUPS {
        let about = |name| program.find_subcommand(name).and_then(Command::get_about).map(StyledStr::to_string);
        text += &table(users, names.iter().map(|name| (*name, about(name).unwrap_or_default())));
    }
    text += "See `raftarium COMMAND --help`, and the manual: docs/README.md in the source.\n";
    text.into()
}

/// Returns the text of `raftarium --help`.
pub(crate) fn of_program(program: &Command) -> StyledStr {
    let options = [("-h, --help", "Print help"), ("-V, --version", "Print the version")];
    let codes = [
        ("0", "No failure"),
        ("1", "A failure was found"),
        ("2", "The arguments are invalid"),
        ("3", "A file or a link is unreadable, or a file is unwritable"),
        ("4", "`explain`, `advise`, `check` or `ask` can't tell, and says why"),
        ("130", "Ctrl-C came before any failure"),
    ];
    let mut parts = vec![
        overview(program).ansi().to_string(),
        table("Options", options),
        table("Exit codes", codes),
        "The file - is the standard input. Press Ctrl-C to stop early and keep the\n\
         results so far. Press it again to stop at once. NO_COLOR=1 turns colours off.\n"
            .to_owned(),
        manual(),
        examples(&[("Play five servers for ten seconds", "raftarium replay 'seed=42&servers=5'")]),
    ];
    parts.retain(|part| !part.is_empty());
    parts.join("\n").into()
}

/// Returns the sentence with the address of the manual. It is empty if this build has no public repository.
fn manual() -> String {
    match env!("CARGO_PKG_REPOSITORY") {
        "" => String::new(),
        repository => format!("The manual is at {repository}/blob/HEAD/docs/README.md\n"),
    }
}

/// Returns the help of the program and of all its commands, each with its name.
pub(crate) fn pages(mut program: Command) -> Vec<(String, StyledStr)> {
    program.build();
    let mut pages = vec![("raftarium".to_owned(), program.render_help())];
    for name in names() {
        let help = program.find_subcommand_mut(name).map(full_help);
        pages.extend(help.map(|help| (format!("raftarium {name}"), help)));
    }
    pages
}

/// Returns the text of `--help`. clap's long layout has more lines, so only commands with more to say use it.
fn full_help(command: &mut Command) -> StyledStr {
    if command.get_after_long_help().is_some() { command.render_long_help() } else { command.render_help() }
}

/// Returns a section of examples. Each has a purpose and a command line.
pub(crate) fn examples(examples: &[(&str, &str)]) -> String {
    let lines = examples.iter().map(|(purpose, line)| format!("  # {purpose}\n  {LITERAL}{line}{LITERAL:#}\n"));
    heading("Examples") + &lines.collect::<String>()
}

/// Returns a section that explains names. If a row is too long for a narrow screen, all names have separate lines.
pub(crate) fn table<'a>(title: &str, rows: impl IntoIterator<Item = (&'a str, impl AsRef<str>)>) -> String {
    const COLUMN: usize = 13;
    let rows: Vec<_> = rows.into_iter().collect();
    let fits = rows.iter().all(|(name, text)| name.len() <= COLUMN && 2 + COLUMN + 2 + text.as_ref().len() < 80);
    let row = |(name, text): &(&str, _)| {
        let space = if fits { " ".repeat(COLUMN + 2 - name.len()) } else { "\n      ".to_owned() };
        format!("  {LITERAL}{name}{LITERAL:#}{space}{}\n", AsRef::<str>::as_ref(text))
    };
    heading(title) + &rows.iter().map(row).collect::<String>()
}

/// Returns the first line of a section.
pub(crate) fn heading(title: &str) -> String {
    format!("{HEADING}{title}:{HEADING:#}\n")
}
