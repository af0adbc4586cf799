//! The steps that run in Node.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use super::rust::other_packages;
use super::step::Part;
use super::tally::skip;
use crate::error::{Error, Result};
use crate::tools::{BROWSER_REMEDY, Tools};
use crate::workspace::Profile;
use crate::{npm, process, site, workspace};

const NPM_TESTS: &str = "tests/npm";
const ENVIRONMENTS: &str = "tests/npm/environments";
const BROWSER_TESTS: &str = "tests/browser";
const WEB: &str = "web";
const LINT: &str = "tests/lint";
/// The file in a folder of tests that lists the quick files. All other files are slow, so a new file never slows CI down.
const QUICK_LIST: &str = "quick.txt";
/// The time limit for a test file, which Node treats as one test. It stops a browser that hangs. The longest files take
/// five minutes on an idle machine.
const TEST_LIMIT_MS: &str = "1800000";
/// The largest number of test files that run at once. Each of them may start a browser.
const FILES_AT_ONCE_MAX: usize = 4;

/// Packs the package, installs the tarball into an empty project, and runs the tests inside it.
pub(super) fn npm(part: Part, profile: Profile, tools: &mut Tools) -> Result<()> {
    let tarball = npm::pack(tools, profile)?;
    let project = workspace::scratch().join("npm/consumer");
    if project.is_dir() {
        fs::remove_dir_all(&project).map_err(Error::file("emptying the consumer's project"))?;
    }
    copy_folder(&workspace::root().join(NPM_TESTS), &project)?;
    let mut install = Command::new(process::NPM);
    install.args(["install", "--silent", "--prefer-offline", "--no-audit", "--no-fund"]);
    process::run(install.arg(&tarball).current_dir(&project))?;

    let mut node = tests_of_part(&project, part)?;
    match part {
        Part::Quick => record_native_runs(&project).and(process::run(&mut node)),
        Part::Slow if add_browser(&mut node, tools)? => process::run(&mut node),
        Part::Slow => Ok(()),
    }
}

/// Writes the runs with which the package's tests compare their traces.
fn record_native_runs(project: &Path) -> Result<()> {
    let mut runs = other_packages("--quiet --test together recorded_hash");
    // The output stays out of the log, because the native step counts these tests.
    process::output(runs.env("RAFTARIUM_RUNS", project.join("runs.json"))).map(drop)
}

/// Checks the JavaScript with oxlint and `tsc`. The sources import the generated parts of the package.
pub(super) fn lint(profile: Profile, tools: &mut Tools) -> Result<()> {
    npm::pack(tools, profile)?;
    let folder = workspace::root().join(LINT);
    install_locked(&folder)?;
    install_locked(&workspace::root().join(WEB))?;
    process::run(&mut all_tests(&folder)?)
}

/// Installs the packed package beside bundlers and runtimes, and runs it with each of them.
pub(super) fn environments(tools: &mut Tools) -> Result<()> {
    let tarball = npm::pack(tools, Profile::Release)?;
    let folder = workspace::root().join(ENVIRONMENTS);
    install_locked(&folder)?;
    let mut install = Command::new(process::NPM);
    install.args(["install", "--silent", "--prefer-offline", "--no-save", "--no-audit", "--no-fund"]);
    process::run(install.arg(&tarball).current_dir(&folder))?;
    let mut node = all_tests(&folder)?;
    if add_browser(&mut node, tools)? { process::run(node.env("RAFTARIUM_TARBALL", tarball)) } else { Ok(()) }
}

/// Tests the built page with a browser.
pub(super) fn browser(part: Part, profile: Profile, tools: &Tools) -> Result<()> {
    tools.need_node()?;
    let mut node = tests_of_part(&install_browser_tests()?, part)?;
    node.env("RAFTARIUM_DIST", workspace::root().join(site::folder(profile)))
        .env("RAFTARIUM_SCREENSHOTS", workspace::scratch().join("screenshots"));
    if add_browser(&mut node, tools)? { process::run(&mut node) } else { Ok(()) }
}

/// Starts `cargo xtask serve`, and opens its page.
pub(super) fn serve(tools: &mut Tools) -> Result<()> {
    tools.need_node()?;
    tools.need_site_tools(Profile::Debug)?;
    let mut node = all_tests(&install_browser_tests()?.join("serve"))?;
    if add_browser(&mut node, tools)? { process::run(&mut node) } else { Ok(()) }
}

/// Tests the site of the last `cargo xtask build` without changing it, so that the same files can be published.
pub(super) fn built_site(tools: &Tools) -> Result<()> {
    tools.need_node()?;
    let mut node = all_tests(&install_browser_tests()?.join("site"))?;
    if add_browser(&mut node, tools)? { process::run(&mut node) } else { Ok(()) }
}

