//! Spreads the work on a large batch of lines over several cores.

/// A part has at least this many items. Fewer aren't worth a thread.
const PART_MIN: usize = 2_000;
/// The rest of the work is done in order, so more threads would only wait.
const THREADS_MAX: usize = 4;

/// Returns the results of `work` for parts of `items`, in their order. The number of parts depends on the machine.
pub(super) fn in_parts<'a, T: Sync, R: Send>(items: &'a [T], work: impl Fn(&'a [T]) -> R + Sync) -> Vec<R> {
    if cfg!(target_family = "wasm") || items.len() < 2 * PART_MIN {
        return vec![work(items)];
    }
    let cores = std::thread::available_parallelism().map_or(1, usize::from).min(THREADS_MAX);
    let (first, rest) = items.split_at(items.len().div_ceil(cores).max(PART_MIN));
    std::thread::scope(|scope| {
        let work = &work;
        let start = |part| (part, std::thread::Builder::new().spawn_scoped(scope, move || work(part)));
        let others: Vec<_> = rest.chunks(first.len()).map(start).collect();
        let finished = others.into_iter().map(|(part, thread)| match thread {
            Ok(thread) => thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
            Err(_) => work(part),
        });
        std::iter::once(work(first)).chain(finished).collect()
    })
}

/// Returns the result of `work` for each item.
pub(super) fn map<'a, T: Sync, R: Send>(items: &'a [T], work: impl Fn(&'a T) -> R + Sync) -> Vec<R> {
    let mut parts = in_parts(items, |part| part.iter().map(&work).collect::<Vec<R>>()).into_iter();
    let mut all = parts.next().unwrap_or_default();
    parts.for_each(|part| all.extend(part));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_item_has_one_result_in_its_place() {
        for length in [0, 1, 2 * PART_MIN - 1, 2 * PART_MIN, 2 * PART_MIN + 1, 10 * PART_MIN + 3] {
            let items = Vec::from_iter(0..length);
            assert!(map(&items, |item| item + 1).into_iter().eq(1..=length), "{length}");
        }
    }
}
