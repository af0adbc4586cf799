//! The visitor's accessibility settings, which every picture follows.

/// Accessibility settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) struct Accessibility {
    /// Whether to reduce motion. Messages then do not travel.
    pub(crate) still: bool,
    /// Whether to use large type.
    pub(crate) large: bool,
}
