//! The form that starts a comparison.

use std::rc::Rc;

use raftarium_sim::Setup;
use raftarium_sim::core::Mistake;
use yew::prelude::*;

use crate::browser::focus;
use crate::forms::field::Filled;
use crate::forms::presets::PRESETS;
use crate::forms::{Field, Value, settings};
use crate::lab::actions::row;
use crate::lab::comparison::words::difference;
use crate::state::{About, NoticeAction, PanelAction, RunAction, on, use_dispatch};
use crate::widgets::choice::Choice;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) setup: Rc<Setup>,
}

/// The form. It takes the place of the inspector.
#[component]
pub(crate) fn ChooseForm(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let raft = &props.setup.raft;
    let before = settings::of(raft);
    let fields = use_state_eq(|| before.clone());
    let mistake = use_state_eq(|| None::<Mistake>);
    use_effect_with((), |()| focus("choose-title"));
    let presets = PRESETS.iter().filter(|preset| (preset.of)(raft) != *raft).map(|preset| {
        let difference = difference(&before, &settings::of(&(preset.of)(raft)), None);
        html! {
            <button key={preset.name} type="button" class="button" title={preset.says} onclick={on(&dispatch, RunAction::Compare(difference))}>{ preset.name }</button>
        }
    });
    let set = |at: usize| {
        let fields = fields.clone();
        move |value: Value| {
            let mut next: Vec<Field> = (*fields).clone();
            next[at].value = value;
            fields.set(next);
        }
    };
    let onchoose = {
        let mistake = mistake.clone();
        Callback::from(move |name: String| mistake.set(Mistake::from_name(&name)))
    };
    let mistakes: Vec<(AttrValue, AttrValue)> = std::iter::once(("".into(), "none".into()))
        .chain(Mistake::ALL.map(|mistake| (mistake.name().into(), mistake.statement().into())))
        .collect();
    let onsubmit = {
        let (dispatch, before, fields, mistake) = (dispatch.clone(), before.clone(), fields.clone(), mistake.clone());
        let setup = Rc::clone(&props.setup);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let wanted = match settings::read(&Filled(&fields), &setup.raft) {
                Ok(wanted) => wanted,
                Err(why) => return dispatch.emit(NoticeAction::ShowError(About::Command, why).into()),
            };

            let difference = difference(&before, &settings::of(&wanted), *mistake);
            dispatch.emit(if difference == Default::default() {
                let words = "Both clusters would be the same. Change at least one setting.";
                NoticeAction::ShowError(About::Command, words.to_owned()).into()
            } else {
                RunAction::Compare(difference).into()
            });
        })
    };
    html! {
        <aside class="panel inspector open filled" aria-label="Inspector">
            <form class="sheet-form choose" aria-labelledby="choose-title" {onsubmit}>
                <div class="head"><h2 id="choose-title" tabindex="-1">{ "Compare with" }</h2></div>
                <p class="muted">{ "A second cluster, B, runs beside this one. It has the same seed and gets the same actions." }</p>
                <div class="actions">{ for presets }</div>
                <h3>{ "Or choose the settings of B" }</h3>
                <div class="row">
                    <label for="broken-rule">{ "Broken rule" }</label>
                    <Choice id="broken-rule" value={mistake.map_or("", Mistake::name)} options={mistakes} {onchoose} />
                </div>
                { for fields.iter().enumerate().map(|(at, field)| row(at, field, set(at))) }
                <div class="actions">
                    <button type="submit" class="button primary">{ "Compare" }</button>
                    <button type="button" class="button" onclick={on(&dispatch, PanelAction::Choose(false))}>{ "Cancel" }</button>
                </div>
            </form>
        </aside>
    }
}
