//! "All events" in the tab "History": everything that has happened, one event in each line.

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::why::Question;
use raftarium_sim::{Record, RecordId};
use web_sys::Element;
use yew::prelude::*;

use crate::facts::causes::of_record;
use crate::facts::chronicle::{Reign, lasted};
use crate::facts::numbering::Numbering;
use crate::facts::sorts::{Sort, concerns};
use crate::state::{PanelAction, PlaybackAction, State, latest, on, use_dispatch};
use crate::widgets::choice::Choice;
use crate::widgets::{keyed, seconds, term};

/// The number of events before and after the current moment that are listed at first, and added by a click.
const PAGE: usize = 150;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The number of events up to now.
    pub(crate) count: usize,
    /// The version of the run. Another run has other events.
    pub(crate) run: u64,
    /// The number of servers.
    pub(crate) servers: usize,
    pub(crate) numbering: Numbering,
}

/// The events that a person wants to see.
#[derive(Clone, Copy, PartialEq)]
struct Wanted {
    /// The chosen sorts of events. Without a choice, these are all but messages.
    sorts: [bool; 6],
    server: Option<NodeId>,
    /// The number of events before and after the current moment.
    pages: (usize, usize),
}

impl Wanted {
    fn has(self, record: &Record) -> bool {
        let sort = Sort::of(record);
        let fits = self.sorts[sort as usize] || !self.sorts.contains(&true) && sort != Sort::Messages;
        fits && self.server.is_none_or(|server| concerns(record, server))
    }
}

/// Lists all events, oldest first. The current one is marked, and later ones are pale. Each leader has a heading.
#[component]
pub(crate) fn Events(props: &Props) -> Html {
    let node = use_node_ref();
    let wanted = use_state_eq(|| Wanted { sorts: [false; 6], server: None, pages: (1, 1) });
    let state = latest().shown();
    let found = find(&state, *wanted, props.count);
    let here = found.here;
    use_effect_with((node.clone(), here, *wanted), |(node, ..)| {
        if let Some(list) = node.cast::<Element>() {
            uncover(&list);
        }
    });
    let rows = found.rows.into_iter().map(|row| match row {
        Row::Reign(reign, until) => heading(&reign, until, reign.event as usize >= props.count),
        Row::Event { id, at, words, question } => {
            html! { <Event key={id.0} {id} {at} {words} {question} here={here == Some(id)} later={id.0 as usize >= props.count} /> }
        }
    });
    let change = |change: fn(&mut Wanted)| {
        let wanted = wanted.clone();
        Callback::from(move |_: MouseEvent| {
            let mut next = *wanted;
            change(&mut next);
            wanted.set(next);
        })
    };
    let chips = Sort::ALL.into_iter().map(|sort| {
        let wanted = wanted.clone();
        let pressed = wanted.sorts[sort as usize];
        let onclick = Callback::from(move |_: MouseEvent| {
            let mut next = *wanted;
            next.sorts[sort as usize] = !pressed;
            wanted.set(next);
        });
        html! { <button type="button" class="chip" aria-pressed={pressed.to_string()} {onclick}>{ sort.name() }</button> }
    });
    let onchoose = {
        let wanted = wanted.clone();
        Callback::from(move |value: String| {
            wanted.set(Wanted { server: value.parse().ok().map(NodeId), ..*wanted });
        })
    };
    let every = std::iter::once((AttrValue::from(""), AttrValue::from("All servers")));
    let one = |id: NodeId| (AttrValue::from(id.0.to_string()), AttrValue::from(id.to_string()));
    let options: Vec<_> = every.chain(props.numbering.ids(props.servers).map(one)).collect();
    let value = wanted.server.map_or_else(String::new, |server| server.0.to_string());
    html! {
        <section class="panel events" id="events" aria-label="Events">
            <div class="chips" role="group" aria-label="Show only">
                <span class="muted" aria-hidden="true">{ "Only" }</span>
                { for chips }
                <Choice label="Events of" value={value} {options} {onchoose} />
            </div>
            if found.empty {
                <p class="empty">{ "No such events yet." }</p>
            }
            <ol ref={node} aria-label="Events" tabindex="0">
                if found.earlier {
                    <li><button type="button" class="button small" onclick={change(|wanted| wanted.pages.0 += 1)}>{ "Earlier events" }</button></li>
                }
                { keyed(rows) }
                if found.later {
                    <li><button type="button" class="button small" onclick={change(|wanted| wanted.pages.1 += 1)}>{ "Later events" }</button></li>
                }
            </ol>
        </section>
    }
}

/// The part of the list that is shown.
struct Found {
    rows: Vec<Row>,
    /// The last event up to now.
    here: Option<RecordId>,
    empty: bool,
    /// Whether there are more events.
    earlier: bool,
    later: bool,
}

