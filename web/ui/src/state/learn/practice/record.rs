//! The results in each kind of question. They decide which kinds return, and outlast a visit.

use raftarium_sim::practice::Kind;

use super::Grade;
use crate::browser::storage;

const KEY: &str = "raftarium-practice";
/// The first word of the stored text.
const VERSION: &str = "1";
/// The right answers after which a missed kind is as frequent as the others again.
const OWED_MAX: u32 = 3;
/// Each owed answer makes a kind so much more frequent. A kind without any has the weight 1.
const OWED_WEIGHT: u32 = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Record([Tally; Kind::ALL.len()]);

/// The first answers in one kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    pub(crate) right: u32,
    pub(crate) asked: u32,
    /// The right answers that must still follow the last miss.
    pub(crate) owed: u32,
}

impl Tally {
    /// Reads `7/9/2`.
    fn read(text: &str) -> Option<Self> {
        let mut numbers = text.split('/').map(|number| number.parse().ok());
        let (right, asked, owed): (u32, u32, u32) = (numbers.next()??, numbers.next()??, numbers.next()??);
        (right <= asked).then_some(Self { right, asked, owed: owed.min(OWED_MAX) })
    }

    /// A kind that has never come up counts like one that is owed.
    fn weight(self) -> u64 {
        (1 + OWED_WEIGHT * self.owed.max((self.asked == 0).into())).into()
    }
}

impl Record {
    pub(super) fn load() -> Self {
        storage::get(KEY).and_then(|text| Self::read(&text)).unwrap_or_default()
    }

    /// Reads `1 safe=7/9/2 arise=1/1/0`, without its invalid words. `None` if the text has another version.
    pub(super) fn read(text: &str) -> Option<Self> {
        let tally = |kind: Kind| {
            let word = text.split(' ').find_map(|word| word.strip_prefix(kind.name())?.strip_prefix('='));
            word.and_then(Tally::read).unwrap_or_default()
        };
        (text.split(' ').next() == Some(VERSION)).then(|| Self(Kind::ALL.map(tally)))
    }

    pub(super) fn to_text(self) -> String {
        let word =
            |(kind, tally): (Kind, Tally)| format!(" {}={}/{}/{}", kind.name(), tally.right, tally.asked, tally.owed);
        VERSION.to_owned() + &String::from_iter(self.tallies().map(word))
    }

    pub(crate) fn tallies(self) -> impl Iterator<Item = (Kind, Tally)> + Clone {
        Kind::ALL.into_iter().zip(self.0)
    }

    /// Counts a first answer, and stores the record. The answers of other tabs stay.
    pub(super) fn note(&mut self, kind: Kind, verdict: Grade) {
        let stored = storage::get(KEY).as_deref().and_then(Self::read);
        *self = stored.unwrap_or(*self);

        let Some((_, tally)) = Kind::ALL.iter().zip(&mut self.0).find(|(other, _)| **other == kind) else { return };
        let Tally { right, asked, owed } = *tally;
        *tally = match verdict {
            Grade::Right => {
                Tally { right: right.saturating_add(1), asked: asked.saturating_add(1), owed: owed.saturating_sub(1) }
            }
            Grade::Wrong => Tally { right, asked: asked.saturating_add(1), owed: OWED_MAX },
            Grade::Revealed => return,
        };

        storage::save(KEY, stored.map(Self::to_text).as_deref(), &self.to_text());
    }

    /// Returns the kind for a random number. It differs from the `last` one.
    pub(super) fn draw(self, random: u64, last: Option<Kind>) -> Kind {
        let others = self.tallies().filter(|(kind, _)| Some(*kind) != last);
        let lots = Vec::from_iter(others.flat_map(|(kind, tally)| (0..tally.weight()).map(move |_| kind)));
        lots[(random % lots.len() as u64) as usize]
    }
}
