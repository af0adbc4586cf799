//! The client's receipts in the challenge that asks the reader to lose a saved write.

use raftarium_sim::levels::entry_at;
use raftarium_sim::{Answer, Request, RequestStatus, View};
use yew::prelude::*;

use crate::facts::tasks::{Control, Task};
use crate::state::learn::tour::Language;

/// Lists each write that was answered "saved". `None` unless the reader has all faults at hand.
pub(super) fn receipts(language: &Language, task: Task, view: &View) -> Option<Html> {
    if !task.controls().contains(&Control::Split) {
        return None;
    }

    let receipt = |request: &Request| {
        let (key, mark) = if is_kept(request, view)? { ("kept", "✓") } else { ("gone", "✗") };
        let write = request.op.to_string();
        let name = format!("{write}, {}", language.page(key));
        Some(
            html! { <span class={key} role="img" aria-label={name.clone()} title={name}>{ format!("{write} {mark}") }</span> },
        )
    };

    // The newest receipt comes first, so it is in sight when the line is full.
    Some(html! {
        <p class="receipts" tabindex="0">
            { language.page("receipts") }
            { for view.requests.iter().rev().filter_map(receipt) }
        </p>
    })
}

/// Whether any log still has the entry of a write. `None` if the client has not heard "saved".
fn is_kept(request: &Request, view: &View) -> Option<bool> {
    let RequestStatus::Answered { answer: Answer::Committed { entry, .. }, .. } = &request.status else { return None };
    let mut copies = view.servers.iter().filter_map(|server| entry_at(server, entry.index));
    Some(copies.any(|copy| copy.id == *entry && copy.op.as_ref() == Some(&request.op)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::moves;
    use crate::fixture::{after, at, start};

    #[test]
    fn a_receipt_needs_the_answer_and_its_tick_needs_a_copy() {
        let settled = after(start(), [at(1_000)]);
        let write = moves::write(&settled.run.view, 1, None);
        let asked = after(settled, [write]);
        assert_eq!(is_kept(&asked.run.view.requests[0], &asked.run.view), None);

        let mut view = View::clone(&after(asked, [at(1_200)]).run.view);
        for server in 0..view.servers.len() {
            assert_eq!(is_kept(&view.requests[0], &view), Some(true));
            view.servers[server].log.pop();
        }
        assert_eq!(is_kept(&view.requests[0], &view), Some(false));
    }
}
