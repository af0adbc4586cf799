//! Uses the new public items of `raftarium-observe`. Written by `write.mjs`.

use raftarium_observe::*;

use crate::typed;

fn _0() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display>() {} is::<check::EntryId>() }
fn _1<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::EntryId>() }
fn _2() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Kind>() }
fn _3<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Kind>() }
fn _4() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Message>() }
fn _5<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Message>() }
fn _6() { fn is<It: Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Role>() }
fn _7<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Role>() }
fn _8() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Server>() }
fn _9<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Server>() }
fn _10(a0: &check::Test, a1: impl FnMut(usize, check::Message, Vec<(&'static str, String)>)) -> () { check::Test::all_fields(a0, a1) }
fn _11<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Unread>() }
fn _12() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Happening>() }
fn _13<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Happening>() }
fn _14() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Picture>() }
fn _15<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Picture>() }
fn _16() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<check::Scene>() }
fn _17<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<check::Scene>() }
fn _18<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Warning>() }
fn _19<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Certainty>() }
fn _20<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Code>() }
fn _21(it: Outcome) -> Outcome { match it { Outcome::Worked => Outcome::Worked, Outcome::Failed => Outcome::Failed, Outcome::Unknown => Outcome::Unknown, } }
fn _22() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Outcome>() }
fn _23<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Outcome>() }
fn _24<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Diagnosis>() }
fn _25<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Effect>() }
fn _26<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Incident>() }
fn _27<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Mark>() }
fn _28<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Rival>() }
fn _29<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Settings>() }
fn _30<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Quote>() }
fn _31(it: Step) { let Step { text, server, commands, loses, untried, .. } = it; (typed::<String>(text), typed::<Option<String>>(server), typed::<Vec<String>>(commands), typed::<Option<String>>(loses), typed::<bool>(untried),); }
const _: &str = Step::UNTRIED;
fn _33() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display>() {} is::<Step>() }
fn _34<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Step>() }
fn _35<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Level>() }
fn _36(it: Reading) { let Reading { file, lines, understood, cut, without_server, skipped, other_sections, other_lines, .. } = it; (typed::<String>(file), typed::<u64>(lines), typed::<u64>(understood), typed::<u64>(cut), typed::<u64>(without_server), typed::<u64>(skipped), typed::<u64>(other_sections), typed::<u64>(other_lines),); }
fn _37(it: DataFault) -> DataFault { match it { DataFault::Full => DataFault::Full, DataFault::Differs => DataFault::Differs, other => other, } }
fn _38() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<DataFault>() }
fn _39(it: Software) -> Software { match it { Software::Etcd => Software::Etcd, Software::Consul => Software::Consul, Software::Vault => Software::Vault, Software::Nomad => Software::Nomad, other => other, } }
fn _40() { fn is<It: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Software>() }
fn _41(it: Survivor) { let Survivor { name, id, address, client_url, .. } = it; (typed::<String>(name), typed::<String>(id), typed::<String>(address), typed::<String>(client_url),); }
fn _42() { fn is<It: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Survivor>() }
fn _43(a0: Software, a1: &[Survivor]) -> Vec<Step> { recover(a0, a1) }
fn _44(a0: DataFault, a1: &[Survivor]) -> Vec<Step> { repair(a0, a1) }
fn _45(a0: &[Step]) -> String { remedy_text(a0) }
fn _46<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Doing>() }
fn _47() { fn is<It: Clone + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Event>() }
fn _48<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Event>() }
fn _49(it: Lane) { let Lane { name, short_name, has_log, behind, stretches, .. } = it; (typed::<String>(name), typed::<String>(short_name), typed::<bool>(has_log), typed::<i64>(behind), typed::<Vec<Stretch>>(stretches),); }
fn _50<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Lane>() }
fn _51<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Outage>() }
fn _52(a0: &Report) -> String { Report::full_text(a0) }
fn _53(a0: &Report) -> Option<String> { Report::left_out(a0) }
fn _54(a0: &Report) -> Outcome { Report::outcome(a0) }
fn _55<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Stretch>() }
fn _56(a0: &UnknownLogs) -> bool { UnknownLogs::is_status(a0) }
fn _57<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Why>() }
const fn _58(a0: i64) -> Duration { Duration::micros(a0) }
const fn _59(a0: i64) -> Duration { Duration::millis(a0) }
const fn _60(a0: i64) -> Duration { Duration::seconds(a0) }
const fn _61(a0: Duration) -> i64 { Duration::as_micros(a0) }
fn _62() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::hash::Hash + std::iter::Sum + std::ops::Add<Output = Duration> + std::ops::Div<i64, Output = Duration> + std::ops::Neg<Output = Duration> + std::ops::Rem<Output = Duration> + std::ops::Sub<Output = Duration>>() {} is::<Duration>() }
fn _63() { fn is<It: std::ops::Mul<Duration, Output = Duration>>() {} is::<i64>() }
fn _64() { fn is<It: std::ops::Add<Duration, Output = Moment> + std::ops::AddAssign<Duration> + std::ops::Sub<Duration, Output = Moment>>() {} is::<Moment>() }
fn _65() { fn is<It: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::hash::Hash + std::ops::Add<Duration, Output = Moment> + std::ops::AddAssign<Duration> + std::ops::Sub<Duration, Output = Moment> + std::ops::Sub<Output = Duration>>() {} is::<Moment>() }
fn _66<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Moment>() }
