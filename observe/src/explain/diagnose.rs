//! Finds the causes of each trouble in the timeline, and how certain they are. Without evidence, it names no cause.
//!
//! `findings` leads through these steps:
//!
//! 1. `case` collects the lines around one trouble, and `absence` reads the own log of each missed server.
//! 2. Each rule in `causes` proposes a `candidate`, with its evidence and its counter-evidence.
//! 3. `verdict` ranks the candidates. For the winner, `harm` corrects the trouble's effect, and `course` decides whether
//!    it still lasts. `judged` holds these results.
//! 4. `warnings` marks the explained lines. `unknowns` finds those that may hide another cause.
//! 5. `certainty` decides how sure each cause is. `situation` describes the cluster for its remedy.
//! 6. `gravity` picks the main incident. Without a fault, `all_clear` answers.
//! 7. `headline` names each incident, and `summary` states how the cluster is at the end of the logs.

mod absence;
mod all_clear;
mod candidate;
mod case;
mod causes;
mod certainty;
mod course;
pub(crate) mod findings;
mod gravity;
mod harm;
mod headline;
mod judged;
mod situation;
pub(crate) mod summary;
mod unknowns;
mod verdict;
pub(crate) mod warnings;
