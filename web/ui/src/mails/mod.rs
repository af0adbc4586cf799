//! Divides a text into mails, and decodes their bodies (RFC 2045 and 2046).
//!
//! A teacher pastes mails, pieces of mails and bare links into one field, while a MIME library expects exactly one
//! complete mail. This reader goes line by line instead, and keeps every line that it doesn't understand. It needs no
//! tables of character sets, because links are ASCII.

use base64ct::{Base64Unpadded, Encoding as _};

use crate::addresses::escapes::decode_quoted_printable;

/// One mail, or the text between two mails.
#[derive(Default)]
pub(crate) struct Section {
    /// The number of lines before this section.
    pub(crate) offset: usize,
    /// The address in `From:`. `None` outside of mails.
    pub(crate) sender: Option<String>,
    /// The headers and all decoded parts.
    pub(crate) text: String,
    /// Whether the format shows where the mail ends. A plain mail includes all text up to the next mail.
    pub(crate) has_end: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Encoding {
    #[default]
    Plain,
    QuotedPrintable,
    Base64,
}

/// The headers of a mail or of a part that matter for decoding.
#[derive(Default)]
struct Headers {
    sender: Option<String>,
    /// Whether they describe a body. The headers that a reply quotes don't.
    is_mime: bool,
    is_text: bool,
    encoding: Encoding,
    boundary: Option<String>,
}

#[derive(Default)]
struct Reader {
    finished: Vec<Section>,
    section: Section,
    /// The boundaries of the open multipart bodies, outermost first.
    boundaries: Vec<String>,
    headers: Headers,
    /// The lines since `headers`, not yet decoded.
    body: String,
}

/// Returns the sections of `text` that aren't blank.
pub(crate) fn split(text: &str) -> Vec<Section> {
    let lines: Vec<&str> = text.lines().collect();
    let mut reader = Reader::default();
    let mut offset = 0;
    while offset < lines.len() {
        let block = header_block(&lines[offset..]);
        if block.is_empty() {
            reader.read_line(lines[offset], offset);
            offset += 1;
        } else {
            reader.read_headers(block, offset);
            offset += block.len();
        }
    }

    reader.begin_section(offset, None);
    reader.finished
}

/// Returns the first lines, as long as they look like headers.
fn header_block<'a>(lines: &'a [&'a str]) -> &'a [&'a str] {
    // In an mbox file, a line such as `From MAILER-DAEMON Fri Jan 1` precedes the headers.
    if !is_header(lines[0]) && !lines[0].starts_with("From ") {
        return &[];
    }
    let further = lines[1..].iter().take_while(|line| is_header(line) || line.starts_with([' ', '\t']));
    &lines[..=further.count()]
}

fn is_header(line: &str) -> bool {
    let Some((name, value)) = line.split_once(':') else { return false };
    let is_name = name.starts_with(char::is_alphabetic) && name.bytes().all(|byte| byte.is_ascii_graphic());
    is_name && !value.starts_with("//")
}

impl Headers {
    fn parse(lines: &[&str]) -> Self {
        let unfolded = lines.join("\n").replace("\n ", " ").replace("\n\t", " ");
        let mut headers = Self::default();
        for (name, value) in unfolded.lines().filter_map(|line| line.split_once(':')) {
            let value = value.trim();
            match name.to_ascii_lowercase().as_str() {
                // The name in `Name <address>` may be encoded, but the address is readable.
                "from" => headers.sender = value.trim_end_matches('>').rsplit('<').next().map(str::to_owned),
                "content-type" => {
                    headers.is_mime = true;
                    headers.is_text = value.to_ascii_lowercase().starts_with("text/");
                    headers.boundary = boundary(value);
                }
                "content-transfer-encoding" => {
                    headers.is_mime = true;
                    headers.encoding = match value.to_ascii_lowercase().as_str() {
                        "quoted-printable" => Encoding::QuotedPrintable,
                        "base64" => Encoding::Base64,
                        _ => Encoding::Plain,
                    };
                }
                _ => {}
            }
        }
        headers
    }
}

/// Returns the line `--x` that separates the parts of `multipart/mixed; boundary="x"`.
fn boundary(content_type: &str) -> Option<String> {
    let mut parameters = content_type.split(';').filter_map(|parameter| parameter.split_once('='));
    let (_, value) = parameters.find(|(name, _)| name.trim().eq_ignore_ascii_case("boundary"))?;
    Some(format!("--{}", value.trim().trim_matches('"')))
}

impl Reader {
    fn read_headers(&mut self, lines: &[&str], offset: usize) {
        let headers = Headers::parse(lines);
        let begins_mail = headers.sender.is_some() && (headers.is_mime || self.boundaries.is_empty());
        if begins_mail {
            self.begin_section(offset, headers.sender.clone());
        } else if headers.is_mime {
            self.finish_body();
        } else {
            // These lines only look like headers, as "Result: …" does.
            for (offset, line) in (offset..).zip(lines) {
                self.read_line(line, offset);
            }
            return;
        }

        // A link can be in the subject.
        self.section.text += &(lines.join("\n") + "\n");
        self.boundaries.extend(headers.boundary.clone());
        self.headers = headers;
    }

    fn read_line(&mut self, line: &str, offset: usize) {
        match self.boundaries.last().and_then(|boundary| line.trim_end().strip_prefix(boundary.as_str())) {
            Some("") => return self.finish_body(),
            Some("--") => {
                self.boundaries.pop();
                return self.end_part(offset + 1);
            }
            _ => {}
        }

        if self.headers.encoding == Encoding::Base64 && self.is_after_base64(line.trim()) {
            self.end_part(offset);
        }
        self.body.push_str(line);
        self.body.push('\n');
    }

    fn is_after_base64(&self, line: &str) -> bool {
        if line.is_empty() {
            return !self.body.trim().is_empty();
        }
        !line.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte))
    }

    /// Ends a body before the line at `offset`. The end of the outermost body is the end of the mail.
    fn end_part(&mut self, offset: usize) {
        self.finish_body();
        if self.boundaries.is_empty() {
            self.section.has_end = true;
            self.begin_section(offset, None);
        }
    }

    fn begin_section(&mut self, offset: usize, sender: Option<String>) {
        self.finish_body();
        let section = std::mem::replace(&mut self.section, Section { offset, sender, ..Section::default() });
        if !section.text.trim().is_empty() {
            self.finished.push(section);
        }
    }

    fn finish_body(&mut self) {
        let body = std::mem::take(&mut self.body);
        let headers = std::mem::take(&mut self.headers);
        match headers.encoding {
            Encoding::Plain => self.section.text += &body,
            Encoding::QuotedPrintable => self.section.text += &decode_quoted_printable(&body),
            Encoding::Base64 => {
                // Pictures are skipped. Any other attachment may itself be a saved mail.
                let bytes = decode_base64(&body);
                if headers.is_text || str::from_utf8(&bytes).is_ok() {
                    let sections = split(&String::from_utf8_lossy(&bytes));
                    self.section.text.extend(sections.into_iter().map(|section| section.text));
                }
            }
        }
    }
}

/// Decodes a body. If it was cut off, returns its complete groups of four characters.
fn decode_base64(body: &str) -> Vec<u8> {
    let letters: String = body.chars().take_while(|letter| *letter != '=').filter(char::is_ascii_graphic).collect();
    let complete = &letters[..letters.len() / 4 * 4];
    Base64Unpadded::decode_vec(&letters).or_else(|_| Base64Unpadded::decode_vec(complete)).unwrap_or_default()
}
