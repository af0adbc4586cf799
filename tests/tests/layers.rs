//! The folders of the simulator and of the page are layers.

use std::fs;
use std::path::{Path, PathBuf};

/// The source folders, with their layers, lowest first. Code uses only its own layer and lower ones.
const LAYERS: [(&str, &[&str]); 2] = [
    ("sim/src", &["model", "checks", "world", "timeline", "trial", "swarm", "words", "files"]),
    (
        "web/ui/src",
        &[
            "browser widgets",
            "facts",
            "state",
            "common",
            "actions attack clients cluster compare learn logs operate stories teach time yours",
            "app",
        ],
    ),
];

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("the folder exists").map(|entry| entry.expect("readable").path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

#[test]
fn each_layer_uses_only_lower_layers() {
    for (source, layers) in LAYERS {
        let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(source);
        let height = |name: &str| layers.iter().position(|layer| layer.split(' ').any(|folder| folder == name));
        // The files beside the folders put everything together.
        for file in files(&source).iter().filter(|file| file.parent() != Some(&source)) {
            let place = file.strip_prefix(&source).expect("it is in the folder").display().to_string();
            let layer = place.split(['/', '\\']).next().and_then(height);
            let layer = layer.unwrap_or_else(|| panic!("{place} is in no layer"));
            let text = fs::read_to_string(file).expect("a text");
            let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
            for path in code.flat_map(|line| line.split("crate::").skip(1)) {
                let used = path.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default();
                let fits = used == "fixture" || height(used).is_some_and(|used| used <= layer);
                assert!(fits, "{place} uses crate::{path}");
            }
        }
    }
}
