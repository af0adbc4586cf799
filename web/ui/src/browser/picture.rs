//! Exports a part of the page as a picture. The picture contains all styles, so it does not need the page.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};

use js_sys::{Array, Object, Reflect};
use raftarium_sim::chart::escape;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleDeclaration, DomRect, Element, HtmlCanvasElement, HtmlImageElement, Node,
    Url, XmlSerializer,
};

use crate::browser::{document, window};

/// The number of PNG pixels per pixel of the page. The picture is sharp even on a poster.
const SHARPNESS: f64 = 3.0;

/// The visible styles of a shape.
const STYLES: [&str; 19] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-dashoffset",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "font-style",
    "letter-spacing",
    "text-anchor",
    "dominant-baseline",
    "paint-order",
    "visibility",
];

/// The space around the parts of the picture, and the size of its sentence.
const GAP: f64 = 24.0;
const TYPE: f64 = 22.0;

/// Returns the `parts` of the page side by side as SVG text, below a `heading` and a sentence.
///
/// # Errors
///
/// If the browser cannot draw.
pub(crate) fn svg(heading: &str, sentence: &str, parts: &[Element]) -> Result<String, JsValue> {
    let colours = Colours::new()?;
    let tallest = parts.iter().map(|part| part.get_bounding_client_rect().height().ceil()).fold(0.0, f64::max);
    let drawn = parts.iter().map(|part| Part::new(part, tallest, &colours)).collect::<Result<Vec<_>, _>>()?;
    let width = drawn.iter().map(|part| part.width + GAP).sum::<f64>() + GAP;
    let body = style(&document().body().ok_or(JsValue::NULL)?.into())?;
    let (ink, family) = (body.get_property_value("color")?, body.get_property_value("font-family")?);
    // A file lacks the typeface of the page, so its lines are measured without it.
    let family = family.trim_start_matches("Inter, ");
    let family = family.replace('"', "'");
    let mut inside = format!(
        "<text x=\"{GAP}\" y=\"{}\" fill=\"{ink}\" font-size=\"15\" opacity=\"0.75\">{}</text>",
        GAP + 12.0,
        escaped(heading)
    );
    colours.context.set_font(&format!("600 {TYPE}px {family}"));
    let mut top = GAP + 12.0;
    for line in lines(sentence, |line| Ok(colours.context.measure_text(line)?.width() <= width - 2.0 * GAP))? {
        top += 30.0;
        let line = escaped(&line);
        inside += &format!(
            "<text x=\"{GAP}\" y=\"{top}\" fill=\"{ink}\" font-size=\"{TYPE}\" font-weight=\"600\">{line}</text>"
        );
    }
    top += GAP;
    let mut x = GAP;
    for Part { width, height, view, inside: part } in &drawn {
        let y = top + (tallest - height) / 2.0;
        inside +=
            &format!("<svg x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" viewBox=\"{view}\">{part}</svg>");
        x += width + GAP;
    }
    let height = top + tallest + GAP;
    let panel = parts.first().map(|part| part.closest(".panel")).transpose()?.flatten();
    let ground = panel.map(|panel| style(&panel)?.get_property_value("background-color")).transpose()?;
    let ground = colours.plain(&ground.unwrap_or_default());
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" font-family=\"{family}\">\
         <rect width=\"100%\" height=\"100%\" fill=\"{ground}\"/>{inside}</svg>\n"
    ))
}

/// A part of the page in the picture.
struct Part {
    width: f64,
    height: f64,
    view: String,
    inside: String,
}

