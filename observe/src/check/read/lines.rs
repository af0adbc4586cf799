//! Parses lines of JSON, on all cores if there are many.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

/// The number of lines that a thread parses at once.
const BLOCK: usize = 128;
/// The largest number of blocks that wait for their turn.
const BLOCKS_MAX: usize = 64;

/// The text of a line, and its number.
pub(super) type Numbered<'a> = (&'a str, usize);

/// Passes each line that is not blank to `take`, in order, with its value. Each thread has its own `M` for `parse`.
pub(super) fn parse<'a, T: Send, M: Default>(
    lines: impl Iterator<Item = Numbered<'a>>,
    parse: &(impl Fn(&'a str, &mut M) -> T + Sync),
    take: &mut impl FnMut(Numbered<'a>, &mut T),
) {
    let (mut lines, mut memory) = (lines.filter(|(text, _)| !text.trim().is_empty()), M::default());
    loop {
        let round: Vec<_> = lines.by_ref().take(BLOCKS_MAX * BLOCK).collect();
        if round.is_empty() {
            return;
        }
        if cfg!(target_family = "wasm") || round.len() <= BLOCK {
            round.iter().for_each(|&line| take(line, &mut parse(line.0, &mut memory)));
        } else {
            share(&round, parse, take, &mut memory);
        }
    }
}

/// Other threads parse blocks ahead. This one takes the blocks in order, and parses one itself if it would have to wait.
fn share<'a, T: Send, M: Default>(
    lines: &[Numbered<'a>],
    parse: &(impl Fn(&'a str, &mut M) -> T + Sync),
    take: &mut impl FnMut(Numbered<'a>, &mut T),
    memory: &mut M,
) {
    let (blocks, claimed) = (Vec::from_iter(lines.chunks(BLOCK)), AtomicUsize::new(0));
    let parse_next = &|memory: &mut M| {
        let place = claimed.fetch_add(1, Ordering::Relaxed);
        Some((place, Vec::from_iter(blocks.get(place)?.iter().map(|(text, _)| parse(text, memory)))))
    };
    let mut parsed = Vec::from_iter(blocks.iter().map(|_| None));
    thread::scope(|scope| {
        let (sender, done) = mpsc::channel();
        for _ in 1..thread::available_parallelism().map_or(1, usize::from).min(4) {
            let sender = sender.clone();
            // If the system has no thread left, this one does all the work.
            _ = thread::Builder::new().spawn_scoped(scope, move || {
                let mut memory = M::default();
                std::iter::from_fn(|| parse_next(&mut memory)).try_for_each(|block| sender.send(block).ok())
            });
        }
        drop(sender);
        for (place, block) in blocks.iter().enumerate() {
            while parsed[place].is_none() {
                let next = done.try_recv().ok().or_else(|| parse_next(memory)).or_else(|| done.recv().ok());
                let (place, values) = next.expect("some thread has claimed each block");
                parsed[place] = Some(values);
            }
            block
                .iter()
                .zip(&mut parsed[place].take().unwrap_or_default())
                .for_each(|(&line, value)| take(line, value));
        }
    });
}
