//! Names the first field in which two values differ. The [digest](super::digest) decides whether they do.

#[cfg(feature = "testing")]
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::{Debug, Display, Write};

use serde::Serialize;

use super::digest::{Digest, Form, Observer, Site};
use super::order::Unordered;
#[cfg(feature = "testing")]
use super::order::{Experiments, Ordered};

/// The most characters of a value in a message.
const SHOWN_MAX: usize = 120;

/// The fields of a value, as text.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outline {
    /// `None` if the value refuses to be written. It then equals no other value.
    hash: Option<u64>,
    /// The name of the value's type.
    #[cfg_attr(not(feature = "testing"), expect(dead_code, reason = "only the simulated world compares two versions"))]
    type_name: &'static str,
    /// Each line has a path, a tab and a value. A path has several lines for variants and options, and in sets.
    lines: String,
    /// The path of the current field.
    path: String,
    steps: Vec<Step>,
    /// The sequences whose elements share a path. `None` stands for all sequences.
    unordered: Option<Unordered>,
}

/// The lengths of the path and of the lines before a step of the path.
#[derive(Clone, Copy, Debug)]
struct Step {
    path: usize,
    lines: usize,
}

impl PartialEq for Outline {
    fn eq(&self, other: &Self) -> bool {
        self.hash.is_some() && self.hash == other.hash
    }
}

impl Outline {
    /// If the value refuses to be written, `hash` and the outline have the reason.
    fn new<T: Serialize>(value: &T, hash: Result<u64, String>, unordered: Option<Unordered>) -> Self {
        let mut outline = Self { type_name: std::any::type_name::<T>(), unordered, ..Self::default() };

        // People know the readable form of an address, but it can hide a difference.
        _ = Digest::observed(value, Form::Readable, &mut outline);
        match hash {
            Ok(hash) => outline.hash = Some(hash),
            Err(why) => outline.add(why),
        }
        outline
    }

    /// Describes a field that has another content after it was read back. `None` if the readable forms show no difference.
    pub(crate) fn changed_field<T: Serialize>(original: &T, read: &T) -> Option<String> {
        let outlines = |unordered: Option<Unordered>| {
            [read, original].map(|value| Self::new(value, Digest::of(value).map(|it| it.content), unordered.clone()))
        };
        let (as_sets, as_lists) = (outlines(None), outlines(Some(Unordered::default())));

        // Positions help, unless the first difference is only the order of a hash set that is written as a list.
        let field = |[read, original]: &[Self; 2]| {
            read.first_path(original)
                .map(|path| path.replace(|letter: char| letter == '…' || letter.is_ascii_digit(), ""))
        };
        let [read, original] = if field(&as_sets) == field(&as_lists) { as_lists } else { as_sets };
        read.first_difference(&original)
    }

    /// Describes the first difference, such as "`.orders[0]` is `Open` instead of `Paid`".
    /// `None` if the readable forms show no difference.
    pub(crate) fn first_difference(&self, other: &Self) -> Option<String> {
        if let Some((_, why)) =
            [self, other].iter().find(|outline| outline.hash.is_none()).and_then(|refused| refused.pairs().last())
        {
            return Some(format!("the value can't be compared, because it refuses to be serialized: {why}"));
        }

        let (path, own, others) = (self.first_path(other)?, self.fields(), other.fields());
        let shown = |values: Option<&Vec<&str>>| values.map_or("missing".into(), |values| quoted(&values.join(" ")));
        let name = if path.is_empty() { "the value".into() } else { quoted(path) };
        Some(format!("{name} is {} instead of {}", shown(own.get(path)), shown(others.get(path))))
    }

    /// Returns the first path at which the values differ.
    fn first_path<'a>(&'a self, other: &'a Self) -> Option<&'a str> {
        let (own, others) = (self.fields(), other.fields());
        let mut paths = self.pairs().chain(other.pairs()).map(|(path, _)| path);
        paths.find(|path| own.get(path) != others.get(path))
    }

    fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.lines.lines().filter_map(|line| line.split_once('\t'))
    }

    /// Returns the values at each path. Those in a set are sorted.
    fn fields(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut fields = BTreeMap::<_, Vec<_>>::new();
        self.pairs().for_each(|(path, value)| fields.entry(path).or_default().push(value));
        fields.iter_mut().filter(|(path, _)| path.contains("[…]")).for_each(|(_, values)| values.sort_unstable());
        fields
    }
}

#[cfg(feature = "testing")]
impl Outline {
    /// Two such outlines are equal if the values have the same content, and the same [order](super::order).
    pub(crate) fn of<T: Serialize + serde::de::DeserializeOwned>(value: &T) -> Self {
        thread_local! {
            /// A test needs an outline after each command, and the experiments would take most of its time.
            static EXPERIMENTS: Cell<Experiments> = Cell::default();
        }

        let mut experiments = EXPERIMENTS.take();
        let ordered = Ordered::of::<T>(value, &mut experiments);
        EXPERIMENTS.set(experiments);
        match ordered {
            Ok(ordered) => Self::new(value, Ok(ordered.hash()), Some(ordered.unordered)),
            Err(why) => Self::new(value, Err(why), None),
        }
    }

