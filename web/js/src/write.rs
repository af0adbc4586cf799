//! Writes data for JavaScript.

use core::fmt::{self, Write};
use std::sync::Arc;

use raftarium_sim::{PairView, QueueStatus, StateDiff};

/// Data that JavaScript receives. An object writes its `fields`, and other data implements `write`.
pub trait ToJs {
    /// Writes the value.
    fn write(&self, to: &mut Json) {
        to.raw("{");
        self.fields(to);
        to.raw("}");
    }

    /// Writes the fields of an object.
    fn fields(&self, _: &mut Json) {}
}

/// JSON text. It is smaller than code that creates each object from Rust.
#[derive(Debug, Default)]
pub struct Json(Vec<u8>);

impl Json {
    /// Returns data as JSON text.
    pub fn of(data: &impl ToJs) -> String {
        let mut json = Self::default();
        data.write(&mut json);
        String::from_utf8(json.0).expect("the text consists of strings")
    }

    /// The text consists of many short parts. A loop copies them faster than the functions of `Vec`, which call the browser
    /// for each part.
    pub(crate) fn raw(&mut self, part: &str) {
        for &byte in part.as_bytes() {
            self.0.push(byte);
        }
    }

    pub(crate) fn text(&mut self, text: &str) {
        self.raw("\"");
        for &byte in text.as_bytes() {
            match byte {
                b'"' | b'\\' => self.0.extend([b'\\', byte]),
                ..b' ' => self.show(format_args!("\\u{byte:04x}")),
                _ => self.0.push(byte),
            }
        }
        self.raw("\"");
    }

    pub(crate) fn show(&mut self, value: fmt::Arguments<'_>) {
        self.write_fmt(value).expect("memory accepts all text");
    }

    pub(crate) fn field<T: ToJs + ?Sized>(&mut self, name: &str, value: &T) {
        if self.0.last() != Some(&b'{') {
            self.raw(",");
        }
        self.text(name);
        self.raw(":");
        value.write(self);
    }
}

impl Write for Json {
    fn write_str(&mut self, part: &str) -> fmt::Result {
        self.raw(part);
        Ok(())
    }
}

impl ToJs for bool {
    fn write(&self, to: &mut Json) {
        to.raw(if *self { "true" } else { "false" });
    }
}

impl ToJs for str {
    fn write(&self, to: &mut Json) {
        to.text(self);
    }
}

impl ToJs for String {
    fn write(&self, to: &mut Json) {
        to.text(self);
    }
}

impl<T: ToJs + ?Sized> ToJs for &T {
    fn write(&self, to: &mut Json) {
        (*self).write(to);
    }
}

impl<T: ToJs> ToJs for Box<T> {
    fn write(&self, to: &mut Json) {
        (**self).write(to);
    }
}

impl<T: ToJs> ToJs for Option<T> {
    fn write(&self, to: &mut Json) {
        match self {
            Some(value) => value.write(to),
            None => to.raw("null"),
        }
    }
}

impl<T: ToJs> ToJs for [T] {
    fn write(&self, to: &mut Json) {
        to.raw("[");
        for (place, item) in self.iter().enumerate() {
            if place > 0 {
                to.raw(",");
            }
            item.write(to);
        }
        to.raw("]");
    }
}

impl<T: ToJs> ToJs for Vec<T> {
    fn write(&self, to: &mut Json) {
        self.as_slice().write(to);
    }
}

impl ToJs for QueueStatus {
    fn fields(&self, to: &mut Json) {
        match self {
            Self::Waiting => {}
            Self::Sent(id) => to.field("id", id),
            Self::Dropped(at) => to.field("droppedAt", at),
        }
    }
}

impl ToJs for StateDiff {
    fn fields(&self, to: &mut Json) {
        to.field("base", &self.base);
        to.field("changes", &self.changes);
        to.field("keys", &self.keys);
    }
}

impl ToJs for (Arc<str>, Option<Arc<str>>) {
    fn write(&self, to: &mut Json) {
        [Some(&*self.0), self.1.as_deref()].write(to);
    }
}

impl ToJs for Vec<PairView> {
    fn fields(&self, to: &mut Json) {
        for pair in self {
            to.field(&pair.key, &pair.value);
        }
    }
}