enum Row {
    /// A leader, and the end of its reign.
    Reign(Reign, Instant),
    Event {
        id: RecordId,
        at: Instant,
        words: String,
        question: Option<Question>,
    },
}

/// Returns the events around the current moment, which comes after `count` records.
fn find(state: &State, wanted: Wanted, count: usize) -> Found {
    let records = state.run.all_records();
    let first = records.first().map_or(0, |record| record.id.0 as usize);
    let get = |id: RecordId| records.get((id.0 as usize).checked_sub(first)?);
    let fits = |id: &RecordId| get(*id).is_some_and(|record| wanted.has(record));
    let (before, after) = (PAGE * wanted.pages.0, PAGE * wanted.pages.1);
    // One event more than shown tells whether there are more.
    let (mut past, mut future): (Vec<RecordId>, Vec<RecordId>) = if wanted.sorts[Sort::Messages as usize] {
        let id = |at: usize| RecordId((first + at) as u64);
        let now = count.saturating_sub(first).min(records.len());
        let past = (0..now).rev().map(id).filter(fits).take(before + 1);
        (past.collect(), (now..records.len()).map(id).filter(fits).take(after + 1).collect())
    } else {
        let notable = &state.run.digest.notable;
        let now = notable.partition_point(|id| (id.0 as usize) < count);
        let past = notable[..now].iter().rev().copied().filter(fits).take(before + 1);
        (past.collect(), notable[now..].iter().copied().filter(fits).take(after + 1).collect())
    };
    let (earlier, later) = (past.len() > before, future.len() > after);
    past.truncate(before);
    future.truncate(after);
    let here = past.first().copied();
    past.reverse();
    let mut ids = past;
    ids.append(&mut future);
    let mut reigns = state.run.digest.chronicle.reigns(state.playback.end).peekable();
    let mut rows = Vec::with_capacity(ids.len());
    let mut current = None;
    for &id in &ids {
        while let Some(next) = reigns.next_if(|(reign, _)| reign.event <= id.0) {
            // A reign before the first listed event has only a heading if that event belongs to it.
            rows.extend(
                current.replace(next).filter(|_| !rows.is_empty()).map(|(reign, until)| reign_row(reign, until)),
            );
        }
        rows.extend(current.take().map(|(reign, until)| reign_row(reign, until)));
        rows.extend(get(id).map(|record| Row::Event {
            id,
            at: record.at,
            words: state.run.sentence(record, &records),
            question: of_record(record),
        }));
    }
    Found { here, empty: ids.is_empty(), rows, earlier, later }
}

fn reign_row(reign: &Reign, until: Instant) -> Row {
    Row::Reign(reign.clone(), until)
}

/// Scrolls to the current event, if it is not visible.
fn uncover(list: &Element) {
    const SPACE: f64 = 60.0;
    let Ok(Some(here)) = list.query_selector("[aria-current]") else { return };
    let (frame, row) = (list.get_bounding_client_rect(), here.get_bounding_client_rect());
    let by = if row.bottom() > frame.bottom() {
        row.bottom() - frame.bottom() + SPACE
    } else if row.top() < frame.top() + SPACE / 2.0 {
        row.top() - frame.top() - SPACE
    } else {
        return;
    };
    list.set_scroll_top(list.scroll_top() + by as i32);
}

fn heading(reign: &Reign, until: Instant, later: bool) -> Html {
    let time = lasted(until.as_micros() - reign.from.as_micros());
    let (class, words) = match &reign.leader {
        Some(leader) => (term::class(leader.term), format!("Term {} · {} leads {time}", leader.term, leader.name)),
        None => ("vacant", format!("No leader · {time}")),
    };
    html! { <li key={format!("reign-{}", reign.event)} class={classes!("reign-head", class, later.then_some("later"))}>{ words }</li> }
}

#[derive(Properties, PartialEq)]
struct EventProps {
    id: RecordId,
    at: Instant,
    words: String,
    question: Option<Question>,
    here: bool,
    later: bool,
}

/// An event. A click goes to its time.
#[component]
fn Event(props: &EventProps) -> Html {
    let dispatch = use_dispatch();
    let EventProps { id, at, words, question, here, later } = props;
    html! {
        <li class={later.then_some("later")} aria-current={here.then_some("true")}>
            <button type="button" class="event" onclick={on(&dispatch, PlaybackAction::Seek(*at))}>
                <span class="time-link">{ seconds(*at) }</span><span class="words">{ words }</span>
            </button>
            if let Some(question) = question {
                <button type="button" class="time-link" aria-label={format!("Why? {words}")} onclick={on(&dispatch, PanelAction::WhyOf(*id, *at, *question))}>{ "why?" }</button>
            }
        </li>
    }
}
