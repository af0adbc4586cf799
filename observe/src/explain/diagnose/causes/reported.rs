//! Faults that a server reports about itself: its disk, its data, its start, its resources.
//!
//! Evidence: a line to which the catalogue gives such a meaning. It shows the cause if the fault always stops a
//! server's work, or if the server ends.
//!
//! Counter-evidence: the same run of the program goes on to work.

use crate::explain::diagnose::absence::Absence;
use crate::explain::diagnose::candidate::{Candidate, Proof, writers};
use crate::explain::diagnose::case::Case;
use crate::explain::model::fact::{Fact, Failure, Role};
use crate::explain::model::fault::{Fault, Hits};
use crate::explain::model::incident::LASTING;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::read::message::message;
use crate::moment::{Duration, Moment};

const SENTENCES: &[(Meaning, &str)] = &[
    (Meaning::DiskFull, "The disk of {servers} is full, so Raft can't write its log."),
    (Meaning::DiskError, "The disk of {servers} fails, or refuses writes: “{line}”"),
    (Meaning::Quota, "The database reached its quota, so etcd raised the alarm NOSPACE, and refused writes."),
    (Meaning::Damaged, "Files in the data folder of {servers} are damaged or missing: “{line}”"),
    (Meaning::Diverged, "The data of the servers differ, so at least one copy is damaged. The line is from {servers}."),
    (
        Meaning::Forgot,
        "The cluster knows of entries that {servers} had confirmed and now lacks. The data folder was emptied, \
         damaged, or replaced by an old copy.",
    ),
    (
        Meaning::OtherVersion,
        "The release on {servers} can't work with the data or the servers of another release: “{line}”",
    ),
    (Meaning::Removed, "The others have removed {servers} from the cluster. These logs don't show the reason."),
    (Meaning::WrongAddress, "The address or name of {servers} doesn't fit its host or the list of members: “{line}”"),
    (Meaning::BadTimeouts, "The timeouts of {servers} contradict each other: “{line}”"),
    (Meaning::BadSetting, "A setting keeps {servers} from starting: “{line}”"),
    (Meaning::PortTaken, "Another program has a port that {servers} needs: “{line}”"),
    (Meaning::Locked, "Another process holds the data folder of {servers}: “{line}”"),
    (Meaning::NoPermission, "The program on {servers} lacks a permission: “{line}”"),
    (Meaning::NoProgram, "The system can't run the program on {servers}: “{line}”"),
    (Meaning::NoMemory, "No memory was left for the program on {servers}."),
    (
        Meaning::NoDescriptors,
        "The program on {servers} has too many open files, so it can open no more connections or files.",
    ),
    (Meaning::NoThreads, "The system gave the program on {servers} no further thread: “{line}”"),
    (Meaning::NoPorts, "The program on {servers} gets no local port for a new connection: “{line}”"),
    (
        Meaning::NoBuffers,
        "The kernel of {servers} has no buffers for connections, most often because its table of neighbours is full: \
         “{line}”",
    ),
    (
        Meaning::ConnectionLimit,
        "One address has reached its limit of connections on {servers}, and Raft's connections count, too: “{line}”",
    ),
];
const AUDIT_FULL: &str = "The disk with the audit log of {servers} is full, so Vault refuses requests: “{line}”";

/// A server writes its last error at most this long before the others miss it.
const LAST_WORDS: Duration = Duration::seconds(10);
/// The number of later lines in which a sign of work is searched.
const SOON: usize = 100;

pub(super) fn propose<'a>(case: &Case<'a>) -> Vec<Candidate<'a>> {
    let reports = with_last_words(case, |fact| meaning(fact).is_some());
    SENTENCES
        .iter()
        .filter_map(|&(wanted, sentence)| {
            let lines = reports.iter().copied().filter(|line| meaning(&line.fact) == Some(wanted));
            candidate(case, Fault::reported_by(wanted)?, sentence, lines.collect())
        })
        .collect()
}

fn meaning(fact: &Fact) -> Option<Meaning> {
    match fact {
        Fact::Says(meaning) => Some(*meaning),
        Fact::NotHere(_) | Fact::Unlisted { .. } => Some(Meaning::WrongAddress),
        _ => None,
    }
}