impl Part {
    /// Draws `place`. Tables become larger, up to the height `tallest`, because a picture has no window to fit into.
    fn new(place: &Element, tallest: f64, colours: &Colours) -> Result<Self, JsValue> {
        const LARGER: f64 = 1.5;
        let rect = place.get_bounding_client_rect();
        let (width, height) = (rect.width().ceil(), rect.height().ceil());
        let (inside, width, scale) = if place.query_selector("svg, canvas")?.is_some() {
            (shapes(place, colours)?, width, 1.0)
        } else {
            let (inside, right) = html(place, colours)?;
            (inside, width.min(right.ceil() + 8.0), (tallest / height.max(1.0)).clamp(1.0, LARGER))
        };
        let view = format!("0 0 {width} {height}");
        Ok(Self { width: (width * scale).ceil(), height: (height * scale).ceil(), view, inside })
    }
}

/// Divides `text` into lines that fit.
fn lines(text: &str, fits: impl Fn(&str) -> Result<bool, JsValue>) -> Result<Vec<String>, JsValue> {
    let mut lines = vec![String::new()];
    for word in text.split_whitespace() {
        let last = lines.last_mut().expect("there is always a line");
        let longer = if last.is_empty() { word.to_owned() } else { format!("{last} {word}") };
        if last.is_empty() || fits(&longer)? { *last = longer } else { lines.push(word.to_owned()) }
    }
    Ok(lines)
}

/// Returns `text` as one line of SVG.
fn escaped(text: &str) -> String {
    escape(&text.replace(char::is_control, " ").replace('\u{200b}', ""))
}

/// Returns the pictures inside of `place`. Canvases become images.
fn shapes(place: &Element, colours: &Colours) -> Result<String, JsValue> {
    let outer = place.get_bounding_client_rect();
    let mut inside = String::new();
    let children = place.children();
    for child in (0..children.length()).filter_map(|at| children.item(at)) {
        let rect = child.get_bounding_client_rect();
        let (x, y) = (rect.x() - outer.x(), rect.y() - outer.y());
        let frame = format!("x=\"{x}\" y=\"{y}\" width=\"{}\" height=\"{}\"", rect.width(), rect.height());
        if let Some(canvas) = child.dyn_ref::<HtmlCanvasElement>().filter(|_| rect.width() > 0.0) {
            inside += &format!("<image {frame} href=\"{}\"/>", canvas.to_data_url()?);
        } else if child.tag_name() == "svg" {
            let copy = copy(&child, colours)?;
            for (name, value) in [("x", x), ("y", y), ("width", rect.width()), ("height", rect.height())] {
                copy.set_attribute(name, &value.to_string())?;
            }
            inside += &XmlSerializer::new()?.serialize_to_string(&copy)?;
        }
    }
    Ok(inside)
}

