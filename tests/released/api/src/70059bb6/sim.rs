//! Uses the new public items of `raftarium-sim`. Written by `write.mjs`.

use raftarium_sim::*;

use crate::typed;

fn _0(a0: std::rc::Rc<World>, a1: Vec<raftarium_core::NodeId>) -> outlook::writes::Attempt { outlook::writes::Attempt::without(a0, a1) }
fn _1(a0: &timeline::Timeline, a1: RecordId, a2: raftarium_core::NodeId) -> Option<outlook::writes::Attempt> { outlook::writes::Attempt::through(a0, a1, a2) }
fn _2(a0: &mut outlook::writes::Attempt) -> Option<outlook::writes::Outcome> { outlook::writes::Attempt::advance(a0) }
fn _3(a0: &mut outlook::writes::Attempt) -> outlook::writes::Outcome { outlook::writes::Attempt::finish(a0) }
fn _4(a0: &outlook::writes::Attempt) -> Vec<outlook::writes::Weakness> { outlook::writes::Attempt::causes(a0) }
fn _5() { fn is<It: Clone + std::fmt::Debug>() {} is::<outlook::writes::Attempt>() }
fn _6(it: outlook::writes::Outcome) -> outlook::writes::Outcome { match it { outlook::writes::Outcome::GoesOn => outlook::writes::Outcome::GoesOn, outlook::writes::Outcome::Falters => outlook::writes::Outcome::Falters, outlook::writes::Outcome::Stops => outlook::writes::Outcome::Stops, outlook::writes::Outcome::Unknown => outlook::writes::Outcome::Unknown, other => other, } }
fn _7() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<outlook::writes::Outcome>() }
const _: std::time::Duration = outlook::writes::HORIZON;
const _: std::time::Duration = outlook::writes::PROMPT;
fn _10(it: outlook::writes::Claim) -> outlook::writes::Claim { match it { outlook::writes::Claim::Stopped => outlook::writes::Claim::Stopped, outlook::writes::Claim::Falters => outlook::writes::Claim::Falters, outlook::writes::Claim::Needs(f0) => outlook::writes::Claim::Needs(typed::<Vec<raftarium_core::NodeId>>(f0)), outlook::writes::Claim::Misses(f0) => outlook::writes::Claim::Misses(typed::<Vec<raftarium_core::NodeId>>(f0)), outlook::writes::Claim::Spare(f0) => outlook::writes::Claim::Spare(typed::<usize>(f0)), outlook::writes::Claim::Unknown => outlook::writes::Claim::Unknown, other => other, } }
fn _11() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} is::<outlook::writes::Claim>() }
fn _12(it: outlook::writes::Margin) { let outlook::writes::Margin { claim, causes, .. } = it; (typed::<outlook::writes::Claim>(claim), typed::<Vec<outlook::writes::Weakness>>(causes),); }
const fn _13(a0: &outlook::writes::Margin) -> usize { outlook::writes::Margin::spare(a0) }
fn _14(a0: &outlook::writes::Margin) -> Option<&outlook::writes::Weakness> { outlook::writes::Margin::surprise(a0) }
fn _15() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} is::<outlook::writes::Margin>() }
fn _16(a0: &World) -> outlook::writes::Search { outlook::writes::Search::new(a0) }
fn _17(a0: &mut outlook::writes::Search) -> Option<outlook::writes::Margin> { outlook::writes::Search::advance(a0) }
fn _18(a0: &mut outlook::writes::Search) -> outlook::writes::Margin { outlook::writes::Search::finish(a0) }
fn _19() { fn is<It: Clone + std::fmt::Debug>() {} is::<outlook::writes::Search>() }
fn _20(it: outlook::writes::Weakness) { let outlook::writes::Weakness { servers, words, repair, .. } = it; (typed::<Vec<raftarium_core::NodeId>>(servers), typed::<String>(words), typed::<&'static str>(repair),); }
fn _21(a0: &outlook::writes::Weakness) -> bool { outlook::writes::Weakness::blocks(a0) }
fn _22() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<outlook::writes::Weakness>() }
fn _23(a0: &World) -> bool { outlook::writes::is_plain(a0) }
fn _24(a0: &World) -> raftarium_ops::ClusterStatus { outlook::writes::status(a0) }
fn _25(a0: &World) -> Vec<outlook::writes::Weakness> { outlook::writes::weaknesses(a0) }
fn _26(a0: &World) -> outlook::writes::Circumstances { outlook::writes::Circumstances::of(a0) }
fn _27() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<outlook::writes::Circumstances>() }
fn _28(a0: &World) -> raftarium_core::LogIndex { outlook::writes::progress(a0) }
fn _29(a0: &Record, a1: raftarium_core::NodeId) -> bool { outlook::writes::affects(a0, a1) }
fn _30(it: outlook::Fate) -> outlook::Fate { match it { outlook::Fate::Safe => outlook::Fate::Safe, outlook::Fate::Open => outlook::Fate::Open, outlook::Fate::Doomed => outlook::Fate::Doomed, outlook::Fate::Unknown => outlook::Fate::Unknown, other => other, } }
fn _31() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} is::<outlook::Fate>() }
fn _32<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<outlook::Fate>() }
fn _33(it: outlook::Prospect) { let outlook::Prospect { fate, reason, rival, .. } = it; (typed::<outlook::Fate>(fate), typed::<String>(reason), typed::<Option<raftarium_core::NodeId>>(rival),); }
fn _34() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<outlook::Prospect>() }
fn _35(it: outlook::Election) { let outlook::Election { can_win, newer, reason, .. } = it; (typed::<bool>(can_win), typed::<Vec<raftarium_core::NodeId>>(newer), typed::<String>(reason),); }
fn _36() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<outlook::Election>() }
fn _37(a0: &timeline::Timeline, a1: raftarium_core::EntryId) -> outlook::Prospect { outlook::entry(a0, a1) }
fn _38(a0: &timeline::Timeline, a1: raftarium_core::NodeId) -> Option<outlook::Election> { outlook::election(a0, a1) }
fn _39(it: practice::Misconception) -> practice::Misconception { match it { practice::Misconception::LongestLog => practice::Misconception::LongestLog, practice::Misconception::OnlyLastTerm => practice::Misconception::OnlyLastTerm, practice::Misconception::OnlyNewestWins => practice::Misconception::OnlyNewestWins, practice::Misconception::ForgetsOwnVote => practice::Misconception::ForgetsOwnVote, practice::Misconception::MajorityIsSafe => practice::Misconception::MajorityIsSafe, practice::Misconception::OnlyEverywhereIsSafe => practice::Misconception::OnlyEverywhereIsSafe, practice::Misconception::NewestLogIsSafe => practice::Misconception::NewestLogIsSafe, practice::Misconception::RisingTermsSuffice => practice::Misconception::RisingTermsSuffice, practice::Misconception::MatchingSuffices => practice::Misconception::MatchingSuffices, practice::Misconception::LogsNeverConflict => practice::Misconception::LogsNeverConflict, practice::Misconception::TermsHaveNoGaps => practice::Misconception::TermsHaveNoGaps, practice::Misconception::IgnoresTerm => practice::Misconception::IgnoresTerm, practice::Misconception::VotesTwice => practice::Misconception::VotesTwice, practice::Misconception::VoteOutlastsTerm => practice::Misconception::VoteOutlastsTerm, practice::Misconception::RefusesRepetition => practice::Misconception::RefusesRepetition, practice::Misconception::OnlyIndexMatches => practice::Misconception::OnlyIndexMatches, practice::Misconception::RefusesConflict => practice::Misconception::RefusesConflict, practice::Misconception::RefusesNewerTerm => practice::Misconception::RefusesNewerTerm, practice::Misconception::AlwaysTruncates => practice::Misconception::AlwaysTruncates, practice::Misconception::OnlyOverwrites => practice::Misconception::OnlyOverwrites, practice::Misconception::DeletesOnRefusal => practice::Misconception::DeletesOnRefusal, practice::Misconception::CommitsToLeaderCommit => practice::Misconception::CommitsToLeaderCommit, practice::Misconception::CommitsOnRefusal => practice::Misconception::CommitsOnRefusal, practice::Misconception::CommitsAllMatching => practice::Misconception::CommitsAllMatching, practice::Misconception::VoteIsForgotten => practice::Misconception::VoteIsForgotten, practice::Misconception::TermIsForgotten => practice::Misconception::TermIsForgotten, practice::Misconception::UncommittedIsDropped => practice::Misconception::UncommittedIsDropped, practice::Misconception::CommitIndexIsOnDisk => practice::Misconception::CommitIndexIsOnDisk, practice::Misconception::StateMachineIsOnDisk => practice::Misconception::StateMachineIsOnDisk, practice::Misconception::LeadershipIsOnDisk => practice::Misconception::LeadershipIsOnDisk, practice::Misconception::SnapshotIsForgotten => practice::Misconception::SnapshotIsForgotten, other => other, } }
const fn _40(a0: practice::Misconception) -> &'static str { practice::Misconception::belief(a0) }
fn _41() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<practice::Misconception>() }
fn _42(it: practice::Look) -> practice::Look { match it { practice::Look::Plain => practice::Look::Plain, practice::Look::Committed => practice::Look::Committed, practice::Look::InSnapshot => practice::Look::InSnapshot, practice::Look::New => practice::Look::New, practice::Look::Watched => practice::Look::Watched, practice::Look::Broken => practice::Look::Broken, practice::Look::Deleted => practice::Look::Deleted, other => other, } }
fn _43() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Look>() }
fn _44(it: practice::Outcome) { let practice::Outcome { is_yes, text, .. } = it; (typed::<bool>(is_yes), typed::<String>(text),); }
fn _45() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Outcome>() }
fn _46(it: practice::Picture) { let practice::Picture { caption, values, rows, .. } = it; (typed::<String>(caption), typed::<Vec<practice::Value>>(values), typed::<Vec<practice::Row>>(rows),); }
fn _47() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Picture>() }
fn _48(it: practice::Row) { let practice::Row { name, facts, tiles, outcome, begins_group, is_aside, choice, .. } = it; (typed::<String>(name), typed::<Vec<String>>(facts), typed::<Vec<practice::Tile>>(tiles), typed::<Option<practice::Outcome>>(outcome), typed::<bool>(begins_group), typed::<bool>(is_aside), typed::<Option<usize>>(choice),); }
fn _49() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Row>() }
fn _50(it: practice::Tile) { let practice::Tile { index, term, command, look, replaces, choice, .. } = it; (typed::<raftarium_core::LogIndex>(index), typed::<raftarium_core::Term>(term), typed::<String>(command), typed::<practice::Look>(look), typed::<Option<raftarium_core::Term>>(replaces), typed::<Option<usize>>(choice),); }
fn _51() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Tile>() }
fn _52(it: practice::Value) { let practice::Value { name, text, replaces, choice, .. } = it; (typed::<String>(name), typed::<String>(text), typed::<Option<String>>(replaces), typed::<Option<usize>>(choice),); }
fn _53() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Value>() }
fn _54(it: practice::Scene) { let practice::Scene { title, text, picture, .. } = it; (typed::<String>(title), typed::<String>(text), typed::<practice::Picture>(picture),); }
fn _55() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Scene>() }
const _: u32 = practice::VERSION;
fn _57(it: practice::Kind) -> practice::Kind { match it { practice::Kind::Winners => practice::Kind::Winners, practice::Kind::Safe => practice::Kind::Safe, practice::Kind::Arise => practice::Kind::Arise, practice::Kind::Receiver => practice::Kind::Receiver, practice::Kind::Restart => practice::Kind::Restart, other => other, } }
const _: &[practice::Kind] = &practice::Kind::ALL;
const fn _59(a0: practice::Kind) -> &'static str { practice::Kind::name(a0) }
fn _60(a0: &str) -> Option<practice::Kind> { practice::Kind::of(a0) }
const fn _61(a0: practice::Kind) -> &'static str { practice::Kind::title(a0) }
fn _62() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::hash::Hash>() {} is::<practice::Kind>() }
fn _63(it: practice::Question) { let practice::Question { kind, text, instruction, picture, choices, rule, lesson, traps, .. } = it; (typed::<practice::Kind>(kind), typed::<String>(text), typed::<&'static str>(instruction), typed::<practice::Picture>(picture), typed::<Vec<practice::Choice>>(choices), typed::<&'static str>(rule), typed::<&'static str>(lesson), typed::<Vec<practice::Trap>>(traps),); }
fn _64(a0: practice::Kind, a1: u64) -> practice::Question { practice::Question::new(a0, a1) }
fn _65(a0: &practice::Question) -> practice::Picks { practice::Question::right(a0) }
fn _66(a0: &practice::Question, a1: practice::Picks) -> String { practice::Question::words(a0, a1) }
fn _67(a0: &practice::Question, a1: practice::Picks) -> Option<practice::Misconception> { practice::Question::misconception(a0, a1) }
fn _68(a0: &practice::Question, a1: practice::Picks) -> usize { practice::Question::crux(a0, a1) }
fn _69() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Question>() }
fn _70(it: practice::Choice) { let practice::Choice { name, is_right, brief, reason, .. } = it; (typed::<String>(name), typed::<bool>(is_right), typed::<String>(brief), typed::<String>(reason),); }
const fn _71(a0: &practice::Choice) -> bool { practice::Choice::has_scenes(a0) }
fn _72(a0: &practice::Choice) -> Vec<practice::Scene> { practice::Choice::scenes(a0) }
fn _73(a0: &practice::Choice) -> String { practice::Choice::whiteboard(a0) }
fn _74() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Choice>() }
fn _75(it: practice::Trap) { let practice::Trap { misconception, picks, .. } = it; (typed::<practice::Misconception>(misconception), typed::<practice::Picks>(picks),); }
fn _76() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<practice::Trap>() }
const fn _77(a0: practice::Picks, a1: usize) -> bool { practice::Picks::has(a0, a1) }
const fn _78(a0: practice::Picks, a1: usize) -> practice::Picks { practice::Picks::toggled(a0, a1) }
const fn _79(a0: practice::Picks) -> usize { practice::Picks::count(a0) }
fn _80() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash + std::iter::FromIterator<bool>>() {} is::<practice::Picks>() }
fn _81(a0: &swarm::operator::Goal, a1: &World) -> Option<outlook::writes::Weakness> { swarm::operator::Goal::obstacle(a0, a1) }
fn _82(a0: &timeline::Timeline) -> Option<u64> { timeline::Timeline::events_of_moment(a0) }
fn _83(a0: &mut timeline::Timeline, a1: raftarium_core::Instant, a2: u64) -> bool { timeline::Timeline::seek_event(a0, a1, a2) }
fn _84(it: whiteboard::Answer) { let whiteboard::Answer { possible, can_win, entries, servers, origin, assumptions, steps, step, messages, first_index, question, .. } = it; (typed::<Option<bool>>(possible), typed::<Vec<String>>(can_win), typed::<Vec<whiteboard::EntryAnswer>>(entries), typed::<Vec<whiteboard::ServerAnswer>>(servers), typed::<whiteboard::OriginAnswer>(origin), typed::<Vec<whiteboard::Assumption>>(assumptions), typed::<Vec<whiteboard::StepAnswer>>(steps), typed::<usize>(step), typed::<Vec<whiteboard::MessageAnswer>>(messages), typed::<u64>(first_index), typed::<Vec<String>>(question),); }
fn _85() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Answer>() }
fn _86<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Answer>() }
fn _87(it: whiteboard::Assumption) { let whiteboard::Assumption { text, change, .. } = it; (typed::<String>(text), typed::<String>(change),); }
fn _88() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Assumption>() }
fn _89<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Assumption>() }
fn _90(it: whiteboard::Cell) { let whiteboard::Cell { index, term, command, is_committed, is_in_snapshot, .. } = it; (typed::<raftarium_core::LogIndex>(index), typed::<raftarium_core::Term>(term), typed::<String>(command), typed::<bool>(is_committed), typed::<bool>(is_in_snapshot),); }
fn _91() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Cell>() }
fn _92<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Cell>() }
fn _93(it: whiteboard::EntryAnswer) { let whiteboard::EntryAnswer { index, term, fate, committed, holders, headline, reason, commitment, lost_by, committed_by, .. } = it; (typed::<raftarium_core::LogIndex>(index), typed::<raftarium_core::Term>(term), typed::<outlook::Fate>(fate), typed::<bool>(committed), typed::<Vec<String>>(holders), typed::<String>(headline), typed::<String>(reason), typed::<String>(commitment), typed::<Vec<String>>(lost_by), typed::<Vec<String>>(committed_by),); }
fn _94() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::EntryAnswer>() }
fn _95<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::EntryAnswer>() }
fn _96(it: whiteboard::MessageAnswer) { let whiteboard::MessageAnswer { from, to, text, words, delayed, .. } = it; (typed::<String>(from), typed::<String>(to), typed::<String>(text), typed::<String>(words), typed::<bool>(delayed),); }
fn _97() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::MessageAnswer>() }
fn _98<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::MessageAnswer>() }
fn _99(it: whiteboard::OriginAnswer) { let whiteboard::OriginAnswer { headline, reason, history, entries, .. } = it; (typed::<String>(headline), typed::<String>(reason), typed::<Option<String>>(history), typed::<Vec<whiteboard::Place>>(entries),); }
fn _100() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::OriginAnswer>() }
fn _101<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::OriginAnswer>() }
fn _102(it: whiteboard::Outcome) -> whiteboard::Outcome { match it { whiteboard::Outcome::Played => whiteboard::Outcome::Played, whiteboard::Outcome::Impossible => whiteboard::Outcome::Impossible, whiteboard::Outcome::NotReached => whiteboard::Outcome::NotReached, other => other, } }
fn _103() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Outcome>() }
fn _104<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Outcome>() }
fn _105(it: whiteboard::Place) { let whiteboard::Place { server, index, .. } = it; (typed::<usize>(server), typed::<raftarium_core::LogIndex>(index),); }
fn _106() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Place>() }
fn _107<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Place>() }
fn _108(it: whiteboard::Role) -> whiteboard::Role { match it { whiteboard::Role::Follower => whiteboard::Role::Follower, whiteboard::Role::Candidate => whiteboard::Role::Candidate, whiteboard::Role::Leader => whiteboard::Role::Leader, whiteboard::Role::Down => whiteboard::Role::Down, other => other, } }
fn _109() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Role>() }
fn _110<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Role>() }
fn _111(it: whiteboard::ServerAnswer) { let whiteboard::ServerAnswer { name, state, can_win, votes, headline, reason, elected_by, .. } = it; (typed::<String>(name), typed::<whiteboard::State>(state), typed::<Option<bool>>(can_win), typed::<Vec<whiteboard::Vote>>(votes), typed::<String>(headline), typed::<String>(reason), typed::<Vec<String>>(elected_by),); }
fn _112() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::ServerAnswer>() }
fn _113<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::ServerAnswer>() }
fn _114(it: whiteboard::State) { let whiteboard::State { role, term, vote, commit, log, .. } = it; (typed::<whiteboard::Role>(role), typed::<raftarium_core::Term>(term), typed::<Option<usize>>(vote), typed::<raftarium_core::LogIndex>(commit), typed::<Vec<whiteboard::Cell>>(log),); }
fn _115() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::State>() }
fn _116<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::State>() }
fn _117(it: whiteboard::StepAnswer) { let whiteboard::StepAnswer { line, text, note, outcome, sentences, .. } = it; (typed::<usize>(line), typed::<String>(text), typed::<String>(note), typed::<whiteboard::Outcome>(outcome), typed::<Vec<String>>(sentences),); }
fn _118() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::StepAnswer>() }
fn _119<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::StepAnswer>() }
fn _120(it: whiteboard::Vote) { let whiteboard::Vote { granted, reason, .. } = it; (typed::<bool>(granted), typed::<String>(reason),); }
fn _121() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<whiteboard::Vote>() }
fn _122<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::Vote>() }
fn _123(it: whiteboard::Board) { let whiteboard::Board { question, first_index, servers, members, lines, readings, .. } = it; (typed::<Vec<String>>(question), typed::<u64>(first_index), typed::<Vec<whiteboard::Server>>(servers), typed::<whiteboard::Members>(members), typed::<Vec<whiteboard::Line>>(lines), typed::<Vec<String>>(readings),); }
fn _124(a0: &mut whiteboard::Board) -> () { whiteboard::Board::add_server(a0) }
fn _125(a0: &whiteboard::Board) -> String { whiteboard::Board::logs_text(a0) }
fn _126(a0: &whiteboard::Board) -> String { whiteboard::Board::steps_text(a0) }
fn _127(a0: &whiteboard::Board) -> Vec<whiteboard::ServerAnswer> { whiteboard::Board::elections(a0) }
fn _128(a0: &timeline::Timeline) -> Result<whiteboard::Board, whiteboard::ReadError> { whiteboard::Board::of_moment(a0) }
fn _129(a0: &whiteboard::Board) -> Option<raftarium_core::EntryId> { whiteboard::Board::asked_entry(a0) }
fn _130(a0: &whiteboard::Board) -> Option<usize> { whiteboard::Board::asked_server(a0) }
fn _131() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} is::<whiteboard::Board>() }
fn _132(it: whiteboard::Entry) { let whiteboard::Entry { term, command, .. } = it; (typed::<raftarium_core::Term>(term), typed::<String>(command),); }
fn _133() { fn is<It: Clone + Default + Eq + From<raftarium_core::Term> + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Entry>() }
const _: u64 = whiteboard::INDEX_MAX;
const _: usize = whiteboard::LINES_MAX;
fn _136(it: whiteboard::Line) { let whiteboard::Line { number, text, note, .. } = it; (typed::<usize>(number), typed::<String>(text), typed::<String>(note),); }
fn _137() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} is::<whiteboard::Line>() }
fn _138(it: whiteboard::Members) -> whiteboard::Members { match it { whiteboard::Members::Fixed => whiteboard::Members::Fixed, whiteboard::Members::Changed => whiteboard::Members::Changed, whiteboard::Members::Changing => whiteboard::Members::Changing, other => other, } }
fn _139() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Members>() }
const _: usize = whiteboard::SERVERS_MAX;
fn _141(it: whiteboard::Server) { let whiteboard::Server { name, log, term, vote, commit, status, .. } = it; (typed::<String>(name), typed::<Vec<whiteboard::Entry>>(log), typed::<Option<raftarium_core::Term>>(term), typed::<Option<raftarium_core::NodeId>>(vote), typed::<Option<raftarium_core::LogIndex>>(commit), typed::<whiteboard::Status>(status),); }
fn _142() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Server>() }
fn _143(it: whiteboard::Status) -> whiteboard::Status { match it { whiteboard::Status::Follower => whiteboard::Status::Follower, whiteboard::Status::Leader => whiteboard::Status::Leader, whiteboard::Status::Down => whiteboard::Status::Down, other => other, } }
fn _144() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Status>() }
const _: u64 = whiteboard::TERM_MAX;
fn _146(it: whiteboard::Topic) -> whiteboard::Topic { match it { whiteboard::Topic::All => whiteboard::Topic::All, whiteboard::Topic::Elections => whiteboard::Topic::Elections, whiteboard::Topic::Entry(f0) => whiteboard::Topic::Entry(typed::<raftarium_core::EntryId>(f0)), whiteboard::Topic::Origin => whiteboard::Topic::Origin, other => other, } }
fn _147() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Topic>() }
const _: &[whiteboard::Example] = whiteboard::EXAMPLES;
fn _149(it: whiteboard::Example) { let whiteboard::Example { name, title, text, .. } = it; (typed::<&'static str>(name), typed::<&'static str>(title), typed::<&'static str>(text),); }
fn _150() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Example>() }
fn _151(it: whiteboard::ReadError) { let whiteboard::ReadError { line, problem, .. } = it; (typed::<Option<usize>>(line), typed::<String>(problem),); }
fn _152() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<whiteboard::ReadError>() }
fn _153<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<whiteboard::ReadError>() }
const _: usize = whiteboard::TEXT_MAX;
fn _155(a0: &str) -> Result<whiteboard::Board, whiteboard::ReadError> { whiteboard::read(a0) }
fn _156(a0: &whiteboard::Whiteboard, a1: whiteboard::Topic, a2: Option<&str>) -> String { whiteboard::Whiteboard::to_markdown(a0, a1, a2) }
fn _157(a0: &whiteboard::Whiteboard, a1: whiteboard::Topic) -> String { whiteboard::Whiteboard::to_text(a0, a1) }
fn _158(a0: &whiteboard::Whiteboard) -> String { whiteboard::Whiteboard::to_mermaid(a0) }
fn _159(a0: &whiteboard::Whiteboard) -> Result<Shared, String> { whiteboard::Whiteboard::let_it_run(a0) }
fn _160(a0: &whiteboard::Whiteboard) -> Result<scenario::Scenario, String> { whiteboard::Whiteboard::to_scenario(a0) }
fn _161(a0: &whiteboard::Whiteboard) -> String { whiteboard::Whiteboard::to_svg(a0) }
fn _162(a0: whiteboard::Board) -> whiteboard::Whiteboard { whiteboard::Whiteboard::new(a0) }
fn _163(a0: whiteboard::Board, a1: usize) -> whiteboard::Whiteboard { whiteboard::Whiteboard::at(a0, a1) }
const fn _164(a0: &whiteboard::Whiteboard) -> &whiteboard::Board { whiteboard::Whiteboard::board(a0) }
fn _165(a0: &whiteboard::Whiteboard) -> Option<&[whiteboard::State]> { whiteboard::Whiteboard::previous_states(a0) }
fn _166(a0: &whiteboard::Whiteboard) -> whiteboard::Answer { whiteboard::Whiteboard::answer(a0) }
fn _167() { fn is<It: Send + Sync + std::fmt::Debug>() {} is::<whiteboard::Whiteboard>() }
fn _168() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} is::<scenario::Group>() }
fn _169<T, E>(a0: &str, a1: impl Fn(&str) -> Result<T, E>) -> Result<T, E> { share::repair::read(a0, a1) }
fn _170(it: levels::Compared) -> levels::Compared { match it { levels::Compared::Copies { entry, copies } => levels::Compared::Copies { entry: typed::<raftarium_core::EntryId>(entry), copies: typed::<levels::Count>(copies) }, levels::Compared::Votes { term, votes } => levels::Compared::Votes { term: typed::<raftarium_core::Term>(term), votes: typed::<levels::Count>(votes) }, levels::Compared::Previous { leader, theirs, ours, entries } => levels::Compared::Previous { leader: typed::<raftarium_core::NodeId>(leader), theirs: typed::<raftarium_core::EntryId>(theirs), ours: typed::<raftarium_core::EntryId>(ours), entries: typed::<Vec<raftarium_core::EntryId>>(entries) }, levels::Compared::Logs { candidate, term, theirs, ours } => levels::Compared::Logs { candidate: typed::<raftarium_core::NodeId>(candidate), term: typed::<raftarium_core::Term>(term), theirs: typed::<raftarium_core::EntryId>(theirs), ours: typed::<raftarium_core::EntryId>(ours) }, levels::Compared::Terms { leader, theirs, ours, entries, replaces } => levels::Compared::Terms { leader: typed::<raftarium_core::NodeId>(leader), theirs: typed::<raftarium_core::Term>(theirs), ours: typed::<raftarium_core::Term>(ours), entries: typed::<Vec<raftarium_core::EntryId>>(entries), replaces: typed::<Option<raftarium_core::LogIndex>>(replaces) }, levels::Compared::EntryTerm { entry, term, copies } => levels::Compared::EntryTerm { entry: typed::<raftarium_core::EntryId>(entry), term: typed::<raftarium_core::Term>(term), copies: typed::<levels::Count>(copies) }, levels::Compared::Disk { leader, memory, disk } => levels::Compared::Disk { leader: typed::<Option<raftarium_core::NodeId>>(leader), memory: typed::<raftarium_core::EntryId>(memory), disk: typed::<raftarium_core::LogIndex>(disk) }, levels::Compared::Request { entry, first, number, last, once, twice } => levels::Compared::Request { entry: typed::<raftarium_core::EntryId>(entry), first: typed::<raftarium_core::EntryId>(first), number: typed::<raftarium_core::sessions::Sequence>(number), last: typed::<raftarium_core::sessions::Sequence>(last), once: typed::<String>(once), twice: typed::<String>(twice) }, levels::Compared::Members { term, old, new } => levels::Compared::Members { term: typed::<raftarium_core::Term>(term), old: typed::<levels::Count>(old), new: typed::<levels::Count>(new) }, other => other, } }
const fn _171(a0: &levels::Compared) -> Option<raftarium_core::EntryId> { levels::Compared::entry(a0) }
fn _172() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<levels::Compared>() }
fn _173(it: levels::Count) { let levels::Count { counted, voters, .. } = it; (typed::<Vec<raftarium_core::NodeId>>(counted), typed::<Vec<raftarium_core::NodeId>>(voters),); }
const fn _174(a0: &levels::Count) -> usize { levels::Count::needed(a0) }
const fn _175(a0: &levels::Count) -> bool { levels::Count::is_majority(a0) }
fn _176() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<levels::Count>() }
fn _177(it: levels::Decision) { let levels::Decision { at, server, compared, before, with_rule, until, damage, stake, .. } = it; (typed::<raftarium_core::Instant>(at), typed::<raftarium_core::NodeId>(server), typed::<levels::Compared>(compared), typed::<View>(before), typed::<Run>(with_rule), typed::<raftarium_core::Instant>(until), typed::<levels::Torn>(damage), typed::<Option<levels::Stake>>(stake),); }
fn _178(a0: &Run, a1: raftarium_core::Instant, a2: raftarium_core::Instant) -> Option<levels::Decision> { levels::Decision::find(a0, a1, a2) }
fn _179(a0: &levels::Level, a1: &levels::Moves) -> Option<levels::Decision> { levels::Decision::of_attack(a0, a1) }
fn _180(a0: &levels::Decision, a1: raftarium_core::EntryId) -> Option<&EntryView> { levels::Decision::entry(a0, a1) }
fn _181(a0: &levels::Decision) -> Option<String> { levels::Decision::whiteboard(a0) }
fn _182() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<levels::Decision>() }
fn _183(it: levels::Stake) { let levels::Stake { write, entry, holders, eraser, is_confirmed, .. } = it; (typed::<String>(write), typed::<raftarium_core::EntryId>(entry), typed::<Vec<raftarium_core::NodeId>>(holders), typed::<Option<raftarium_core::NodeId>>(eraser), typed::<bool>(is_confirmed),); }
fn _184() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<levels::Stake>() }
const _: usize = story::LINES_KEPT;
fn _186(it: story::Line) { let story::Line { began, record, at, topic, text, reason, question, .. } = it; (typed::<RecordId>(began), typed::<RecordId>(record), typed::<raftarium_core::Instant>(at), typed::<story::Topic>(topic), typed::<String>(text), typed::<String>(reason), typed::<Option<why::Question>>(question),); }
fn _187() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<story::Line>() }
fn _188(a0: &mut story::Story, a1: &timeline::Timeline) -> () { story::Story::follow(a0, a1) }
fn _189(a0: &story::Story) -> impl DoubleEndedIterator<Item = &story::Line> { story::Story::finished(a0) }
fn _190(a0: &story::Story, a1: &View, a2: usize) -> Vec<story::Line> { story::Story::running(a0, a1, a2) }
fn _191() { fn is<It: Clone + Default + Send + Sync + std::fmt::Debug>() {} is::<story::Story>() }
fn _192(it: story::Topic) -> story::Topic { match it { story::Topic::Running => story::Topic::Running, story::Topic::Won => story::Topic::Won, story::Topic::Deposed => story::Topic::Deposed, story::Topic::Done => story::Topic::Done, story::Topic::Failed => story::Topic::Failed, story::Topic::Change => story::Topic::Change, story::Topic::Broken => story::Topic::Broken, other => other, } }
fn _193() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<story::Topic>() }
fn _194(a0: &World, a1: raftarium_core::EntryId) -> Option<&Request> { World::request_in(a0, a1) }
fn _195(a0: &View, a1: &ServerView) -> bool { View::is_old_leader(a0, a1) }
