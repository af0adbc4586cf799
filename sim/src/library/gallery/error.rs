//! Errors in the text of a lesson.

use alloc::boxed::Box;
use alloc::string::String;

use crate::files::scenario::TextError;
use crate::files::share::ShareError;
use crate::model::run::RunError;

/// The error for a text that is not a valid lesson.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum LessonError {
    /// The text cannot be parsed.
    #[error("{0}")]
    Text(TextError),
    /// The text is a scenario, but its run cannot begin.
    #[error("{reason}")]
    Scenario {
        /// The reason, with its position.
        reason: String,
    },
    /// The text is neither a scenario nor a valid run.
    #[error("{0}{more}", more = if **.0 == ShareError::NoRun { ", or a scenario, with `steps`" } else { "" })]
    Share(Box<ShareError>),
    /// The run cannot be replayed.
    #[error("{0}")]
    Run(RunError),
}
