//! Exports drawings as a picture. The picture contains all styles, so it does not need the page.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::{Array, Object, Reflect};
use raftarium_sim::chart::escape;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement, HtmlImageElement, Url,
    XmlSerializer,
};

use crate::browser::{document, window};

/// The number of PNG pixels per pixel of the page. The picture is sharp even on a poster.
const SHARPNESS: f64 = 3.0;
/// The longest side of a PNG, in pixels. Browsers refuse larger canvases.
const SIDE_MAX: f64 = 16_384.0;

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
/// Parts are centred within this height, at most.
const CENTRED_MAX: f64 = 700.0;

/// Returns the `drawn` parts side by side as SVG text, below a `heading`, a sentence and its `meter`.
///
/// # Errors
///
/// If the browser cannot draw.
pub(crate) fn svg(
    heading: &str,
    sentence: &str,
    meter: Option<&Drawing>,
    drawn: &[Drawing],
) -> Result<String, JsValue> {
    let colours = Colours::new()?;
    let tallest = drawn.iter().map(|part| part.height).fold(0.0, f64::max);
    let width = drawn.iter().map(|part| part.width + GAP).sum::<f64>() + GAP;
    let width = width.max(meter.map_or(0.0, |meter| meter.width + 2.0 * GAP));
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
    if let Some(Drawing { height, svg, .. }) = meter {
        top += GAP / 2.0;
        inside += &format!("<g transform=\"translate({GAP} {top})\" fill=\"{ink}\">{svg}</g>");
        top += height;
    }
    top += GAP;
    let mut x = GAP;
    for Drawing { width, height, svg } in drawn {
        // Beside very long logs, the cluster stays near the top.
        let y = top + (tallest.min(CENTRED_MAX) - height).max(0.0) / 2.0;
        inside += &format!("<svg x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" fill=\"{ink}\">{svg}</svg>");
        x += width + GAP;
    }
    let height = top + tallest + GAP;
    let ground = colours.plain(&body.get_property_value("background-color")?);
    Ok(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" font-family=\"{family}\">\
         <rect width=\"100%\" height=\"100%\" fill=\"{ground}\"/>{inside}</svg>\n"
    ))
}

/// A part of a picture, with its size in pixels.
pub(crate) struct Drawing {
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// The elements, without an `<svg>` around them.
    pub(crate) svg: String,
}

impl Drawing {
    /// Copies the shapes and the canvases inside of `place`.
    ///
    /// # Errors
    ///
    /// If the browser cannot draw.
    pub(crate) fn of(place: &Element) -> Result<Self, JsValue> {
        let rect = place.get_bounding_client_rect();
        Ok(Self { width: rect.width().ceil(), height: rect.height().ceil(), svg: shapes(place, &Colours::new()?)? })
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

/// Returns an address that contains `svg`, for an `<img>`.
pub(crate) fn address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", js_sys::encode_uri_component(svg))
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
    let (width, height) = (f64::from(image.natural_width()), f64::from(image.natural_height()));
    let sharpness = SHARPNESS.min(SIDE_MAX / width.max(height));
    let (width, height) = (width * sharpness, height * sharpness);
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
