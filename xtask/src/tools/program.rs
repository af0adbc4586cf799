//! The programs that build the page and the npm package, and the program that compares the crates with a release.
//!
//! They come from the package registries, which every machine that builds this repository can reach.

use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fmt, fs};

use super::node;
use super::version::Fits;
use crate::error::{Error, Result};
use crate::{process, workspace};

/// The version of Trunk that xtask builds.
const LATEST_TRUNK: &str = "0.22.1";
/// The newest version of Trunk that conda-forge has.
const PREBUILT_TRUNK: &str = "0.21.14";

/// A program in the version that this repository needs.
#[derive(Debug)]
pub(super) struct Program {
    /// The file name.
    pub(super) name: &'static str,
    /// The name of the project, and of its folder among the tools.
    project: &'static str,
    /// The version that xtask installs.
    version: String,
    /// The versions on PATH that make an installation unnecessary.
    pub(super) fits: Fits,
    registry: Registry,
}

/// The source of a program.
#[derive(Debug)]
enum Registry {
    /// Builds the crate.
    Crates(Recipe),
    /// Installs the package.
    Npm { package: &'static str },
    /// Installs the prebuilt program with micromamba.
    CondaForge,
}

/// The way to build a program from its crate.
#[derive(Debug)]
struct Recipe {
    package: &'static str,
    /// The options of `cargo install`.
    options: &'static [&'static str],
    /// The libraries in which the program spends its time. Optimizing the others would take longer than it ever saves.
    optimized: &'static [&'static str],
    /// The usual duration on two slow cores.
    minutes: u8,
}

impl Program {
    /// A program that must have exactly this version.
    fn exact(name: &'static str, project: &'static str, version: &str, registry: Registry) -> Self {
        Self { name, project, version: version.to_owned(), fits: Fits::Exactly(version.to_owned()), registry }
    }

