//! The keys that the focused element needs itself. Shortcuts leave them alone.

/// The focused element, by the keys that it needs itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    Nothing,
    /// Needs the space bar, for example a checkbox.
    Button,
    /// A button that was reached with the keyboard. Needs the space bar and letters.
    Control,
    /// Needs letters and arrows.
    Choice,
    /// Needs all keys.
    Text,
}

impl Focus {
    /// Whether the element is a form field, which needs letters and arrows.
    pub(crate) const fn is_field(self) -> bool {
        matches!(self, Self::Text | Self::Choice)
    }
}
