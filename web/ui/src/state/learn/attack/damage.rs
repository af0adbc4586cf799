//! The damage of an attack, and its consequence.
//!
//! [`Harm`] names the servers and entries once. The sentences and the marks in the logs all come from it,
//! so they can't contradict each other. If several writes are lost, all phases follow the oldest of them, because the
//! missing rule has let that write through first.

use std::time::Duration;

use raftarium_sim::core::{EntryId, Instant, LogIndex, NodeId, Role, Term};
use raftarium_sim::levels::{self, Receipt, Shows, Torn, entry_at, receipts};
use raftarium_sim::{
    ClientId, Command, EntryView, Op, PacketAct, PacketKind, Rule, Run, ServerView, Timed, Timeline, View, Violation,
    World,
};

use crate::facts::promise::{Promise, has};
use crate::widgets::list;

/// How long a run with the rule continues after the moment of the damage, so that people see the next leader.
const AFTERMATH: Duration = Duration::from_millis(400);
/// The interval at which the page looks for the end of a loss, and the number of looks.
const LOOK: Duration = Duration::from_millis(5);
const LOOKS: usize = 200;
/// The most looks for which a complete loss waits for its last messages. That is enough for two round trips.
const LAST_LOOKS: usize = 12;

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Damage {
    pub(crate) harm: Harm,
    /// `None` if the harm concerns no single write.
    pub(crate) followed: Option<Followed>,
    pub(crate) at: Instant,
    /// The cluster at this moment.
    pub(crate) view: View,
    /// The attack. Its clients stop at this moment, so that the damage stays visible.
    pub(crate) run: Run,
    /// `None` if the damage is complete at once, or doesn't spread.
    pub(crate) loss: Option<Loss>,
}

/// The write that all phases of an attack speak of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Followed {
    /// Such as `x=2`. Additions to a counter all look the same, so they have names such as `request #2`.
    pub(crate) name: String,
    pub(crate) entry: EntryId,
}

/// The ways to break a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Harm {
    /// A leader lacks a saved write.
    Lost {
        leader: NodeId,
        receipt: Receipt,
    },
    /// Two servers have applied different entries at one index. Fewer servers have that of the `odd` one.
    Differ {
        index: LogIndex,
        odd: NodeId,
        other: NodeId,
    },
    /// A server has added to a counter twice for one request. `asked` and `counted` are like `x=3`.
    Twice {
        server: NodeId,
        first: LogIndex,
        second: LogIndex,
        asked: String,
        counted: String,
    },
    TwoLeaders {
        servers: Vec<NodeId>,
        term: Term,
    },
    /// Any other damage, with its description.
    Other(String),
}

/// The continuation of an attack in which its damage takes effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Loss {
    pub(crate) run: Run,
    /// The time by which the effect is complete.
    pub(crate) until: Instant,
    /// The things that the page does to the cluster, such as "heal the network, then let S2 update the others".
    pub(crate) trigger: String,
}

pub(super) fn server(view: &View, id: NodeId) -> Option<&ServerView> {
    view.servers.iter().find(|server| server.id == id)
}

impl Harm {
    fn of(torn: Torn, shows: Shows, view: &View, world: &World) -> Self {
        let of_rule = |violation: &Violation| match violation.rule {
            Rule::StateMachineSafety | Rule::EqualStates => Self::differ(view),
            Rule::ExactlyOnce => Self::twice(server(view, *violation.servers.first()?)?, world),
            Rule::ElectionSafety => Self::two_leaders(view),
            _ => None,
        };
        let found = match &torn.lost {
            // Logs that differ also lose a write, a moment later.
            Some(_) if shows == Shows::First => Self::differ(view).or_else(|| Self::lost(view)),
            Some(_) => Self::lost(view),
            None => view.violations.iter().find_map(of_rule),
        };
        found.unwrap_or(Self::Other(torn.says))
    }

    fn lost(view: &View) -> Option<Self> {
        let receipt = receipts(view).into_iter().rfind(|receipt| receipt.is_lost)?;
        let leaders = view.servers.iter().filter(|server| server.role == Some(Role::Leader) && !has(server, &receipt));
        Some(Self::Lost { leader: leaders.max_by_key(|server| server.term)?.id, receipt })
    }

