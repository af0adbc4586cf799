//! Writes the displayed run as the HTML of a `<raft-cluster>`, for an author's own page.

use raftarium_sim::chart::escape;
use raftarium_sim::scenario::Scenario;

use crate::state::{State, Table};

/// Where a figure gets its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Captions {
    /// The figure plays the run's link, with the sentences of the lab.
    Ours,
    /// The figure has the run as a scenario, whose texts the author can change.
    Editable,
}

/// Returns the figure of the run up to the displayed moment. `script` is the address of the element. An error is a sentence.
pub(crate) fn html(state: &State, captions: Captions, script: &str) -> Result<String, String> {
    // A comparison has two runs, and a figure shows the chosen one.
    let shown = state.shown();
    let (run, now) = (&shown.run, state.playback.now);
    let pictures = match state.panels.table {
        Table::Roles => "roles",
        Table::Clients => "clients",
        _ => "logs data",
    };

    let (source, contents) = match captions {
        Captions::Ours => {
            let link = run.stored(Some(now)).to_link().map_err(|why| format!("This run has no link: {why}."))?;
            (format!("run=\"{}\" controls=\"play back restart\"", escape(&link)), String::new())
        }
        Captions::Editable => {
            let scenario = Scenario::figure_of_run(&run.shared(None).run, now);
            let scenario = scenario.map_err(|why| format!("This run is no scenario: {why}."))?;

            // The introduction of a saved run tells its end. In a script, a key or a value with `<` could end the element.
            let json = Scenario { look: String::new(), chapter: String::new(), ..scenario }.to_json();
            let json = json.trim_end().replace('<', "\\u003c");
            (
                "lesson controls=\"play restart\"".to_owned(),
                format!("<script type=\"application/json\">\n{json}\n</script>\n"),
            )
        }
    };
    Ok(format!(
        "<script src=\"{}\" defer></script>\n<raft-cluster {source} show=\"ring {pictures} sentence meter\">\n{contents}\
         A Raft cluster plays here if scripts are on.\n</raft-cluster>\n",
        escape(script)
    ))
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::{ClientId, Command, Op};

    use super::*;
    use crate::fixture::{after, start};
    use crate::state::address::{AddressContent, parse};
    use crate::state::{PlaybackAction, RunAction};

    fn written() -> Rc<State> {
        let op = Op::Put { key: "x".into(), value: "</script>\"".into() };
        let write = RunAction::Do(Command::Request { client: ClientId(1), server: None, op });
        after(start(), [PlaybackAction::SeekBy(500_000).into(), write.into(), PlaybackAction::SeekBy(500_000).into()])
    }

    fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
        text.split_once(start).and_then(|(_, rest)| rest.split_once(end)).expect(text).0
    }

    #[test]
    fn a_figure_has_the_link_of_the_run_and_the_open_panel() {
        let mut state = State::clone(&written());
        state.panels.table = Table::Roles;
        let figure = html(&state, Captions::Ours, "raft-cluster.js").expect("a figure");

        let link = between(&figure, "run=\"", "\"").replace("&amp;", "&");
        let Ok(AddressContent::Run(stored, _)) = parse(&link) else { panic!("{link} is no run") };
        assert_eq!(stored.shared.run, state.run.shared(None).run);
        assert_eq!(between(&figure, "show=\"", "\""), "ring roles sentence meter");
        assert_eq!(between(&figure, "controls=\"", "\""), "play back restart");
    }

    #[test]
    fn a_value_cannot_end_the_scenario_of_a_figure() {
        let state = written();
        let figure = html(&state, Captions::Editable, "raft-cluster.js").expect("a figure");

        let scenario = Scenario::from_json(between(&figure, "application/json\">", "</script>")).expect("a scenario");
        let played = scenario.play().expect("the conditions hold");
        assert_eq!(played.timeline.commands(), state.run.shared(None).run.commands);
    }
}
