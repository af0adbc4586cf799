//! Messages as bytes (feature `serde`, in the postcard format). Decoding restores each message, the encoding is stable
//! and compact, and invalid bytes are refused.

use std::collections::BTreeSet;

use crate::harness::{at, id};
use raftarium_core::{
    AppendReply, AppendRequest, Ballot, Body, Boot, CONTEXT_MAX, Change, ClusterId, Entry, EntryId, ForwardId, Header,
    LogIndex, Membership, Message, NodeId, Payload, ProposalReply, ProposalRequest, ProposeError, ReadId, Settings,
    SnapshotChunk, SnapshotReply, Term, Transition, VoteReply, VoteRequest,
};

fn encode(message: &Message) -> Vec<u8> {
    postcard::to_vec(message).expect("memory is enough")
}

/// Returns the number of a message's kind. A new kind does not compile until it is listed here.
fn kind(body: &Body) -> usize {
    match body {
        Body::VoteRequest(_) => 0,
        Body::VoteReply(_) => 1,
        Body::AppendRequest(_) => 2,
        Body::AppendReply(_) => 3,
        Body::SnapshotChunk(_) => 4,
        Body::SnapshotReply(_) => 5,
        Body::ReadRequest(_) => 6,
        Body::ReadReply { .. } => 7,
        Body::TimeoutNow => 8,
        Body::ProposalRequest(_) => 9,
        Body::ProposalReply(_) => 10,
        Body::SnapshotRequest { .. } => 11,
        Body::Removed { .. } => 12,
    }
}

/// Returns messages of every kind, each with the hexadecimal encoding of its body.
fn golden() -> Vec<(Body, &'static str)> {
    let ballot = |ballot, priority| {
        Body::VoteRequest(VoteRequest { ballot, last: at(200, 3), commit: at(130, 2), priority, round: 5 })
    };
    let voters = Membership::with_learners([1, 2, 3].map(NodeId), [NodeId(9)]).expect("none twice");
    let changes =
        [Change::AddVoter(NodeId(4)), Change::AddLearner(NodeId(1)), Change::SetContext(NodeId(9), "a".into())];
    let membership = Box::new(voters.enter_joint(&changes, Transition::Joint).expect("voters"));
    let append =
        |entries| Body::AppendRequest(AppendRequest { prev: at(5, 2), entries, commit: LogIndex(4), round: 300 });
    let read = ReadId { boot: Boot(2), sequence: 129 };
    let forward = ForwardId { boot: Boot(2), sequence: 129 };
    let reply = |result| Body::ProposalReply(ProposalReply { id: forward, result });
    vec![
        (ballot(Ballot::PreVote, 0), "0000c801038201020005"),
        (ballot(Ballot::Vote, 1), "0001c801038201020105"),
        (ballot(Ballot::Transfer, 200), "0002c80103820102c80105"),
        (Body::VoteReply(VoteReply { pre_vote: true, granted: false, commit: at(0, 0), round: 5 }), "010100000005"),
        (Body::VoteReply(VoteReply { pre_vote: false, granted: true, commit: at(130, 2), round: 5 }), "01000182010205"),
        (append(vec![]), "0205020004ac02"),
        (
            append(vec![
                Entry { id: at(6, 2), payload: Payload::NoOp },
                Entry { id: at(7, 2), payload: Payload::Command("x=1".into()) },
                Entry { id: at(8, 3), payload: Payload::Membership(membership.clone()) },
            ]),
            "0205020306020007020103783d31080302030203040301020301090101010109016104ac02",
        ),
        (Body::AppendReply(AppendReply::Accepted { matched: LogIndex(200), round: 3, lease_round: 2 }), "0300c8010302"),
        (
            Body::AppendReply(AppendReply::Rejected { prev: LogIndex(200), hint: at(130, 2), round: 3 }),
            "0301c80182010203",
        ),
        (
            Body::SnapshotChunk(SnapshotChunk {
                last: at(200, 3),
                membership,
                offset: 16_384,
                data: "bytes".into(),
                done: true,
            }),
            "04c80103030203040301020301090101010109016180800105627974657301",
        ),
        (Body::SnapshotReply(SnapshotReply { last: at(200, 3), received: 16_389 }), "05c80103858001"),
        (Body::ReadRequest(read), "06028101"),
        (Body::ReadReply { id: read, index: LogIndex(200) }, "07028101c801"),
        (Body::TimeoutNow, "08"),
        (Body::ProposalRequest(ProposalRequest { id: forward, command: "x=1".into() }), "0902810103783d31"),
        (reply(Ok(at(200, 3))), "0a02810100c80103"),
        (reply(Err(ProposeError::NotLeader { leader: Some(NodeId(3)) })), "0a02810101000103"),
        (reply(Err(ProposeError::Transferring { to: NodeId(3) })), "0a028101010103"),
        (reply(Err(ProposeError::TooMuchUncommitted { bytes: 200, given: 3, max: 201 })), "0a0281010102c80103c901"),
        (reply(Err(ProposeError::CommandTooLarge { given: 200, max: 3 })), "0a0281010103c80103"),
        (reply(Err(ProposeError::TooMuchUnapplied { bytes: 200, given: 3, max: 201 })), "0a0281010104c80103c901"),
        (Body::SnapshotRequest { least: LogIndex(200) }, "0bc801"),
        (Body::Removed { at: at(200, 3) }, "0cc80103"),
    ]
}

