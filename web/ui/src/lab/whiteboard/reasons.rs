//! The drawer "Why?": the reasons for the open answer, with all its proofs.

use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Answer, EntryAnswer, Property};
use yew::prelude::*;

use super::proofs::Proof;
use super::shown::Shown;

pub(super) fn reasons(shown: &Shown) -> Html {
    let Some(answer) = shown.answer() else { return Html::default() };
    let of_answer = match shown.topic() {
        Some(Topic::Election) => election(shown),
        Some(Topic::Entries) => entries(shown, answer),
        Some(Topic::Origin) => html! { <p>{ &answer.origin.reason }</p> },
        Some(Topic::Steps) | None => Html::default(),
    };
    let sentences = shown.step().map_or(&[][..], |step| &step.sentences);

    html! {
        <>
            { of_answer }
            <div class="buttons">{ for Proof::all(shown).iter().map(|proof| proof.button("button")) }</div>
            if !sentences.is_empty() {
                <h3>{ "What each server does in this step" }</h3>
                { for sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
            }
        </>
    }
}

fn election(shown: &Shown) -> Html {
    let candidate = &shown.servers()[shown.candidate()];
    html! {
        <>
            if !shown.is_about_one_candidate() {
                <p>{ shown.election().reason }</p>
            }
            <p><strong>{ &candidate.chances }</strong>{ " " }{ &candidate.reason }</p>
            <details>
                <summary>{ "The numbers of each vote" }</summary>
                <ul>{ for candidate.now.ballots.iter().map(|vote| html! { <li>{ &vote.reason }</li> }) }</ul>
            </details>
        </>
    }
}

fn entries(shown: &Shown, answer: &Answer) -> Html {
    let of_entry = |entry: &EntryAnswer| {
        let rival =
            answer.entries.iter().find(|it| it.index == entry.index && it.term != entry.term && it.fate == Fate::Safe);
        let rival = rival.map(|it| format!("Every later leader has the entry of term {} at this index. ", it.term));
        html! {
            <p>
                <strong>{ format!("Entry {} of term {}: ", entry.index, entry.term) }</strong>
                { rival }{ &entry.reason }{ " " }{ &entry.commitment }
            </p>
        }
    };

    // The last entry that is or may be committed decides about all earlier entries.
    let last = answer.entries.iter().rfind(|entry| entry.committed || entry.may_be_committed);
    let explained = match last.filter(|_| shown.property() == Some(Property::Committed)) {
        Some(last) => vec![last],
        None => shown.explained_entries(),
    };
    explained.into_iter().map(of_entry).collect()
}
