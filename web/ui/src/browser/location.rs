//! The address bar, and the address under which other people reach the page.

use std::cell::Cell;
use std::net::IpAddr;

use web_sys::Url;

use crate::browser::{IN_BROWSER, document, window};

thread_local! {
    /// The text with which the page has started, until the page listens for changes.
    static FIRST: Cell<Option<String>> = const { Cell::new(None) };
}

/// Returns the text of the address bar, and remembers it for [`has_changed_since_start`].
pub(crate) fn text_at_start() -> String {
    FIRST.set(Some(text()));
    text()
}

/// Whether the address has changed while the page was drawn for the first time.
pub(crate) fn has_changed_since_start() -> bool {
    FIRST.take().is_some_and(|first| first != text())
}

/// Returns the text of the address bar from `#` on.
pub(crate) fn text() -> String {
    if IN_BROWSER { window().location().hash().unwrap_or_default() } else { String::new() }
}

/// Returns the number that the page has given to the current entry in the history. It survives a reload.
pub(crate) fn entry() -> Option<u32> {
    window().history().ok()?.state().ok()?.as_f64().map(|number| number as u32)
}

/// Writes a number and `link` to the current entry in the history.
pub(crate) fn write(number: u32, link: &str) {
    if text() == link && entry() == Some(number) {
        return;
    }
    if let Ok(history) = window().history() {
        let _ = history.replace_state_with_url(&number.into(), "", Some(&(page() + link)));
    }
}

/// Adds an entry with a number and `link` to the history. The browser's Back button then returns to the old one.
pub(crate) fn push(number: u32, link: &str) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&number.into(), "", Some(&(page() + link)));
    }
}

/// Leaves the page for `address`, as a link does.
pub(crate) fn follow(address: &str) {
    _ = window().location().assign(address);
}

/// Leaves the page for `address`, without a new entry in the history. Returns whether the browser allows it.
pub(crate) fn replace(address: &str) -> bool {
    window().location().replace(address).is_ok()
}

/// Returns the whole address that other people need for a relative one, such as `#lesson=2` or `?view=embed#lab`.
///
/// It begins with the site's public address if the build has set one, and otherwise with this window's address. It never
/// has this window's view or tracking parameters. `web/build/share.js` follows the same rule.
pub(crate) fn for_others(relative: &str) -> String {
    let base = public_address().unwrap_or_else(page);
    let base = base.split('?').next().unwrap_or_default();
    Url::new_with_base(relative, base).map_or_else(|_| format!("{base}{relative}"), |url| url.href())
}

fn public_address() -> Option<String> {
    document().query_selector("meta[name=public-address]").ok()??.get_attribute("content")
}

/// Whether an address works only on this computer.
pub(crate) fn is_local(address: &str) -> bool {
    Url::new(address).is_ok_and(|url| url.protocol() == "file:" || is_loopback(&url.hostname()))
}

fn is_loopback(host: &str) -> bool {
    match host.trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    }
}

/// Returns the address of the page, without the part from `#` on.
pub(crate) fn page() -> String {
    let href = window().location().href().unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_names_of_this_computer_are_loopback() {
        for host in ["localhost", "raft.localhost", "127.0.0.1", "127.1.2.3", "0.0.0.0", "[::1]", "[::]"] {
            assert!(is_loopback(host), "{host}");
        }
        for host in ["example.org", "localhost.example.org", "127.example.org", "192.168.1.2"] {
            assert!(!is_loopback(host), "{host}");
        }
    }
}
