use alloc::string::ToString;
use alloc::vec::Vec;

use super::*;

/// A [`Verdict`] without borrowed data.
#[derive(Debug, PartialEq, Eq)]
enum Found {
    Opened(u64),
    Fresh,
    Duplicate(u64),
    Forgotten(u64),
    KeptAlive,
    Closed,
}
use Found::{Closed, Duplicate, Forgotten, Fresh, KeptAlive, Opened};

/// A state machine that answers every command with the index at which it was applied.
struct Machine {
    sessions: Sessions<u64>,
    index: u64,
}

impl Machine {
    fn new(sessions_max: u32, answers_max: u32, idle_max: Option<Duration>) -> Self {
        let number = |number| NonZeroU32::new(number).expect("not zero");
        let (sessions_max, answers_max) = (number(sessions_max), number(answers_max));
        Self { sessions: Sessions::new(SessionLimits { sessions_max, answers_max, idle_max }), index: 0 }
    }

    fn at(&mut self, seconds: u64, request: Request) -> Result<Found, SessionError> {
        self.index += 1;
        let envelope = Envelope { at: Instant::from_millis(seconds * 1_000), request };
        Ok(match self.sessions.apply(LogIndex(self.index), &envelope)? {
            Verdict::Opened(session) => Opened(session.0.0),
            Verdict::Fresh(unanswered) => {
                assert_eq!(*unanswered.answer(self.index), self.index);
                Fresh
            }
            Verdict::Duplicate(&answer) => Duplicate(answer),
            Verdict::Forgotten { answered_below } => Forgotten(answered_below.0),
            Verdict::KeptAlive => KeptAlive,
            Verdict::Closed => Closed,
        })
    }

    fn send(&mut self, request: Request) -> Result<Found, SessionError> {
        self.at(0, request)
    }
}

fn session(index: u64) -> SessionId {
    SessionId(LogIndex(index))
}

fn command(index: u64, sequence: u64, answered_below: u64) -> Request {
    let (sequence, answered_below) = (Sequence(sequence), Sequence(answered_below));
    Request::Command { session: session(index), sequence, answered_below, command: "x".into() }
}

fn keep_alive(index: u64) -> Request {
    Request::KeepAlive { session: session(index) }
}

fn not_open(index: u64) -> Result<Found, SessionError> {
    Err(SessionError::NotOpen { session: session(index) })
}

#[test]
fn a_command_is_applied_once_and_answered_as_often_as_it_comes_6_3() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Duplicate(2)));
    assert_eq!(machine.send(command(1, 2, 2)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Forgotten(2)), "a copy that was under way for long");
    assert_eq!(machine.send(command(1, 2, 1)), Ok(Duplicate(4)), "what was said once is not taken back");
}

#[test]
fn concurrent_commands_can_arrive_in_any_order_6_3() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(command(1, 3, 1)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 3, 1)), Ok(Duplicate(2)));
    assert_eq!(machine.send(command(1, 4, 3)), Ok(Fresh), "the client has the answers to 1 and 2");
    assert_eq!(machine.send(command(1, 2, 1)), Ok(Forgotten(3)), "or it has given up on 2");
    assert_eq!(machine.send(command(1, 3, 3)), Ok(Duplicate(2)));
}

#[test]
fn too_many_unanswered_commands_are_refused() {
    let mut machine = Machine::new(8, 2, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 2, 1)), Ok(Fresh));
    let max = NonZeroU32::new(2).expect("not zero");
    let (sequence, answered_below) = (Sequence(3), Sequence(1));
    let refused = SessionError::TooManyUnanswered { session: session(1), sequence, answered_below, max };
    assert_eq!(machine.send(command(1, 3, 1)), Err(refused));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Duplicate(2)));
    assert_eq!(machine.send(command(1, 3, 2)), Ok(Fresh), "the client has the first answer now");
}

#[test]
fn a_new_session_replaces_the_least_recently_used_session_6_3() {
    let mut machine = Machine::new(2, 2, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(Request::Open), Ok(Opened(2)));
    assert_eq!(machine.send(keep_alive(1)), Ok(KeptAlive));
    assert_eq!(machine.send(Request::Open), Ok(Opened(4)));
    assert_eq!(machine.sessions.iter().collect::<Vec<_>>(), [session(1), session(4)]);
    assert_eq!(machine.send(command(2, 1, 1)), not_open(2));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
}

