//! A message as Figure 2 or 13 of the paper has it: its fields, and the rules of its receiver.

use raftarium_sim::PacketView;
use raftarium_sim::figure::{Figure, Ruling, figure};
use yew::prelude::*;

use crate::lab::actions::inspector::fact;
use crate::state::{PanelAction, PlaybackAction, Selection, Side, latest, on, use_dispatch};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) packet: PacketView,
    pub(super) is_in_flight: bool,
    /// The run and the cluster, because each has its own packets.
    pub(super) of: (u64, Side),
}

/// The fields of a message. After its arrival, also the receiver's rules, and the way to the reply.
#[component]
pub(super) fn FigureCard(props: &Props) -> Html {
    let (dispatch, packet) = (use_dispatch(), props.packet);
    let found =
        use_memo((packet.id, props.is_in_flight, props.of), |(id, ..)| figure(&latest().inspected().borrow(), *id));
    // The number of answered rules, while somebody steps through them.
    let steps = use_state_eq(|| None::<usize>);
    let Some(found) = &*found else { return Html::default() };
    let reached = found.rules.iter().filter(|rule| rule.finds.is_some()).count();
    let shown = steps.unwrap_or(reached);
    let step = {
        let steps = steps.setter();
        let next = Some(if shown < reached { shown + 1 } else { 0 });
        Callback::from(move |_: MouseEvent| steps.set(next))
    };
    let follow = found.reply.filter(|reply| reply.lost.is_none()).map(|reply| {
        let dispatch = dispatch.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatch.emit(PlaybackAction::PauseAt(reply.arrives).into());
            dispatch.emit(PanelAction::Select(Selection::Packet(reply)).into());
        });
        html! { <button key="reply" type="button" class="button" {onclick}>{ format!("What does {} do with the reply?", packet.from) }</button> }
    });
    let can_arrive = props.is_in_flight && packet.lost.is_none() && packet.held.is_none();
    html! {
        <section class="figure" aria-label={found.source}>
            <h3 translate="no">{ found.name }</h3>
            { rules(found, packet, shown) }
            <div class="actions">
                if can_arrive {
                    <button type="button" class="button" onclick={on(&dispatch, PlaybackAction::PauseAt(packet.arrives))}>{ format!("What does {} do with it?", packet.to) }</button>
                } else if reached > 1 {
                    <button type="button" class="button" onclick={step}>{ if shown < reached { "Next rule" } else { "Step through" } }</button>
                }
                { follow }
            </div>
            { fields(found) }
        </section>
    }
}

pub(super) fn fields(figure: &Figure) -> Html {
    let fields = figure.fields.iter().map(|(name, value)| fact(name, value.clone()));
    html! { <dl class="facts" translate="no">{ for fields }</dl> }
}

/// Returns the rules of the receiver. The first `answered` ones have their answers.
pub(super) fn rules(figure: &Figure, packet: PacketView, answered: usize) -> Html {
    html! {
        if !figure.rules.is_empty() {
            <ol aria-label={format!("The rules of {}", packet.to)} aria-live="polite">
                { for figure.rules.iter().enumerate().map(|(at, rule)| ruling(rule, at < answered)) }
            </ol>
        }
    }
}

fn ruling(rule: &Ruling, is_answered: bool) -> Html {
    let finds = rule.finds.as_ref().filter(|_| is_answered);
    let decides = rule.decides && is_answered;
    html! {
        <li class={classes!(decides.then_some("decides"), finds.is_none().then_some("open"))}>
            <p>{ rule.asks }if decides { <span class="unseen">{ " This rule decides." }</span> }</p>
            if let Some(finds) = finds {
                <p class="finds">{ finds }</p>
            }
        </li>
    }
}
