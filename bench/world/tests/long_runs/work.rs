//! Counts work as the bytes that a thread allocates. Each event and each copy of a world allocates, and unlike time, the
//! count is the same in every run.
#![allow(unsafe_code, reason = "a global allocator is an unsafe trait; this one hands every call on to the system's")]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

thread_local! {
    static BYTES: Cell<u64> = const { Cell::new(0) };
}

/// Returns the number of bytes that `action` allocates.
pub(crate) fn work<T>(action: impl FnOnce() -> T) -> u64 {
    let before = BYTES.get();
    std::hint::black_box(action());
    BYTES.get() - before
}

// SAFETY: every call goes to the system allocator with the caller's arguments.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        BYTES.set(BYTES.get() + layout.size() as u64);
        // SAFETY: the caller meets the conditions of `System`, which are the same.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, place: *mut u8, layout: Layout) {
        // SAFETY: as above.
        unsafe { System.dealloc(place, layout) }
    }

    unsafe fn realloc(&self, place: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        BYTES.set(BYTES.get() + size.saturating_sub(layout.size()) as u64);
        // SAFETY: as above.
        unsafe { System.realloc(place, layout, size) }
    }
}
