//! Downloads programs from the release pages of their projects.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

use sha2::{Digest, Sha256};

use crate::error::{Error, Result};
use crate::{process, say};

/// The server of all release pages.
const SERVER: &str = "https://github.com/";
/// The time limit for an answer, in seconds. After that, the machine counts as offline.
const ANSWER_SECONDS_MAX: &str = "4";
/// The time limit for a download, in seconds. It is long enough for a slow connection.
const DOWNLOAD_SECONDS_MAX: &str = "300";

/// An archive on a release page.
#[derive(Debug)]
pub(super) struct Archive {
    /// The address on the server.
    pub(super) url: String,
    /// The ending that turns the address into that of the published SHA-256 checksum.
    pub(super) checksum: &'static str,
    /// The number of leading folders to remove from the paths in the archive.
    pub(super) levels: u8,
}

impl Archive {
    /// Downloads the archive, compares it with its checksum, and unpacks it into `place`.
    pub(super) fn unpack_to(&self, place: &Path) -> Result<()> {
        let url = format!("{SERVER}{}", self.url);
        say::note(format_args!("downloading {url}"));
        let file = place.join("archive");
        process::run(curl(&url).arg("--output").arg(&file))?;

        let published = process::output(&mut curl(&format!("{url}{}", self.checksum)))?;
        verify(&url, &fs::read(&file).map_err(Error::file("reading a download"))?, &published)?;

        let mut tar = Command::new(tar_program(env::var_os("SystemRoot")));
        tar.arg("-xf").arg(&file).arg("-C").arg(place).arg(format!("--strip-components={}", self.levels));
        process::run(&mut tar)?;
        fs::remove_file(&file).map_err(Error::file("removing an unpacked archive"))
    }
}

/// Returns Windows' own tar if `system_root` has it. Git Bash puts GNU tar first on PATH, which can't unpack Trunk's zip file.
fn tar_program(system_root: Option<OsString>) -> PathBuf {
    let of_windows = system_root.map(|root| Path::new(&root).join("System32/tar.exe"));
    of_windows.filter(|program| program.is_file()).unwrap_or_else(|| "tar".into())
}

fn curl(url: &str) -> Command {
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--silent", "--show-error", "--location"]);
    curl.args(["--connect-timeout", ANSWER_SECONDS_MAX, "--max-time", DOWNLOAD_SECONDS_MAX, url]);
    curl
}

/// Compares the download from `url` with the first word of its `published` checksum file. A file name may follow that word.
fn verify(url: &str, download: &[u8], published: &str) -> Result<()> {
    let expected = published.split_whitespace().next().unwrap_or_default();
    let actual: String = Sha256::digest(download).iter().map(|byte| format!("{byte:02x}")).collect();
    if actual.eq_ignore_ascii_case(expected) {
        return Ok(());
    }
    Err(Error::Repository(format!("{url} has the checksum {actual}, but its project has published `{expected:.64}`")))
}

/// Whether the release pages are reachable. `false` if curl is missing.
pub(super) fn answer() -> bool {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--head", "--max-time", ANSWER_SECONDS_MAX, SERVER])
        .stdout(Stdio::null())
        .stderr(Stdio::null());
    process::run(&mut curl).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The checksum of `abc`, from FIPS 180-2.
    const ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    #[test]
    fn the_tar_of_windows_comes_before_the_path() {
        let root = tempfile::tempdir().unwrap();
        assert_eq!(tar_program(Some(root.path().into())), Path::new("tar"));

        let program = root.path().join("System32/tar.exe");
        fs::create_dir(root.path().join("System32")).unwrap();
        fs::write(&program, "").unwrap();
        assert_eq!(tar_program(Some(root.path().into())), program);
    }

    #[test]
    fn only_a_download_with_the_published_checksum_is_accepted() {
        for published in [format!("{ABC}\n"), format!("{ABC}  gh-release/a.tar.gz\r\n"), ABC.to_uppercase()] {
            assert!(verify("a.tar.gz", b"abc", &published).is_ok(), "{published}");
            assert!(verify("a.tar.gz", b"abd", &published).is_err(), "{published}");
        }
        for published in ["", "<html>Not found</html>", &ABC[..32]] {
            assert!(verify("a.tar.gz", b"abc", published).is_err(), "{published}");
        }
    }
}
