//! Links and files with a whole run, and any other text that a user may paste.

use std::time::Duration;

use proptest::prelude::*;
use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::scenario::{Raft, World};
use raftarium_sim::share::{LINK_MAX, TEXT_MAX};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::{Command, PacketAct, PacketId, Run, Setup, ShareError, Shared, Timed};

use crate::fixture::put;

fn timed(us: u64, command: Command) -> Timed {
    Timed { at: Instant::from_micros(us), command }
}

/// Returns a run with typical actions of a user on the page.
fn by_hand() -> Run {
    let commands = vec![
        timed(1_502_317, put(1, "1")),
        timed(3_718_001, Command::Crash { server: NodeId(2) }),
        timed(4_901_777, put(1, "2")),
        timed(6_250_000, Command::Partition { groups: vec![vec![NodeId(1), NodeId(3)], vec![NodeId(4), NodeId(5)]] }),
        timed(7_333_123, Command::Packet { packet: PacketId(412), act: PacketAct::Drop }),
        timed(9_004_500, Command::Restart { server: NodeId(2) }),
        timed(11_871_209, Command::HealAll),
        timed(12_500_001, put(3, "ü&=#")),
    ];
    Run { setup: Setup::default(), commands }
}

fn shared(run: Run, at_us: u64) -> Shared {
    Shared { at: Some(Instant::from_micros(at_us)), ..run.into() }
}

fn link(shared: &Shared) -> String {
    shared.to_link().expect("it is short enough")
}

/// Returns links that are already in use. Each version of the format adds a line, and existing lines never change.
fn links_of_old() -> Vec<(Shared, &'static str)> {
    let mut setup = Setup::default();
    setup.raft.pre_vote = true;
    let changed = Run { setup, commands: Vec::new() };
    vec![
        (
            shared(by_hand(), 12_600_500),
            "#run=1.7GxM7ZmxDYAwDASHQaL2OwiUgskQm9GxGG-QUApDohSpMoIt-33-33qw1TrYYgRC6sFSNwfvA-0orLdLhEdUTXJ6Gma1DCZDXuEhLwe6Ap8IWjgZk2eCfvhmUUw3S9QAJhwq8ZfvwGqkWN_TnpzHuA73Nu4X&at=12600.5",
        ),
        (changed.into(), "#run=1.qPOk7dmxDQAAAAGwS10ifrebJFZvtGxjK2360bVHF2Q"),
    ]
}

#[test]
fn old_links_keep_their_meaning() {
    for (said, old) in links_of_old() {
        assert_eq!(Shared::from_link(old).as_ref(), Ok(&said), "{old}; today it is {}", link(&said));
    }
}

#[test]
fn the_link_of_a_simple_run_is_readable() {
    let setup = Setup { seed: 7, servers: 3, ..Setup::default() };
    let run = Run { setup, commands: Vec::new() };
    assert_eq!(link(&run.clone().into()), "#seed=7&servers=3");
    assert_eq!(link(&shared(run.clone(), 3_412_500)), "#seed=7&servers=3&at=3412.5");
    for text in ["#seed=7&servers=3", "seed=7&servers=3", "https://example.org/page/?a=b#servers=3&seed=7"] {
        assert_eq!(Shared::from_link(text), Ok(run.clone().into()), "{text}");
    }
    assert_eq!(Shared::from_link("#"), Ok(Run { setup: Setup::default(), commands: Vec::new() }.into()));
    assert_eq!(Shared::from_link("#seed=7&servers=3&at=0.001"), Ok(shared(run.clone(), 1)));
    let with_viewpoint =
        "#seed=7&servers=3&at=0.001&event=1&panel=roles&side=b&select=server-2&why=Leads-server-2&asked=0&note=Why%3F";
    assert_eq!(Shared::from_link(with_viewpoint), Ok(shared(run, 1)));
}

#[test]
fn links_need_no_escaping() {
    let link = link(&shared(by_hand(), 5));
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_.=&#".contains(c);
    assert!(link.chars().all(plain), "{link}");
}

#[test]
fn links_are_short() {
    let ten = link(&Run { commands: by_hand().commands, ..by_hand() }.into());
    assert!(ten.len() < 240, "{} characters: {ten}", ten.len());
    let many = (0..1_000).map(|number| timed(number * 700_000, put(1, &(number % 90).to_string())));
    let many = Run { commands: many.collect(), ..by_hand() };
    let length = link(&many.into()).len();
    assert!(length < 6_000, "{length} characters");
}

#[test]
fn a_run_too_long_for_a_link_fits_into_a_file() {
    let many = (0..9_000).map(|number| timed(number * 1_000, put(1, &number.to_string())));
    let long = Shared::from(Run { commands: many.collect(), ..by_hand() });
    let Err(ShareError::TooLong { given, max: TEXT_MAX }) = long.to_link() else { panic!("it is too long") };
    assert!(given > TEXT_MAX);
    assert_eq!(Shared::from_json(&long.to_json()), Ok(long));
}

