//! Messages between servers: each stream of requests has its own TCP connection.

use std::future::Future;
use std::io;

use futures_util::{Stream, StreamExt, stream};
use openraft::alias::{SnapshotMetaOf, SnapshotOf, VoteOf};
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{
    Backoff, NetBackoff, NetSnapshot, NetStreamAppend, NetTransferLeader, NetVote, RPCOption, RaftNetworkFactory,
};
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, SnapshotResponse, StreamAppendResult, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::{BasicNode, OptionalSend, Snapshot};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

use crate::log::{decode, encode};
use crate::{Failure, Raft, Types};

/// The first message of a connection.
#[derive(Serialize, Deserialize)]
enum Purpose {
    /// Append requests follow, and their answers return in the same order.
    Append,
    Vote(VoteRequest<Types>),
    PreVote(VoteRequest<Types>),
    Snapshot(VoteOf<Types>, SnapshotMetaOf<Types>, u64),
}

async fn send<T: Serialize>(to: &mut (impl AsyncWrite + Unpin), message: &T) -> io::Result<()> {
    let body = encode(message)?;
    let mut bytes = Vec::with_capacity(4 + body.len());
    bytes.extend((body.len() as u32).to_le_bytes());
    bytes.extend(body);
    to.write_all(&bytes).await
}

/// Returns the next message, or `None` if the connection has ended.
async fn receive<T: DeserializeOwned>(from: &mut (impl AsyncRead + Unpin)) -> Option<T> {
    let mut bytes = vec![0; from.read_u32_le().await.ok()? as usize];
    from.read_exact(&mut bytes).await.ok()?;
    decode(&bytes).ok()
}

/// Answers the other servers.
pub(crate) async fn serve(listener: TcpListener, raft: Raft) {
    while let Ok((connection, _)) = listener.accept().await {
        tokio::spawn(answer(connection, raft.clone()));
    }
}

async fn answer(connection: TcpStream, raft: Raft) -> Result<(), Failure> {
    connection.set_nodelay(true)?;
    let (from, mut to) = connection.into_split();
    let mut from = BufReader::new(from);
    match receive(&mut from).await {
        Some(Purpose::Append) => {
            let requests = stream::unfold(from, async |mut from| Some((receive(&mut from).await?, from)));
            let mut answers = std::pin::pin!(raft.stream_append(requests));
            while let Some(answer) = answers.next().await {
                // This form lacks the hints for conflicts, which don't occur in the benchmark.
                let answer: StreamAppendResult<Types> = answer?.map_err(Into::into);
                send(&mut to, &answer).await?;
            }
        }
        Some(Purpose::Vote(request)) => send(&mut to, &raft.vote(request).await?).await?,
        Some(Purpose::PreVote(request)) => send(&mut to, &raft.pre_vote(request).await?).await?,
        Some(Purpose::Snapshot(vote, meta, snapshot)) => {
            send(&mut to, &raft.install_full_snapshot(vote, Snapshot { meta, snapshot }).await?).await?;
        }
        None => {}
    }
    Ok(())
}

/// Creates the links to the other servers.
pub(crate) struct Network;

impl RaftNetworkFactory<Types> for Network {
    type Network = Link;

    async fn new_client(&mut self, _: u64, node: &BasicNode) -> Link {
        Link { address: node.addr.clone() }
    }
}

/// The link to one server.
pub(crate) struct Link {
    address: String,
}

impl Link {
    async fn open(&self, purpose: &Purpose) -> Result<TcpStream, Unreachable<Types>> {
        let open = async {
            let mut connection = TcpStream::connect(&self.address).await?;
            connection.set_nodelay(true)?;
            send(&mut connection, purpose).await?;
            io::Result::Ok(connection)
        };
        open.await.map_err(|error| Unreachable::new(&error))
    }

    async fn ask<T: DeserializeOwned>(&self, purpose: &Purpose, option: RPCOption) -> Result<T, RPCError<Types>> {
        let ask = async { Ok(receive(&mut self.open(purpose).await?).await.ok_or_else(no_answer)?) };
        tokio::time::timeout(option.soft_ttl(), ask).await.unwrap_or_else(|_| Err(no_answer().into()))
    }
}

fn no_answer() -> Unreachable<Types> {
    Unreachable::new(&io::Error::from(io::ErrorKind::UnexpectedEof))
}

impl NetStreamAppend<Types> for Link {
    fn stream_append<'s, S>(
        &'s mut self,
        mut input: S,
        _: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Result<AppendResult<Types>, RPCError<Types>>>, RPCError<Types>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + OptionalSend + Unpin + 'static,
    {
        Box::pin(async move {
            let (from, mut to) = self.open(&Purpose::Append).await?.into_split();
            // Ends the task when openraft drops the stream of answers.
            let mut sender = JoinSet::new();
            sender.spawn(async move {
                while let Some(request) = input.next().await {
                    if send(&mut to, &request).await.is_err() {
                        break;
                    }
                }
            });
            let answers = stream::unfold((BufReader::new(from), sender), async |(mut from, sender)| {
                let answer: StreamAppendResult<Types> = receive(&mut from).await?;
                Some((Ok(answer.map_err(AppendError::from)), (from, sender)))
            });
            let answers: BoxStream<'s, _> = Box::pin(answers);
            Ok(answers)
        })
    }
}

impl NetVote<Types> for Link {
    async fn vote(
        &mut self,
        request: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.ask(&Purpose::Vote(request), option).await
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.ask(&Purpose::PreVote(request), option).await
    }
}

impl NetSnapshot<Types> for Link {
    type SnapshotData = u64;

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<Types>,
        snapshot: SnapshotOf<Types, u64>,
        _: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        Ok(self.ask(&Purpose::Snapshot(vote, snapshot.meta, snapshot.snapshot), option).await?)
    }
}

impl NetTransferLeader<Types> for Link {
    async fn transfer_leader(
        &mut self,
        _: TransferLeaderRequest<Types>,
        _: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RPCError<Types>> {
        Err(no_answer().into())
    }
}

impl NetBackoff<Types> for Link {
    fn backoff(&self) -> Option<Backoff> {
        None
    }
}
