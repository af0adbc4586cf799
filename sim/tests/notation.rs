//! The SVG writer of the shared notation.

use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::notation::{Layout, Picture, Row, Snapshot};

#[test]
fn a_saved_snapshot_has_the_label_of_the_screen() {
    for (index, columns, label) in [(4, 4, "snapshot 1–4"), (4, 2, "1–4"), (1, 1, "1")] {
        let snapshot = Snapshot { last: EntryId::new(LogIndex(index), Term(1)), columns };
        let row = Row { snapshot: Some(snapshot), ..Row::default() };
        let pictures = [Picture { rows: vec![row], ..Picture::default() }];

        let mut svg = String::new();
        Layout::of(&pictures).draw(&mut svg, &pictures[0], 0);

        assert!(svg.contains(&format!(">{label}<")), "{svg}");
    }
}
