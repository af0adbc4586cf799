//! Takes a link out of the addresses that link scanners and redirects put around it.
//!
//! A wrapper is recognized by its form, because the same products run under many host names. A wrapper that keeps the
//! link on its own server, as a link shortener does, can't be undone.

use base64ct::{Base64UrlUnpadded, Encoding};

use super::escapes::{decode_hex, decode_quoted_printable};

/// The most wrappers around one link. Each mail system that forwards a mail can add one.
const DEPTH_MAX: usize = 8;
/// The digits with which Proofpoint counts hidden bytes. `A` stands for two bytes.
const RUN_LENGTHS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Returns the innermost link. A link without a wrapper stays as it is.
pub(super) fn unwrap(mut link: String) -> String {
    for _ in 0..DEPTH_MAX {
        // Wrappers escape `#`. Once it is visible, any further address belongs to a parameter or a note.
        if link.contains('#') {
            break;
        }
        match target(&in_one_line(&link)) {
            Some(inner) => link = inner,
            None => break,
        }
    }
    link
}

/// Joins the lines over which a mail program has spread a wrapper, and removes their quotation marks.
fn in_one_line(wrapper: &str) -> String {
    let mut line = if wrapper.contains("=3D") { decode_quoted_printable(wrapper) } else { wrapper.to_owned() };
    line.retain(|letter| !letter.is_whitespace() && letter != '>');
    line
}

/// Removes one wrapper.
fn target(wrapper: &str) -> Option<String> {
    if let Some((host, rest)) = wrapper.split_once("/v3/__")
        && !host.contains('?')
    {
        return proofpoint_v3(rest);
    }

    // Safe Links has `?url=https%3A…`, and Google has `?q=https://…`. The name of the parameter doesn't matter.
    let (path, query) = wrapper.split_once('?')?;
    let mut parameters = query.split('&').filter_map(|parameter| parameter.split_once('='));
    let (_, value) = parameters.find(|(_, value)| value.starts_with("http"))?;

    // Proofpoint's version 2 writes `https://` as `https-3A__`.
    if path.ends_with("/v2/url") {
        return Some(decode_hex(&value.replace('_', "/"), b'-'));
    }
    Some(decode_hex(value, b'%'))
}

/// Decodes `https://example.org/*lab__;Iw!!…`. The bytes that the stars hide follow the link, in base64.
fn proofpoint_v3(text: &str) -> Option<String> {
    let (masked, trailer) = text.split_once("__;")?;
    let hidden = Base64UrlUnpadded::decode_vec(trailer.split(['!', '=']).next()?).ok()?;

    let mut hidden = hidden.into_iter();
    let mut link = Vec::new();
    let mut rest = masked.as_bytes();
    loop {
        rest = match rest {
            [b'*', b'*', digit, after @ ..] => {
                let length = RUN_LENGTHS.iter().position(|known| known == digit)? + 2;
                link.extend(hidden.by_ref().take(length));
                after
            }
            [b'*', after @ ..] => {
                link.push(hidden.next()?);
                after
            }
            [byte, after @ ..] => {
                link.push(*byte);
                after
            }
            [] => return String::from_utf8(link).ok(),
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The first three are Proofpoint's samples, with shortened signatures. The others are test data of Calvin Ardi's
    /// proofpoint-url-decoder (CC0).
    #[test]
    fn published_examples_of_proofpoint_are_decoded() {
        let cases = [
            ("v1/url?u=http://www.bouncycastle.org/&k=oIvRg1%2B", "http://www.bouncycastle.org/"),
            (
                "v2/url?u=https-3A__media.mnn.com_assets_images_2016_06_jupiter-2Dnasa.jpg.638x0-5Fq80-5Fcrop-2Dsmart.jpg\
                 &d=DwMBaQ&e=",
                "https://media.mnn.com/assets/images/2016/06/jupiter-nasa.jpg.638x0_q80_crop-smart.jpg",
            ),
            (
                "v3/__https://google.com:443/search?q=a*test&gs=ps__;Kw!-612Flbf!Ue6tQudN$",
                "https://google.com:443/search?q=a+test&gs=ps",
            ),
            ("v3/__http://www.example.com__;!!foo!bar$", "http://www.example.com"),
            ("v3/__http://www.example.com/**Aa*.html__;w60j!!foo!bar$", "http://www.example.com/ía#.html"),
            ("v3/__http://www.example.com/**E.html__;5L2g5aW9!!foo!bar$", "http://www.example.com/你好.html"),
        ];
        for (wrapped, link) in cases {
            assert_eq!(unwrap(format!("https://urldefense.com/{wrapped}")), link);
        }
    }

    #[test]
    fn an_address_in_a_parameter_is_no_wrapper() {
        for link in ["https://example.org/?from=https://example.com#lab", "#seed=1&note=a?u=https://example.com b"] {
            assert_eq!(unwrap(link.to_owned()), link);
        }
    }
}
