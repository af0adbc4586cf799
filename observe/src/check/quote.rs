//! The lines of a test in words, with the names of Figure 2.

use std::fmt::Write as _;

use super::event::{Act, Event, Kind, Message, Test};

/// The number of entries whose terms a request shows.
const ENTRIES_MAX: usize = 6;

impl Test {
    /// Returns the message and the variables in a line of the recording. Indexes count from 1.
    #[must_use]
    pub fn quote(&self, line: usize) -> Option<String> {
        let event = self.events.iter().find(|event| event.line == line)?;
        let mut parts = Vec::new();
        if let Some(request) = event.request() {
            parts.push(format!("{} {{{}}}", self.route(request), fields(event, request)));
        }
        let answer = |reply: Message, term| {
            let name = if reply.kind == Kind::Vote { "VoteGranted" } else { "Success" };
            let says = if event.is_vague { "unknown".to_owned() } else { (reply.accepts == Some(true)).to_string() };
            format!("{{Term: {term}, {name}: {says}}}")
        };
        parts.extend(event.reply().map(|reply| match event.act {
            Act::Answer { term, .. } => format!("reply {}", answer(reply, term)),
            _ => format!("{} reply {}", self.route(reply), answer(reply, reply.term)),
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
        let variables =
            Vec::from_iter(variables.into_iter().filter_map(|(name, value)| Some(format!("{name}: {}", value?))));
        parts.extend(
            (!variables.is_empty()).then(|| format!("{} has {{{}}}", self.name(event.server), variables.join(", "))),
        );
        Some(parts.join(", "))
    }

    fn route(&self, message: Message) -> String {
        format!("{} → {} {}", self.name(message.from), self.name(message.to), message.kind.call())
    }
}

fn fields(event: &Event, request: Message) -> String {
    let (mut text, last) = (format!("Term: {}", request.term), request.entry);
    let name = match request.kind {
        Kind::Vote => "LastLog",
        Kind::Append => "PrevLog",
        Kind::Snapshot => "LastIncluded",
        Kind::Heartbeat | Kind::TimeoutNow => return text,
    };
    _ = write!(text, ", {name}Index: {}, {name}Term: {}", last.index, last.term);
    if request.kind == Kind::Append {
        let mut terms =
            Vec::from_iter(event.entries.iter().take(ENTRIES_MAX).map(|entry| format!("term {}", entry.term)));
        let more = request.count.saturating_sub(terms.len() as u64);
        terms.extend((more > 0).then(|| if terms.is_empty() { more.to_string() } else { format!("{more} more") }));
        _ = write!(text, ", Entries: [{}], LeaderCommit: {}", terms.join(", "), request.commit);
    }
    text
}
