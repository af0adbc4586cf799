//! Recognises a call by its shape, and finds the fields of Figure 2 in it.

use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::Read;
use super::fields::{Field, Fields, IGNORED, Names, OURS, has, plain};
use super::values::{Name, Number, reason};
use crate::check::event::Kind;

/// A request, a reply, or both. Indexes are as the program counts them.
#[derive(Debug, Default)]
pub(super) struct Call<'a> {
    pub(super) kind: Kind,
    pub(super) request: Option<Request<'a>>,
    pub(super) reply: Option<Reply<'a>>,
    /// Each name that is not the one of Figure 2, with its meaning.
    pub(super) guesses: Vec<(String, &'static str)>,
}

#[derive(Debug, Default)]
pub(super) struct Request<'a> {
    pub(super) term: Number,
    pub(super) sender: Option<Name<'a>>,
    /// The last entry of a candidate or a snapshot, or the entry before the new ones.
    pub(super) index: Number,
    pub(super) index_term: Number,
    pub(super) entries: Vec<LogEntry<'a>>,
    pub(super) commit: Number,
}

#[derive(Debug)]
pub(super) struct Reply<'a> {
    pub(super) term: Option<Number>,
    pub(super) says: Says<'a>,
    pub(super) matched: Option<Number>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Says<'a> {
    Flag(bool),
    /// One of several values, such as an error code.
    Code(&'a RawValue),
    Nothing,
}

#[derive(Debug, Default)]
pub(super) struct LogEntry<'a> {
    pub(super) term: Number,
    pub(super) command: Option<&'a RawValue>,
    pub(super) has_voters: bool,
}

impl<'de: 'a, 'a> Deserialize<'de> for LogEntry<'a> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Entry;
        impl<'de> Visitor<'de> for Entry {
            type Value = LogEntry<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an entry with a term")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let (mut entry, mut term) = (LogEntry::default(), None);
                while let Some(name) = map.next_key::<&str>()? {
                    match name {
                        "Term" | "term" => term = Some(map.next_value()?),
                        _ if entry.command.is_none() && is_command(name) => {
                            entry.command = map.next_value()?;
                        }
                        _ if term.is_none() && (name.contains("Term") || name.contains("term")) => {
                            term = Some(map.next_value()?);
                        }
                        _ => {
                            let value: Option<&RawValue> = map.next_value()?;
                            entry.has_voters |= value.is_some() && name.eq_ignore_ascii_case("voters");
                        }
                    }
                }
                Ok(LogEntry { term: term.ok_or_else(|| serde::de::Error::missing_field("Term"))?, ..entry })
            }
        }
        from.deserialize_map(Entry)
    }
}

fn is_command(name: &str) -> bool {
    let is_like = |name: &str| {
        (name == "op" || has(name, "command|cmd|data|value|payload|msg|content|body|operation"))
            && !has(name, "index|idx|term|valid|type")
    };
    name == "Command" || name != "Index" && is_like(&plain(name))
}

/// A request or a reply, of which each field can get one meaning.
struct Part<'a, 'b> {
    /// `args` or `reply`.
    name: &'static str,
    fields: Fields<'a>,
    /// The fields without a meaning so far, one bit for each.
    free: u64,
    names: &'b Names,
    guesses: Vec<(String, &'static str)>,
}

/// Tells how well a field fits by its plain name. 0 is not at all.
type Fit<'f> = &'f dyn Fn(&str, &Field<'_>) -> u8;

impl<'a, 'b> Part<'a, 'b> {
    fn new(name: &'static str, value: &'a RawValue, names: &'b Names) -> Self {
        let mut fields = Fields::of(value);
        fields.0.retain(|field| !names.ignores(&field.name));
        fields.0.truncate(64);
        Self { name, fields, free: u64::MAX, names, guesses: Vec::new() }
    }

    fn free(&self) -> impl Iterator<Item = (usize, &Field<'a>)> {
        self.fields.0.iter().enumerate().filter(|(place, _)| self.free >> place & 1 == 1)
    }

    /// Returns the field that the user or the paper calls `ours`.
    fn named(&self, ours: &str) -> Option<usize> {
        let told = self.free().find(|(_, field)| self.names.of(&field.name).any(|meaning| meaning.ours == ours));
        let is_own = |field: &Field<'_>| field.name.eq_ignore_ascii_case(ours) && self.is_untold(field);
        told.or_else(|| self.free().find(|(_, field)| is_own(field))).map(|(place, _)| place)
    }

    fn is_untold(&self, field: &Field<'_>) -> bool {
        self.names.of(&field.name).next().is_none()
    }

    /// Whether a field has this meaning, or a name with one of these parts.
    fn shows(&self, ours: &str, parts: &str) -> bool {
        self.named(ours).is_some() || self.free().any(|(_, field)| self.is_untold(field) && has(&field.plain(), parts))
    }

    /// Gives a meaning to the field with this name, or else to the only one that fits best.
    fn take(&mut self, ours: &'static str, fit: Fit<'_>) -> Option<&Field<'a>> {
        let place = self.named(ours).or_else(|| {
            let untold = self.free().filter(|(_, field)| self.is_untold(field));
            let fits: Vec<_> = untold.map(|(place, field)| (fit(&field.plain(), field), place)).collect();
            let &(best, place) = fits.iter().max().filter(|(best, _)| *best > 0)?;
            (fits.iter().filter(|(other, _)| *other == best).count() == 1).then(|| {
                self.guesses.push((format!("{:.40}", self.fields.0[place].name), ours));
                place
            })
        })?;
        self.free &= !(1 << place);
        Some(&self.fields.0[place])
    }

    fn value<T: Deserialize<'a>>(&mut self, ours: &'static str, fit: Fit<'_>) -> Read<Option<T>> {
        let (name, value) = (self.name, self.take(ours, fit).map(|field| field.value));
        let parsed = value.map(|value| serde_json::from_str(value.get())).transpose();
        parsed.map_err(|error| format!("`{name}`: {}", reason(&error)))
    }

