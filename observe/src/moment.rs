//! The time of a line, as its clock shows it. `duration` has the arithmetic, and `span` joins two times.

mod duration;
mod span;

use std::fmt;

use jiff::Timestamp;
use jiff::civil::{self, Date};
use jiff::tz::Offset;
use serde::{Deserialize, Serialize};

pub use self::duration::Duration;
pub(crate) use self::duration::{MICROSECOND, SECOND};
pub(crate) use self::span::Span;

/// A time in microseconds since 1970, by the clock that wrote the log. It has no zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment(pub i64);

/// The microseconds of a second, and of a day.
const MICROS: i64 = 1_000_000;
const DAY: i64 = 86_400 * MICROS;
/// The calendar repeats after this many years and days. Only the first cycle goes through `jiff`, whose years end at 9999,
/// so every [`Moment`] has a date.
const CYCLE_YEARS: i64 = 400;
const CYCLE_DAYS: i64 = 146_097;
const EPOCH: Date = civil::date(1970, 1, 1);
/// Some logs have no year. Their times are in this one, which has a 29 February.
pub(crate) const NO_YEAR: i64 = 2000;

const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// A time at the start of a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stamp {
    pub(crate) at: Moment,
    /// The number of digits after the second. Logs with few digits are less exact.
    pub(crate) digits: u32,
    pub(crate) has_year: bool,
    /// How far the clock is ahead of UTC, if the text says it.
    pub(crate) zone: Option<Duration>,
}

impl Moment {
    /// The start of 1970. It stands in for a missing time.
    pub(crate) const ZERO: Self = Self(0);
    /// A time before every line. The difference to any line still fits a [`Duration`].
    pub(crate) const MIN: Self = Self(i64::MIN / 2);
    /// A time after every line.
    pub(crate) const MAX: Self = Self(i64::MAX / 2);

    /// Returns this time without its fraction of a second.
    pub(crate) fn whole_second(self) -> Self {
        Self(self.0 - self.0.rem_euclid(MICROS))
    }

    /// Whether this time has no fraction, as in logs that count only seconds.
    pub(crate) fn is_whole_second(self) -> bool {
        self == self.whole_second()
    }

    /// Returns the time with this date. A day or a second beyond the end of its month or minute counts on into the next one.
    /// So a leap second has a time, and so has 29 February in a year that was only guessed.
    pub(crate) fn new(year: i64, month: i64, day: i64, seconds: i64, micros: i64) -> Self {
        let first = Date::new(year.rem_euclid(CYCLE_YEARS) as i16, month as i8, 1).unwrap_or(EPOCH);
        let days = year.div_euclid(CYCLE_YEARS) * CYCLE_DAYS + day - 1;
        let seconds = first.duration_since(EPOCH).as_secs() + seconds;
        Self((days * 86_400 + seconds) * MICROS + micros)
    }

    /// Returns the same day and time in the year that is closest to another time.
    pub(crate) fn near(self, other: Self) -> Self {
        let ((year, _, _), (_, month, day)) = (other.date(), self.date());
        let clock = self.0.rem_euclid(DAY);
        let in_year = |year| Self::new(year, month, day, clock / MICROS, clock % MICROS);
        [year - 1, year, year + 1].map(in_year).into_iter().min_by_key(|at| (at.0 - other.0).abs()).unwrap_or(self)
    }

    /// Returns year, month and day.
    pub(crate) fn date(self) -> (i64, i64, i64) {
        let days = self.0.div_euclid(DAY);
        let midnight = Timestamp::from_second(days.rem_euclid(CYCLE_DAYS) * 86_400).unwrap_or_default();
        let date = Offset::UTC.to_datetime(midnight);
        (days.div_euclid(CYCLE_DAYS) * CYCLE_YEARS + i64::from(date.year()), date.month().into(), date.day().into())
    }

    /// Returns the time of day: `19:18:06.113`.
    pub fn clock(self) -> String {
        let millis = self.0.rem_euclid(DAY) / 1000;
        let (seconds, millis) = (millis / 1000, millis % 1000);
        let clock = format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
        if millis == 0 { clock } else { format!("{clock}.{millis:03}") }
    }

