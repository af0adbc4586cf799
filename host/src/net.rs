//! The connections of a server: keys, encryption, and the threads that send and receive.

pub(crate) mod connection;
pub(crate) mod keys;
pub(crate) mod link;
pub(crate) mod links;
pub(crate) mod listener;
pub(crate) mod release;
pub(crate) mod request;
pub(crate) mod sealed;
#[cfg(feature = "rustls")]
pub(crate) mod tls;
