//! A sender shares the screen, and a reader opens the link.

use std::rc::Rc;

use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::why::Asks;
use raftarium_sim::{ClientId, Command, Op, Timed};

use super::*;
use crate::addresses::Route;
use crate::fixture::{after, at, request_to, start};
use crate::state::address::{Address, AddressContent, parse};
use crate::state::panels::{OpenReason, ReasonPlace};
use crate::state::{
    Action, LogCell, OpenAction, PanelAction, PlaceAction, PlaybackAction, RunAction, Selection, Side, State,
};

const ENTRY: LogCell = LogCell { server: NodeId(1), index: LogIndex(2) };

fn open(reader: Rc<State>, link: &str) -> Rc<State> {
    let Ok(AddressContent::Run(stored, extras)) = parse(link) else { panic!("{link}: {:?}", parse(link)) };
    after(reader, [OpenAction::Open(stored, extras).into()])
}

fn link(state: &State) -> String {
    state.link_to_share(state.time_of_link()).expect("a short link")
}

/// Opens the link of `sender`, and checks that the reader sees and shares the same.
fn reader_of(sender: &State) -> Rc<State> {
    let sent = link(sender);
    let reader = open(start(), &sent);
    let answer = |state: &State| state.panels.why.as_ref().map(|why| why.explanation.clone());

    assert_eq!(reader.notice, None, "{sent}");
    assert_eq!(reader.playback.now, sender.playback.now, "{sent}");
    assert_eq!((reader.run.view.step, reader.run.view.hash), (sender.run.view.step, sender.run.view.hash), "{sent}");
    assert_eq!((reader.panels.selection, reader.panels.side), (sender.panels.selection, sender.panels.side), "{sent}");
    assert_eq!(answer(&reader), answer(sender), "{sent}");
    assert_eq!(reader.viewpoint(reader.time_of_link()), sender.viewpoint(sender.time_of_link()), "{sent}");
    reader
}

fn select(selection: Selection) -> Action {
    PanelAction::Select(selection).into()
}

fn note(text: &str) -> Action {
    PlaceAction::SetNote(text.to_owned()).into()
}

/// Returns a run in which the leader S1 is cut off, with an entry that no other server has.
fn isolated() -> Rc<State> {
    let write = request_to(ClientId(1), NodeId(1), Op::Put { key: "x".into(), value: "1".into() });
    let commands = vec![Command::Isolate { server: NodeId(1) }, write];
    after(start(), [at(1_000), RunAction::DoAll(commands).into(), at(1_100)])
}

fn why_not_committed() -> Action {
    let about = Thing::Entry { server: ENTRY.server, index: ENTRY.index };
    PanelAction::Why(Question { asks: Asks::NotCommitted, about }).into()
}

/// Returns a run in which all five servers time out at this time, and only one of them has done so yet.
fn one_candidate(millis: u64) -> Rc<State> {
    let at = Instant::from_millis(millis);
    let mut shared = start().run.shared(Some(Instant::from_millis(millis - 1)));
    shared.run.commands.extend((1..=5).map(|id| Timed { at, command: Command::TimeOut { server: NodeId(id) } }));

    let mut state = open(start(), &shared.to_link().expect("a short link"));
    while state.playback.now < at {
        state = after(state, [PlaybackAction::StepForward.into()]);
    }
    state
}

#[test]
fn a_link_opens_the_exact_event_among_those_of_one_moment() {
    // At the later time, the timeline has several checkpoints.
    for millis in [10, 5_000] {
        let mut sender = one_candidate(millis);
        assert!(link(&sender).ends_with(&format!("&at={millis}&event=1")), "{}", link(&sender));

        for _ in 0..20 {
            reader_of(&sender);
            sender = after(sender, [PlaybackAction::StepForward.into()]);
        }
    }
}

#[test]
fn a_link_opens_the_start_before_or_after_its_commands() {
    let crash = RunAction::Do(Command::Crash { server: NodeId(2) }).into();
    let crashed = after(start(), [crash, note("Look")]);
    reader_of(&crashed);

    let undone = after(crashed, [RunAction::Undo.into()]);
    assert!(link(&undone).ends_with("&at=0&event=0&note=Look"), "{}", link(&undone));
    reader_of(&undone);
}

