//! Measures the built page in Chromium, and takes pictures of it.

use std::path::Path;
use std::process::Command;

use crate::error::Result;
use crate::steps::install_browser_tests;
use crate::tools::Tools;
use crate::workspace::Profile;
use crate::{cli, process, say, site, workspace};

/// Builds the page, measures it and prints a table.
pub(crate) fn measure(options: &cli::MeasureOptions) -> Result<()> {
    let mut node = drive("measure.mjs", &options.page)?;
    if options.quick {
        node.arg("--quick");
    }
    say::note(if options.quick { "measuring, about a minute" } else { "measuring, a few minutes" });
    process::run(&mut node)
}

/// Builds the page, and saves a screenshot of every screen in `target/screens/`.
pub(crate) fn screenshots(options: &cli::ScreenshotOptions) -> Result<()> {
    let mut node = drive("screens.mjs", &options.page)?;
    node.env("RAFTARIUM_SCREENSHOTS", workspace::scratch().join("screens"));
    if let Some(only) = &options.only {
        node.env("RAFTARIUM_SCREENS", only);
    }
    say::note("saving screenshots to target/screens/, a few minutes");
    process::run(&mut node)
}

/// Builds the page, and records the animations of the README.
pub(crate) fn animation(page: &cli::PageOptions) -> Result<()> {
    process::run(&mut drive("animation.mjs", page)?)
}

/// Returns a Node command that runs a script of the browser tests on the page. Builds the page first if `page` asks for it.
fn drive(script: &str, page: &cli::PageOptions) -> Result<Command> {
    let mut tools = Tools::open()?;
    tools.need_node()?;
    let browser = tools.need_browser()?;
    if !page.as_it_is {
        site::build_with(&mut tools, &cli::BuildOptions::default())?;
    }
    script_on_page(script, &browser, Profile::Release)
}

/// Returns a Node command that runs a script of the browser tests on the page that was last built with this `profile`.
pub(crate) fn script_on_page(script: &str, browser: &Path, profile: Profile) -> Result<Command> {
    let mut node = Command::new("node");
    node.arg(install_browser_tests()?.join(script))
        .env("RAFTARIUM_CHROME", browser)
        .env("RAFTARIUM_DIST", workspace::root().join(site::folder(profile)));
    Ok(node)
}
