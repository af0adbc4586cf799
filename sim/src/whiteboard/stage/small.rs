//! The small steps. The messages that they cause wait.

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;

use raftarium_core::{EntryId, HardState, LogIndex, NodeId};

use super::arrows::Arrow;
use super::effects::{Effect, Report};
use super::{ManualWorld, Refusal, Waiting};
use crate::explanations::figure;
use crate::model::address::{Address, ClientId, position};
use crate::model::command::{Command, PacketAct};
use crate::model::disk::DiskSettings;
use crate::model::manual::{HEARTBEAT, UNNAMED_KEY};
use crate::model::op::Op;
use crate::model::text::count;
use crate::whiteboard::board::INDEX_MAX;
use crate::whiteboard::step::{Deed, Handling, Messages};

/// Steps can append entries after the longest log that a board can have.
const LENGTH_MAX: u64 = INDEX_MAX + 50;
pub(super) const CLIENT: ClientId = ClientId(1);

/// Splits a command such as `x=1` at its sign.
pub(super) fn assignment(command: &str) -> Option<(&str, &str)> {
    ["<-", "←", "="].iter().find_map(|sign| command.split_once(sign)).filter(|(key, _)| !key.trim().is_empty())
}

/// Returns the write for a command as people wrote it. Without a command, it is `entry=INDEX`.
pub(super) fn write(command: &str, index: LogIndex) -> Op {
    let (key, value) = assignment(command).unwrap_or((UNNAMED_KEY, command));
    let value = if value.is_empty() { index.to_string() } else { value.trim().into() };

    let op = Op::Put { key: key.trim().into(), value };
    if op.check().is_ok() { op } else { write("", index) }
}

/// The persistent state of a server.
struct Knowledge {
    state: HardState,
    /// The entries after the snapshot.
    entries: Vec<EntryId>,
}

impl Knowledge {
    /// Returns what a server has lost since it had this knowledge. `None` if it still has everything.
    fn loss(mut self, server: NodeId, now: &Self) -> Option<Effect> {
        let term = (self.state.term != now.state.term).then_some(self.state.term);
        let vote = if term.is_some() || self.state.vote != now.state.vote { self.state.vote } else { None };
        self.entries.retain(|id| !now.entries.contains(id));

        let loses_something = term.is_some() || vote.is_some() || !self.entries.is_empty();
        loses_something.then_some(Effect::LostUnsaved { server, term, vote, entries: self.entries })
    }
}

impl ManualWorld {
    pub(super) fn proposes(&mut self, server: NodeId, command: &str) -> Result<Report, Refusal> {
        let last_old = self.waiting().iter().map(|waiting| waiting.id).max();
        self.append(server, command)?;

        // The core sends no entries to a follower until it has answered the first ones. Such a follower gets a heartbeat.
        let served = Vec::from_iter(self.waiting_after(last_old).iter().map(|waiting| waiting.message.to));
        let mut probed = self.followers(server);
        probed.retain(|follower| self.reaches(server, *follower) && !served.contains(follower));
        if probed.is_empty() {
            return Ok(Report { remark: self.unreached(server), ..Report::default() });
        }

        let last_old = self.waiting().iter().map(|waiting| waiting.id).max();
        self.send_heartbeats(server)?;
        let mut needless = self.waiting_after(last_old);
        needless.retain(|waiting| served.contains(&waiting.message.to));
        self.act_on(&needless, PacketAct::Drop)?;

        let remark = Effect::AwaitsReplies { leader: server, followers: probed };
        Ok(Report { remark: Some(remark), ..Report::default() })
    }

    /// Lets a client send a write to a leader. The client gives up at once, so it is free for the next write.
    pub(super) fn append(&mut self, server: NodeId, command: &str) -> Result<(), Refusal> {
        let index = self.next_index(server)?;
        self.request(server, write(command, index))?;
        if self.running(server)?.log().last().index < index {
            return Err(format!("{} accepts no more writes now.", self.names.of(server)));
        }

        self.labels.add(&self.world.servers()[position(server)], index, command.into());
        self.command(Command::GiveUp { client: CLIENT })
    }

