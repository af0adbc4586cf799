//! The answer to "What goes wrong?", for a forum or a terminal.

use alloc::format;
use alloc::string::String;

use super::page::{Form, Page};
use crate::whiteboard::{Harm, Whiteboard};

impl Whiteboard {
    /// Returns the result of a [search for harm](Self::search_harm) on this board. The board in the text ends with the harmful
    /// steps, so its Markdown plays them when it is pasted back.
    #[must_use]
    pub fn write_harm(&self, harm: &Harm, form: Form<'_>) -> String {
        let answer = self.answer();
        let mut page = Page::new(form, &harm.verdict, &answer);
        page.paragraph(&self.board.caveats().join(" "));
        page.sentences(&[&answer.cluster, &harm.reason, &harm.bounds, &harm.prices.join(" ")]);

        if answer.possible == Some(false) {
            page.sentences(&[&answer.origin.headline, &answer.origin.reason]);
        }
        if self.told_steps() > self.step && self.step == harm.after {
            let step = &answer.steps[self.step];
            let start = format!("The search begins before “{}”, which is impossible.", step.text);
            page.sentences(&[&start, &step.sentences.join(" ")]);
        }

        let mut board = self.text_up_to(harm.after);
        if !harm.steps.is_empty() {
            board = format!("{board}\n{}\n", harm.steps.join("\n"));
        }
        page.block("raft", &board);

        if let Some(own_rule) = &harm.own_rule {
            page.sentences(&[&own_rule.headline, &own_rule.reason]);
        }
        page.main_assumptions(&answer);
        page.finish()
    }
}
