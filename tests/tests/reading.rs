//! Checks the references of `docs/reference/reading.md`, which leads from Figure 2 to the code and to the page, and
//! those of the tour in `ARCHITECTURE.md`.

use std::fs;

use raftarium_sim::questions::Group;
use raftarium_tests::{in_repository, numbered_files};

const CODE: &str = "../../core/src/";

fn guide() -> String {
    fs::read_to_string(in_repository("docs/reference/reading.md")).expect("the guide")
}

/// Returns the text and the target of each link.
fn links(markdown: &str) -> impl Iterator<Item = (&str, &str)> {
    markdown.match_indices("](").map(|(at, _)| {
        let (_, text) = markdown[..at].rsplit_once('[').expect("a link has a start");
        let (target, _) = markdown[at + 2..].split_once(')').expect("a link has an end");
        (text, target)
    })
}

/// Returns the ID in each address of a question, such as `term` for `#question=term`.
fn questions(row: &str) -> impl Iterator<Item = &str> {
    row.split('`').filter_map(|code| code.strip_prefix("#question="))
}

/// Returns the rows of the guide's tables, without their headings.
fn rows(guide: &str) -> impl Iterator<Item = &str> {
    guide.lines().filter(|line| line.starts_with("| ") && !line.starts_with("| the paper"))
}

/// Whether `source` defines a function, a type, a field or a module with this name.
fn defines(source: &str, name: &str) -> bool {
    let forms = [format!("fn {name}("), format!("struct {name} "), format!("enum {name} "), format!("mod {name};")];
    let mut code = source.lines().map(str::trim).filter(|line| !line.starts_with("//"));
    code.any(|line| {
        let is_field = line.trim_start_matches("pub(crate) ").starts_with(&format!("{name}: "));
        is_field || forms.iter().any(|form| line.contains(form))
    })
}

#[test]
fn each_name_is_defined_in_its_linked_file() {
    let guide = guide();
    for (text, target) in links(&guide).filter(|(_, target)| target.starts_with(CODE)) {
        let source = fs::read_to_string(in_repository("docs/reference").join(target)).expect(target);
        assert!(defines(&source, text.trim_matches('`')), "{target} doesn't define {text}");
    }
    assert!(!defines("// fn gone() {}\nself.gone();", "gone"));
}

#[test]
fn each_linked_question_has_a_run() {
    let groups = numbered_files("questions").into_iter();
    let entries =
        Vec::from_iter(groups.flat_map(|(name, text)| serde_json::from_str::<Group>(&text).expect(&name).entries));

    let guide = guide();
    for id in rows(&guide).flat_map(questions) {
        assert!(entries.iter().any(|entry| entry.id == id && !entry.runs.is_empty()), "no question `{id}` has a run");
    }
}

#[test]
fn each_row_leads_to_the_code_and_to_the_page() {
    let guide = guide();
    let rows = Vec::from_iter(rows(&guide));
    assert!(!rows.is_empty());

    for row in rows {
        assert!(links(row).any(|(_, target)| target.starts_with(CODE)), "no link to the code in {row}");
        assert!(questions(row).next().is_some(), "no question in {row}");
    }
}

#[test]
fn the_tour_of_one_write_names_functions_in_their_files() {
    let architecture = fs::read_to_string(in_repository("ARCHITECTURE.md")).expect("the page");
    let tour = architecture.split("\n## ").find(|section| section.starts_with("A tour")).expect("the tour");

    // The tour writes "`Type::function` in `file.rs`", and a file is relative to one of these folders.
    let folders = ["", "web/ui/src", "sim/src", "core/src"];
    let parts = Vec::from_iter(tour.split('`'));
    let places = Vec::from_iter(parts.windows(3).filter(|three| three[1].trim() == "in" && three[2].ends_with(".rs")));
    assert!(places.len() > 13, "each step names a place");
    for place in places {
        let name = place[0].rsplit("::").next().expect("a name");
        let mut sources =
            folders.iter().filter_map(|folder| fs::read_to_string(in_repository(folder).join(place[2])).ok());
        assert!(sources.any(|source| defines(&source, name)), "{} doesn't define {name}", place[2]);
    }
}
