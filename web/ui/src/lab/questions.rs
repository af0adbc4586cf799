//! Questions about objects on the page, and the objects that their answers link to.

use raftarium_sim::why::{Asks, Question, Thing, questions};
use raftarium_sim::{RequestId, View};

use crate::state::{LogCell, Subject};

/// Returns a question about an object on the page. `None` if the question fits no request of the client.
pub(crate) fn question(view: &View, asks: Asks, subject: Subject) -> Option<Question> {
    let about = match subject {
        Subject::Cluster if asks == Asks::Broken => Thing::Violation(0),
        Subject::Cluster => Thing::Cluster,
        Subject::Server(id) => Thing::Server(id),
        // The question is about the blocked direction. If both are blocked, it is about the first.
        Subject::Link(a, b) => {
            let there = Thing::Link { from: a, to: b };
            if questions(view, there).is_empty() { Thing::Link { from: b, to: a } } else { there }
        }
        Subject::Packet(id) => Thing::Packet(id),
        Subject::Entry(LogCell { server, index }) => Thing::Entry { server, index },
        Subject::Client(id) => {
            let its = view.requests.iter().rev().filter(|request| request.client == id);
            let mut its = its.map(|request| Thing::Request(request.id));
            its.find(|about| questions(view, *about).contains(&asks))?
        }
    };
    Some(Question { asks, about })
}

/// Whether the question fits the current state. Questions about past events may fit even if there was no such event.
pub(crate) fn fits(view: &View, asks: Asks, subject: Subject) -> bool {
    let Some(Question { about, .. }) = question(view, asks, subject) else { return false };
    match asks {
        Asks::SteppedDown => !questions(view, about).contains(&Asks::Leads),
        Asks::VotedNo => true,
        _ => questions(view, about).contains(&asks),
    }
}

/// Returns the question about a request. `None` if the request has succeeded.
pub(crate) fn of_request(view: &View, id: RequestId) -> Option<Question> {
    let about = Thing::Request(id);
    questions(view, about).first().map(|&asks| Question { asks, about })
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{LogIndex, NodeId};
    use raftarium_sim::{ClientId, Command, Op};

    use super::*;
    use crate::facts::causes::of_record;
    use crate::fixture;

    #[test]
    fn a_question_is_about_its_object() {
        let mut timeline = fixture::settled(3);
        let (from, to) = (NodeId(2), NodeId(1));
        timeline.dispatch(Command::Cut { from, to, both: false }).expect("two servers");
        let op = Op::Get { key: "x".into() };
        timeline.dispatch(fixture::request(ClientId(1), op)).expect("the client is free");
        let view = timeline.view();
        let about = |asks, subject| question(&view, asks, subject).map(|question| question.about);
        let link = Subject::link(from, to);
        assert_eq!(about(Asks::Blocked, link), Some(Thing::Link { from, to }), "the direction that is cut");
        assert!(fits(&view, Asks::Blocked, link));
        assert!(!fits(&view, Asks::Blocked, Subject::link(to, NodeId(3))));
        assert_eq!(about(Asks::Unanswered, Subject::Client(ClientId(1))), Some(Thing::Request(RequestId(0))));
        assert_eq!(about(Asks::Unanswered, Subject::Client(ClientId(2))), None, "the client has sent no requests");
        let entry = |index| Subject::Entry(LogCell { server: to, index: LogIndex(index) });
        assert!(fits(&view, Asks::Gone, entry(9)) && !fits(&view, Asks::Gone, entry(1)));
    }

    /// Every question that the list of events offers has an answer.
    #[test]
    fn questions_about_events_have_answers() {
        let mut timeline = fixture::settled(5);
        let leads = crate::facts::names::leader(&timeline.view()).expect("a leader after a second").id;
        let op = || Op::Put { key: "x".into(), value: "1".into() };
        timeline.dispatch(Command::Partition { groups: vec![vec![leads]] }).expect("five servers");
        timeline.dispatch(fixture::request_to(ClientId(1), leads, op())).expect("the client is free");
        let other = NodeId(leads.0 % 5 + 1);
        timeline.dispatch(fixture::request_to(ClientId(2), other, op())).expect("the client is free");
        timeline.advance(std::time::Duration::from_secs(1));
        timeline.dispatch(Command::HealAll).expect("links are cut");
        timeline.advance(std::time::Duration::from_millis(500));
        timeline.dispatch(Command::Crash { server: other }).expect("it runs");
        let mut met: Vec<Asks> = Vec::new();
        for record in timeline.all_records().to_vec() {
            let Some(question) = of_record(&record).filter(|question| {
                // There are many messages, so the test checks only some of them.
                !matches!(question.asks, Asks::Sent | Asks::Lost) || record.id.0.is_multiple_of(16)
            }) else {
                continue;
            };
            timeline.seek_record(record.id).expect("the record is in the past");
            let answer = raftarium_sim::why::why(&timeline, question);
            assert!(answer.is_ok_and(|answer| !answer.causes.is_empty()), "{question} at {record:?}");
            if !met.contains(&question.asks) {
                met.push(question.asks);
            }
        }
        for asks in [Asks::Leads, Asks::Candidate, Asks::SteppedDown, Asks::Gone, Asks::Down, Asks::Refused, Asks::Sent]
        {
            assert!(met.contains(&asks), "{asks:?} of {met:?}");
        }
    }
}
