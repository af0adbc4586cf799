//! The fields of a form, as plain data.

use std::num::NonZeroU64;
use std::ops::RangeInclusive;
use std::time::Duration;

/// A field of a form.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Field {
    /// The identifier within the form.
    pub(crate) id: String,
    pub(crate) label: String,
    /// An explanation, if the label needs one.
    pub(crate) help: String,
    /// The heading above this field, if it is the first of a group.
    pub(crate) heading: Option<&'static str>,
    pub(crate) value: Value,
}

/// The value of a field.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    /// The text as typed, and the unit after it.
    Text {
        text: String,
        unit: &'static str,
    },
    Flag(bool),
    Choice {
        chosen: String,
        options: Vec<(String, String)>,
    },
}

impl Field {
    pub(crate) fn number(id: &str, label: &str, text: String, unit: &'static str) -> Self {
        Self::new(id, label, Value::Text { text, unit })
    }

    pub(crate) fn ms(id: &str, label: &str, duration: Duration) -> Self {
        let micros = i64::try_from(duration.as_micros()).unwrap_or(i64::MAX);
        Self::number(id, label, shown(micros, MS), "ms")
    }

    pub(crate) fn percent(id: &str, label: &str, ppm: u32) -> Self {
        Self::number(id, label, shown(ppm.into(), PERCENT), "%")
    }

    pub(crate) fn limit(id: &str, label: &str, limit: Option<NonZeroU64>, unit: &'static str) -> Self {
        Self::number(id, label, limit.map(|limit| limit.to_string()).unwrap_or_default(), unit)
            .with_help("Empty: no limit.")
    }

    pub(crate) fn flag(id: &str, label: &str, on: bool) -> Self {
        Self::new(id, label, Value::Flag(on))
    }

    pub(crate) fn choice(id: &str, label: &str, chosen: &str, options: &[(&str, &str)]) -> Self {
        let options = options.iter().map(|(value, name)| ((*value).to_owned(), (*name).to_owned())).collect();
        Self::new(id, label, Value::Choice { chosen: chosen.to_owned(), options })
    }

    fn new(id: &str, label: &str, value: Value) -> Self {
        Self { id: id.to_owned(), label: label.to_owned(), help: String::new(), heading: None, value }
    }

    pub(crate) fn with_help(self, help: &str) -> Self {
        Self { help: help.to_owned(), ..self }
    }

    pub(crate) fn under(self, heading: &'static str) -> Self {
        Self { heading: Some(heading), ..self }
    }
}

/// The number of decimals of a time in milliseconds.
pub(crate) const MS: u32 = 3;
/// The number of decimals of a time in seconds. The smallest part is one millisecond.
pub(crate) const SECONDS: u32 = 3;
/// The number of decimals of a percentage. The smallest part is one part per million.
pub(crate) const PERCENT: u32 = 4;

/// The longest time in a field.
pub(super) const DAY_US: i64 = 24 * 60 * 60 * 1_000_000;
/// The words after a field that is a limit. They stand in the place of a unit.
const AT_MOST: &str = "at most";

/// Formats a number of smallest parts as a decimal: 500 µs as `0.5`.
pub(crate) fn shown(number: i64, digits: u32) -> String {
    let one = 10_u64.pow(digits);
    let (whole, part) = (number.unsigned_abs() / one, number.unsigned_abs() % one);
    let sign = if number < 0 { "-" } else { "" };
    let part = format!("{part:0width$}", width = digits as usize);
    match part.trim_end_matches('0') {
        "" => format!("{sign}{whole}"),
        part => format!("{sign}{whole}.{part}"),
    }
}

/// Reads a decimal, and returns its number of smallest parts. Accepts a comma as the decimal point.
pub(crate) fn read(text: &str, digits: u32) -> Option<i64> {
    let text = text.trim().replace(',', ".").replace('−', "-");
    let (sign, text) = text.strip_prefix('-').map_or((1, &text[..]), |rest| (-1, rest));
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let only_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() && part.is_empty() || !only_digits(whole) || !only_digits(part) || part.len() > digits as usize
    {
        return None;
    }
    let whole: i64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    let part: i64 = format!("{part:0<width$}0", width = digits as usize).parse::<i64>().ok()? / 10;
    whole.checked_mul(10_i64.pow(digits))?.checked_add(part)?.checked_mul(sign)
}

/// The filled-in fields. Its errors are sentences for the person who filled them in.
pub(crate) struct Filled<'a>(pub(crate) &'a [Field]);