/// Gives the tests in `node` their browser, and returns whether there is one. Otherwise, names them as skipped, or fails in CI.
fn add_browser(node: &mut Command, tools: &Tools) -> Result<bool> {
    let browser = if workspace::is_ci() { Some(tools.need_browser()?) } else { tools.browser()? };
    let Some(browser) = browser else {
        let names: Vec<_> = node.get_args().filter_map(|word| word.to_str()?.strip_suffix(".test.mjs")).collect();
        skip(&format!("the files {}, because there is no browser. {BROWSER_REMEDY}", names.join(", ")));
        return Ok(false);
    };

    node.env("RAFTARIUM_CHROME", browser);
    Ok(true)
}

/// Installs the dependencies of the browser tests, and returns the folder of the tests.
pub(crate) fn install_browser_tests() -> Result<PathBuf> {
    let folder = workspace::root().join(BROWSER_TESTS);
    install_locked(&folder)?;
    Ok(folder)
}

/// Runs `npm ci` if the lock file has changed since the last time.
pub(crate) fn install_locked(folder: &Path) -> Result<()> {
    let lock = fs::read(folder.join("package-lock.json"))
        .map_err(Error::file(format!("reading the lock file in {}", folder.display())))?;
    let done = folder.join("node_modules/.installed-from");
    if fs::read(&done).is_ok_and(|old| old == lock) {
        return Ok(());
    }
    let mut npm = Command::new(process::NPM);
    npm.args(["ci", "--silent", "--no-audit", "--no-fund"]).current_dir(folder);
    process::run(&mut npm)?;
    fs::write(&done, lock).map_err(Error::file("saving the list of installed packages"))
}

/// Returns a command that runs all test files in `folder`.
fn all_tests(folder: &Path) -> Result<Command> {
    node_tests(folder, &test_files(folder)?)
}

/// Returns a command that runs the test files in `folder` that belong to `part`.
fn tests_of_part(folder: &Path, part: Part) -> Result<Command> {
    if part == Part::Quick {
        skip(&format!("{} slow files", files_of_part(folder, Part::Slow)?.len()));
    }
    node_tests(folder, &files_of_part(folder, part)?)
}

fn node_tests(folder: &Path, files: &[String]) -> Result<Command> {
    // Without names, Node would search for tests by itself.
    if files.is_empty() {
        return Err(Error::Repository(format!("{} has no tests for this command", folder.display())));
    }
    let at_once = thread::available_parallelism().map_or(1, |cores| cores.get().min(FILES_AT_ONCE_MAX));
    let mut node = Command::new("node");
    node.args(["--test", "--test-reporter=spec"])
        .arg(format!("--test-concurrency={at_once}"))
        .arg(format!("--test-timeout={TEST_LIMIT_MS}"))
        .args(files)
        .current_dir(folder);
    Ok(node)
}

/// Returns the names of all test files in `folder`.
fn test_files(folder: &Path) -> Result<Vec<String>> {
    let mut files: Vec<_> = fs::read_dir(folder)
        .map_err(Error::file(format!("reading {}", folder.display())))?
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|name| name.ends_with(".test.mjs"))
        .collect();
    files.sort();
    Ok(files)
}

fn files_of_part(folder: &Path, part: Part) -> Result<Vec<String>> {
    let path = folder.join(QUICK_LIST);
    let list = fs::read_to_string(&path).map_err(Error::file(format!("reading {}", path.display())))?;
    let quick: Vec<_> = list.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#')).collect();

    let mut files = test_files(folder)?;
    if let Some(name) = quick.iter().find(|name| !files.iter().any(|file| file == *name)) {
        return Err(Error::Repository(format!("{QUICK_LIST} names {name}, but {} has no such test", folder.display())));
    }

    files.retain(|file| quick.contains(&file.as_str()) == (part == Part::Quick));
    Ok(files)
}

/// Copies `from`, but leaves out folders that have a package.json and are therefore projects of their own.
fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to).map_err(Error::file(format!("creating {}", to.display())))?;
    let entries = fs::read_dir(from).map_err(Error::file(format!("reading {}", from.display())))?;
    for entry in entries {
        let path = entry.map_err(Error::file(format!("reading {}", from.display())))?.path();
        let Some(name) = path.file_name() else { continue };
        if path.is_dir() {
            if !path.join("package.json").is_file() {
                copy_folder(&path, &to.join(name))?;
            }
        } else {
            fs::copy(&path, to.join(name)).map_err(Error::file(format!("copying {}", path.display())))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_file_is_quick_only_if_the_list_names_it() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name, text| fs::write(folder.path().join(name), text).unwrap();
        for name in ["a.test.mjs", "b.test.mjs", "harness.mjs"] {
            write(name, "");
        }
        write(QUICK_LIST, "# The lab\r\nb.test.mjs\r\n\r\n");
        assert_eq!(files_of_part(folder.path(), Part::Quick).unwrap(), ["b.test.mjs"]);
        assert_eq!(files_of_part(folder.path(), Part::Slow).unwrap(), ["a.test.mjs"]);

        write(QUICK_LIST, "c.test.mjs");
        assert!(files_of_part(folder.path(), Part::Quick).unwrap_err().to_string().contains("names c.test.mjs"));
    }
}
