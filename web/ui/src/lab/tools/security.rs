//! The security manager: the same forged message, without and with the secure channel.

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{Attack, Command, LossReason, Op, Protection, Record, TraceEvent, View, World};
use yew::prelude::*;

use crate::facts::aims::Aim;
use crate::lab::actions::open_menu;
use crate::lab::tools::task::{Actions, NO_FOLLOWER, Task, TaskStatus, followers, leader};
use crate::state::{Action, Dispatch, PlaybackAction, RunAction, State, Subject, on};

pub(super) const PLAIN: Task = Task { name: "Forge a write", stages: &[|state| forge(state, Protection::None)] };
const ENCRYPTED: Task = Task { name: "Go back, and encrypt first", stages: &[forge_again] };

/// An attack with a forged entry.
#[derive(Clone, Copy)]
struct Forgery {
    at: Instant,
    from: NodeId,
    to: NodeId,
    protection: Protection,
}

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let outcome = outcome(state).unwrap_or(TaskStatus::Ahead("An attacker sends an entry in the name of the leader."));
    let is_on = state.run.with_world(World::protection) == Protection::Channel;
    let switch = RunAction::Do(Command::Protect { by: if is_on { Protection::None } else { Protection::Channel } });

    let status = state.run.view.status();
    let link = status.leader.zip(followers(&status).first().copied()).map(|(from, to)| Subject::link(from, to));
    let more = link.map(|link| open_menu(dispatch, link));
    html! {
        <>
            <p>{ "Raft believes every message, so the servers need a channel that proves the sender." }</p>
            { PLAIN.first_button(dispatch) }
            { ENCRYPTED.button(dispatch) }
            { outcome.view() }
            <label class="check">
                <input type="checkbox" checked={is_on} onchange={on(dispatch, switch)} />{ "Encrypt all messages" }
            </label>
            if let Some(onclick) = more {
                <div class="actions">
                    <button type="button" class="button small" aria-haspopup="dialog" {onclick}>
                        { "More attacks…" }
                    </button>
                </div>
            }
        </>
    }
}

/// Sends a follower an entry in the name of the leader.
fn forge(state: &State, by: Protection) -> Actions {
    let status = state.run.view.status();
    let (from, to) = (leader(&status)?, *followers(&status).first().ok_or(NO_FOLLOWER)?);

    let protect = (state.run.with_world(World::protection) != by).then_some(Command::Protect { by });
    Ok(vec![RunAction::Aim(Aim::Leader, protect.into_iter().chain([attack(from, to)]).collect()).into()])
}

/// Repeats the first unprotected forgery in a new branch, with encryption. No later step would repair its damage.
fn forge_again(state: &State) -> Actions {
    let harmful = forgeries(state).into_iter().find(|forgery| forgery.protection != Protection::Channel);
    let Some(Forgery { at, from, to, .. }) = harmful else { return forge(state, Protection::Channel) };

    let back = PlaybackAction::Seek(Instant::from_micros(at.as_micros().saturating_sub(1)));
    let commands = vec![Command::Protect { by: Protection::Channel }, attack(from, to)];
    // A forgery from the menu of a link names its servers.
    let again = if state.run.is_aimed(at) { RunAction::Aim(Aim::Leader, commands) } else { RunAction::DoAll(commands) };
    Ok(vec![Action::from(back), again.into()])
}

const fn attack(from: NodeId, to: NodeId) -> Command {
    Command::Attack { from, to, attack: Attack::Entry }
}

/// Returns the forgeries up to the displayed moment, oldest first.
fn forgeries(state: &State) -> Vec<Forgery> {
    let (mut protection, mut found) = (Protection::None, Vec::new());
    for timed in state.commands_so_far().iter() {
        match timed.command {
            Command::Protect { by } => protection = by,
            Command::Attack { from, to, attack: Attack::Entry } => {
                found.push(Forgery { at: timed.at, from, to, protection });
            }
            _ => {}
        }
    }
    found
}

/// Returns the attacker's write, if the log of a server has it.
fn forged_entry(view: &View, id: NodeId) -> Option<&Op> {
    let server = view.servers.iter().find(|server| server.id == id)?;
    let mut writes = server.log.iter().filter_map(|entry| entry.op.as_ref());
    writes.rfind(|op| matches!(op, Op::Put { value, .. } if value == "forged"))
}

/// Tells the fate of the last forgery. `None` if the trace has none so far.
fn outcome(state: &State) -> Option<TaskStatus> {
    let Forgery { at, from, to, .. } = forgeries(state).pop()?;
    let records = state.run.all_records();
    let later = records[records.partition_point(|record| record.at < at)..].iter();
    let mut later = later.take_while(|record| record.id.0 < state.run.view.records);

    // The command causes the message, and the message causes its own end.
    let command = later.find(|record| record.at == at && record.what == TraceEvent::Commanded(attack(from, to)))?;
    let mut effect = |cause: &Record| later.find(|record| record.cause == Some(cause.id));
    let end = effect(command).and_then(effect).map(|end| &end.what);

    Some(match (end, forged_entry(&state.run.view, to)) {
        (None, _) => TaskStatus::Running(format!("A message in the name of {from} is on its way to {to}.")),
        (Some(TraceEvent::Lost { reason: LossReason::Forged, .. }), _) => {
            TaskStatus::Good(format!("{to} refused the message, because the attacker lacks the key of {from}."))
        }
        (Some(TraceEvent::Lost { .. }), _) => TaskStatus::Ahead("The forged message got lost. Try again."),
        (Some(_), Some(write)) => {
            TaskStatus::Bad(format!("{to} believed that the message came from {from}. Its log now has {write}."))
        }
        (Some(_), None) => {
            TaskStatus::Bad(format!("The forged message reached {to}, but its log lacks the entry now."))
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::tools::task::testing::{cluster, done};

    fn refused() -> Option<TaskStatus> {
        Some(TaskStatus::Good("S2 refused the message, because the attacker lacks the key of S1.".to_owned()))
    }

    #[test]
    fn a_forged_write_is_accepted_only_without_encryption() {
        let harmed = done(done(cluster(5), PLAIN), PLAIN);
        let accepted = "S2 believed that the message came from S1. Its log now has x=forged.";
        assert_eq!(outcome(&harmed), Some(TaskStatus::Bad(accepted.to_owned())));

        let protected = done(harmed, ENCRYPTED);
        assert_eq!(outcome(&protected), refused());
        assert_eq!((forged_entry(&protected.run.view, NodeId(2)), protected.run.view.violations.len()), (None, 0));
    }

    #[test]
    fn the_tasks_also_work_in_the_other_order() {
        let protected = done(cluster(5), ENCRYPTED);
        assert_eq!(outcome(&protected), refused());

        let harmed = done(protected, PLAIN);
        assert!(forged_entry(&harmed.run.view, NodeId(2)).is_some());
        assert_eq!(outcome(&done(harmed, ENCRYPTED)), refused());
    }

    #[test]
    fn a_single_server_has_no_link_to_attack() {
        let state = done(cluster(1), PLAIN);
        assert_eq!(state.notice.as_ref().map(|notice| notice.text.as_str()), Some(NO_FOLLOWER));
    }
}
