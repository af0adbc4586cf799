//! Handles Ctrl-C.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

static INTERRUPTED: AtomicBool = AtomicBool::new(false);
static WATCHED: OnceLock<bool> = OnceLock::new();
/// The exit code that shells use: 128 plus the number of the signal.
const CODE: i32 = 130;

/// Handles Ctrl-C from now on. The first one asks the program to finish, the second one exits at once.
pub(crate) fn watch() {
    WATCHED.get_or_init(|| {
        let watching = ctrlc::set_handler(|| {
            if INTERRUPTED.swap(true, Ordering::SeqCst) {
                std::process::exit(CODE);
            }
        });
        // Where signals cannot be caught, Ctrl-C keeps its default effect.
        watching.is_ok()
    });
}

/// Whether Ctrl-C asked the program to finish.
pub(crate) fn wanted() -> bool {
    INTERRUPTED.load(Ordering::SeqCst)
}