#[test]
fn a_session_expires_by_the_time_of_the_log_6_3() {
    let mut machine = Machine::new(8, 8, Some(Duration::from_secs(10)));
    assert_eq!(machine.at(100, Request::Open), Ok(Opened(1)));
    assert_eq!(machine.at(100, Request::Open), Ok(Opened(2)));
    for second in 101..=110 {
        assert_eq!(machine.at(second, keep_alive(1)), Ok(KeptAlive));
    }
    assert_eq!(machine.sessions.len(), 2, "ten seconds are allowed");
    assert_eq!(machine.at(0, keep_alive(1)), Ok(KeptAlive), "an entry that tells no time");
    assert_eq!(machine.at(111, keep_alive(2)), not_open(2));
    assert_eq!(machine.sessions.len(), 1);
}

/// Each entry advances the log time by a limited step, so one wrong clock does little harm.
#[test]
fn a_wrong_clock_neither_ends_all_sessions_nor_stops_expiry() {
    let (year, hour) = (365 * 24 * 3_600, 3_600);
    for wrong in [66 * year, 46 * year] {
        let mut machine = Machine::new(128, 8, Some(Duration::from_secs(hour)));
        let now = 56 * year;
        for index in 1..=100 {
            assert_eq!(machine.at(now, Request::Open), Ok(Opened(index)));
        }
        // The clock of a new leader is ten years off, until its time service corrects it.
        assert_eq!(machine.at(wrong, keep_alive(1)), Ok(KeptAlive));
        assert_eq!(machine.at(now + 1, keep_alive(1)), Ok(KeptAlive));
        assert_eq!(machine.sessions.len(), 100);
        for minute in 1..=61 {
            assert_eq!(machine.at(now + 60 * minute, keep_alive(1)), Ok(KeptAlive));
        }
        assert_eq!(machine.sessions.iter().collect::<Vec<_>>(), [session(1)], "the others were idle for an hour");
    }
}

#[test]
fn lower_limits_end_the_least_recently_used_sessions() {
    let mut machine = Machine::new(8, 3, None);
    for index in 1..=4 {
        assert_eq!(machine.send(Request::Open), Ok(Opened(index)));
    }
    for sequence in 1..=3 {
        assert_eq!(machine.send(command(1, sequence, 1)), Ok(Fresh));
    }
    let two = NonZeroU32::new(2).expect("not zero");
    let idle_max = Some(Duration::from_secs(8));
    machine.sessions.set_limits(SessionLimits { sessions_max: two, answers_max: two, idle_max });
    assert_eq!(machine.sessions.iter().collect::<Vec<_>>(), [session(1), session(4)]);
    // The replicas keep every answer that the client may still ask for.
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Duplicate(5)));
    assert!(matches!(machine.send(command(1, 4, 2)), Err(SessionError::TooManyUnanswered { .. })));
    assert_eq!(machine.send(command(1, 4, 3)), Ok(Fresh));
    // From now on, sessions expire.
    for second in 100..=108 {
        assert_eq!(machine.at(second, keep_alive(1)), Ok(KeptAlive));
    }
    assert_eq!(machine.sessions.iter().collect::<Vec<_>>(), [session(1)]);
}

#[test]
fn requests_to_closed_and_unknown_sessions_are_refused() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(Request::Close { session: session(1) }), Ok(Closed));
    assert_eq!(machine.send(Request::Close { session: session(1) }), not_open(1));
    assert_eq!(machine.send(command(1, 1, 1)), not_open(1));
    assert_eq!(machine.send(keep_alive(9)), not_open(9));
    assert!(machine.sessions.is_empty());
}

#[test]
fn a_request_that_contradicts_itself_changes_no_answers() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
    let error = SessionError::AnsweredAhead { sequence: Sequence(2), answered_below: Sequence(3) };
    assert_eq!(machine.send(command(1, 2, 3)), Err(error));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Duplicate(2)));
    assert_eq!(machine.sessions.answers(), 1);
    assert_eq!(machine.send(command(1, 2, 1)), Ok(Fresh));
    assert_eq!(machine.sessions.answers(), 2);
}

