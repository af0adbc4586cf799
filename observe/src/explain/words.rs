//! The small parts of sentences: lengths, lists, headlines, and the messages of lines.

use crate::explain::cluster::Cluster;
use crate::explain::fact::Fact;
use crate::explain::incident::{Effect, Incident};
use crate::explain::read::line::{Line, quoted};
use crate::explain::record::Record;
use crate::explain::servers::Server;
use crate::explain::states::{Span, State};
use crate::explain::troubles::Trouble;
use crate::moment::SECOND;

/// A start that is less certain than this gets a range, however long the outage is.
pub(crate) const ROUGH: i64 = 3 * SECOND;
/// The fields of a line in JSON that show a cause.
const TELLING: [&str; 9] = [
    "took",
    "exceeded-duration",
    "time spent",
    "alarm",
    "remote-peer-id",
    "peer-id",
    "peer",
    "server-id",
    "last-leader-addr",
];

/// Joins names: `a, b and c`.
pub(crate) fn list(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    match &names.into_iter().map(|name| name.as_ref().to_owned()).collect::<Vec<_>>()[..] {
        [] => String::new(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Returns `1 line` or `2 lines`.
pub(crate) fn count(number: u64, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

/// Returns a duration for people: `4.1 s`, `3 min`.
pub(crate) fn length(micros: i64) -> String {
    let seconds = micros as f64 / SECOND as f64;
    match seconds {
        _ if seconds < 1.0 => format!("{:.0} ms", seconds * 1000.0),
        _ if seconds < 90.0 => format!("{seconds:.1} s"),
        _ if seconds < 5400.0 => format!("{:.0} min", seconds / 60.0),
        _ => format!("{:.1} h", seconds / 3600.0),
    }
}

/// Returns the harm of a trouble with its length. The length is a range if its start is.
pub(crate) fn headline(cluster: &Cluster, trouble: &Trouble) -> String {
    let mut logs = cluster.servers.all.iter().filter(|server| server.has_log);
    // Others may have had a leader.
    let alone = logs.next().filter(|_| logs.next().is_none() && cluster.voters(cluster.span.1) != Some(1));
    // The leader and the other followers write nothing, so they may go on.
    let goes_on = trouble.to.is_none() && cluster.history.leaders.last().is_some_and(|led| !led.ended);
    let is_alone = |(_, spans): &(_, &Vec<Span>)| spans.last().is_some_and(|span| span.state == State::Without);
    let mut seekers = cluster.servers.all.iter().zip(&cluster.history.spans).filter(is_alone).map(|(server, _)| server);
    let alone = alone.or(seekers.next().filter(|_| goes_on && seekers.next().is_none()));
    let (from, to) = trouble.times(cluster);
    let inside = cluster.history.leaders.iter().filter(|led| from < led.from && led.to <= to);
    let led: i64 = inside.map(|led| led.to.0 - led.from.0).sum();
    let leader = if led > (to.0 - from.0) / 10 { "stable leader" } else { "leader" };
    let harm = match (trouble.effect, alone) {
        (Effect::SomeServers, _) => return "No outage of the whole cluster is in these logs".to_owned(),
        (Effect::Split, _) => "The servers have different data".to_owned(),
        (Effect::NoWrites, _) => "Writes failed or waited".to_owned(),
        (Effect::NoLeader, Some(server)) => format!("{} saw no {leader}", server.label),
        (Effect::NoLeader, None) => format!("No {leader}"),
    };
    match (trouble.start, trouble.to) {
        (Some(start), Some(to)) => {
            let (least, most) = ((to.0 - start.latest.0).max(0), to.0 - start.earliest.0);
            // Some lines have only whole seconds.
            let most = most + if to.0 % SECOND == 0 { SECOND } else { 0 };
            let range = if most - least > (most / 5).min(ROUGH) && length(least) != length(most) {
                format!("{} to {}", length(least), length(most))
            } else {
                length(to.0 - start.best.0)
            };
            format!("{harm} for {range}")
        }
        (Some(start), None) => format!("{harm} since {}", start.best.clock()),
        (None, Some(to)) => format!("{harm} until {}", to.clock()),
        (None, None) => format!("{harm} in all of this time"),
    }
}

/// Returns the headline of a report. The `main` outage needn't be the longest, because it can have caused the others.
pub(crate) fn overall(cluster: &Cluster, incidents: &[Incident], main: Option<usize>) -> String {
    let is_outage = |incident: &&Incident| incident.effect != Effect::SomeServers;
    let outages = incidents.iter().filter(is_outage).count();
    let logs = Vec::from_iter(cluster.servers.all.iter().filter(|server| server.has_log));
    let has_crashed = |server: &Server| {
        let last = server.records.iter().rfind(|line| matches!(line.fact, Fact::Crashes | Fact::Role { .. }));
        last.is_some_and(|line| line.fact == Fact::Crashes)
    };
    let lacks_leader = |line: &Record| line.fact == Fact::NoLeader && line.until.0 - line.at.0 > 10 * SECOND;
    match main.map(|main| &incidents[main]).filter(is_outage) {
        Some(main) if outages > 1 => {
            let longest = incidents.iter().filter(is_outage).filter_map(|one| Some(one.to?.0 - one.from?.0)).max();
            let own = main.to.zip(main.earliest).map_or(i64::MAX, |(to, from)| to.0 - from.0 + SECOND);
            let longer = longest.filter(|time| *time > own).map(|time| format!(" (another took {})", length(time)));
            format!("{}, in one of {outages} outages{}", main.headline, longer.unwrap_or_default())
        }
        Some(main) => main.headline.clone(),
        None if outages > 0 => {
            format!("These logs show {}, and this fault", count(outages as u64, "outage", "outages"))
        }
        None if !logs.is_empty()
            && cluster.history.leaders.is_empty()
            && logs.iter().all(|server| has_crashed(server)) =>
        {
            "These logs show no running server".to_owned()
        }
        None if !logs.is_empty() && logs.iter().all(|server| server.records.iter().any(lacks_leader)) => {
            "Requests found no leader, and these logs show no election".to_owned()
        }
        None => "These logs show no time without a leader".to_owned(),
    }
}

/// Returns the message of a line, without what surrounds it. The end of a long line can be missing.
pub(crate) fn message(text: &str) -> String {
    // JSON can hold line breaks, and the commands of a terminal.
    let words = decoded(text).replace(char::is_control, " ");
    Vec::from_iter(words.split(' ').filter(|word| !word.is_empty())).join(" ")
}

fn decoded(text: &str) -> String {
    let line = Line::read(text);
    if line.stamp.is_some() && !line.text.starts_with('{') {
        let text_of = |key: &str| line.fields.text(key);
        let telling = TELLING.iter().filter_map(|key| Some(format!(" {key}={}", text_of(key)?)));
        let error = text_of("error").map(|error| format!(": {error}"));
        return telling.chain(error).fold(line.text.trim_end().to_owned(), |text, part| text + &part);
    }
    let value = |keys: [&str; 2]| {
        let (_, rest) = keys.iter().find_map(|key| text.split_once(&format!("\"{key}\":")))?;
        Some(quoted(rest).unwrap_or_else(|| rest.trim_start_matches('"').into()))
    };
    match (value(["msg", "@message"]), value(["error", "err"])) {
        (Some(message), Some(error)) => format!("{message}: {error}"),
        (Some(message), None) => message.into(),
        (None, _) => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_read_only_the_message_of_a_line() {
        let line = r#"{"level":"warn","ts":"2026-12-21T19:30:46.839Z","msg":"lost a \"peer\"","id":"a1","error":"unexpected EOF"}"#;
        assert_eq!(message(line), "lost a \"peer\": unexpected EOF");
        assert_eq!(message(&line[..line.len() - 6]), "lost a \"peer\": unexpected");
        assert_eq!(message("2026/12/21 19:30:46 [WARN]  raft: no heartbeat"), "no heartbeat");
        assert_eq!(message("panic: wrong"), "panic: wrong");
    }
}
