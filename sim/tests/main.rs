//! The behaviour of simulated worlds. Each file covers one topic.

mod attacks;
mod bad_input;
mod beside;
mod branches;
mod clients;
mod compare;
mod episodes;
mod faults;
mod figure;
mod format;
mod late;
mod membership;
mod network;
mod of_run;
mod recordings;
mod scenario;
mod share;
mod shrink;
mod stored;
mod story;
mod swarm;
mod timeline;
mod whiteboard;
mod why;
mod world;
mod writes;
