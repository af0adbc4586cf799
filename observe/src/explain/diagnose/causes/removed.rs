//! A server that etcd has removed still calls the others.
//!
//! Evidence: they refuse its messages, and name the removal as the reason.
//!
//! Counter-evidence: it has joined again with a new ID, or its last messages are refused during the removal itself. If
//! its own log reports the removal, `reported` names it.

use std::collections::BTreeSet;

use crate::explain::diagnose::candidate::{Candidate, Proof};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::fault::Fault;
use crate::explain::model::record::Record;

pub(super) fn propose<'a>(case: &Case<'a>) -> Option<Candidate<'a>> {
    let is_just_removed = |id: &Name| case.around().any(|line| matches!(&line.fact, Fact::Removed(gone) if gone == id));
    let caller = |line: &Record| match &line.fact {
        Fact::Shuns(id) if !is_just_removed(id) => {
            case.named(id).filter(|server| !case.server(*server).has_log && !case.is_member(*server))
        }
        _ => None,
    };
    let lines = Vec::from_iter(case.during().filter(|line| caller(line).is_some()));
    lines.first()?;

    let servers = BTreeSet::from_iter(lines.iter().filter_map(|line| caller(line)));
    let text = format!(
        "The others have removed {} from the cluster, and refused its messages. These logs don't show the reason.",
        case.names(&servers)
    );
    Some(Candidate::new(Fault::Removed, Proof::Shown, text, lines).on(servers))
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_refused_stream_shows_the_removal() {
        let a = ["{\"level\":\"warn\",\"ts\":\"2026-12-26T01:49:59.519170Z\",\"caller\":\"rafthttp/http.go:394\",\
             \"msg\":\"rejected stream from remote peer because it was removed\",\
             \"local-member-id\":\"acada38667463236\",\"remote-peer-id-stream-handler\":\"acada38667463236\",\
             \"remote-peer-id-from\":\"61d2cb8a4f26ad16\"}"];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "have removed 61d2cb8a4f26ad16");
    }
}
