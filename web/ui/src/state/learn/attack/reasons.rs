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
            "The leader will call the next write saved, although the others never get it. They no longer hear the leader, so they will elect a new one."
        }
        (WinWithoutMajority, Move::Cut(_), Others) => {
            "These servers will miss the next write. They no longer hear the leader, so they start an election, and their own votes are enough to win it."
        }
        (SkipPreviousEntry, Move::Crash(_), OnlyLeader | NewerLeader) => {
            "This leader remembers which [[entries|entry]] it still has to send. The next leader will assume that every [[log]] matches its own."
        }
        (SkipPreviousEntry, Move::Heal, _) => {
            "The new leader will ask whether the logs match. Without the rule, the returning server says yes."
        }
        (SkipUpToDateCheck, Move::Cut(_), Others) => {
            "These servers will miss the next write. They no longer hear the leader, so they keep starting elections, each in a higher [[term]]."
        }
        (SkipUpToDateCheck, Move::Heal, _) => {
            "Their higher term forces the leader to [[step down]]. Then they ask for votes, and no voter checks whether their [[logs|log]] are up to date."
        }
        (ObeyEarlierTerms, Move::Cut(_), OnlyLeader) => {
            "The others will elect a new leader, which commits a new write. The old leader doesn't notice that it has been replaced."
        }
        (ObeyEarlierTerms, Move::Cut(_), NewerLeader) => {
            "The old leader reaches the others again, and they obey it. The new leader is cut off, so it can't make the old leader [[step down]]."
        }
        (CommitEarlierTerms, Move::Crash(_), OnlyLeader) => {
            "This leader would repair the [[log]] of any server that returns. The attack needs the [[entry]] that differs."
        }
        (CommitEarlierTerms, Move::Restart(_), _) => {
            "This server's last entry has a higher [[term]] than the saved write. Its log therefore counts as more [[up to date]], and it can win the election."
        }
        (AcknowledgeBeforeFsync, Move::Crash(_), Others) => {
            "This server has [[acknowledged|acknowledge]] the write, but has it only in memory. A crash erases that copy."
        }
        (AcknowledgeBeforeFsync, Move::Cut(_), OnlyLeader) => {
            "Only these servers still have the write. The cut keeps the leader from sending it again."
        }
        (AcknowledgeBeforeFsync, Move::Restart(_), _) => {
            "The server returns with only what is on its disk. Now a [[majority]] is missing the write, and can elect a leader without it."
        }
        (RetryWithoutSession, Move::Lose, _) => {
            "The servers have counted this request. The client can't know that, so it sends the request again."
        }
        (ConfigurationOnApply, Move::Cut(_), OnlyLeader) => {
            "These servers are a [[majority]] of the new members, so they can commit the next write. The other servers are a majority of the old members."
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