#[test]
fn a_link_keeps_each_kind_of_selection() {
    for selection in [Selection::Server(NodeId(3)), Selection::link(NodeId(4), NodeId(1)), Selection::Entry(ENTRY)] {
        reader_of(&after(isolated(), [select(selection)]));
        let at_start = reader_of(&after(start(), [select(selection)]));
        assert!(!at_start.playback.playing);
    }
}

#[test]
fn a_link_keeps_a_message_before_during_and_after_its_flight() {
    for time in [1_000, 500, 1_500] {
        let mut sender = after(start(), [at(1_000)]);
        while sender.run.view.packets.is_empty() {
            sender = after(sender, [PlaybackAction::StepForward.into()]);
        }
        let sender = after(sender, [PanelAction::NextMessage(true).into()]);
        let sender = if time == 1_000 { sender } else { after(sender, [at(time)]) };

        assert!(matches!(sender.panels.selection, Selection::Packet(_)));
        assert_eq!(reader_of(&sender).playback.end, sender.playback.now);
    }
}

#[test]
fn a_link_keeps_the_answer_while_the_sender_follows_its_causes() {
    let asked = after(isolated(), [why_not_committed()]);
    assert!(link(&asked).ends_with("&at=1100&select=entry-1-2&why=NotCommitted-entry-1-2"), "{}", link(&asked));
    reader_of(&asked);

    for cause in asked.panels.why.clone().expect("an answer").explanation.causes.clone() {
        let sender = after(Rc::clone(&asked), [PanelAction::Follow(Box::new(cause)).into()]);
        let back = after(reader_of(&sender), [PanelAction::WhyAgain.into()]);
        assert_eq!(back.run.view.hash, asked.run.view.hash);
    }
}

#[test]
fn a_question_returns_to_its_exact_event() {
    let question = Question { asks: Asks::NoLeader, about: Thing::Cluster };
    let asked = after(one_candidate(10), [PanelAction::Why(question).into()]);
    let later = after(Rc::clone(&asked), [at(500)]);
    assert!(link(&later).ends_with("&why=NoLeader-cluster&asked=10.000-1"), "{}", link(&later));

    let back = after(reader_of(&later), [PanelAction::WhyAgain.into()]);
    assert_eq!(back.run.view.hash, asked.run.view.hash);
}

#[test]
fn a_link_keeps_the_inspected_cluster_of_a_comparison() {
    let compare = RunAction::Compare("pre_vote:true".parse().expect("a difference")).into();
    let look = [compare, PanelAction::LookInto(Side::B).into(), select(Selection::Server(NodeId(2))), note("B")];
    let reader = reader_of(&after(isolated(), look));

    assert_eq!(after(reader, [RunAction::Keep(Side::B).into()]).place.note(), "B");
}

#[test]
fn the_readers_own_panels_make_room_for_the_card() {
    let sent = link(&after(isolated(), [select(Selection::Entry(ENTRY))]));
    let reader = open(after(start(), [PanelAction::ShowNewRun(true).into()]), &sent);
    assert_eq!(reader.panels.panel, None);
}

#[test]
fn a_note_travels_with_its_run_and_ends_with_it() {
    let text = "Größer? <b>1+1 = 2</b> & 100% #raft 🦀\n&at=5 (really).";
    let sender = after(isolated(), [note(text)]);
    assert!(link(&sender).ends_with("%28really%29%2E"), "{}", link(&sender));

    let reader = reader_of(&sender);
    assert_eq!(reader.place.note(), text);
    assert_eq!(open(start(), &reader.link(None).expect("the address of a playing run")).place.note(), text);

    let changed = after(reader, [RunAction::Do(Command::HealAll).into(), at(2_000)]);
    assert_eq!(reader_of(&changed).place.note(), text);
    assert_eq!(after(changed, [OpenAction::Begin(Address::default()).into()]).place.note(), "");
}

#[test]
fn a_plain_screen_has_a_plain_link() {
    let state = after(start(), [at(1_000), note(" \n")]);
    assert_eq!(state.link(state.time_of_link()).as_deref(), Ok("#seed=42&servers=5&at=1000"));
    assert_eq!(start().time_of_link(), None);
}

