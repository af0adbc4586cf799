//! Compares messages with the texts in the sources of the programs.

/// Returns the parts of `text` in the places of `{}` in `pattern`. The text may continue after the pattern.
pub(crate) fn scan<'t, const N: usize>(text: &'t str, pattern: &str) -> Option<[&'t str; N]> {
    // Each line meets dozens of patterns, and `split` with a text takes long to prepare its search.
    let mut left = Some(pattern);
    let mut words = std::iter::from_fn(|| {
        let all = left?;
        let end = all.as_bytes().windows(2).position(|pair| pair == b"{}");
        left = end.map(|end| &all[end + 2..]);
        Some(&all[..end.unwrap_or(all.len())])
    });
    if pattern.as_bytes().first().is_some_and(|first| *first != b'{' && text.as_bytes().first() != Some(first)) {
        return None;
    }
    let mut rest = text.strip_prefix(words.next()?)?;
    let mut found = [""; N];
    for place in &mut found {
        let next = words.next()?;
        let end = if next.is_empty() { rest.len() } else { rest.contains(next).then(|| rest.find(next))?? };
        *place = &rest[..end];
        rest = &rest[end + next.len()..];
    }
    Some(found)
}

/// Returns the number at the start of `text`.
pub(crate) fn number(text: &str) -> Option<u64> {
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    text[..end].parse().ok()
}

/// Returns the microseconds of a duration as Go writes it: `1m2.5s`, `291.208114ms`, `20µs`.
pub(crate) fn duration(text: &str) -> Option<i64> {
    let mut rest = text.trim();
    let mut sum = 0.0;
    while !rest.is_empty() {
        let digits = rest.find(|c: char| !c.is_ascii_digit() && c != '.')?;
        let value: f64 = rest[..digits].parse().ok()?;
        let unit_end = rest[digits..].find(|c: char| c.is_ascii_digit()).map_or(rest.len(), |end| digits + end);
        let unit = match &rest[digits..unit_end] {
            "h" => 3.6e9,
            "m" => 6e7,
            "s" => 1e6,
            "ms" => 1e3,
            "µs" | "μs" | "us" => 1.0,
            "ns" => 1e-3,
            _ => return None,
        };
        sum += value * unit;
        rest = &rest[unit_end..];
    }
    (!text.trim().is_empty()).then_some(sum as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_returns_what_stands_in_its_places() {
        assert_eq!(scan("a1 became leader at term 7", "{} became leader at term {}"), Some(["a1", "7"]));
        assert_eq!(scan("lost it at once, again", "lost {} at"), Some(["it"]));
        assert_eq!(scan::<1>("lost it", "lost {} at"), None);
        assert_eq!(scan::<0>("starting now", "starting"), Some([]));
    }

    #[test]
    fn durations_have_the_units_of_go() {
        assert_eq!(duration("1m2.5s"), Some(62_500_000));
        assert_eq!(duration("291.208114ms"), Some(291_208));
        assert_eq!(duration("20µs"), Some(20));
        assert_eq!(duration("0s"), Some(0));
        assert_eq!((duration("soon"), duration(""), duration("5")), (None, None, None));
    }
}
