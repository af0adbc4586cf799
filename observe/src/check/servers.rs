//! The rules about the term of a single server, and about the fields of a single line.

use super::event::{Act, EntryId, Event, Kind, Voters};
use super::finding::{Finding, Rule};
use super::history::Place;
use super::judge::{Checked, Judge};

/// The highest value so far, and the first event that has shown it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Peak<T> {
    pub(super) value: T,
    pub(super) place: Place,
}

impl<T: Ord> Peak<T> {
    pub(super) fn raise(&mut self, value: T, place: Place) {
        if value > self.value {
            *self = Self { value, place };
        }
    }
}

/// The knowledge about a server.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Known {
    /// The first event since the last start.
    pub(super) start: Place,
    term: Peak<u64>,
    /// The highest term in which the server has said yes. It must survive a crash.
    pub(super) promised: Peak<u64>,
    pub(super) commit: Peak<u64>,
    /// The last entry of the log, as far as the messages tell.
    pub(super) last: EntryId,
    /// The last acknowledged entry that no leader may have overwritten.
    pub(super) kept: Peak<EntryId>,
    /// The entry that was `kept` at the first restart. `None` before it.
    pub(super) first_kept: Option<EntryId>,
    /// The highest term of a leader that has sent a request to this server.
    pub(super) led: u64,
    /// The voters in the current line and in the previous one.
    pub(super) voters: [Voters; 2],
}

impl Judge<'_> {
    pub(super) fn check_term(&mut self) -> Checked {
        let (event @ &Event { server, state, .. }, place) = (self.event, self.place);
        let known = self.known(server);
        if event.starts {
            (known.start, known.term, known.commit) = (place, known.promised, Peak::default());
            known.first_kept.get_or_insert(known.kept.value);
        }
        let or_current = |voters: Voters, current| if voters == Voters::default() { current } else { voters };
        known.voters = [or_current(state.voters, known.voters[0]), or_current(known.voters[0], state.voters)];
        let Known { term: peak, start, .. } = *known;
        if let Act::Answer { request, accepts: true, term } = event.act
            && !event.is_vague
            && request.term < peak.value.max(term)
        {
            let (kind, from, own) = (request.kind.name(), self.name(request.from), peak.value.max(term));
            let did = format!("was in term {own}, but accepted {kind} of term {} from {from}", request.term);
            let finding = self.finding(Rule::NothingGoesBack, server, &did).like("obey-earlier-terms");
            if request.term < term {
                return Err(finding);
            }
            self.after(peak.place, finding, |_| false)?;
        } else if let Some(term) = state.term.filter(|&term| term < peak.value) {
            let (how, mistake) = match start > peak.place {
                true => ("restarted in", "vote-before-durable"),
                false => ("went back to", "obey-earlier-terms"),
            };
            let did = format!("was in term {}, but {how} term {term}", peak.value);
            let finding = self.finding(Rule::NothingGoesBack, server, &did).like(mistake);
            self.after(peak.place, finding, |later| later.state.term.is_some_and(|term| term < peak.value))?;
        }
        let known = self.known(server);
        known.term.raise(state.term.unwrap_or(0), place);
        if let Some(promise) = event.promise().filter(|_| !event.is_vague) {
            known.term.raise(promise.term, place);
            // The reply to a heartbeat need not wait for the disk.
            if !event.is_unsure && promise.kind != Kind::Heartbeat {
                known.promised.raise(promise.term, place);
            }
        }
        Ok(())
    }

    /// Checks that the fields of the line fit each other.
    pub(super) fn check_step(&mut self) -> Checked {
        let &Event { server, state, act, flaw, .. } = self.event;
        let impossible = |did: &str| Err(self.finding(Rule::StepsHaveCauses, server, did));
        if let Some(field) = flaw {
            return impossible(&format!("wrote a line in which `{field}` contradicts the other fields"));
        }
        let (owner, term) = match act {
            Act::Send(message) => (message.from, message.term),
            Act::Receive(message) => (message.to, 0),
            // A server that has a leader may ignore candidates (§4.2.3 of the dissertation).
            Act::Answer { request, accepts: false, .. } if request.kind == Kind::Vote => (request.to, 0),
            Act::Answer { request, .. } => (request.to, request.term),
            _ => return Ok(()),
        };
        if owner != server {
            return impossible(&format!("handled a message in the name of {}", self.name(owner)));
        }
        match state.term {
            Some(own) if own < term => {
                let harm = "A server must adopt each newer term, or it can follow an old leader (§5.1).".to_owned();
                impossible(&format!("is still in term {own} after a message of term {term}"))
                    .map_err(|finding| if self.test.format.has_calls() { Finding { harm, ..finding } } else { finding })
            }
            _ => Ok(()),
        }
    }
}
