//! Reads `messages.tsv`, and finds its rows by the start of a message.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::{About, Meaning};

/// The table in small letters. Releases differ in their capitals.
static TEXT: LazyLock<String> = LazyLock::new(|| include_str!("messages.tsv").to_ascii_lowercase());
pub(super) static TABLE: LazyLock<Table> = LazyLock::new(Table::new);

/// The first bytes of a message.
type Start = [u8; 4];

/// A message, or an error that can stand in many messages.
#[derive(Clone, Copy, Debug)]
pub(super) struct Row {
    pub(super) program: &'static str,
    /// `None` if only an error in the line can have a meaning.
    pub(super) meaning: Option<Meaning>,
    pub(super) about: About,
    /// The first and the last minor release with this text.
    #[cfg_attr(not(test), expect(dead_code, reason = "tests compare them with the recordings"))]
    pub(super) versions: [&'static str; 2],
    pub(super) pattern: &'static str,
    /// Conditions with tabs between them. Each has alternatives with `|` between them.
    contains: &'static str,
}

#[derive(Default)]
pub(super) struct Table {
    messages: BTreeMap<Start, Vec<Row>>,
    /// The messages that begin with a value.
    pub(super) unindexed: Vec<Row>,
    /// The first one that fits counts.
    pub(super) errors: Vec<Row>,
}

impl Table {
    fn new() -> Self {
        let mut table = Self::default();
        for row in all().flatten() {
            match start(row.pattern) {
                _ if row.pattern == "*" => table.errors.push(row),
                Some(start) if !start.contains(&b'{') => table.messages.entry(start).or_default().push(row),
                _ => table.unindexed.push(row),
            }
        }
        table
    }

    /// Returns the messages with the same first bytes as `text`.
    pub(super) fn starting_like(&self, text: &str) -> &[Row] {
        start(text).and_then(|start| self.messages.get(&start)).map_or(&[], Vec::as_slice)
    }
}

impl Row {
    /// Whether the message begins with the pattern.
    pub(super) fn fits(&self, message: &str) -> bool {
        // Most rows differ early.
        let fixed = self.pattern.bytes().take_while(|byte| !matches!(byte, b'{' | b'$'));
        if fixed.zip(message.bytes()).any(|(wanted, found)| wanted != found.to_ascii_lowercase()) {
            return false;
        }
        // A leading value is one word, such as an id.
        let (pattern, message) = match self.pattern.strip_prefix("{} ") {
            Some(pattern) => (pattern, message.split_once(' ').map_or("", |(_, rest)| rest)),
            None => (self.pattern, message),
        };
        let mut parts = pattern.trim_end_matches('$').split("{}");
        let first = parts.next().unwrap_or_default();
        let Some((_, rest)) =
            message.split_at_checked(first.len()).filter(|(start, _)| start.eq_ignore_ascii_case(first))
        else {
            return false;
        };
        let rest = rest.to_ascii_lowercase();
        let rest = parts.try_fold(rest.as_str(), |rest, part| Some(rest.split_once(part)?.1));
        rest.is_some_and(|rest| !pattern.ends_with('$') || rest.is_empty() || rest.starts_with(':'))
    }

    /// Whether the row has no conditions.
    pub(super) fn is_open(&self) -> bool {
        self.contains.is_empty()
    }

    /// Whether a text of small letters meets all conditions.
    pub(super) fn is_in(&self, text: &str) -> bool {
        self.contains.split('\t').all(|condition| condition.split('|').any(|part| text.contains(part)))
    }

    /// Of several rows that fit, the one with the most conditions counts, and then the longest one.
    pub(super) fn rank(&self) -> (usize, usize) {
        (self.contains.split_terminator('\t').count(), self.pattern.len())
    }
}

fn start(text: &str) -> Option<Start> {
    Some(text.as_bytes().first_chunk()?.map(|byte| byte.to_ascii_lowercase()))
}

/// Returns all rows, with `None` for a malformed one.
pub(super) fn all() -> impl Iterator<Item = Option<Row>> {
    let mut kind = [""; 3];
    TEXT.lines().skip(1).map(move |line| {
        let mut cells = line.splitn(7, '\t');
        let [program, meaning, about, first, last, pattern, contains] = [(); 7].map(|()| cells.next().unwrap_or(""));
        if !program.is_empty() {
            kind = [program, meaning, about];
        }
        let [program, meaning, about] = kind;
        let meaning = if meaning == "-" { None } else { Some(named(meaning)?) };
        let about = match about {
            "self" => About::Own,
            "peer" => About::Peer,
            "client" => About::Client,
            "other" => About::Other,
            "any" => About::Any,
            _ => return None,
        };
        (!pattern.is_empty()).then_some(Row { program, meaning, about, versions: [first, last], pattern, contains })
    })
}

fn named(name: &str) -> Option<Meaning> {
    Some(match name {
        "harmless" => Meaning::Harmless,
        "transient" => Meaning::Transient,
        "effect" => Meaning::Effect,
        "write_fails" => Meaning::WriteFails,
        "slow" => Meaning::Slow,
        "slow_disk" => Meaning::SlowDisk,
        "disk_full" => Meaning::DiskFull,
        "disk_error" => Meaning::DiskError,
        "quota" => Meaning::Quota,
        "damaged" => Meaning::Damaged,
        "forgot" => Meaning::Forgot,
        "diverged" => Meaning::Diverged,
        "other_version" => Meaning::OtherVersion,
        "other_cluster" => Meaning::OtherCluster,
        "removed" => Meaning::Removed,
        "certificate" => Meaning::Certificate,
        "name_resolution" => Meaning::NameResolution,
        "wrong_address" => Meaning::WrongAddress,
        "bad_timeouts" => Meaning::BadTimeouts,
        "bad_setting" => Meaning::BadSetting,
        "port_taken" => Meaning::PortTaken,
        "locked" => Meaning::Locked,
        "no_permission" => Meaning::NoPermission,
        "no_memory" => Meaning::NoMemory,
        "no_descriptors" => Meaning::NoDescriptors,
        "sealed" => Meaning::Sealed,
        "clock" => Meaning::Clock,
        "forced" => Meaning::Forced,
        _ => return None,
    })
}
