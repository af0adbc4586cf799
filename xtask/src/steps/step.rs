//! The steps of `cargo xtask test`.

use std::fmt;

use clap::ValueEnum;
use clap::builder::PossibleValue;

use super::{javascript, last_release, rust, semver, swarm, weight};
use crate::cli::{BuildOptions, TestOptions};
use crate::error::Result;
use crate::site;
use crate::tools::Tools;
use crate::workspace::Profile;

/// A check. The steps of a lane run in this order, and `--list` prints their comments.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Step {
    /// Formatting
    Fmt,
    /// Clippy without warnings, native and for wasm
    Clippy,
    /// Native tests and documented examples
    Native,
    /// The libraries for a target without std
    NoStd,
    /// Documentation without warnings
    Doc,
    /// The workspace with the oldest Rust that it promises
    Msrv,
    /// The benchmark's programs for other Raft libraries compile
    Peers,
    /// The crates differ from the last release only as intended
    Semver,
    /// The example projects of the last release run with today's crates
    Projects,
    /// The fuzzer: a few seeds from the commit, and with --slow a new range for 90 seconds
    Swarm,
    // The builds come first, because they use only one core. The first step builds the package.
    /// oxlint, tsc and Prettier on the JavaScript, and the links of the manuals
    Scripts,
    /// The build of the page: as for `serve`, and with --slow as a release
    Page,
    /// `cargo xtask serve` builds once, and its page works
    Serve,
    /// The site in dist/: its four places, its npm package and its element
    Site,
    /// The download size of the page
    Weight,
    /// The packed npm package in Node
    Npm,
    /// The packed npm package with bundlers and other runtimes
    Environments,
    /// The page in real browsers
    Browser,
}

/// The command that runs a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    /// `cargo xtask test`, which CI runs.
    Quick,
    /// `cargo xtask test --slow`.
    Slow,
}

/// Steps that run one after the other.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Lane {
    /// The steps that cargo runs.
    Rust,
    /// The steps that need wasm or Node.
    Web,
}

impl Step {
    pub(super) fn title(self) -> String {
        self.value().get_help().map(ToString::to_string).unwrap_or_default()
    }

    pub(super) fn parts(self) -> &'static [Part] {
        match self {
            Self::Fmt | Self::NoStd | Self::Scripts | Self::Serve => &[Part::Quick],
            Self::Doc
            | Self::Msrv
            | Self::Peers
            | Self::Semver
            | Self::Projects
            | Self::Site
            | Self::Weight
            | Self::Environments => &[Part::Slow],
            Self::Clippy | Self::Native | Self::Swarm | Self::Page | Self::Npm | Self::Browser => {
                &[Part::Quick, Part::Slow]
            }
        }
    }

    pub(super) fn lane(self) -> Lane {
        match self {
            Self::Page
            | Self::Serve
            | Self::Site
            | Self::Weight
            | Self::Npm
            | Self::Scripts
            | Self::Environments
            | Self::Browser => Lane::Web,
            _ => Lane::Rust,
        }
    }

    /// Returns the step whose result this step tests.
    pub(super) fn needs(self) -> Option<Self> {
        matches!(self, Self::Site | Self::Weight | Self::Browser).then_some(Self::Page)
    }

    /// Installs the tools of this step, and runs it.
    pub(super) fn run(self, part: Part, options: &TestOptions, tools: &mut Tools) -> Result<()> {
        let profile = if options.all || part == Part::Slow { Profile::Release } else { Profile::Debug };

        match self {
            Self::Fmt => rust::format(),
            Self::Clippy => rust::lint(part, tools),
            Self::Native => match part {
                Part::Quick if options.after_cargo_test => rust::test_other_packages(),
                Part::Quick => rust::test_published_crates().and(rust::test_other_packages()),
                Part::Slow => rust::slow_tests(),
            },
            Self::NoStd => rust::no_std(tools),
            Self::Doc => rust::documentation(),
            Self::Msrv => rust::oldest(tools),
            Self::Peers => rust::peers(tools),
            Self::Semver => semver::check(tools),
            Self::Projects => last_release::projects(),
            Self::Swarm => swarm::run(part),
            Self::Page => match profile {
                Profile::Debug => site::build_for_tests(tools),
                Profile::Release => site::build_with(tools, &BuildOptions::default()),
            },
            Self::Serve => javascript::serve(tools),
            Self::Site => javascript::built_site(tools),
            Self::Weight => weight::check(tools),
            Self::Npm => javascript::npm(part, profile, tools),
            Self::Scripts => javascript::lint(profile, tools),
            Self::Environments => javascript::environments(tools),
            Self::Browser => javascript::browser(part, profile, tools),
        }
    }

    fn value(self) -> PossibleValue {
        self.to_possible_value().expect("no step is hidden")
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.value().get_name())
    }
}
