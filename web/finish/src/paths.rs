//! Checks that the paths in the lists of `split.rs` still name code.
//!
//! The build fails if a path matches no function. Other compilers than [`RUST`] inline other functions, so with them it fails
//! only if the code of the path was renamed or removed.

use std::fs;
use std::path::Path;

/// The root of the repository.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// The version of Rust for which the lists are made.
const RUST: &str = "1.95.";

/// The compiler that has built the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Compiler {
    /// [`RUST`], with the full names that `.cargo/config.toml` asks for. The variable `RUSTFLAGS` turns them off.
    Known,
    Other,
}

impl Compiler {
    pub(crate) fn of(program: &[u8]) -> Self {
        let after =
            |mark: &[u8]| Some(&program[program.windows(mark.len()).rposition(|it| it == mark)? + mark.len()..]);
        // In the section `producers`, each text follows its length.
        let is_known =
            after(b"\x05rustc").and_then(|rest| rest.get(1..)).is_some_and(|it| it.starts_with(RUST.as_bytes()));
        if is_known && after(b"raftarium_ui[").is_some() { Self::Known } else { Self::Other }
    }
}

/// Returns a warning for each path that is part of no name, if the compiler may be the reason.
///
/// # Errors
///
/// If another path is part of no name.
pub(crate) fn check(paths: &[&str], names: &[String], compiler: Compiler) -> Result<Vec<String>, String> {
    let unmatched = paths.iter().copied().filter(|path| !names.iter().any(|name| name.contains(path)));
    // The private modules of `core` differ between versions of Rust. Cargo.lock fixes those of all other crates.
    let is_rusts = |path: &str| path.starts_with("core::") || path.starts_with("std::");
    let may_exist = |path: &&str| compiler == Compiler::Other && (is_rusts(path) || is_in_sources(path));
    let (inlined, gone): (Vec<_>, Vec<_>) = unmatched.partition(may_exist);
    if !gone.is_empty() {
        return Err(format!(
            "these paths in web/finish/src/split.rs match no function: {}. Correct or remove them, or give an inlined \
             function the attribute #[inline(never)]",
            gone.join(", ")
        ));
    }
    let warning = |path| format!("{path} in web/finish/src/split.rs matches no function with this compiler");
    Ok(inlined.into_iter().map(warning).collect())
}

/// Whether `path` names a module of our crates, or an item in such a module.
pub(crate) fn is_in_sources(path: &str) -> bool {
    // The name of a method looks like `<module::Type>::method`. `inner_fn` is the body of a hook of Yew.
    let path = path.split_once(" as ").map_or(path, |(own, _)| own);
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
    let Ok(mut source) = fs::read_to_string(file) else { return false };
    // A method has the path of its type, also if it is in a module below the type.
    if path.contains(">::") {
        source += &all_below(&folder);
    }
    let words: Vec<&str> = source.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
    let defines =
        |item| words.windows(2).any(|two| ["fn", "struct", "enum", "impl"].contains(&two[0]) && two[1] == item);
    segments.take_while(|segment| *segment != "inner_fn" && !segment.starts_with('{')).all(defines)
}

/// Returns the text of all files in a folder and in its subfolders.
fn all_below(folder: &Path) -> String {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.map(|path| fs::read_to_string(&path).unwrap_or_else(|_| all_below(&path))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_known_compiler_has_the_right_version_and_full_names() {
        for (name, version, compiler) in [
            ("raftarium_ui[57de4f968a7f17cb]::main", RUST, Compiler::Known),
            ("raftarium_ui[57de4f968a7f17cb]::main", "1.89.", Compiler::Other),
            ("raftarium_ui::main::h57de4f968a7f17cb", RUST, Compiler::Other),
        ] {
            assert_eq!(Compiler::of(format!("{name}\x05rustc\x1d{version}0").as_bytes()), compiler, "{name} {version}");
        }
    }

    #[test]
    fn a_path_that_matches_a_function_is_fine() {
        let names = ["<serde_json::Value as core::fmt::Debug>::fmt".to_owned()];
        assert_eq!(check(&["serde_json"], &names, Compiler::Known), Ok(Vec::new()));
    }

    #[test]
    fn inlined_code_is_an_error_only_with_the_known_compiler() {
        for path in [
            "core::slice::sort::stable::drift",
            "raftarium_crdt",
            "raftarium_sim::files::share",
            "raftarium_sim::files::share::Shared>::from_link",
            "raftarium_ui::app::use_keys::inner_fn::{closure#0}",
        ] {
            let warnings = check(&[path], &[], Compiler::Other).expect(path);
            assert!(matches!(&warnings[..], [warning] if warning.starts_with(path)), "{warnings:?}");
            assert!(check(&[path], &[], Compiler::Known).expect_err(path).contains(path));
        }
    }

    #[test]
    fn renamed_or_removed_code_is_an_error_with_any_compiler() {
        for path in [
            "miniz_oxide",
            "raftarium_gone",
            "raftarium_sim::share",
            "raftarium_sim::files::gone",
            "raftarium_sim::files::share::Shared>::from_lin",
            "raftarium_ui::app::use_gone::inner_fn::{closure#0}",
        ] {
            let error = check(&[path], &["raftarium_ui::main".to_owned()], Compiler::Other).expect_err(path);
            assert!(error.contains(path), "{error}");
        }
    }
}
