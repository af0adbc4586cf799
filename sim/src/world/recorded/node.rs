//! Repeating the inputs of one node.

use alloc::vec::Vec;
use core::fmt;

use raftarium_core::{Event, Instant, Message, Node, Output, PersistId, Reason, Rejection};
use raftarium_flight::{Impossible, PastInput};

/// Observes a replayed node.
pub(crate) trait Watch {
    /// The node is about to get an input.
    fn gets(&mut self, node: &Node, at: Instant, input: &PastInput);
    /// The node has rejected the message that it got.
    fn rejects(&mut self, reason: Rejection);
    /// The host sends a message, which no longer waits for a write.
    fn sends(&mut self, message: Message);
    /// The node reports an event. Only a node that is observed does so.
    fn reports(&mut self, _event: Event, _reason: Option<Reason>) {}
    /// The node has another output.
    fn handles(&mut self, output: Output<'_>);
}

/// A message that waits for a write.
pub(crate) type Held = (PersistId, Message);

/// The node does something else than the real one did.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Diverged {
    /// The host reported a task that this node never gave.
    Report(Impossible),
    /// The real node had more outputs.
    FewerOutputs,
    /// The real node had fewer outputs.
    MoreOutputs,
    /// The next recording starts in another state.
    OtherState,
}

impl fmt::Display for Diverged {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Report(error) => write!(f, "{error}"),
            Self::FewerOutputs => write!(f, "the real server did more"),
            Self::MoreOutputs => write!(f, "the real server did less"),
            Self::OtherState => write!(f, "the next file starts in another state"),
        }
    }
}

/// Passes an input to the node. `held` are the messages that wait for a write.
pub(crate) fn pass(
    node: &mut Node,
    held: &mut Vec<Held>,
    at: Instant,
    input: PastInput,
    watch: &mut impl Watch,
) -> Result<(), Diverged> {
    watch.gets(node, at, &input);
    let durable = if let PastInput::Persisted(id) = input { Some(id) } else { None };
    if let Some(reason) = input.pass_to(node, at).map_err(Diverged::Report)? {
        watch.rejects(reason);
    }
    if let Some(id) = durable {
        held.extract_if(.., |(after, _)| *after <= id).for_each(|(_, message)| watch.sends(message));
    }
    Ok(())
}

/// Polls the node as often as the real host did. Events do not count.
pub(crate) fn poll(
    node: &mut Node,
    held: &mut Vec<Held>,
    outputs: u64,
    done: bool,
    watch: &mut impl Watch,
) -> Result<(), Diverged> {
    let mut left = outputs;
    while left > 0 || done {
        match node.poll() {
            Some(Output::Event(event)) => watch.reports(event, node.take_reason()),
            None if left == 0 => return Ok(()),
            None => return Err(Diverged::FewerOutputs),
            Some(_) if left == 0 => return Err(Diverged::MoreOutputs),
            Some(output) => {
                left -= 1;
                match output {
                    Output::Send { message, after: None } => watch.sends(message),
                    Output::Send { message, after: Some(write) } => held.push((write, message)),
                    output => watch.handles(output),
                }
            }
        }
    }
    Ok(())
}
