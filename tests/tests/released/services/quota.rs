//! The files of a service whose values need CBOR and `postcard` after the switch to the named encoding open whole.

#[path = "../../../released/data/server-folders/0.1.5-early-quota/machine.rs"]
mod machine;

use machine::{IN_CBOR, IN_POSTCARD, Quota};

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
