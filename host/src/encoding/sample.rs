//! A small copy of a value, in which one sequence or map can get another order. [`order`](super::order) reads such copies back.

use std::any::type_name;

use serde::de::value::Error;
use serde::ser::{self, Serialize, Serializer};

type Name = &'static str;

/// A value in its readable form. It is written like the original.
#[derive(PartialEq)]
pub(super) enum Sample {
    Flag(bool),
    Unsigned(u64),
    Signed(i64),
    WideUnsigned(u128),
    WideSigned(i128),
    ShortFloat(f32),
    Float(f64),
    Letter(char),
    Text(String),
    Bytes(Vec<u8>),
    /// Only fields have names. The keys and the values of a map alternate.
    Parts(Shape, Vec<(Name, Self)>),
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shape {
    None,
    Some,
    Unit,
    UnitStruct(Name),
    UnitVariant(Name, u32, Name),
    Newtype(Name),
    NewtypeVariant(Name, u32, Name),
    Sequence,
    Map,
    /// The route ends in this sequence or map.
    TargetSequence,
    TargetMap,
    Tuple,
    TupleStruct(Name),
    TupleVariant(Name, u32, Name),
    Struct(Name),
    StructVariant(Name, u32, Name),
}

impl Sample {
    /// Copies about `kept` elements of each sequence and map. `route` has the position of a part at each level, and ends at an
    /// element of the target. The copy includes that element and the next one.
    pub(super) fn of(value: &impl Serialize, route: &[usize], kept: usize) -> Option<Self> {
        value.serialize(Sampler { route, kept }).ok()
    }

    /// Moves the first element of the target to its end. Returns whether that has changed anything.
    pub(super) fn rotate_target(&mut self) -> bool {
        let Self::Parts(shape, parts) = self else { return false };
        let width = match shape {
            Shape::TargetSequence => 1,
            Shape::TargetMap => 2,
            _ => return parts.iter_mut().any(|(_, part)| part.rotate_target()),
        };

        let changes = parts.chunks(width).any(|element| *element != parts[..element.len()]);
        if changes {
            parts.rotate_left(width);
        }
        changes
    }
}

impl Serialize for Sample {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let (shape, parts) = match self {
            Self::Flag(flag) => return flag.serialize(to),
            Self::Unsigned(number) => return number.serialize(to),
            Self::Signed(number) => return number.serialize(to),
            Self::WideUnsigned(number) => return number.serialize(to),
            Self::WideSigned(number) => return number.serialize(to),
            Self::ShortFloat(number) => return number.serialize(to),
            Self::Float(number) => return number.serialize(to),
            Self::Letter(letter) => return letter.serialize(to),
            Self::Text(text) => return text.serialize(to),
            Self::Bytes(bytes) => return to.serialize_bytes(bytes),
            Self::Parts(shape, parts) => (*shape, parts),
        };

        macro_rules! write_parts {
            ($begun:expr, $kind:ident::$method:ident $(, $name:ident)?) => {{
                let mut begun = $begun?;
                for part in parts {
                    ser::$kind::$method(&mut begun, $({ let $name = part.0; $name },)? &part.1)?;
                }
                ser::$kind::end(begun)
            }};
        }

