//! Follows each server through its log: whether it runs, leads, follows, or looks for a leader.
//!
//! A line about a role sets the state from then on. Many servers write nothing while all is well, so a later line can
//! also reveal an earlier state that was unknown. Only the end of a program that says no goodbye is dated by other
//! logs.

use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::record::{Place, Record};
use crate::explain::model::server::ServerId;
use crate::explain::timeline::servers::{REQUEST_HELD, Server, Servers};
use crate::moment::{Duration, Moment, Span};

/// A program that needs longer to start Raft waits for something.
pub(crate) const START: Duration = Duration::seconds(6);
/// A server without a leader fails a request at least this often: Consul retries its own sync after up to 30 s.
const BETWEEN_REQUESTS: Duration = Duration::seconds(40);
/// The lines about one change of a role are within this time, also in logs with whole seconds.
const ONE_CHANGE: Duration = Duration::seconds(1);
/// A program that goes on for longer after the signal to stop hasn't stopped.
const SHUTDOWN: Duration = Duration::seconds(60);
/// A goodbye that is older than this doesn't date the end of a program.
const GOODBYE: Duration = Duration::seconds(15);

/// The knowledge of a server about its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    /// The log doesn't say whether there is a leader.
    Unknown,
    Leads,
    Follows(ServerId),
    /// It knows no leader, and may ask for votes.
    Without,
    /// The program doesn't run.
    Down,
}

/// A time in which a server's state stays the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Phase {
    pub(crate) from: Moment,
    pub(crate) to: Moment,
    pub(crate) state: State,
    pub(crate) term: Option<u64>,
    /// The line that began it.
    pub(crate) place: Option<Place>,
}

/// Returns the phases of each server.
pub(super) fn of(servers: &Servers) -> Vec<Vec<Phase>> {
    let of_one = |(me, server): (ServerId, &Server)| {
        let Some(log) = server.span else { return Vec::new() };
        let mut walk = Walk::new(servers, me, log);
        server.records.iter().for_each(|record| walk.read(record));

        let mut phases = walk.finish();
        date_silent_ends(servers, me, &mut phases);
        phases
    };
    servers.iter().map(of_one).collect()
}

/// The state of one server, while its records are read in order.
struct Walk<'a> {
    servers: &'a Servers,
    me: ServerId,
    log: Span,
    earlier: Vec<Phase>,
    /// It lasts to the end of the log, until another one begins.
    now: Phase,
    /// The time of the last event.
    last_seen: Moment,
    /// Whether the program has run in this log, so that a start is a restart.
    has_run: bool,
    /// Whether a line has reported an election that this server won.
    was_elected: bool,
    is_sealed: bool,
    /// The last start, until Raft runs.
    started: Option<Moment>,
    /// The first signal to stop since the last start.
    stop: Option<&'a Record>,
    /// The last failed request, if only such requests say that the server has no leader.
    failed_request: Option<&'a Record>,
    /// From then on, only requests that have waited since the last election fail.
    quiet_since: Option<Moment>,
}

impl<'a> Walk<'a> {
    fn new(servers: &'a Servers, me: ServerId, log: Span) -> Self {
        Self {
            servers,
            me,
            log,
            earlier: Vec::new(),
            now: Phase { from: log.start, to: log.end, state: State::Unknown, term: None, place: None },
            last_seen: log.start,
            has_run: false,
            was_elected: false,
            is_sealed: false,
            started: None,
            stop: None,
            failed_request: None,
            quiet_since: servers.all[me].quiet_since(),
        }
    }

    fn read(&mut self, record: &'a Record) {
        let names_leader = matches!(record.fact, Fact::Lost { leader: Some(_) });
        if let Some(last) =
            self.failed_request.take_if(|last| names_leader || record.at - last.until > BETWEEN_REQUESTS)
        {
            self.begin(last, last.until.min(record.at), State::Unknown);
        }

        match &record.fact {
            // Raft writes its last lines while Vault seals.
            Fact::Role { role: Role::Follower, .. } | Fact::Lost { .. } | Fact::NoLeader if self.is_sealed => {}
            Fact::Role { role, term } => self.take_role(record, *role, *term),
            Fact::Follows { leader, term } => self.follow(record, leader, *term),
            Fact::Lost { leader } => self.lose(record, leader.as_deref()),
            Fact::NoLeader => self.fail_request(record),
            Fact::NewerTerm { .. } if self.now.state == State::Leads && self.steps_down(record) => {
                self.change(record, State::Without, None)
            }
            Fact::NoQuorum => {
                self.reveal_leadership();
                self.begin(record, record.at, State::Without);
            }
            Fact::Late(_) | Fact::Leads => self.reveal_leadership(),
            Fact::Crashes | Fact::Killed | Fact::Sealed => self.change(record, State::Down, None),
            Fact::Unsealed if self.now.state == State::Down => self.change(record, State::Unknown, None),
            Fact::Starts => self.start(record),
            _ => {}
        }

        self.remember(record);
    }

