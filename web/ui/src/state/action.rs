//! The actions that change the page. Each part of the state has its own kind.

use crate::state::{
    BoardAction, LectureAction, NoticeAction, OpenAction, PanelAction, PlaceAction, PlaybackAction, PracticeAction,
    RunAction, VisitorAction,
};

/// Defines [`Action`] with a variant for each kind, and the conversion from that kind.
macro_rules! actions {
    ($($variant:ident($kind:ty),)*) => {
        /// A change of the [`State`](crate::state::State).
        #[derive(Clone, Debug, PartialEq)]
        pub(crate) enum Action {
            $($variant($kind),)*
        }

        $(impl From<$kind> for Action {
            fn from(action: $kind) -> Self {
                Self::$variant(action)
            }
        })*
    };
}

actions! {
    Run(RunAction),
    Playback(PlaybackAction),
    Panel(PanelAction),
    Place(PlaceAction),
    Open(OpenAction),
    Board(BoardAction),
    Practice(PracticeAction),
    Lecture(LectureAction),
    Visitor(VisitorAction),
    Notice(NoticeAction),
}

impl Action {
    /// Whether the action changes or copies a simulated run. A recording of real servers allows neither.
    pub(crate) const fn needs_simulation(&self) -> bool {
        matches!(
            self,
            Self::Run(
                RunAction::Ask { .. }
                    | RunAction::Do(_)
                    | RunAction::DoAll(_)
                    | RunAction::Aim(..)
                    | RunAction::SetChaos(Some(_))
                    | RunAction::CutOrHeal(..)
                    | RunAction::SplitVote
                    | RunAction::Compare(_)
                    | RunAction::Operate(_)
            ) | Self::Panel(PanelAction::Fill(_) | PanelAction::Choose(true) | PanelAction::ShowSaving(true))
        )
    }

    /// Whether the course takes the action as the lab does. It gives the other actions its own meaning, or ignores them.
    pub(crate) const fn is_same_everywhere(&self) -> bool {
        match self {
            Self::Run(_) => false,
            Self::Playback(action) => matches!(action, PlaybackAction::Frame(_)),
            Self::Panel(action) => matches!(
                action,
                PanelAction::Point(_)
                    | PanelAction::ShowSaving(_)
                    | PanelAction::ShowResult(_)
                    | PanelAction::Teach(_)
                    | PanelAction::ShowLibrary(_)
            ),
            Self::Place(action) => !matches!(action, PlaceAction::CloseTask | PlaceAction::SetNote(_)),
            Self::Open(action) => !matches!(action, OpenAction::TakeOffer),
            Self::Board(action) => matches!(action, BoardAction::Open(_) | BoardAction::Resume),
            Self::Practice(_) | Self::Lecture(_) | Self::Visitor(_) => true,
            Self::Notice(action) => !matches!(action, NoticeAction::DismissWarning),
        }
    }
}
