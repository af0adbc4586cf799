//! "What does the receiver do?" One request reaches four servers, and a node of the core handles it for each.

mod call;
mod situation;
mod told;

use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;

use self::call::{Reaction, Receiver};
use self::situation::Situation;
use super::logs::{can_arise, length};
use super::scenes::Demo;
use super::{Choice, Kind, Misconception, Picks, Question, Scene, first, traps};
use crate::model::reason::{ACCEPTANCE_RULES, DELETION_RULES, FOLLOWER_COMMIT_RULES, VOTING_RULES};
use crate::swarm::dice::Dice;

const SERVERS: usize = 5;
const RECEIVERS: usize = SERVERS - 1;
/// The drafts that look for one certain misconception. It may not fit the number of marks.
const AIMED_TRIES: usize = 250;

/// The effect that a question asks for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Vote,
    Accept,
    Delete,
    Commit,
}

/// The texts of a form, and its misconceptions.
struct Wording {
    text: &'static str,
    instruction: &'static str,
    rule: &'static str,
    beliefs: &'static [Misconception],
}

/// A receiver, or the entry at an index of its log.
#[derive(Clone, Copy)]
struct Target {
    receiver: usize,
    index: Option<u64>,
}

impl Form {
    const fn wording(self) -> Wording {
        use Misconception as M;
        match self {
            Self::Vote => Wording {
                text: "Which servers grant their vote?",
                instruction: "The request reaches each server, perhaps late or for the second time. Mark each server \
                              that votes for the candidate.",
                rule: VOTING_RULES,
                beliefs: &[
                    M::LongestLog,
                    M::OnlyLastTerm,
                    M::VotesTwice,
                    M::VoteOutlastsTerm,
                    M::RefusesRepetition,
                    M::IgnoresTerm,
                ],
            },
            Self::Accept => Wording {
                text: "Which servers accept this message?",
                instruction: "The message reaches each server, perhaps late or for the second time. Mark each server \
                              that replies with success.",
                rule: ACCEPTANCE_RULES,
                beliefs: &[
                    M::OnlyIndexMatches,
                    M::RefusesConflict,
                    M::RefusesRepetition,
                    M::IgnoresTerm,
                    M::RefusesNewerTerm,
                ],
            },
            Self::Delete => Wording {
                text: "Which entries does this message delete?",
                instruction: "The message reaches each server, perhaps late or for the second time. Mark each entry \
                              that is deleted or replaced.",
                rule: DELETION_RULES,
                beliefs: &[M::AlwaysTruncates, M::OnlyOverwrites, M::DeletesOnRefusal, M::IgnoresTerm],
            },
            Self::Commit => Wording {
                text: "Which further entries may the servers apply?",
                instruction: "The heartbeat reaches each server, perhaps late. Mark each entry that its server now \
                              learns is committed.",
                rule: FOLLOWER_COMMIT_RULES,
                beliefs: &[M::CommitsToLeaderCommit, M::CommitsOnRefusal, M::CommitsAllMatching, M::IgnoresTerm],
            },
        }
    }

    fn targets(self, receivers: &[Receiver]) -> Vec<Target> {
        let mut targets = Vec::new();
        for (receiver, Receiver { log, state, .. }) in receivers.iter().enumerate() {
            let indexes = state.commit.0 + 1..=length(log);
            match self {
                Self::Vote | Self::Accept => targets.push(Target { receiver, index: None }),
                Self::Delete | Self::Commit => targets.extend(indexes.map(|at| Target { receiver, index: Some(at) })),
            }
        }
        targets
    }

    fn marks(self, target: Target, reaction: &Reaction) -> bool {
        match target.index {
            None => reaction.is_yes,
            Some(index) if self == Self::Delete => reaction.deleted.contains(&index),
            Some(index) => index <= reaction.after.state.commit.0,
        }
    }
}