/// Returns the boxes and texts inside of `place`, and the right edge of the last box with a border.
fn html(place: &Element, colours: &Colours) -> Result<(String, f64), JsValue> {
    let mut right = 0.0_f64;
    let outer = place.get_bounding_client_rect();
    let mut inside = String::new();
    // Elements that stay while the others scroll cover them, so they are drawn later.
    let mut roots = VecDeque::from([place.clone()]);
    while let Some(root) = roots.pop_front() {
        let mut open = vec![root.clone()];
        while let Some(element) = open.pop() {
            let (seen, rect) = (style(&element)?, element.get_bounding_client_rect());
            let get = |name: &str| seen.get_property_value(name);
            // An element without a height can still hold others.
            let is_flat = rect.height() < 2.0 && element.child_element_count() == 0;
            if rect.width() < 2.0 || is_flat || get("visibility")? == "hidden" {
                continue;
            }
            if element != root && get("position")? == "sticky" {
                roots.push_back(element);
                continue;
            }
            let (x, y) = (rect.x() - outer.x(), rect.y() - outer.y());
            let border = js_sys::parse_float(&get("border-left-width")?);
            if border > 0.0 {
                right = right.max(x + rect.width());
            }
            let edge = if border > 0.0 { colours.plain(&get("border-left-color")?) } else { "none".to_owned() };
            let dashes = if get("border-left-style")? == "dashed" { "4 3" } else { "none" };
            inside += &format!(
                "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\" fill=\"{}\" stroke=\"{edge}\" stroke-width=\"{border}\" stroke-dasharray=\"{dashes}\"/>",
                x + border / 2.0,
                y + border / 2.0,
                rect.width() - border,
                rect.height() - border,
                js_sys::parse_float(&get("border-top-left-radius")?),
                colours.plain(&get("background-color")?),
            );
            let size = js_sys::parse_float(&get("font-size")?);
            let (ink, weight) = (colours.plain(&get("color")?), get("font-weight")?);
            let mut write = |text: &str, x: f64, middle: f64, size: f64| {
                let (y, text) = (middle + 0.36 * size, escaped(text));
                inside += &format!(
                    "<text x=\"{x}\" y=\"{y}\" fill=\"{ink}\" font-size=\"{size}\" font-weight=\"{weight}\">{text}</text>"
                );
            };
            // The term of an entry is in its corner.
            if let Some(term) = element.get_attribute("data-term") {
                let middle = if rect.height() < 36.0 { rect.height() / 2.0 } else { 9.0 };
                write(&term, x + 5.0, y + middle, 10.0);
            }
            let nodes = element.child_nodes();
            for node in (0..nodes.length()).filter_map(|at| nodes.item(at)) {
                if let Some(child) = node.dyn_ref::<Element>() {
                    open.push(child.clone());
                } else if node.node_type() == Node::TEXT_NODE {
                    for (line, at) in written(&node)? {
                        // Some texts are cut off after two lines.
                        if at.bottom() <= rect.bottom() + 2.0 {
                            if element.get_attribute("role").as_deref() != Some("columnheader") {
                                right = right.max(at.right() - outer.x());
                            }
                            write(&line, at.x() - outer.x(), at.y() - outer.y() + at.height() / 2.0, size);
                        }
                    }
                }
            }
        }
    }
    Ok((inside, right))
}

/// Returns the lines of a text on the page, with their places.
fn written(node: &Node) -> Result<Vec<(String, DomRect)>, JsValue> {
    let text = node.text_content().unwrap_or_default();
    let (range, mut lines, mut from) = (document().create_range()?, Vec::<(String, DomRect)>::new(), 0);
    for word in text.split_inclusive([' ', '\u{200b}']) {
        let until = from + word.encode_utf16().count() as u32;
        range.set_start(node, from)?;
        range.set_end(node, until)?;
        from = until;
        let rect = range.get_bounding_client_rect();
        match lines.last_mut() {
            Some((line, at)) if (at.y() - rect.y()).abs() < 2.0 => line.push_str(word),
            _ => lines.push((word.to_owned(), rect)),
        }
    }
    Ok(lines)
}

/// Converts `svg` to a PNG, and calls `hear` with it. `None` if the browser cannot do this.
pub(crate) fn png(svg: &str, hear: impl Fn(Option<Blob>) + Clone + 'static) {
    let missed = hear.clone();
    if start_png(svg, hear).is_err() {
        missed(None);
    }
}

fn start_png(svg: &str, hear: impl Fn(Option<Blob>) + Clone + 'static) -> Result<(), JsValue> {
    let options = web_sys::BlobPropertyBag::new();
    options.set_type("image/svg+xml");
    let blob = Blob::new_with_str_sequence_and_options(&Array::of1(&svg.into()), &options)?;
    let url = Url::create_object_url_with_blob(&blob)?;
    let image = HtmlImageElement::new()?;
    let drawn = {
        let (image, url, hear) = (image.clone(), url.clone(), hear.clone());
        Closure::once(move || {
            let missed = hear.clone();
            let done = paint(&image, hear);
            let _ = Url::revoke_object_url(&url);
            if done.is_err() {
                missed(None);
            }
        })
    };
    let failed = Closure::once(move || hear(None));
    image.set_onload(Some(drawn.as_ref().unchecked_ref()));
    image.set_onerror(Some(failed.as_ref().unchecked_ref()));
    drawn.forget();
    failed.forget();
    image.set_src(&url);
    Ok(())
}