        let count = parts.len();
        match shape {
            Shape::None => to.serialize_none(),
            Shape::Some => to.serialize_some(&parts[0].1),
            Shape::Unit => to.serialize_unit(),
            Shape::UnitStruct(name) => to.serialize_unit_struct(name),
            Shape::UnitVariant(name, nth, variant) => to.serialize_unit_variant(name, nth, variant),
            Shape::Newtype(name) => to.serialize_newtype_struct(name, &parts[0].1),
            Shape::NewtypeVariant(name, nth, variant) => to.serialize_newtype_variant(name, nth, variant, &parts[0].1),
            Shape::Sequence | Shape::TargetSequence => to.collect_seq(parts.iter().map(|(_, element)| element)),
            Shape::Map | Shape::TargetMap => {
                to.collect_map(parts.as_chunks::<2>().0.iter().map(|entry| (&entry[0].1, &entry[1].1)))
            }
            Shape::Tuple => write_parts!(to.serialize_tuple(count), SerializeTuple::serialize_element),
            Shape::TupleStruct(name) => {
                write_parts!(to.serialize_tuple_struct(name, count), SerializeTupleStruct::serialize_field)
            }
            Shape::TupleVariant(name, nth, variant) => {
                let begun = to.serialize_tuple_variant(name, nth, variant, count);
                write_parts!(begun, SerializeTupleVariant::serialize_field)
            }
            Shape::Struct(name) => {
                write_parts!(to.serialize_struct(name, count), SerializeStruct::serialize_field, name)
            }
            Shape::StructVariant(name, nth, variant) => {
                let begun = to.serialize_struct_variant(name, nth, variant, count);
                write_parts!(begun, SerializeStructVariant::serialize_field, name)
            }
        }
    }
}

#[derive(Clone, Copy)]
struct Sampler<'a> {
    /// The rest of the route. It is empty if this value isn't on the route.
    route: &'a [usize],
    kept: usize,
}

impl<'a> Sampler<'a> {
    fn wrap<T: Serialize + ?Sized>(self, shape: Shape, value: &T) -> Result<Sample, Error> {
        Ok(Sample::Parts(shape, vec![("", value.serialize(self)?)]))
    }

    const fn begin(self, shape: Shape) -> Parts<'a> {
        Parts { sampler: self, shape, count: 0, is_field: false, parts: vec![] }
    }
}

macro_rules! leaves {
    ($($method:ident($type:ty) => $variant:ident,)*) => {
        $(fn $method(self, value: $type) -> Result<Sample, Error> {
            Ok(Sample::$variant(value.into()))
        })*
    };
}

impl<'a> Serializer for Sampler<'a> {
    type Ok = Sample;
    type Error = Error;
    type SerializeSeq = Parts<'a>;
    type SerializeMap = Parts<'a>;
    type SerializeTuple = Parts<'a>;
    type SerializeTupleStruct = Parts<'a>;
    type SerializeTupleVariant = Parts<'a>;
    type SerializeStruct = Parts<'a>;
    type SerializeStructVariant = Parts<'a>;

    leaves! {
        serialize_bool(bool) => Flag,
        serialize_u8(u8) => Unsigned,
        serialize_u16(u16) => Unsigned,
        serialize_u32(u32) => Unsigned,
        serialize_u64(u64) => Unsigned,
        serialize_u128(u128) => WideUnsigned,
        serialize_i8(i8) => Signed,
        serialize_i16(i16) => Signed,
        serialize_i32(i32) => Signed,
        serialize_i64(i64) => Signed,
        serialize_i128(i128) => WideSigned,
        serialize_f32(f32) => ShortFloat,
        serialize_f64(f64) => Float,
        serialize_char(char) => Letter,
        serialize_str(&str) => Text,
        serialize_bytes(&[u8]) => Bytes,
    }

    fn serialize_none(self) -> Result<Sample, Error> {
        Ok(Sample::Parts(Shape::None, vec![]))
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Result<Sample, Error> {
        self.wrap(Shape::Some, value)
    }

    fn serialize_unit(self) -> Result<Sample, Error> {
        Ok(Sample::Parts(Shape::Unit, vec![]))
    }

    fn serialize_unit_struct(self, name: Name) -> Result<Sample, Error> {
        Ok(Sample::Parts(Shape::UnitStruct(name), vec![]))
    }

    fn serialize_unit_variant(self, name: Name, nth: u32, variant: Name) -> Result<Sample, Error> {
        Ok(Sample::Parts(Shape::UnitVariant(name, nth, variant), vec![]))
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: Name, value: &T) -> Result<Sample, Error> {
        self.wrap(Shape::Newtype(name), value)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: Name,
        nth: u32,
        variant: Name,
        value: &T,
    ) -> Result<Sample, Error> {
        self.wrap(Shape::NewtypeVariant(name, nth, variant), value)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Parts<'a>, Error> {
        Ok(self.begin(if self.route.len() == 1 { Shape::TargetSequence } else { Shape::Sequence }))
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Parts<'a>, Error> {
        Ok(self.begin(if self.route.len() == 1 { Shape::TargetMap } else { Shape::Map }))
    }

    fn serialize_tuple(self, _: usize) -> Result<Parts<'a>, Error> {
        Ok(self.begin(Shape::Tuple))
    }

