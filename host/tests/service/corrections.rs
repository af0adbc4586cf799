//! A value that fits into no encoding is refused, and the advice of each refusal works when it is followed literally.

use std::fs;
use std::path::Path;

use bytesize::ByteSize;
use raftarium::{At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, until, wait_for};
use serde::{Deserialize, Serialize, Serializer};

use crate::line;

/// With `EXACT`, the readable form is corrected as the manual shows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize)]
struct Size<const EXACT: bool>(ByteSize);

impl<const EXACT: bool> Serialize for Size<EXACT> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if EXACT && serializer.is_human_readable() && self.0.to_string().parse() != Ok(self.0) {
            return serializer.serialize_newtype_struct("Size", &format!("{} B", self.0.as_u64()));
        }
        serializer.serialize_newtype_struct("Size", &self.0)
    }
}

const ROUNDED: ByteSize = ByteSize(1_234_567);

/// A rounded size rules out the named encoding, and `Some(None)` rules out CBOR.
#[derive(Default, Serialize, Deserialize)]
struct Volume<const VERSION: u32, const EXACT: bool> {
    size: Size<EXACT>,
    owner: Option<Option<u8>>,
}

#[derive(Serialize, Deserialize)]
enum Command<const EXACT: bool> {
    Resize(Size<EXACT>),
    Own(Option<Option<u8>>),
    Both(Size<EXACT>, Option<Option<u8>>),
}

impl<const VERSION: u32, const EXACT: bool> StateMachine for Volume<VERSION, EXACT> {
    type Command = Command<EXACT>;
    type Answer = ();

    const VERSION: u32 = VERSION;

    fn apply(&mut self, command: Command<EXACT>, _: At) {
        match command {
            Command::Resize(size) => self.size = size,
            Command::Own(owner) => self.owner = owner,
            Command::Both(size, owner) => (self.size, self.owner) = (size, owner),
        }
    }
}

fn open<M: StateMachine>(folder: &Path) -> Raft<M> {
    Raft::options().call_timeout(LIMIT).open(folder.join("1")).expect("it starts")
}

/// Starts a server whose snapshot and log have sizes in the named encoding, and whose state fits only into `postcard`.
fn unstorable(folder: &Folder) -> Raft<Volume<0, false>> {
    raftarium::create(folder.join("1"), &line(folder, 1)).expect("a new server");
    let server = open::<Volume<0, false>>(folder);
    server.apply(Command::Resize(Size(ByteSize::mib(1)))).wait().expect("an answer");
    server.snapshot().wait().expect("a snapshot");

    for command in [Command::Resize(Size(ByteSize::mib(2))), Command::Resize(Size(ROUNDED)), Command::Own(Some(None))] {
        server.apply(command).wait().expect("each value fits into an encoding");
    }
    server
}

/// Waits until the server has a problem of this kind that names the size, and returns its text.
fn problem<M: StateMachine>(server: &Raft<M>, kind: &str) -> String {
    let problems = || server.status().wait().expect("it runs").problems.into_iter();
    until("the server reports the size", || problems().find(|it| it.kind == kind && it.text.contains("`.size`"))).text
}

/// Starts the corrected program, which must keep the values, and take a snapshot of them.
fn assert_recovers<const VERSION: u32>(folder: &Path) -> Raft<Volume<VERSION, true>> {
    let server = open::<Volume<VERSION, true>>(folder);
    assert_eq!(server.read(|volume, _| (volume.size.0, volume.owner)).wait(), Ok((ROUNDED, Some(None))));
    wait_for("the version is activated", || server.status().wait().expect("it runs").version == VERSION);
    server.snapshot().wait().expect("the state comes back equal");
    wait_for("no problem is left", || server.status().wait().expect("it runs").problems.is_empty());
    server
}

