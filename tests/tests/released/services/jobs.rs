//! The files of a service with the exact encoding and agreed skips open whole.

#[path = "../../../released/data/server-folders/0.1.3-early-jobs/machine.rs"]
mod machine;

use std::fs;
use std::path::Path;

use machine::Jobs;
use serde_json::Value;

use super::{copy_of, on_three_servers, restored, start};

/// Starts the only server of a cluster, and returns its jobs.
fn jobs_in(folder: &Path) -> Vec<(u64, Option<Value>)> {
    let server = start::<Jobs>(folder);
    let jobs = server.read(|jobs, _| Vec::from_iter(jobs.0.clone())).wait().expect("it leads");
    server.stop().wait().expect("it stops");
    jobs
}

/// The second skip needs the files `skip-request` and `applied`.
#[test]
fn a_folder_with_a_skip_and_a_request_opens_whole() {
    for name in ["data/server-folders/0.1.3-early-jobs/S1", "data/server-folders/0.1.3-jobs/S1"] {
        let folder = copy_of(name);
        assert_eq!(jobs_in(&folder), [(1, Some(Value::Null)), (2, None), (3, Some(Value::Null))], "{name}");
        assert_eq!(fs::read_to_string(folder.join("skipped")).expect("a list").matches(" agreed").count(), 2);
    }
}

#[test]
fn a_backup_in_the_exact_encoding_opens_whole() {
    for name in ["data/server-folders/0.1.3-early-jobs/backup", "data/server-folders/0.1.3-jobs/backup"] {
        let folder = restored::<Jobs>(name);
        assert_eq!(jobs_in(&folder), [(1, Some(Value::Null)), (2, None)], "{name}");
    }
}

#[test]
fn a_folder_accepts_writes_and_converts_on_three_servers() {
    let write = |job: u8| (u64::from(job) + 3, Some(Value::Null));
    let jobs = on_three_servers("data/server-folders/0.1.3-jobs/S1", write, |jobs: &Jobs| jobs.0.clone());
    assert_eq!(jobs, (1..=6).map(|job| (job, (job != 2).then_some(Value::Null))).collect());
}
