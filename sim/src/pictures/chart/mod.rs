//! Charts as SVG and CSV. All positions are integers, so the same data gives the same picture on every machine.

mod of;

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write as _;

use crate::model::text::thousands;

/// The meaning of the numbers on an axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Microseconds.
    Time,
    /// Parts per million.
    Share,
    /// A plain number.
    Count,
}

/// The distances between the numbers on an axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scale {
    /// Equal differences have the same length. The axis starts at 0.
    Linear,
    /// Equal factors have the same length. Zeros are left out.
    Logarithmic,
}

/// An axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Axis {
    /// The name.
    pub name: &'static str,
    /// The unit.
    pub unit: Unit,
    /// The scale.
    pub scale: Scale,
}

/// A line with its points, from left to right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The name for the legend.
    pub name: String,
    /// The points.
    pub points: Vec<(u64, u64)>,
}

/// A chart with lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    /// The title.
    pub title: &'static str,
    /// The horizontal axis.
    pub x: Axis,
    /// The vertical axis.
    pub y: Axis,
    /// The lines.
    pub lines: Vec<Line>,
}

const WIDTH: u64 = 460;
const HEIGHT: u64 = 250;
/// The borders of the area with the lines.
const LEFT: u64 = 56;
const RIGHT: u64 = WIDTH - 14;
const TOP: u64 = 30;
const BOTTOM: u64 = HEIGHT - 46;
const LEGEND_ROW: u64 = 18;
/// These colours have enough contrast with a white and with a dark page. The dashes help people who cannot tell them apart.
const STROKES: [(&str, &str); 7] = [
    ("#4992bd", ""),
    ("#b68121", "7 3"),
    ("#009e73", "2 3"),
    ("#bf729e", "9 3 2 3"),
    ("#c8552d", "4 4"),
    ("#7d77c4", "12 4"),
    ("#838b94", "1 2"),
];

/// Returns the logarithm to the base 2, in 1/1024.
fn log2(value: u64) -> u64 {
    let value = value.max(1);
    let whole = value.ilog2();
    // The mantissa, from 1 to 2, in units of 2^-31. Squaring it reveals one binary digit after the other.
    let mut mantissa = (value << (63 - whole)) >> 32;
    let mut digits = u64::from(whole);
    for _ in 0..10 {
        mantissa = (mantissa * mantissa) >> 31;
        let carries = mantissa >> 32;
        mantissa >>= carries;
        digits = digits * 2 + carries;
    }
    digits
}

/// An axis with its range and its marks.
struct Ruler {
    axis: Axis,
    marks: Vec<u64>,
}

impl Ruler {
    fn new(axis: Axis, values: impl Iterator<Item = u64> + Clone) -> Self {
        let most = values.clone().max().unwrap_or(1).max(1);
        let marks = match axis.scale {
            Scale::Linear => {
                let step = steps().find(|step| step * 5 >= most).unwrap_or(most);
                (0..=most.div_ceil(step)).map(|count| count * step).collect()
            }
            Scale::Logarithmic => {
                let least = values.filter(|&value| value > 0).min().unwrap_or(1);
                // On a long axis, only powers of ten have enough space.
                let long = most / least > 100;
                let all = steps().filter(|step| !long || step.to_string().starts_with('1'));
                let first = all.clone().take_while(|&step| step <= least).last().unwrap_or(1);
                let below = all.clone().take_while(|&step| step < most).count();
                all.take(below + 1).skip_while(|&step| step < first).collect()
            }
        };
        Self { axis, marks }
    }

    /// Returns the distance of a value from the start of the axis.
    fn place(&self, value: u64, length: u64) -> u64 {
        let on = |value| match self.axis.scale {
            Scale::Linear => value,
            Scale::Logarithmic => log2(value),
        };
        let (low, high) = (self.marks.first().copied().map_or(0, on), self.marks.last().copied().map_or(1, on));
        (on(value).saturating_sub(low) * length / (high - low).max(1)).min(length)
    }
}

/// Returns the numbers 1, 2, 5, 10, 20, 50 and so on.
fn steps() -> impl Iterator<Item = u64> + Clone {
    (0..18).flat_map(|zeros| [1, 2, 5].map(|digit| digit * 10_u64.pow(zeros)))
}

