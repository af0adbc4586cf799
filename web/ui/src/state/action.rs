//! The actions that change the page.

use std::rc::Rc;

use raftarium_readers::recording::Checked;
use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::swarm::Chaos;
use raftarium_sim::why::{Cause, Question};
use raftarium_sim::{BranchId, ClientId, Command, Difference, Op, RecordId, Retries, Stored};
use web_sys::File;

use crate::facts::forms::{Fault, Field, Form};
use crate::facts::jump::Jump;
use crate::state::address::Address;
use crate::state::attack::{OpenedLevel, Ploy};
use crate::state::foreign::Request;
use crate::state::learning::Turn;
use crate::state::news::Voice;
use crate::state::operating::Order;
use crate::state::{About, Ease, Menu, Opened, Pointed, Scheduled, Selection, Shelf, Side, Speed, Table, Wanted};

/// A change of the [`State`](crate::state::State).
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// Advances playback by this much real time, in microseconds.
    Frame(u64),
    Pause,
    PlayOrPause,
    StepForward,
    StepBack,
    Seek(Instant),
    /// Pauses, and goes to a time.
    PauseAt(Instant),
    /// Moves by this number of microseconds within the known part of the run.
    SeekBy(i64),
    SetSpeed(Speed),
    Faster,
    Slower,
    Select(Selection),
    /// Sends a request. `retries` tells the client what to do if it gets no answer.
    Ask {
        client: ClientId,
        server: Option<NodeId>,
        op: Op,
        retries: Option<Retries>,
    },
    /// The pointer or the focus has moved to another object.
    Point(Pointed),
    /// Executes a command now.
    Do(Command),
    /// Executes all commands now, or none of them.
    DoAll(Vec<Command>),
    /// Answers a question.
    Why(Question),
    /// Goes to an event, and answers a question about it.
    WhyOf(RecordId, Instant, Question),
    /// Goes to the time of a cause, and selects its subject.
    Follow(Box<Cause>),
    /// Returns to the time of the last question.
    WhyAgain,
    CloseWhy,
    /// Opens a form in the inspector.
    Fill(Form),
    /// Submits the open form with these values.
    Submit(Vec<Field>),
    CloseForm,
    ShowMenu(Option<Menu>),
    ShowPalette(bool),
    /// Turns random faults on, or turns them off and clears all faults.
    SetChaos(Option<Chaos>),
    /// Ends a repeated fault. `None` ends all of them, and clears all other faults.
    EndRepeat(Option<Fault>),
    /// Shows another branch.
    SwitchBranch(BranchId),
    /// Renames a branch. An empty name restores the default.
    RenameBranch(BranchId, String),
    DeleteBranch(BranchId),
    /// Opens or closes the form for a new comparison.
    Choose(bool),
    /// Adds a second cluster that differs in one point.
    Compare(Difference),
    /// Chooses the cluster for the inspector.
    LookInto(Side),
    /// Goes to the first difference between the two clusters.
    ToParting,
    /// Ends the comparison, and keeps one of the two clusters.
    Keep(Side),
    /// Goes back to just before the last action.
    Undo,
    /// Goes forward to just after the next action.
    Redo,
    /// Selects the next message in flight, or the previous one.
    NextMessage(bool),
    /// Cuts a working link, or heals a cut one.
    CutOrHeal(NodeId, NodeId),
    /// Moves the focus to the client form, and selects this server there.
    Propose(NodeId),
    /// Moves the focus to the client form, and selects this client there.
    AskAs(ClientId),
    /// Starts a new run.
    Begin(Address),
    /// Opens a shared run at the time in its link. Its repeated faults continue.
    Open(Box<Stored>, Vec<Scheduled>),
    /// Opens the recordings of real servers: the names and the contents of the files.
    OpenRecordings(Vec<(String, Vec<u8>)>),
    /// Starts to read the recording of another Raft, or cancels that.
    ReadRecording(Option<Request>),
    /// Opens a test of such a recording.
    OpenForeign {
        name: String,
        file: Rc<File>,
        checked: Box<Checked>,
    },
    /// Fetches a lesson that comes with the page, and opens it.
    Want(Wanted),
    /// The lesson could not be fetched, for this reason.
    CannotFetch(String),
    /// Opens a lesson.
    OpenLesson(Box<Opened>),
    /// Continues the run of the last visit.
    TakeOffer,
    /// Opens or closes the save dialog.
    ShowSaving(bool),
    ShowLibrary(Option<Shelf>),
    /// Shows and announces a success, such as a copied link.
    Tell(String),
    Complain(About, String),
    DismissNotice,
    /// Hides the warning that this version plays the run differently.
    DismissWarning,
    /// Opens or closes the saved events of a trace.
    ShowSavedEvents(bool),
    ShowEvents(bool),
    ShowSpaceTime(bool),
    ShowTable(Table),
    /// Opens or closes the panel for operators.
    ShowOperate(bool),
    /// Gives an order to the operator.
    Operate(Order),
    /// Chooses the kind of marks to jump to.
    SetJump(Jump),
    /// Goes to the next mark of the chosen kind.
    JumpForward,
    /// Goes to the previous mark of the chosen kind.
    JumpBack,
    ShowHelp(bool),
    /// Chooses which events screen readers announce.
    SetVoice(Voice),
    SetEase(Ease),
    /// Continues a lesson.
    Learn(Turn),
    Attack(Ploy),
    OpenLevel(Box<OpenedLevel>),
    /// Opens "Your cluster", with dropped files, or closes it.
    ShowYours(Option<Vec<File>>),
    /// Opens or closes the result of the exam.
    ShowResult(bool),
    /// Deletes all answers in the exam.
    ForgetExam,
    CloseTask,
    /// Opens or closes a dialog for teachers.
    Teach(Option<super::teaching::Teaching>),
    /// Replaces the results of the class.
    SetResults(String),
    AddResults(String),
}

impl Action {
    /// Whether the action changes or copies a simulated run. A recording of real servers allows neither.
    pub(crate) const fn needs_simulation(&self) -> bool {
        matches!(
            self,
            Self::Ask { .. }
                | Self::Do(_)
                | Self::DoAll(_)
                | Self::Fill(_)
                | Self::SetChaos(Some(_))
                | Self::CutOrHeal(..)
                | Self::Choose(true)
                | Self::Compare(_)
                | Self::ShowSaving(true)
                | Self::Operate(_)
        )
    }

    /// Whether the action is possible during a lesson, in which the student only watches and answers.
    pub(crate) const fn fits_lessons(&self) -> bool {
        matches!(
            self,
            Self::Frame(_)
                | Self::Point(_)
                | Self::Learn(_)
                | Self::Attack(_)
                | Self::OpenLevel(_)
                | Self::ShowYours(_)
                | Self::ShowSaving(_)
                | Self::ShowResult(_)
                | Self::ForgetExam
                | Self::Teach(_)
                | Self::SetResults(_)
                | Self::AddResults(_)
                | Self::ShowLibrary(_)
                | Self::Want(_)
                | Self::CannotFetch(_)
                | Self::OpenLesson(_)
                | Self::Begin(_)
                | Self::Open(..)
                | Self::OpenRecordings(_)
                | Self::ReadRecording(_)
                | Self::OpenForeign { .. }
                | Self::SetVoice(_)
                | Self::SetEase(_)
                | Self::Tell(_)
                | Self::Complain(..)
                | Self::DismissNotice
        )
    }
}
