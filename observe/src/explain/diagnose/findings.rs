//! Gives each trouble its causes, and decides on the answer for the whole logs.

use std::collections::BTreeSet;

use super::candidate::{Candidate, Proof};
use super::certainty::{self, Doubt, certainty};
use super::headline::headline;
use super::judged::Judged;
use super::summary::{self, Summary};
use super::warnings::{self, Warning};
use super::{all_clear, gravity, situation, unknowns};
use crate::explain::model::answer::{Certainty, Code, Ending, Outcome};
use crate::explain::model::fault::{Fault, Manner, Situation};
use crate::explain::model::incident::{Diagnosis, Effect, Incident, Rival};
use crate::explain::model::quote::Quote;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::step::Step;
use crate::explain::model::words::{list, with_capitals};
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::troubles;
use crate::moment::Duration;

/// The incidents and the warnings of a cluster.
pub(crate) struct Findings {
    pub(crate) summary: Summary,
    pub(crate) incidents: Vec<Incident>,
    pub(crate) warnings: Vec<Warning>,
    /// The cause of the main incident, or the statement that there is none.
    pub(crate) answer: Diagnosis,
    /// The place of the incident that still lasts, or else of the gravest one.
    pub(crate) main: Option<usize>,
    /// The cluster at the end of the logs, if it has no leader then.
    pub(crate) leaderless: Option<Situation>,
}

/// Returns the steps against a fault. The caller passes it in, because remedies are a higher layer.
pub(crate) type Advise = fn(&Fault, &Situation) -> Vec<Step>;

/// Explains a cluster. With `doubts` about the input, nothing is proved.
pub(crate) fn find(cluster: &Cluster, files: &[String], doubts: &[String], advise: Advise) -> Findings {
    let separate = cluster.servers.separate_clusters();
    if !separate.is_empty() {
        return of_separate_clusters(cluster, files, separate);
    }

    let troubles = troubles::find(cluster);
    let all = Vec::from_iter(troubles.picked.into_iter().map(|trouble| Judged::new(cluster, trouble)));
    let warnings = warnings::list(&cluster.servers, files, &Vec::from_iter(all.iter().flat_map(Judged::explained)));

    let mut news = Vec::from_iter(all.iter().filter(|judged| judged.is_news(&all)));
    news.sort_by_key(|judged| judged.harm.start.map(|start| start.best));

    let is_open = all.iter().any(|judged| judged.harm.to.is_none());
    let serves = !is_open && cluster.history.leaders.last().is_some_and(|last| !last.ended);
    let mut writer = Writer { cluster, files, doubts, warnings: &warnings, advise, serves, remedies: Vec::new() };
    let mut incidents = Vec::from_iter(news.iter().map(|judged| writer.incident(judged)));

    let main = gravity::main_incident(cluster, &incidents, &news);
    let answer = match main {
        Some(main) if news[main].code() == Code::NoFault => {
            let answer = writer.all_clear(Some(news[main]));
            // "There is nothing to do" would contradict an answer that can't tell.
            incidents[main].causes[0].steps.clone_from(&answer.steps);
            answer
        }
        Some(main) => first_cause(&mut incidents[main], news[main], &warnings),
        None => writer.all_clear(None),
    };

    let summary = summary::of(cluster, &news, &troubles.skipped, main.map(|main| news[main]), answer.code);
    let open = news.iter().find(|judged| judged.harm.effect == Effect::NoLeader && judged.harm.to.is_none());
    let leaderless = open.map(|open| situation::of(cluster, &open.verdict.cause, serves));
    Findings { summary, incidents, warnings, answer, main, leaderless }
}

/// Asks for the logs of one cluster. Each of the `lines` has another cluster ID.
fn of_separate_clusters(cluster: &Cluster, files: &[String], lines: Vec<&Record>) -> Findings {
    let servers = |line: &&Record| {
        let id = line.fact.setting("cluster-id");
        list(cluster.servers.all.iter().filter(|server| server.setting("cluster-id") == id).map(|server| &server.label))
    };
    let groups = Vec::from_iter(lines.iter().map(servers)).join(", or only those of ");
    let summary = Summary::new(
        Outcome::Unknown,
        Ending::Unknown,
        format!("These logs are from {} different clusters", lines.len()),
    );

    let text = "Their cluster IDs differ, and no line connects them. Give the logs of one cluster at a time.";
    let cause = Candidate::new(Fault::Unknown, Proof::Shown, text.to_owned(), lines);
    let advise = |_: &Fault, _: &Situation| Vec::new();
    let mut writer = Writer { cluster, files, doubts: &[], warnings: &[], advise, serves: false, remedies: Vec::new() };
    let answer = writer.diagnosis(&cause.check(format!("only the logs of {groups}")), Vec::new());

    let warnings = warnings::list(&cluster.servers, files, &[]);
    Findings { summary, incidents: Vec::new(), warnings, answer, main: None, leaderless: None }
}

