//! Uses the new public items of `raftarium-secure`. Written by `write.mjs`.

use raftarium_secure::*;

use crate::typed;

fn _0(a0: &Party, a1: u64, a2: &[u8], a3: [u8; 32]) -> Result<Vec<u8>, Refusal> { Party::seal(a0, a1, a2, a3) }
fn _1(a0: &Party, a1: u64, a2: &[u8]) -> Result<Vec<u8>, Refusal> { Party::open(a0, a1, a2) }
