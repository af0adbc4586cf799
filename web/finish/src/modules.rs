//! Compiles the wasm modules of a development build.
//!
//! Trunk runs Cargo once for each module, and these runs wait for each other. The page's own crate would then compile on one
//! core while the other modules stand in line. One run for all modules keeps the cores busy, and leaves Trunk's runs nothing
//! to do. That holds only while each module, built alone, gives its libraries the same features as all modules together.

use std::path::Path;
use std::process::Command;
use std::time::Duration;
use std::{env, io, thread};

use crate::{TARGET, cargo};

/// The crates that `static/index.html` asks Trunk to build.
const MODULES: [&str; 4] = ["raftarium-ui", "raftarium-js", "raftarium-explain-js", "raftarium-check-js"];
/// Their profile in a development build.
const PROFILE: &str = "serve";

/// Checks that Rust has the target for wasm. Without it, Cargo would print an error for each crate.
pub(crate) fn check_target() -> io::Result<()> {
    let rustc = env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
    let output = Command::new(rustc).args(["--print", "target-libdir", "--target", TARGET]).output()?;
    if Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir() {
        return Ok(());
    }
    Err(io::Error::other(format!("Rust's target for wasm is missing. Run `rustup target add {TARGET}`")))
}

/// Compiles all modules. During the first build, it also tells the user how long that takes.
pub(crate) fn compile_all() -> io::Result<()> {
    // This program is `BUILD_FOLDER/PROFILE/raftarium-finish`.
    let page = env::current_exe()?.with_file_name(format!("../{TARGET}/{PROFILE}/raftarium-ui.wasm"));
    if !page.exists() {
        thread::spawn(report_each_minute);
    }

    cargo::run(&[&["build", "--target", TARGET, "--profile", PROFILE], &selection(&MODULES)[..]].concat())
}

/// Reports the progress until the program ends. Cargo's lines soon push a single report off the screen, and later Cargo is silent
/// for minutes.
fn report_each_minute() {
    for minute in 1..=u32::MAX {
        eprintln!("Compiling the site for the first time: minute {minute} of about 6 on two slow cores.");
        eprintln!("Meanwhile, you can read the article in docs/article/en.md.");
        thread::sleep(Duration::from_secs(60));
    }
}

/// Returns the arguments with which Cargo selects these packages.
fn selection<'a>(packages: &[&'a str]) -> Vec<&'a str> {
    packages.iter().flat_map(|package| ["--package", package]).collect()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::files::{repository, source};

    /// Returns a line with the features of each crate that `packages` need. Each package has a paragraph.
    fn features(packages: &[&str]) -> String {
        let tree = ["tree", "--target", TARGET, "--edges", "normal,build", "--prefix", "none", "--no-dedupe"];
        cargo::output(&[&tree, &["--format", "{p} with [{f}]"][..], &selection(packages)].concat()).expect("a tree")
    }

    #[test]
    fn each_crate_compiles_once_for_all_modules() {
        let together = features(&MODULES);

        for module in MODULES {
            let is_its_tree = |tree: &&str| tree.starts_with(&format!("{module} "));
            let shared = together.split("\n\n").find(is_its_tree).expect("a tree for each module");
            let alone = features(&[module]);

            for (own, wanted) in alone.lines().zip(shared.lines()) {
                assert_eq!(own, wanted, "{module} compiles this crate again. Add the missing features to its manifest");
            }
            assert_eq!(alone.lines().count(), shared.lines().count(), "{module}");
        }
    }

    #[test]
    fn trunk_watches_each_of_our_crates_in_the_modules() {
        let settings = fs::read_to_string(repository().join("Trunk.toml")).expect("the settings");
        let root = format!("({}", repository().canonicalize().expect("the repository").display());
        let tree = features(&MODULES);
        let ours = Vec::from_iter(tree.lines().filter_map(|line| line.split_once(&root)?.1[1..].split(')').next()));
        assert!(ours.contains(&"sim"));

        for folder in ours {
            let is_watched = |path: &str| settings.contains(&format!("\"{path}\","));
            assert!(is_watched(folder) || is_watched(&format!("{folder}/src")), "an edit in {folder} builds nothing");
        }
    }

    #[test]
    fn trunk_builds_the_same_modules_with_the_same_profile_and_features() {
        let page = source("index.html").expect("the page");
        let links = page.split("<link").filter_map(|link| link.split_once("/>")).map(|(link, _)| link);
        let links = Vec::from_iter(links.filter(|link| link.contains(r#"rel="rust""#)));
        assert_eq!(links.len(), MODULES.len());

        for link in links {
            let path = link.split("href=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a manifest");
            let manifest = fs::read_to_string(repository().join("static").join(path)).expect("a manifest");
            assert!(MODULES.iter().any(|name| manifest.contains(&format!("name = \"{name}\""))), "{path}");
            assert!(link.contains(&format!("data-cargo-profile-dev=\"{PROFILE}\"")), "{path}");
            assert!(!link.contains("features"), "{path}");
        }
    }
}