/// Returns the first cause of the main incident. An unknown message of the blamed server comes before a mere symptom.
fn first_cause(main: &mut Incident, judged: &Judged<'_>, warnings: &[Warning]) -> Diagnosis {
    if let Some(unknown) = unknowns::instead_of(&judged.case, &judged.verdict.cause, warnings) {
        main.causes.truncate(1);
        main.causes.insert(0, unknown);
    }
    main.causes[0].clone()
}

/// Turns verdicts into the parts of a report.
struct Writer<'a> {
    cluster: &'a Cluster,
    files: &'a [String],
    doubts: &'a [String],
    warnings: &'a [Warning],
    advise: Advise,
    /// Whether the cluster has a leader at the end of the logs, and no open outage.
    serves: bool,
    /// Long logs have the same fault many times, and a situation costs a pass over all lines.
    remedies: Vec<Remedy>,
}

struct Remedy {
    fault: Fault,
    manner: Option<Manner>,
    servers: BTreeSet<ServerId>,
    steps: Vec<Step>,
}

impl Writer<'_> {
    fn incident(&mut self, judged @ Judged { case, verdict, harm, course, .. }: &Judged<'_>) -> Incident {
        let warnings = self.warnings;
        let causes =
            verdict.causes().map(|cause| self.diagnosis(cause, certainty::doubts(case, verdict, cause, warnings)));
        let causes = causes.collect();

        let rival = verdict.rival.as_ref().map(|rival| {
            let decides = rival.checks.iter().chain(&verdict.cause.checks).next();
            let decides = decides.map_or("the logs of all servers from the same minutes", String::as_str).to_owned();
            Rival { code: rival.fault.code(), text: with_capitals(&rival.text), decides }
        });

        Incident {
            effect: harm.effect,
            headline: with_capitals(&headline(judged)),
            lasts: course.lasts(),
            from: harm.start.map(|start| start.best),
            to: harm.to,
            earliest: harm.start.map(|start| start.earliest),
            latest: harm.start.map(|start| start.latest),
            causes,
            rival,
        }
    }

    /// Returns the answer for logs whose main incident is `harmless` or missing.
    fn all_clear(&mut self, harmless: Option<&Judged<'_>>) -> Diagnosis {
        let warnings = self.warnings;
        let cause = all_clear::answer(self.cluster, harmless.map(|judged| &judged.verdict.cause), warnings);

        let doubts = harmless.map(|judged| certainty::doubts(&judged.case, &judged.verdict, &cause, warnings));
        let mut doubts = doubts.unwrap_or_default();
        doubts.extend(
            warnings.iter().find(|warning| !warning.explained).filter(|_| doubts.is_empty()).map(Doubt::Message),
        );

        let mut answer = self.diagnosis(&cause, doubts);
        answer.lines.splice(..0, all_clear::alarming(warnings).map(|warning| warning.example.clone()));
        answer
    }

    fn diagnosis(&mut self, cause: &Candidate<'_>, mut doubts: Vec<Doubt<'_>>) -> Diagnosis {
        if !self.doubts.is_empty() {
            doubts.push(Doubt::Input);
        }
        let certainty = certainty(cause.fault.code(), cause.proof, &doubts);
        let checks = cause.checks.iter().cloned().chain(doubts.iter().filter_map(Doubt::check));

        Diagnosis {
            code: cause.fault.code(),
            text: with_capitals(&cause.text),
            certainty,
            servers: cause.servers.iter().map(|server| server.index()).collect(),
            measured: cause.measured.map(Duration::as_micros),
            lines: cause.lines.iter().map(|line| self.quote(line, certainty)).collect(),
            against: cause.against.iter().map(|line| Quote::of(line, self.files)).collect(),
            steps: self.steps(cause),
            marks: cause.marks.clone(),
            collect_next: if certainty == Certainty::Proved { Vec::new() } else { checks.collect() },
        }
    }

    /// Quotes a line. Without a cause, any part of it can matter, so the longer copy of a warning is preferred.
    fn quote(&self, line: &Record, certainty: Certainty) -> Quote {
        let quote = Quote::of(line, self.files);
        if certainty != Certainty::Unknown {
            return quote;
        }

        let mut examples = self.warnings.iter().map(|warning| &warning.example);
        match examples.find(|example| (example.line, &example.file) == (quote.line, &quote.file)) {
            Some(example) => Quote { text: example.text.clone(), ..quote },
            None => quote,
        }
    }

    fn steps(&mut self, cause: &Candidate<'_>) -> Vec<Step> {
        let Candidate { fault, manner, servers, .. } = cause;
        let is_same = |known: &&Remedy| (&known.fault, &known.manner, &known.servers) == (fault, manner, servers);
        if let Some(known) = self.remedies.iter().find(is_same) {
            return known.steps.clone();
        }

        let steps = (self.advise)(fault, &situation::of(self.cluster, cause, self.serves));
        self.remedies.push(Remedy {
            fault: fault.clone(),
            manner: *manner,
            servers: servers.clone(),
            steps: steps.clone(),
        });
        steps
    }
}
