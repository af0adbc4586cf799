//! Chooses the fullest label of an arrow that fits into its space.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::{Arrow, Cause, Roles, words};
use crate::pictures::panel::{Labels, text_width};

/// The space for a label.
#[derive(Clone, Copy)]
pub(super) struct Space {
    pub(super) width: i32,
    pub(super) lines: i32,
    /// The size of the type.
    pub(super) size: i32,
}

impl Space {
    /// Returns the lines of the label: the reasons of a lit arrow, or else its rule.
    pub(super) fn label(self, roles: &Roles, arrow: Arrow, labels: &Labels) -> Vec<String> {
        let causes = roles.causes_of(arrow);
        let Some((cause, servers)) = causes.first() else {
            let rule = labels.text(words::rule_key(arrow), words::rule(arrow));
            return if roles.is_labelled { self.wrapped(rule) } else { Vec::new() };
        };
        if let Some(deed) = labels.find(words::deed_key(*cause)) {
            let names = Vec::from_iter(servers.iter().map(NodeId::to_string)).join(", ");
            let whole = self.wrapped(&format!("{names} {deed}"));
            return if self.holds(&whole) { whole } else { self.wrapped(deed) };
        }

        let sentence = |(cause, servers): &(Cause, Vec<NodeId>)| {
            format!("{} {}", words::names(servers), words::deed(*cause, servers.len()))
        };

        let with_role = |it: &(Cause, Vec<NodeId>)| format!("{}{}", words::former_role(arrow, &it.1), sentence(it));

        // A label first loses the role, then its older reasons, then the names, and then the number of servers.
        let deed = words::deed(*cause, servers.len());
        let latest = || causes.iter().take(2);
        let mut labels = vec![Vec::from_iter(latest().map(with_role)), Vec::from_iter(latest().map(sentence))];
        for who in [words::names(servers), words::count(servers)] {
            let whole = format!("{who} {deed}");
            labels.extend([vec![whole.clone()], vec![who, deed.clone()], self.wrapped(&whole)]);
        }
        labels.into_iter().find(|lines| self.holds(lines)).unwrap_or_else(|| self.wrapped(&words::deed(*cause, 1)))
    }

    fn holds(self, lines: &[String]) -> bool {
        i32::try_from(lines.len()).is_ok_and(|count| count <= self.lines) && lines.iter().all(|line| self.fits(line))
    }

    fn fits(self, line: &str) -> bool {
        text_width(line, self.size) <= self.width
    }

    /// Breaks a text at its spaces.
    fn wrapped(self, text: &str) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split(' ') {
            match lines.last_mut() {
                Some(line) if self.fits(&format!("{line} {word}")) => *line = format!("{line} {word}"),
                _ => lines.push(word.into()),
            }
        }
        lines
    }
}
