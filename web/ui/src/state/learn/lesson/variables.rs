//! Chooses the variables that the picture of a beat shows.

use raftarium_sim::{Command, Timed};

use crate::facts::variables::Variable;
use crate::state::learn::lesson::LessonState;
use crate::state::learn::questions::Answered;
use crate::state::{Place, State};

/// Returns the variables that the displayed beat names, and those that an answer above it tells the reader to look at.
pub(crate) fn named_variables(state: &State) -> Vec<Variable> {
    // In a test, the values could be the answer.
    let beat = state.place.lesson().filter(|lesson| !lesson.is_test()).and_then(LessonState::shown);
    let says = beat.map_or("", |beat| &beat.says);

    let mut names = vec![says];
    if let Some(answered) = Answered::shown_in(state) {
        names.extend(answered.showing().variables.iter().map(String::as_str));
    }
    Variable::named_in(&names)
}

impl Place {
    /// Whether a scene is about the state machine. All its beats show the data, so that the logs keep their size.
    pub(crate) fn is_about_data(&self) -> bool {
        let beats = self.lesson().map_or(&[][..], |lesson| &lesson.scene().path.beats);
        self.has_data() || beats.iter().any(|beat| beat.says.contains(Variable::StateMachine.name()))
    }

    /// Whether a client can write. Without writes, a scene would only show empty state machines.
    pub(crate) fn has_writes(&self) -> bool {
        let is_request = |timed: &Timed| matches!(timed.command, Command::Request { .. } | Command::Requests { .. });
        self.lesson().is_none_or(|lesson| lesson.scene().path.run.commands.iter().any(is_request))
    }
}