    fn remember(&mut self, record: &'a Record) {
        let fact = &record.fact;
        self.has_run |= matches!(
            fact,
            Fact::Starts | Fact::Stops | Fact::Role { .. } | Fact::Follows { .. } | Fact::Leads | Fact::Late(_)
        );
        self.was_elected |= matches!(fact, Fact::Role { role: Role::Leader, .. });

        match fact {
            Fact::Sealed => self.is_sealed = true,
            Fact::Unsealed | Fact::Role { role: Role::Leader | Role::Candidate, .. } => self.is_sealed = false,
            _ => {}
        }
        match fact {
            Fact::Stops => self.stop = self.stop.or(Some(record)),
            Fact::Starts => (self.stop, self.started) = (None, Some(record.at)),
            Fact::Unsealed => (self.stop, self.started) = (None, None),
            _ => {}
        }

        if matches!(fact, Fact::Lost { .. } | Fact::Role { .. }) || self.now.state != State::Without {
            self.failed_request = None;
        }
        if !fact.describes() {
            self.last_seen = self.last_seen.max(record.until);
        }
    }

    fn take_role(&mut self, record: &Record, role: Role, term: Option<u64>) {
        // A program that waits long before it starts Raft is still away.
        if self.started.take().is_some_and(|at| record.at - at > START)
            && (role, self.now.state) == (Role::Follower, State::Unknown)
        {
            self.now.state = State::Down;
        }

        let state = match (role, self.now.state) {
            (Role::Leader, _) => State::Leads,
            // With the library of HashiCorp, followers don't write who leads them.
            (Role::Follower, State::Without) if term.is_none() => State::Unknown,
            (Role::Follower, State::Unknown | State::Down) => State::Unknown,
            // A follower keeps its leader, unless it learns of a newer term.
            (Role::Follower, State::Follows(_)) if term <= self.now.term => return,
            (Role::Follower | Role::Candidate, _) => State::Without,
        };
        self.change(record, state, term);
    }

    fn follow(&mut self, record: &Record, leader: &str, term: Option<u64>) {
        let Some(state) = self.under(leader) else { return };
        let known = self.earlier.iter().rfind(|phase| !matches!(phase.state, State::Unknown | State::Without));
        // After its own leadership, the next name is that of a new leader.
        let is_new = state != State::Leads && known.is_some_and(|phase| phase.state == State::Leads);

        match (self.now.state, term) {
            // A leader can call itself by an address that the logs don't connect with it.
            (State::Leads, None) => {}
            (State::Unknown, None) if !is_new => self.now.state = state,
            _ => self.change(record, state, term),
        }
    }

    /// The line about a lost leader can be the first one that names it. etcd writes it after the one about its new
    /// role.
    fn lose(&mut self, record: &Record, leader: Option<&str>) {
        let followed = leader.and_then(|leader| self.under(leader));
        let mut phases = self.earlier.iter_mut().chain(std::iter::once(&mut self.now));
        let before = phases.rfind(|phase| phase.state != State::Without || record.at - phase.from > ONE_CHANGE);
        if let (Some(before @ Phase { state: State::Unknown, .. }), Some(followed)) = (before, followed) {
            before.state = followed;
        }

        self.begin(record, record.at, State::Without);
    }

    /// A request has found no leader. That outweighs all but a recent or a reported election.
    fn fail_request(&mut self, record: &'a Record) {
        let is_believed = match self.now.state {
            State::Unknown => self.quiet_since.is_none_or(|since| record.at < since),
            State::Leads => !self.was_elected,
            State::Follows(_) => record.at - self.now.from > REQUEST_HELD,
            State::Without => self.failed_request.is_some(),
            State::Down => false,
        };
        if is_believed {
            self.change(record, State::Without, None);
            self.failed_request = Some(record);
        }
    }