    /// Prefers two writes, because people can compare them, and the leader as the other server.
    fn differ(view: &View) -> Option<Self> {
        let copies = |entry: &EntryView| {
            view.servers.iter().filter_map(|it| entry_at(it, entry.id.index)).filter(|it| it.id == entry.id).count()
        };

        let mut best = None;
        for odd in &view.servers {
            for own in odd.log.iter().filter(|entry| entry.applied) {
                for other in &view.servers {
                    let rival = entry_at(other, own.id.index).filter(|rival| rival.applied && rival.id != own.id);
                    let Some(rival) = rival else { continue };
                    let is_follower = other.role != Some(Role::Leader);
                    let rank = (own.op.is_none() || rival.op.is_none(), own.op == rival.op, copies(own), is_follower);
                    if best.as_ref().is_none_or(|(least, _)| rank < *least) {
                        best = Some((rank, Self::Differ { index: own.id.index, odd: odd.id, other: other.id }));
                    }
                }
            }
        }
        best.map(|(_, harm)| harm)
    }

    fn twice(server: &ServerView, world: &World) -> Option<Self> {
        let mut applied = server.log.iter().rev().filter(|entry| entry.applied);
        let (second, first) = applied.find_map(|entry| Some((entry, first_copy(server, entry, world)?)))?;
        let Some(Op::Increment { key, by }) = &second.op else { return None };
        let value: i64 = server.state.iter().find(|pair| pair.key == *key)?.value.parse().ok()?;

        let [asked, counted] = [value - by, value].map(|value| format!("{key}={value}"));
        Some(Self::Twice { server: server.id, first, second: second.id.index, asked, counted })
    }

    fn two_leaders(view: &View) -> Option<Self> {
        let leaders = || view.servers.iter().filter(|server| server.role == Some(Role::Leader));
        leaders().map(|leader| leader.term).find_map(|term| {
            let servers: Vec<NodeId> = leaders().filter(|other| other.term == term).map(|other| other.id).collect();
            (servers.len() > 1).then_some(Self::TwoLeaders { servers, term })
        })
    }

    fn followed(&self, view: &View, world: &World) -> Option<Followed> {
        match *self {
            Self::Lost { ref receipt, .. } => Some(Followed { name: receipt.write.clone(), entry: receipt.entry }),
            Self::Differ { index, odd, other } => [other, odd].into_iter().find_map(|id| {
                let entry = entry_at(server(view, id)?, index)?;
                Some(Followed { name: entry.op.as_ref()?.to_string(), entry: entry.id })
            }),
            Self::Twice { server: id, second, .. } => {
                let entry = entry_at(server(view, id)?, second)?.id;
                Some(Followed { name: format!("request #{}", world.request_in(entry)?.sequence?.0), entry })
            }
            Self::TwoLeaders { .. } | Self::Other(_) => None,
        }
    }

    pub(crate) const fn promise(&self) -> Promise {
        match self {
            Self::Lost { .. } => Promise::Saved,
            Self::Differ { .. } => Promise::OneLog,
            Self::Twice { .. } => Promise::Once,
            Self::TwoLeaders { .. } => Promise::OneLeader,
            Self::Other(_) => Promise::TrueAnswers,
        }
    }

    /// Whether the damage has taken its whole effect.
    fn is_complete(&self, view: &View) -> bool {
        match self {
            Self::Lost { receipt, .. } => !view.servers.iter().any(|server| has(server, receipt)),
            Self::Twice { counted, .. } => view.servers.iter().all(|server| levels::holds(server) == *counted),
            Self::Differ { .. } | Self::TwoLeaders { .. } | Self::Other(_) => true,
        }
    }
}

