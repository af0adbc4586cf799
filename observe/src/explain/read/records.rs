//! Keeps the facts about one server, and folds their repetitions.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::record::{Place, Record};
use crate::explain::model::server::ServerId;
use crate::explain::read::systems::OPENINGS;
use crate::moment::{Duration, Moment, SECOND};

/// A fact that comes again within this time is one record.
const TOGETHER: Duration = Duration::seconds(12);
/// Failed writes with a longer pause between them belong to different outages.
const WRITES_TOGETHER: Duration = Duration::seconds(3);
/// The number of records of one server that are kept. Each needs up to 500 bytes.
const MOST: usize = 80_000;
/// The number of records in which a repetition is searched.
const NEAR: usize = 24;

/// The records of one server, in the order of its lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Records {
    pub(crate) all: Vec<Record>,
    /// Whether there were too many, so that older ones are missing.
    pub(crate) thinned: bool,
}

impl Records {
    /// Notes until when the program `ran` in the file before, if this file `begins` with its next start.
    pub(crate) fn follow(&mut self, ran: Moment, begins: Moment) {
        let start = self.all.iter().find(|record| record.fact == Fact::Starts);
        if let Some(start) = start.filter(|start| start.at - begins < SECOND && start.at - ran > Duration::seconds(2)) {
            self.all.insert(0, Record { at: ran, until: ran, fact: Fact::Ran, ..start.clone() });
        }
    }

    /// Takes over the repetitions with which the `next` file begins, as if both were one file.
    pub(crate) fn absorb(&mut self, next: &mut Self) {
        let own = self.all.len();
        for record in next.all.drain(..next.all.len().min(2 * NEAR)) {
            if !(record.fact.repeats() && self.fold(&record)) {
                self.all.push(record);
            }
        }
        next.all.splice(..0, self.all.drain(own..));
    }

    /// Adds the facts of a line. `before` is the time of the line before it.
    pub(crate) fn note(
        &mut self,
        facts: Vec<Fact>,
        now: Moment,
        before: Option<Moment>,
        place: Place,
        text: &Arc<str>,
    ) {
        let record = |at, fact| Record {
            at,
            until: at,
            count: 1,
            has_time: true,
            fact,
            server: ServerId::default(),
            place,
            text: Arc::clone(text),
        };
        // The lines just before this one already belong to the start.
        if let (true, Some(before)) =
            (facts.contains(&Fact::Starts), before.filter(|before| now - *before > Duration::seconds(2)))
        {
            self.all.push(record(before, Fact::Ran));
        }
        for fact in facts {
            // A new leader names itself, unless it has already stepped down.
            let leads = |record: &Record| {
                matches!(record.fact, Fact::Role { role: Role::Leader, .. }) && now - record.at <= SECOND
            };
            let role = || self.all.iter().rev().take(NEAR).find(|record| matches!(record.fact, Fact::Role { .. }));
            let fact = match fact {
                Fact::Follows { leader, term: None } if role().is_some_and(leads) => Fact::Is(leader),
                // Serf's first member is the server itself, unless another one joins it in the same moment.
                Fact::Called { name, address } if self.awaits_own_name(now) && !self.is_elsewhere(&address) => {
                    let own = [Fact::Is(name.clone()), Fact::Setting { key: "host", value: address.clone() }];
                    self.all.extend(own.map(|fact| record(now, fact)));
                    Fact::Called { name, address }
                }
                fact => fact,
            };
            self.add(record(now, fact));
        }
    }

    /// Notes that the last line has no time.
    pub(crate) fn lacks_time(&mut self, place: Place) {
        let of_line = self.all.iter_mut().rev().take_while(|record| record.place == place && record.fact != Fact::Ran);
        of_line.for_each(|record| record.has_time = false);
    }

    /// Changes all times, such as to another year.
    pub(crate) fn move_times(&mut self, change: impl Fn(&mut Moment)) {
        for record in &mut self.all {
            change(&mut record.at);
            change(&mut record.until);
        }
    }

    /// Whether the server has just written its own IP address, and `address` is on another host.
    fn is_elsewhere(&self, address: &str) -> bool {
        let host = |address: &str| address.parse().ok().or_else(|| Some(address.parse::<SocketAddr>().ok()?.ip()));
        let own = self.all.iter().rev().take(NEAR).find_map(|record| match &record.fact {
            Fact::Is(name) => host(name).filter(|own: &IpAddr| !own.is_unspecified()),
            _ => None,
        });
        own.zip(host(address)).is_some_and(|(own, other)| own != other)
    }

