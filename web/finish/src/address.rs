//! The public address of the page, which links, QR codes, previews and the npm package use.
//!
//! It is `homepage` in the workspace's Cargo.toml. The variable `RAFTARIUM_ADDRESS` overrides it, so that a fork can publish
//! its own site without changing a file. Without either, there is no public address.

use std::path::Path;
use std::{env, io};

use html_escape::encode_double_quoted_attribute as escape_html;

use crate::files::replace_in;

/// Returns the public address with a final slash, or an empty text if there is none.
pub(crate) fn public_address() -> io::Result<String> {
    match env::var_os("RAFTARIUM_ADDRESS") {
        Some(value) => parse(&value.to_string_lossy(), "RAFTARIUM_ADDRESS"),
        None => parse(env!("CARGO_PKG_HOMEPAGE"), "`homepage` in Cargo.toml"),
    }
}

fn parse(value: &str, setting: &str) -> io::Result<String> {
    let address = value.trim();
    if address.is_empty() {
        return Ok(String::new());
    }

    let host_and_path = address.strip_prefix("https://").or_else(|| address.strip_prefix("http://"));
    let has_host = host_and_path.is_some_and(|rest| !rest.is_empty() && !rest.starts_with('/'));
    if !has_host || address.contains(|c: char| c.is_whitespace() || "?#\"<>".contains(c)) {
        return Err(io::Error::other(format!(
            "{setting} is {value:?}, which is not the address of a site. Write it like https://example.org/raft/, \
             without spaces, quotes, `?` or `#`"
        )));
    }

    let folder = address.strip_suffix("/index.html").unwrap_or(address);
    Ok(format!("{}/", folder.trim_end_matches('/')))
}

/// Returns the module from which the npm package reads the public address.
pub(crate) fn address_module(address: &str) -> io::Result<String> {
    Ok(format!("/** @type {{string}} */\nexport const address = {};\n", serde_json::to_string(address)?))
}

/// Writes the public address into the page in `folder` and into "Build", which read it when they make a link.
pub(crate) fn add_to_pages(folder: &Path, address: &str) -> io::Result<()> {
    if address.is_empty() {
        return Ok(());
    }

    let end_of_head = format!("<meta name=\"public-address\" content=\"{}\">\n</head>", escape_html(address));
    for page in ["index.html", "build/index.html"] {
        replace_in(&folder.join(page), "</head>", &end_of_head)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_ends_with_one_slash() {
        for ending in ["", "/", "//", "/index.html", "/\n"] {
            let address = parse(&format!("https://example.org/raft{ending}"), "it").unwrap();
            assert_eq!(address, "https://example.org/raft/");
        }
        assert_eq!(parse("", "it").unwrap(), "");
    }

    #[test]
    fn a_value_that_would_break_links_is_refused_with_its_setting() {
        for value in ["example.org", "/raft/", "https://", "https:///a", "https://a.org/#lab", "https://a.org/a b"] {
            let error = parse(value, "SETTING").unwrap_err().to_string();
            assert!(error.contains(value) && error.contains("SETTING"), "{error}");
        }
    }
}