/// Returns the index of an earlier entry with the same request.
fn first_copy(server: &ServerView, entry: &EntryView, world: &World) -> Option<LogIndex> {
    /// A client repeats a request before it makes another one, so only other clients' entries lie in between.
    const DISTANCE_MAX: usize = 16;
    let request = world.request_in(entry.id)?.id;
    let earlier = server.log.iter().rev().filter(|other| other.id.index < entry.id.index).take(DISTANCE_MAX);
    let copies = earlier.filter(|other| world.request_in(other.id).is_some_and(|own| own.id == request));
    copies.last().map(|first| first.id.index)
}

impl Damage {
    /// Describes the damage at the current moment of `timeline`.
    pub(in crate::state) fn new(torn: Torn, shows: Shows, timeline: &Timeline) -> Self {
        let (at, view) = (timeline.now(), timeline.view());
        let harm = Harm::of(torn, shows, &view, timeline.world());
        let followed = harm.followed(&view, timeline.world());

        let mut run = timeline.run();
        run.commands.retain(|timed| timed.at <= at);
        let stops = (1..=run.setup.clients).map(|client| Command::GiveUp { client: ClientId(client) });
        let requests = view.packets.iter().filter(|it| it.what.kind == PacketKind::Request && it.lost.is_none());
        let drops = requests.map(|packet| Command::Packet { packet: packet.id, act: PacketAct::Drop });
        let run = followed_by(&run, at, stops.chain(drops));

        let mut damage = Self { harm, followed, at, view, run, loss: None };
        damage.loss = damage.find_loss();
        damage
    }

    /// Ends all faults, and lets the damage spread. `None` if it is complete already, or doesn't spread.
    fn find_loss(&self) -> Option<Loss> {
        let down = self.view.servers.iter().filter(|server| server.role.is_none());
        let down: Vec<NodeId> = down.map(|server| server.id).collect();
        let mut commands: Vec<Command> = down.iter().map(|&server| Command::Restart { server }).collect();
        let mut deeds = Vec::new();
        if !self.view.cuts.is_empty() {
            commands.push(Command::HealAll);
            deeds.push("heal the network".to_owned());
        }
        if !down.is_empty() {
            deeds.push(format!("restart {}", list(&down)));
        }

        let attempt = |commands: &[Command], deed: String| {
            let trigger = [&deeds[..], &[deed]].concat().join(", then ");
            self.play(followed_by(&self.run, self.at, commands.iter().cloned()), &trigger)
        };
        match &self.harm {
            Harm::Twice { .. } => attempt(&commands, "let all servers count".to_owned()),
            Harm::Lost { leader, receipt } => {
                attempt(&commands, format!("let {leader} update the others")).or_else(|| {
                    // A follower keeps its entries until the leader sends another one in their place.
                    let op = unrelated_write(&receipt.write);
                    let deed = format!("send {leader} any new write");
                    commands.push(Command::Request { client: ClientId(1), server: Some(*leader), op });
                    attempt(&commands, deed)
                })
            }
            Harm::Differ { .. } | Harm::TwoLeaders { .. } | Harm::Other(_) => None,
        }
    }

    /// Plays a continuation until the damage is complete. `None` if that doesn't happen.
    fn play(&self, run: Run, trigger: &str) -> Option<Loss> {
        let mut timeline = Timeline::replay(run.clone()).ok()?;
        timeline.seek(self.at);

        let is_complete = (0..LOOKS).any(|_| {
            timeline.advance(LOOK);
            self.harm.is_complete(&timeline.view())
        });
        if !is_complete {
            return None;
        }

        // The time stops at the end of the loss, and messages in flight would stay in the picture.
        for _ in 0..LAST_LOOKS {
            if timeline.view().packets.is_empty() {
                break;
            }
            timeline.advance(LOOK);
        }
        Some(Loss { run, until: timeline.now(), trigger: trigger.to_owned() })
    }

    pub(super) fn follows(&self, entry: EntryId) -> bool {
        self.followed.as_ref().is_some_and(|followed| followed.entry == entry)
    }

    /// Whether an entry is the followed write that gets lost or repeated, or the wrong entry in its place.
    pub(super) fn harms(&self, entry: EntryId) -> bool {
        let Harm::Differ { index, odd, .. } = self.harm else { return self.follows(entry) };
        server(&self.view, odd).and_then(|odd| entry_at(odd, index)).is_some_and(|wrong| wrong.id == entry)
    }

