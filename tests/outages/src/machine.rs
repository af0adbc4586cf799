//! Gives a server its own network device, host name, `/etc/hosts` and disk.

use std::ffi::OsString;
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::{env, fs};

use anyhow::{Result, ensure};

use crate::shell::{output, retry, sh};
use crate::systems::System;

/// The folder of all machines. It lies on a tmpfs that only this case sees.
pub(crate) const ROOT: &str = "/run/outage";

#[derive(Debug)]
pub(crate) struct Machine {
    /// A process that keeps the namespaces alive while the server is down.
    holder: Child,
    /// The machine sees this folder as `/var/lib`.
    pub(crate) folder: String,
    /// The data folder, as seen from outside. It is a separate file system.
    pub(crate) data: String,
}

impl Machine {
    pub(crate) fn new(index: usize, name: &str, system: System, resolver: Ipv4Addr) -> Result<Self> {
        let folder = format!("{ROOT}/{name}");
        let data = format!("{folder}/{system}");
        sh(&format!("mkdir -p {data} {folder}/pki; mount -t tmpfs -o size=1g,mode=700 disk {data}"))?;
        fs::write(format!("{folder}/hosts"), "")?;
        fs::write(format!("{folder}/resolv.conf"), format!("nameserver {resolver}\n"))?;
        let holder = Command::new("unshare").args(["--net", "--mount", "--uts", "sleep", "infinity"]).spawn()?;
        let pid = holder.id();
        retry(10.0, || {
            ensure!(fs::read_to_string(format!("/proc/{pid}/comm"))? == "sleep\n", "unshare made no namespaces");
            Ok(())
        })?;
        sh(&format!("ip link set tun{index} netns {pid} name eth0"))?;
        let machine = Self { holder, folder, data };
        machine.sh(&format!(
            "mount --rbind {} /var/lib; mount --bind /var/lib/hosts /etc/hosts
             mount --bind /var/lib/resolv.conf /etc/resolv.conf; echo {name} > /proc/sys/kernel/hostname
             ip link set lo up; ip link set eth0 up",
            machine.folder
        ))?;
        Ok(machine)
    }

    pub(crate) fn set_address(&self, address: Ipv4Addr) -> Result<()> {
        self.sh(&format!("ip addr flush dev eth0; ip addr add {address}/24 dev eth0"))
    }

    /// Returns the words that run a command on this machine.
    pub(crate) fn enter(&self) -> [String; 5] {
        ["nsenter", &format!("--target={}", self.holder.id()), "--net", "--mount", "--uts"].map(str::to_owned)
    }

    /// Returns a command that runs on this machine, without the variables of the caller.
    pub(crate) fn command(&self, program: impl AsRef<Path>) -> Command {
        // etcd logs its command line, which must have no path of the recording machine.
        let program = program.as_ref();
        let mut path = OsString::new();
        if let Some(folder) = program.parent().filter(|_| program.is_absolute()) {
            path.extend([folder.as_os_str(), ":".as_ref()]);
        }
        path.push(env::var_os("PATH").unwrap_or_default());
        let [nsenter, options @ ..] = self.enter();
        let mut command = Command::new(nsenter);
        command.args(options).args(program.file_name()).stdin(Stdio::null()).env_clear();
        command.env("PATH", path).env("HOME", "/var/lib");
        command.env("TZ", "UTC").env("CHECKPOINT_DISABLE", "1").env("AWS_EC2_METADATA_DISABLED", "true");
        command
    }

    /// Runs a shell script on this machine.
    pub(crate) fn sh(&self, script: &str) -> Result<()> {
        output(self.command("sh").args(["-ec", script])).map(drop)
    }
}
