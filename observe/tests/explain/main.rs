//! Tests of `explain` on the logs in `tests/outages`. The README there says where they come from.

mod answers;
mod archives;
mod cases;
mod clocks;
mod judge;
mod lasting;
mod laws;
mod levels;
mod members;
mod names;
mod noise;
mod parts;
mod recoveries;
mod releases;
mod remedies;
mod reworded;
mod screen;
mod sentences;
mod starts;
mod summary;
mod symptoms;
mod table;
mod timeline;
mod times;
mod wrappers;
