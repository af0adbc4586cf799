//! Decides whether the version of a program fits.

use std::fmt;

/// The versions of a program that this repository can use.
#[derive(Debug)]
pub(super) enum Fits {
    /// Only this version.
    Exactly(String),
    /// Each release from this version on, such as `[0, 21]`.
    AtLeast(Vec<u32>),
}

impl Fits {
    /// Reads a requirement such as `>=0.21`.
    pub(super) fn at_least(requirement: &str) -> Option<Self> {
        numbers(requirement.strip_prefix(">=")?).map(Self::AtLeast)
    }

    /// Whether the `output` of `--version` has a version that fits, as a whole word.
    pub(super) fn is_reported_in(&self, output: &str) -> bool {
        output.split_whitespace().any(|word| match self {
            Self::Exactly(version) => word == version,
            Self::AtLeast(oldest) => numbers(word).is_some_and(|version| version >= *oldest),
        })
    }
}

impl fmt::Display for Fits {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Exactly(version) => formatter.write_str(version),
            Self::AtLeast(oldest) => {
                write!(formatter, "{} or newer", Vec::from_iter(oldest.iter().map(u32::to_string)).join("."))
            }
        }
    }
}

/// Returns the parts of a version. A pre-release such as `0.22.0-beta.1` has none, because Trunk's own check refuses it, too.
fn numbers(version: &str) -> Option<Vec<u32>> {
    version.split('.').map(|part| part.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_complete_version_matches() {
        for (output, version, expected) in [
            ("wasm-bindgen 0.2.130 (abc)", "0.2.130", true),
            ("wasm-bindgen 0.2.130\n", "0.2.13", false),
            ("wasm-opt version 132 (version_132)", "132", true),
            ("wasm-opt version 1321", "132", false),
            ("", "132", false),
        ] {
            assert_eq!(Fits::Exactly(version.to_owned()).is_reported_in(output), expected, "{output} {version}");
        }
    }

    #[test]
    fn each_release_from_the_oldest_version_on_fits() {
        let fits = Fits::at_least(">=0.21").unwrap();
        for version in ["0.21.0", "0.21.14", "0.22.1", "0.100.0", "1.0.0"] {
            assert!(fits.is_reported_in(&format!("trunk {version}\n")), "{version}");
        }
        for version in ["0.20.3", "0.9.2", "0.22.0-beta.1", ""] {
            assert!(!fits.is_reported_in(&format!("trunk {version}\n")), "{version}");
        }
    }

    #[test]
    fn a_requirement_of_another_form_is_refused() {
        for requirement in ["0.21", "^0.21", ">=0.21, <0.23", "*"] {
            assert!(Fits::at_least(requirement).is_none(), "{requirement}");
        }
    }
}