impl Unit {
    /// Formats a number: `20 ms`, `0.1 %`, `1,000`.
    #[must_use]
    pub fn text(self, value: u64) -> String {
        let part = |value: u64, of: u64, unit: &str| {
            let tenths = value * 10 / of;
            let dot = if tenths.is_multiple_of(10) { String::new() } else { format!(".{}", tenths % 10) };
            format!("{}{dot}\u{a0}{unit}", thousands(tenths / 10))
        };
        match self {
            Self::Count => thousands(value),
            Self::Share if value > 0 && value < 1_000 => {
                format!("0.{:04}", value).trim_end_matches('0').to_string() + "\u{a0}%"
            }
            Self::Share => part(value, 10_000, "%"),
            Self::Time if value < 1_000 => part(value, 1, if value == 0 { "s" } else { "µs" }),
            Self::Time if value < 1_000_000 => part(value, 1_000, "ms"),
            Self::Time => part(value, 1_000_000, "s"),
        }
    }
}

impl Chart {
    /// Returns the points of a line that the scales can show.
    fn shown<'a>(&self, line: &'a Line) -> impl Iterator<Item = (u64, u64)> + Clone + use<'a> {
        let [x, y] = [self.x, self.y].map(|axis| axis.scale == Scale::Logarithmic);
        line.points.iter().copied().filter(move |&(at, value)| !(x && at == 0 || y && value == 0))
    }

    /// Returns the chart as a picture. It takes the colour of its text from the page around it.
    #[must_use]
    pub fn svg(&self) -> String {
        let points = || self.lines.iter().flat_map(|line| self.shown(line));
        let (x, y) =
            (Ruler::new(self.x, points().map(|point| point.0)), Ruler::new(self.y, points().map(|point| point.1)));
        let (width, height) = (RIGHT - LEFT, BOTTOM - TOP);
        let rows = u64::try_from(self.lines.len()).unwrap_or(0);
        let total = HEIGHT + rows * LEGEND_ROW + 6;
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {total}\" role=\"img\" aria-label=\"{title}\" \
             font-family=\"system-ui, sans-serif\" font-size=\"12\" fill=\"currentColor\">\
             <text x=\"{LEFT}\" y=\"16\" font-size=\"13\" font-weight=\"600\">{title}</text>",
            title = escape(self.title)
        );
        let mut add = |text: core::fmt::Arguments<'_>| svg.write_fmt(text).expect("a string takes any text");
        for &mark in &x.marks {
            let at = LEFT + x.place(mark, width);
            add(format_args!("<path d=\"M{at} {TOP}V{BOTTOM}\" stroke=\"currentColor\" opacity=\".15\"/>"));
            let anchor = if at == RIGHT { "end" } else { "middle" };
            let text = self.x.unit.text(mark);
            add(format_args!("<text x=\"{at}\" y=\"{}\" text-anchor=\"{anchor}\">{text}</text>", BOTTOM + 16));
        }
        for &mark in &y.marks {
            let at = BOTTOM - y.place(mark, height);
            add(format_args!("<path d=\"M{LEFT} {at}H{RIGHT}\" stroke=\"currentColor\" opacity=\".15\"/>"));
            add(format_args!(
                "<text x=\"{}\" y=\"{}\" text-anchor=\"end\">{}</text>",
                LEFT - 6,
                at + 4,
                self.y.unit.text(mark)
            ));
        }
        add(format_args!(
            "<text x=\"{RIGHT}\" y=\"{}\" text-anchor=\"end\">{}</text>",
            BOTTOM + 34,
            escape(self.x.name)
        ));
        add(format_args!("<text x=\"{RIGHT}\" y=\"16\" text-anchor=\"end\">{}</text>", escape(self.y.name)));
        for ((line, (color, dashes)), row) in self.lines.iter().zip(STROKES.iter().cycle()).zip(0..) {
            let mut path = String::new();
            for (at, value) in self.shown(line) {
                let start = if path.is_empty() { 'M' } else { 'L' };
                // Writing to a string cannot fail.
                let _ = write!(path, "{start}{} {}", LEFT + x.place(at, width), BOTTOM - y.place(value, height));
            }
            let stroke = format!("fill=\"none\" stroke=\"{color}\" stroke-width=\"2\" stroke-dasharray=\"{dashes}\"");
            let legend = HEIGHT + row * LEGEND_ROW;
            add(format_args!("<path d=\"{path}\" {stroke}/><path d=\"M{LEFT} {legend}h28\" {stroke}/>"));
            add(format_args!("<text x=\"{}\" y=\"{}\">{}</text>", LEFT + 36, legend + 4, escape(&line.name)));
        }
        svg + "</svg>"
    }

    /// Returns all points as a table with commas. Times are in microseconds, and shares in parts per million.
    #[must_use]
    pub fn csv(&self) -> String {
        let name = |axis: &Axis| {
            let unit = match axis.unit {
                Unit::Time => " (µs)",
                Unit::Share => " (ppm)",
                Unit::Count => "",
            };
            format!("{}{unit}", axis.name)
        };
        let mut csv = format!("line,{},{}\n", name(&self.x), name(&self.y));
        for line in &self.lines {
            for (at, value) in &line.points {
                // Writing to a string cannot fail.
                let _ = writeln!(csv, "{},{at},{value}", cell(&line.name));
            }
        }
        csv
    }
}

