//! The forms in which an answer leaves the whiteboard. Names, commands and notes stay text in each of them.

mod captions;
mod harm;
mod markdown;
mod mermaid;
mod page;
mod scenario;
mod strip;

use alloc::format;
use alloc::string::String;

use super::board::Line;
pub use page::Form;

/// Returns the words of a line for a picture, in which an unread line must not look like a step.
fn caption_of(line: &Line) -> String {
    let text = line.text.replace("->", "→");
    if line.is_unread() { format!("Not understood: {text}") } else { text }
}
