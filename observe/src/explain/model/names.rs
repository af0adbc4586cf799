//! Tells the kinds of names and addresses apart.

/// The name of the only server with a log, if no line gives it a name. That of its file may be `stdin`, for example.
pub(crate) const THIS_SERVER: &str = "this server";

/// Whether this address stands for all addresses of a host. Nobody else can use it.
pub(crate) fn is_any(address: &str) -> bool {
    address.starts_with("0.0.0.0") || address.starts_with("[::]")
}

/// Whether only the host itself can use this address.
pub(crate) fn is_local(address: &str) -> bool {
    is_any(address) || ["127.", "localhost", "[::1]"].iter().any(|start| address.starts_with(start))
}

/// Whether this is a random id, which says nothing to people.
pub(crate) fn is_id(name: &str) -> bool {
    name.len() >= 12 && name.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}
