//! Decodes the escapes of URLs, mails and HTML. An invalid escape stays as text, so nothing is lost.

/// Decodes the escapes that consist of `marker` and two hexadecimal digits: `%23` in a URL, `=23` in a mail, and `-23`
/// in a link of Proofpoint. Invalid UTF-8 becomes U+FFFD.
pub(crate) fn decode_hex(text: &str, marker: u8) -> String {
    let mut bytes = Vec::new();
    let mut rest = text.as_bytes();
    while let [first, after @ ..] = rest {
        if *first == marker
            && let Some(byte) = hex_byte(after)
        {
            bytes.push(byte);
            rest = &after[2..];
        } else {
            bytes.push(*first);
            rest = after;
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Reads the two hexadecimal digits at the start of `text`.
fn hex_byte(text: &[u8]) -> Option<u8> {
    let [high, low, ..] = *text else { return None };
    u8::try_from(char::from(high).to_digit(16)? * 16 + char::from(low).to_digit(16)?).ok()
}

/// Decodes quoted-printable (RFC 2045, §6.7), in which `=` at the end of a line joins it to the next line.
pub(crate) fn decode_quoted_printable(text: &str) -> String {
    decode_hex(&text.replace("=\r\n", "").replace("=\n", ""), b'=')
}

/// Decodes the HTML entities that can occur in a link, and removes the `<wbr>` that webmail puts into long words.
pub(super) fn decode_html(text: &str) -> String {
    let text = text.replace("<wbr>", "");
    let mut pieces = text.split('&');
    let mut decoded = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        if let Some((name, rest)) = piece.split_once(';')
            && let Some(letter) = entity(name)
        {
            decoded.push(letter);
            decoded.push_str(rest);
        } else {
            decoded.push('&');
            decoded.push_str(piece);
        }
    }
    decoded
}

/// Returns the character of an entity such as `equals`, `#61` or `#x3D`.
fn entity(name: &str) -> Option<char> {
    match name {
        "amp" => Some('&'),
        "num" => Some('#'),
        "equals" => Some('='),
        "period" => Some('.'),
        "lowbar" => Some('_'),
        _ => {
            let number = name.strip_prefix('#')?;
            let code = match number.strip_prefix(['x', 'X']) {
                Some(digits) => u32::from_str_radix(digits, 16),
                None => number.parse(),
            };
            char::from_u32(code.ok()?)
        }
    }
}