    /// Returns the index of a leader's next entry.
    pub(super) fn next_index(&self, server: NodeId) -> Result<LogIndex, Refusal> {
        let index = self.leader(server)?.log().last().index.next();
        if index.0 > LENGTH_MAX {
            return Err(format!("The log of {} would have more than {LENGTH_MAX} entries.", self.names.of(server)));
        }
        Ok(index)
    }

    /// Lets a client's request arrive at a server.
    pub(super) fn request(&mut self, server: NodeId, op: Op) -> Result<(), Refusal> {
        self.command(Command::Request { client: CLIENT, server: Some(server), op })?;
        let request = self.world.packets().filter(|packet| packet.from == Address::Client(CLIENT)).last();
        request
            .into_iter()
            .try_for_each(|request| self.command(Command::Packet { packet: request.id, act: PacketAct::Deliver }))
    }

    pub(super) fn does(&mut self, server: NodeId, what: Deed) -> Result<Report, Refusal> {
        let before = self.knowledge(server);
        match what {
            Deed::TimesOut => {
                self.running(server)?;
                self.command(Command::TimeOut { server })?;
            }
            Deed::SendsHeartbeats => self.send_heartbeats(server)?,
            Deed::Crashes => self.crash(server)?,
            Deed::StopsSaving | Deed::Saves => {
                self.running(server)?;
                let settings = DiskSettings { stalled: what == Deed::StopsSaving, ..self.world.setup().disk };
                self.command(Command::SetDisk { server, settings })?;
            }
            Deed::Restarts => self.restart(server)?,
            Deed::LosesDisk => {
                self.stop(server)?;
                self.command(Command::Wipe { server })?;
                self.restart(server)?;
            }
            Deed::TakesSnapshot => {
                self.running(server)?;
                if self.world.node(server).is_some_and(|node| node.applied_index() == node.log().snapshot().index) {
                    return Err(format!(
                        "{server} knows of no committed entry in its log, so it has nothing to put into a snapshot. Let a \
                         leader commit an entry and send heartbeats first.",
                        server = self.names.of(server)
                    ));
                }
                if self.is_stalled(server) {
                    return Err(format!("A snapshot needs the disk. Write “{} saves” first.", self.names.of(server)));
                }
                self.command(Command::Compact { server })?;
            }
        }

        let snapshot = self.world.node(server).map_or(EntryId::ZERO, |node| node.log().snapshot());
        let did = Effect::Did { server, what, term: self.term(server), snapshot };
        let effects = match (what, before.loss(server, &self.knowledge(server))) {
            (Deed::Crashes, Some(loss)) => Vec::from([loss]),
            (Deed::Restarts, Some(loss)) => Vec::from([loss, did]),
            _ => Vec::from([did]),
        };
        let remark = match what {
            Deed::TimesOut if self.waits_for_disk(server) => Some(Effect::WaitsForDisk { server }),
            Deed::TimesOut | Deed::SendsHeartbeats => self.unreached(server),
            _ => None,
        };
        Ok(Report { effects, remark, is_complete: !matches!(what, Deed::TimesOut | Deed::Saves), ..Report::default() })
    }

    /// Returns what a server has in its memory, or on its disk after a crash.
    fn knowledge(&self, server: NodeId) -> Knowledge {
        let disk = self.world.servers()[position(server)].disk.durable();
        let (state, entries) = match self.world.node(server) {
            Some(node) => (node.hard_state(), node.log().after_snapshot()),
            None => (disk.hard_state, disk.entries.as_slice()),
        };
        Knowledge { state, entries: entries.iter().map(|entry| entry.id).collect() }
    }

    pub(super) fn send_heartbeats(&mut self, server: NodeId) -> Result<(), Refusal> {
        self.leader(server)?;
        self.command(Command::JumpClock { server, by_us: HEARTBEAT.as_micros() as i64 })
    }

