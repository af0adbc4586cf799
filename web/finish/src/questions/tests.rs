use serde_json::json;

use super::*;

const MARKUP: &str = "<b>\"A\" & B";

/// Returns a group in which every text contains markup.
fn group(ids: &[&str]) -> Value {
    let run = json!({ "title": MARKUP, "see": MARKUP, "board": [MARKUP] });
    let entry = |id| json!({ "id": id, "question": MARKUP, "also": [MARKUP], "answer": MARKUP, "section": MARKUP, "lesson": 6, "related": ["two"], "runs": [run, run] });
    json!({ "title": MARKUP, "entries": Vec::from_iter(ids.iter().map(entry)) })
}

/// Returns a file of a site that has the entries `one` and `two`.
fn published(address: &str, file: &str) -> Option<String> {
    let folder = tempfile::tempdir().expect("a new folder");
    publish(folder.path(), &[group(&["one", "two"])], address).expect("written");
    fs::read_to_string(folder.path().join(file)).ok()
}

#[test]
fn texts_stay_text() {
    for file in ["questions/index.html", "questions/one.html"] {
        let page = published("", file).expect("a page");
        assert!(page.contains("&lt;b&gt;&quot;A&quot; &amp; B"), "{page}");
        assert!(!page.contains("<b>") && !page.contains("\"A\""), "{page}");
    }
}

#[test]
fn a_page_links_to_its_runs_its_lesson_and_close_questions() {
    let page = published("", "questions/one.html").expect("a page");
    for link in ["../#question=one&amp;run=1", "../#question=one&amp;run=2", "../#lesson=6", "two.html", "./"] {
        assert!(page.contains(&format!("href=\"{link}\"")), "{link}");
    }
}

#[test]
fn a_page_leaves_out_an_unlisted_run_and_keeps_the_positions_of_the_others() {
    let mut group = group(&["one"]);
    group["entries"][0]["runs"] = json!([{ "title": "a" }, { "title": "b", "unlisted": true }, { "title": "c" }]);

    let page = Site { address: "", style: "", groups: &[] }.entry_page(&group["entries"][0], "");
    assert!(!page.contains("run=2") && page.contains("run=3\">c<"), "{page}");
}

#[test]
fn only_a_public_address_gives_canonical_links_and_a_sitemap() {
    const SITE: &str = "https://example.org/a&b/";
    let sitemap = published(SITE, SITEMAP).expect("a sitemap");
    for (file, path) in [("questions/index.html", "questions/"), ("questions/two.html", "questions/two.html")] {
        let address = format!("https://example.org/a&amp;b/{path}");
        assert!(sitemap.contains(&format!("<loc>{address}</loc>")), "{sitemap}");
        assert!(published(SITE, file).expect("a page").contains(&format!("rel=\"canonical\" href=\"{address}\"")));
        assert!(published(SITE, file).expect("a page").contains("a&amp;b/questions/preview.png"));
        assert!(!published("", file).expect("a page").contains("canonical"));
    }
    assert_eq!(published("", SITEMAP), None);
}

#[test]
fn an_id_that_would_overwrite_another_page_stops_the_build() {
    for id in ["one", "index", "../index", "One", ""] {
        let folder = tempfile::tempdir().expect("a new folder");
        let error = publish(folder.path(), &[group(&["one", id])], "").expect_err(id);
        assert!(error.to_string().contains(&format!("{id:?}")), "{error}");
    }
}

#[test]
fn the_list_has_the_runs_without_their_facts() {
    let list = question_list().expect("the files are valid");
    assert!(list.contains("\"runs\":") && !list.contains("\"facts\":"));
}

#[test]
fn every_answer_has_its_figure_a_title_that_names_raft_and_links_for_its_source() {
    let folder = tempfile::tempdir().expect("a new folder");
    let groups = read_groups().expect("the files are valid");
    publish(folder.path(), &groups, "").expect("written");

    for entry in groups.iter().flat_map(|group| items(&group["entries"])) {
        let id = entry["id"].as_str().expect("an id");
        let page = fs::read_to_string(folder.path().join(format!("{FOLDER}/{id}.html"))).expect("a page");
        let between = |start, end| page.split(start).nth(1).and_then(|rest| rest.split(end).next()).unwrap_or_default();

        assert!(between("<title>", "Raftarium").contains("Raft"), "{id}");
        let has_figure = between("<figure class", "</figure>").contains("role=\"img\" aria-label=");
        assert_eq!(has_figure, entry.get("figure") != Some(&Value::Null), "{id}");

        let source = between("Source: ", "</p>");
        assert_eq!(
            source.matches(".pdf#").count(),
            source.matches('§').count() + source.matches("Figure").count(),
            "{id}: {source}"
        );
    }
}