    /// Describes the difference between two outlines that are not equal.
    pub(crate) fn instead_of(&self, other: &Self) -> String {
        self.first_difference(other).unwrap_or_else(|| {
            "a type differs, the order of a map, the elements of a set, or a value with a rounded readable form, such as a size".into()
        })
    }

    /// Whether two versions of a program give the same answer. If their types differ, only the fields that both have count.
    pub(crate) fn agrees_with(&self, other: &Self) -> bool {
        if self.type_name == other.type_name || self.hash.is_none() || other.hash.is_none() {
            return self == other;
        }
        self.without_own_fields(other) == other.without_own_fields(self)
    }

    /// Returns the values at each path, without options and without the fields that `other` lacks.
    fn without_own_fields(&self, other: &Self) -> BTreeMap<&str, Vec<&str>> {
        let others = std::collections::BTreeSet::from_iter(other.pairs().flat_map(|(path, _)| fields_on(path)));
        let mut fields = self.fields();
        fields.retain(|path, values| {
            values.retain(|value| *value != "Some");
            !values.is_empty() && fields_on(path).all(|field| others.contains(field))
        });
        fields
    }
}

impl Observer for Outline {
    const SEES_ORDER: bool = true;

    fn begin_list(&mut self, site: Site, collection: &str) -> bool {
        self.unordered.as_ref().is_some_and(|unordered| unordered.has_order(site, collection))
    }

    fn enter(&mut self, step: impl Display) {
        self.steps.push(Step { path: self.path.len(), lines: self.lines.len() });
        _ = write!(self.path, "{step}");
    }

    fn enter_key(&mut self) {
        let start = self.steps.last().map_or(0, |step| step.lines);
        let key = Self { lines: self.lines.split_off(start), ..Self::default() };
        _ = write!(self.path, "[{}]", Vec::from_iter(key.pairs().map(|(_, value)| value)).join(" "));
    }

    fn leave(&mut self) {
        self.path.truncate(self.steps.pop().map_or(0, |step| step.path));
    }

    fn add(&mut self, value: impl Debug) {
        _ = writeln!(self.lines, "{}\t{value:?}", self.path);
    }
}

/// Returns the paths of all fields on the way to a value: `.user` and `.user.tags` for `.user.tags[0]`.
#[cfg(feature = "testing")]
fn fields_on(path: &str) -> impl Iterator<Item = &str> {
    let ends = path.match_indices(['.', '[']).map(|(end, _)| end).chain([path.len()]);
    ends.map(|end| &path[..end]).filter(|start| !start.is_empty() && !start.ends_with(']'))
}

fn quoted(text: &str) -> String {
    let end = if text.chars().nth(SHOWN_MAX).is_some() { "…" } else { "" };
    format!("`{text:.SHOWN_MAX$}{end}`")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde::Deserialize;
    use serde::de::DeserializeOwned;
    use serde_json::json;

    use super::*;

    fn difference<T: Serialize + DeserializeOwned>(one: T, other: T) -> String {
        Outline::of(&one).instead_of(&Outline::of(&other))
    }

    #[test]
    fn a_value_that_refuses_to_be_written_equals_no_value() {
        #[derive(Serialize, Deserialize)]
        enum Secret {
            #[serde(skip)]
            Hidden,
        }

        assert_ne!(Outline::of(&Secret::Hidden), Outline::of(&Secret::Hidden));
        assert!(difference(Secret::Hidden, Secret::Hidden).contains("refuses to be serialized"));
    }

    #[test]
    fn answers_of_two_versions_agree_in_their_common_fields() {
        #[derive(Serialize, Deserialize)]
        struct Before {
            ids: Vec<u8>,
        }
        #[derive(Serialize, Deserialize)]
        struct After {
            phone: Option<u8>,
            ids: Option<Vec<i64>>,
        }

        let before = Outline::of(&Before { ids: vec![1, 2] });
        let agrees = |ids| Outline::of(&After { phone: None, ids }).agrees_with(&before);
        assert!(agrees(Some(vec![1, 2])));
        assert!(!agrees(Some(vec![1, 3])) && !agrees(Some(vec![1])) && !agrees(None));
    }

    #[test]
    fn it_names_the_first_field_that_differs() {
        #[derive(Serialize, Deserialize)]
        struct Patch {
            name: String,
            limit: Option<Option<u8>>,
        }

        let patch = |limit| vec![Patch { name: "a\tb\n".into(), limit }];
        assert_eq!(difference(patch(None), patch(Some(None))), "`[0].limit` is `None` instead of `Some None`");
        assert_eq!(difference(json!({"a": 1}), json!({"a": 1, "b": [2]})), "`[\"b\"][0]` is missing instead of `2`");
        assert_eq!(difference(Ok(1), Err(1)), "the value is `Ok 1` instead of `Err 1`");
        assert_eq!(difference(BTreeSet::from([1]), BTreeSet::from([1, 2])), "`[…]` is `1` instead of `1 2`");
        assert!(difference("x".repeat(9_000), String::new()).len() < 2 * SHOWN_MAX);
    }
}
