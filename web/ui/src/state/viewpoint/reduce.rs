//! Reads the sender's viewpoint from the screen, and restores it for the reader of a link.

use raftarium_sim::core::Instant;
use raftarium_sim::why::{Question, Thing};
use raftarium_sim::{PacketId, PacketView, Record, RecordId, Timeline, TraceEvent};

use crate::state::address::AHEAD_MAX;
use crate::state::lab::why::selection;
use crate::state::panels::{OpenReason, ReasonPlace};
use crate::state::viewpoint::{LOOK_AHEAD, PANELS, RunPosition, link, note_of};
use crate::state::{About, Selection, Side, State, Table, Told, Viewpoint};
use crate::widgets::seconds;

impl State {
    /// Returns the time for a link to the screen. `None` at the start of a run, unless the reader has something to read
    /// there. The run then plays at once.
    pub(crate) fn time_of_link(&self) -> Option<Instant> {
        let has_card =
            self.panels.selection != Selection::Nothing || self.panels.why.is_some() || self.shown_reason().is_some();
        let now = self.playback.now;
        (now > Instant::ZERO || has_card || !self.place.note().trim().is_empty()).then_some(now)
    }

    /// Returns the viewpoint for a link with the time `at`. Without a time, it has only the note.
    pub(crate) fn viewpoint(&self, at: Option<Instant>) -> Viewpoint {
        let note = note_of(self.place.note().trim());
        if at.is_none() {
            return Viewpoint { note, ..Viewpoint::default() };
        }

        let shown = RunPosition::of(&self.run.timeline.borrow());
        let why = self.panels.why.as_deref();
        Viewpoint {
            event: shown.event,
            inspects_b: self.panels.side == Side::B,
            panel: PANELS.iter().map(|(table, _)| *table).find(|table| *table == self.panels.table),
            selected: self.selected_thing(),
            why: why.map(|why| why.explanation.question),
            asked: why.map(|why| why.asked).filter(|asked| *asked != shown),
            reason: self.shown_reason(),
            note,
            flaw: None,
        }
    }

    /// Returns the sentence whose reason is on the screen.
    fn shown_reason(&self) -> Option<RecordId> {
        let OpenReason { began, place } = self.panels.reason?;
        let is_visible = place == ReasonPlace::Headline || self.panels.table == Table::History;
        (is_visible && self.tells(began)).then_some(began)
    }

    /// Whether the headline or the history has the sentence that began with this record.
    fn tells(&self, began: RecordId) -> bool {
        let told = Told::of(&self.shown());
        told.headline.iter().chain(&told.history).any(|line| line.began == began)
    }

    /// Returns the selected object. `None` for a server that joins later, because it has no card yet.
    fn selected_thing(&self) -> Option<Thing> {
        let thing = match self.panels.selection {
            Selection::Nothing => return None,
            Selection::Packet(packet) => return Some(Thing::Packet(packet.id)),
            Selection::Server(id) => Thing::Server(id),
            Selection::Link(from, to) => Thing::Link { from, to },
            Selection::Entry(entry) => Thing::Entry { server: entry.server, index: entry.index },
        };
        selection(&self.run.view, thing).map(|_| thing)
    }

    /// Shows the viewpoint of a link whose run has just been opened.
    pub(crate) fn take_viewpoint(&mut self, viewpoint: Viewpoint) {
        if viewpoint == Viewpoint::default() {
            return;
        }
        let Viewpoint { event, inspects_b, panel, selected, why, asked, reason, note, flaw } = viewpoint;
        let mut flaws = Vec::from_iter(flaw);
        let earlier_notice = self.notice.take();

        self.place.set_note(note);
        self.panels.table = panel.unwrap_or(self.panels.table);
        if inspects_b && self.run.other.is_some() {
            self.panels.side = Side::B;
        }
        if event.is_some() {
            flaws.extend(self.go_to_moment(RunPosition { at: self.playback.now, event }).err());
        }
        if let Some(question) = why {
            flaws.extend(self.ask_at(question, asked).err());
        }
        match reason {
            Some(began) if self.tells(began) => {
                self.panels.reason = Some(OpenReason { began, place: ReasonPlace::Headline });
            }
            Some(_) => flaws.push("The link asks for the reason of a sentence that this run doesn't have.".to_owned()),
            None => {}
        }

        // The question has selected its subject, but the sender may have followed a cause since then.
        self.panels.selection = Selection::Nothing;
        if let Some(thing) = selected {
            flaws.extend(self.select_of_link(thing).err());
        }

        self.notice = earlier_notice;
        if !flaws.is_empty() {
            self.show_notice(About::Address, flaws.join(" "));
        }
    }

    /// Goes to an exact moment.
    ///
    /// # Errors
    ///
    /// If its time has no such event. The page then shows the end of that time.
    pub(in crate::state) fn go_to_moment(&mut self, RunPosition { at, event }: RunPosition) -> Result<(), String> {
        let mut missing = None;
        self.go(|timeline| match event {
            Some(event) => missing = (!timeline.seek_event(at, event)).then_some(event),
            None => timeline.seek(at),
        });
        missing.map_or(Ok(()), |event| Err(format!("This run has no event {event} at {}.", seconds(at))))
    }

    /// Answers a question at the moment `asked`, and returns to the displayed one.
    fn ask_at(&mut self, question: Question, asked: Option<RunPosition>) -> Result<(), String> {
        let answer = |state: &mut Self| {
            state.answer_why(question).map_err(|not_so| format!("The link's question has no answer. {not_so}"))
        };
        let Some(asked) = asked else { return answer(self) };
        if asked.at > AHEAD_MAX {
            return Err(format!("The link's question is too late: a link can open only {}.", seconds(AHEAD_MAX)));
        }

        let shown = RunPosition::of(&self.run.timeline.borrow());
        let answered = self.go_to_moment(asked).and_then(|()| answer(self));
        self.go_to_moment(shown).and(answered)
    }

    fn select_of_link(&mut self, thing: Thing) -> Result<(), String> {
        let inspected = self.inspected();
        let found = match thing {
            Thing::Packet(id) => find_packet(&inspected.borrow(), id).map(Selection::Packet),
            _ => selection(&self.run.view, thing),
        };

        let missing = || format!("The link selects “{}”, but this run has no such object.", link::name(thing));
        self.panels.selection = found.ok_or_else(missing)?;
        self.panels.panel = None;
        Ok(())
    }
}

/// Returns a message, even if it has arrived or is not sent yet. `None` if its records are no longer kept.
fn find_packet(timeline: &Timeline, id: PacketId) -> Option<PacketView> {
    let in_flight = |timeline: &Timeline| timeline.view().packets.iter().find(|packet| packet.id == id).copied();
    let is_about = |record: &&Record| match record.what {
        TraceEvent::Sent { packet, .. } | TraceEvent::Delivered { packet, .. } | TraceEvent::Lost { packet, .. } => {
            packet == id
        }
        _ => false,
    };
    let last_record = |timeline: &Timeline| timeline.all_records().iter().rfind(is_about).map(|record| record.id);
    if let Some(packet) = in_flight(timeline) {
        return Some(packet);
    }

    // The search uses a copy, so that the known part of the run doesn't grow.
    let mut copy = timeline.clone();
    if last_record(&copy).is_none() {
        copy.advance(LOOK_AHEAD);
    }
    copy.seek_record(last_record(&copy)?).ok()?;

    in_flight(&copy).or_else(|| {
        copy.step_back();
        in_flight(&copy)
    })
}
