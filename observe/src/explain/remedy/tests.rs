//! Laws over all faults, systems and states of small clusters.

use std::collections::{BTreeMap, BTreeSet};

use super::*;
use crate::explain::model::fact::Failure;
use crate::explain::model::fault::{Health, Manner, Member};
use crate::explain::model::incident::Settings;
use crate::explain::model::system::System;
use crate::explain::report::steps::{paragraph, text};
use crate::moment::Duration;
use crate::status::replacement;
use crate::{DataFault, Software, Survivor, recover, repair};

const FAULTS: [Fault; 47] = {
    use Fault::*;
    [
        SlowDisk(Duration::seconds(3)),
        DiskFull,
        DiskError,
        Quota,
        Stalled(Duration::MAX),
        Blocked,
        Intercepted,
        BadTimeouts,
        NameResolution,
        LocalAddress,
        Moved,
        Misnamed,
        Certificate(Failure::Expired),
        Certificate(Failure::OtherName),
        Certificate(Failure::Certificate),
        Certificate(Failure::KeyUsage),
        Certificate(Failure::NoTls),
        Certificate(Failure::OtherTls),
        Down,
        Sealed,
        TooManySealed,
        Damaged,
        Forgot,
        EmptyMajority,
        Forced,
        OtherCluster,
        OtherVersion,
        Disruptive,
        Removed,
        PortTaken,
        Locked,
        NoPermission,
        BadSetting,
        NoMemory,
        NoDescriptors,
        NoThreads,
        NoProgram,
        AuditFull,
        FailsToStart,
        NotListening,
        NoPorts,
        NoBuffers,
        ConnectionLimit,
        SlowDatabase,
        Planned,
        Passed,
        Unknown,
    ]
};

/// A system, its version, and its data folder.
type Install = (System, Option<&'static str>, &'static str);

const ETCD: Install = (System::Etcd, Some("3.5.16"), "/data");
const INSTALLS: [Install; 13] = [
    ETCD,
    (System::Etcd, Some("3.0.17"), "/data"),
    (System::Etcd, Some("3.4.23"), "/data"),
    (System::Etcd, Some("3.6.0"), "/etc/kubernetes/pki/etcd/data"),
    (System::Etcd, None, ""),
    (System::Etcd, Some("3.5.9"), "/var/lib/rancher/k3s/server/db/etcd"),
    (System::Consul, Some("1.15.2"), "/data"),
    (System::Vault, Some("2.0.1"), "/data"),
    (System::Nomad, None, ""),
    (System::Rqlite, Some("v8.26.0"), "/data"),
    (System::HashiCorp, None, ""),
    (System::Nomad, Some("1.11.3"), ""),
    (System::Etcd, None, "/var/lib/rancher/rke2/server/db/etcd"),
];

/// Returns a cluster with one letter per server: it runs, is down, has bad data, or is unknown. Capitals are affected.
fn situation((system, version, data): Install, states: &str) -> Situation {
    let member = |(state, (name, number)): (char, (char, u8))| Member {
        name: name.to_string(),
        id: Some(format!("{name}1")),
        address: Some(format!("10.0.0.{number}:2380")),
        settings: BTreeMap::from([
            ("name", name.to_string()),
            ("data-dir", data.to_owned()),
            ("initial-advertise-peer-urls", format!("http://10.0.0.{number}:2380")),
            ("advertise-client-urls", format!("http://10.0.0.{number}:2379")),
        ]),
        health: match state.to_ascii_lowercase() {
            'r' => Health::Runs,
            'd' => Health::Down,
            'b' => Health::BadData,
            _ => Health::Unknown,
        },
        is_sealed: false,
        is_voter: true,
        affected: state.is_uppercase(),
    };
    Situation {
        version: version.map(str::to_owned),
        settings: Settings { voters: Some(states.len()), ..Settings::default() },
        ..Situation::new(system, states.chars().zip(('a'..).zip(1..)).map(member).collect())
    }
}

fn set(situation: &mut Situation, name: &'static str, value: &str) {
    situation.members.iter_mut().for_each(|member| _ = member.settings.insert(name, value.to_owned()));
}

fn remedy(fault: Fault, situation: &Situation) -> String {
    paragraph(&steps(&fault, situation))
}