#[test]
fn an_entry_that_is_applied_again_is_refused_and_changes_nothing() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    let before = machine.sessions.clone();
    let (index, last) = (LogIndex(1), LogIndex(1));
    let refused = machine.sessions.apply(index, &Request::Open.into()).map(drop);
    assert_eq!(refused, Err(SessionError::NotAfter { index, last }));
    assert_eq!(machine.sessions, before);
}

#[test]
fn a_command_that_is_not_answered_stays_fresh() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    let envelope = command(1, 1, 1).into();
    assert!(matches!(machine.sessions.apply(LogIndex(2), &envelope), Ok(Verdict::Fresh(_))));
    assert!(matches!(machine.sessions.apply(LogIndex(3), &envelope), Ok(Verdict::Fresh(_))));
}

/// Logs and clients contain these bytes. A change here breaks them.
#[test]
fn the_encoding_of_requests_is_stable() {
    let at = Instant::from_micros(300);
    let cases: [(Envelope, &[u8]); 5] = [
        (Request::Open.into(), &[0x10, 0]),
        (command(5, 2, 1).into(), &[0x11, 0, 5, 2, 1, b'x']),
        (Envelope { at, request: command(128, u64::MAX, 0) }, &{
            [0x11, 0xac, 0x02, 0x80, 0x01, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1, 0, b'x']
        }),
        (Envelope { at, request: keep_alive(5) }, &[0x12, 0xac, 0x02, 5]),
        (Request::Close { session: session(127) }.into(), &[0x13, 0, 127]),
    ];
    for (envelope, bytes) in cases {
        assert_eq!(envelope.encode(), bytes, "{envelope:?}");
        assert_eq!(Envelope::decode(Bytes::copy_from_slice(bytes)), Ok(envelope));
    }
}

#[test]
fn invalid_bytes_are_refused_with_their_position() {
    use EnvelopeError::{Number, Short, Trailing, UnknownKind};
    let long = [0xff; 12];
    for (bytes, expected) in [
        (&[][..], Short { len: 0 }),
        (&[0x10][..], Short { len: 1 }),
        (&[0x11, 0, 5, 2][..], Short { len: 4 }),
        (&[0x0f, 0][..], UnknownKind { kind: 0x0f }),
        (&[0x14, 0][..], UnknownKind { kind: 0x14 }),
        (&[&[0x10][..], &long[..]].concat()[..], Number { at: 1 }),
        (&[0x10, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2][..], Number { at: 1 }),
        (&[0x12, 0, 0x80, 0][..], Number { at: 2 }),
        (&[0x10, 0, 0][..], Trailing { end: 2, len: 3 }),
        (&[0x13, 0, 1, 9, 9][..], Trailing { end: 3, len: 5 }),
    ] {
        assert_eq!(Envelope::decode(Bytes::copy_from_slice(bytes)), Err(expected), "{bytes:?}: {expected}");
    }
}

#[test]
fn a_command_shares_the_memory_of_its_entry() {
    let bytes = Envelope::from(command(1, 1, 1)).encode();
    let Ok(Envelope { request: Request::Command { command, .. }, .. }) = Envelope::decode(bytes.clone()) else {
        panic!("it was encoded");
    };
    assert_eq!(command.as_ptr(), bytes[bytes.len() - 1..].as_ptr());
}

#[test]
fn errors_name_the_command_or_the_session() {
    let error = SessionError::AnsweredAhead { sequence: Sequence(2), answered_below: Sequence(3) };
    assert_eq!(error.to_string(), "command 2 claims that its client has the answers below 3, its own too");
    let error = SessionError::NotOpen { session: session(7) };
    assert_eq!(error.to_string(), "session 7 is not open: it expired, was closed, or never existed");
}

#[test]
fn an_open_session_shows_the_answers_that_it_still_stores() {
    let mut machine = Machine::new(8, 8, None);
    assert_eq!(machine.send(Request::Open), Ok(Opened(1)));
    assert_eq!(machine.send(command(1, 1, 1)), Ok(Fresh));
    assert_eq!(machine.send(command(1, 2, 2)), Ok(Fresh));

    assert_eq!(machine.sessions.answers_of(session(1)), Some(&Sorted::from([(Sequence(2), 3)])));
    assert_eq!(machine.sessions.answers_of(session(2)), None);
}
