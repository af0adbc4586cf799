//! The files of a service whose values need CBOR and `postcard` after the switch to the named encoding open whole.

#[path = "../../../0.1.5/quota/machine.rs"]
mod machine;

use machine::{IN_CBOR, IN_POSTCARD, Quota};

use crate::{copy_of, restored, start};

#[test]
fn a_folder_and_a_backup_keep_their_exact_sizes() {
    for folder in [copy_of("0.1.5/quota/S1"), restored::<Quota>("0.1.5/quota/backup")] {
        let server = start::<Quota>(&folder);
        assert_eq!(server.read(|quota, _| quota.files.clone()).wait(), Ok(vec![IN_CBOR, IN_CBOR, IN_POSTCARD]));
        server.stop().wait().expect("it stops");
    }
}