    fn start(&mut self, record: &Record) {
        // Without a goodbye, the program ended after its last line.
        if self.has_run && self.now.state != State::Down {
            let end = self.stop.map_or(self.last_seen, |stop| stop.at.max(self.now.from));
            self.begin(record, end, State::Down);
        }
        self.change(record, State::Unknown, None);
    }

    /// Only leaders write some lines. So the server has led since its start, or that of its log, if no line says more.
    fn reveal_leadership(&mut self) {
        if self.now.state == State::Unknown && self.earlier.last().is_none_or(|before| before.state == State::Down) {
            self.now.state = State::Leads;
        }
    }

    /// Whether a line about a newer term ends this leadership. It can also be a late one from an earlier leadership.
    fn steps_down(&self, record: &Record) -> bool {
        let soon = record.at + ONE_CHANGE;
        let next = self.servers.all[self.me].between(record.at, soon);

        // The log can end before the line about the new role, but only a leader begins to replicate.
        let replicates = |line: &Record| matches!(line.fact, Fact::Reachable(_)) && line.at > record.at;
        let is_cut = self.log.end <= soon && !next.iter().any(replicates);
        is_cut || next.iter().any(|next| matches!(next.fact, Fact::Role { .. }))
    }

    /// Returns the state of this server under a leader with this name.
    fn under(&self, leader: &str) -> Option<State> {
        self.servers.find(leader).map(|leader| if leader == self.me { State::Leads } else { State::Follows(leader) })
    }

    /// Begins a new phase, if the state or the term is new.
    fn change(&mut self, record: &Record, state: State, term: Option<u64>) {
        let term = term.or(self.now.term);
        if (state, term) != (self.now.state, self.now.term) {
            self.begin(record, record.at, state);
            self.now.term = term;
        }
    }

    fn begin(&mut self, record: &Record, at: Moment, state: State) {
        self.earlier.push(Phase { to: at, ..self.now });
        self.now = Phase { from: at, state, place: Some(record.place), ..self.now };
    }

    fn finish(mut self) -> Vec<Phase> {
        let end = self.log.end;
        if let Some(last) = self.failed_request.filter(|last| end - last.until > BETWEEN_REQUESTS) {
            self.begin(last, last.until, State::Unknown);
        }

        // A program that is told to stop can still hand over its leadership.
        if let Some(stop) = self.stop.filter(|stop| self.now.state != State::Down && end - stop.at < SHUTDOWN) {
            self.begin(stop, stop.at.max(self.now.from), State::Down);
        }

        self.earlier.into_iter().chain([self.now]).filter(|phase| phase.to >= phase.from).collect()
    }
}

/// A program that ends without a word does so at some time after its last line. The others notice it at once.
///
/// The end stays between two of its own lines, even if the other clocks are wrong.
fn date_silent_ends(servers: &Servers, me: ServerId, phases: &mut [Phase]) {
    for place in 1..phases.len() {
        let phase = phases[place];
        if phase.state != State::Down || says_goodbye(&servers.all[me], phase.from) {
            continue;
        }

        let lines = servers.others(me).flat_map(|other| other.between(phase.from, phase.to));
        let misses = lines.filter(|record| match &record.fact {
            Fact::Unreachable { peer, .. } | Fact::Lost { leader: Some(peer) } => servers.find(peer) == Some(me),
            _ => false,
        });
        if let Some(noticed) = misses.map(|record| record.at).min() {
            (phases[place - 1].to, phases[place].from) = (noticed, noticed);
        }
    }
}

fn says_goodbye(server: &Server, end: Moment) -> bool {
    let recent = server.between(end - GOODBYE, end).iter().rev().map(|record| &record.fact);
    recent.take_while(|fact| !matches!(fact, Fact::Starts | Fact::Unsealed)).any(is_end)
}

/// Whether a line reports that its server leaves the cluster.
pub(super) fn is_end(fact: &Fact) -> bool {
    matches!(fact, Fact::Stops | Fact::Crashes | Fact::Killed | Fact::Sealed)
}