/// Returns each choice of letters, in one order only.
fn states(letters: &str, count: usize) -> Vec<String> {
    if count == 0 {
        return vec![String::new()];
    }
    let with = |(at, letter)| states(&letters[at..], count - 1).into_iter().map(move |rest| format!("{letter}{rest}"));
    letters.char_indices().flat_map(with).collect()
}

const FORCES: [&str; 4] = ["--cluster-reset", "/peers.json", "snapshot restore", "/db/load"];
const REMOVES: [&str; 4] = ["member remove", "remove-peer", "delete node", "-XDELETE"];
const ADDS: [&str; 4] = ["member add", " join ", "-join", "mv "];
const CHANGES: [&str; 3] = ["member add", "member update", "alarm disarm"];
/// Commands that change nothing, and work without a leader.
const LOOKS: [&str; 7] = ["endpoint status", "hashkv", "alarm list", "info", "vault status", "/status", " members"];
/// Words that tell the operator to take something away, even in a step without a command.
const TAKES: [&str; 8] = ["remove", "delete", "wipe", "rename the files", "reset", "restore", "force", "compact the"];

/// Whether a clause of this text is such an order.
fn takes_away(text: &str) -> bool {
    let text = text.to_lowercase().replace("delete no", "");
    let clauses = text.split(['.', ',', ':']).flat_map(|clause| clause.split(" and ")).map(str::trim);
    let mut orders = clauses.map(|clause| clause.trim_start_matches("so ").trim_start_matches("then "));
    orders.any(|order| TAKES.iter().any(|verb| order.starts_with(verb)))
}

/// Returns the first law that a remedy breaks. The laws read the steps as an operator does.
fn broken_law(fault: &Fault, situation: &Situation, steps: &[Step]) -> Option<&'static str> {
    let Situation { members, serves, settings, .. } = situation;
    let count = |wanted: &dyn Fn(&Member) -> bool| members.iter().filter(|member| wanted(member)).count();
    let in_data =
        matches!(fault, Fault::Damaged | Fault::Forgot | Fault::EmptyMajority | Fault::Forced | Fault::OtherCluster);
    let lost = count(&|member| member.health == Health::BadData || (in_data && member.affected));
    let is_split =
        *fault == Fault::EmptyMajority && count(&|member| member.affected && member.health == Health::BadData) > 0;
    let voters = settings.voters.unwrap_or(members.len());

    let opening = steps.first()?;
    let starts = |step: &&Step| step.text.contains("as before. Skip") || step.text.contains("unseal Vault");
    let is_checked = steps.iter().find(|step| !starts(step)).is_some_and(|check| {
        let only_looks = check.commands.iter().all(|line| LOOKS.iter().any(|look| line.contains(look)));
        check.text.contains("stop here") && !check.commands.is_empty() && only_looks
    });
    if opening.text.starts_with("If ") || opening.text.contains("next step") {
        return Some("the first step stands alone");
    }

    let mut has_majority = *serves || voters - lost > voters / 2;
    let (mut stopped, mut copied) = (BTreeSet::new(), BTreeSet::new());
    for step in steps {
        let all = format!("{} {}", step.text, step.commands.join(" "));
        let has = |words: &[&str]| words.iter().any(|word| all.contains(word));
        let sentence = step.text.split('.').next().unwrap_or_default();
        let subject = sentence.split(", write").next().unwrap_or_default();
        let named: BTreeSet<&str> = match &step.server {
            Some(server) => [&**server].into(),
            None => subject.split([' ', ',']).filter(|word| word.len() == 1).collect(),
        };
        if sentence.starts_with("Stop ") {
            stopped.extend(&named);
        } else if sentence.starts_with("Start ") {
            stopped.retain(|name| !named.contains(name));
        }

        has_majority |= has(&["If no majority agrees"]);

        let (forces, moves) = (has(&FORCES), all.split(' ').any(|word| matches!(word, "mv" | "rm")));
        let is_risky = forces || moves || has(&REMOVES) || has(&["compaction "]);
        let needs_check = is_risky || step.loses.is_some() || takes_away(&step.text);
        let laws = [
            (
                needs_check && !is_checked,
                "a remedy that removes or forces anything only starts servers before its check",
            ),
            (is_risky && step.loses.is_none(), "a risky step names its loss"),
            (step.loses.is_some() && (named.is_empty() || !named.is_subset(&copied)), "a loss comes after the copy"),
            ((moves || has(&["cp -a"])) && !named.is_subset(&stopped), "only a stopped server's data is touched"),
            ((is_risky || has(&CHANGES[..2])) && !situation.shows_setup, "only a known setup is changed"),
            ((has(&REMOVES) || has(&CHANGES) || moves) && !has_majority, "a change of members needs a majority"),
            (moves && settings.voters == Some(1) && members.len() == 1, "the only server keeps its folder"),
            (has(&["--force-new-cluster="]), "etcd's members can differ after --force-new-cluster"),
            (forces && *serves && !is_split, "a cluster that serves needs no recovery"),
            (forces && copied.len() < members.len(), "all servers are stopped and copied before force"),
        ];
        if let Some((_, law)) = laws.into_iter().find(|(is_broken, _)| *is_broken) {
            return Some(law);
        }

        has_majority |= forces;
        if has(&["copy the data folder"]) {
            copied.extend(named);
        }
    }
    None
}