    /// Returns the day for people: `11 March`.
    pub fn day(self) -> String {
        let (_, month, day) = self.date();
        format!("{day} {}", MONTHS[(month - 1) as usize])
    }
}

/// The form of the logs: `2025-03-11T19:18:06.113000`.
impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month, day) = self.date();
        let micros = self.0.rem_euclid(DAY);
        let seconds = micros / MICROS;
        let (hour, minute, second) = (seconds / 3600, seconds / 60 % 60, seconds % 60);
        write!(f, "{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{:06}", micros % MICROS)
    }
}

impl Serialize for Moment {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Moment {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        match stamp(&text) {
            Some((stamp, "")) => Ok(stamp.at),
            _ => Err(serde::de::Error::custom(format_args!("`{text}` is no time"))),
        }
    }
}

/// Reads a time at the start of `text`. Returns it with the rest of the text. The time keeps its digits in any zone.
pub(crate) fn stamp(text: &str) -> Option<(Stamp, &str)> {
    let bytes = text.as_bytes();
    let (date, rest, has_year) = if bytes.first()?.is_ascii_digit() {
        let separator = *bytes.get(4)?;
        if !matches!(separator, b'-' | b'/')
            || bytes.get(7) != Some(&separator)
            || !matches!(bytes.get(10)?, b'T' | b' ')
        {
            return None;
        }
        ((digits(text, 0, 4)?, digits(text, 5, 2)?, digits(text, 8, 2)?), text.get(11..)?, true)
    } else {
        let month = MONTHS.iter().position(|month| text.starts_with(month))? as i64 + 1;
        let (day, rest) = text.get(3..)?.trim_start().split_once(' ')?;
        ((NO_YEAR, month, day.parse().ok()?), rest.trim_start(), false)
    };
    let (stamp, rest) = on_day(date, rest)?;
    Some((Stamp { has_year, ..stamp }, rest))
}

/// Reads a time of day at the start of `rest`, for a date of year, month and day.
pub(crate) fn on_day(date: (i64, i64, i64), rest: &str) -> Option<(Stamp, &str)> {
    let clock = rest.as_bytes();
    if clock.get(2) != Some(&b':') || clock.get(5) != Some(&b':') {
        return None;
    }
    let (hour, minute, second) = (digits(rest, 0, 2)?, digits(rest, 3, 2)?, digits(rest, 6, 2)?);
    let mut rest = rest.get(8..)?;
    let (mut micros, mut count) = (0, 0);
    if rest.starts_with(['.', ',']) && rest[1..].starts_with(|c: char| c.is_ascii_digit()) {
        let end = rest[1..].find(|c: char| !c.is_ascii_digit()).map_or(rest.len(), |end| end + 1);
        let fraction = &rest[1..end];
        count = fraction.len().min(6) as u32;
        micros = fraction.get(..count as usize)?.parse::<i64>().ok()? * 10_i64.pow(6 - count);
        rest = &rest[end..];
    }
    let (year, month, day) = date;
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) || hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    let at = Moment::new(year, month, day, hour * 3600 + minute * 60 + second, micros);
    let (zone, rest) = zone(rest).map_or((None, rest), |(zone, rest)| (Some(zone), rest));
    Some((Stamp { at, digits: count, has_year: year != NO_YEAR, zone }, rest))
}

/// Reads `Z`, `+01:00`, ` -0500` or ` UTC`.
fn zone(rest: &str) -> Option<(Duration, &str)> {
    if let Some(rest) = rest.strip_prefix('Z').or_else(|| rest.strip_prefix(" UTC")) {
        return Some((Duration::ZERO, rest));
    }
    let signed = rest.strip_prefix(' ').unwrap_or(rest);
    let zone = signed.strip_prefix(['+', '-'])?;
    let end = if zone.as_bytes().get(2) == Some(&b':') { 5 } else { 4 };
    let (hours, minutes) = (digits(zone, 0, 2)?, digits(zone, end - 2, 2)?);
    let ahead = Duration::seconds((hours * 60 + minutes) * 60);
    (hours < 15 && minutes < 60).then(|| (if signed.starts_with('-') { -ahead } else { ahead }, &zone[end..]))
}

