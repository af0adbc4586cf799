//! Checks that the paths in the lists of `split.rs` still name code.
//!
//! A path can match no function for two reasons. If its code was renamed or removed, the build fails. If the compiler has
//! inlined all of it, the build only warns, because another version of Rust inlines other functions.

use std::fs;
use std::path::Path;

/// The root of the repository.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Returns a warning for each path that is part of no name, although its code may exist.
///
/// # Errors
///
/// If the code of a path is gone.
pub(crate) fn check(paths: &[&str], names: &[String]) -> Result<Vec<String>, String> {
    let unmatched = paths.iter().copied().filter(|path| !names.iter().any(|name| name.contains(path)));
    // The private modules of `core` differ between versions of Rust. Cargo.lock fixes those of all other crates.
    let (inlined, gone): (Vec<_>, Vec<_>) =
        unmatched.partition(|path| path.starts_with("core::") || is_in_sources(path));
    if !gone.is_empty() {
        let gone = gone.join(", ");
        return Err(format!(
            "web/finish/src/split.rs lists code that the page lacks: {gone}. Rename or remove it there"
        ));
    }
    let warning = |path| format!("{path} in web/finish/src/split.rs matches no function with this version of Rust");
    Ok(inlined.into_iter().map(warning).collect())
}

/// Whether `path` names a module of our crates, or an item in such a module.
pub(crate) fn is_in_sources(path: &str) -> bool {
    // The name of a method looks like `<module::Type>::method`. `inner_fn` is the body of a hook of Yew.
    let mut segments = path.split("::").map(|segment| segment.trim_end_matches('>')).peekable();
    let Some(name) = segments.next().and_then(|name| name.strip_prefix("raftarium_")) else { return false };
    let mut folder = Path::new(ROOT).join(if name == "ui" { "web/ui" } else { name }).join("src");
    let mut file = folder.join("lib.rs");
    while let Some(segment) = segments.peek() {
        let files = [folder.join(format!("{segment}.rs")), folder.join(segment).join("mod.rs")];
        let Some(module) = files.into_iter().find(|file| file.is_file()) else { break };
        (file, folder) = (module, folder.join(segment));
        segments.next();
    }
    let Ok(source) = fs::read_to_string(file) else { return false };
    let words: Vec<&str> = source.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
    let defines =
        |item| words.windows(2).any(|two| ["fn", "struct", "enum", "impl"].contains(&two[0]) && two[1] == item);
    segments.take_while(|segment| *segment != "inner_fn").all(defines)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_that_matches_a_function_is_fine() {
        let names = ["<serde_json::Value as core::fmt::Debug>::fmt".to_owned()];
        assert_eq!(check(&["serde_json"], &names), Ok(Vec::new()));
    }

    #[test]
    fn inlined_code_is_only_a_warning() {
        for path in [
            "core::slice::sort::stable::drift",
            "raftarium_crdt",
            "raftarium_sim::files::share",
            "raftarium_sim::files::share::Shared>::from_link",
            "raftarium_ui::app::use_keys::inner_fn::{closure#0}",
        ] {
            let warnings = check(&[path], &[]).expect(path);
            assert!(matches!(&warnings[..], [warning] if warning.starts_with(path)), "{warnings:?}");
        }
    }

    #[test]
    fn renamed_or_removed_code_is_an_error() {
        for path in [
            "miniz_oxide",
            "raftarium_gone",
            "raftarium_sim::share",
            "raftarium_sim::files::gone",
            "raftarium_sim::files::share::Shared>::from_lin",
            "raftarium_ui::app::use_gone::inner_fn::{closure#0}",
        ] {
            let error = check(&[path], &["raftarium_ui::main".to_owned()]).expect_err(path);
            assert!(error.contains(path), "{error}");
        }
    }
}
