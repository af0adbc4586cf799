//! The files of a service whose values need CBOR and `postcard` after the switch to the named encoding open whole.

#[path = "../../../released/data/server-folders/0.1.5-early-quota/machine.rs"]
mod machine;

use machine::{IN_CBOR, IN_POSTCARD, Quota};
use raftarium::{At, StateMachine};
use raftarium_kit::wait_for;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{copy_of, on_three_servers, restored, start};

#[test]
fn a_folder_and_a_backup_keep_their_exact_sizes() {
    for folder in [
        copy_of("data/server-folders/0.1.5-early-quota/S1"),
        restored::<Quota>("data/server-folders/0.1.5-early-quota/backup"),
    ] {
        let server = start::<Quota>(&folder);
        assert_eq!(server.read(|quota, _| quota.files.clone()).wait(), Ok(vec![IN_CBOR, IN_CBOR, IN_POSTCARD]));
        server.stop().wait().expect("it stops");
    }
}

#[test]
fn a_folder_accepts_writes_and_converts_on_three_servers() {
    let name = "data/server-folders/0.1.5-early-quota/S1";
    let files = on_three_servers(name, |_| IN_CBOR, |quota: &Quota| quota.files.clone());
    assert_eq!(files, [IN_CBOR, IN_CBOR, IN_POSTCARD, IN_CBOR, IN_CBOR, IN_CBOR]);
}

/// The next version of [`Quota`]. It differs only in the readable form of a size.
#[derive(Default, Serialize, Deserialize)]
struct Corrected {
    files: Vec<File>,
}

#[derive(Serialize, Deserialize)]
struct File {
    size: Size,
    limit: Option<Option<u8>>,
}

struct Size(u64);

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Readable {
    Kilobytes(u64),
    Exact { bytes: u64 },
}

impl Serialize for Size {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            bytes if !serializer.is_human_readable() => bytes.serialize(serializer),
            bytes if bytes % 1_000 == 0 => Readable::Kilobytes(bytes / 1_000).serialize(serializer),
            bytes => Readable::Exact { bytes }.serialize(serializer),
        }
    }
}

impl<'de> Deserialize<'de> for Size {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if !deserializer.is_human_readable() {
            return u64::deserialize(deserializer).map(Self);
        }
        Ok(Self(match Readable::deserialize(deserializer)? {
            Readable::Kilobytes(kilobytes) => kilobytes * 1_000,
            Readable::Exact { bytes } => bytes,
        }))
    }
}

impl StateMachine for Corrected {
    type Command = File;
    type Answer = ();

    const VERSION: u32 = 1;

    fn apply(&mut self, file: File, _: At) {
        self.files.push(file);
    }
}

#[test]
fn values_in_postcard_get_their_names_from_a_version_that_corrects_the_size() {
    for folder in [
        copy_of("data/server-folders/0.1.5-early-quota/S1"),
        restored::<Quota>("data/server-folders/0.1.5-early-quota/backup"),
    ] {
        let old = start::<Quota>(&folder);
        old.apply(IN_CBOR).wait().expect("an answer");
        let advice = old.snapshot().wait().expect_err("no new snapshot is in `postcard`").to_string();
        assert!(advice.contains("raise `VERSION`"), "{advice}");
        old.stop().wait().expect("it stops");

        let new = start::<Corrected>(&folder);
        wait_for("the upgrade ends with its snapshot", || {
            new.status().wait().is_ok_and(|status| status.version == 1 && status.problems.is_empty())
        });
        new.stop().wait().expect("it stops");

        let new = start::<Corrected>(&folder);
        let files = new.read(|quota, _| Vec::from_iter(quota.files.iter().map(|file| (file.size.0, file.limit))));
        let (in_cbor, in_postcard) = ((1_234_567, None), (7_654_321, Some(None)));
        assert_eq!(files.wait(), Ok(vec![in_cbor, in_cbor, in_postcard, in_cbor]));
        new.stop().wait().expect("it stops");
    }
}
