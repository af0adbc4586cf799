//! The programs that build the page and the npm package, and the program that compares the crates with a release.
//!
//! They come from the package registries, which every machine that builds this repository can reach.

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{node, says_version};
use crate::error::{Error, Result};
use crate::{process, say, workspace};

/// The newest version of Trunk that conda-forge has, which saves a build of eight minutes.
const TRUNK: &str = "0.21.14";

/// A program in the version that this repository needs.
#[derive(Debug)]
pub(super) struct Program {
    /// The file name.
    pub(super) name: &'static str,
    /// The name of the project, and of its folder among the tools.
    project: &'static str,
    version: String,
    registry: Registry,
}

/// The source of a program.
#[derive(Debug)]
enum Registry {
    /// Builds the crate with these options, which takes some minutes.
    Crates { package: &'static str, options: &'static [&'static str], minutes: u8 },
    /// Installs the package.
    Npm { package: &'static str },
}

impl Program {
    /// `wasm-bindgen`, which generates the JavaScript around the wasm. It must have the version of the crate.
    pub(super) fn bindgen() -> Result<Self> {
        Ok(Self {
            name: "wasm-bindgen",
            project: "wasm-bindgen",
            version: workspace::locked_version("wasm-bindgen")?,
            // Without `--locked`, because its lock file names a version of a crate that was yanked. Only its test runner needs
            // the default feature, TLS.
            registry: Registry::Crates {
                package: "wasm-bindgen-cli",
                options: &["--bin", "wasm-bindgen", "--no-default-features"],
                minutes: 3,
            },
        })
    }

    /// Trunk, which builds and serves the page.
    pub(super) fn trunk() -> Self {
        let registry = Registry::Crates { package: "trunk", options: &["--locked"], minutes: 8 };
        Self { name: "trunk", project: "trunk", version: TRUNK.to_owned(), registry }
    }

    /// `wasm-opt`, which reduces the size of the wasm, in the version of Trunk.toml.
    pub(super) fn wasm_opt() -> Result<Self> {
        let pinned = workspace::pinned("Trunk.toml", "wasm_opt")?;
        Ok(Self {
            name: "wasm-opt",
            project: "binaryen",
            version: pinned.trim_start_matches("version_").to_owned(),
            registry: Registry::Npm { package: "binaryen" },
        })
    }

    /// `cargo-semver-checks`. It reads the output of rustdoc, so a newer compiler can need a newer version.
    pub(super) fn semver_checks() -> Self {
        let name = "cargo-semver-checks";
        let registry = Registry::Crates { package: name, options: &["--locked"], minutes: 15 };
        Self { name, project: name, version: "0.51.0".to_owned(), registry }
    }

    /// Returns the name of the program's folder among the tools.
    pub(super) fn folder(&self) -> String {
        format!("{}-{}", self.project, self.version)
    }

    /// Whether PATH has the program in the right version.
    pub(super) fn is_on_path(&self) -> bool {
        let output = process::probe(Command::new(self.name).arg("--version"));
        output.is_some_and(|output| says_version(&output, &self.version))
    }

    /// Returns the folder below `place` that contains the program. It depends on the source.
    pub(super) fn find_in(&self, place: &Path) -> Option<PathBuf> {
        let file = format!("{}{EXE_SUFFIX}", self.name);
        let folders = ["", "bin", "node_modules/.bin"].map(|folder| place.join(folder));
        folders.into_iter().find(|folder| folder.join(&file).is_file())
    }

    /// Installs the finished program from conda-forge into `place`. Without its dependencies, nothing else gets on PATH.
    pub(super) fn install_with_micromamba(&self, place: &Path) -> Result<()> {
        let Self { name, project, version, .. } = self;
        say::note(format_args!("installing {name} {version} from conda-forge, a few seconds"));

        // micromamba wants to create the folder itself.
        fs::remove_dir(place).map_err(Error::file("removing an empty folder"))?;
        let mut micromamba = Command::new("micromamba");
        micromamba.args("create --quiet --yes --no-deps --override-channels --channel conda-forge --prefix".split(' '));
        process::run(micromamba.arg(place).arg(format!("{project}=={version}")))?;

        // It may need libraries that this system lacks.
        process::output(Command::new(place.join("bin").join(name)).arg("--version")).map(drop)
    }

    /// Installs the program from its registry into `place`.
    pub(super) fn install(&self, place: &Path) -> Result<()> {
        let Self { name, version, .. } = self;
        match self.registry {
            Registry::Crates { package, options, minutes } => {
                say::note(format_args!("building {name} {version}, about {minutes} minutes, once"));
                cargo_install(place, &format!("{package}@{version}"), options)
            }
            Registry::Npm { package } => {
                node::check()?;
                say::note(format_args!("installing {name} {version} from npm, a few seconds"));
                let mut npm = Command::new(process::NPM);
                npm.args(["install", "--silent", "--no-audit", "--no-fund", "--prefix"]).arg(place);
                process::run(npm.arg(format!("{package}@{version}")))
            }
        }
    }
}

/// Installs the programs of a crate into `place/bin`.
///
/// The programs run only briefly, so this skips optimizations and takes a third of the time.
fn cargo_install(place: &Path, package: &str, options: &[&str]) -> Result<()> {
    let build = place.join("build");
    let mut cargo = Command::new("cargo");
    cargo
        .args(["install", "--quiet", package])
        .args(options)
        .arg("--root")
        .arg(place)
        // Outside this repository, its cargo settings do not apply.
        .current_dir(place)
        .env("CARGO_TARGET_DIR", &build)
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env_remove("RUSTFLAGS")
        .env_remove("CARGO_ENCODED_RUSTFLAGS");
    process::run(&mut cargo)?;
    fs::remove_dir_all(&build).map_err(Error::file("removing a build folder"))
}