fn paint(image: &HtmlImageElement, hear: impl Fn(Option<Blob>) + 'static) -> Result<(), JsValue> {
    let (width, height) = (f64::from(image.natural_width()) * SHARPNESS, f64::from(image.natural_height()) * SHARPNESS);
    let (canvas, context) = canvas(width as u32, height as u32)?;
    context.draw_image_with_html_image_element_and_dw_and_dh(image, 0.0, 0.0, width, height)?;
    let done = Closure::once(move |blob: JsValue| hear(blob.dyn_into().ok()));
    canvas.to_blob(done.as_ref().unchecked_ref())?;
    done.forget();
    Ok(())
}

fn canvas(width: u32, height: u32) -> Result<(HtmlCanvasElement, CanvasRenderingContext2d), JsValue> {
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
    Ok((canvas, context))
}

fn style(element: &Element) -> Result<CssStyleDeclaration, JsValue> {
    window().get_computed_style(element)?.ok_or(JsValue::NULL)
}

/// Copies `svg` with all of its styles, but without hidden elements.
fn copy(svg: &Element, colours: &Colours) -> Result<Element, JsValue> {
    let copy: Element = svg.clone_node_with_deep(true)?.unchecked_into();
    let (shapes, copies) = (svg.query_selector_all("*")?, copy.query_selector_all("*")?);
    let pairs = (0..shapes.length()).filter_map(|at| Some((shapes.item(at)?, copies.item(at)?)));
    let mut unseen = Vec::new();
    for (shape, copy) in pairs {
        let (shape, copy): (Element, Element) = (shape.unchecked_into(), copy.unchecked_into());
        let seen = style(&shape)?;
        if seen.get_property_value("display")? == "none" {
            unseen.push(copy);
            continue;
        }
        let mut text = String::new();
        for name in STYLES {
            let value = seen.get_property_value(name)?;
            if !value.is_empty() {
                text += &format!("{name}:{};", colours.plain(&value));
            }
        }
        copy.set_attribute("style", &text)?;
        for name in ["class", "tabindex", "role"] {
            copy.remove_attribute(name)?;
        }
    }
    unseen.iter().for_each(Element::remove);
    for name in ["class", "style", "role", "aria-label", "tabindex"] {
        copy.remove_attribute(name)?;
    }
    Ok(copy)
}

/// Converts colours to a form that every graphics program knows. Browsers return mixed colours in a newer form.
struct Colours {
    context: CanvasRenderingContext2d,
    known: RefCell<BTreeMap<String, String>>,
}

impl Colours {
    fn new() -> Result<Self, JsValue> {
        let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
        // The browser then keeps the canvas where reading is fast.
        let options = Object::new();
        Reflect::set(&options, &"willReadFrequently".into(), &true.into())?;
        let context = canvas.get_context_with_context_options("2d", &options)?.ok_or(JsValue::NULL)?.unchecked_into();
        Ok(Self { context, known: RefCell::default() })
    }

    fn plain(&self, value: &str) -> String {
        if !value.starts_with("color(") && !value.starts_with("oklab(") && !value.starts_with("oklch(") {
            return value.to_owned();
        }
        let mut known = self.known.borrow_mut();
        known.entry(value.to_owned()).or_insert_with(|| self.read(value).unwrap_or_else(|_| value.to_owned())).clone()
    }

    fn read(&self, value: &str) -> Result<String, JsValue> {
        self.context.clear_rect(0.0, 0.0, 1.0, 1.0);
        self.context.set_fill_style_str(value);
        self.context.fill_rect(0.0, 0.0, 1.0, 1.0);
        let dot = self.context.get_image_data(0.0, 0.0, 1.0, 1.0)?.data().0;
        let [red, green, blue, alpha] = dot[..] else { return Err(JsValue::NULL) };
        Ok(match alpha {
            u8::MAX => format!("rgb({red},{green},{blue})"),
            alpha => format!("rgba({red},{green},{blue},{}%)", u32::from(alpha) * 100 / 255),
        })
    }
}
