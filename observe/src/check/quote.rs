//! The lines of a test in words, with the names of Figure 2.

use super::event::{Act, Event, Kind, Message, Test};

/// The number of entries whose terms a request shows.
const ENTRIES_MAX: usize = 6;

impl Test {
    /// Returns the message and the variables in a line of the recording. Indexes count from 1.
    #[must_use]
    pub fn quote(&self, line: usize) -> Option<String> {
        let event = self.events.iter().find(|event| event.line == line)?;
        let mut parts = Vec::new();
        parts.extend(
            event.request().map(|request| format!("{} {}", self.route(request), braces(fields(event, request)))),
        );
        parts.extend(event.reply().map(|reply| match event.act {
            Act::Answer { .. } => format!("reply {}", braces(fields(event, reply))),
            _ => format!("{} reply {}", self.route(reply), braces(fields(event, reply))),
        }));
        let state = event.state;
        let vote = state.vote.map(|vote| vote.map_or("none", |server| self.name(server)).to_owned());
        let number = |value: Option<u64>| value.map(|value| value.to_string());
        let variables = [
            ("currentTerm", number(state.term)),
            ("votedFor", vote),
            ("commitIndex", number(state.commit)),
            ("lastLogIndex", number(state.last_index)),
        ];
        let variables = Vec::from_iter(variables.into_iter().filter_map(|(name, value)| Some((name, value?))));
        parts.extend((!variables.is_empty()).then(|| format!("{} has {}", self.name(event.server), braces(variables))));
        Some(parts.join(", "))
    }

    /// Returns the names and values of the fields of a message in this line. Indexes count from 1.
    #[must_use]
    pub fn fields(&self, line: usize, message: Message) -> Vec<(&'static str, String)> {
        self.events.iter().find(|event| event.line == line).map(|event| fields(event, message)).unwrap_or_default()
    }

    /// Passes the line and the [fields](Self::fields) of each request and reply to `see`.
    pub fn all_fields(&self, mut see: impl FnMut(usize, Message, Vec<(&'static str, String)>)) {
        for event in &self.events {
            for message in event.request().into_iter().chain(event.reply()) {
                see(event.line, message, fields(event, message));
            }
        }
    }

    fn route(&self, message: Message) -> String {
        format!("{} → {} {}", self.name(message.from), self.name(message.to), message.kind.call())
    }
}

/// Returns the fields of the request or the reply in a line.
fn fields(event: &Event, message: Message) -> Vec<(&'static str, String)> {
    if let Some(accepts) = message.accepts {
        let term = if let Act::Answer { term, .. } = event.act { term } else { message.term };
        let name = if message.kind == Kind::Vote { "VoteGranted" } else { "Success" };
        let says = if event.is_vague { "unknown".to_owned() } else { accepts.to_string() };
        return vec![("Term", term.to_string()), (name, says)];
    }
    let mut fields = vec![("Term", message.term.to_string())];
    let [index, term] = match message.kind {
        Kind::Vote => ["LastLogIndex", "LastLogTerm"],
        Kind::Append => ["PrevLogIndex", "PrevLogTerm"],
        Kind::Snapshot => ["LastIncludedIndex", "LastIncludedTerm"],
        Kind::Heartbeat | Kind::TimeoutNow => return fields,
    };
    fields.extend([(index, message.entry.index.to_string()), (term, message.entry.term.to_string())]);
    if message.kind == Kind::Append {
        let mut terms =
            Vec::from_iter(event.entries.iter().take(ENTRIES_MAX).map(|entry| format!("term {}", entry.term)));
        let more = message.count.saturating_sub(terms.len() as u64);
        terms.extend((more > 0).then(|| if terms.is_empty() { more.to_string() } else { format!("{more} more") }));
        fields.extend([("Entries", format!("[{}]", terms.join(", "))), ("LeaderCommit", message.commit.to_string())]);
    }
    fields
}

fn braces(fields: impl IntoIterator<Item = (&'static str, String)>) -> String {
    format!("{{{}}}", Vec::from_iter(fields.into_iter().map(|(name, value)| format!("{name}: {value}"))).join(", "))
}
