//! Reads logs and recordings for the page.
//!
//! The code that reads them is large, and a large file takes long. So it runs in a worker (`static/reader.js`), from the
//! modules `web/explain` and `web/check`. The page uses only the types of the results, which travel as bytes. Both sides
//! always come from the same build, so these bytes are no stored format.

mod input;
pub mod logs;
pub mod recording;
pub mod tested;

pub use input::{Input, Text, WorkerFile};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// Returns the bytes that carry a result, or a sentence about a failure, to the page.
///
/// # Panics
///
/// If postcard can't write a `T`.
pub fn encode<T: Serialize>(result: &Result<T, String>) -> Vec<u8> {
    postcard::to_vec(result).expect("results have only plain data")
}

/// Reads the bytes from [`encode`].
///
/// # Errors
///
/// A sentence about the failure.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    postcard::from_bytes(bytes).map_err(|error| format!("The page can't show the result: {error}."))?
}
