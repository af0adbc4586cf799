//! The header of the plain pages. It has the places of the page's own header, and needs no script.

use std::fmt::Write;

/// The names and the addresses of the places that stand in the header itself.
const TABS: [(&str, &str); 4] =
    [("Read", "read/"), ("Learn", "#learn"), ("Lab", "#lab"), ("Whiteboard", "#whiteboard")];
/// The places in the menu "More".
const FURTHER: [(&str, &str); 3] =
    [("Questions", "questions/"), ("Build", "build/"), ("Your cluster", "#your-cluster")];

const LOGO: &str = r#"<svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true"><circle cx="12" cy="4.6" r="3.4"/>
<circle cx="20" cy="10.4" r="2.3"/><circle cx="17" cy="19.4" r="2.3"/><circle cx="7" cy="19.4" r="2.3"/>
<circle cx="4" cy="10.4" r="2.3"/></svg>"#;

/// Returns the header of a page in a folder of the site. `here` names its place, and `own` has its own links, as HTML.
pub(crate) fn header(here: &str, own: &str) -> String {
    let (tabs, main, further) =
        (links(&TABS, "tab", here), links(&TABS, "main", here), links(&FURTHER, "further", here));

    // A wide window names the current place after "More", unless that place has a tab.
    let current = if TABS.iter().any(|(name, _)| *name == here) { "current" } else { "current in-menu" };
    format!(
        r#"<header>
<a class="home" href="../">{LOGO}Raftarium</a>
<nav aria-label="Places">
{tabs}<details>
<summary><span class="product" aria-hidden="true">Raftarium</span><span class="more">More</span> <span class="{current}">{here}</span></summary>
<div>
{main}{further}</div>
</details>
</nav>
{own}
</header>"#
    )
}

fn links(places: &[(&str, &str)], class: &str, here: &str) -> String {
    let mut links = String::new();
    for (name, address) in places {
        let current = if *name == here { r#" aria-current="page""# } else { "" };
        _ = writeln!(links, r#"<a class="{class}" href="../{address}"{current}>{name}</a>"#);
    }
    links
}