fn assert_laws(fault: &Fault, situation: &Situation, steps: &[Step]) {
    if let Some(law) = broken_law(fault, situation, steps) {
        panic!("{law}: {fault:?}, {situation:?}\n{}", text(steps));
    }
}

/// Returns the details that change the procedure against a fault.
fn details(fault: &Fault) -> &'static [fn(&mut Situation)] {
    match fault {
        Fault::Damaged => &[|_| {}, |it| it.is_corrupt = it.system == System::Etcd && it.members.len() > 1],
        Fault::Forgot => &[|_| {}, |it| it.has_twin = true],
        Fault::Moved => &[|_| {}, |it| it.manner = Some(Manner::OtherId), |it| it.has_twin = true],
        Fault::SlowDatabase => &[|_| {}, |it| it.manner = Some(Manner::Defragmented)],
        Fault::Down => &[|_| {}, |it| it.manner = Some(Manner::NeverJoined)],
        _ => &[|_| {}],
    }
}

/// Checks each state with one of `every` installations. They take turns.
fn check_laws(states: &[String], every: usize) {
    let pairs = states.iter().flat_map(|states| INSTALLS.map(|install| (states, install)));
    for (states, install) in pairs.step_by(every) {
        let mut situation = situation(install, states);
        set(&mut situation, "quota-backend-bytes", if states.len() == 2 { "1000" } else { "8589934592" });
        let size = Some(states.len());
        for (voters, serves) in
            [(size, false), (size, true), (None, false), (None, true), (Some(states.len() + 2), false)]
        {
            (situation.settings.voters, situation.serves) = (voters, serves);
            situation.shows_setup = voters.is_some();
            for fault in &FAULTS {
                for detail in details(fault) {
                    let mut situation = situation.clone();
                    detail(&mut situation);
                    let steps = steps(fault, &situation);
                    assert_laws(fault, &situation, &steps);

                    let mut changes = FORCES.iter().chain(&REMOVES).chain(&ADDS);
                    let commands = String::from_iter(steps.iter().flat_map(|step| step.commands.clone()));
                    assert!(!changes.any(|word| commands.contains(word)), "{}", text(&steps));
                }
            }
        }
    }
}

#[test]
fn remedies_for_one_server_are_safe() {
    check_laws(&[0, 1].map(|count| states("RDBUrdbu", count)).concat(), 1);
}

#[test]
fn remedies_for_the_usual_outages_of_three_servers_are_safe() {
    check_laws(&["Brr", "BBr", "BBB", "RRR"].map(str::to_owned), 1);
}