    /// Returns the leader that is missing the followed write.
    pub(super) const fn rival(&self) -> Option<NodeId> {
        if let Harm::Lost { leader, .. } = self.harm { Some(leader) } else { None }
    }

    /// Returns the name of the followed write.
    pub(crate) fn subject(&self) -> &str {
        self.followed.as_ref().map_or("one request", |followed| &followed.name)
    }

    /// Whether the damage spreads after its first moment.
    pub(crate) const fn spreads(&self) -> bool {
        self.loss.is_some()
    }

    /// Returns the time by which a run with the rule shows its outcome.
    pub(super) fn settles(&self) -> Instant {
        self.at + AFTERMATH
    }

    /// Returns the write that a server had at an index when the promise broke.
    fn write_at(&self, id: NodeId, index: LogIndex) -> String {
        let op = server(&self.view, id).and_then(|server| entry_at(server, index)?.op.as_ref());
        op.map_or_else(|| "nothing".to_owned(), ToString::to_string)
    }

    /// Names the damage in one sentence.
    pub(crate) fn headline(&self) -> String {
        match &self.harm {
            Harm::Lost { leader, receipt }
                if self.view.servers.iter().any(|it| it.id == *leader && self.view.is_old_leader(it)) =>
            {
                format!("{leader} still acts as leader, but it is missing {}.", receipt.write)
            }
            Harm::Lost { leader, receipt } => {
                format!("{leader} is the leader now, but it is missing {}.", receipt.write)
            }
            &Harm::Differ { index, odd, other } => {
                format!("{odd} has {} where {other} has {}.", self.write_at(odd, index), self.write_at(other, index))
            }
            Harm::Twice { server, .. } => format!("{server} has counted {} twice.", self.subject()),
            Harm::TwoLeaders { servers, term } => format!("{} lead the same term {term}.", list(servers)),
            Harm::Other(_) => "The cluster has broken its promise.".to_owned(),
        }
    }

    /// Says why the damage matters.
    pub(crate) fn meaning(&self) -> String {
        match &self.harm {
            Harm::Lost { receipt, .. } => format!("The client has heard that {} is saved.", receipt.write),
            Harm::Differ { .. } => "Both servers treat their own write as final, so their data differs.".to_owned(),
            Harm::Twice { .. } => "The client got no answer, and sent its request again.".to_owned(),
            Harm::TwoLeaders { .. } => "Each of them can commit different writes.".to_owned(),
            Harm::Other(says) => says.clone(),
        }
    }

    /// Describes the cluster at the end of the loss.
    pub(crate) fn consequence(&self, view: &View) -> String {
        match &self.harm {
            Harm::Lost { leader, receipt } if self.spreads() => {
                let successor =
                    server(view, *leader).and_then(|leader| entry_at(leader, receipt.entry.index)?.op.as_ref());
                let result = match successor {
                    Some(op) => format!("{op} has taken the place of {}", receipt.write),
                    None => format!("no server has {} any more", receipt.write),
                };
                format!("All servers copy the leader's [[log]], so {result}.")
            }
            Harm::Twice { asked, counted, .. } if self.spreads() => {
                format!(
                    "The requests add up to {asked}, but all servers count {counted}. They have all counted {} twice.",
                    self.subject()
                )
            }
            Harm::Differ { .. } => format!("{} Neither server notices, so nobody repairs it.", self.headline()),
            _ => format!("{} {}", self.headline(), self.meaning()),
        }
    }
}

/// Returns a write that leaves the key of `write` alone.
fn unrelated_write(write: &str) -> Op {
    let key = if write.starts_with('y') { "z" } else { "y" };
    Op::Put { key: key.to_owned(), value: "1".to_owned() }
}

/// Returns `run` with more commands, just after the moment `at`.
fn followed_by(run: &Run, at: Instant, commands: impl Iterator<Item = Command>) -> Run {
    let (mut run, at) = (run.clone(), at + Duration::from_micros(1));
    run.commands.extend(commands.map(|command| Timed { at, command }));
    run
}
