//! Installs packages of Debian and its relatives.

use std::process::{Command, Stdio};
use std::sync::Mutex;

use crate::{process, say};

/// Installs `packages` if this is a Debian, and if this user can install packages. The caller checks the result.
pub(super) fn install(packages: &[&str], purpose: &str) {
    /// apt refuses a second call while one runs.
    static TURN: Mutex<()> = Mutex::new(());
    if process::find("apt-get").is_none() {
        return;
    }
    let _turn = TURN.lock();
    say::note(format_args!("installing Debian's {} {purpose}, about a minute", packages[0]));
    // Old package lists name files that no longer exist.
    apt_get(&["update"]);
    apt_get(&[&["install", "--yes", "--no-install-recommends"], packages].concat());
}

/// Runs `apt-get` as root, directly or through a sudo without a password. It asks no questions.
fn apt_get(arguments: &[&str]) {
    let is_root = process::probe(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0");
    let mut command = Command::new(if is_root { "env" } else { "sudo" });
    if !is_root {
        command.args(["-n", "env"]);
    }
    command.args(["DEBIAN_FRONTEND=noninteractive", "apt-get", "--quiet=2"]).args(arguments);
    let _ = process::run(command.stdin(Stdio::null()).stdout(Stdio::null()));
}