impl Filled<'_> {
    fn field(&self, id: &str) -> Option<&Field> {
        self.0.iter().find(|field| field.id == id)
    }

    pub(crate) fn is_on(&self, id: &str) -> bool {
        self.field(id).is_some_and(|field| field.value == Value::Flag(true))
    }

    pub(crate) fn chosen(&self, id: &str) -> &str {
        match self.field(id).map(|field| &field.value) {
            Some(Value::Choice { chosen, .. }) => chosen,
            Some(Value::Text { .. } | Value::Flag(_)) | None => "",
        }
    }

    fn text(&self, id: &str) -> (&str, &str) {
        match self.field(id).map(|field| (&field.label[..], &field.value)) {
            Some((label, Value::Text { text, .. })) => (label, text.trim()),
            Some((label, Value::Choice { .. } | Value::Flag(_))) => (label, ""),
            None => ("", ""),
        }
    }

    /// Returns a number in its smallest parts. It may be negative.
    ///
    /// # Errors
    ///
    /// If the text is not a number.
    pub(crate) fn signed(&self, id: &str, digits: u32) -> Result<i64, String> {
        let (label, text) = self.text(id);
        read(text, digits).ok_or_else(|| match digits {
            0 => format!("{label}: “{text}” is not a whole number."),
            _ => format!("{label}: “{text}” is not a number with at most {digits} decimals."),
        })
    }

    /// Returns a number within `allowed`, in its smallest parts.
    ///
    /// # Errors
    ///
    /// If the text is not a number in this range.
    pub(super) fn within(&self, id: &str, digits: u32, allowed: RangeInclusive<i64>) -> Result<i64, String> {
        let number = self.signed(id, digits)?;
        if allowed.contains(&number) {
            return Ok(number);
        }
        let [min, max] = [allowed.start(), allowed.end()].map(|limit| shown(*limit, digits));
        Err(format!("{}, but must be between {min} and {max}{}.", self.statement(id), self.unit(id)))
    }

    fn parts(&self, id: &str, digits: u32, max: i64) -> Result<i64, String> {
        self.within(id, digits, 0..=max)
    }

    /// Returns the start of an error: `Loss is 150 %`.
    pub(super) fn statement(&self, id: &str) -> String {
        let (label, text) = self.text(id);
        format!("{label} is {text}{}", self.unit(id))
    }

    /// Returns the unit of a field with a space before it, or nothing.
    fn unit(&self, id: &str) -> String {
        match self.field(id).map(|field| &field.value) {
            Some(Value::Text { unit, .. }) if !["", AT_MOST].contains(unit) => format!(" {unit}"),
            _ => String::new(),
        }
    }

    pub(super) fn label(&self, id: &str) -> &str {
        self.text(id).0
    }

    pub(crate) fn ms(&self, id: &str) -> Result<Duration, String> {
        Ok(Duration::from_micros(self.parts(id, MS, DAY_US)?.unsigned_abs()))
    }

    /// Returns the shortest and the longest time. If only one of them differs from the fields `before`, the other one
    /// follows it.
    ///
    /// # Errors
    ///
    /// If a text is not a time, or if both are new and the longest is shorter.
    pub(crate) fn range(
        &self,
        before: &[Field],
        shortest: &str,
        longest: &str,
    ) -> Result<(Duration, Duration), String> {
        let (low, high) = (self.ms(shortest)?, self.ms(longest)?);
        let stays = |id: &str| Filled(before).text(id).1 == self.text(id).1;
        match (low <= high, stays(shortest), stays(longest)) {
            (true, _, _) => Ok((low, high)),
            (false, _, true) => Ok((low, low)),
            (false, true, false) => Ok((high, high)),
            (false, false, false) => {
                let [(low, least), (high, most)] = [self.text(shortest), self.text(longest)];
                Err(format!("{high} is {most} ms, but must be at least as long as “{low}”, which is {least} ms."))
            }
        }
    }

    /// Returns a time that was given in seconds.
    pub(crate) fn seconds(&self, id: &str) -> Result<Duration, String> {
        const DAY: i64 = 24 * 60 * 60 * 1_000;
        Ok(Duration::from_millis(self.parts(id, SECONDS, DAY)?.unsigned_abs()))
    }

    /// Returns a percentage, in parts per million.
    pub(crate) fn percent(&self, id: &str) -> Result<u32, String> {
        Ok(u32::try_from(self.parts(id, PERCENT, 1_000_000)?).unwrap_or(0))
    }

    pub(crate) fn count(&self, id: &str) -> Result<u32, String> {
        Ok(u32::try_from(self.parts(id, 0, u32::MAX.into())?).unwrap_or(u32::MAX))
    }

    pub(crate) fn bytes(&self, id: &str) -> Result<u64, String> {
        Ok(self.parts(id, 0, i64::MAX)?.unsigned_abs())
    }

    /// Returns `None` if the field is empty.
    pub(crate) fn limit(&self, id: &str) -> Result<Option<NonZeroU64>, String> {
        if self.text(id).1.is_empty() { Ok(None) } else { self.bytes(id).map(NonZeroU64::new) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shown_numbers_can_be_read_back() {
        for (number, digits, text) in [
            (8_000, MS, "8"),
            (500, MS, "0.5"),
            (1, MS, "0.001"),
            (125_000, PERCENT, "12.5"),
            (-100_000, PERCENT, "-10"),
            (-1, MS, "-0.001"),
            (7, 0, "7"),
        ] {
            assert_eq!(shown(number, digits), text);
            assert_eq!(read(text, digits), Some(number));
        }
        assert_eq!(read(" 0,5 ", MS), Some(500));
        assert_eq!(read(".5", MS), Some(500));
        for wrong in ["", "-", ".", "x", "1.2.3", "1e3", "0.0001", "--1", "99999999999999999999"] {
            assert_eq!(read(wrong, MS), None, "{wrong}");
        }
    }

    #[test]
    fn errors_name_the_field_and_the_value() {
        let fields =
            [Field::number("loss", "Loss", "150".into(), "%"), Field::number("low", "Shortest", "x".into(), "ms")];
        let filled = Filled(&fields);
        assert_eq!(filled.percent("loss"), Err("Loss is 150 %, but must be between 0 and 100 %.".into()));
        assert_eq!(filled.ms("low"), Err("Shortest: “x” is not a number with at most 3 decimals.".into()));
    }
}
