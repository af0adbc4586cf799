//! The latest requests and their moments, in their order but without positions.

use alloc::string::String;
use alloc::vec::Vec;

use super::BARS_MAX;
use super::reason::Reason;
use super::words::{self, Verdict};
use crate::checks::linear::{Finding, Linearization, Span};
use crate::model::history::History;
use crate::model::order::Order;
use crate::model::request::{Request, RequestId};

/// What the panel Clients can show of one moment of a run.
#[derive(Debug, Default)]
pub struct Chart {
    /// The most important bar comes first: a wrong answer, the request that proves it wrong, and then the latest.
    pub(super) bars: Vec<Bar>,
    /// In the order of time.
    pub(super) marks: Vec<Mark>,
    pub(super) keys: Vec<Key>,
    /// The number of all requests of the run.
    pub(super) requests: usize,
    pub(super) verdict: Verdict,
}

#[derive(Debug)]
pub(super) struct Bar {
    pub(super) request: Request,
    pub(super) span: Span,
    /// The position in [`Chart::keys`].
    pub(super) key: usize,
    pub(super) part: Part,
}

/// The part that a request has in a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    /// No order explains its answer.
    Culprit,
    /// It shows why the answer to the culprit is wrong.
    Evidence,
    None,
}

#[derive(Debug)]
pub(super) struct Key {
    pub(super) name: String,
    pub(super) start: Option<String>,
    pub(super) finding: Finding,
}

/// A point on the axis of time.
#[derive(Debug)]
pub(super) struct Mark {
    /// The place of a call or an answer. A moment has the place that it follows.
    place: u64,
    /// The position in [`Chart::bars`]. The moment of an older request has no bar.
    pub(super) bar: Option<usize>,
    pub(super) event: Event,
}

#[derive(Debug)]
pub(super) enum Event {
    Call,
    Moment { key: usize, after: Option<String> },
    Answer,
}

impl Chart {
    /// `searches` has an item for each key of the latest requests.
    pub(super) fn new(requests: &History<Request>, spans: &History<Span>, searches: &[Linearization]) -> Self {
        let mut moments = Vec::new();
        for (key, search) in searches.iter().enumerate() {
            // Each moment is as early as its order allows, so the answers that arrive later don't move it.
            let mut place = 0;
            for placed in &search.order {
                place = spans.get(placed.id.0 as usize).map_or(0, |span| span.called).max(place);
                moments.push((placed.id, place, Event::Moment { key, after: placed.after.clone() }));
            }
        }

        let (verdict, pinned) = judge(requests, searches);
        let latest = (requests.len().saturating_sub(BARS_MAX)..requests.len()).map(|at| requests[at].id);
        let mut bars: Vec<Bar> = Vec::new();
        for id in pinned.iter().map(|(id, _)| *id).chain(latest).chain(moments.iter().rev().map(|(id, ..)| *id)) {
            let Some(request) = requests.get(id.0 as usize) else { continue };
            let Some(key) = searches.iter().position(|search| search.key == request.op.key()) else { continue };

            // Of the older requests, only an unanswered one can take effect among the latest.
            let span = spans[id.0 as usize];
            let part = pinned.iter().find(|(other, _)| *other == id).map_or(Part::None, |(_, part)| *part);
            let is_wanted = part != Part::None || id.0 as usize + BARS_MAX >= requests.len() || span.ended.is_none();

            // After a gap in the kept history, the search can begin later than the latest requests.
            let Linearization { finding, order, .. } = &searches[key];
            let has_order = *finding == Finding::Linearizable;
            let lacks_dot = has_order && request.result().is_some() && !order.iter().any(|placed| placed.id == id);
            if is_wanted && !lacks_dot && !bars.iter().any(|bar| bar.request.id == id) {
                bars.push(Bar { request: request.clone(), span, key, part });
            }
        }
        bars.order_by_key(|bar| {
            let moment = moments.iter().find(|(id, ..)| *id == bar.request.id).map(|(_, place, _)| *place);
            (bar.part, u64::MAX - bar.span.ended.or(moment).unwrap_or(bar.span.called))
        });
        bars.truncate(BARS_MAX);

        // The order is stable, so a moment follows the call with the same place.
        let mut marks = Vec::new();
        for (position, Bar { span, .. }) in bars.iter().enumerate() {
            marks.push(Mark { place: span.called, bar: Some(position), event: Event::Call });
            marks.extend(span.ended.map(|place| Mark { place, bar: Some(position), event: Event::Answer }));
        }
        for (id, place, event) in moments {
            marks.push(Mark { place, bar: bars.iter().position(|bar| bar.request.id == id), event });
        }
        marks.order_by_key(|mark| mark.place);

        let key = |it: &Linearization| Key { name: it.key.clone(), start: it.start.clone(), finding: it.finding };
        Self { bars, marks, keys: searches.iter().map(key).collect(), requests: requests.len(), verdict }
    }
}

/// Returns the verdict on all searched keys, and the requests that show the first violation.
fn judge(requests: &History<Request>, searches: &[Linearization]) -> (Verdict, Vec<(RequestId, Part)>) {
    let culprits = searches.iter().filter_map(|search| match search.finding {
        Finding::Culprit { request, place } => Some((place, request, search)),
        Finding::Linearizable | Finding::CantTell => None,
    });

    if let Some((_, culprit, search)) = culprits.min_by_key(|(place, ..)| *place) {
        let reason = Reason::of(search, culprit);
        let mut pinned = Vec::from([(culprit, Part::Culprit)]);
        if let Some(Reason::Overwritten { by, .. }) = &reason {
            pinned.push((by.id, Part::Evidence));
        }
        return (words::violation(&requests[culprit.0 as usize], reason.as_ref()), pinned);
    }

    let doubtful = searches.iter().find(|search| search.finding == Finding::CantTell);
    let has_dots = searches.iter().any(|search| !search.order.is_empty());
    let verdict = match doubtful {
        Some(search) => words::cant_tell(&search.key),
        None if has_dots => words::linearizable(),
        None => words::no_results(),
    };
    (verdict, Vec::new())
}