#[test]
fn remedies_for_a_list_of_members_are_safe() {
    for (software, install) in [
        (Software::Etcd, ETCD),
        (Software::Consul, INSTALLS[6]),
        (Software::Vault, INSTALLS[7]),
        (Software::Nomad, INSTALLS[8]),
    ] {
        for states in ["r", "rr", "rrr"] {
            let situation = situation(install, states);
            let survivor = |member: &Member| Survivor { name: member.name.clone(), ..Survivor::default() };
            let servers = Vec::from_iter(situation.members.iter().map(survivor));

            assert_laws(&Fault::Down, &situation, &recover(software, &servers));
            if states.len() > 1 {
                assert_laws(&Fault::Damaged, &situation, &replacement(software, &servers[..1]));
                assert_laws(&Fault::Damaged, &situation, &repair(DataFault::Differs, &servers));
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn remedies_for_two_servers_are_safe() {
    check_laws(&states("RDBUrdbu", 2), 1);
}

#[test]
#[ignore = "slow"]
fn remedies_for_three_servers_are_safe() {
    check_laws(&states("RDBUrdbu", 3), 3);
}

#[test]
#[ignore = "slow"]
fn remedies_for_five_servers_are_safe() {
    check_laws(&states("DBrdu", 5), 4);
}

#[test]
fn the_text_of_a_log_never_becomes_a_command() {
    let hostile =
        ["x; EVIL", "$(EVIL)", "x' EVIL '", "`EVIL`", "x\nEVIL", "\u{1b}[EVIL", "--EVIL", "x\\' EVIL", "\"EVIL"];
    for (value, install) in hostile.iter().flat_map(|value| INSTALLS.map(|install| (value, install))) {
        for states in ["B", "Brr", "BBr", "RRR"] {
            let mut situation = situation(install, states);
            for member in &mut situation.members {
                member.name.insert_str(0, value);
                (member.id, member.address) = (Some(value.to_string()), Some(format!("{value}:1")));
                member.settings.values_mut().for_each(|old| *old = format!("{value}{old}"));
                member.settings.insert("wal-dir", value.to_string());
            }
            for step in FAULTS.iter().flat_map(|fault| steps(fault, &situation)) {
                for command in &step.commands {
                    let outside: String = command.replace(r"\'", "").split('\'').step_by(2).collect();
                    assert!(!outside.contains("EVIL"), "{command}");
                }
                let all = [step.text, step.commands.concat(), step.loses.unwrap_or_default()].concat();
                assert!(!all.contains(|c: char| c.is_control() || c == '`'), "{all}");
            }
        }
    }
}

#[test]
fn each_known_fault_has_steps_that_fit_a_terminal() {
    for (install, states) in INSTALLS.iter().flat_map(|install| ["B", "Drr", "BBu"].map(|states| (*install, states))) {
        for fault in &FAULTS {
            let steps = steps(fault, &situation(install, states));
            assert_eq!(steps.is_empty(), *fault == Fault::Unknown, "{fault:?}");
            let is_command = |line: &str| steps.iter().flat_map(|step| &step.commands).any(|one| one == line.trim());
            let text = text(&steps);
            // A long flag can't be broken either.
            assert!(
                text.lines().all(|line| line.chars().count() <= 80 || is_command(line) || !line.trim().contains(' ')),
                "{text}"
            );
        }
    }
}

#[test]
fn remedies_follow_the_version_and_the_settings() {
    let etcd = |version, states| situation((System::Etcd, Some(version), "/data"), states);
    let with = |name, value, states| {
        let mut situation = situation(ETCD, states);
        set(&mut situation, name, value);
        situation
    };
    let pre_vote = |version, is_on| {
        let mut situation = etcd(version, "Rrr");
        situation.settings.pre_vote = Some(is_on);
        situation
    };
    // The fault, the cluster, a text that the remedy has, and one that it lacks.
    let cases = [
        (Fault::Damaged, etcd("3.5.16", "B"), "no server with intact data", "member remove"),
        (Fault::Damaged, etcd("3.5.16", "rBr"), "advise --voters a,b,c --down b --for etcd", "member remove"),
        (Fault::Damaged, etcd("3.5.16", "dBr"), "a second cluster. Check the fault of b", "member add"),
        (Fault::Damaged, etcd("3.5.16", "dBB"), "Start a.", "Stop a"),
        (Fault::Forgot, etcd("3.5.16", "dBr"), "/data.copy`. Start a.", "member add"),
        (Fault::Forgot, etcd("3.5.16", "dBB"), "Stop b and c. On b and c, copy", "member remove"),
        (Fault::Damaged, etcd("3.5.16", "BBr"), "--voters a,b,c --down a,b --for etcd", "member remove"),
        (Fault::EmptyMajority, etcd("3.5.16", "BBr"), "Stop a and b. The real data is on c", "member remove"),
        (Fault::Forced, etcd("3.5.16", "Bdd"), "the members that you want", "Stop"),
        (Fault::Damaged, with("wal-dir", "/wal/", "rBr"), "cp -a /wal/. /wal.copy", "//wal"),
        (Fault::Damaged, with("advertise-client-urls", "https://a:1", "rBr"), "--cacert=CA_FILE", "kubernetes"),
        (Fault::Damaged, situation(INSTALLS[5], "BBr"), "manual of k3s", "advise"),
        (Fault::Damaged, situation(INSTALLS[3], "BBr"), "--for etcd", "--bump-revision"),
        (Fault::Damaged, situation(INSTALLS[7], "BBr"), "raftarium advise", "remove-peer"),
        (Fault::OtherCluster, etcd("3.5.16", "B"), "show too little", "restore"),
        (Fault::OtherCluster, etcd("3.5.16", "Brr"), "Check that your real data is on b and c", "restore"),
        (Fault::LocalAddress, Situation { serves: true, ..etcd("3.5.16", "RRR") }, "member update a1", "CLIENT_URL"),
        (Fault::Down, etcd("3.5.16", "rBB"), "Find out why b and c stopped", "Start"),
        (Fault::Down, etcd("3.5.16", "rUU"), "should run but doesn't answer", "You lose"),
        (Fault::Down, etcd("3.5.16", "rRD"), "Start b and c. Use the same data folder", "You lose"),
        (Fault::Down, Situation { serves: true, ..etcd("3.5.16", "rUU") }, "Check the health of all servers", "Start"),
        (Fault::Moved, Situation { serves: true, ..situation(INSTALLS[7], "RRR") }, "unseal Vault", "You lose"),
        (Fault::Sealed, situation(INSTALLS[7], "DDr"), "On a and b, unseal", "peers.json"),
        (Fault::Quota, with("quota-backend-bytes", "1000", "Rrr"), "--quota-backend-bytes=2000", "You lose"),
        (Fault::Quota, with("quota-backend-bytes", "8589934592", "Rrr"), "compaction", "--quota-backend-bytes"),
        (Fault::Disruptive, pre_vote("3.4.23", true), "lost contact", "pre-vote"),
        (Fault::Disruptive, pre_vote("3.5.16", false), "--pre-vote=true", "the default"),
        (Fault::Disruptive, etcd("3.3.25", "Rrr"), "the default since etcd 3.5", "--pre-vote"),
        (Fault::SlowDisk(Duration::seconds(3)), etcd("3.5.16", "Rrr"), "--election-timeout=6000", "You lose"),
        (Fault::SlowDisk(Duration::seconds(30)), etcd("3.5.16", "Rrr"), "fast disk", "--election-timeout"),
    ];
    for (fault, situation, has, lacks) in cases {
        let remedy = remedy(fault, &situation);
        assert!(remedy.contains(has) && !remedy.contains(lacks), "{has}, not {lacks}: {remedy}");
    }
}

#[test]
fn remedies_have_the_files_and_commands_of_their_program() {
    let [k3s, consul, vault, nomad] = [INSTALLS[5], INSTALLS[6], INSTALLS[7], INSTALLS[8]];
    let other_id = |install| Situation { manner: Some(Manner::OtherId), ..situation(install, "RRR") };
    let refused = Situation { refused: ["192.0.2.9".to_owned()].into(), ..situation(ETCD, "R") };

    // The fault, the cluster, a text that the remedy has, and one that it lacks.
    let cases = [
        (Fault::Moved, other_id(nomad), "the file server/node-id", "node_id"),
        (Fault::Moved, other_id(vault), "the setting node_id", "server/"),
        (Fault::Moved, situation(vault, "RRR"), "raftarium advise", "You lose"),
        (Fault::Moved, Situation { has_twin: true, ..situation(consul, "R") }, "Rename a", "advertise"),
        (Fault::Damaged, situation(nomad, "BBB"), "the manual of Nomad", "You lose"),
        (Fault::Damaged, situation(k3s, "Brr"), "To replace a, follow the manual of k3s", "advise"),
        (Fault::Damaged, situation(INSTALLS[10], "Brr"), "the manual of the program", "You lose"),
        (Fault::Certificate(Failure::OtherName), refused, "On 192.0.2.9, where", "On a,"),
        (Fault::BadSetting, Situation { serves: true, ..situation(vault, "R") }, "Start a. Skip", "second cluster"),
        (Fault::Misnamed, situation(consul, "RRR"), "the old ID again", "name server"),
        (Fault::NameResolution, situation(vault, "rUu"), "an absent pod has no name", "You lose"),
    ];
    for (fault, situation, has, lacks) in cases {
        let remedy = remedy(fault, &situation);
        assert!(remedy.contains(has) && !remedy.contains(lacks), "{has}, not {lacks}: {remedy}");
    }
}

#[test]
fn a_damaged_member_is_copied_and_then_left_to_advise_or_the_manual() {
    for (install, states) in INSTALLS.iter().flat_map(|install| ["Brr", "BBr"].map(|states| (*install, states))) {
        let steps = steps(&Fault::Damaged, &situation(install, states));
        let copy = steps.iter().position(|step| step.commands.concat().contains("cp -a"));
        let last = steps.last().expect("a step").to_string();

        let has_advice = !matches!(install.0, System::Rqlite | System::HashiCorp) && !install.2.contains("rancher");
        let way = if has_advice { "raftarium advise --voters a,b,c --down a" } else { "the manual of" };
        assert!(copy.is_some() && last.contains(way), "{}", text(&steps));
    }
}

#[test]
fn advise_gets_only_names_that_it_reads_as_meant() {
    // The name of the second server, the number of voters, and the command's options.
    for (name, voters, options) in [
        ("my b", Some(3), "--voters 'a,my b,c' --down a "),
        ("a", Some(3), "--voters ALL_VOTERS --down a "),
        ("b,d", Some(3), "--voters ALL_VOTERS --down a "),
        ("b", Some(5), "--voters ALL_VOTERS --down a "),
        ("b", None, "--voters ALL_VOTERS --down a "),
    ] {
        let mut situation = situation(ETCD, "Brr");
        (situation.members[1].name, situation.settings.voters) = (name.to_owned(), voters);

        let remedy = remedy(Fault::Damaged, &situation);
        assert!(remedy.contains(options), "{remedy}");
    }
}

#[test]
fn a_fault_of_servers_that_have_left_gets_no_command() {
    for (install, fault) in INSTALLS.iter().flat_map(|install| FAULTS.iter().map(|fault| (*install, fault))) {
        if *fault == Fault::OtherCluster && matches!(install.0, System::Consul | System::Nomad) {
            continue;
        }
        let steps = steps(fault, &Situation { has_left: true, ..situation(install, "rr") });
        assert!(steps[0].text.contains("enough voters") && steps.iter().all(|step| step.commands.is_empty()));
    }
}

#[test]
fn each_remedy_after_a_recovery_warns_of_the_old_data() {
    for (install, fault) in INSTALLS.iter().flat_map(|install| FAULTS.iter().map(|fault| (*install, fault))) {
        let steps = steps(fault, &Situation { left_behind: Some(Vec::new()), ..situation(install, "Dr") });
        let remedy = paragraph(&steps);
        assert!(remedy.contains("must not return") && !remedy.contains("Restart all servers"), "{fault:?}");
    }
}

#[test]
fn a_remedy_that_we_have_never_carried_out_says_so() {
    // The fault, the installation, and whether its remedy is untried.
    for (fault, install, is_untried) in [
        (Fault::Down, ETCD, false),
        (Fault::Down, INSTALLS[5], true),
        (Fault::Down, INSTALLS[7], false),
        (Fault::Down, INSTALLS[9], true),
        (Fault::NoBuffers, INSTALLS[7], true),
    ] {
        let steps = steps(&fault, &situation(install, "Brr"));
        assert!(steps.iter().all(|step| step.untried == is_untried), "{fault:?}, {install:?}");
        for printed in [text(&steps), paragraph(&steps)] {
            assert_eq!(printed.contains("never carried out"), is_untried, "{printed}");
        }
    }
}

#[test]
fn an_unknown_setup_still_gets_the_start_of_a_stopped_server() {
    let remedy = remedy(Fault::Damaged, &Situation { shows_setup: false, ..situation(ETCD, "Bdr") });
    assert!(remedy.starts_with("Start b.") && remedy.contains("raftarium advise"), "{remedy}");
}

#[test]
fn a_list_of_members_gets_the_plan_for_a_new_cluster() {
    let survivors = ["a", "b"].map(|name| Survivor { name: name.to_owned(), ..Survivor::default() });

    for (software, words) in [(Software::Etcd, "On a, restore its database"), (Software::Vault, "ADDRESS_OF_a")] {
        let remedy = paragraph(&recover(software, &survivors));
        assert!(remedy.contains(words) && remedy.contains("take a, which is a guess"), "{remedy}");
    }
}

#[test]
fn a_server_with_damaged_data_counts_as_lost() {
    let remedy = remedy(Fault::Damaged, &situation(ETCD, "BBr"));
    assert!(remedy.contains("--down a,b "), "{remedy}");
}
