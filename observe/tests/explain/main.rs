//! Tests of `explain` on the logs in `tests/outages`. The README there says where they come from.

mod answers;
mod archives;
mod cases;
mod laws;
mod levels;
mod parts;
mod remedies;
mod reworded;
mod sentences;
mod times;
mod wrappers;