/// Returns the wanted lines of the trouble, and those of the servers that were down in it, for their whole absence.
pub(super) fn with_last_words<'a>(case: &Case<'a>, is_wanted: impl Fn(&Fact) -> bool) -> Vec<&'a Record> {
    let mut lines = case.find(&is_wanted);
    for absence in case.absent.iter().filter(|absence| absence.is_down()) {
        let end = absence.own.map_or(absence.from, |own| own.at).max(case.core.start);
        let log = case.server(absence.server);

        // A line without a time has that of the line before it, which a quiet server wrote long ago.
        let undated = log.between(Moment::MIN, end).last().filter(|line| !line.has_time);
        let start = undated.map_or(Moment::MAX, |line| line.at).min(absence.from - LAST_WORDS);
        lines.extend(log.between(start, end).iter().filter(|line| is_wanted(&line.fact)));
    }
    lines
}

fn candidate<'a>(case: &Case<'a>, fault: Fault, sentence: &str, mut lines: Vec<&'a Record>) -> Option<Candidate<'a>> {
    let hits = fault.kind().hits;
    // A start that gets past its obstacle explains only an outage that ends then.
    if hits == Hits::Start && !(case.is_outage() && case.trouble.to.is_some()) {
        lines.retain(|line| !gets_past(case, line));
    }
    let (&line, servers) = (lines.first()?, writers(&lines));

    let is_audit = fault == Fault::DiskFull && lines.iter().all(|line| line.has(Phrase::Audit));
    let (fault, sentence) = if is_audit { (Fault::AuditFull, AUDIT_FULL) } else { (fault, sentence) };
    let (before, after) = sentence.split_once("{line}").unwrap_or((sentence, ""));
    let quote = if after.is_empty() { String::new() } else { message(&line.text) };
    let text = before.replace("{servers}", &case.names(&servers)) + &quote + after;

    let ends = servers.iter().any(|server| case.absence(*server).is_some_and(Absence::is_down));
    let proof = match hits {
        Hits::Server | Hits::Cluster => Proof::Shown,
        // Clients alone can reach a limit, too. Then the server closes no connection of Raft.
        _ if fault == Fault::ConnectionLimit && !only_closes_connections(case) => Proof::Hinted,
        _ if ends => Proof::Shown,
        _ => Proof::Implied,
    };
    if fault == Fault::Damaged
        && let Some((loss, shown)) = lines.iter().find_map(|line| leads_with_cut_log(case, line))
    {
        let candidate = Candidate::new(fault, proof, format!("{loss} {text}"), lines.into_iter().chain(shown));
        return Some(Candidate { loses_writes: true, ..candidate.on(servers) });
    }

    let against = match fault {
        Fault::Forgot => worked_before(case, line),
        _ if proof == Proof::Implied || hits == Hits::Data => {
            lines.last().and_then(|last| works_afterwards(case, last))
        }
        _ => None,
    };

    Some(Candidate::new(fault, proof, text, lines).on(servers).against(against))
}

/// Describes a server that wins an election after this line, although its log lacks entries that it had applied.
fn leads_with_cut_log<'a>(case: &Case<'a>, line: &Record) -> Option<(String, [&'a Record; 3])> {
    // A server that follows a leader gets its entries back.
    let run = case.rest_of_run(line).take_while(|later| !matches!(later.fact, Fact::Follows { .. }));
    let index = |key| run.clone().find_map(|later| Some((later.fact.setting(key)?.parse::<u64>().ok()?, later)));
    let ((last, log), (applied, database)) = (index("last-index")?, index("applied-index")?);
    let wins = run.clone().find(|later| matches!(later.fact, Fact::Role { role: Role::Leader, .. }))?;

    let name = case.label(line.server);
    let text = format!("{name} won an election with a log that ends at entry {last}, but had applied entry {applied}.");
    (last < applied).then_some((text, [log, database, wins]))
}

/// Whether the start got past this line: its Raft ran, or it met another fault.
fn gets_past(case: &Case<'_>, line: &Record) -> bool {
    let is_next_step = |fact: &Fact| match fact {
        Fact::Says(meaning) => *fact != line.fact && Fault::reported_by(*meaning).is_some(),
        _ => matches!(fact, Fact::Role { .. }),
    };

    let mut later = case.rest_of_run(line).take(SOON).take_while(|later| later.fact != Fact::Crashes);
    later.any(|later| later.at > line.until && is_next_step(&later.fact))
}

/// A server reads its log only at its start. If it lacks entries much later, a copy of it may have confirmed them.
fn worked_before<'a>(case: &Case<'a>, line: &Record) -> Option<&'a Record> {
    let mut run = case.earlier(line).take_while(|earlier| earlier.fact != Fact::Starts);
    run.find(|earlier| earlier.fact == Fact::Healthy && line.at - earlier.at > LASTING)
}

