//! Finds or installs the tools that the commands need.
//!
//! A tool on PATH is used if its version fits. Other tools are installed into one folder per user, which
//! survives `cargo clean`. Only rustup writes to another place, when it adds a target. Users install the packages of
//! their system themselves, such as Node and a browser.

mod browser;
mod folder;
mod node;
mod oldest_rust;
mod program;
mod rust_target;
mod together;
mod version;

use std::env;
use std::path::{self, Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};
use crate::workspace::Profile;
use crate::{process, say, workspace};
use folder::Folder;
use program::Program;

pub(crate) use browser::BROWSER_REMEDY;
pub(crate) use rust_target::{BARE, WASM};
pub(crate) use together::Job;

/// The tools that were requested so far, and their locations.
#[derive(Debug, Clone)]
pub(crate) struct Tools {
    folder: Folder,
    /// The folders to put in front of PATH for every program that runs with these tools.
    path: Vec<PathBuf>,
    omits_public_address: bool,
}

impl Tools {
    /// Opens the tools' folder, and installs nothing yet.
    pub(crate) fn open() -> Result<Self> {
        Ok(Self { folder: Folder::open()?, path: Vec::new(), omits_public_address: false })
    }

    /// Makes builds leave the public address out, because tests follow links and must stay on this machine.
    pub(crate) fn without_public_address(self) -> Self {
        Self { omits_public_address: true, ..self }
    }

    pub(crate) fn omits_public_address(&self) -> bool {
        self.omits_public_address
    }

    /// Provides Trunk, and the tools that it needs to build the page.
    pub(crate) fn need_site_tools(&mut self, profile: Profile) -> Result<()> {
        self.need_site_tools_beside(profile, None)
    }

    /// Like [`Self::need_site_tools`]. If a tool is missing, the `other` job runs during its installation.
    pub(crate) fn need_site_tools_beside(&mut self, profile: Profile, other: Option<Job<'_>>) -> Result<()> {
        self.need_rust_target(WASM)?;
        let mut programs = self.wasm_programs(profile)?;
        programs.push(self.choose_trunk()?);

        self.need(&programs, other)?;
        self.folder.write_env(&self.path)
    }

    /// Provides the standard library for wasm and `wasm-bindgen`, and `wasm-opt` for a release.
    pub(crate) fn need_wasm_tools(&mut self, profile: Profile) -> Result<()> {
        self.need_rust_target(WASM)?;
        self.need(&self.wasm_programs(profile)?, None)
    }

    fn wasm_programs(&self, profile: Profile) -> Result<Vec<Program>> {
        let mut programs = vec![Program::bindgen()?];

        // Once it is installed, `env.sh` keeps offering it.
        let wasm_opt = Program::wasm_opt()?;
        if profile == Profile::Release || self.folder.installed(&wasm_opt.folder()).is_some() {
            programs.push(wasm_opt);
        }
        Ok(programs)
    }

    /// Returns the Trunk that is ready soonest. Building Trunk takes longer than building the site, so a prebuilt program comes
    /// first, even if it is older.
    fn choose_trunk(&self) -> Result<Program> {
        let (latest, prebuilt) = (Program::latest_trunk()?, Program::prebuilt_trunk()?);
        if !self.is_missing(&latest) {
            return Ok(latest);
        }
        if !self.is_missing(&prebuilt) {
            return Ok(prebuilt);
        }

        if process::find("micromamba").is_some() {
            match together::run(vec![self.installation(&prebuilt)]) {
                Ok(()) => return Ok(prebuilt),
                Err(reason) => say::note(reason),
            }
        }

        say::note(format_args!(
            "PATH has no Trunk in version {}, so xtask builds it. A prebuilt Trunk from a package manager saves these {} minutes",
            latest.fits,
            latest.minutes()
        ));
        Ok(latest)
    }

    /// Provides the standard library for `target`.
    pub(crate) fn need_rust_target(&self, target: &str) -> Result<()> {
        rust_target::find_or_install(target)
    }

    /// Checks that Node and npm are installed. Users install them themselves.
    pub(crate) fn need_node(&self) -> Result<()> {
        node::check()
    }

    /// Returns the path of the browser for the tests, or `None` if this machine has none.
    pub(crate) fn browser(&self) -> Result<Option<PathBuf>> {
        browser::find()
    }

    /// Returns the path of the browser, for work that can't be skipped.
    pub(crate) fn need_browser(&self) -> Result<PathBuf> {
        let what = "There is no browser on this machine".to_owned();
        self.browser()?.ok_or_else(|| Error::Missing { what, remedy: BROWSER_REMEDY.to_owned() })
    }

