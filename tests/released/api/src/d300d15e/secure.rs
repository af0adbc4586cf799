//! Uses the new public items of `raftarium-secure`. Written by `write.mjs`.

use raftarium_secure::*;

use crate::typed;

fn _0(a0: &mut Channel, a1: &[u8]) -> Result<Vec<u8>, Refusal> { Channel::open_next(a0, a1) }
fn _1(a0: &mut Channel, a1: &[u8]) -> Result<Vec<u8>, Refusal> { Channel::open_with_gaps(a0, a1) }
fn _2(it: Refusal) -> Refusal { match it { Refusal::Malformed => Refusal::Malformed, Refusal::OtherCluster { given } => Refusal::OtherCluster { given: typed::<u128>(given) }, Refusal::NotForUs { given } => Refusal::NotForUs { given: typed::<u64>(given) }, Refusal::UnknownParty { id } => Refusal::UnknownParty { id: typed::<u64>(id) }, Refusal::WrongKey { id } => Refusal::WrongKey { id: typed::<u64>(id) }, Refusal::Forged => Refusal::Forged, Refusal::Repeated => Refusal::Repeated, Refusal::Gap => Refusal::Gap, Refusal::TooLong { given, max } => Refusal::TooLong { given: typed::<usize>(given), max: typed::<usize>(max) }, Refusal::WornOut => Refusal::WornOut, other => other, } }
