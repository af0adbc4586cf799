//! Uses the new public items of `raftarium-observe`. Written by `write.mjs`.

use raftarium_observe::*;

use crate::typed;

fn _0(a0: &check::Test) -> Option<&str> { check::Test::title(a0) }
const fn _1(a0: &check::Test) -> Option<&check::Unread> { check::Test::unread(a0) }
fn _2(a0: &check::Test, a1: usize) -> Option<String> { check::Test::quote(a0, a1) }
fn _3(a0: &check::Test, a1: usize, a2: check::Message) -> Vec<(&'static str, String)> { check::Test::fields(a0, a1, a2) }
fn _4(it: check::Unread) { let check::Unread { line, reason, count, .. } = it; (typed::<usize>(line), typed::<String>(reason), typed::<usize>(count),); }
fn _5() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Unread>() }
fn _6(it: check::Finding) { let check::Finding { rule, line, server, story, harm, contradicts, cause, mistake, .. } = it; (typed::<check::Rule>(rule), typed::<usize>(line), typed::<check::Server>(server), typed::<String>(story), typed::<String>(harm), typed::<Option<usize>>(contradicts), typed::<Option<usize>>(cause), typed::<Option<&'static str>>(mistake),); }
fn _7() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<check::BadName>() }
fn _8(a0: &mut check::Names, a1: &str) -> Result<(), check::BadName> { check::Names::add(a0, a1) }
fn _9() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<check::Names>() }
fn _10(a0: check::Names) -> check::Reader { check::Reader::new(a0) }
fn _11(a0: &mut check::Reader, a1: &str, a2: &mut dyn FnMut(check::Test)) -> () { check::Reader::read(a0, a1, a2) }
fn _12(a0: check::Reader, a1: &mut dyn FnMut(check::Test)) -> Result<Vec<String>, check::Unreadable> { check::Reader::finish(a0, a1) }
fn _13() { fn is<It: Default + Send + Sync>() {} is::<check::Reader>() }
fn _14(a0: &str, a1: check::Names) -> Result<check::Recording, check::Unreadable> { check::Recording::read_all(a0, a1) }
fn _15(it: check::Answer) -> check::Answer { match it { check::Answer::Clean => check::Answer::Clean, check::Answer::Unknown => check::Answer::Unknown, check::Answer::Broken => check::Answer::Broken, } }
fn _16() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Answer>() }
fn _17(it: check::Broken) { let check::Broken { test, name, server, finding, calls, saved, .. } = it; (typed::<usize>(test), typed::<Option<String>>(name), typed::<String>(server), typed::<check::Finding>(finding), typed::<Vec<String>>(calls), typed::<Option<String>>(saved),); }
fn _18() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Broken>() }
fn _19(it: check::Report) { let check::Report { verdict, messages, tests, servers, checked, broken, unknown, doubts, guesses, variables, unchecked, notes, .. } = it; (typed::<check::Answer>(verdict), typed::<usize>(messages), typed::<usize>(tests), typed::<usize>(servers), typed::<usize>(checked), typed::<Vec<check::Broken>>(broken), typed::<Vec<check::Unknown>>(unknown), typed::<Vec<check::Doubt>>(doubts), typed::<std::collections::BTreeSet<String>>(guesses), typed::<std::collections::BTreeSet<&'static str>>(variables), typed::<Vec<String>>(unchecked), typed::<Vec<String>>(notes),); }
fn _20<'s>(a0: &'s mut check::Report, a1: &check::Test) -> Option<&'s mut check::Broken> { check::Report::add(a0, a1) }
fn _21(a0: &check::Report) -> String { check::Report::text(a0) }
fn _22() { fn is<It: Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Report>() }
fn _23(it: check::Unknown) { let check::Unknown { test, name, unread, .. } = it; (typed::<usize>(test), typed::<Option<String>>(name), typed::<check::Unread>(unread),); }
fn _24() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Unknown>() }
fn _25(it: Code) -> Code { match it { Code::SlowDisk => Code::SlowDisk, Code::DiskFull => Code::DiskFull, Code::LeaderStalled => Code::LeaderStalled, Code::Network => Code::Network, Code::NameResolution => Code::NameResolution, Code::WrongAddress => Code::WrongAddress, Code::Certificate => Code::Certificate, Code::NoMajority => Code::NoMajority, Code::DataLost => Code::DataLost, Code::MixedVersions => Code::MixedVersions, Code::Timeouts => Code::Timeouts, Code::DisruptiveMember => Code::DisruptiveMember, Code::NoFault => Code::NoFault, Code::NotInLog => Code::NotInLog, Code::Quota => Code::Quota, Code::Sealed => Code::Sealed, Code::OtherCluster => Code::OtherCluster, Code::ForcedCluster => Code::ForcedCluster, Code::DiskError => Code::DiskError, Code::OutOfResources => Code::OutOfResources, Code::CannotStart => Code::CannotStart, other => other, } }
fn _26(it: Diagnosis) { let Diagnosis { code, text, certainty, servers, measured, lines, against, steps, marks, collect_next, .. } = it; (typed::<Code>(code), typed::<String>(text), typed::<Certainty>(certainty), typed::<Vec<usize>>(servers), typed::<Option<i64>>(measured), typed::<Vec<Quote>>(lines), typed::<Vec<Quote>>(against), typed::<Vec<Step>>(steps), typed::<Vec<Mark>>(marks), typed::<Vec<String>>(collect_next),); }
fn _27() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Diagnosis>() }
fn _28(it: Effect) -> Effect { match it { Effect::SomeServers => Effect::SomeServers, Effect::NoLeader => Effect::NoLeader, Effect::NoWrites => Effect::NoWrites, Effect::Split => Effect::Split, other => other, } }
fn _29() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Effect>() }
fn _30(it: Incident) { let Incident { effect, headline, from, to, earliest, latest, causes, rival, .. } = it; (typed::<Effect>(effect), typed::<String>(headline), typed::<Option<Moment>>(from), typed::<Option<Moment>>(to), typed::<Option<Moment>>(earliest), typed::<Option<Moment>>(latest), typed::<Vec<Diagnosis>>(causes), typed::<Option<Rival>>(rival),); }
fn _31() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Incident>() }
fn _32(it: Mark) { let Mark { server, from, to, label, .. } = it; (typed::<usize>(server), typed::<Moment>(from), typed::<Moment>(to), typed::<String>(label),); }
fn _33() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Mark>() }
fn _34(it: Rival) { let Rival { code, text, decides, .. } = it; (typed::<Code>(code), typed::<String>(text), typed::<String>(decides),); }
fn _35() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Rival>() }
fn _36(it: Settings) { let Settings { voters, heartbeat, election, pre_vote, .. } = it; (typed::<Option<usize>>(voters), typed::<Option<i64>>(heartbeat), typed::<Option<i64>>(election), typed::<Option<bool>>(pre_vote),); }
fn _37() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Settings>() }
fn _38(it: Level) -> Level { match it { Level::Debug => Level::Debug, Level::Info => Level::Info, Level::Unknown => Level::Unknown, Level::Warning => Level::Warning, Level::Error => Level::Error, Level::Fatal => Level::Fatal, other => other, } }
fn _39() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Level>() }
fn _40(it: BadFile) { let BadFile { file, reason, .. } = it; (typed::<String>(file), typed::<String>(reason),); }
fn _41() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<BadFile>() }
fn _42(a0: &[u8]) -> bool { Files::is_packed(a0) }
fn _43(a0: &mut Files, a1: &str, a2: impl std::io::Read + std::io::Seek) -> Result<(), BadFile> { Files::read(a0, a1, a2) }
fn _44(a0: &mut Files, a1: &str, a2: impl std::io::Read + std::io::Seek) -> Result<(), BadFile> { Files::read_member(a0, a1, a2) }
fn _45(a0: &mut Files) -> () { Files::skip(a0) }
fn _46(a0: &mut Files, a1: Log) -> () { Files::add(a0, a1) }
fn _47(a0: &mut Files, a1: Log) -> () { Files::add_member(a0, a1) }
fn _48(a0: &mut Files, a1: Files) -> () { Files::join(a0, a1) }
fn _49(a0: Files) -> Vec<Log> { Files::into_logs(a0) }
fn _50(a0: Files) -> Vec<Log> { Files::into_named_logs(a0) }
fn _51() { fn is<It: Default + Send + Sync + std::fmt::Debug>() {} is::<Files>() }
fn _52(it: Reading) { let Reading { file, lines, understood, cut, without_server, skipped, .. } = it; (typed::<String>(file), typed::<u64>(lines), typed::<u64>(understood), typed::<u64>(cut), typed::<u64>(without_server), typed::<u64>(skipped),); }
fn _53(a0: &Reading) -> Option<String> { Reading::doubt(a0) }
fn _54() { fn is<It: Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Reading>() }
fn _55(it: Step) { let Step { text, server, commands, loses, .. } = it; (typed::<String>(text), typed::<Option<String>>(server), typed::<Vec<String>>(commands), typed::<Option<String>>(loses),); }
fn _56() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Step>() }
fn _57(it: Report) { let Report { system, headline, gaps, cause, evidence, remedy, collect_next, lines, servers, unused, has_year, incidents, settings, warnings, files, events, .. } = it; (typed::<String>(system), typed::<String>(headline), typed::<Vec<Outage>>(gaps), typed::<Why>(cause), typed::<Vec<String>>(evidence), typed::<String>(remedy), typed::<Vec<String>>(collect_next), typed::<Vec<Quote>>(lines), typed::<Vec<Lane>>(servers), typed::<Vec<String>>(unused), typed::<bool>(has_year), typed::<Vec<Incident>>(incidents), typed::<Settings>(settings), typed::<Vec<Warning>>(warnings), typed::<Vec<Reading>>(files), typed::<Vec<Event>>(events),); }
fn _58(a0: &Report) -> Option<&Incident> { Report::main_incident(a0) }
fn _59(it: Warning) { let Warning { level, text, count, servers, first, last, example, message, explained, .. } = it; (typed::<Level>(level), typed::<String>(text), typed::<u64>(count), typed::<Vec<String>>(servers), typed::<Option<Moment>>(first), typed::<Option<Moment>>(last), typed::<Quote>(example), typed::<String>(message), typed::<bool>(explained),); }
fn _60() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Warning>() }
