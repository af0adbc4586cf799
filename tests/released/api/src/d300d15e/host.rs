//! Uses the new public items of `raftarium`. Written by `write.mjs`.

use raftarium::*;

use crate::typed;

fn _0(a: wire::Addresses) -> std::collections::BTreeMap<raftarium_core::NodeId, Address> { a }
fn _1(a0: &str) -> std::result::Result<wire::Addresses, String> { wire::addresses(a0) }
const _: std::time::Duration = wire::ANSWER_MAX;
const _: usize = wire::COMMAND_MAX;
fn _4(a0: impl std::net::ToSocketAddrs, a1: raftarium_core::NodeId, a2: &wire::Identity, a3: wire::Hello) -> std::io::Result<wire::Connection> { wire::Connection::open(a0, a1, a2, a3) }
fn _5(a0: &wire::Connection, a1: &[u8]) -> std::io::Result<()> { wire::Connection::send(a0, a1) }
fn _6<T: serde::de::DeserializeOwned>(a0: &wire::Connection) -> std::io::Result<T> { wire::Connection::receive(a0) }
fn _7() { fn is<It: Send + Sync + std::fmt::Debug>() {} is::<wire::Connection>() }
fn _8(it: wire::Hello) -> wire::Hello { match it { wire::Hello::Peer => wire::Hello::Peer, wire::Hello::Client => wire::Hello::Client, wire::Hello::Server => wire::Hello::Server, wire::Hello::Operator => wire::Hello::Operator, } }
fn _9() { fn is<It: Clone + Copy + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<wire::Hello>() }
fn _10<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<wire::Hello>() }
fn _11<T: serde::Serialize>(a0: &T) -> std::io::Result<Vec<u8>> { wire::encode(a0) }
const _: raftarium_core::NodeId = wire::CLIENT;
fn _13(it: wire::Created) -> wire::Created { match it { wire::Created::Nothing => wire::Created::Nothing, wire::Created::Missing => wire::Created::Missing, wire::Created::Again(f0) => wire::Created::Again(typed::<std::path::PathBuf>(f0)), } }
fn _14() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<wire::Created>() }
fn _15(a0: &std::path::Path, a1: raftarium_core::ClusterId, a2: raftarium_core::NodeId) -> wire::Identity { wire::Identity::new(a0, a1, a2) }
const fn _16(a0: &wire::Identity) -> raftarium_core::NodeId { wire::Identity::id(a0) }
fn _17(a0: &wire::Identity) -> std::io::Result<wire::Created> { wire::Identity::create(a0) }
fn _18(a0: &wire::Identity) -> String { wire::Identity::copies(a0) }
fn _19(a0: &wire::Identity) -> std::io::Result<()> { wire::Identity::rotate(a0) }
fn _20() { fn is<It: Clone + Send + Sync + std::fmt::Debug>() {} is::<wire::Identity>() }
fn _21<T: serde::de::DeserializeOwned>(a0: &wire::Client<'_>) -> std::io::Result<T> { <wire::Client<'_>>::receive(a0) }
fn _22<T: serde::Serialize>(a0: &wire::Client<'_>, a1: &T) -> std::io::Result<()> { <wire::Client<'_>>::send(a0, a1) }
fn _23<'a>() { fn is<It: Send + Sync + std::fmt::Debug>() {} is::<wire::Client<'a>>() }
fn _24<M: StateMachine>(a: wire::Serve<M>) -> std::sync::Arc<dyn Fn(&Raft<M>, &wire::Client<'_>) + Send + Sync> { a }
fn _25(a0: impl AsRef<std::path::Path>, a1: u64, a2: &[u64]) -> Result<()> { wire::create_files(a0, a1, a2) }
fn _26(it: Address) -> Address { match it { Address::V4(f0) => Address::V4(typed::<std::net::SocketAddrV4>(f0)), Address::V6(f0) => Address::V6(typed::<std::net::SocketAddrV6>(f0)), Address::Name(f0) => Address::Name(typed::<std::sync::Arc<str>>(f0)), } }
fn _27() { fn is<It: Clone + Eq + From<std::net::SocketAddr> + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::net::ToSocketAddrs<Iter = std::vec::IntoIter<std::net::SocketAddr>> + std::str::FromStr<Err = String>>() {} is::<Address>() }
fn _28<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Address>() }
fn _29() { fn is<It: From<Address>>() {} is::<Peer>() }
fn _30<T>(a0: Call<T>) -> std::result::Result<T, Error> { <Call<T>>::wait(a0) }
fn _31<T>() where T: Send { fn is<It: Send>() {} is::<Call<T>>() }
fn _32<T: std::fmt::Debug>() { fn is<It: std::fmt::Debug>() {} is::<Call<T>>() }
fn _33<T>() { fn is<T, It: std::future::Future<Output = std::result::Result<T, Error>>>() {} is::<T, Call<T>>() }
fn _34<M: StateMachine>() -> Result<Option<Raft<M>>> { start() }
fn _35<M: StateMachine>(a0: Options<M>) -> Result<Option<Raft<M>>> { start_with(a0) }
fn _36(it: Error) -> Error { match it { Error::Refused(f0) => Error::Refused(typed::<std::sync::Arc<str>>(f0)), Error::Session(f0) => Error::Session(typed::<raftarium_core::sessions::SessionError>(f0)), Error::Unknown(f0) => Error::Unknown(typed::<std::sync::Arc<str>>(f0)), Error::Stopped(f0) => Error::Stopped(typed::<std::sync::Arc<str>>(f0)), other => other, } }
fn _37() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::error::Error + std::fmt::Debug + std::fmt::Display>() {} is::<Error>() }
fn _38<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Error>() }
fn _39<T, E>(a: Result<T, E>) -> std::result::Result<T, E> { a }
fn _40<T>(a: Result<T>) -> std::result::Result<T, Box<dyn std::error::Error + Send + Sync>> { a }
fn _41(it: At) { let At { index, time_ms, .. } = it; (typed::<u64>(index), typed::<u64>(time_ms),); }
const fn _42(a0: u64, a1: u64) -> At { At::new(a0, a1) }
fn _43() { fn is<It: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug>() {} is::<At>() }
fn _44<It: StateMachine>(a0: &mut It, a1: It::Command, a2: At) -> It::Answer { It::apply(a0, a1, a2) }
fn _45<It: StateMachine>(a0: &It) -> Option<It> { It::copy(a0) }
fn _46<It: StateMachine>() -> raftarium_core::sessions::SessionLimits { It::session_limits() }
fn _47<It: StateMachine>(a0: &It::Command, a1: &mut raftarium_core::sessions::SessionLimits) -> () { It::limit_sessions(a0, a1) }
const _: () = { #[derive(serde::Serialize, serde::Deserialize)] struct OwnCommand; #[derive(Clone, serde::Serialize, serde::Deserialize)] struct OwnAnswer; #[derive(Default, serde::Serialize, serde::Deserialize)] struct Own; impl StateMachine for Own { type Command = OwnCommand; type Answer = OwnAnswer; fn apply(self: &mut Own, command: Self::Command, at: At) -> Self::Answer { loop {} } } };
fn _49<M: StateMachine>(a0: Options<M>, a1: u64) -> Options<M> { <Options<M>>::snapshot_after(a0, a1) }
fn _50<M: StateMachine>(a0: Options<M>, a1: std::time::Duration) -> Options<M> { <Options<M>>::election_timeout(a0, a1) }
fn _51<M: StateMachine>(a0: Options<M>, a1: std::time::Duration) -> Options<M> { <Options<M>>::call_timeout(a0, a1) }
fn _52<M: StateMachine>(a0: Options<M>, a1: Address) -> Options<M> { <Options<M>>::listen(a0, a1) }
fn _53<M: StateMachine>(a0: Options<M>, a1: wire::Identity, a2: raftarium_core::ClusterId) -> Options<M> { <Options<M>>::identity(a0, a1, a2) }
fn _54<M: StateMachine>(a0: Options<M>, a1: wire::Addresses) -> Options<M> { <Options<M>>::addresses(a0, a1) }
fn _55<M: StateMachine>(a0: Options<M>, a1: wire::Serve<M>) -> Options<M> { <Options<M>>::clients(a0, a1) }
fn _56<M: StateMachine>(a0: Options<M>, a1: impl AsRef<std::path::Path>) -> Options<M> { <Options<M>>::record(a0, a1) }
fn _57<M: StateMachine>(a0: Options<M>, a1: impl AsRef<std::path::Path>) -> Options<M> { <Options<M>>::record_hidden(a0, a1) }
fn _58<M: StateMachine>(a0: Options<M>, a1: impl AsRef<std::path::Path>) -> Result<Raft<M>> { <Options<M>>::open(a0, a1) }
fn _59<M: StateMachine>() { fn is<It: Default + Send + Sync + std::fmt::Debug>() {} is::<Options<M>>() }
fn _60(it: Peer) -> Peer { let Peer { address, key, info } = it; Peer { address: typed::<Address>(address), key: typed::<Option<raftarium_secure::PublicKey>>(key), info: typed::<String>(info) } }
fn _61() { fn is<It: Clone + Eq + From<Address> + PartialEq + Send + Sync + TryFrom<String, Error = String> + serde::Serialize + std::fmt::Debug + std::fmt::Display + std::str::FromStr<Err = String>>() {} is::<Peer>() }
fn _62<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Peer>() }
fn _63() { fn is<It: From<Peer>>() {} is::<String>() }
fn _64(it: Changed) { let Changed { voters, agreement, .. } = it; (typed::<Vec<u64>>(voters), typed::<raftarium_ops::Agreement>(agreement),); }
fn _65() { fn is<It: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug>() {} is::<Changed>() }
fn _66<M: StateMachine>(a0: impl AsRef<std::path::Path>) -> Result<Raft<M>> { <Raft<M>>::open(a0) }
fn _67<M: StateMachine>() -> Options<M> { <Raft<M>>::options() }
fn _68<M: StateMachine>(a0: &Raft<M>) -> u64 { <Raft<M>>::id(a0) }
fn _69<M: StateMachine>(a0: &Raft<M>) -> &Peer { <Raft<M>>::me(a0) }
fn _70<M: StateMachine>(a0: &Raft<M>, a1: M::Command) -> Call<M::Answer> { <Raft<M>>::apply(a0, a1) }
fn _71<M: StateMachine>(a0: &Raft<M>) -> Call<u64> { <Raft<M>>::open_session(a0) }
fn _72<M: StateMachine>(a0: &Raft<M>, a1: u64) -> Call<()> { <Raft<M>>::keep_session(a0, a1) }
fn _73<M: StateMachine>(a0: &Raft<M>, a1: u64) -> Call<()> { <Raft<M>>::close_session(a0, a1) }
fn _74<M: StateMachine>(a0: &Raft<M>, a1: u64, a2: u64, a3: M::Command) -> Call<M::Answer> { <Raft<M>>::apply_once(a0, a1, a2, a3) }
fn _75<M: StateMachine, T: Send + 'static>(a0: &Raft<M>, a1: impl FnOnce(&M, At) -> T + Send + 'static) -> Call<T> { <Raft<M>>::read(a0, a1) }
fn _76<M: StateMachine, T: Send + 'static>(a0: &Raft<M>, a1: impl FnOnce(&M, At) -> T + Send + 'static) -> Call<T> { <Raft<M>>::read_here(a0, a1) }
fn _77<M: StateMachine>(a0: &Raft<M>) -> Call<Status> { <Raft<M>>::status(a0) }
fn _78<M: StateMachine>(a0: &Raft<M>) -> Call<String> { <Raft<M>>::servers(a0) }
fn _79<M: StateMachine>(a0: &Raft<M>, a1: Option<u64>, a2: Option<(u64, Peer)>) -> Call<Vec<u64>> { <Raft<M>>::change_members(a0, a1, a2) }
fn _80<M: StateMachine>(a0: &Raft<M>, a1: u64, a2: Peer) -> Call<Changed> { <Raft<M>>::add(a0, a1, a2) }
fn _81<M: StateMachine>(a0: &Raft<M>, a1: u64) -> Call<Changed> { <Raft<M>>::remove(a0, a1) }
fn _82<M: StateMachine>(a0: &Raft<M>, a1: u64, a2: u64, a3: Peer) -> Call<Changed> { <Raft<M>>::replace(a0, a1, a2, a3) }
fn _83<M: StateMachine>(a0: &Raft<M>) -> Call<Changed> { <Raft<M>>::compare(a0) }
fn _84<M: StateMachine>(a0: &Raft<M>) -> Call<Vec<u8>> { <Raft<M>>::backup(a0) }
fn _85<M: StateMachine>(a0: &Raft<M>, a1: u32) -> Call<()> { <Raft<M>>::prioritize(a0, a1) }
fn _86<M: StateMachine>(a0: &Raft<M>) -> Call<()> { <Raft<M>>::stop(a0) }
fn _87<M: StateMachine>(a0: &Raft<M>) -> std::result::Result<(), Error> { <Raft<M>>::ended(a0) }
fn _88<M: StateMachine>() { fn is<It: Clone + Send + Sync>() {} is::<Raft<M>>() }
fn _89<M: std::fmt::Debug + StateMachine>() { fn is<It: std::fmt::Debug>() {} is::<Raft<M>>() }
use raftarium::Role as _;
use raftarium::SessionError as _;
use raftarium::SessionLimits as _;
use raftarium::Agreement as _;
use raftarium::PublicKey as _;
fn _95(a0: impl AsRef<std::path::Path>, a1: &str) -> Result<()> { create(a0, a1) }
fn _96(a0: impl AsRef<std::path::Path>, a1: &str) -> Result<()> { join(a0, a1) }
fn _97(a0: impl AsRef<std::path::Path>, a1: u64, a2: Address, a3: &str) -> Result<String> { key(a0, a1, a2, a3) }
fn _98<M: StateMachine>(a0: impl AsRef<std::path::Path>) -> Result<String> { recover::<M>(a0) }
fn _99<M: StateMachine>(a0: impl AsRef<std::path::Path>, a1: &str, a2: &[u8]) -> Result<()> { restore::<M>(a0, a1, a2) }
fn _100(it: Member) { let Member { id, address, info, is_voter, behind, silent_ms, .. } = it; (typed::<u64>(id), typed::<String>(address), typed::<String>(info), typed::<bool>(is_voter), typed::<Option<u64>>(behind), typed::<Option<u64>>(silent_ms),); }
fn _101() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug>() {} is::<Member>() }
fn _102<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Member>() }
fn _103(it: Status) { let Status { id, cluster, role, is_removed, leader, term, last, durable, committed, applied, snapshot, time_ms, waiting, members, .. } = it; (typed::<u64>(id), typed::<u64>(cluster), typed::<raftarium_core::Role>(role), typed::<bool>(is_removed), typed::<Option<u64>>(leader), typed::<u64>(term), typed::<u64>(last), typed::<u64>(durable), typed::<u64>(committed), typed::<u64>(applied), typed::<u64>(snapshot), typed::<u64>(time_ms), typed::<usize>(waiting), typed::<Vec<Member>>(members),); }
fn _104(a0: &Status) -> String { Status::prometheus(a0) }
fn _105() { fn is<It: Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display>() {} is::<Status>() }
fn _106<'de>() { fn is<'de, It: serde::Deserialize<'de>>() {} is::<Status>() }
