//! Encrypted connections, for services whose clients also have keys.
//!
//! A client opens a [`Connection`] to the address of a server, and sends frames. The server passes the connection to the function
//! in [`Options::clients`](crate::Options::clients). A service can as well listen at another address, with any protocol.

pub use crate::address::{Addresses, addresses};
pub use crate::admin::setup::create_files;
pub use crate::net::connection::{ANSWER_MAX, COMMAND_MAX, Connection, Hello, encode};
pub use crate::net::keys::{CLIENT, Created, Identity};
pub use crate::net::listener::Client;
pub use crate::serve::Serve;
