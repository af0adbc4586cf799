//! Prepares a canvas for a new picture.

use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::browser::shape::shape;
use crate::widgets::geometry::Size;

/// Clears `canvas` and returns its context. Lengths are in pixels of the page, and the resolution matches the screen.
pub(crate) fn fit(canvas: &HtmlCanvasElement, size: Size) -> Option<CanvasRenderingContext2d> {
    let sharp = shape().sharp;
    let (width, height) = ((size.width * sharp) as u32, (size.height * sharp) as u32);
    let context = canvas.get_context("2d").ok()??.dyn_into::<CanvasRenderingContext2d>().ok()?;

    if (canvas.width(), canvas.height()) == (width, height) {
        context.clear_rect(0.0, 0.0, size.width, size.height);
    } else {
        // A new size also clears the canvas.
        canvas.set_width(width);
        canvas.set_height(height);
        context.scale(sharp, sharp).ok()?;
        context.set_line_cap("round");
    }
    Some(context)
}
