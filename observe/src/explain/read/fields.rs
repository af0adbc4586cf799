//! The fields of a line in JSON. They borrow their texts from the line, since a log has millions of them.

use std::borrow::Cow;
use std::fmt;

use serde::de::{Deserialize, Deserializer, Error, MapAccess, Visitor};
use serde_json::value::RawValue;
use serde_json::{Map, Value};

/// The value of a field.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Field<'a> {
    Text(Cow<'a, str>),
    Other(Value),
}

/// Fields in the order of their keys. Of two fields with one key, the later one counts.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Fields<'a>(Vec<(Cow<'a, str>, Field<'a>)>);

impl<'a> Field<'a> {
    fn read(raw: &'a RawValue) -> serde_json::Result<Self> {
        let inside = raw.get().strip_prefix('"').and_then(|text| text.strip_suffix('"'));
        match inside.filter(|text| memchr::memchr(b'\\', text.as_bytes()).is_none()) {
            Some(text) => Ok(Self::Text(text.into())),
            None => serde_json::from_str::<Value>(raw.get()).map(Self::from),
        }
    }

    pub(crate) fn as_str(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    /// Returns a text without quotation marks, and any other value as JSON.
    pub(super) fn into_text(self) -> Cow<'a, str> {
        match self {
            Self::Text(text) => text,
            Self::Other(value) => value.to_string().into(),
        }
    }

    pub(crate) fn into_value(self) -> Value {
        match self {
            Self::Text(text) => text.into(),
            Self::Other(value) => value,
        }
    }
}

impl From<Value> for Field<'_> {
    fn from(value: Value) -> Self {
        if let Value::String(text) = value { Self::Text(text.into()) } else { Self::Other(value) }
    }
}

impl<'a> Fields<'a> {
    fn new(mut all: Vec<(Cow<'a, str>, Field<'a>)>) -> Self {
        all.sort_by(|one, two| one.0.cmp(&two.0));
        all.reverse();
        all.dedup_by(|one, two| one.0 == two.0);
        all.reverse();
        Self(all)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &Field<'a>)> {
        self.0.iter().map(|(key, value)| (&**key, value))
    }

    pub(crate) fn get(&self, key: &str) -> Option<&Field<'a>> {
        self.iter().find_map(|(known, value)| (known == key).then_some(value))
    }

    pub(crate) fn has(&self, key: &str) -> bool {
        self.get(key).is_some()
    }

    /// Returns the value of a field, if it is a text.
    pub(crate) fn text(&self, key: &str) -> Option<&str> {
        self.get(key)?.as_str()
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Field<'a>> {
        let place = self.iter().position(|(known, _)| known == key)?;
        Some(self.0.remove(place).1)
    }

    pub(super) fn into_owned(self) -> Fields<'static> {
        Fields(self.0.into_iter().map(|(key, value)| (key.into_owned().into(), value.into_value().into())).collect())
    }

    pub(super) fn into_map(self) -> Map<String, Value> {
        self.0.into_iter().map(|(key, value)| (key.into_owned(), value.into_value())).collect()
    }
}

impl From<Map<String, Value>> for Fields<'_> {
    fn from(map: Map<String, Value>) -> Self {
        Self::new(map.into_iter().map(|(key, value)| (key.into(), value.into())).collect())
    }
}

impl<'a> Deserialize<'a> for Fields<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Object)
    }
}

struct Object;

impl<'a> Visitor<'a> for Object {
    type Value = Fields<'a>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<Fields<'a>, A::Error> {
        let read = |raw| Field::read(raw).map_err(A::Error::custom);
        let mut all = Vec::with_capacity(8);
        while let Some((key, value)) = map.next_entry()? {
            all.push((read(key)?.into_text(), read(value)?));
        }
        Ok(Fields::new(all))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_those_that_serde_json_reads() {
        for text in [
            "{}",
            r#"{ "b" : "größe" , "a":"", "b":"later", "\u0061b":"a \"b\"\n" }"#,
            r#"{"n":1e3,"o":{"z": null, "a":[true]}}"#,
            r#"{"half a character":"\ud800"}"#,
            "{\"raw tab\":\"\t\"}",
            r#"{"cut":"of"#,
            "[]",
        ] {
            let expected = serde_json::from_str::<Map<String, Value>>(text).ok();
            let fields = serde_json::from_str::<Fields<'_>>(text).ok();
            assert_eq!(fields.clone().map(Fields::into_map), expected, "{text}");
            assert_eq!(fields.map(Fields::into_owned), expected.map(Fields::from), "{text}");
        }
    }
}
