//! The forms in which an answer leaves the whiteboard. Names, commands and notes stay text in each of them.

mod markdown;
mod mermaid;
mod scenario;
mod strip;

pub use markdown::Topic;