#[test]
fn a_bad_value_gets_a_notice_and_the_run_still_opens() {
    let huge = format!("note={}", "%C3%A4".repeat(100_000));
    let cases = [
        ("select=server-9", "The link selects “server-9”, but this run has no such object."),
        ("select=message-4000000000", "The link selects “message-4000000000”, but this run has no such object."),
        ("select=link-1-1", "The page ignores “select=link-1-1” in this link, because it is invalid."),
        ("select=entry-1-0", "The page ignores “select=entry-1-0” in this link, because it is invalid."),
        ("event=18446744073709551615", "This run has no event 18446744073709551615 at 1.000 s."),
        ("server=3", "The page ignores “server=3” in this link, because a run has no such parameter."),
        ("event=0", "This run has no event 0 at 1.000 s."),
        ("event=-1&side=c&asked=", "The page ignores “event=-1” in this link, because it is invalid."),
        ("why=Sad-server-1", "The page ignores “why=Sad-server-1” in this link, because it is invalid."),
        ("why=Down-server-1", "The link's question has no answer. S1 is running."),
        ("why=Down-server-1&asked=5-9", "This run has no event 9 at 0.005 s."),
        ("why=Down-server-1&asked=900000", "The link's question is too late: a link can open only 300.000 s."),
        (&huge, "The note is too long. The page shows its first 500 characters."),
    ];
    let plain = open(start(), "#seed=42&at=1000");

    for (part, says) in cases {
        let reader = open(start(), &format!("#seed=42&at=1000&{part}"));
        assert_eq!(reader.notice.as_ref().map(|notice| notice.text.as_str()), Some(says));
        assert_eq!((reader.playback.now, reader.run.view.hash), (plain.playback.now, plain.run.view.hash));
        assert!(!reader.panels.inspects() && reader.place.note().chars().count() <= NOTE_MAX);
    }
}

#[test]
fn a_damaged_note_stays_readable() {
    assert_eq!(open(start(), "#note=a%00b%FF%+5%4").place.note(), "ab\u{FFFD}% 5%4");
}

#[test]
fn no_question_about_a_strange_object_panics() {
    let kinds = "NoLeader NotLeader NotCandidate Leads Candidate SteppedDown VotedNo Down Lags NotCommitted NotApplied \
        NotDurable Gone Sent Lost Held Unanswered Refused Broken Blocked";
    let things = "cluster server-0 server-1 link-0-9 link-2-1 entry-1-1 entry-1-4294967295 entry-9-1 message-0 \
        message-4294967295 request-0 request-4294967295 violation-0 violation-4294967295";
    let state = isolated();

    for asks in kinds.split(' ') {
        for thing in things.split(' ') {
            let mut viewpoint = Viewpoint::default();
            viewpoint.read(&Route::of_intact(&format!("why={asks}-{thing}")).head);
            assert_eq!(viewpoint.to_link(), format!("&why={asks}-{thing}"));

            let mut reader = State::clone(&state);
            reader.take_viewpoint(viewpoint);
            assert_ne!(reader.notice.is_some(), reader.panels.why.is_some(), "{asks} {thing}");
        }
    }
}

#[test]
fn a_link_has_the_open_reason_of_a_sentence() {
    let compare = RunAction::Compare("pre_vote:true".parse().expect("a difference"));
    for before in [vec![], vec![compare.into(), PanelAction::LookInto(Side::B).into()]] {
        let sender = after(isolated(), before);
        let reason = OpenReason { began: sender.shown().run.headline.line.began, place: ReasonPlace::Headline };
        let sender = after(sender, [PanelAction::ShowReason(Some(reason)).into()]);

        let reader = reader_of(&sender);

        assert_eq!(reader.panels.reason, Some(reason));
        assert_eq!(after(reader, [RunAction::Do(Command::HealAll).into()]).panels.reason, None);
    }
    assert!(open(start(), "#seed=42&at=500&reason=99999").notice.is_some());
}

#[test]
fn a_link_opens_the_panel_of_its_sender() {
    for (table, name) in PANELS {
        let sender = after(isolated(), [PanelAction::ShowTable(table).into()]);
        assert!(link(&sender).ends_with(&format!("&panel={name}")));
        assert_eq!(reader_of(&sender).panels.table, table);
    }
}