/// A change of these bytes breaks communication between servers of different versions.
#[test]
fn the_encoding_of_messages_is_stable() {
    let mut kinds = BTreeSet::new();
    for (body, expected) in golden() {
        kinds.insert(kind(&body));
        let message = Message { header: Header::default(), from: NodeId(1), to: NodeId(300), term: Term(7), body };
        let bytes = encode(&message);
        // version, cluster, from, to, term
        let expected = format!("010001ac0207{expected}");
        let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        assert_eq!(hex, expected, "{message:?}");
        assert_eq!(postcard::from_bytes(&bytes), Ok(message));
        // No proper prefix of a message is a valid message.
        assert!((0..bytes.len()).all(|end| postcard::from_bytes::<Message>(&bytes[..end]).is_err()), "{hex}");
    }
    assert!(kinds.into_iter().eq(0..13), "each kind is among them");
}

#[test]
fn commands_of_any_length_are_decoded_unchanged() {
    for length in (0..300).chain([10_000]) {
        let payload = Payload::Command(vec![7; length].into());
        let bytes = postcard::to_vec(&payload).expect("memory is enough");
        assert_eq!(postcard::from_bytes(&bytes), Ok(payload), "{length} bytes");
    }
}

/// Typical sizes after a day with a million entries and a few elections.
#[test]
fn messages_are_small() {
    let (index, term) = (LogIndex(1_000_000), Term(12));
    let last = EntryId::new(index, term);
    let append = |entries| Body::AppendRequest(AppendRequest { prev: last, entries, commit: index, round: 70_000 });
    let entry = Entry { id: EntryId::new(index.next(), term), payload: Payload::Command(vec![7; 16].into()) };
    let table = [
        ("heartbeat", append(vec![]), 18),
        ("one entry of 16 bytes", append(vec![entry]), 40),
        (
            "accepted",
            Body::AppendReply(AppendReply::Accepted { matched: index, round: 70_000, lease_round: 69_999 }),
            16,
        ),
        (
            "vote request",
            Body::VoteRequest(VoteRequest { ballot: Ballot::Vote, last, commit: last, priority: 0, round: 1 << 20 }),
            19,
        ),
        ("vote reply", Body::VoteReply(VoteReply { pre_vote: false, granted: true, commit: last, round: 1 << 20 }), 15),
        ("timeout now", Body::TimeoutNow, 6),
    ];
    for (name, body, bytes_max) in table {
        let bytes = encode(&Message { header: Header::default(), from: id(1), to: id(2), term, body }).len();
        println!("{name}: {bytes} bytes");
        assert!(bytes <= bytes_max, "{name}: {bytes} bytes, but at most {bytes_max} are allowed");
    }
}

