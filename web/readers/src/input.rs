//! The files that a reader gets.

use std::ops::Range;

use wasm_bindgen::prelude::*;

/// A file that can be read piece by piece.
pub trait Input {
    /// Returns the name. The file of a folder has its path.
    fn name(&self) -> String;

    /// Returns the number of bytes.
    fn size(&self) -> u64;

    /// Returns the bytes in `range`, or fewer at the end of the file.
    ///
    /// # Errors
    ///
    /// The reason, as a part of a sentence.
    fn bytes(&self, range: Range<u64>) -> Result<Vec<u8>, String>;

    /// Reports that the reader has finished this number of bytes.
    fn report_progress(&self, _done: u64) {}
}

/// A file in memory.
pub struct Text<'a> {
    /// The name of the file.
    pub name: &'a str,
    /// Its content.
    pub bytes: &'a [u8],
}

impl Input for Text<'_> {
    fn name(&self) -> String {
        self.name.to_owned()
    }

    fn size(&self) -> u64 {
        self.bytes.len() as u64
    }

    fn bytes(&self, range: Range<u64>) -> Result<Vec<u8>, String> {
        Ok(self.bytes[range.start as usize..range.end.min(self.size()) as usize].to_vec())
    }
}

#[wasm_bindgen]
extern "C" {
    /// A file as `static/reader.js` offers it.
    pub type WorkerFile;

    #[wasm_bindgen(method, getter)]
    fn path(this: &WorkerFile) -> String;

    #[wasm_bindgen(method, getter)]
    fn length(this: &WorkerFile) -> f64;

    #[wasm_bindgen(method, catch)]
    fn slice(this: &WorkerFile, from: f64, to: f64) -> Result<Vec<u8>, JsValue>;

    #[wasm_bindgen(method)]
    fn report(this: &WorkerFile, done: f64);
}

impl Input for WorkerFile {
    fn name(&self) -> String {
        self.path()
    }

    fn size(&self) -> u64 {
        self.length() as u64
    }

    fn bytes(&self, range: Range<u64>) -> Result<Vec<u8>, String> {
        self.slice(range.start as f64, range.end as f64).map_err(|_| "the browser can't open it".to_owned())
    }

    fn report_progress(&self, done: u64) {
        self.report(done as f64);
    }
}
