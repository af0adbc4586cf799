//! Reads and lists the files of the page, and tells their versions apart.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::{fs, io};

use serde_json::Value;

/// Returns the root of the repository.
pub(crate) fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Copies the files of the folder `source` into the folder `target`.
///
/// Trunk's `copy-dir` uses `fs::copy`, which macOS can report as a change of the source. Trunk would then build without end.
pub(crate) fn copy_folder(source: &Path, target: &Path) -> io::Result<()> {
    for file in files(source)? {
        let copy = target.join(&file);
        fs::create_dir_all(copy.with_file_name(""))?;
        fs::write(copy, fs::read(source.join(file))?)?;
    }
    Ok(())
}

/// Returns the text of a file in the repository's folder `static`.
pub(crate) fn source(file: &str) -> io::Result<String> {
    let path = repository().join("static").join(file);
    fs::read_to_string(&path).map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
}

/// Reads a JSON file. An error names the file.
pub(crate) fn read_json(path: &Path) -> io::Result<Value> {
    let parsed = fs::read_to_string(path).and_then(|text| Ok(serde_json::from_str(&text)?));
    parsed.map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
}

/// Returns the addresses of all files in `folder`, in order. They have forward slashes on all systems.
///
/// Hidden files and folders such as `.DS_Store` are no part of the page. Hosts leave them out, and the service worker fails
/// to install if one of its files is missing.
pub(crate) fn files(folder: &Path) -> io::Result<Vec<String>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.starts_with('.') {
            continue;
        }

        if entry.file_type()?.is_dir() {
            found.extend(files(&entry.path())?.iter().map(|file| format!("{name}/{file}")));
        } else {
            found.push(name);
        }
    }

    found.sort();
    Ok(found)
}

/// Returns a word that changes with the names and the contents of these files in `folder`.
pub(crate) fn fingerprint(folder: &Path, files: &[impl AsRef<str>]) -> io::Result<String> {
    let mut hasher = DefaultHasher::new();
    for file in files.iter().map(AsRef::as_ref) {
        (file, fs::read(folder.join(file))?).hash(&mut hasher);
    }
    Ok(format!("{:016x}", hasher.finish()))
}

/// Replaces the first `old` in the file at `path`.
pub(crate) fn replace_in(path: &Path, old: &str, new: &str) -> io::Result<()> {
    let text = fs::read_to_string(path)?;
    if !text.contains(old) {
        return Err(io::Error::other(format!("{} lacks `{old}`", path.display())));
    }
    fs::write(path, text.replacen(old, new, 1))
}