#[test]
fn a_command_that_fits_only_into_postcard_is_refused_until_a_new_version_corrects_its_type() {
    let folder = Folder::new("correction");
    let server = unstorable(&folder);
    let refusal = server.apply(Command::Both(Size(ROUNDED), Some(None))).wait();
    assert!(matches!(&refusal, Err(Error::Refused(why)) if why.contains("raise `VERSION`")), "{refusal:?}");
    server.stop().wait().expect("it stops");

    let corrected = assert_recovers::<1>(&folder);
    assert_eq!(corrected.apply(Command::Both(Size(ROUNDED), Some(None))).wait(), Ok(()));
}

#[test]
fn a_state_that_fits_only_into_postcard_gets_its_snapshot_from_a_new_version() {
    let folder = Folder::new("correction");
    let server = unstorable(&folder);
    server.snapshot().wait().expect_err("a new order of the fields would swap their values");
    let advice = problem(&server, "snapshots");
    assert!(advice.contains("raise `VERSION`"), "{advice}");
    server.stop().wait().expect("it stops");

    assert_recovers::<1>(&folder);
}

#[test]
fn a_state_gets_its_snapshot_after_a_command_has_removed_the_value() {
    let folder = Folder::new("correction");
    let server = unstorable(&folder);
    server.snapshot().wait().expect_err("no encoding keeps both values");

    server.apply(Command::Own(None)).wait().expect("an answer");
    server.snapshot().wait().expect("CBOR keeps the size");
}

#[test]
fn a_switch_that_waits_for_the_state_gets_a_correction_with_the_same_new_version() {
    let folder = Folder::new("correction");
    unstorable(&folder).stop().wait().expect("it stops");

    let waiting = open::<Volume<1, false>>(&folder);
    let advice = problem(&waiting, "upgrade");
    assert!(advice.contains("keep the new `VERSION`"), "{advice}");
    waiting.stop().wait().expect("it stops");

    assert_recovers::<1>(&folder);
}

#[test]
fn a_state_without_the_snapshot_of_its_switch_gets_a_correction_with_the_same_version() {
    /// Its size becomes unstorable at the switch, as if a command had arrived between the check and the switch.
    #[derive(Default, Serialize, Deserialize)]
    struct Late<const VERSION: u32, const EXACT: bool> {
        size: std::cell::Cell<Size<EXACT>>,
        owner: Option<Option<u8>>,
    }
    impl<const VERSION: u32, const EXACT: bool> StateMachine for Late<VERSION, EXACT> {
        type Command = ();
        type Answer = ();

        const VERSION: u32 = VERSION;

        fn apply(&mut self, (): (), _: At) {
            self.owner = Some(None);
        }

        fn next_expiry(&self, at: At) -> Option<u64> {
            if at.version > 0 {
                self.size.set(Size(ROUNDED));
            }
            None
        }
    }

    let folder = Folder::new("correction");
    raftarium::create(folder.join("1"), &line(&folder, 1)).expect("a new server");
    let old = open::<Late<0, false>>(&folder);
    old.apply(()).wait().expect("an answer");
    old.stop().wait().expect("it stops");

    let switched = open::<Late<1, false>>(&folder);
    let advice = problem(&switched, "snapshots");
    assert!(advice.contains("keep `VERSION`") && advice.contains("delete the file `hash`"), "{advice}");
    switched.stop().wait().expect("it stops");

    // The next version would read a state that is two versions older.
    let next = open::<Late<2, true>>(&folder);
    let halt = until("it halts", || next.status().wait().expect("it runs").halted);
    assert!(halt.contains("no snapshot since the switch") && halt.contains("Install version 1 first"), "{halt}");
    next.stop().wait().expect("it stops");

    fs::remove_file(folder.join("1/hash")).expect("the advice names it");
    let corrected = open::<Late<1, true>>(&folder);
    assert_eq!(corrected.read(|late, _| (late.size.get().0, late.owner)).wait(), Ok((ROUNDED, Some(None))));
    wait_for("no problem is left", || corrected.status().wait().expect("it runs").problems.is_empty());
}
