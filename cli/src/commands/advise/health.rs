//! Whether the cluster takes writes, once the operator's options are added to the pasted rows.

use raftarium_observe::status::{Contradiction, Survey, Trouble};
use raftarium_ops::ClusterStatus;
use raftarium_sim::core::NodeId;
use raftarium_sim::story::{count, list};

use super::cluster::Cluster;
use crate::text::plain;

impl Cluster {
    /// Returns the first sentence of the answer. It repeats what was read, so that a misunderstanding shows at once.
    pub(super) fn headline(&self) -> String {
        if let Some(survey) = &self.survey {
            return survey.headline();
        }

        let group = |ids: &[NodeId], one, many| {
            let names = list(&self.names(ids));
            (!ids.is_empty()).then(|| format!("{} ({names})", count(ids.len() as u64, one, many)))
        };
        let groups = [group(&self.voters, "voter", "voters"), group(&self.learners, "learner", "learners")];
        format!("The cluster has {}.", list(&Vec::from_iter(groups.into_iter().flatten())))
    }

    /// Returns the state in which no plan is safe, after the operator has named the servers that are down.
    pub(crate) fn trouble(&self, status: &ClusterStatus) -> Option<Trouble> {
        // A plan can restart the servers of a missing majority, so the advisor judges that case.
        let found = self.survey.as_ref().and_then(Survey::trouble).filter(|trouble| *trouble != Trouble::NoMajority);
        let works = status.works_without(|_| false);

        match found {
            Some(Trouble::Alarm(_) | Trouble::Contradiction(_)) => found,
            _ if self.has_lost_majority(status) => None,
            None if !works && self.told_down.iter().any(|&id| self.server(id).has_answered) => {
                Some(Trouble::Unknown("--down names a server that has answered".to_owned()))
            }
            None if !works && self.is_live() => {
                Some(Trouble::Unknown("the rows show a majority, but the options leave none".to_owned()))
            }
            _ => found,
        }
    }

    /// Whether the operator has said that a majority is down. Servers that don't answer may still run.
    pub(super) fn has_lost_majority(&self, status: &ClusterStatus) -> bool {
        let mut told = status.clone();
        told.servers.iter_mut().for_each(|server| {
            server.reachable = !self.told_down.contains(&server.id) || self.server(server.id).has_answered
        });
        !told.works_without(|_| false)
    }

    /// Returns the facts that limit the advice, as sentences.
    pub(super) fn remarks(&self, status: &ClusterStatus) -> Vec<String> {
        let mut remarks = Vec::new();

        let is_sound = self.trouble(status).is_none() && status.works_without(|_| false);
        if self.software.is_some() && !self.is_live() && is_sound {
            let all_run = status.servers.iter().all(|server| server.reachable);
            let servers = if all_run { "servers" } else { "other servers" };
            remarks.push(format!("This holds only if all {servers} run and can write to their disks."));
        }

        let is_numbered = |id| self.name(id).strip_prefix('S').is_some_and(|number| number.parse::<u64>().is_ok());
        match &self.survey {
            Some(survey) => {
                let known_down = Vec::from_iter(self.told_down.iter().map(|&id| &*self.server(id).id));
                remarks.extend(survey.remarks(&known_down));
            }
            // `--voters 3` looks like a number of servers.
            None if status.membership.all().len() == 1 && self.voters.iter().any(|&id| is_numbered(id)) => {
                remarks.push("--voters names the servers, and doesn't count them. Three servers are 1,2,3.".to_owned());
            }
            None => {}
        }
        remarks
    }

    /// Drops each dispute about an address once the operator has said that all its members but one are down.
    /// A `wanted` member would have to start at the taken address.
    pub(super) fn settle_addresses(&mut self, wanted: &[NodeId]) {
        let Some(mut survey) = self.survey.take() else { return };

        survey.contradictions.retain(|contradiction| {
            let Contradiction::Address { ids, .. } = contradiction else { return true };
            let mut gone = Vec::from_iter(ids.iter().filter_map(|id| self.with_id(id)));
            gone.retain(|id| self.told_down.contains(id) && !self.server(*id).has_answered && !wanted.contains(id));

            // They often have the name of the member that runs, and no step may seem to remove that one.
            for &id in &gone {
                self.server_mut(id).name = plain(&self.server(id).id);
            }
            gone.len() + 1 < ids.len()
        });
        self.survey = Some(survey);
    }
}