    fn add(&mut self, record: Record) {
        match &record.fact {
            Fact::Starts if self.is_starting(&record) => return,
            // Vault announces its shutdown in a line without a time.
            Fact::Sealed => {
                if let Some(stop) = self.all.last_mut().filter(|last| last.fact == Fact::Stops) {
                    (stop.at, stop.until) = (record.at, record.at);
                }
            }
            // The last whole list is outdated.
            Fact::Voters(voters) if voters.is_empty() => {
                let recent = self.all.split_off(self.all.len().saturating_sub(NEAR));
                return self.all.extend(recent.into_iter().filter(|known| !matches!(known.fact, Fact::Voters(_))));
            }
            // Only the last of several lists counts, and it must stay behind the changes that have led to it.
            Fact::Members(members) => {
                let is_outdated = |known: &Record| {
                    matches!(known.fact, Fact::Members(_)) && (members.is_empty() || record.at - known.at < SECOND)
                };
                if let Some(back) = self.all.iter().rev().take(NEAR).position(is_outdated) {
                    self.all.remove(self.all.len() - 1 - back);
                }
                if members.is_empty() {
                    return;
                }
            }
            // At its start, etcd repeats all earlier lists of members.
            Fact::Voters(_) => {
                let recent = self.all.iter_mut().rev().take(NEAR).take_while(|known| record.at - known.at < SECOND);
                if let Some(known) = recent.into_iter().find(|known| matches!(known.fact, Fact::Voters(_))) {
                    *known = Record { at: known.at, ..record };
                    return;
                }
            }
            fact if fact.repeats() && self.fold(&record) => return,
            _ => {}
        }
        if self.all.len() >= MOST {
            self.thin();
        }
        self.all.push(record);
    }

    /// Whether the program has just started, and has named no member of its gossip pool so far.
    fn awaits_own_name(&self, now: Moment) -> bool {
        let last =
            self.all.iter().rev().take(NEAR).find(|known| matches!(known.fact, Fact::Starts | Fact::Called { .. }));
        last.is_some_and(|last| last.fact == Fact::Starts && now - last.at < TOGETHER)
    }

    /// Whether the program has just started. It writes several lines that say so.
    fn is_starting(&self, start: &Record) -> bool {
        let ends = |fact: &Fact| matches!(fact, Fact::Role { .. } | Fact::Crashes | Fact::Stops | Fact::Killed);
        let mut since = self.all.iter().rev().take(4 * NEAR).take_while(|known| !ends(&known.fact));
        since.find(|known| known.fact == Fact::Starts).is_some_and(|known| {
            let is_again = OPENINGS.iter().any(|words| known.text.contains(words) && start.text.contains(words));
            start.at - known.at < if is_again { SECOND } else { 2 * TOGETHER }
        })
    }

    /// Adds a repetition to its record. Returns `false` if it is news.
    fn fold(&mut self, record: &Record) -> bool {
        let is_news = |known: &Fact| match (known, &record.fact) {
            (Fact::Role { role: Role::Leader, .. } | Fact::Starts, _) => true,
            (Fact::Reachable(back), Fact::Unreachable { peer, .. }) => back == peer,
            (Fact::Unreachable { peer, .. }, Fact::Reachable(back)) => back == peer,
            _ => false,
        };
        let mut recent = self.all.iter_mut().rev().take(NEAR).take_while(|known| !is_news(&known.fact));
        let Some(known) = recent.find(|known| known.fact.repeated_by(&record.fact)) else { return false };
        let fits = match record.fact {
            Fact::WriteFails(_) => record.since() - known.until < WRITES_TOGETHER,
            // A much longer duration deserves its own line.
            _ => {
                let worse =
                    record.fact.duration().zip(known.fact.duration()).is_some_and(|(new, old)| new / 11 > old / 10);
                !worse && (record.at - known.until).abs() < TOGETHER
            }
        };
        if fits {
            known.until = known.until.max(record.until);
            known.count = known.count.saturating_add(record.count);
        }
        fits
    }

    /// Forgets the older half of the records, except for some that name servers, settings and faults.
    fn thin(&mut self) {
        let (mut place, mut kept) = (0, 0);
        self.all.retain(|record| {
            place += 1;
            kept += usize::from(record.fact.describes());
            place > MOST / 2 || record.fact.describes() && kept <= MOST / 8
        });
        self.thinned = true;
    }
}
