//! The folders of the simulator and of the page are layers, and so are the modules of `raftarium` and of `explain`.

use std::fs;
use std::path::{Path, PathBuf};

/// The source folders, with their layers, lowest first. Code uses only its own layer and lower ones.
const LAYERS: [(&str, &[&str]); 2] = [
    (
        "sim/src",
        &[
            "model",
            "checks",
            "world",
            "timeline",
            "outlook",
            "trial",
            "swarm",
            // A line of the story names its question, and the answers use the story's sentences.
            "story explanations",
            "files",
            "pictures",
            "attacks",
            "library",
            "whiteboard",
            "practice",
        ],
    ),
    (
        "web/ui/src",
        &[
            "browser widgets",
            "addresses",
            "mails",
            "progress",
            "facts",
            "questions",
            "results",
            "tasks",
            "forms",
            "picture",
            "state",
            "common",
            "learn lab yours",
            "app",
            "opening",
        ],
    ),
];

fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("the folder exists").map(|entry| entry.expect("readable").path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// Returns the first name of each path that begins with `crate::`.
fn used_modules(text: &str) -> impl Iterator<Item = &str> {
    let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    let paths = code.flat_map(|line| line.split("crate::").skip(1));
    paths.filter_map(|path| path.split(|c: char| !c.is_alphanumeric() && c != '_').next())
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
            for used in used_modules(&text) {
                let fits = used == "fixture" || height(used).is_some_and(|used| used <= layer);
                assert!(fits, "{place} uses crate::{used}");
            }
        }
    }
}

fn page_source() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/ui/src")
}

#[test]
fn the_places_of_the_page_do_not_use_each_other() {
    const PLACES: [&str; 3] = ["learn", "lab", "yours"];

    for place in PLACES {
        for file in files(&page_source().join(place)) {
            let text = fs::read_to_string(&file).expect("a text");
            let other = used_modules(&text).find(|used| *used != place && PLACES.contains(used));
            assert_eq!(other, None, "{} uses another place", file.display());
        }
    }
}

#[test]
fn only_the_files_that_compose_the_parts_add_methods_to_the_state() {
    const COMPOSERS: [&str; 6] =
        ["mod.rs", "link.rs", "screen.rs", "reduce", "history/reduce.rs", "viewpoint/reduce.rs"];

    let state = page_source().join("state");
    for file in files(&page_source()) {
        let composes = COMPOSERS.iter().any(|composer| file.starts_with(state.join(composer)));
        let adds_methods = fs::read_to_string(&file).expect("a text").contains("impl State {");
        assert!(composes || !adds_methods, "{} must give its methods to a part of the state", file.display());
    }
}

/// The modules of `host`, lowest first. Each one uses only itself and earlier ones, so there is no circle.
const HOST: &str = "error phrases sys clock call delay limiter address peer status metrics encoding machine watch state storage \
                    net server raft admin serve options commands wire testing";
/// The root of the crate, and the files with tests.
const NO_LAYER: [&str; 4] = ["lib.rs", "tests.rs", "bad_bytes.rs", "power_cuts.rs"];

#[test]
fn each_module_of_the_host_uses_only_lower_modules() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../host/src");
    let height = |name: &str| HOST.split(' ').position(|module| module == name);

    for file in files(&source).iter().filter(|file| !NO_LAYER.iter().any(|name| file.ends_with(name))) {
        let place = file.strip_prefix(&source).expect("it is in the folder").display().to_string();
        let module = place.split(['/', '\\', '.']).next().and_then(height);
        let module = module.unwrap_or_else(|| panic!("{place} is in no layer"));

        // Tests may start whole servers.
        let text = fs::read_to_string(file).expect("a text");
        for used in used_modules(text.split("mod tests {").next().unwrap_or_default()) {
            assert!(height(used).is_some_and(|used| used <= module), "{place} uses crate::{used}");
        }
    }
}

/// The layers of `explain`, lowest first.
const EXPLAIN: [&str; 6] = ["model", "read", "timeline", "diagnose", "remedy", "report"];

#[test]
fn each_layer_of_explain_uses_only_lower_layers() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../observe/src/explain");
    let height = |name: &str| EXPLAIN.iter().position(|layer| *layer == name);
    let is_code = |file: &&PathBuf| file.extension().is_some_and(|end| end == "rs") && !file.ends_with("tests.rs");

    for file in files(&source).iter().filter(is_code) {
        let place = file.strip_prefix(&source).expect("it is in the folder").display().to_string();
        let layer = place.split(['/', '\\', '.']).next().and_then(height);
        let layer = layer.unwrap_or_else(|| panic!("{place} is in no layer"));

        // Tests may print whole reports.
        let text = fs::read_to_string(file).expect("a text");
        let code = text.split("mod tests {").next().unwrap_or_default().replace("crate::explain::", "crate::");
        for used in used_modules(&code) {
            let fits = ["encoding", "moment"].contains(&used) || height(used).is_some_and(|used| used <= layer);
            assert!(fits, "{place} uses {used}");
        }

        let to_root = "super::".repeat(place.split(['/', '\\']).count());
        assert!(!code.contains(&to_root), "{place} leaves its layer through {to_root}");
    }
}