    fn missing(&self, ours: &str) -> String {
        format!("the field `{ours}` is missing. The fields of `{}` are: {}", self.name, self.fields.list())
    }

    fn needed<T: Deserialize<'a>>(&mut self, ours: &'static str, fit: Fit<'_>) -> Read<T> {
        self.value(ours, fit)?.ok_or_else(|| self.missing(ours))
    }

    fn term(&mut self) -> Read<Option<Number>> {
        let fit = |name: &str, field: &Field<'_>| {
            let is_other =
                has(name, "log|last|pre|snap|inclu|conflict|first|commit|entr|meta|back") || name.starts_with('x');
            u8::from(field.is_number() && name.contains("term") && !is_other)
        };
        self.value("Term", &fit)
    }

    /// Returns the kind of a request. `by_name` is the kind that the name of the call suggests.
    fn kind(&self, by_name: Option<Kind>) -> Option<Kind> {
        // Most programs have the paper's names.
        for (ours, kind) in [("PrevLogIndex", Kind::Append), ("CandidateId", Kind::Vote)] {
            if self.named(ours).is_some() {
                return Some(kind);
            }
        }
        let has_list = self.free().any(|(_, field)| field.is_list() && has(&field.plain(), "entr|log"));
        if has_list || self.shows("Entries", "prevlog|prelog|previndex|preindex") {
            return Some(Kind::Append);
        }
        if self.shows("LastIncludedIndex", "snap|inclu") {
            return Some(Kind::Snapshot);
        }
        match by_name {
            Some(Kind::Append) if !self.free().any(|(_, field)| field.is_list() || has(&field.plain(), "entr")) => {
                Some(Kind::Heartbeat)
            }
            None if self.shows("LastLogIndex", "lastlog|candidate") && !self.shows("LeaderId", "leader|commit") => {
                Some(Kind::Vote)
            }
            by_name => by_name,
        }
    }

    fn request(&mut self, kind: Kind) -> Read<Request<'a>> {
        let term = self.term()?.ok_or_else(|| self.missing("Term"))?;
        let sender = self.value(if kind == Kind::Vote { "CandidateId" } else { "LeaderId" }, &sender)?;
        let mut request = Request { term, sender, ..Request::default() };
        let (index, index_term, flavour) = match kind {
            Kind::Vote => ("LastLogIndex", "LastLogTerm", "last"),
            Kind::Append => ("PrevLogIndex", "PrevLogTerm", "pre|before"),
            Kind::Snapshot => ("LastIncludedIndex", "LastIncludedTerm", "inclu|snap"),
            Kind::Heartbeat | Kind::TimeoutNow => return Ok(request),
        };
        if kind == Kind::Append {
            let fit = |name: &str, field: &Field<'_>| u8::from(field.is_list() && has(name, "entr|log"));
            request.entries = self.needed::<Option<_>>("Entries", &fit)?.unwrap_or_default();
            let fit = |name: &str, field: &Field<'_>| {
                u8::from(field.is_number() && name.contains("commit") && !name.contains("term"))
            };
            request.commit = self.needed("LeaderCommit", &fit)?;
            let is_data = |field: &Field<'_>| field.value.get().len() > 2 && field.value.get().starts_with('"');
            if self.free().any(|(_, field)| is_data(field) && has(&field.plain(), "snap|data")) {
                return Err("the call has both entries and a snapshot".to_owned());
            }
        }
        // The name of a term can contain that of its index: `LastIncludedIndexTerm`.
        let place = |is_term: bool| {
            move |name: &str, field: &Field<'_>| {
                let is_it =
                    if is_term { name.contains("term") } else { has(name, "index|idx") && !name.contains("term") };
                let is_other =
                    has(name, "commit|command|next|match|appl|len") || kind == Kind::Append && has(name, "snap|inclu");
                if field.is_number() && is_it && !is_other { 1 + u8::from(has(name, flavour)) } else { 0 }
            }
        };
        request.index = self.needed(index, &place(false))?;
        request.index_term = self.needed(index_term, &place(true))?;
        Ok(request)
    }

    fn reply(&mut self, kind: Kind) -> Read<Reply<'a>> {
        let (ours, term) = (if kind == Kind::Vote { "VoteGranted" } else { "Success" }, self.term()?);
        let fit = |name: &str, field: &Field<'_>| match field.flag() {
            _ if kind != Kind::Vote && kind != Kind::Append => 0,
            Some(_) if has(name, "not|reject|fail|deny|denied|refus|conflict|stale|outdate|invalid|err|pre") => 0,
            Some(_) if has(name, "grant|succe") => 3,
            Some(_) => 2 * u8::from(has(name, "ok|accept|agree|ack|vote|sync|result|match|append|approv")),
            None => u8::from(
                kind == Kind::Append && has(name, "err|stat|code|result|flag|succe") && !has(name, "index|term"),
            ),
        };
        let names = self.names;
        let says = match self.take(ours, &fit) {
            Some(field) => match (names.of(&field.name).find_map(|meaning| meaning.yes.as_deref()), field.flag()) {
                (Some(yes), _) => Says::Flag(field.value.get().trim_matches('"') == yes),
                (None, Some(flag)) => Says::Flag(flag),
                (None, None) if kind == Kind::Vote => {
                    return Err(format!("`{:.40}` is neither true nor false", field.name));
                }
                (None, None) => Says::Code(field.value),
            },
            None if kind == Kind::Vote || kind == Kind::Append => return Err(self.missing(ours)),
            None => Says::Nothing,
        };
        Ok(Reply { term, says, matched: self.value("MatchIndex", &|_, _| 0)? })
    }

    fn is_pre_vote(&self) -> bool {
        self.free().any(|(_, field)| field.flag() == Some(true) && has(&field.plain(), "prevot|ispre|preelect"))
    }
}

