//! Parses lines of JSON, on all cores if there are many.

use std::thread;

/// The number of lines that a thread parses at once.
const BLOCK: usize = 2_048;

/// The text of a line, its number, and its value.
type Parsed<'a, T> = (&'a str, usize, T);

/// Returns the lines that are not blank, in order.
pub(super) fn parse<'a, T: Send>(
    lines: impl Iterator<Item = (&'a str, usize)>,
    parse: &(impl Fn(&'a str) -> T + Sync),
) -> impl Iterator<Item = Parsed<'a, T>> {
    let mut lines = lines.filter(|(text, _)| !text.trim().is_empty());
    let block = move |lines: &[(&'a str, usize)]| {
        Vec::from_iter(lines.iter().map(|&(text, number)| (text, number, parse(text))))
    };
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let rounds = std::iter::from_fn(move || {
        let lines: Vec<_> = lines.by_ref().take(cores * BLOCK).collect();
        let mut blocks = lines.chunks(BLOCK);
        let first = blocks.next()?;
        if cfg!(target_family = "wasm") {
            return Some(vec![block(&lines)]);
        }
        Some(thread::scope(|scope| {
            let others: Vec<_> =
                blocks.map(|lines| (lines, thread::Builder::new().spawn_scoped(scope, move || block(lines)))).collect();
            // The system may have no thread left.
            let others = others
                .into_iter()
                .map(|(lines, thread)| thread.ok().and_then(|it| it.join().ok()).unwrap_or_else(|| block(lines)));
            [block(first)].into_iter().chain(others).collect()
        }))
    });
    rounds.flatten().flatten()
}
