//! Parses the values that several commands take. An error ends the sentence "--option is `value`, but …".

use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::str::FromStr;
use std::time::Duration;

use clap::builder::{OsStringValueParser, TypedValueParser};

use crate::io::load::Source;

/// The default number of smaller runs.
pub(crate) const TRIES: u32 = 2_000;

/// The option for links to the page.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Page {
    /// The address of the page, for links to it [default: the variable RAFTARIUM_PAGE or RAFTARIUM_ADDRESS, or the public address]
    #[arg(long, value_name = "ADDRESS")]
    page: Option<String>,
}

impl Page {
    /// Returns the address of the page. It may be empty.
    pub(crate) fn address(&self) -> String {
        let variable = ["RAFTARIUM_PAGE", "RAFTARIUM_ADDRESS"].into_iter().find_map(|name| std::env::var(name).ok());
        self.page.clone().or(variable).unwrap_or_else(|| env!("CARGO_PKG_HOMEPAGE").to_owned())
    }
}

/// The option for the end of a run.
#[derive(Clone, Copy, Debug, clap::Args)]
pub(crate) struct End {
    /// End the run at this time at the latest: 500ms, 20s, 5m or 1h. A number without a unit counts seconds
    /// [default: the run's own end, or 10s after its last command]
    #[arg(long, value_name = "T", value_parser = time)]
    pub(crate) time: Option<Duration>,
}

/// Parses a path. Unlike clap's parser, it accepts an empty path: `--out=` names the current folder.
pub(crate) fn path() -> impl TypedValueParser<Value = PathBuf> {
    OsStringValueParser::new().map(PathBuf::from)
}

/// Parses a file or a link.
pub(crate) fn source() -> impl TypedValueParser<Value = Source> {
    OsStringValueParser::new().map(Source::new)
}

/// Parses a number in `allowed`.
pub(crate) fn within(allowed: RangeInclusive<u32>) -> impl Fn(&str) -> Result<u32, String> + Clone {
    move |text| {
        let number = text.parse().ok().filter(|number| allowed.contains(number));
        number.ok_or_else(|| format!("must be a whole number from {} to {}", allowed.start(), allowed.end()))
    }
}

/// Parses a number of the type `T`. `allowed` describes its values.
pub(crate) fn number<T: FromStr>(allowed: &'static str) -> impl Fn(&str) -> Result<T, String> + Clone {
    move |text| text.parse().map_err(|_| format!("must be a whole number, {allowed}"))
}

/// Parses a time. A number without a unit counts seconds.
pub(crate) fn time(text: &str) -> Result<Duration, String> {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let micros = match &text[digits.len()..] {
        "us" => 1,
        "ms" => 1_000,
        "" | "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        _other => 0,
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, "0"));
    let number = |text: &str| text.parse::<u64>().ok().filter(|_| text.bytes().all(|byte| byte.is_ascii_digit()));
    let exact = || {
        let scale = 10_u64.checked_pow(fraction.len().try_into().ok()?)?;
        let part = number(fraction)?.checked_mul(micros).filter(|part| micros > 0 && part % scale == 0)? / scale;
        number(whole)?.checked_mul(micros)?.checked_add(part)
    };
    exact()
        .map(Duration::from_micros)
        .ok_or_else(|| "must be a number with a unit, such as 0.5ms, 20s, 5m or 1h".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_have_units() {
        for (text, ms) in
            [("500ms", 500), ("20s", 20_000), ("7", 7_000), ("0.25s", 250), ("5m", 300_000), ("1h", 3_600_000)]
        {
            assert_eq!(time(text).expect(text), Duration::from_millis(ms));
        }
    }
}
