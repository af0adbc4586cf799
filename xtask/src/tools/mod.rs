//! Finds or installs the tools that the commands need.
//!
//! A tool on PATH is used if it has the right version. Other tools are installed into one folder per user, which
//! survives `cargo clean`. Only rustup writes to another place, when it adds a target. Users install the packages of
//! their system themselves, such as Node and a browser.

mod browser;
mod folder;
mod node;
mod oldest_rust;
mod program;
mod rust_target;

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::error::{Error, Result};
use crate::workspace::Profile;
use crate::{process, say};
use folder::Folder;
use program::Program;

pub(crate) use browser::BROWSER_REMEDY;
pub(crate) use rust_target::{BARE, WASM};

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

    /// Provides the tools that Trunk needs to build the page.
    pub(crate) fn need_site_tools(&mut self, profile: Profile) -> Result<()> {
        self.need_wasm_tools(profile)?;

        // Building Trunk takes longer than building the page, so a machine with micromamba first tries the finished program.
        let trunk = Program::trunk();
        if self.folder.installed(&trunk.folder()).is_none()
            && !trunk.is_on_path()
            && process::find("micromamba").is_some()
            && let Err(reason) = self.folder.install(&trunk.folder(), |place| trunk.install_with_micromamba(place))
        {
            say::note(format_args!("{reason} Building Trunk instead."));
        }
        self.need(&trunk)?;
        self.folder.write_env(&self.path)
    }

    /// Provides the standard library for wasm and `wasm-bindgen`, and `wasm-opt` for a release.
    pub(crate) fn need_wasm_tools(&mut self, profile: Profile) -> Result<()> {
        self.need_rust_target(WASM)?;
        self.need(&Program::bindgen()?)?;

        // Once it is installed, `env.sh` keeps offering it.
        let wasm_opt = Program::wasm_opt()?;
        if profile == Profile::Release || self.folder.installed(&wasm_opt.folder()).is_some() {
            self.need(&wasm_opt)?;
        }
        Ok(())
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
        self.need(&program)?;
        Ok(self.command(program.name))
    }

    /// Whether this machine has libclang.
    pub(crate) fn has_libclang(&self) -> bool {
        env::var_os("LIBCLANG_PATH").is_some() || Path::new("/usr/share/doc/libclang-dev").is_dir()
    }

    /// Returns a command that runs `program` with these tools on its PATH, for builds that target wasm.
    pub(crate) fn wasm_command(&self, program: &str) -> Result<Command> {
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
        // Only for wasm: Trunk also runs native programs, which should not be compiled again.
        command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", self.without_our_paths());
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

    /// Returns flags that keep the folders of this machine out of the output. Panics name their source files. Cargo
    /// splits the flags at spaces, so folders with spaces stay in.
    ///
    /// Our own sources have relative paths. A flag for them would keep clones from sharing built libraries.
    fn without_our_paths(&self) -> String {
        let home = env::var_os("CARGO_HOME").map(PathBuf::from).or_else(|| Some(env::home_dir()?.join(".cargo")));
        let folders = [(home.as_deref(), "cargo"), (Some(self.folder.path()), "tools")];
        let flag = |(folder, name): (Option<&Path>, &str)| {
            let folder = folder?.to_str().filter(|folder| !folder.contains(' '))?;
            Some(format!("--remap-path-prefix={folder}=/{name}"))
        };
        folders.into_iter().filter_map(flag).collect::<Vec<_>>().join(" ")
    }

    /// Finds `program` or installs it, and puts its folder on the PATH of later commands.
    fn need(&mut self, program: &Program) -> Result<()> {
        let name = program.folder();
        let place = match self.folder.installed(&name) {
            Some(place) => place,
            None if program.is_on_path() => return Ok(()),
            None => self.folder.install(&name, |place| program.install(place))?,
        };
        let folder = program.find_in(&place).ok_or_else(|| Error::Missing {
            what: format!("{} has no {}", place.display(), program.name),
            remedy: "Remove this folder, and try again.".to_owned(),
        })?;
        if !self.path.contains(&folder) {
            self.path.push(folder);
        }
        Ok(())
    }
}

/// Whether `output` contains the version as a whole word.
fn says_version(output: &str, version: &str) -> bool {
    output.split_whitespace().any(|word| word == version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_complete_version_matches() {
        for (output, version, expected) in [
            ("trunk 0.21.14\n", "0.21.14", true),
            ("trunk 0.21.14\n", "0.21.1", false),
            ("wasm-bindgen 0.2.130 (abc)", "0.2.130", true),
            ("wasm-opt version 132 (version_132)", "132", true),
            ("wasm-opt version 1321", "132", false),
            ("", "132", false),
        ] {
            assert_eq!(says_version(output, version), expected, "{output} {version}");
        }
    }
}
