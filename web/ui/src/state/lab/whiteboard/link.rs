//! The address of a whiteboard. `docs/contributing/stored-data.md` describes its parameters.

use std::fmt::Write;

use raftarium_sim::ShareError;
use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::share::text;
use raftarium_sim::whiteboard::{EXAMPLES, Property, upgrade_from};

use super::{Chosen, Draft, Question};
use crate::addresses::Route;
use crate::state::address::{AddressError, number, short};

/// The name of the route.
pub(crate) const WHITEBOARD: &str = "whiteboard";
const QUESTIONS: [(&str, Question); 7] = [
    ("election", Question::Election),
    ("entry", Question::Entry),
    ("committed", Question::Entries(Property::Committed)),
    ("safe", Question::Entries(Property::Safe)),
    ("lost", Question::Entries(Property::CanBeLost)),
    ("origin", Question::Origin),
    ("harm", Question::Harm),
];

impl Draft {
    /// Returns the address, from `#` on.
    ///
    /// # Errors
    ///
    /// If the text is too long.
    pub(crate) fn to_link(&self) -> Result<String, ShareError> {
        let mut link = match self.example() {
            Some(example) if *example == EXAMPLES[0] => format!("#{WHITEBOARD}"),
            Some(example) => format!("#{WHITEBOARD}={}", example.name),
            None => format!("#{WHITEBOARD}={}", text::whiteboard_to_link(&self.text())?),
        };

        let Chosen { entry, server, voter, question } = self.chosen;
        let question = QUESTIONS.iter().find(|(_, known)| Some(*known) == question);
        let parameters = [
            ("step", (self.step > 0).then(|| self.step.to_string())),
            ("entry", entry.map(|entry| format!("{}-{}", entry.index, entry.term))),
            ("server", server.map(|position| (position + 1).to_string())),
            ("voter", voter.map(|position| (position + 1).to_string())),
            ("answer", question.map(|(name, _)| (*name).to_owned())),
        ];
        for (name, value) in parameters {
            _ = value.map(|value| write!(link, "&{name}={value}"));
        }
        Ok(link)
    }

    /// Reads the route [`WHITEBOARD`]. Ignores unknown and invalid parameters.
    ///
    /// # Errors
    ///
    /// If the text is damaged, or if no example has the name.
    pub(crate) fn from_route(route: &Route) -> Result<Self, AddressError> {
        let given = route.head.value.as_deref().unwrap_or(EXAMPLES[0].name);
        let mut draft = match EXAMPLES.iter().find(|example| example.name == given) {
            Some(example) => Self::of(example.text),
            None if given.contains('.') => Self::of(&stored_text(given).map_err(AddressError::Whiteboard)?),
            None => return Err(AddressError::Example { given: short(given) }),
        };

        let count = |value: &str| usize::try_from(number(value)?).ok();
        let position = |value: &str| count(value)?.checked_sub(1);
        for parameter in &route.parameters {
            let value = parameter.text();
            let chosen = &mut draft.chosen;
            match parameter.name.as_str() {
                "step" => draft.step = count(value).unwrap_or(0),
                "entry" => chosen.entry = entry(value),
                "server" => chosen.server = position(value),
                "voter" => chosen.voter = position(value),
                "answer" => chosen.question = QUESTIONS.iter().find(|(name, _)| *name == value).map(|(_, it)| *it),
                _ => {}
            }
        }
        Ok(draft)
    }
}

/// Returns the text in a link of any version, in today's notation.
fn stored_text(characters: &str) -> Result<String, ShareError> {
    for notation in 1..=text::NOTATION {
        if let Some(text) = text::whiteboard_from_link(characters, notation) {
            return Ok(upgrade_from(notation, &text?));
        }
    }
    Err(ShareError::Damaged)
}

fn entry(value: &str) -> Option<EntryId> {
    let (index, term) = value.split_once('-')?;
    Some(EntryId::new(LogIndex(number(index)?), Term(number(term)?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::released;

    fn open(link: &str) -> Draft {
        Draft::from_route(&Route::of_intact(link.trim())).expect("a whiteboard")
    }

    #[test]
    fn a_link_of_version_1_keeps_its_notes() {
        let draft = open(&released("data/whiteboard-links/0.1.4-early-notes.txt"));
        assert_eq!(draft.then, "# Now the old leader is gone.\nS1 wins\n# heal\nS1 appends \"hello world\"");
        assert_eq!(draft.read().expect("a board").unread, []);
    }

    #[test]
    fn a_link_of_version_2_keeps_its_steps_and_its_unread_lines() {
        let draft = open(&released("data/whiteboard-links/0.1.4-early.txt"));
        assert_eq!(draft.then, "Now the old leader is gone.\nS1 wins\nheal\nS1 appends hello world");
        assert_eq!(open(&draft.to_link().expect("a link")), draft);
    }

    #[test]
    fn only_a_link_of_version_3_lets_a_restart_forget_the_vote() {
        let link = released("data/whiteboard-links/0.1.5-early.txt");
        assert_eq!(open(&link).logs, "3 servers\nwithout saving the vote");
        assert_eq!(open(&link.replace("=3.", "=2.")).logs, "3 servers\nwithout saving the vote before replying");
    }

    #[test]
    fn a_link_before_version_4_replicates_with_pipelining() {
        let link = released("data/whiteboard-links/0.1.6-early.txt");
        assert!(open(&link).then.ends_with("S2 replicates to S1"));
        assert!(open(&link.replace("=4.", "=3.")).then.ends_with("S2 replicates to S1 with pipelining"));
    }

    #[test]
    fn a_link_of_version_2_without_steps_keeps_its_line_for_the_search() {
        let draft = open("#whiteboard=2.M1YoTi0qSy0q5irPLMnILy1RKE4sy8xLVyjJSFUoyy9JBQA");
        assert_eq!(draft.logs, "3 servers\nwithout saving the vote");
    }
}
