//! Uses the new public items of `raftarium-observe`. Written by `write.mjs`.

use raftarium_observe::*;

use crate::typed;

fn _0(it: check::EntryId) -> check::EntryId { let check::EntryId { term, index, .. } = it; check::EntryId { term: typed::<u64>(term), index: typed::<u64>(index), ..Default::default() } }
fn _1() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display>() {} is::<check::EntryId>() }
fn _2(it: check::Kind) -> check::Kind { match it { check::Kind::Vote => check::Kind::Vote, check::Kind::Append => check::Kind::Append, check::Kind::Heartbeat => check::Kind::Heartbeat, check::Kind::Snapshot => check::Kind::Snapshot, check::Kind::TimeoutNow => check::Kind::TimeoutNow, } }
fn _3() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} is::<check::Kind>() }
fn _4(it: check::Message) { let check::Message { kind, accepts, from, to, term, count, .. } = it; (typed::<check::Kind>(kind), typed::<Option<bool>>(accepts), typed::<check::Server>(from), typed::<check::Server>(to), typed::<u64>(term), typed::<u64>(count),); }
fn _5() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} is::<check::Message>() }
fn _6(it: check::Role) -> check::Role { match it { check::Role::Follower => check::Role::Follower, check::Role::PreCandidate => check::Role::PreCandidate, check::Role::Candidate => check::Role::Candidate, check::Role::Leader => check::Role::Leader, } }
fn _7() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Role>() }
fn _8(it: check::Server) -> check::Server { let check::Server(f0) = it; check::Server(typed::<u8>(f0)) }
fn _9() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} is::<check::Server>() }
fn _10(it: check::Test) { let check::Test { names, commands, .. } = it; (typed::<Vec<String>>(names), typed::<std::collections::BTreeMap<check::EntryId, String>>(commands),); }
fn _11(a0: &check::Test) -> usize { check::Test::messages(a0) }
fn _12(a0: &check::Test) -> std::ops::RangeInclusive<usize> { check::Test::lines(a0) }
fn _13(a0: &check::Test) -> check::Verdict { check::Test::check(a0) }
fn _14(a0: &check::Test, a1: impl FnMut(check::Scene)) -> () { check::Test::scenes(a0, a1) }
fn _15() { fn is<It: Clone + Default + Send + Sync + std::fmt::Debug>() {} is::<check::Test>() }
fn _16(it: check::Doubt) -> check::Doubt { let check::Doubt { line, story, excuse } = it; check::Doubt { line: typed::<usize>(line), story: typed::<String>(story), excuse: typed::<check::Excuse>(excuse) } }
fn _17() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Doubt>() }
fn _18(it: check::Excuse) -> check::Excuse { match it { check::Excuse::Order => check::Excuse::Order, check::Excuse::Restart => check::Excuse::Restart, } }
fn _19() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Excuse>() }
fn _20(it: check::Finding) { let check::Finding { rule, line, server, story, harm, contradicts, mistake, .. } = it; (typed::<check::Rule>(rule), typed::<usize>(line), typed::<check::Server>(server), typed::<String>(story), typed::<String>(harm), typed::<Option<usize>>(contradicts), typed::<Option<&'static str>>(mistake),); }
fn _21() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Finding>() }
fn _22(it: check::Rule) -> check::Rule { match it { check::Rule::ElectionSafety => check::Rule::ElectionSafety, check::Rule::LeaderAppendOnly => check::Rule::LeaderAppendOnly, check::Rule::LogMatching => check::Rule::LogMatching, check::Rule::LeaderCompleteness => check::Rule::LeaderCompleteness, check::Rule::StateMachineSafety => check::Rule::StateMachineSafety, check::Rule::CommittedIsDurable => check::Rule::CommittedIsDurable, check::Rule::NothingGoesBack => check::Rule::NothingGoesBack, check::Rule::OneVotePerTerm => check::Rule::OneVotePerTerm, check::Rule::OneChangeAtATime => check::Rule::OneChangeAtATime, check::Rule::HandoverIsComplete => check::Rule::HandoverIsComplete, check::Rule::EqualStates => check::Rule::EqualStates, check::Rule::SnapshotIsPrefix => check::Rule::SnapshotIsPrefix, check::Rule::StepsHaveCauses => check::Rule::StepsHaveCauses, other => other, } }
const fn _23(a0: check::Rule) -> &'static str { check::Rule::name(a0) }
fn _24() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Rule>() }
fn _25(it: check::Verdict) -> check::Verdict { let check::Verdict { broken, doubts, .. } = it; check::Verdict { broken: typed::<Option<check::Finding>>(broken), doubts: typed::<Vec<check::Doubt>>(doubts), ..Default::default() } }
fn _26() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Verdict>() }
fn _27(it: check::Recording) { let check::Recording { tests, notes, .. } = it; (typed::<Vec<check::Test>>(tests), typed::<Vec<String>>(notes),); }
fn _28(a0: &str) -> bool { check::Recording::is_one(a0) }
fn _29(a0: &str) -> Result<check::Recording, check::Unreadable> { check::Recording::read(a0) }
fn _30() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<check::Recording>() }
fn _31() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<check::Unreadable>() }
fn _32(it: check::Happening) -> check::Happening { match it { check::Happening::Starts => check::Happening::Starts, check::Happening::Sends(f0) => check::Happening::Sends(typed::<check::Message>(f0)), check::Happening::Receives(f0) => check::Happening::Receives(typed::<check::Message>(f0)), check::Happening::Changes => check::Happening::Changes, } }
fn _33() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Happening>() }
fn _34(it: check::Picture) { let check::Picture { role, term, vote, leader, commit, applied, log, voters, .. } = it; (typed::<check::Role>(role), typed::<u64>(term), typed::<Option<check::Server>>(vote), typed::<Option<check::Server>>(leader), typed::<u64>(commit), typed::<u64>(applied), typed::<Vec<check::EntryId>>(log), typed::<Vec<check::Server>>(voters),); }
fn _35() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Picture>() }
fn _36(it: check::Scene) { let check::Scene { line, at, server, happening, picture, .. } = it; (typed::<usize>(line), typed::<std::time::Duration>(at), typed::<check::Server>(server), typed::<check::Happening>(happening), typed::<check::Picture>(picture),); }
fn _37() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Scene>() }
fn _38(it: Certainty) -> Certainty { match it { Certainty::Proved => Certainty::Proved, Certainty::Likely => Certainty::Likely, Certainty::Unknown => Certainty::Unknown, } }
fn _39() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Certainty>() }
fn _40(it: Code) -> Code { match it { Code::SlowDisk => Code::SlowDisk, Code::DiskFull => Code::DiskFull, Code::LeaderStalled => Code::LeaderStalled, Code::Network => Code::Network, Code::NameResolution => Code::NameResolution, Code::WrongAddress => Code::WrongAddress, Code::Certificate => Code::Certificate, Code::NoMajority => Code::NoMajority, Code::DataLost => Code::DataLost, Code::MixedVersions => Code::MixedVersions, Code::Timeouts => Code::Timeouts, Code::DisruptiveMember => Code::DisruptiveMember, Code::NoFault => Code::NoFault, Code::NotInLog => Code::NotInLog, other => other, } }
fn _41() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::hash::Hash>() {} is::<Code>() }
fn _42(a0: Vec<u8>) -> Result<String, std::string::FromUtf8Error> { decode(a0) }
fn _43(a0: impl Into<String>) -> Log { Log::new(a0) }
fn _44(a0: &mut Log, a1: &[u8]) -> () { Log::read(a0, a1) }
fn _45() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<Log>() }
fn _46(it: Moment) -> Moment { let Moment(f0) = it; Moment(typed::<i64>(f0)) }
fn _47(a0: Moment) -> String { Moment::clock(a0) }
fn _48(a0: Moment) -> String { Moment::day(a0) }
fn _49() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash>() {} is::<Moment>() }
fn _50(it: Doing) -> Doing { match it { Doing::Unknown => Doing::Unknown, Doing::Leads => Doing::Leads, Doing::Replaced => Doing::Replaced, Doing::Follows => Doing::Follows, Doing::Alone => Doing::Alone, Doing::Down => Doing::Down, } }
fn _51() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Doing>() }
fn _52(it: Event) { let Event { server, line, .. } = it; (typed::<usize>(server), typed::<Quote>(line),); }
fn _53() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<Event>() }
fn _54(it: Lane) { let Lane { name, has_log, behind, stretches, .. } = it; (typed::<String>(name), typed::<bool>(has_log), typed::<i64>(behind), typed::<Vec<Stretch>>(stretches),); }
fn _55() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Lane>() }
fn _56(it: Outage) { let Outage { from, to, .. } = it; (typed::<Option<Moment>>(from), typed::<Option<Moment>>(to),); }
fn _57() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Outage>() }
fn _58(it: Quote) { let Quote { file, line, at, text, .. } = it; (typed::<String>(file), typed::<u32>(line), typed::<Moment>(at), typed::<String>(text),); }
fn _59() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Quote>() }
fn _60(it: Report) { let Report { system, headline, gaps, cause, evidence, remedy, collect_next, lines, servers, unused, has_year, events, .. } = it; (typed::<String>(system), typed::<String>(headline), typed::<Vec<Outage>>(gaps), typed::<Why>(cause), typed::<Vec<String>>(evidence), typed::<String>(remedy), typed::<Vec<String>>(collect_next), typed::<Vec<Quote>>(lines), typed::<Vec<Lane>>(servers), typed::<Vec<String>>(unused), typed::<bool>(has_year), typed::<Vec<Event>>(events),); }
fn _61(a0: &Report) -> String { Report::text(a0) }
fn _62(a0: &Report, a1: &Quote) -> String { Report::said(a0, a1) }
fn _63(a0: &Report, a1: &Outage) -> String { Report::when(a0, a1) }
fn _64(a0: Report) -> Report { Report::without_names(a0) }
fn _65() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Report>() }
fn _66(it: Stretch) { let Stretch { from, to, state, term, .. } = it; (typed::<Moment>(from), typed::<Moment>(to), typed::<Doing>(state), typed::<Option<u64>>(term),); }
fn _67() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Stretch>() }
fn _68(it: UnknownLogs) -> UnknownLogs { let UnknownLogs { lines } = it; UnknownLogs { lines: typed::<Vec<String>>(lines) } }
fn _69() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<UnknownLogs>() }
fn _70(it: Why) { let Why { code, text, certainty, .. } = it; (typed::<Code>(code), typed::<String>(text), typed::<Certainty>(certainty),); }
fn _71() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Why>() }
fn _72(a0: Vec<Log>) -> Result<Report, UnknownLogs> { explain(a0) }
