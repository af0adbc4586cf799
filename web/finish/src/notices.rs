//! Collects the licence notices of the crates that are compiled into the wasm modules.
//!
//! Cargo names the crates, and the texts come from their own folders, so a new dependency needs no entry in any list.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{fs, io};

use serde_json::Value;

use crate::files::repository;
use crate::{TARGET, cargo};

/// The usual beginnings of the names of files with a licence or a notice.
const FILE_NAMES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];
const SEPARATOR: &str = "\n\n================================================================================\n";
const INTRODUCTION: &str = "Raftarium's licence is MIT or Apache-2.0, at your choice.

Its WebAssembly contains Rust's standard library (MIT OR Apache-2.0, copyright The Rust Project Contributors) and the
following crates. The texts of their licences follow the list.
";

/// Returns our own licences and the notices of all crates that these packages of the workspace contain.
pub(crate) fn notices(packages: &[&str]) -> io::Result<String> {
    let compiled = compiled_crates(packages)?;
    let metadata = cargo::output(&["metadata", "--format-version", "1", "--filter-platform", TARGET])?;
    let metadata: Value = serde_json::from_str(&metadata)?;

    // Many crates have the same text, which then appears only once.
    let mut users_of_text = BTreeMap::new();
    for text in licence_texts(&repository())? {
        users_of_text.insert(text, vec!["Raftarium".to_owned()]);
    }

    let mut notices = INTRODUCTION.to_owned();
    for package in metadata["packages"].as_array().into_iter().flatten() {
        let field = |key: &str| package[key].as_str().unwrap_or_default();
        let name = format!("{} v{}", field("name"), field("version"));
        let is_ours = package["source"].is_null();
        if is_ours || !compiled.contains(&name) {
            continue;
        }

        notices += &format!("\n{name} ({}) {}", field("license"), field("repository"));
        let texts = licence_texts(&Path::new(field("manifest_path")).with_file_name(""))?;
        if texts.is_empty() {
            notices += &notice_without_file(&name, package)?;
        }
        for text in texts {
            users_of_text.entry(text).or_default().push(name.clone());
        }
    }

    for (text, users) in users_of_text {
        notices += &format!("{SEPARATOR}{}\n\n{text}", users.join("\n"));
    }
    Ok(notices + "\n")
}

/// Credits a crate that was published without its licence file, as Yew is. The notices have the text of its licence only if
/// Raftarium has the same licence.
fn notice_without_file(name: &str, package: &Value) -> io::Result<String> {
    let licence = package["license"].as_str().unwrap_or_default();
    let mut choices = licence.split(" OR ").flat_map(|part| part.split('/'));
    if !choices.any(|choice| ["MIT", "Apache-2.0"].contains(&choice)) {
        return Err(io::Error::other(format!("{name} has no file with the text of its licence {licence:?}")));
    }

    let authors = Vec::from_iter(package["authors"].as_array().into_iter().flatten().filter_map(Value::as_str));
    let authors = if authors.is_empty() { "its authors".to_owned() } else { authors.join(", ") };
    Ok(format!("\n    Copyright {authors}. The crate has no licence file, so the standard text below applies."))
}

/// Returns names such as `bytes v1.12.0`. Macros and build scripts are left out, because they only run during the build.
fn compiled_crates(packages: &[&str]) -> io::Result<BTreeSet<String>> {
    let mut arguments = vec!["tree", "--target", TARGET, "--edges", "normal,no-proc-macro", "--prefix", "none"];
    arguments.extend(packages.iter().flat_map(|package| ["--package", package]));
    Ok(cargo::output(&arguments)?.lines().map(|line| Vec::from_iter(line.split(' ').take(2)).join(" ")).collect())
}

fn licence_texts(folder: &Path) -> io::Result<BTreeSet<String>> {
    let mut texts = BTreeSet::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().to_uppercase();
        if FILE_NAMES.iter().any(|start| name.starts_with(start)) && entry.path().is_file() {
            texts.insert(String::from_utf8_lossy(&fs::read(entry.path())?).trim().replace("\r\n", "\n"));
        }
    }
    Ok(texts)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_crate_without_a_licence_file_needs_a_licence_whose_text_we_have() {
        let cases =
            [("MIT", true), ("Zlib OR Apache-2.0", true), ("MIT AND Zlib", false), ("MIT-0", false), ("", false)];
        for (licence, is_accepted) in cases {
            assert_eq!(notice_without_file("a v1", &json!({ "license": licence })).is_ok(), is_accepted, "{licence}");
        }
    }
}
