//! Reads the first words of a row, which name a server or say what the row contains.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use super::words::{after_prefix, is_digit, is_number, is_one_letter, is_one_of};
use crate::whiteboard::names::after_word;

/// The most characters and words of a name.
const NAME_MAX: usize = 24;
const NAME_WORDS_MAX: usize = 3;

const NOUNS: &str = "server,node,peer,replica,machine,member,host,raft,节点,服务器";
const ROLES: &str = "leader,follower,candidate";
const INDEX_NAMES: &str = "index,indexes,indices,idx,log index,logindex,position,pos,slot,entry,索引,下标";
const TERM_NAMES: &str = "term,terms,log,logs,entries,任期,日志";
const COMMAND_NAMES: &str = "command,commands,cmd,value,values,data,op,命令";
/// These words remain after a name when the facts are gone, as in "leader for term 8".
const LEFTOVERS: &str = "for,of,in,is,has,term,terms,-,->";
/// Headings and the words of steps, with which no name begins.
const OTHER_WORDS: &str = "question,answer,example,figure,fig,step,steps,then,before,after,state,given,case,note,\
    edit,update,scenario,suppose,assume,section,time,problem,all,and,with,up,to,deliver,drop,copy,delay,term";

/// The first words of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Head {
    None,
    Indexes,
    /// The terms of the server in an earlier line.
    Terms,
    Commands,
    /// Words that can be a name. `roster.rs` decides whether they are.
    Name(String),
}

impl Head {
    /// Returns `None` if the words begin a sentence.
    pub(super) fn read(text: &str) -> Option<Self> {
        let text = text.replace("'s", " ").replace(['"', '\'', '*', ','], " ");
        let mut words: Vec<&str> = text.split_whitespace().filter(|word| !bare(word).is_empty()).collect();
        while words.len() > 1 && is_one_of(words[words.len() - 1], LEFTOVERS) {
            words.pop();
        }
        let Some(first) = words.first() else { return Some(Self::None) };
        let name = words.join(" ");

        // The corner of a table can say "Server" or "server/index", and the indexes follow it.
        if is_index_name(&name) || is_noun(&name) || is_plural_noun(&name) || name.contains(['\\', '/']) {
            return Some(Self::Indexes);
        }
        if is_one_of(&name, TERM_NAMES) {
            return Some(Self::Terms);
        }
        if is_one_of(&name, COMMAND_NAMES) {
            return Some(Self::Commands);
        }

        let is_long = words.len() > NAME_WORDS_MAX || name.chars().count() > NAME_MAX;
        let is_about_server = words.len() > 1 && first.ends_with(is_digit);
        if is_long || is_about_server || is_one_of(first, OTHER_WORDS) {
            return None;
        }
        plain_name(&name).map(Self::Name)
    }
}

/// Returns a name that a row and a step can contain. `1` becomes `S1`, and `a)` becomes `(a)`.
fn plain_name(name: &str) -> Option<String> {
    if is_number(name) {
        return Some(format!("S{name}"));
    }
    if is_one_letter(bare(name)) && bare(name) != name {
        return Some(format!("({})", bare(name)));
    }

    let name = name.replace(['(', ')', '[', ']', '{', '}'], " ").replace('#', "");
    let name = Vec::from_iter(name.split_whitespace()).join(" ");
    name.starts_with(char::is_alphabetic).then_some(name)
}

/// Removes the brackets of a name such as `(a)`.
pub(super) fn bare(name: &str) -> &str {
    name.trim_matches(['(', ')'])
}

/// Whether a step can't tell two names apart.
pub(super) fn is_same_name(one: &str, other: &str) -> bool {
    bare(one).eq_ignore_ascii_case(bare(other))
}

pub(super) fn is_noun(word: &str) -> bool {
    is_one_of(word, NOUNS)
}

fn is_plural_noun(word: &str) -> bool {
    word.strip_suffix('s').is_some_and(is_noun)
}

pub(super) fn is_role(word: &str) -> bool {
    is_one_of(word, ROLES)
}

pub(super) fn is_index_name(word: &str) -> bool {
    is_one_of(word.trim_end_matches(':'), INDEX_NAMES)
}

/// Whether a name has a form that is usual for servers, such as `S1`, `(a)`, `B`, `Node A` or `leader`.
pub(super) fn is_id(name: &str) -> bool {
    let mut words = name.split([' ', '-', '_']);
    let first = bare(words.next().unwrap_or_default());

    let begins_with_noun = NOUNS.split(',').any(|noun| after_prefix(first, noun).is_some());
    if is_role(first) || begins_with_noun && !is_plural_noun(name) {
        return true;
    }

    let is_short = is_one_letter(first) || first.ends_with(is_digit);
    is_short && first.starts_with(char::is_alphanumeric) && words.next().is_none()
}

/// Whether a server with this name leads, unless its row says otherwise.
pub(crate) fn implies_leader(name: &str) -> bool {
    after_word(name, "leader").is_some()
}
