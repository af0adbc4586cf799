//! The locks over HTTP, with the routes for a load balancer and for Prometheus.

use std::collections::BTreeMap;
use std::net::TcpListener;
use std::time::Duration;

use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use raftarium::{Error, Raft};
use serde::Deserialize;
use tokio::time::Instant;

use crate::{Answer, Command, Lock, Locks};

type Server = State<Raft<Locks>>;

/// The cluster has given no answer. The client can ask again, at any server.
struct Unavailable(Error);

impl From<Error> for Unavailable {
    fn from(error: Error) -> Self {
        Self(error)
    }
}

impl IntoResponse for Unavailable {
    fn into_response(self) -> Response {
        (StatusCode::SERVICE_UNAVAILABLE, format!("{}\n", self.0)).into_response()
    }
}

impl IntoResponse for Answer {
    fn into_response(self) -> Response {
        let is_refused = matches!(self, Self::Taken { .. } | Self::NotYours);
        (if is_refused { StatusCode::CONFLICT } else { StatusCode::OK }, Json(self)).into_response()
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Acquire {
    owner: String,
    ttl_ms: u64,
    #[serde(default)]
    wait_ms: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Renew {
    token: u64,
    ttl_ms: u64,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Release {
    token: u64,
}

/// Tries again whenever the lock is released or expires, until `wait_ms` is over.
async fn acquire(raft: Server, Path(name): Path<String>, Query(asked): Query<Acquire>) -> Result<Answer, Unavailable> {
    let Acquire { owner, ttl_ms, wait_ms } = asked;
    let (end, delay) = (Instant::now() + Duration::from_millis(wait_ms.into()), raft.delay_stop());
    loop {
        let answer = raft.apply(Command::Acquire { name: name.clone(), owner: owner.clone(), ttl_ms }).await?;
        let left = end.saturating_duration_since(Instant::now());
        let (Answer::Taken { until_ms, .. }, false) = (&answer, left.is_zero()) else { return Ok(answer) };
        let (until_ms, name) = (*until_ms, name.clone());
        let lasts = Duration::from_millis(raft.read(move |_, at| until_ms.saturating_sub(at.time_ms)).await?);
        // A renewal can also shorten the lock.
        let has_changed =
            move |locks: &Locks, _| locks.0.get(&name).is_none_or(|lock| lock.until_ms < until_ms).then_some(());
        tokio::select! {
            changed = raft.wait_until(left.min(lasts), has_changed) => changed.map(drop)?,
            _ = delay.asked() => return Ok(answer),
        }
    }
}

async fn renew(raft: Server, Path(name): Path<String>, Query(asked): Query<Renew>) -> Result<Answer, Unavailable> {
    Ok(raft.apply(Command::Renew { name, token: asked.token, ttl_ms: asked.ttl_ms }).await?)
}

async fn release(raft: Server, Path(name): Path<String>, Query(asked): Query<Release>) -> Result<Answer, Unavailable> {
    Ok(raft.apply(Command::Release { name, token: asked.token }).await?)
}

async fn list(raft: Server) -> Result<Json<BTreeMap<String, Lock>>, Unavailable> {
    Ok(Json(raft.read(Locks::held).await?))
}

/// Serves on a new thread. A stop of the server waits for the open requests.
pub(crate) fn start(raft: Raft<Locks>, address: &str) -> raftarium::Result<()> {
    let listener = TcpListener::bind(address).map_err(|error| format!("--http {address}: {error}"))?;
    listener.set_nonblocking(true)?;
    let (runtime, delay) = (tokio::runtime::Builder::new_current_thread().enable_all().build()?, raft.delay_stop());
    let listener = runtime.block_on(async { tokio::net::TcpListener::from_std(listener) })?;
    let routes = Router::new()
        .route("/locks", get(list))
        .route("/locks/{name}", post(acquire).put(renew).delete(release))
        .route("/ready", get(async |raft: Server| raft.ready().await.map_err(Unavailable)))
        .route("/alive", get(async |raft: Server| raft.alive().await.map_err(Unavailable)))
        .route("/metrics", get(async |raft: Server| raft.metrics().await.map_err(Unavailable)))
        .with_state(raft);
    std::thread::spawn(move || {
        let stop = delay.asked();
        let serving = axum::serve(listener, routes).with_graceful_shutdown(async { _ = stop.await });
        runtime.block_on(serving.into_future())
    });
    Ok(())
}
