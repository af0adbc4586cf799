//! The reasons why a call has no answer.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use raftarium_core::sessions::SessionError;
use serde::{Deserialize, Serialize};

/// The result of a service's own functions. Every error fits into it.
pub type Result<T, E = Box<dyn std::error::Error + Send + Sync>> = std::result::Result<T, E>;

/// Returns the message of a panic.
pub(crate) fn panic_text(panic: &(dyn std::any::Any + Send)) -> &str {
    let owned = || panic.downcast_ref::<String>().map(String::as_str);
    panic.downcast_ref::<&str>().copied().or_else(owned).unwrap_or("it has no message")
}

/// Runs code of the service. Returns the message of its panic as an error.
pub(crate) fn catch_panic<T>(run: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(run)).map_err(|panic| panic_text(&*panic).into())
}

/// Why a call has no answer.
//
// Servers of different versions exchange it, so new variants come last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The command will never take effect.
    #[error("{0}")]
    Refused(Arc<str>),
    /// The session does not accept the command. [`SessionError`] says whether it can have taken effect.
    #[error("{0}")]
    Session(#[source] SessionError),
    /// The command may have taken effect, or may still do so. A repetition is safe only in the same session.
    #[error("no answer in time, so the outcome is unknown: {0}")]
    Unknown(Arc<str>),
    /// This server has stopped. The command may have taken effect.
    #[error("this server has stopped: {0}")]
    Stopped(Arc<str>),
    /// Too many calls wait at this server, so this one has not begun. See [`Options::waiting_max`](crate::Options::waiting_max).
    #[error("this server is busy: {0}")]
    Busy(Arc<str>),
}
