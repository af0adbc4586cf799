//! Makes foreign text harmless for terminals and shells. `raftarium_sim::story` has counts and lists.

use std::path::Path;

use raftarium_observe::status::is_control;
pub(crate) use raftarium_observe::status::plain;

/// Returns a text with escapes, such as `\u{1b}`, for its control characters. Line breaks and tabs stay.
pub(crate) fn visible(text: &str) -> String {
    replaced(text, |character| character.escape_unicode().to_string())
}

/// Returns a [visible] text as a part of a line.
pub(crate) fn part(text: &str) -> String {
    visible(text).replace('\n', "\\n").replace('\t', " ")
}

/// Replaces the control characters, except line breaks and tabs.
pub(crate) fn replaced(text: &str, by: impl Fn(char) -> String) -> String {
    let mut visible = String::with_capacity(text.len());
    for character in text.chars() {
        if is_control(character) && !matches!(character, '\n' | '\t') {
            visible.push_str(&by(character));
        } else {
            visible.push(character);
        }
    }
    visible
}

/// Returns a [plain] text as one argument for a POSIX shell.
pub(crate) fn quote(text: &str) -> String {
    let text = plain(text);
    let is_safe = |character: char| character.is_ascii_alphanumeric() || "-_./:=,@%+".contains(character);
    // zsh expands `=word`.
    let stays = !text.is_empty() && !text.starts_with('=') && text.chars().all(is_safe);
    if stays { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}

/// Returns a path as an argument of a printed command.
pub(crate) fn argument(path: &Path) -> String {
    quote(&path.display().to_string())
}

/// Joins alternatives: `a`, `a or b`, `a, b or c`.
pub(crate) fn choice(words: &[String]) -> String {
    match words {
        [first @ .., last] if !first.is_empty() => format!("{} or {last}", first.join(", ")),
        _ => words.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_cannot_control_the_terminal() {
        assert_eq!(visible("\u{1b}[2J a\tb\n\u{9b}1m \u{202e}"), "\\u{1b}[2J a\tb\n\\u{9b}1m \\u{202e}");
        assert_eq!(part("a\r\n$ b"), "a\\u{d}\\n$ b");
    }

    #[test]
    fn arguments_are_quoted_if_a_shell_would_change_them() {
        for (text, expected) in [
            ("found/1-small.json", "found/1-small.json"),
            ("my run.json", "'my run.json'"),
            ("it's", "'it'\\''s'"),
            ("=ls", "'=ls'"),
            ("", "''"),
            ("a\nb\u{1b}[2J", "'a\u{fffd}b\u{fffd}[2J'"),
        ] {
            assert_eq!(quote(text), expected);
        }
    }

    #[test]
    fn a_shell_sees_the_same_text() {
        if !raftarium_kit::has_shell("quoted text in a shell") {
            return;
        }

        for text in ["infra1", "", "it's", "$(echo x)", "`id`; ls", "a\\b \"c\" !x *", "http://10.0.0.1:2380", "-n"] {
            let command = format!("printf '%s' {}", quote(text));
            let output = std::process::Command::new("sh").args(["-c", &command]).output().expect("a shell");
            assert_eq!(String::from_utf8_lossy(&output.stdout), text, "{command}");
        }
    }
}
