//! Reads, which need no entry in the log (§8).
//!
//! The step delivers only the heartbeats that confirm the leader, and no entries. A client that has no answer at the end
//! of the step gives up, so no answer turns up in a later step.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Body, LogIndex, Node, NodeId};

use super::arrows::Arrow;
use super::effects::{Effect, Reading, Report, Value};
use super::small::{CLIENT, assignment};
use super::{ManualWorld, Refusal, Waiting};
use crate::model::address::{Address, position};
use crate::model::command::{Command, PacketAct};
use crate::model::key::KeyOutput;
use crate::model::manual::UNNAMED_KEY;
use crate::model::op::{Op, ReadBy};
use crate::model::request::{Answer, RequestStatus};
use crate::outlook::log::majority;
use crate::whiteboard::read::{COMMAND_MAX, is_in_word, is_no_op};

impl ManualWorld {
    pub(super) fn reads(&mut self, server: NodeId, key: &str) -> Result<Report, Refusal> {
        let node = self.running(server)?;
        let leader = if node.is_leader() { Some(server) } else { node.leader() };
        let key = if key.is_empty() { self.last_key() } else { Some(key.into()) };
        let committed = self.world.checks.last_committed().index;

        let op = Op::Read { key: key.as_deref().unwrap_or(UNNAMED_KEY).into(), by: ReadBy::Index };
        let delivered = self.without_leftovers(|stage| stage.exchange_for_read(server, op))?;

        let reading = match self.world.requests().last().map(|request| &request.status) {
            Some(RequestStatus::Answered {
                answer: Answer::Read { at, result: KeyOutput::Value(value), .. }, ..
            }) => {
                let missed = (*at < committed).then_some(committed);
                let value = match self.obscure_command(server, *at, key.as_deref().unwrap_or(UNNAMED_KEY)) {
                    Some(command) => Value::Behind(command),
                    None => value.clone().map_or(Value::Unset, Value::Is),
                };
                Reading::Answered { at: *at, key, value, missed }
            }
            _ => leader.map_or(Reading::NoLeader, |leader| self.obstacle_to_read(server, leader, &delivered)),
        };
        self.command(Command::GiveUp { client: CLIENT })?;

        let arrows = delivered.iter().filter_map(|waiting| Arrow::of(&waiting.message)).collect();
        Ok(Report { arrows, remark: Some(Effect::Read { server, reading }), ..Report::default() })
    }

    fn last_key(&self) -> Option<String> {
        self.assigned_keys().next().map(String::from)
    }

    fn assigned_keys(&self) -> impl Iterator<Item = &str> {
        self.labels.latest_first().filter_map(assignment).map(|(key, _)| key.trim()).filter(|key| is_word(key))
    }

    /// Returns the last command up to `at` that is not understood, unless a later command sets the key.
    fn obscure_command(&self, server: NodeId, at: LogIndex, key: &str) -> Option<String> {
        let log = self.states().swap_remove(position(server)).log;
        for cell in log.into_iter().take(at.0 as usize).rev() {
            match self.key_set_by(&cell.command) {
                Some(set) if set == key => return None,
                None if !self.changes_no_value(&cell.command) => return Some(cell.command),
                _ => {}
            }
        }
        None
    }

    /// Returns the key to which a command assigns a constant. `x+=1`, `x=x+1` and `x=y` have none.
    fn key_set_by<'a>(&self, command: &'a str) -> Option<&'a str> {
        let (key, value) = assignment(command)?;
        let (key, value) = (key.trim(), value.trim());

        let is_constant =
            value.trim_start_matches('-').split('.').all(is_word) && self.assigned_keys().all(|other| other != value);
        let may_be_cut_short = command.chars().count() >= COMMAND_MAX;
        (is_word(key) && is_constant && !may_be_cut_short).then_some(key)
    }

    fn changes_no_value(&self, command: &str) -> bool {
        let member = command.strip_prefix(['+', '-']).and_then(|name| self.names.take(name));
        is_no_op(command) || matches!(member, Some((_, "")))
    }

    /// Sends a read, and delivers the messages that lead to its answer. Returns the messages between servers.
    fn exchange_for_read(&mut self, server: NodeId, op: Op) -> Result<Vec<Waiting>, Refusal> {
        const PHASES: [fn(&Body) -> bool; 4] = [
            |body| matches!(body, Body::ReadRequest(_)),
            |body| matches!(body, Body::AppendRequest(request) if request.entries.is_empty()),
            |body| matches!(body, Body::AppendReply(_)),
            |body| matches!(body, Body::ReadReply { .. }),
        ];

        let last_old = self.world.packets().map(|packet| packet.id).max();
        self.request(server, op)?;

        let mut delivered = Vec::new();
        for is_due in PHASES {
            let mut messages = self.waiting_after(last_old);
            messages.retain(|waiting| is_due(&waiting.message.body) && self.is_up(waiting.message.to));
            self.deliver(&messages)?;
            delivered.extend(messages);
        }

        let answers = Vec::from_iter(self.world.packets().filter(|packet| packet.to == Address::Client(CLIENT)));
        for answer in answers {
            if self.world.arrives(answer.id).is_some() {
                self.command(Command::Packet { packet: answer.id, act: PacketAct::Deliver })?;
            }
        }
        Ok(delivered)
    }

    /// Finds out why a server has not answered. `leader` is the server that it took for the leader.
    fn obstacle_to_read(&self, server: NodeId, leader: NodeId, delivered: &[Waiting]) -> Reading {
        if !self.is_up(leader) || !self.reaches(server, leader) {
            return Reading::Unreachable { leader };
        }
        if server != leader && self.waits_for_disk(server) {
            return Reading::Unsaved;
        }
        let Ok(node) = self.leader(leader) else { return Reading::Deposed { leader } };

        let voters = node.membership().voters();
        let needed = self.changes.copies_to_commit().unwrap_or(majority(voters.len())).min(voters.len());
        let confirmed = voters.iter().filter(|&&voter| confirms(voter, node, delivered)).count();
        let state = node.hard_state();

        if confirmed < needed {
            Reading::Unconfirmed { leader, confirmed, needed }
        } else if node.log().term_at(state.commit) != Some(state.term) {
            Reading::TermNotCommitted { leader }
        } else if self.term(server) != state.term {
            Reading::NoLeader
        } else {
            Reading::Behind { commit: state.commit }
        }
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_in_word)
}

/// Whether a voter has confirmed a leader. A follower that has lost data doesn't count.
fn confirms(voter: NodeId, leader: &Node, delivered: &[Waiting]) -> bool {
    let mut messages = delivered.iter().map(|waiting| &waiting.message);
    let has_replied = messages.any(|message| message.from == voter && matches!(message.body, Body::AppendReply(_)));
    let counts = leader.followers().iter().any(|follower| follower.id() == voter && !follower.has_lost_data());
    voter == leader.id() || has_replied && counts
}
