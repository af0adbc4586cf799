//! Handles Ctrl-C.

use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

static INTERRUPTED: AtomicBool = AtomicBool::new(false);
/// Whether the program waits for a person to type its input.
static TYPING: AtomicBool = AtomicBool::new(false);
static WATCHED: Once = Once::new();
/// The exit code that shells use: 128 plus the number of the signal.
const CODE: i32 = 130;

/// Handles Ctrl-C, SIGTERM and SIGHUP from now on. The first one asks the program to finish, the second one exits at once.
pub(crate) fn watch() {
    // Where signals cannot be caught, they keep their default effect.
    WATCHED.call_once(|| {
        let _ = ctrlc::set_handler(interrupt);
        #[cfg(unix)]
        {
            use signal_hook::consts::{SIGHUP, SIGTERM};
            if let Ok(mut signals) = signal_hook::iterator::Signals::new([SIGTERM, SIGHUP]) {
                std::thread::spawn(move || signals.forever().for_each(|_| interrupt()));
            }
        }
    });
}

/// Lets the first Ctrl-C end the program. It would end the writer of a pipe, but it doesn't end a terminal's input.
pub(super) fn begin_typing() {
    TYPING.store(true, Ordering::SeqCst);
}

/// Lets the first Ctrl-C keep the results again.
pub(super) fn end_typing() {
    TYPING.store(false, Ordering::SeqCst);
}

fn interrupt() {
    if INTERRUPTED.swap(true, Ordering::SeqCst) || TYPING.load(Ordering::SeqCst) {
        std::process::exit(CODE);
    }
}

/// Whether Ctrl-C asked the program to finish.
pub(crate) fn wanted() -> bool {
    INTERRUPTED.load(Ordering::SeqCst)
}