#[test]
fn invalid_memberships_are_not_decoded() {
    let parts = |voters: &[u64], outgoing: &[u64], learners: &[u64], learners_next: &[u64], auto_leave: bool| {
        let contexts: &[(u64, &[u8])] = &[];
        let bytes = postcard::to_vec(&(voters, outgoing, learners, learners_next, auto_leave, contexts));
        postcard::from_bytes::<Membership>(&bytes.expect("memory is enough"))
    };
    assert_eq!(parts(&[1, 2, 3], &[], &[4], &[], false).map(|it| it.all().len()), Ok(4));
    assert_eq!(parts(&[1, 2], &[2, 3], &[], &[3], true).map(|it| it.is_joint()), Ok(true));
    assert_eq!(parts(&[], &[], &[], &[], false), Ok(Membership::empty()));
    for (what, found) in [
        ("no voters", parts(&[], &[], &[4], &[], false)),
        ("no voters in the new half", parts(&[], &[1], &[], &[], false)),
        ("out of order", parts(&[2, 1], &[], &[], &[], false)),
        ("twice", parts(&[1, 1], &[], &[], &[], false)),
        ("a voter that does not vote", parts(&[1], &[], &[1], &[], false)),
        ("an outgoing voter that does not vote", parts(&[1], &[2], &[2], &[], false)),
        ("next a learner, and not outgoing", parts(&[1], &[2], &[], &[3], false)),
        ("next a learner, and a voter", parts(&[1, 2], &[2], &[], &[2], false)),
        ("leaves what it is not in", parts(&[1], &[], &[], &[], true)),
    ] {
        assert!(matches!(found, Err(postcard::DeserializerError::Custom(_))), "{what}");
    }
}

#[test]
fn contexts_are_optional_and_validated() {
    let text = r#"{"voters":[1,2],"outgoing":[],"learners":[],"learners_next":[],"auto_leave":false}"#;
    let plain = Membership::new([id(1), id(2)]).expect("voters");
    assert_eq!(serde_json::from_str(text).ok(), Some(plain.clone()), "a text of an earlier version");
    let read = |contexts: &str| {
        let text = text.replace('}', &format!(r#","contexts":{contexts}}}"#));
        serde_json::from_str::<Membership>(&text).ok()
    };
    assert_eq!(read("[[1,[97]],[2,[98]]]"), plain.with_contexts([(id(1), "a"), (id(2), "b")]).ok());
    for wrong in ["[[3,[97]]]", "[[1,[]]]", "[[2,[97]],[1,[97]]]", "[[1,[97]],[1,[97]]]"] {
        assert_eq!(read(wrong), None, "{wrong}");
    }
    let longest = |length| read(&format!("[[1,{:?}]]", vec![7; length])).is_some();
    assert!(longest(CONTEXT_MAX) && !longest(CONTEXT_MAX + 1));
}

#[test]
fn settings_are_validated_after_decoding() {
    let text = serde_json::to_string(&Settings::default()).expect("they are data");
    assert_eq!(serde_json::from_str::<Settings>(&text).ok(), Some(Settings::default()));
    let wrong: Settings =
        serde_json::from_str(&text.replace("\"max_append_entries\":64", "\"max_append_entries\":0")).expect("a number");
    let error = raftarium_core::Config::new(wrong).expect_err("none would ever be sent");
    assert_eq!(error.to_string(), "max_append_entries is 0, but must be between 1 and 4294967295");
    let unknown = text.replace("max_append_entries", "max_apend_entries");
    assert!(serde_json::from_str::<Settings>(&unknown).is_err(), "a slip of the pen is no default");
}

/// The guide to embedding gives this rule under "The size of a frame".
#[test]
fn the_longest_messages_fit_into_the_frames_of_the_guide() {
    let (most, far) = (u64::MAX, at(u64::MAX, u64::MAX));
    let length = |body| {
        let header = Header::new(ClusterId(most));
        encode(&Message { header, from: NodeId(most), to: NodeId(most), term: Term(most), body }).len()
    };
    let append = |payload: Payload, count| {
        let entries = vec![Entry { id: far, payload }; count];
        length(Body::AppendRequest(AppendRequest { prev: far, entries, commit: far.index, round: most }))
    };
    let membership = Box::new(Membership::new((1..=3).map(NodeId)).expect("voters"));
    let members = postcard::to_vec(&membership).expect("memory is enough").len();
    assert_eq!(members, 9);

    for (count, bytes) in [(0, 0), (1, 3 << 20), (4, 14), (64, 6), (20_000, 0)] {
        let command = Payload::Command(vec![7; bytes].into());
        assert!(append(command, count) <= 90 + count * (26 + bytes), "{count} commands of {bytes} bytes");
        assert!(append(Payload::Membership(membership.clone()), count) <= 90 + count * (26 + members));

        let data = vec![7; bytes].into();
        let chunk = SnapshotChunk { last: far, membership: membership.clone(), offset: most, data, done: true };
        assert!(length(Body::SnapshotChunk(chunk)) <= 90 + members + bytes, "a chunk of {bytes} bytes");

        let id = ForwardId { boot: Boot(most), sequence: most };
        assert!(length(Body::ProposalRequest(ProposalRequest { id, command: vec![7; bytes].into() })) <= 90 + bytes);
    }
}
