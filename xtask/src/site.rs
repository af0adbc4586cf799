//! Builds the page into `dist/`, or serves it on this machine.

use std::env;
use std::ffi::OsString;
use std::net::{Ipv4Addr, TcpListener};
use std::process::Command;

use crate::cli::{BuildOptions, ServeOptions};
use crate::error::{Error, Result};
use crate::tools::{Job, Tools};
use crate::workspace::Profile;
use crate::{fresh, npm, process, say, workspace};

/// The ports to try if the user names none. The first one is Trunk's default.
const PORTS: std::ops::Range<u16> = 8080..8100;

/// The arguments of Cargo that run `web/finish`, as the hooks in Trunk.toml do.
pub(crate) const FINISH: [&str; 7] = ["run", "--quiet", "--profile", "serve", "--package", "raftarium-finish", "--"];

/// Provides the tools, and then runs `trunk serve` until it is interrupted.
pub(crate) fn serve(options: &ServeOptions) -> Result<()> {
    // A port that is taken should not show only after minutes of building the tools.
    choose_port(options.port)?;
    let mut tools = Tools::open()?;
    need_tools_to_serve(&mut tools)?;
    let port = choose_port(options.port)?;

    // Without `--release`, the build skips wasm-opt and link-time optimization. The page is still fast enough.
    let mut trunk = tools.wasm_command("trunk", Profile::Debug)?;
    trunk.args(["serve", "--skip-version-check", "--port"]);
    trunk.arg(port.to_string());
    // Keep this build out of dist/, which is for releases: Trunk adds a script to a served page that reloads it.
    trunk.arg("--dist").arg(workspace::scratch().join("served"));
    if !options.no_open && has_desktop() {
        trunk.arg("--open");
    }
    trunk.args(&options.trunk_arguments);
    say::note(format_args!(
        "starting Trunk. After its build, the site is at http://127.0.0.1:{port}/. Ctrl-C stops it"
    ));
    process::become_program(&mut trunk)
}

/// Provides the tools of a development build. While a tool is being built, the site already compiles beside it, because each
/// of these builds has long phases that use only one core.
fn need_tools_to_serve(tools: &mut Tools) -> Result<()> {
    let mut prepare = tools.wasm_command("cargo", Profile::Debug)?;
    prepare.args(FINISH).arg("prepare").env("TRUNK_PROFILE", "debug");

    // Trunk begins with the same command, so it reports any failure, and then waits for a repair.
    let work = Box::new(move || {
        process::probe(&mut prepare);
        Ok(())
    });
    let advice = "Meanwhile, you can read the article in docs/article/en.md.";
    tools.need_site_tools_beside(Profile::Debug, Some(Job { name: "the site".to_owned(), minutes: 6, advice, work }))
}

/// Returns the port that the user wants, or else the first free port.
fn choose_port(wanted: Option<u16>) -> Result<u16> {
    match wanted {
        Some(port) if is_free(port) => Ok(port),
        Some(port) => Err(Error::Missing {
            what: format!("Another program uses port {port}"),
            remedy: "Choose another port with --port, or leave the option out to use the first free port.".to_owned(),
        }),
        None => PORTS.clone().find(|port| is_free(*port)).ok_or_else(|| Error::Missing {
            what: format!("Other programs use all ports from {} to {}", PORTS.start, PORTS.end - 1),
            remedy: "Choose a free port with --port.".to_owned(),
        }),
    }
}

/// Builds a static site in `dist/`: the page, the npm package, and `<raft-cluster>` as one script.
pub(crate) fn build(options: &BuildOptions) -> Result<()> {
    build_with(&mut Tools::open()?, options)?;
    let folder = output_folder(&options.trunk_arguments);
    say::note(format_args!("the site is in {folder}/. Copy it to any static host, under any path"));
    Ok(())
}

/// Like [`build`], with the caller's tools.
pub(crate) fn build_with(tools: &mut Tools, options: &BuildOptions) -> Result<()> {
    tools.need_site_tools(Profile::Release)?;
    let mut trunk = tools.wasm_command("trunk", Profile::Release)?;
    trunk.args(["build", "--release", "--skip-version-check"]);
    if let Some(url) = &options.public_url {
        trunk.arg("--public-url").arg(url);
    }
    trunk.args(&options.trunk_arguments);

    let settings = (&options.public_url, tools.omits_public_address());
    let mut build = || {
        say::note("building the page and the npm package, some minutes");
        let tarball = npm::pack(tools, Profile::Release)?;
        process::run(&mut trunk)?;
        let site = output_folder(&options.trunk_arguments);
        process::run(Command::new("node").arg("web/pack/downloads.mjs").arg(tarball).arg(site))
    };
    // Arguments for Trunk can name other sources and results.
    if !options.trunk_arguments.is_empty() {
        return build();
    }
    fresh::unless_fresh("page", settings, &[folder(Profile::Release)], build)
}

/// Returns the folder into which Trunk builds a release if it gets these arguments.
fn output_folder(trunk_arguments: &[OsString]) -> String {
    let mut arguments = trunk_arguments.iter().map(|argument| argument.to_string_lossy());
    while let Some(argument) = arguments.next() {
        match argument.strip_prefix("--dist").or_else(|| argument.strip_prefix("-d")) {
            Some("") => return arguments.next().unwrap_or_default().into_owned(),
            Some(value) => return value.trim_start_matches('=').to_owned(),
            None => {}
        }
    }
    env::var("TRUNK_BUILD_DIST").unwrap_or_else(|_| folder(Profile::Release).to_owned())
}

/// Builds the page with the profile of [`serve`], but with its service worker and without the script that reloads it.
pub(crate) fn build_for_tests(tools: &mut Tools) -> Result<()> {
    tools.need_site_tools(Profile::Debug)?;
    let mut trunk = tools.wasm_command("trunk", Profile::Debug)?;
    trunk.args(["build", "--skip-version-check", "--dist", folder(Profile::Debug)]);
    fresh::unless_fresh("debug page", (), &[folder(Profile::Debug)], || process::run(&mut trunk))
}

/// Returns the folder of the built page, inside the workspace.
pub(crate) const fn folder(profile: Profile) -> &'static str {
    match profile {
        Profile::Debug => "target/site",
        Profile::Release => "dist",
    }
}

fn is_free(port: u16) -> bool {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}

fn has_desktop() -> bool {
    let is_set = |name| env::var_os(name).is_some_and(|value| !value.is_empty());
    cfg!(any(target_os = "macos", windows)) || is_set("DISPLAY") || is_set("WAYLAND_DISPLAY")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Trunk empties the page's folder, which would delete the builds of a profile with the same name.
    #[test]
    fn the_debug_page_is_not_in_the_folder_of_a_cargo_profile() {
        let name = folder(Profile::Debug).trim_start_matches("target/");
        let manifest = workspace::read("Cargo.toml").unwrap();
        assert!(!manifest.contains(&format!("[profile.{name}]")) && !["debug", "release"].contains(&name));
    }

    #[test]
    fn the_downloads_follow_the_page_into_another_folder() {
        for line in ["--dist out", "--verbose --dist=out", "-d out --locked", "-dout"] {
            assert_eq!(output_folder(&Vec::from_iter(line.split(' ').map(OsString::from))), "out", "{line}");
        }
    }
}