#[test]
fn invalid_links() {
    let good = link(&by_hand().into());
    let run = good.trim_start_matches('#');
    let (short, spoiled) = (&run[..run.len() - 1], run.replacen("run=1.", "run=1.A", 1));
    let cases = [
        ("seed=abc", "`abc` is not a seed; a seed is a whole number from 0 to 18446744073709551615"),
        ("seed=", "`` is not a seed; a seed is a whole number from 0 to 18446744073709551615"),
        ("seed=+1", "`+1` is not a seed; a seed is a whole number from 0 to 18446744073709551615"),
        ("servers=52", "the number of servers is `52`, but must be between 1 and 51"),
        ("servers=99999999999", "the number of servers is `99999999999`, but must be between 1 and 51"),
        ("at=1.2345", "the time is `1.2345`, but must be between 0 and 86400000 ms, with up to 3 decimals"),
        ("at=86400001", "the time is `86400001`, but must be between 0 and 86400000 ms, with up to 3 decimals"),
        ("at=-1", "the time is `-1`, but must be between 0 and 86400000 ms, with up to 3 decimals"),
        ("speed=3", "`speed=3` is unknown; a link can have seed=…, servers=…, run=…, with=… and at=…"),
        ("places", "`places` is unknown; a link can have seed=…, servers=…, run=…, with=… and at=…"),
        ("at=1&at=2", "`at` is one too many; a link has one run=…, or one seed=… and servers=…, and one at=…"),
        ("seed=1&seed=2", "`seed` is one too many; a link has one run=…, or one seed=… and servers=…, and one at=…"),
        ("run=2.AAAA", "the run has version `2`, but must have version 1"),
        ("run=AAAA", "the run has version `AAAA`, but must have version 1"),
        ("run=1.a*b", "a link cannot contain '*', only letters, digits, `-` and `_`"),
        ("run=1.", "the link is incomplete or changed; copy the whole link again"),
        (short, "the link is incomplete or changed; copy the whole link again"),
        (&spoiled, "the link is incomplete or changed; copy the whole link again"),
    ];
    for (given, message) in cases {
        assert_eq!(Shared::from_link(given).map_err(|error| error.to_string()), Err(message.to_owned()), "{given}");
    }
    assert!(matches!(Shared::from_link(&"a".repeat(LINK_MAX + 1)), Err(ShareError::TooLong { .. })));
}

#[test]
fn invalid_files() {
    for (given, reason) in [
        ("", "EOF while parsing a value at line 1 column 0"),
        ("{}", "expected a run with `world` and `commands`"),
        (r#"{"world":{}}"#, "expected a run with `world`"),
        (r#"{"world":{"sed":1},"commands":[]}"#, "unknown field `sed`, expected one of `seed`"),
        (r#"{"world":{"servers":0},"commands":[]}"#, "servers is 0, but must be between 1 and 51"),
        (
            r#"{"world":{},"commands":[{"at":1,"command":{"cut":{"from":"S1","to":"S2","hard":true}}}]}"#,
            "unknown field `hard`",
        ),
        (r#"{"world":{},"commands":[{"at":1,"command":"explode"}]}"#, "unknown variant `explode`"),
        (r#"{"world":{},"commands":[],"at":86400001}"#, "the time is `86400001`"),
    ] {
        let error = Shared::from_json(given).expect_err(given).to_string();
        assert!(error.contains(reason), "{given}: {error}");
    }
}

/// A third of an election timeout was not a whole number of microseconds.
#[test]
fn a_run_with_an_impatient_server_survives_its_file() {
    let shared = Shared::from(swarm::trial(12_389_349_489_487_200_878, Profile::Chaos, Duration::from_millis(133)));
    assert_eq!(Shared::from_json(&shared.to_json()), Ok(shared));
}

#[test]
fn missing_settings_have_the_defaults_of_a_scenario() {
    let text = r#"{"world":{"seed":9,"raft":{"pre_vote":true}},"commands":[]}"#;
    let Shared { run, .. } = Shared::from_json(text).expect("a run");
    let raft = Raft { pre_vote: Some(true), ..Raft::default() };
    assert_eq!(Ok(run.setup), World { seed: 9, raft, ..World::default() }.setup());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn links_and_files_preserve_every_run(seed: u64, ms in 0..2_000_u64, at in 0..86_400_000_000_u64) {
        let trial = swarm::trial(seed, Profile::Chaos, Duration::from_millis(ms));
        let shared = Shared { at: Some(Instant::from_micros(at)), ..trial.into() };
        // Clients with many requests make long links, even in such a short time.
        match shared.to_link() {
            Ok(link) => prop_assert_eq!(Shared::from_link(&link), Ok(shared.clone())),
            Err(error) => prop_assert!(matches!(error, ShareError::TooLong { .. }), "{}", error),
        }
        prop_assert_eq!(Shared::from_json(&shared.to_json()), Ok(shared));
    }

    #[test]
    fn a_changed_link_is_refused_or_gives_the_same_run(place: prop::sample::Index, other in "[A-Za-z0-9_-]") {
        let good = link(&by_hand().into());
        let start = "#run=1.".len();
        let place = start + place.index(good.len() - start);
        let spoiled = format!("{}{other}{}", &good[..place], &good[place + 1..]);
        prop_assume!(spoiled != good);
        // The last character may contain bits that are not used.
        prop_assert!(Shared::from_link(&spoiled).map_or(true, |read| read == by_hand().into()), "{}", spoiled);
    }

    #[test]
    fn random_links_cause_no_panic(text in "(run=1\\.)?[A-Za-z0-9_=&.#-]{0,80}") {
        let _ = Shared::from_link(&text);
    }

    #[test]
    fn random_files_are_refused(text in "\\PC{0,80}") {
        prop_assert!(Shared::from_json(&text).is_err());
    }
}
