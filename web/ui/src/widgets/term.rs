//! Each term has a colour.

use raftarium_sim::core::Term;

/// The number of colours. Later terms use the same ones again.
const COLOURS: u64 = 8;

/// Returns the CSS class with the colour of `term`. Repeated colours are hatched. Term 0 has no colour, because nothing
/// happens in it.
pub(crate) fn class(term: Term) -> &'static str {
    const PLAIN: [&str; COLOURS as usize] = ["t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8"];
    const HATCHED: [&str; COLOURS as usize] = [
        "t1 hatched",
        "t2 hatched",
        "t3 hatched",
        "t4 hatched",
        "t5 hatched",
        "t6 hatched",
        "t7 hatched",
        "t8 hatched",
    ];
    let Some(turn) = term.0.checked_sub(1) else { return "t0" };
    let names = if turn < COLOURS { PLAIN } else { HATCHED };
    names[(turn % COLOURS) as usize]
}

/// Returns the number of the colour of `term`, from 1. Term 0 has number 0.
pub(crate) const fn colour(term: Term) -> usize {
    match term.0.checked_sub(1) {
        Some(turn) => (turn % COLOURS) as usize + 1,
        None => 0,
    }
}

/// Whether an earlier term has the same colour.
pub(crate) const fn is_hatched(term: Term) -> bool {
    term.0 > COLOURS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_colours_are_hatched() {
        let classes = [0, 1, 8, 9, 16, 17].map(|term| class(Term(term)));
        assert_eq!(classes, ["t0", "t1", "t8", "t1 hatched", "t8 hatched", "t1 hatched"]);
        assert_eq!([0, 1, 8, 9].map(|term| colour(Term(term))), [0, 1, 8, 1]);
        assert!(!is_hatched(Term(8)) && is_hatched(Term(9)));
    }
}
