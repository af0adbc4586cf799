//! Follows a recovery. The servers in the recovered list are members, and the other old members are left behind until
//! a line shows that they have joined again.
//!
//! Logs show neither which data a server has, nor which cluster the operator wants to keep. So nothing here judges that.

use super::Walk;
use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::timing::ROUNDING;
use crate::moment::Moment;

impl<'a> Walk<'a> {
    /// Makes the recovered list the list of members. If no line shows that list, nobody leaves.
    pub(super) fn recover(&mut self, line: &'a Record) {
        self.recovery = Some(line);
        self.replaying = line.has(Phrase::ForcesAlone).then_some(line.server);
        let Some(listed) = self.servers.recovered_list(line) else { return };

        for (server, log) in self.servers.iter().filter(|(_, log)| !log.is_unknown) {
            if listed.contains(&server) {
                self.join(server, line);
                self.left_behind.remove(&server);
                continue;
            }

            // A restored etcd prints its new list before the line that shows the restore.
            let was_member = match self.departures.get(&server) {
                Some(left) => line.at - *left < ROUNDING,
                None => self.present.contains(&server) || !log.between(Moment::MIN, line.at).is_empty(),
            };
            self.left_behind.extend(was_member.then_some(server));
            self.leave(server, line);
        }
        self.changes.clear();
    }

    /// Notes what a member's line says about the servers that are left behind.
    pub(super) fn watch_left_behind(&mut self, line: &Record) {
        match (&line.fact, self.replaying) {
            // A forced etcd first repeats the old members, which can even lead it, and then removes them.
            (Fact::Removed(id), Some(forced)) if forced == line.server => self.left_behind.extend(self.find(id)),
            (Fact::Role { role: Role::Leader, .. } | Fact::Starts, Some(forced)) if forced == line.server => {
                self.replaying = None
            }
            // A member reaches only servers of its own cluster.
            (Fact::Reachable(peer), None) => _ = self.find(peer).map(|server| self.left_behind.remove(&server)),
            // A start can print an old list from the disk, so a list counts only once its cluster has a leader.
            (fact, None) if fact.shows_leader() => {
                self.left_behind.retain(|server| self.departures.contains_key(server))
            }
            _ => {}
        }
    }
}
