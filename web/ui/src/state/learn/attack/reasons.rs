//! Names a move, and gives its reason.
//!
//! The reason comes from the missing rule and from the target of the move, so every level has reasons without a word in
//! its file. Only a solution gets them. The moves of other people may have no reason, so the page says their effect.

use raftarium_sim::View;
use raftarium_sim::core::{Mistake, NodeId, Role};
use raftarium_sim::levels::Move;

use crate::facts::names::leader;
use crate::state::learn::attack::{Attack, By};
use crate::widgets::list;

/// Returns a move as an order, such as "Cut off S4 and S5".
pub(crate) fn order(what: &Move) -> String {
    match what {
        Move::Cut(side) => format!("Cut off {}", list(side)),
        Move::Heal => "Heal the network".to_owned(),
        Move::Crash(id) => format!("Crash {id}"),
        Move::Restart(id) => format!("Restart {id}"),
        Move::Lose => "Lose the answer to the client".to_owned(),
    }
}

/// The target of a move.
#[derive(Clone, Copy)]
enum Target {
    OnlyLeader,
    /// The leader of the newest term, while an older one still leads.
    NewerLeader,
    Others,
}

impl Target {
    fn of(what: &Move, view: &View) -> Self {
        let is_hit = |id: NodeId| matches!(what, Move::Cut(side) if side.contains(&id)) || *what == Move::Crash(id);
        let leaders = view.servers.iter().filter(|server| server.role == Some(Role::Leader)).count();
        match leader(view) {
            Some(leader) if is_hit(leader.id) && leaders > 1 => Self::NewerLeader,
            Some(leader) if is_hit(leader.id) => Self::OnlyLeader,
            _ => Self::Others,
        }
    }
}

impl Attack {
    /// Returns the reason for a move, or else its effect. `view` is the moment before the move.
    pub(crate) fn reason(&self, what: &Move, view: &View) -> &'static str {
        let mistake = self.mistake().filter(|_| self.by == By::Page);
        mistake.and_then(|mistake| purpose(mistake, what, Target::of(what, view))).unwrap_or_else(|| effect(what))
    }
}

const fn purpose(mistake: Mistake, what: &Move, target: Target) -> Option<&'static str> {
    use Mistake::*;
    use Target::{NewerLeader, OnlyLeader, Others};
    Some(match (mistake, what, target) {
        (CommitWithoutMajority, Move::Cut(_), OnlyLeader) => {
            "The leader keeps confirming writes that the others never get. They elect a leader without these writes."
        }
        (WinWithoutMajority, Move::Cut(_), Others) => {
            "They miss the next writes, which the leader confirms without them. Their own votes are enough to win."
        }
        (SkipPreviousEntry, Move::Crash(_), OnlyLeader | NewerLeader) => {
            "This leader would send its log from the wrong entry on, and replace it. The next leader starts at the end."
        }
        (SkipPreviousEntry, Move::Heal, _) => {
            "The new leader sends only later entries. The returning server adds them, and never checks the ones before."
        }
        (SkipUpToDateCheck, Move::Cut(_), Others) => {
            "They miss the next writes. They hear no leader either, so they start one election after the other."
        }
        (SkipUpToDateCheck, Move::Heal, _) => {
            "Their newer term ends that of the leader. Then they ask for votes, and no voter looks at their old logs."
        }
        (ObeyEarlierTerms, Move::Cut(_), OnlyLeader) => {
            "The others elect a new leader, and confirm new writes. The old leader doesn't notice, and keeps leading."
        }
        (ObeyEarlierTerms, Move::Cut(_), NewerLeader) => {
            "The old leader reaches the others again, and they obey it. The new leader can't make it step down."
        }
        (CommitEarlierTerms, Move::Crash(_), OnlyLeader) => {
            "While it leads, it would give its own log to each server that returns. The rival entry must survive."
        }
        (CommitEarlierTerms, Move::Restart(_), _) => {
            "Its last entry has a newer term than the confirmed write. So its log counts as newer, and it can win."
        }
        (AcknowledgeBeforeFsync, Move::Crash(_), Others) => {
            "It has told the leader that it has the newest write, but only its memory has it. A crash erases that."
        }
        (AcknowledgeBeforeFsync, Move::Cut(_), OnlyLeader) => {
            "Only they still have the write, and they would send it again. The others must not hear of it."
        }
        (AcknowledgeBeforeFsync, Move::Restart(_), _) => {
            "It returns with only its disk. Then a majority lacks the write, and can elect a leader without it."
        }
        (RetryWithoutSession, Move::Lose, _) => {
            "The servers have counted this request. The client can't know that, so it sends the request again."
        }
        (ConfigurationOnApply, Move::Cut(_), OnlyLeader) => {
            "They are a majority of the new list, and keep confirming writes. The rest are a majority of the old list."
        }
        _ => return None,
    })
}

const fn effect(what: &Move) -> &'static str {
    match what {
        Move::Cut(_) => "No message between servers crosses the cut. Clients still reach every server.",
        Move::Heal => "All servers reach each other again.",
        Move::Crash(_) => "The server stops, and keeps only its disk.",
        Move::Restart(_) => "The server returns with the log on its disk.",
        Move::Lose => "The client gets no answer.",
    }
}
