//! The two clusters of a comparison.

/// One of the clusters on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Side {
    /// The only cluster, without a comparison.
    #[default]
    Only,
    /// The original cluster.
    A,
    /// The cluster with the difference.
    B,
}

/// The prefix of all ids in cluster B.
const PREFIX: &str = "b-";

impl Side {
    /// Returns the id of an element in this cluster. `id` is its id on a page without a comparison.
    pub(crate) fn id(self, id: &str) -> String {
        match self {
            Self::Only | Self::A => id.to_owned(),
            Self::B => format!("{PREFIX}{id}"),
        }
    }

    /// Removes the prefix of cluster B from an id.
    pub(crate) fn without(id: &str) -> &str {
        id.strip_prefix(PREFIX).unwrap_or(id)
    }

    /// Returns a title for this cluster: `Log B`.
    pub(crate) fn title(self, title: &str) -> String {
        format!("{title}{}", self.after(" "))
    }

    /// Returns a name for this cluster: `Log entries of B`.
    pub(crate) fn name(self, name: &str) -> String {
        format!("{name}{}", self.after(" of "))
    }

    fn after(self, between: &str) -> String {
        match self {
            Self::Only => String::new(),
            Self::A => format!("{between}A"),
            Self::B => format!("{between}B"),
        }
    }

    pub(crate) const fn class(self) -> Option<&'static str> {
        match self {
            Self::Only => None,
            Self::A => Some("side-a"),
            Self::B => Some("side-b"),
        }
    }
}