    /// `wasm-bindgen`, which generates the JavaScript around the wasm. It must have the version of the crate.
    pub(super) fn bindgen() -> Result<Self> {
        let registry = Registry::Crates(Recipe {
            package: "wasm-bindgen-cli",
            // Without `--locked`, because its lock file names a version of a crate that was yanked. Only its test runner
            // needs the default feature, TLS.
            options: &["--bin", "wasm-bindgen", "--no-default-features"],
            // Trunk runs it on all modules after each edit, which would otherwise take five times as long.
            optimized: &["rustc-demangle", "walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
            minutes: 3,
        });
        Ok(Self::exact("wasm-bindgen", "wasm-bindgen", &workspace::locked_version("wasm-bindgen")?, registry))
    }

    /// Trunk, which builds and serves the page, from its sources.
    pub(super) fn latest_trunk() -> Result<Self> {
        // This leaves out the check for updates. Trunk doesn't compile without a library for TLS.
        let options = &["--locked", "--no-default-features", "--features", "rustls"];
        // Trunk hashes the page's module after each edit.
        let optimized = &["seahash"];
        Self::trunk(LATEST_TRUNK, Registry::Crates(Recipe { package: "trunk", options, optimized, minutes: 9 }))
    }

    /// Trunk as a prebuilt program.
    pub(super) fn prebuilt_trunk() -> Result<Self> {
        Self::trunk(PREBUILT_TRUNK, Registry::CondaForge)
    }

    fn trunk(version: &str, registry: Registry) -> Result<Self> {
        let requirement = workspace::pinned("Trunk.toml", "trunk-version")?;
        let fits = Fits::at_least(&requirement).ok_or_else(|| {
            Error::Repository(format!(
                "`trunk-version` in Trunk.toml is {requirement:?}, but must have the form \">=0.21\""
            ))
        })?;
        Ok(Self { name: "trunk", project: "trunk", version: version.to_owned(), fits, registry })
    }

    /// `wasm-opt`, which reduces the size of the wasm, in the version of Trunk.toml.
    pub(super) fn wasm_opt() -> Result<Self> {
        let pinned = workspace::pinned("Trunk.toml", "wasm_opt")?;
        let registry = Registry::Npm { package: "binaryen" };
        Ok(Self::exact("wasm-opt", "binaryen", pinned.trim_start_matches("version_"), registry))
    }

    /// `cargo-semver-checks`. It reads the output of rustdoc, so a newer compiler can need a newer version.
    pub(super) fn semver_checks() -> Self {
        let name = "cargo-semver-checks";
        let recipe = Recipe { package: name, options: &["--locked"], optimized: &[], minutes: 15 };
        Self::exact(name, name, "0.52.0", Registry::Crates(recipe))
    }

    /// Returns the name of the program's folder among the tools.
    pub(super) fn folder(&self) -> String {
        format!("{}-{}", self.project, self.version)
    }

    /// Whether PATH has the program in a version that fits.
    pub(super) fn is_on_path(&self) -> bool {
        self.runs_from(self.name.as_ref())
    }

    /// Whether `file` runs, and reports a version that fits.
    fn runs_from(&self, file: &Path) -> bool {
        // Trunk 0.21 refuses the usual value of this variable.
        let output = process::probe(Command::new(file).arg("--version").env_remove("NO_COLOR"));
        output.is_some_and(|output| self.fits.is_reported_in(&output))
    }

    /// Returns the folder below `place` that contains the program. It depends on the source.
    pub(super) fn find_in(&self, place: &Path) -> Option<PathBuf> {
        let file = format!("{}{EXE_SUFFIX}", self.name);
        let folders = ["", "bin", "node_modules/.bin"].map(|folder| place.join(folder));
        folders.into_iter().find(|folder| folder.join(&file).is_file())
    }

    /// Installs the prebuilt program from conda-forge into `place`. Without its dependencies, nothing else gets on PATH.
    fn install_with_micromamba(&self, place: &Path) -> Result<()> {
        let Self { name, project, version, .. } = self;

        // micromamba wants to create the folder itself.
        fs::remove_dir(place).map_err(Error::file("removing an empty folder"))?;
        let mut micromamba = Command::new("micromamba");
        micromamba.args("create --quiet --yes --no-deps --override-channels --channel conda-forge --prefix".split(' '));
        process::run(micromamba.arg(place).arg(format!("{project}=={version}")))?;

        // It may need libraries that this system lacks.
        if self.runs_from(&place.join("bin").join(name)) {
            return Ok(());
        }
        Err(Error::Repository(format!("The {name} of conda-forge doesn't run on this machine")))
    }

    /// Returns the usual duration of the installation on two slow cores.
    pub(super) fn minutes(&self) -> u8 {
        match &self.registry {
            Registry::Crates(recipe) => recipe.minutes,
            Registry::Npm { .. } | Registry::CondaForge => 0,
        }
    }

    /// Installs the program from its registry into `place`.
    pub(super) fn install(&self, place: &Path) -> Result<()> {
        let Self { name, version, fits, .. } = self;
        match &self.registry {
            Registry::Crates(recipe) => cargo_install(place, recipe, version).map_err(|error| Error::Missing {
                what: format!("{self} could not be built, because {}", error.to_string().trim_end_matches('.')),
                remedy: format!("Put a prebuilt {name} in version {fits} on your PATH, and try again."),
            }),
            Registry::Npm { package } => {
                node::check()?;
                let mut npm = Command::new(process::NPM);
                npm.args(["install", "--silent", "--no-audit", "--no-fund", "--prefix"]).arg(place);
                process::run(npm.arg(format!("{package}@{version}")))
            }
            Registry::CondaForge => self.install_with_micromamba(place),
        }
    }
}

impl fmt::Display for Program {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} {}", self.name, self.version)
    }
}

/// Installs the programs of a crate into `place/bin`.
///
/// The programs run only briefly, so this skips most optimizations and takes a third of the time.
fn cargo_install(place: &Path, recipe: &Recipe, version: &str) -> Result<()> {
    let build = place.join("build");
    let optimize = |library| format!("--config=profile.release.package.{library}.opt-level=1");

    let mut cargo = Command::new("cargo");
    cargo
        .args(["install", "--quiet", &format!("{}@{version}", recipe.package)])
        .args(recipe.options)
        .args(recipe.optimized.iter().map(optimize))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_toml_accepts_each_trunk_that_xtask_installs() {
        for trunk in [Program::latest_trunk(), Program::prebuilt_trunk()].map(Result::unwrap) {
            assert!(trunk.fits.is_reported_in(&trunk.version), "{trunk:?}");
        }
    }
}
