//! Takes the message from a quoted line, for people.

use crate::explain::read::line::{Line, quoted};

/// The fields of a line in JSON that show a cause.
const TELLING: [&str; 9] = [
    "took",
    "exceeded-duration",
    "time spent",
    "alarm",
    "remote-peer-id",
    "peer-id",
    "peer",
    "server-id",
    "last-leader-addr",
];

/// Returns the message of a line, without what surrounds it. The end of a long line can be missing.
pub(crate) fn message(text: &str) -> String {
    // JSON can hold line breaks, and the commands of a terminal.
    let words = decoded(text).replace(char::is_control, " ");
    Vec::from_iter(words.split(' ').filter(|word| !word.is_empty())).join(" ")
}

fn decoded(text: &str) -> String {
    let line = Line::read(text);
    // The reader of JSON stops at the first cut of a shortened line, so later fields are searched by their keys.
    let value = |keys: &[&str]| {
        let (_, rest) = keys.iter().find_map(|key| text.split_once(&format!("\"{key}\":")))?;
        Some(quoted(rest).unwrap_or_else(|| rest.trim_start_matches('"').into()))
    };
    let error = || value(&["error", "err"]);

    if line.stamp.is_some() && !line.text.starts_with('{') && !line.text.trim().is_empty() {
        let text_of = |key: &str| line.fields.text(key);
        let telling = TELLING.iter().filter_map(|key| Some(format!(" {key}={}", text_of(key)?)));
        let error = match text_of("error") {
            None if line.is_cut => error().map(|error| format!(": {error}")),
            error => error.map(|error| format!(": {error}")),
        };
        return telling.chain(error).fold(line.text.trim_end().to_owned(), |text, part| text + &part);
    }
    match (value(&["msg", "@message", "message"]), error()) {
        (Some(message), Some(error)) => format!("{message}: {error}"),
        (Some(message), None) => message.into(),
        (None, _) => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_read_only_the_message_of_a_line() {
        let line = r#"{"level":"warn","ts":"2026-12-21T19:30:46.839Z","msg":"lost a \"peer\"","id":"a1","error":"unexpected EOF"}"#;
        assert_eq!(message(line), "lost a \"peer\": unexpected EOF");
        assert_eq!(message(&line[..line.len() - 6]), "lost a \"peer\": unexpected");
        assert_eq!(message("2026/12/21 19:30:46 [WARN]  raft: no heartbeat"), "no heartbeat");
        assert_eq!(message("panic: wrong"), "panic: wrong");
    }
}
