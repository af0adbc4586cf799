//! The words for the two checks that the quorum manager makes: health before each plan, and consistency after it.

use raftarium_sim::View;
use raftarium_sim::core::quorum::majority;
use raftarium_sim::ops::Agreement;

use crate::lab::tools::task::TaskStatus;
use crate::state::Operating;
use crate::state::lab::tools::Progress;
use crate::state::lab::tools::consistency::LogConflict;

pub(super) fn health(operating: &Operating) -> TaskStatus {
    if let Progress::Refused(error) = &operating.progress {
        // The result stays on the screen after its cause has ended.
        return TaskStatus::Bad(format!("Refused when you asked. The reason at that time: {error}."));
    }
    let Some(status) = &operating.before else { return TaskStatus::Ahead("Would a majority be left?") };

    let voters = status.membership.voters();
    let reachable = voters.iter().filter(|id| status.reaches(**id)).count();
    let all = voters.len();
    TaskStatus::Good(format!("Passed: {reachable} of {all} voters were reachable, and writes need {}.", majority(all)))
}

pub(super) fn consistency(operating: &Operating, view: &View) -> TaskStatus {
    let Progress::Done(result) = &operating.progress else {
        return TaskStatus::Ahead("Do the logs and the data agree?");
    };

    // The result stays on the screen, so it must not vouch for a log that is forged later.
    if let Some(LogConflict { index, holder, witness }) = result.conflict.or_else(|| LogConflict::find(view)) {
        return TaskStatus::Bad(format!("Failed: entry {index} of {holder} contradicts the log of {witness}."));
    }
    match &result.data {
        Agreement::Same => {
            TaskStatus::Good("Passed: the logs agree, and all running members had the same data.".to_owned())
        }
        Agreement::Different(..) => TaskStatus::Bad(format!("Failed: {}", result.data)),
        Agreement::CannotTell(_) => TaskStatus::Bad(result.data.to_string()),
    }
}