    fn serialize_tuple_struct(self, name: Name, _: usize) -> Result<Parts<'a>, Error> {
        Ok(self.begin(Shape::TupleStruct(name)))
    }

    fn serialize_tuple_variant(self, name: Name, nth: u32, variant: Name, _: usize) -> Result<Parts<'a>, Error> {
        Ok(self.begin(Shape::TupleVariant(name, nth, variant)))
    }

    fn serialize_struct(self, name: Name, _: usize) -> Result<Parts<'a>, Error> {
        Ok(self.begin(Shape::Struct(name)))
    }

    fn serialize_struct_variant(self, name: Name, nth: u32, variant: Name, _: usize) -> Result<Parts<'a>, Error> {
        Ok(self.begin(Shape::StructVariant(name, nth, variant)))
    }
}

/// The fields or elements of a value.
struct Parts<'a> {
    sampler: Sampler<'a>,
    shape: Shape,
    /// The number of parts so far, including those that were left out.
    count: usize,
    /// Whether the current entry of a map is a field of a flattened struct. Only those have keys of the type `str`.
    is_field: bool,
    parts: Vec<(Name, Sample)>,
}

impl Parts<'_> {
    fn add<T: Serialize + ?Sized>(&mut self, name: Name, part: &T) -> Result<(), Error> {
        let (Sampler { route, kept }, position) = (self.sampler, self.count);
        let on_route = route.first().copied().unwrap_or(0);
        self.count += 1;

        // Elements are kept in whole blocks, so a short collection stays complete. The target also needs the next element.
        let is_near = |nth: usize, on_route: usize| nth / kept == on_route / kept || nth == on_route + 1;
        let is_kept = match self.shape {
            Shape::Sequence | Shape::TargetSequence => is_near(position, on_route),
            Shape::Map | Shape::TargetMap => {
                if position % 2 == 0 {
                    self.is_field = type_name::<T>() == type_name::<str>();
                }
                self.is_field || is_near(position / 2, on_route / 2)
            }
            _ => true,
        };
        if is_kept {
            let route = route.strip_prefix(&[position]).unwrap_or_default();
            self.parts.push((name, part.serialize(Sampler { route, kept })?));
        }
        Ok(())
    }
}

macro_rules! parts {
    ($($kind:ident { $($method:ident($($name:ident)?)),* })*) => {
        $(impl ser::$kind for Parts<'_> {
            type Ok = Sample;
            type Error = Error;

            $(fn $method<T: Serialize + ?Sized>(&mut self, $($name: Name,)? part: &T) -> Result<(), Error> {
                self.add([$($name,)? ""][0], part)
            })*

            fn end(self) -> Result<Sample, Error> {
                Ok(Sample::Parts(self.shape, self.parts))
            }
        })*
    };
}

parts! {
    SerializeSeq { serialize_element() }
    SerializeMap { serialize_key(), serialize_value() }
    SerializeTuple { serialize_element() }
    SerializeTupleStruct { serialize_field() }
    SerializeTupleVariant { serialize_field() }
    SerializeStruct { serialize_field(name) }
    SerializeStructVariant { serialize_field(name) }
}
