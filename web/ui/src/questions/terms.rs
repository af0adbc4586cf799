//! Turns a text into the terms that the ranking compares.
//!
//! A term is the stem of a word, or the stems of two neighbours without a space between them. Pairs tell "split vote"
//! from "split brain". They also let the spellings of a name meet: `PreVote`, `pre-vote` and `prevote` all give `prevot`.

/// Words that say nothing about the subject: the grammar of English, and the manners of forums.
const STOP_WORDS: &str = "a about actually advance algorithm also am an and any anybody anyone are aren as assume at \
    be because been being but by can cannot case clarify confused consider could currently deal did didn do does doesn \
    don e example explain for from g get gets got had handle handled handles handling happen happened happens has have \
    hello help here hi how however i if in into is isn it its just let like ll m may me might my normal now of on or \
    our paper please protocol question raft really s say says scenario seems should situation so some someone \
    something such suppose t than thank thanks that the their them then there these they thing think this those to \
    understand understanding us ve want was we were what when where which while why will with wondering would you your";

/// Other words and irregular forms, each with the word that the library uses.
const SYNONYMS: [(&str, &str); 27] = [
    ("node nodes peer peers replica replicas", "server"),
    ("master primary", "leader"),
    ("slave slaves secondary", "follower"),
    ("die dies died dead kill kills killed terminate terminated offline", "crash"),
    ("reboot reboots rebooted", "restart"),
    ("quorum quorums", "majority"),
    ("response responses respond responds responded", "reply"),
    ("ack acks acked acknowledgement acknowledgements acknowledgment", "acknowledge"),
    ("persistent persistence durable durability", "persist"),
    ("config configs conf", "configuration"),
    ("lost loss", "lose"),
    ("overwritten overwrote", "overwrite"),
    ("written wrote", "write"),
    ("sent", "send"),
    ("chosen chose", "choose"),
    ("became", "become"),
    ("idx indices", "index"),
    ("vs", "versus"),
    ("fig", "figure"),
    ("1", "one"),
    ("2", "two"),
    ("3", "three"),
    ("4", "four"),
    ("5", "five"),
    ("6", "six"),
    ("7", "seven"),
    ("8", "eight"),
];

/// Words that ask for a definition, beside those among the stop words.
const DEFINING_WORDS: &str = "define defined definition exactly mean meaning means meant";

/// The shortest stem. Without a limit, "ring" and "red" would both become "r".
const STEM_MIN: usize = 3;

/// The terms of a text, in their order and with their repetitions.
#[derive(Debug, Default)]
pub(super) struct Terms {
    pub(super) words: Vec<String>,
    pub(super) pairs: Vec<String>,
}

impl Terms {
    pub(super) fn of(text: &str) -> Self {
        let mut terms = Self::default();
        let mut previous: Option<String> = None;
        for word in split_words(text).split_whitespace() {
            if is_among(STOP_WORDS, word) {
                continue;
            }

            let stem = stem(usual_word(word));
            if let Some(previous) = previous.replace(stem.clone()) {
                terms.pairs.push(previous + &stem);
            }
            if has_own_meaning(word) {
                terms.words.push(stem);
            }
        }
        terms
    }
}

/// Returns all stems of a text as one word. "What does term mean?", "define terms" and "term" have the same subject.
pub(crate) fn subject(text: &str) -> String {
    let words = split_words(text);
    let telling =
        words.split_whitespace().filter(|word| !is_among(STOP_WORDS, word) && !is_among(DEFINING_WORDS, word));
    telling.map(|word| stem(usual_word(word))).collect()
}

/// Returns the words in lower case, with spaces between them. `commitIndex` is two words, and a link is none.
fn split_words(text: &str) -> String {
    let mut words = String::new();
    for piece in text.split_whitespace().filter(|piece| !piece.contains("://")) {
        let mut previous = ' ';
        for letter in piece.chars() {
            if previous.is_ascii_lowercase() && letter.is_ascii_uppercase() {
                words.push(' ');
            }
            words.push(if letter.is_ascii_alphanumeric() { letter.to_ascii_lowercase() } else { ' ' });
            previous = letter;
        }
        words.push(' ');
    }
    words
}

fn is_among(list: &str, word: &str) -> bool {
    // The first test is much faster, and rules out most words.
    list.contains(word) && list.split(' ').any(|listed| listed == word)
}

fn usual_word(word: &str) -> &str {
    SYNONYMS.iter().find(|(others, _)| is_among(others, word)).map_or(word, |(_, usual)| usual)
}

/// Whether a word counts alone. The "8" of "Figure 8", the "no" of "no-op" and names such as "S1" count only in pairs.
const fn has_own_meaning(word: &str) -> bool {
    word.len() >= STEM_MIN
}

/// Removes the endings of an ASCII word, so that "commits", "committed" and "committing" all become "commit".
fn stem(word: &str) -> String {
    let singular = if word.ends_with("ss") { word } else { without_ending(word, &["s"]) };
    let uninflected = without_ending(singular, &["ing", "ed", "e"]);
    let mut stem = without_ending(uninflected, &["ion"]).to_owned();

    // English doubles a letter before an ending, and turns "entry" into "entries".
    match stem.as_bytes() {
        [_, _, .., before, last] if before == last => _ = stem.pop(),
        [_, _, .., b'y'] => {
            stem.pop();
            stem.push('i');
        }
        _ => {}
    }
    stem
}

fn without_ending<'a>(word: &'a str, endings: &[&str]) -> &'a str {
    let mut stems = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    stems.find(|stem| stem.len() >= STEM_MIN).unwrap_or(word)
}

/// Whether `typed` is `term` with one letter added, missing or wrong, or with two neighbours swapped. The first letter
/// must be right, because "selection" is no attempt at "election".
pub(super) fn is_typo(typed: &str, term: &str) -> bool {
    let same = typed.bytes().zip(term.bytes()).take_while(|(one, other)| one == other).count();
    if same == 0 {
        return false;
    }

    match (&typed.as_bytes()[same..], &term.as_bytes()[same..]) {
        ([_, rest @ ..], other) | (other, [_, rest @ ..]) if rest == other => true,
        ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b) == (d, c) && rest == other => true,
        ([_, rest @ ..], [_, other @ ..]) => rest == other,
        _ => false,
    }
}
