//! The versions for Undo and Redo, in the form that survives a reload.

use serde::{Deserialize, Serialize};

use super::{Draft, Editor};

/// The most bytes of text in each direction. The page saves them after each pause in typing.
const BYTES_MAX: usize = 100_000;

/// The texts of both fields in each version. The last version of a list is the nearest one.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Versions {
    earlier: Vec<(String, String)>,
    later: Vec<(String, String)>,
}

/// Returns the texts of the last drafts that fit into [`BYTES_MAX`].
fn texts(drafts: &[Draft]) -> Vec<(String, String)> {
    let mut bytes = 0;
    let beyond = drafts.iter().rposition(|draft| {
        bytes += draft.logs.len() + draft.then.len();
        bytes > BYTES_MAX
    });
    let fitting = &drafts[beyond.map_or(0, |beyond| beyond + 1)..];
    fitting.iter().map(|draft| (draft.logs.to_string(), draft.then.to_string())).collect()
}

fn drafts(texts: Vec<(String, String)>) -> Vec<Draft> {
    texts.into_iter().map(|(logs, then)| Draft { logs: logs.into(), then: then.into(), ..Draft::default() }).collect()
}

impl Editor {
    pub(crate) fn versions(&self) -> Versions {
        Versions { earlier: texts(&self.earlier), later: texts(&self.later) }
    }

    pub(in crate::state) fn with_versions(draft: Draft, Versions { earlier, later }: Versions) -> Self {
        Self { earlier: drafts(earlier), later: drafts(later), ..Self::new(draft) }
    }
}