pub(super) fn question(dice: &mut Dice) -> Question {
    let form = dice.one_of(&[Form::Vote, Form::Vote, Form::Accept, Form::Delete, Form::Delete, Form::Commit]);
    // A coin for each receiver decides whether it gets a mark. Deletions on more than two of them are too rare to find.
    let heads = (0..RECEIVERS).filter(|_| dice.percent(50)).count();
    let marked = if form == Form::Delete { heads.div_ceil(2) } else { heads };

    // Without an aim, nearly all traps would be about terms, because those are the easiest to find.
    let aim = dice.one_of(form.wording().beliefs);
    let mut attempt = |aim| draft(&Situation::draw(dice, form)?, marked, aim);
    (0..AIMED_TRIES).find_map(|_| attempt(Some(aim))).unwrap_or_else(|| first(|| attempt(None)))
}

/// Returns the question if `marked` receivers get a mark, and if the `aim` leads to a wrong answer.
fn draft(situation: &Situation, marked: usize, aim: Option<Misconception>) -> Option<Question> {
    let Situation { call, receivers, .. } = situation;
    let (form, wording) = (call.form, call.form.wording());
    let targets = form.targets(receivers);
    let picks = |all: &[Reaction]| Picks::from_iter(targets.iter().map(|it| form.marks(*it, &all[it.receiver])));

    let reactions = receivers.iter().map(|receiver| call.reaction(receiver)).collect::<Option<Vec<_>>>()?;
    let has_mark = |at: &usize| targets.iter().any(|it| it.receiver == *at && form.marks(*it, &reactions[*at]));
    if (0..RECEIVERS).filter(has_mark).count() != marked {
        return None;
    }

    let right = picks(&reactions);
    let believed = |belief: Misconception| {
        let all = receivers.iter().map(|receiver| call.believed(belief, receiver)).collect::<Option<Vec<_>>>()?;
        Some((belief, picks(&all)))
    };
    let aimed = aim.and_then(believed);
    if aimed.is_some_and(|(_, picks)| picks == right) {
        return None;
    }

    let others = wording.beliefs.iter().copied().filter(|belief| Some(*belief) != aim).filter_map(believed);
    let traps = Some(traps(right, aimed.into_iter().chain(others))).filter(|traps| !traps.is_empty())?;
    let board = Some(situation.board()).filter(can_arise)?;

    let scenes = receivers.iter().zip(&reactions).map(|(receiver, reaction)| situation.scenes(receiver, reaction));
    let scenes = scenes.collect::<Option<Vec<_>>>()?;
    let (mut picture, mut choices) = (situation.picture()?, Vec::new());
    let first_row = picture.rows.len() - RECEIVERS;
    for &target in &targets {
        let (reaction, scenes) = (&reactions[target.receiver], &scenes[target.receiver]);
        let (id, row) = (reaction.after.id, &mut picture.rows[first_row + target.receiver]);
        let slot = target.index.map_or(&mut row.choice, |index| &mut row.tiles[index as usize - 1].choice);
        *slot = Some(choices.len());

        let Scene { title, text, .. } = decisive(form, scenes)?;
        choices.push(Choice {
            name: target.index.map_or_else(|| id.to_string(), |index| format!("entry {index} of {id}")),
            is_right: form.marks(target, reaction),
            brief: form.reply(reaction).into(),
            reason: format!("{id} {}. {title} {text}", form.decision(reaction)),
            board: board.clone(),
            demo: Demo::Known(scenes.clone()),
        });
    }

    let Wording { text, instruction, rule, .. } = wording;
    let lesson = if form == Form::Vote { "04-the-leader-crashes" } else { "03-copying-the-log" };
    Some(Question { kind: Kind::Receiver, text: text.into(), instruction, picture, choices, rule, lesson, traps })
}

/// Returns the scene of the rule that answers the question. After a refusal, that is the last one.
fn decisive(form: Form, scenes: &[Scene]) -> Option<&Scene> {
    let of_success = match form {
        Form::Accept => 1,
        Form::Vote | Form::Delete | Form::Commit => 2,
    };
    scenes.get(of_success).or(scenes.last())
}
