//! Random seeds and IDs.

/// Returns a random seed that is short enough to read aloud.
pub(crate) fn seed() -> u64 {
    const BELOW: u64 = 1_000_000;
    // Browsers always have entropy. Without it, seed 0 is good enough.
    getrandom::u64().unwrap_or_default() % BELOW
}

pub(crate) fn id() -> u32 {
    getrandom::u32().unwrap_or_default()
}
