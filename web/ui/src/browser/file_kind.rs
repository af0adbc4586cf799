//! Recognizes an opened file by its first bytes, because people and browsers rename files.

use raftarium_observe::check::Recording;
use raftarium_sim::flight;
use serde_json::{Deserializer, Value};

/// The number of bytes that decide the kind. The first message of a recording can follow many lines of a log.
pub(crate) const START_BYTES: u32 = 1 << 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FileKind {
    /// The flight recording of a real server.
    Flight,
    /// A student's answers in the exam.
    ExamResult,
    /// The recorded messages of another Raft.
    Recording,
    /// A log with several JSON objects.
    JsonLog,
    /// One JSON object, such as a run or a lecture. It can be damaged.
    Object,
    Other,
}

impl FileKind {
    pub(crate) fn of(start: &str) -> Self {
        if start.as_bytes().starts_with(&flight::MAGIC) {
            return Self::Flight;
        }

        // A crash can leave zeros at the start of a file.
        let text = start.trim_start_matches('\0').trim_start();

        if text.lines().any(is_line_of_recording) {
            Self::Recording
        } else if !text.starts_with('{') {
            Self::Other
        } else if text.contains(r#""exam":"Raftarium""#) {
            Self::ExamResult
        } else if has_several_values(text) {
            Self::JsonLog
        } else {
            Self::Object
        }
    }
}

fn is_line_of_recording(line: &str) -> bool {
    // A failed test can end before its first message. A replay file has a `finding` too, but names no test.
    let is_verdict = line.contains(r#""test":"#) && line.contains(r#""finding":{"#);
    // The JSON logs of Nomad and Consul have a field `rpc` too.
    let is_message = Recording::is_one(line) && !line.contains(r#""@message":"#);
    is_verdict || is_message
}

fn has_several_values(text: &str) -> bool {
    let mut values = Deserializer::from_str(text).into_iter::<Value>();
    matches!((values.next(), values.next()), (Some(Ok(_)), Some(Ok(_))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_content_decides_the_kind() {
        let cases = [
            ("RAFTFLY\n\u{1}", FileKind::Flight),
            (r#"{"answers":[],"exam":"Raftarium"}"#, FileKind::ExamResult),
            (r#"{"to":2,"rpc":"RequestVote","args":{}}"#, FileKind::Recording),
            ("=== RUN Test\n{\"to\":2,\"rpc\":\"RequestVote\"}", FileKind::Recording),
            (r#"{"test":"seed 1","finding":{}}"#, FileKind::Recording),
            (r#"{"found":{"finding":{}}}"#, FileKind::Object),
            (" {\"version\":1,\"parts\":[\n{}\n]}\n", FileKind::Object),
            ("{\"version\":1,\"parts\":[\n{}\n{}", FileKind::Object),
            ("{\"level\":\"info\"}\n{\"level\":\"warn\"}\n{\"le", FileKind::JsonLog),
            ("{\"@message\":\"error\",\"rpc\":\"Node.Register\"}\n{\"@message\":\"retry\"}", FileKind::JsonLog),
            ("raft: entering follower state", FileKind::Other),
            ("", FileKind::Other),
        ];
        for (text, kind) in cases {
            assert_eq!(FileKind::of(text), kind, "{text}");
        }
    }
}
