//! The form for mistakes on purpose, grouped by the harm that they cause.

use raftarium_sim::core::{Harm, Mistake, Mistakes, NodeId};
use raftarium_sim::whiteboard::changes;
use raftarium_sim::{Command, View, World};

use crate::forms::field::{Field, Filled};
use crate::forms::those;

pub(crate) const ABOUT: &str =
    "Real implementations have made each of these mistakes. The effects of a mistake remain after you turn it off.";

/// The headings of the groups, in order.
const HARMS: [(Harm, &str); 7] = [
    (Harm::ElectionSafety, "Two leaders in one term"),
    (Harm::LeaderCompleteness, "Committed entries are lost"),
    (Harm::StateMachineSafety, "Servers apply different entries"),
    (Harm::OneChangeAtATime, "Two membership changes at once"),
    (Harm::StaleRead, "Reads return old values"),
    (Harm::AppliedTwice, "A command is applied twice"),
    (Harm::Availability, "The cluster gets stuck"),
];

pub(crate) fn fields(server: Option<NodeId>, view: &View, world: &World) -> Vec<Field> {
    let made = |mistake: Mistake| {
        those(server, view)
            .into_iter()
            .all(|id| world.settings(id).is_some_and(|settings| settings.mistakes.has(mistake)))
    };
    let with_harm = |(harm, heading): (Harm, &'static str)| {
        let its = Mistake::ALL.into_iter().filter(move |mistake| mistake.harm() == harm);
        its.enumerate().map(move |(at, mistake)| {
            let field = Field::flag(mistake.name(), mistake.statement(), made(mistake)).with_help(&format!(
                "Rule: {} ({})",
                mistake.rule(),
                mistake.section()
            ));
            if at == 0 { field.under(heading) } else { field }
        })
    };
    changed_rules(server, view, world).into_iter().chain(HARMS.into_iter().flat_map(with_harm)).collect()
}

/// Lists the quorums and comparisons that a whiteboard has changed, so that each can be turned off.
fn changed_rules(server: Option<NodeId>, view: &View, world: &World) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    for settings in those(server, view).into_iter().filter_map(|id| world.settings(id)) {
        for change in changes::each(settings.mistakes) {
            let name = String::from_iter(change.names());
            if Mistake::from_name(&name).is_none() && fields.iter().all(|field| field.id != name) {
                let field = Field::flag(&name, &changes::lines(change).concat(), true);
                fields.push(if fields.is_empty() { field.under("Changed rules") } else { field });
            }
        }
    }
    fields
}

/// Changes only the mistakes that differ from the first values in the form, because each server may make others.
pub(crate) fn commands(server: Option<NodeId>, view: &View, world: &World, filled: &Filled<'_>) -> Vec<Command> {
    let first = fields(server, view, world);
    let first = Filled(&first);
    let of_one = |server: NodeId| {
        let now = world.settings(server)?.mistakes;
        let mut mistakes = Mistakes::NONE;
        for Field { id, .. } in first.0 {
            let (on, before) = (filled.is_on(id), first.is_on(id));
            let is_wanted = if on == before { now.names().any(|name| name == id) } else { on };
            if is_wanted {
                mistakes = mistakes.with_name(id)?;
            }
        }
        (mistakes != now).then_some(Command::MakeMistakes { server, mistakes })
    };
    those(server, view).into_iter().filter_map(of_one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::forms::Value;

    #[test]
    fn a_changed_quorum_stays_until_it_is_turned_off() {
        let server = NodeId(2);
        let changed = Mistakes::NONE.with_votes_to_win(3);
        let mut timeline = fixture::settled(3);
        timeline.dispatch(Command::MakeMistakes { server, mistakes: changed }).expect("S2 exists");

        let view = timeline.view();
        let after = |id: &str, on: bool| {
            let mut all = fields(Some(server), &view, timeline.world());
            all.iter_mut().find(|field| field.id == id).expect("the rule is listed").value = Value::Flag(on);
            commands(Some(server), &view, timeline.world(), &Filled(&all))
        };

        let both = changed.with(Mistake::CommitEarlierTerms);
        assert_eq!(after("commit-earlier-terms", true), [Command::MakeMistakes { server, mistakes: both }]);
        assert_eq!(after("votes-to-win-3", false), [Command::MakeMistakes { server, mistakes: Mistakes::NONE }]);
    }

    #[test]
    fn the_form_lists_each_mistake_once_and_enables_the_chosen_ones() {
        let timeline = fixture::settled(3);
        let view = timeline.view();
        let mut all = fields(None, &view, timeline.world());
        assert_eq!(all.len(), Mistake::ALL.len());
        assert_eq!(commands(None, &view, timeline.world(), &Filled(&all)), []);
        let field = all.iter_mut().find(|field| field.id == "skip-up-to-date-check").expect("the mistake is listed");
        field.value = Value::Flag(true);
        let mistakes = Mistakes::from(Mistake::SkipUpToDateCheck);
        assert_eq!(
            commands(Some(NodeId(2)), &view, timeline.world(), &Filled(&all)),
            [Command::MakeMistakes { server: NodeId(2), mistakes }]
        );
    }
}