fn works_afterwards<'a>(case: &Case<'a>, line: &Record) -> Option<&'a Record> {
    let mut later =
        case.rest_of_run(line).take(SOON).filter(|later| line.until < later.at && later.at - line.until < LASTING);
    later.find(|later| matches!(later.fact, Fact::Healthy | Fact::Role { role: Role::Leader, .. }))
}

fn only_closes_connections(case: &Case<'_>) -> bool {
    let fails =
        |is_wanted: fn(Failure) -> bool| case.absent.iter().any(|absence| absence.failures(is_wanted).next().is_some());
    fails(|why| why == Failure::Broken) && !fails(|why| why == Failure::Refused || why.is_silent())
}

#[cfg(test)]
mod tests {
    use crate::explain::diagnose::causes::tests::assert_answer;
    use crate::{Certainty, Code};

    #[test]
    fn a_line_about_damage_names_the_fault() {
        let a = ["2027-01-01T14:38:37.076Z [ERROR] agent.server.raft: failed to open snapshot: id=2-7-1798814314757 \
             error=\"CRC mismatch\""];

        assert_answer(&[&a], Code::DataLost, Certainty::Likely, "CRC mismatch");
    }

    #[test]
    fn a_server_that_opens_its_database_later_was_not_locked_out() {
        let a = [
            "{\"level\":\"info\",\"ts\":\"2027-01-01T14:41:13.100Z\",\"caller\":\"etcdserver/backend.go:86\",\
             \"msg\":\"db file is flocked by another process, or taking too long\",\
             \"path\":\"/srv/data/db1/member/snap/db\",\"took\":\"10.000070735s\"}",
            "{\"level\":\"info\",\"ts\":\"2027-01-01T14:41:16.657Z\",\"caller\":\"raft/raft.go:706\",\
             \"msg\":\"3ebc01aec68d6d70 became follower at term 2\"}",
            "SIGSEGV: segmentation violation",
        ];

        assert_answer(&[&a], Code::NotInLog, Certainty::Unknown, "SIGSEGV");
    }

    #[test]
    fn an_error_without_a_time_can_come_long_after_the_last_line() {
        let a = ["2027-01-01T17:11:30.727Z [INFO]  nomad.raft: pipelining replication: peer=\"{Voter \
             65cc54b3-bc4a-6f38-261e-5f2fa8afcadf 10.0.0.2:4647}\""];
        let b = [
            "2027-01-01T17:11:49.553Z [WARN]  nomad.raft: Election timeout reached, restarting election",
            "2027-01-01T17:12:00.404Z [ERROR] nomad.raft: failed to make requestVote RPC: target=\"{Voter \
             60da0ee4-3a2d-a483-157a-653082f41dc5 10.0.0.3:4647}\" error=\"dial tcp 10.0.0.3:4647: connect: \
             connection refused\" term=3",
        ];
        let c = [
            "2027-01-01T17:11:28.680Z [INFO]  nomad.raft: initial configuration: index=0 servers=[]",
            "2027-01-01T17:11:28.680Z [INFO]  nomad: serf: EventMemberJoin: s3.global 10.0.0.3",
            "==> Error loading configuration from /etc/nomad/s3.json: Error loading /etc/nomad/s3.json: unexpected \
             keys bootstrap_expected",
        ];

        assert_answer(&[&a, &b, &c], Code::CannotStart, Certainty::Proved, "keeps s3 from starting");
    }
}
