//! Facts about a run: summaries, names and forms. They are plain data, and know nothing of the page.

pub(crate) mod branches;
pub(crate) mod chronicle;
pub(crate) mod clients;
pub(crate) mod diagram;
pub(crate) mod digest;
pub(crate) mod ease;
pub(crate) mod forks;
pub(crate) mod forms;
pub(crate) mod jump;
pub(crate) mod names;
pub(crate) mod numbering;
pub(crate) mod overwritten;
pub(crate) mod path;
pub(crate) mod pointed;
pub(crate) mod progress;
pub(crate) mod reach;
pub(crate) mod repairs;
pub(crate) mod request;
pub(crate) mod results;
pub(crate) mod route;
pub(crate) mod selection;
pub(crate) mod side;
pub(crate) mod slip;
pub(crate) mod sorts;
pub(crate) mod subject;
pub(crate) mod tasks;
