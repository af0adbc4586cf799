//! Writes a strip as one SVG file, for a forum or a slide. All sizes are in pixels.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write;

use super::strip::GUTTER;
use super::svg::{RED, text};
use super::wrap::wrapped;
use super::{Layout, Moment, Note, Strip, draw_legend};

const MARGIN: usize = 16;
const TEXT_LINE: usize = 17;
const PICTURE_MIN: usize = 200;

impl Strip {
    /// Returns the pictures with their captions and a legend. They begin a new row where they would exceed `width` pixels.
    #[must_use]
    pub fn to_svg(&self, width: usize) -> String {
        let layout = self.layout();
        let slot = self.width(layout).max(PICTURE_MIN) + MARGIN;
        let per_row = (width.saturating_sub(MARGIN) / slot).min(self.moments.len()).max(1);
        let width = MARGIN + per_row * slot;

        let mut body = String::new();
        let mut bottom = 0;
        if !self.rules.is_empty() {
            bottom = draw_text(&mut body, MARGIN, MARGIN / 2, "", &wrapped(&self.rules, width - 2 * MARGIN));
        }

        for (row, moments) in self.moments.chunks(per_row).enumerate() {
            // The pictures of a row begin at the same height, below the longest caption.
            let captions =
                Vec::from_iter(moments.iter().map(|moment| wrapped(&moment.caption(), slot - MARGIN - GUTTER)));
            let caption_height = captions.iter().map(Vec::len).max().unwrap_or(0) * TEXT_LINE + MARGIN / 2;

            let top = bottom + MARGIN / 2;
            for (column, (moment, caption)) in moments.iter().zip(&captions).enumerate() {
                _ = write!(body, r#"<g aria-label="Picture" transform="translate({} {top})">"#, MARGIN + column * slot);
                text(&mut body, 0, TEXT_LINE, r#" font-weight="700""#, &self.name_of(row * per_row + column));
                draw_text(&mut body, GUTTER, 0, "", caption);

                _ = write!(body, r#"<g transform="translate(0 {caption_height})">"#);
                let height = draw_with_notes(&mut body, moment, layout, slot - MARGIN);
                body.push_str("</g></g>\n");
                bottom = bottom.max(top + caption_height + height + MARGIN / 2);
            }
        }

        _ = write!(body, r#"<g aria-label="Legend" transform="translate({MARGIN})">"#);
        let height = draw_legend(&mut body, &self.pictures(), bottom, width - MARGIN) + MARGIN;
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             font-family=\"system-ui, sans-serif\" font-size=\"12\" fill=\"#1b1f24\" role=\"img\">\n<title>Raft logs</title>\n\
             <rect width=\"{width}\" height=\"{height}\" fill=\"#fff\"/>\n{body}</g></svg>\n"
        )
    }
}

/// Draws a picture with the notes below it, and returns their lower edge.
fn draw_with_notes(svg: &mut String, moment: &Moment, layout: Layout, width: usize) -> usize {
    let mut bottom = moment.draw(svg, layout);
    for note in &moment.notes {
        let (look, words) = match note {
            Note::Plain(words) => (String::new(), words),
            Note::Harm(words) => (format!(r#" fill="{RED}""#), words),
        };
        bottom = draw_text(svg, GUTTER, bottom, &look, &wrapped(words, width - GUTTER));
    }
    bottom
}

/// Draws lines from `top` downwards, and returns their lower edge.
fn draw_text(svg: &mut String, x: usize, top: usize, look: &str, lines: &[String]) -> usize {
    let mut baseline = top;
    for line in lines {
        baseline += TEXT_LINE;
        text(svg, x, baseline, look, line);
    }
    baseline
}
