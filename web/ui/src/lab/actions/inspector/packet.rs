//! The details of a message.

use raftarium_sim::core::Instant;
use raftarium_sim::{PacketView, Record, TraceEvent};
use yew::prelude::*;

use crate::lab::actions::buttons;
use crate::lab::actions::inspector::fact;
use crate::lab::actions::inspector::figure::FigureCard;
use crate::lab::time_link::time_link;
use crate::state::{Dispatch, State, Subject, latest};
use crate::widgets::term;
use raftarium_sim::story::packet::name;

/// Shows the kind of a message, its sender and receiver, and its times.
pub(crate) fn packet_facts(dispatch: &Dispatch, state: &State, selected: PacketView) -> Html {
    let view = &state.run.view;
    let now = view.packets.iter().find(|packet| packet.id == selected.id);
    let packet = really(now.copied().unwrap_or(selected), &state.run.all_records(), state.playback.now);
    let is_held = now.is_some() && packet.held.is_some();
    let standing = match now {
        _ if packet.lost.is_some() => "lost",
        Some(_) if is_held => "held",
        Some(_) => "in flight",
        None if packet.sent >= state.playback.now => "not sent yet",
        None => "delivered",
    };
    let arrives = if now.is_none() && packet.sent < state.playback.now { "Arrived" } else { "Arrives" };
    let class = packet.what.term.map_or("", term::class);
    let recorded = state.run.foreign.as_ref().and_then(|foreign| foreign.fields(packet.id));
    html! {
        <>
            <div class="head"><h2>{ "Message" }</h2><span class={classes!("tag", class)}>{ name(packet.what) }</span></div>
            <dl class="facts route">
                { fact("From", packet.from.to_string()) }
                { fact("To", packet.to.to_string()) }
            </dl>
            <FigureCard key={packet.id.0} {packet} is_in_flight={now.is_some()} of={(latest().run.version, latest().panels.side)} />
            <dl class="facts">
                if let Some((line, fields)) = recorded {
                    { for fields.map(|(name, value)| fact(name, value)) }
                    { fact("Line", line.to_string()) }
                } else if let Some(term) = packet.what.term {
                    { fact("Term", term.to_string()) }
                }
                { fact("Sent", time_link(dispatch, packet.sent)) }
                if let Some(lost) = packet.lost {
                    { fact("Lost", time_link(dispatch, lost)) }
                } else if is_held {
                    { fact("Arrives", "after its release") }
                } else {
                    { fact(arrives, time_link(dispatch, packet.arrives)) }
                }
                { fact("State", standing) }
            </dl>
            { buttons(dispatch, state, Subject::Packet(packet.id), "this message") }
        </>
    }
}

/// Corrects the planned times of a packet by the trace up to `now`. A hold, a delay or a cut changes them after the
/// selection.
fn really(mut packet: PacketView, records: &[Record], now: Instant) -> PacketView {
    let (before, after) = records.split_at(records.partition_point(|record| record.at <= packet.sent));

    // A release moves the time of sending. Packets are numbered in their order, so the search ends at an earlier one.
    let sending = before.iter().rev().find_map(|record| match record.what {
        TraceEvent::Sent { packet: id, .. } if id <= packet.id => Some((id == packet.id).then_some(record.at)),
        _ => None,
    });
    packet.sent = sending.flatten().unwrap_or(packet.sent);

    for record in after.iter().take_while(|record| record.at <= now) {
        match record.what {
            TraceEvent::Delivered { packet: id, .. } if id == packet.id => {
                return PacketView { arrives: record.at, lost: None, ..packet };
            }
            TraceEvent::Lost { packet: id, .. } if id == packet.id => {
                return PacketView { lost: Some(record.at), ..packet };
            }
            _ => {}
        }
    }
    packet
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::{Command, PacketAct};

    use super::*;
    use crate::fixture;

    #[test]
    fn a_held_message_shows_the_real_time_of_its_end() {
        for act in [PacketAct::Deliver, PacketAct::Release, PacketAct::Drop] {
            let mut timeline = fixture::timeline(3);
            while timeline.view().packets.is_empty() {
                timeline.step_forward();
            }
            let selected = timeline.view().packets[0];
            let command = |act| Command::Packet { packet: selected.id, act };

            timeline.dispatch(command(PacketAct::Hold)).expect("it is in flight");
            timeline.advance(Duration::from_millis(40));
            let acted = timeline.dispatch(command(act)).expect("it is held");
            let last_seen = timeline.view().packets.into_iter().find(|packet| packet.id == selected.id);
            timeline.advance(Duration::from_millis(40));

            let end = last_seen.filter(|_| act == PacketAct::Release).map_or(acted, |packet| packet.arrives);
            for seen in [selected].into_iter().chain(last_seen) {
                let shown = really(seen, timeline.records(), timeline.now());
                assert_eq!((shown.sent, shown.lost.unwrap_or(shown.arrives)), (selected.sent, end), "{act:?}");
            }
        }
    }
}
