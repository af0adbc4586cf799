//! The programs that build the page and the npm package.
//!
//! A program comes from the release page of its project. Machines that cannot reach the page use conda-forge, if they have
//! micromamba, or else a package registry.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::release_page::Archive;
use super::{node, says_version};
use crate::error::{Error, Result};
use crate::{process, say, workspace};

/// The newest version of Trunk that builds with every supported compiler.
const TRUNK: &str = "0.21.14";
/// The program that installs packages of conda-forge.
pub(super) const MICROMAMBA: &str = "micromamba";

/// A program in the version that this repository needs.
#[derive(Debug)]
pub(super) struct Program {
    /// The file name.
    pub(super) name: &'static str,
    /// The name of the project, and of its folder among the tools.
    project: &'static str,
    version: String,
    /// `None` if the project publishes no program for this machine.
    pub(super) archive: Option<Archive>,
    /// Whether conda-forge has this version.
    pub(super) is_on_conda_forge: bool,
    registry: Registry,
}

/// The last source of a program.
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
        let version = workspace::locked_version("wasm-bindgen")?;
        let url = |platform: &Platform| {
            let triple = platform.bindgen;
            format!("wasm-bindgen/wasm-bindgen/releases/download/{version}/wasm-bindgen-{version}-{triple}.tar.gz")
        };
        Ok(Self {
            name: "wasm-bindgen",
            project: "wasm-bindgen",
            archive: Platform::here().map(|platform| Archive {
                url: url(&platform),
                checksum: ".sha256sum",
                levels: 1,
            }),
            is_on_conda_forge: false,
            // Without `--locked`, because its lock file names a version of a crate that was yanked. Only its test runner needs
            // the default feature, TLS.
            registry: Registry::Crates {
                package: "wasm-bindgen-cli",
                options: &["--bin", "wasm-bindgen", "--no-default-features"],
                minutes: 3,
            },
            version,
        })
    }

    /// Trunk, which builds and serves the page.
    pub(super) fn trunk() -> Self {
        let url = |platform: Platform| format!("trunk-rs/trunk/releases/download/v{TRUNK}/trunk-{}", platform.trunk);
        Self {
            name: "trunk",
            project: "trunk",
            version: TRUNK.to_owned(),
            archive: Platform::here().map(|platform| Archive { url: url(platform), checksum: ".sha256", levels: 0 }),
            is_on_conda_forge: true,
            registry: Registry::Crates { package: "trunk", options: &["--locked"], minutes: 8 },
        }
    }

    /// `wasm-opt`, which reduces the size of the wasm, in the version of Trunk.toml.
    pub(super) fn wasm_opt() -> Result<Self> {
        let pinned = workspace::pinned("Trunk.toml", "wasm_opt")?;
        let url = |platform: Platform| {
            format!("WebAssembly/binaryen/releases/download/{pinned}/binaryen-{pinned}-{}.tar.gz", platform.binaryen)
        };
        Ok(Self {
            name: "wasm-opt",
            project: "binaryen",
            version: pinned.trim_start_matches("version_").to_owned(),
            archive: Platform::here().map(|platform| Archive { url: url(platform), checksum: ".sha256", levels: 1 }),
            is_on_conda_forge: false,
            registry: Registry::Npm { package: "binaryen" },
        })
    }

    /// Returns the name of the program's folder among the tools.
    pub(super) fn folder(&self) -> String {
        format!("{}-{}", self.project, self.version)
    }

    /// Whether `program` runs on this machine and reports the right version.
    pub(super) fn runs_as(&self, program: &Path) -> bool {
        let output = process::probe(Command::new(program).arg("--version"));
        output.is_some_and(|output| says_version(&output, &self.version))
    }

    /// Returns the folder below `place` that contains the program. It depends on the source.
    pub(super) fn find_in(&self, place: &Path) -> Option<PathBuf> {
        let file = format!("{}{EXE_SUFFIX}", self.name);
        let folders = ["", "bin", "node_modules/.bin"].map(|folder| place.join(folder));
        folders.into_iter().find(|folder| folder.join(&file).is_file())
    }

    /// Installs the program from conda-forge into `place`. The libraries of the system must do, so that nothing else gets on PATH.
    pub(super) fn install_from_conda_forge(&self, place: &Path) -> Result<()> {
        let Self { project, version, .. } = self;
        say::note(format_args!("installing {project} {version} from conda-forge, a few seconds"));
        // micromamba wants to create the folder itself.
        fs::remove_dir(place).map_err(Error::file("removing an empty folder"))?;
        let mut micromamba = Command::new(MICROMAMBA);
        micromamba.args("create --quiet --yes --no-deps --override-channels --channel conda-forge --prefix".split(' '));
        process::run(micromamba.arg(place).arg(format!("{project}=={version}")))
    }

    /// Installs the program from its registry into `place`.
    pub(super) fn install_from_registry(&self, place: &Path) -> Result<()> {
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

/// The names that the projects use for a platform in the names of their archives.
struct Platform {
    bindgen: &'static str,
    trunk: &'static str,
    binaryen: &'static str,
}

impl Platform {
    /// Returns the platform of this machine. `None` if a project publishes no program for it.
    fn here() -> Option<Self> {
        let [bindgen, trunk, binaryen] = match (OS, ARCH) {
            ("linux", "x86_64") => ["x86_64-unknown-linux-musl", "x86_64-unknown-linux-gnu.tar.gz", "x86_64-linux"],
            ("linux", "aarch64") => ["aarch64-unknown-linux-gnu", "aarch64-unknown-linux-gnu.tar.gz", "aarch64-linux"],
            ("macos", "x86_64") => ["x86_64-apple-darwin", "x86_64-apple-darwin.tar.gz", "x86_64-macos"],
            ("macos", "aarch64") => ["aarch64-apple-darwin", "aarch64-apple-darwin.tar.gz", "arm64-macos"],
            ("windows", "x86_64") => ["x86_64-pc-windows-msvc", "x86_64-pc-windows-msvc.zip", "x86_64-windows"],
            (_, _) => return None,
        };
        Some(Self { bindgen, trunk, binaryen })
    }
}