    /// Provides the oldest Rust that the manifests promise, and returns its cargo. `None` if this machine can't get it.
    pub(crate) fn oldest_cargo(&self, version: &str) -> Option<Command> {
        oldest_rust::find_or_install(&self.folder, version)
    }

    /// Provides `cargo-semver-checks`, and returns a command that runs it.
    pub(crate) fn semver_checks(&mut self) -> Result<Command> {
        let program = Program::semver_checks();
        let name = program.name;
        self.need(&[program], None)?;
        Ok(self.command(name))
    }

    /// Whether this machine has libclang.
    pub(crate) fn has_libclang(&self) -> bool {
        env::var_os("LIBCLANG_PATH").is_some() || Path::new("/usr/share/doc/libclang-dev").is_dir()
    }

    /// Returns a command that runs `program` with these tools on its PATH, for builds that target wasm.
    pub(crate) fn wasm_command(&self, program: &str, profile: Profile) -> Result<Command> {
        let inherited = env::var_os("PATH").unwrap_or_default();
        let folders = self.path.iter().cloned().chain(env::split_paths(&inherited));
        let path = env::join_paths(folders)
            .map_err(|_| Error::Repository("a folder for PATH has a character that PATH cannot contain".to_owned()))?;
        let mut command = self.command(program);
        command.env("PATH", path);
        // Each value but the empty one turns colours off, and Trunk 0.21 accepts only `true` and `false`.
        match env::var_os("NO_COLOR") {
            Some(value) if !value.is_empty() => command.env("NO_COLOR", "true"),
            _ => command.env_remove("NO_COLOR"),
        };
        if self.omits_public_address {
            command.env("RAFTARIUM_ADDRESS", "");
        }
        // A development build has no flags, so that it shares its results with plain `trunk serve`. The flags of a release
        // are only for wasm, because Trunk also runs native programs, which should not be compiled again.
        if profile == Profile::Release {
            command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", without_our_paths());
        }
        Ok(command)
    }

    /// Returns a command that runs `program`, from these tools if they have it.
    fn command(&self, program: &str) -> Command {
        // Search here, because `Command` searches the PATH of this process, not the one of the child.
        let found = self
            .path
            .iter()
            .map(|folder| folder.join(program).with_extension(env::consts::EXE_EXTENSION))
            .find(|file| file.is_file());
        Command::new(found.unwrap_or_else(|| program.into()))
    }

    /// Installs the missing `programs` at the same time, and runs the `other` job meanwhile. Then puts all programs on the
    /// PATH of later commands.
    fn need(&mut self, programs: &[Program], other: Option<Job<'_>>) -> Result<()> {
        let missing = Vec::from_iter(programs.iter().filter(|program| self.is_missing(program)));
        if !missing.is_empty() {
            together::run(missing.into_iter().map(|program| self.installation(program)).chain(other).collect())?;
        }

        for program in programs {
            // A program that the folder lacks is already on PATH.
            let Some(place) = self.folder.installed(&program.folder()) else { continue };
            let folder = program.find_in(&place).ok_or_else(|| Error::Missing {
                what: format!("{} has no {}", place.display(), program.name),
                remedy: "Remove this folder, and try again.".to_owned(),
            })?;
            if !self.path.contains(&folder) {
                self.path.push(folder);
            }
        }
        Ok(())
    }

    fn is_missing(&self, program: &Program) -> bool {
        self.folder.installed(&program.folder()).is_none() && !program.is_on_path()
    }

    fn installation<'a>(&'a self, program: &'a Program) -> Job<'a> {
        let work = Box::new(|| self.folder.install(&program.folder(), |place| program.install(place)).map(drop));
        Job { name: program.to_string(), minutes: program.minutes(), advice: "", work }
    }
}

/// Returns flags that keep the folders of this machine out of a release. Panics name their source files, and libraries and
/// generated code have absolute paths. Cargo splits the flags at spaces, so folders with spaces stay in.
fn without_our_paths() -> String {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
    let folders = [(home, "cargo"), (path::absolute(workspace::build_folder()).ok(), "target")];
    let flag = |(folder, name): (Option<PathBuf>, &str)| {
        let folder = folder?.into_os_string().into_string().ok().filter(|folder| !folder.contains(' '))?;
        Some(format!("--remap-path-prefix={folder}=/{name}"))
    };
    folders.into_iter().filter_map(flag).collect::<Vec<_>>().join(" ")
}
