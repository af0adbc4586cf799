//! Packs a selection of recordings into one archive. The same recordings give the same bytes.
//!
//! An archive never changes, because the history of the repository would keep each version of it whole.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use lzma_rust2::{XzOptions, XzWriter};
use serde_json::Value;

/// The folder in which the tests of `explain` read the archives.
const ARCHIVES: &str = "observe/tests/outages";
/// Every clone downloads every archive. This size holds about 60 recordings.
const MAX_BYTES: usize = 300_000;

struct Recording {
    folder: PathBuf,
    /// The size of an archive with this recording alone.
    bytes: usize,
}

/// Returns the first free name for an archive of the tests: `recorded-2.tar.xz`, `recorded-3.tar.xz`, and so on.
pub(crate) fn next_archive() -> PathBuf {
    let mut names = (2..u32::MAX).map(|number| Path::new(ARCHIVES).join(format!("recorded-{number}.tar.xz")));
    names.find(|name| !name.exists()).expect("a number is free")
}

pub(crate) fn write(recordings: &Path, archive: &Path) -> Result<()> {
    ensure!(!archive.exists(), "{} exists, and an archive never changes. Choose a new name", archive.display());

    let (mut folders, total) = select(recordings, usize::MAX)?;
    let mut bytes = compress(&folders)?;
    // Recordings are smaller together than the sum that `select` counts.
    if bytes.len() > MAX_BYTES {
        folders = select(recordings, MAX_BYTES)?.0;
        bytes = compress(&folders)?;
    }
    ensure!(
        bytes.len() <= MAX_BYTES,
        "the archive would have {} bytes, more than {MAX_BYTES}. Pack fewer kinds",
        bytes.len()
    );
    fs::write(archive, &bytes).with_context(|| format!("writing {}", archive.display()))?;
    println!("packed {} of {total} recordings into {} ({} bytes)", folders.len(), archive.display(), bytes.len());
    Ok(())
}

/// Returns the chosen folders, and the number of all recordings.
///
/// Each kind gets its smallest recording of each system. Further recordings follow in rounds, as far as `budget` allows.
fn select(recordings: &Path, budget: usize) -> Result<(Vec<PathBuf>, usize)> {
    let mut groups = BTreeMap::<_, Vec<Recording>>::new();
    for folder in entries(recordings)?.into_iter().filter(|folder| folder.join("expected.json").is_file()) {
        let label: Value = serde_json::from_slice(&fs::read(folder.join("expected.json"))?)
            .with_context(|| format!("reading expected.json in {}", folder.display()))?;
        let system = label["system"].as_str().and_then(|text| text.split(' ').next()).map(str::to_owned);
        let bytes = compress(std::slice::from_ref(&folder))?.len();
        groups.entry((label["kind"].to_string(), system)).or_default().push(Recording { folder, bytes });
    }
    ensure!(!groups.is_empty(), "{} has no recordings", recordings.display());
    groups.values_mut().for_each(|group| group.sort_by_key(|recording| recording.bytes));
    let mut ranked: Vec<_> = groups.values().flat_map(|group| group.iter().enumerate()).collect();
    ranked.sort_by_key(|(round, recording)| (*round, recording.bytes));
    let (mut chosen, mut used) = (Vec::new(), 0);
    for (round, recording) in &ranked {
        if *round == 0 || used + recording.bytes <= budget {
            used += recording.bytes;
            chosen.push(recording.folder.clone());
        }
    }
    chosen.sort();
    Ok((chosen, ranked.len()))
}

fn compress(folders: &[PathBuf]) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(6);
    // Logs repeat long lines, so the search of `xz --extreme` saves a fifth.
    (options.lzma_options.nice_len, options.lzma_options.depth_limit) = (273, 512);
    let mut archive = tar::Builder::new(XzWriter::new(Vec::new(), options)?);
    for folder in folders {
        for file in entries(folder)? {
            let content = fs::read(&file).with_context(|| format!("reading {}", file.display()))?;
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            header.set_mode(0o644);
            header.set_mtime(0);
            let name = file.strip_prefix(folder.parent().unwrap_or(folder))?;
            archive.append_data(&mut header, name, content.as_slice())?;
        }
    }
    Ok(archive.into_inner()?.finish()?)
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder).with_context(|| format!("reading {}", folder.display()))?;
    let mut paths = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

#[cfg(test)]
mod tests {
    use lzma_rust2::XzReader;
    use serde_json::json;

    use super::*;

    fn recordings() -> tempfile::TempDir {
        let root = tempfile::tempdir().unwrap();
        for (name, system, lines) in
            [("long", "etcd 3.5.30", 900), ("short", "etcd 3.4.23", 1), ("v", "vault 2.0.1", 900)]
        {
            let folder = root.path().join(name);
            fs::create_dir(&folder).unwrap();
            fs::write(folder.join("expected.json"), json!({"system": system, "kind": "loss"}).to_string()).unwrap();
            fs::write(folder.join("a.log"), (0..lines).map(|line| format!("{line}\n")).collect::<String>()).unwrap();
        }
        root
    }

    #[test]
    fn each_system_keeps_its_smallest_recording() {
        let root = recordings();
        assert_eq!(select(root.path(), 0).unwrap(), (vec![root.path().join("short"), root.path().join("v")], 3));
        assert_eq!(select(root.path(), MAX_BYTES).unwrap().0.len(), 3);
    }

    #[test]
    fn an_archive_is_never_replaced() {
        let root = recordings();
        let archive = root.path().join("old.tar.xz");
        fs::write(&archive, "old").unwrap();

        assert!(write(root.path(), &archive).unwrap_err().to_string().contains("never changes"));
        assert_eq!(fs::read(&archive).unwrap(), b"old");
    }

    #[test]
    fn the_archive_depends_only_on_names_and_contents() {
        let [first, second] = [recordings(), recordings()].map(|root| compress(&[root.path().join("v")]).unwrap());
        assert_eq!(first, second);
        let mut archive = tar::Archive::new(XzReader::new(first.as_slice(), false));
        let names = archive.entries().unwrap().map(|entry| entry.unwrap().path().unwrap().display().to_string());
        assert_eq!(Vec::from_iter(names), ["v/a.log", "v/expected.json"]);
    }
}
