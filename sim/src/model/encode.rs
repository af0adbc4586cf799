//! Encodes values in the postcard format.

use alloc::vec::Vec;
use core::convert::Infallible;

use postcard::ser_flavors::Flavor;
use serde::Serialize;

/// Appends the postcard form of `value` to `bytes`.
pub(crate) fn append(value: &impl Serialize, mut bytes: Vec<u8>) -> Vec<u8> {
    // Most values fit into this, so the vector does not have to grow step by step.
    bytes.reserve(64);
    postcard::serialize_with_flavor(value, Scattered(bytes)).expect("a vector takes any value")
}

/// A byte vector for many small parts. Most parts are numbers of a few bytes, which are faster to copy one by one than
/// with a function call.
struct Scattered(Vec<u8>);

impl Flavor for Scattered {
    type Output = Vec<u8>;
    type PushError = Infallible;
    type FinalizeError = Infallible;

    fn try_push(&mut self, byte: u8) -> Result<(), Infallible> {
        self.0.push(byte);
        Ok(())
    }

    fn try_extend(&mut self, bytes: &[u8]) -> Result<(), Infallible> {
        if bytes.len() > 10 {
            self.0.extend_from_slice(bytes);
        } else {
            bytes.iter().for_each(|&byte| self.0.push(byte));
        }
        Ok(())
    }

    fn finalize(self) -> Result<Vec<u8>, Infallible> {
        Ok(self.0)
    }
}
