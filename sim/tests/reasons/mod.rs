//! A plain model of Figure 2 confirms each reason that the whiteboard and the lab state, with its numbers.
//!
//! The test reads the finished sentences, because a true fact can still be worded wrongly or told in the wrong place.
//! `shadow.rs` gives the inputs of a run to the model, `claims.rs` finds the claims in a sentence, and `truth.rs` lists
//! the claims that the model allows.

mod claims;
mod lab;
mod model;
mod shadow;
mod truth;
mod whiteboard;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use raftarium_kit::{Part, test_in_two_parts};

use self::claims::Claim;

/// The number of stories in the quick part. They are enough for each kind of reason to occur.
const QUICK: u64 = 60;

/// The reasons that each narrator must have stated.
const DEMANDED: [(&str, &[&str]); 5] = {
    use claims::{
        ENOUGH_VOTES, FEW_COPIES, FIGURE_8, OLD_TERM, OLDER_INDEX, OLDER_TERM, OTHER_TERM, OWN_COPIES, VOTED_FOR_ITSELF,
    };
    [
        ("steps", &[OLD_TERM, VOTED_FOR_ITSELF, OLDER_TERM, ENOUGH_VOTES, OTHER_TERM, OWN_COPIES, FIGURE_8]),
        ("impossible steps", &[OLDER_TERM]),
        ("votes", &[OLDER_TERM, OLDER_INDEX]),
        ("story", &[VOTED_FOR_ITSELF, OLDER_TERM, ENOUGH_VOTES, OTHER_TERM, OWN_COPIES]),
        ("why", &[VOTED_FOR_ITSELF, OLDER_TERM, OTHER_TERM, FEW_COPIES]),
    ]
};

/// How often the model has confirmed each phrase, by narrator.
#[derive(Default)]
struct Confirmed(BTreeMap<&'static str, BTreeMap<&'static str, u64>>);

impl Confirmed {
    /// Checks that a text makes only true claims.
    fn check(&mut self, narrator: &'static str, text: &str, truth: &[Claim]) {
        let stated = claims::in_text(text);
        for claim in &stated {
            assert!(truth.contains(claim), "{narrator}: the model denies {claim:?} in “{text}”");
        }
        self.count(narrator, &stated);
    }

    fn count(&mut self, narrator: &'static str, claims: &[Claim]) {
        let counts = self.0.entry(narrator).or_default();
        for claim in claims {
            *counts.entry(claim.phrase).or_default() += 1;
        }
    }

    fn assert_each_kind_occurred(&self) {
        for phrase in claims::PHRASES {
            assert!(self.0.values().any(|counts| counts.contains_key(phrase)), "nobody has said “{phrase}”");
        }
        for (narrator, phrases) in DEMANDED {
            for phrase in phrases {
                assert!(self.0[narrator].contains_key(phrase), "“{phrase}” is missing in the {narrator}");
            }
        }
    }
}

fn the_model_of_figure_2_confirms_each_stated_reason(part: Part) {
    // Even seeds are stories on the whiteboard, and odd seeds are runs in the lab.
    let seeds = part.seeds(0..1_000, QUICK);
    let mut confirmed = Confirmed::default();

    let mut failed = Vec::new();
    for seed in seeds.clone() {
        let check = if seed.is_multiple_of(2) { whiteboard::check } else { lab::check };
        if catch_unwind(AssertUnwindSafe(|| check(seed, &mut confirmed))).is_err() {
            println!("Replay this story with RAFTARIUM_SEEDS={seed}");
            failed.push(seed);
        }
    }
    println!("{:#?}", confirmed.0);
    assert!(failed.is_empty(), "{} stories have failed: {failed:?}", failed.len());

    // The replay of a single seed can't contain each kind.
    if seeds.end - seeds.start >= QUICK {
        confirmed.assert_each_kind_occurred();
    }
}
test_in_two_parts!(the_model_of_figure_2_confirms_each_stated_reason);