    pub(super) fn restart(&mut self, server: NodeId) -> Result<(), Refusal> {
        self.stop(server)?;
        self.command(Command::Restart { server })
    }

    pub(super) fn stop(&mut self, server: NodeId) -> Result<(), Refusal> {
        if self.is_up(server) { self.crash(server) } else { Ok(()) }
    }

    /// Cuts the power. A stalled disk loses its unfinished writes, and then works again.
    fn crash(&mut self, server: NodeId) -> Result<(), Refusal> {
        self.command(Command::Crash { server })?;
        if self.is_stalled(server) {
            self.command(Command::SetDisk { server, settings: self.world.setup().disk })?;
        }
        Ok(())
    }

    pub(super) fn handles(&mut self, how: Handling, messages: Messages) -> Result<Report, Refusal> {
        let chosen = self.chosen(messages)?;
        let messages = chosen.iter().map(|waiting| waiting.message.clone()).collect();
        let arrows = || chosen.iter().filter_map(|waiting| Arrow::of(&waiting.message));

        let mut report = Report { effects: Vec::from([Effect::Handled { how, messages }]), ..Report::default() };
        match how {
            Handling::Deliver => {
                let is_up = |arrow: &Arrow| self.is_up(arrow.to);
                report.arrows = arrows().map(|arrow| Arrow { is_lost: !is_up(&arrow), ..arrow }).collect();
                if let [only] = chosen.as_slice() {
                    report.effects.extend(self.rules_for(only));
                    report.is_complete = true;
                }
                self.deliver(&chosen)?;

                let mut receivers = chosen.iter().map(|waiting| waiting.message.to);
                report.remark =
                    receivers.find(|to| self.waits_for_disk(*to)).map(|server| Effect::WaitsForDisk { server });
            }
            Handling::Drop => {
                report.arrows = arrows().map(|arrow| Arrow { is_lost: true, ..arrow }).collect();
                self.act_on(&chosen, PacketAct::Drop)?;
            }
            Handling::Copy => {
                self.act_on(&chosen, PacketAct::Double)?;
            }
            Handling::Delay => {
                self.delayed.retain(|id| chosen.iter().all(|waiting| waiting.id != *id));
                self.delayed.extend(chosen.iter().map(|waiting| waiting.id));
            }
        }
        Ok(report)
    }

    fn chosen(&self, messages: Messages) -> Result<Vec<Waiting>, Refusal> {
        let between = |from: Option<NodeId>, to: Option<NodeId>| {
            let fits = move |waiting: &Waiting| {
                from.is_none_or(|from| from == waiting.message.from) && to.is_none_or(|to| to == waiting.message.to)
            };
            self.waiting().into_iter().filter(fits)
        };

        match messages {
            Messages::All { from, to } => {
                let chosen = Vec::from_iter(between(from, to).filter(|waiting| !waiting.is_delayed));
                if chosen.is_empty() { Err("No such message waits, or all are delayed.".into()) } else { Ok(chosen) }
            }
            Messages::One { from, to, place } => {
                if self.exists(from) && self.exists(to) {
                    self.connected(from, to)?;
                }
                let on_link = || between(Some(from), Some(to));
                let waits = || count(on_link().count() as u64, "message waits", "messages wait");
                on_link().nth(place - 1).map(|waiting| Vec::from([waiting])).ok_or_else(|| {
                    format!("{} from {from} to {to}.", waits(), from = self.names.of(from), to = self.names.of(to))
                })
            }
        }
    }

    /// Returns the receiver's rules of Figure 2 or Figure 13, with their answers.
    fn rules_for(&self, waiting: &Waiting) -> Vec<Effect> {
        let Some((figure, _)) =
            figure::on_arrival(&self.world, &waiting.message, self.world.now(), self.names.naming())
        else {
            return Vec::from([Effect::NotReceived { server: waiting.message.to }]);
        };
        figure.rules.into_iter().filter(|rule| rule.finds.is_some()).map(Effect::Ruled).collect()
    }
}
