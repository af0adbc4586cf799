//! Folders and archives, also damaged and hostile ones.

use super::packing::{gzip, tar, zip};
use super::{File, logs, report};

const LINE: &[u8] =
    b"2025-08-15T03:44:31.486Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down\n";

fn file(name: &str, bytes: &[u8]) -> File {
    (name.to_owned(), bytes.to_owned())
}

fn refusal(bytes: Vec<u8>) -> String {
    logs(&[("x".to_owned(), bytes)]).expect_err("a refusal").to_string()
}

#[test]
fn files_of_the_same_name_keep_their_folders() {
    let files = ["logs/a/var/log/vault.log", "logs/b/var/log/vault.log"].map(|name| file(name, LINE));
    let report = report(&[file("x.zip", &zip(&files))]);
    let names: Vec<&str> = report.files.iter().map(|reading| &*reading.file).collect();
    assert_eq!(names, ["a/var/log/vault.log", "b/var/log/vault.log"]);
    assert_eq!(report.servers.iter().map(|server| &*server.name).collect::<Vec<_>>(), ["a", "b"]);
}

#[test]
fn members_that_are_no_logs_are_counted() {
    let mut files = vec![
        file("index.json", b"{\n  \"Version\": 1,\n  \"Targets\": [\n    \"metrics\"\n  ]\n}\n"),
        file("heap.prof", &gzip(&[0; 100])),
        file("goroutines.txt", b"goroutine 1 [select]:\ngithub.com/hashicorp/vault/vault.(*Core).run()\n"),
        file("vault.log", LINE),
    ];
    let reading = report(&[file("x.tar.gz", &gzip(&tar(&files)))]).files;
    assert_eq!((reading.len(), &*reading[0].file, reading[0].skipped, reading[0].doubt()), (1, "vault.log", 3, None));

    files.push(file("vault.log.1.xz", b"\xfd7zXZ\0\0\0"));
    let doubt = report(&[file("x.tar", &tar(&files))]).files[0].doubt();
    assert!(doubt.is_some_and(|doubt| doubt.contains("vault.log.1.xz")));
}

#[test]
fn cut_and_encrypted_archives_are_refused() {
    let files = [file("a.log", &LINE.repeat(20)), file("b.log", LINE)];
    // The last one ends between two members.
    for (bytes, end) in
        [(gzip(LINE), 40), (gzip(&tar(&files)), 150), (zip(&files), 200), (tar(&files), 900), (tar(&files), 2560)]
    {
        let refusal = refusal(bytes[..end].to_vec());
        assert!(refusal.contains("cut off"), "{end}: {refusal}");
    }
    let mut locked = zip(&files);
    let flags = locked.windows(4).position(|sign| sign == b"PK\x01\x02").expect("a directory") + 8;
    locked[flags] |= 1;
    assert!(refusal(locked).contains("encrypted"));
}

#[test]
fn archives_that_expand_without_end_are_refused() {
    // Files of gzip can follow each other, so this would be a gigabyte.
    let bomb = gzip(&gzip(&[b'a'; 1 << 20]).repeat(1000));
    assert!(refusal(bomb.clone()).contains("400 times"));
    assert!(refusal(zip(&[("a.gz".to_owned(), bomb)])).contains("400 times"));
    assert!(refusal((0..6).fold(LINE.to_vec(), |bytes, _| gzip(&bytes))).contains("inside each other"));

    let member = &tar(&[file("a", b"")])[..512];
    assert!(refusal(gzip(&member.repeat(100)).repeat(600)).contains("50000 members"));
    assert!(refusal(tar(&[file(&"a".repeat(2 << 20), b"")])).contains("header"));
}
