//! Switches between branches, and stores the data of the inactive ones.

use std::rc::Rc;

use raftarium_sim::BranchId;
use raftarium_sim::core::Instant;

use crate::facts::aims::Aimed;
use crate::facts::branches::Branches;
use crate::facts::digest::{Digest, Mark};
use crate::state::LiveRun;
use crate::state::lab::tools::journal::Journal;

/// The data of an inactive branch.
#[derive(Clone)]
pub(crate) struct Kept {
    pub(super) id: BranchId,
    digest: Rc<Digest>,
    read: usize,
    pub(super) together: Rc<Vec<(Instant, Instant)>>,
    pub(super) turns: Rc<Vec<Instant>>,
    pub(super) aims: Rc<Vec<Aimed>>,
    pub(super) journal: Rc<Journal>,
}

impl LiveRun {
    /// Takes the stored data of the branch that has just become active.
    pub(super) fn restore_branch(&mut self, id: BranchId) {
        let kept = Rc::make_mut(&mut self.kept);
        let found = match kept.iter().position(|kept| kept.id == id) {
            Some(position) => kept.swap_remove(position),
            None => Kept {
                id,
                digest: Rc::default(),
                read: 0,
                together: Rc::default(),
                turns: Rc::default(),
                aims: Rc::default(),
                journal: Rc::default(),
            },
        };

        self.digest = found.digest;
        self.read = found.read;
        self.together = found.together;
        self.turns = found.turns;
        self.aims = found.aims;
        self.journal = found.journal;
        self.undone = false;
    }

    /// Returns the data of the active branch.
    pub(crate) fn kept_here(&self) -> Kept {
        let Self { digest, read, together, turns, aims, journal, .. } = self;
        let id = self.timeline.borrow().branch();
        Kept {
            id,
            digest: Rc::clone(digest),
            read: *read,
            together: Rc::clone(together),
            turns: Rc::clone(turns),
            aims: Rc::clone(aims),
            journal: Rc::clone(journal),
        }
    }

    /// Stores `left` if another branch is active now. Returns whether it did.
    pub(crate) fn keep_if_left(&mut self, left: Kept) -> bool {
        let has_left = left.id != self.timeline.borrow().branch();
        if has_left {
            Rc::make_mut(&mut self.kept).push(left);
        }
        has_left
    }

    /// Reads the branches from the timeline.
    pub(crate) fn look_at_branches(&mut self) {
        const NONE: &[Mark] = &[];
        let marks =
            |id: BranchId| self.kept.iter().find(|kept| kept.id == id).map_or(NONE, |kept| &kept.digest.marks[..]);
        self.branches = Rc::new(Branches::of(&self.timeline.borrow(), marks));
    }
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::fixture::{after, at, crash, start};
    use crate::state::{PanelAction, RunAction, State};

    /// Returns two states with different branches: S1 crashes after one second in the first, and S2 in the second. The
    /// second state knows both branches.
    fn forked() -> (Rc<State>, Rc<State>) {
        let start = start();
        let first = after(start, [at(1_000), crash(1), at(2_000)]);
        let second = after(Rc::clone(&first), [RunAction::Undo.into(), crash(2), at(2_500)]);
        (first, second)
    }

    #[test]
    fn a_new_command_after_undo_keeps_both_branches() {
        let (first, second) = forked();
        assert!(first.run.branches.lanes.is_empty());
        let [lane] = &second.run.branches.lanes[..] else { panic!("{:?}", second.run.branches) };
        assert_eq!(lane.what, "S1 loses power.");
        assert_eq!(lane.end, Instant::from_millis(2_000));
        assert!(!lane.marks.is_empty() && lane.marks.iter().all(|mark| mark.at >= lane.from));
    }

    #[test]
    fn a_branch_returns_unchanged() {
        let (first, second) = forked();
        let (digest, run) = (second.run.digest.clone(), second.run.shared(None));
        let version = second.run.version;
        let back = after(second, [RunAction::SwitchBranch(BranchId(0)).into(), at(2_000)]);
        assert_ne!(back.run.version, version, "the address changes");
        assert_eq!(
            (&back.run.view, &back.run.digest, back.run.shared(None)),
            (&first.run.view, &first.run.digest, first.run.shared(None))
        );
        assert_eq!(back.run.branches.lanes[0].what, "S2 loses power.");
        let there = after(back, [RunAction::SwitchBranch(BranchId(1)).into(), at(2_500)]);
        assert_eq!((&there.run.digest, there.run.shared(None)), (&digest, run));
    }

    #[test]
    fn undo_and_redo_stay_in_the_active_branch() {
        let (_, second) = forked();
        let is_up = |state: &State, id: usize| state.run.view.servers[id - 1].role.is_some();
        let undone = after(Rc::clone(&second), [RunAction::Undo.into()]);
        assert!(is_up(&undone, 1) && is_up(&undone, 2));
        let redone = after(Rc::clone(&undone), [RunAction::Redo.into()]);
        assert!(is_up(&redone, 1) && !is_up(&redone, 2));
        let other = after(undone, [RunAction::SwitchBranch(BranchId(0)).into(), RunAction::Redo.into()]);
        assert!(!is_up(&other, 1) && is_up(&other, 2));
        assert_eq!(other.run.branches.lanes.len(), 1, "there is no new branch");
    }

    /// A form can submit several commands as one action. Undo must know these actions for each branch.
    #[test]
    fn each_branch_has_its_own_actions() {
        let start = start();
        let split = |state: Rc<State>| {
            let sheet = after(state, [PanelAction::Fill(crate::forms::Form::Settings(None)).into()]);
            let mut fields = sheet.panels.sheet.as_ref().expect("the form is open").fields.clone();
            let restart = fields.iter_mut().find(|field| field.id == "restart").expect("the field exists");
            restart.value = crate::forms::Value::Flag(true);
            after(sheet, [RunAction::Submit(fields).into()])
        };
        let first = split(after(start, [at(1_000)]));
        let done = first.playback.now;
        let second = after(Rc::clone(&first), [at(2_000), at(999), crash(2), at(2_000)]);
        let back = after(second, [RunAction::SwitchBranch(BranchId(0)).into(), at(2_000), RunAction::Undo.into()]);
        assert!(
            back.playback.now < Instant::from_millis(1_001),
            "all commands are undone together: {:?}",
            back.playback.now
        );
        assert_eq!(after(back, [RunAction::Redo.into()]).playback.now, done);
    }

    #[test]
    fn branches_can_be_renamed_and_deleted() {
        let (_, second) = forked();
        let named = after(second, [RunAction::RenameBranch(BranchId(0), " before ".into()).into()]);
        assert_eq!((named.run.branches.lanes[0].name.as_str(), named.run.branches.lanes[0].named), ("before", true));
        let refused = after(Rc::clone(&named), [RunAction::RenameBranch(BranchId(0), "x".repeat(65)).into()]);
        let text = |state: &State| state.notice.as_ref().map(|notice| notice.text.clone()).unwrap_or_default();
        assert_eq!(text(&refused), "The name of the branch has 65 bytes, but must have 1 to 64.");
        let refused = after(Rc::clone(&named), [RunAction::DeleteBranch(BranchId(1)).into()]);
        assert!(text(&refused).contains("is the current branch"), "{}", text(&refused));
        let gone = after(named, [RunAction::DeleteBranch(BranchId(0)).into()]);
        assert!(gone.run.branches.lanes.is_empty() && gone.run.kept.is_empty());
        let refused = after(gone, [RunAction::SwitchBranch(BranchId(0)).into()]);
        assert_eq!(text(&refused), "There is no branch 0; the branches are 1.");
    }
}