/// Reads a number of seconds, milliseconds, microseconds or nanoseconds since 1970. Its length tells the unit.
pub(crate) fn since_1970(text: &str) -> Option<Stamp> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if ![10, 13, 16, 19].contains(&whole.len()) || !whole.starts_with(['1', '2']) {
        return None;
    }
    let mut micros = 0;
    let mut all = whole.chars().chain(fraction.chars());
    for _ in 0..16 {
        micros = micros * 10 + i64::from(all.next().unwrap_or('0').to_digit(10)?);
    }
    let digits = (whole.len() - 10 + fraction.len()).min(6) as u32;
    all.all(|c| c.is_ascii_digit()).then_some(Stamp {
        at: Moment(micros),
        digits,
        has_year: true,
        zone: Some(Duration::ZERO),
    })
}

fn digits(text: &str, from: usize, count: usize) -> Option<i64> {
    let part = text.get(from..from + count)?;
    part.bytes().all(|byte| byte.is_ascii_digit()).then(|| part.parse().ok()).flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_forms_of_all_programs_are_read() {
        let at = "2025-03-11T19:18:06.113000";
        for text in [
            "2025-03-11 19:18:06.113 W | x",
            "2025-03-11T19:18:06.113Z [WARN]",
            "2025/03/11 19:18:06.113000 x",
            "2025-03-11T19:18:06,113+01:00 x",
        ] {
            assert_eq!(stamp(text).expect(text).0.at.to_string(), at, "{text}");
        }
        let (syslog, rest) = stamp("Feb 29 04:05:06 node-a etcd: x").expect("a time");
        assert_eq!((syslog.at.to_string().as_str(), rest), ("2000-02-29T04:05:06.000000", " node-a etcd: x"));
        for text in ["", "2025", "2025-13-11 19:18:06", "May the force", "panic: 2025-03-11", "2025-03-11 1é:18:06"] {
            assert_eq!(stamp(text), None, "{text}");
        }
    }

    #[test]
    fn zones_and_numbers_since_1970_are_read() {
        for (zone, minutes) in [("Z", Some(0)), ("+05:30", Some(330)), ("-0500", Some(-300)), (" x", None)] {
            let stamp = stamp(&format!("2025-03-11T19:18:06.113{zone}")).expect(zone).0;
            assert_eq!(stamp.zone, minutes.map(|minutes| Duration::seconds(minutes * 60)), "{zone}");
        }
        for number in ["1741720686.113", "1741720686113", "1741720686113000", "1741720686113000999"] {
            assert_eq!(since_1970(number).expect(number).at.to_string(), "2025-03-11T19:18:06.113000");
        }
        assert_eq!((since_1970("2380"), since_1970("174172068x")), (None, None));
    }

    #[test]
    fn odd_dates_count_on() {
        for (text, at) in [
            ("2025-02-31 00:00:00", "2025-03-03T00:00:00.000000"),
            ("2100-02-29 00:00:00", "2100-03-01T00:00:00.000000"),
            ("2016-12-31 23:59:60.5", "2017-01-01T00:00:00.500000"),
            ("0000-01-01 00:00:00", "0000-01-01T00:00:00.000000"),
            ("9999-12-31 23:59:60", "10000-01-01T00:00:00.000000"),
        ] {
            assert_eq!(stamp(text).expect(text).0.at.to_string(), at);
        }
        assert_eq!(Moment::new(1970, 1, 1, 0, 0), Moment::ZERO);
    }

    #[test]
    fn every_moment_has_a_date() {
        let dates = [i64::MIN, -1, i64::MAX].map(|micros| Moment(micros).date());
        assert_eq!(dates, [(-290_308, 12, 21), (1969, 12, 31), (294_247, 1, 10)]);
    }
}
