//! The functions of `static/easel.js`.

use wasm_bindgen::prelude::*;
use web_sys::HtmlCanvasElement;

#[wasm_bindgen]
extern "C" {
    /// Two canvases in one place: the page's own, and one for a worker.
    pub(crate) type Easel;

    #[wasm_bindgen(js_name = raftariumEasel)]
    pub(crate) fn easel(own: &HtmlCanvasElement, lent: &HtmlCanvasElement) -> Easel;

    /// Draws a sketch. `time` is that of its frame, or NaN if nothing moves.
    #[wasm_bindgen(method)]
    pub(crate) fn show(this: &Easel, numbers: &[f64], words: &str, time: f64);

    /// Ends the worker.
    #[wasm_bindgen(method)]
    pub(crate) fn close(this: &Easel);
}