/// Escapes a text for SVG or HTML, also inside of double quotes.
#[must_use]
pub fn escape(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(&printable(text)).into_owned()
}

/// Replaces the characters that XML forbids.
fn printable(text: &str) -> String {
    let forbidden = |character: char| {
        (character.is_control() && !matches!(character, '\n' | '\t')) || matches!(character, '\u{fffe}' | '\u{ffff}')
    };
    text.chars().map(|character| if forbidden(character) { '\u{fffd}' } else { character }).collect()
}

/// Returns a text as a cell of a table with commas. Spreadsheets would compute a cell that begins like a formula.
fn cell(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r', '\n']);
    format!("\"{}{}\"", if formula { "'" } else { "" }, printable(text).replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use alloc::vec;

    use super::*;

    #[test]
    fn logarithms_are_exact_to_three_digits() {
        for (value, expected) in [(1, 0), (2, 1024), (3, 1623), (10, 3401), (1_000_000, 20_409)] {
            assert_eq!(log2(value), expected, "{value}");
        }
        assert_eq!(log2(u64::MAX), 65_535);
    }

    #[test]
    fn axes_have_round_marks() {
        let marks = |scale, values: &[u64]| {
            Ruler::new(Axis { name: "", unit: Unit::Count, scale }, values.iter().copied()).marks
        };
        assert_eq!(marks(Scale::Linear, &[3, 42]), [0, 10, 20, 30, 40, 50]);
        assert_eq!(marks(Scale::Logarithmic, &[3, 42]), [2, 5, 10, 20, 50]);
        assert_eq!(marks(Scale::Logarithmic, &[30, 70_000]), [10, 100, 1_000, 10_000, 100_000]);
        assert_eq!(marks(Scale::Linear, &[]), [0, 1]);
    }

    #[test]
    fn numbers_have_their_units() {
        for (unit, value, text) in [
            (Unit::Time, 20, "20 µs"),
            (Unit::Time, 1_500, "1.5 ms"),
            (Unit::Time, 2_000_000, "2 s"),
            (Unit::Share, 1_000_000, "100 %"),
            (Unit::Share, 1_000, "0.1 %"),
            (Unit::Share, 100, "0.01 %"),
            (Unit::Count, 20_000, "20,000"),
        ] {
            assert_eq!(unit.text(value).replace('\u{a0}', " "), text);
        }
    }

    #[test]
    fn a_chart_is_saved_as_a_picture_and_as_a_table() {
        let axis = |name, unit, scale| Axis { name, unit, scale };
        let chart = Chart {
            title: "A & B",
            x: axis("time", Unit::Time, Scale::Linear),
            y: axis("share", Unit::Share, Scale::Logarithmic),
            lines: vec![Line { name: "a \"b\"".into(), points: vec![(0, 1_000_000), (10, 0)] }],
        };
        assert_eq!(chart.csv(), "line,time (µs),share (ppm)\n\"a \"\"b\"\"\",0,1000000\n\"a \"\"b\"\"\",10,0\n");
        let svg = chart.svg();
        assert!(svg.contains("A &amp; B") && svg.ends_with("</svg>"), "{svg}");
    }

    #[test]
    fn names_cannot_break_a_picture_or_a_table() {
        assert_eq!(escape("a\u{1}<\u{ffff}"), "a\u{fffd}&lt;\u{fffd}");
        for (name, expected) in
            [("a", "\"a\""), ("=1+1", "\"'=1+1\""), ("\t@A1", "\"'\t@A1\""), ("a\u{1b}", "\"a\u{fffd}\"")]
        {
            assert_eq!(cell(name), expected);
        }
    }
}