fn sender(name: &str, field: &Field<'_>) -> u8 {
    let name = ["id", "idx", "index"].iter().find_map(|end| name.strip_suffix(end)).unwrap_or(name);
    match name {
        _ if field.is_list() || field.flag().is_some() => 0,
        _ if name.ends_with("candidate") || name.ends_with("leader") => 3,
        _ if ["from", "me", "sender", "src", "source", "caller"].contains(&name) || name.ends_with("from") => 2,
        // These can also name the receiver, or the request. Their values then show it.
        "" | "server" | "peer" | "node" => u8::from(field.is_number() && field.plain() != "index"),
        _ => 0,
    }
}

impl<'a> Call<'a> {
    /// Reads a call. `None` if no rule is about it: a pre-vote, or a call of the service.
    pub(super) fn of(rpc: &str, [args, reply]: [Option<&'a RawValue>; 2], names: &Names) -> Read<Option<Self>> {
        let told = names.of(rpc).next().map(|meaning| meaning.ours);
        let name = plain(told.unwrap_or(rpc));
        let [mut args, mut reply] =
            [("args", args), ("reply", reply)].map(|(name, value)| value.map(|value| Part::new(name, value, names)));
        let is_pre_vote =
            has(&name, "prevot|prerequest|preelect|precand") || args.iter().chain(&reply).any(Part::is_pre_vote);
        if is_pre_vote || told == Some(IGNORED) {
            return Ok(None);
        }
        let hints = [
            ("snap", Kind::Snapshot),
            ("vote|elect", Kind::Vote),
            ("append|heart|entr", Kind::Append),
            ("timeoutnow", Kind::TimeoutNow),
        ];
        let by_name = hints.into_iter().find(|(parts, _)| has(&name, parts)).map(|(_, kind)| kind);
        let kind = match &args {
            Some(args) if told.is_none() => args.kind(by_name),
            _ => by_name,
        };
        let Some(kind) = kind else {
            return match args.iter().chain(&reply).find(|part| part.shows("Term", "term")) {
                Some(part) => Err(format!("the call `{rpc:.40}` is unknown. Its fields are: {}", part.fields.list())),
                None => Ok(None),
            };
        };
        let mut call = Self { kind, ..Self::default() };
        call.request = args.as_mut().map(|args| args.request(kind)).transpose()?;
        call.reply = reply.as_mut().map(|reply| reply.reply(kind)).transpose()?;
        if told.is_none() && !OURS.contains(&rpc.rsplit('.').next().unwrap_or(rpc)) {
            call.guesses.push((format!("{rpc:.40}"), kind.call()));
        }
        call.guesses.extend(args.into_iter().chain(reply).flat_map(|part| part.guesses));
        Ok(Some(call))
    }
}
