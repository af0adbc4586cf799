//! Uses the new public items of `raftarium-sim`. Written by `write.mjs`.

use raftarium_sim::*;

use crate::typed;

fn _0(a0: &story::Line) -> bool { story::Line::has_explanation(a0) }
fn _1(a0: &story::Line, a1: &timeline::Timeline) -> String { story::Line::explain(a0, a1) }
fn _2(a0: &story::Story, a1: &View) -> story::Line { story::Story::headline(a0, a1) }
