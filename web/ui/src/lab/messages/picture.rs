//! The data of the space-time diagram, and the places of its bars. The painter and the labels share them.

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{Address, PacketId, Request, RequestStatus};

use crate::facts::diagram::PeriodContents;
use crate::facts::lives::{Lives, Phase};
use crate::lab::messages::chart::Chart;

/// The data to draw.
pub(crate) struct DiagramDrawing<'a> {
    pub(crate) chart: Chart,
    pub(crate) scene: &'a PeriodContents,
    pub(crate) lives: &'a Lives,
    pub(crate) requests: &'a [Request],
    pub(crate) wrong: Option<u32>,
    pub(crate) now: Instant,
    pub(crate) end: Instant,
    /// The highlighted messages. The others are faded.
    pub(crate) lit: &'a [PacketId],
    pub(crate) lane: Option<Address>,
}

/// The visible part of a phase, on the lane of its server.
pub(super) struct Span {
    pub(super) phase: Phase,
    pub(super) start: f64,
    pub(super) end: f64,
}

/// A request on the lane of its client, from the call to its return.
pub(super) struct Call<'a> {
    pub(super) request: &'a Request,
    pub(super) start: f64,
    pub(super) end: f64,
    pub(super) y: f64,
    /// Whether its answer is the first one that is not linearizable.
    pub(super) is_wrong: bool,
}

impl DiagramDrawing<'_> {
    /// Returns the visible phases of a server.
    pub(super) fn spans(&self, server: NodeId) -> Vec<Span> {
        let (from, to) = self.chart.stretch.bounds();
        let until = self.end.min(to);
        let phases = self.lives.between(server, from, until);

        let ends = phases.iter().skip(1).map(|next| next.at).chain([until]);
        let span = |(phase, end): (&Phase, Instant)| Span {
            phase: *phase,
            start: self.chart.x(phase.at.max(from)),
            end: self.chart.x(end),
        };
        phases.iter().zip(ends).map(span).collect()
    }

    /// Returns the visible requests.
    pub(super) fn calls(&self) -> impl Iterator<Item = Call<'_>> {
        let (from, to) = self.chart.stretch.bounds();
        self.requests.iter().filter_map(move |request| {
            let until = match request.status {
                RequestStatus::Waiting => self.now,
                RequestStatus::Unknown { at } | RequestStatus::Answered { at, .. } => at,
            };
            let has_lane = request.client.0 as usize <= self.chart.clients;
            (has_lane && request.asked <= to && until >= from).then(|| Call {
                request,
                start: self.chart.x(request.asked),
                end: self.chart.x(until),
                y: self.chart.y(Address::Client(request.client)),
                is_wrong: self.wrong == Some(request.id.0),
            })
        })
    }
}
