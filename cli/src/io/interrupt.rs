//! Handles Ctrl-C.

use std::sync::Once;
use std::sync::atomic::{AtomicBool, Ordering};

static INTERRUPTED: AtomicBool = AtomicBool::new(false);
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

fn interrupt() {
    if INTERRUPTED.swap(true, Ordering::SeqCst) {
        std::process::exit(CODE);
    }
}

/// Whether Ctrl-C asked the program to finish.
pub(crate) fn wanted() -> bool {
    INTERRUPTED.load(Ordering::SeqCst)
}
