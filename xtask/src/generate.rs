//! `cargo xtask generate`: writes the generated files that are committed to the repository.
//!
//! Most of these files belong to a test whose name begins with `generated_`. Such a test compares its file with the program's
//! result, and first writes the file if `RAFTARIUM_UPDATE` is set. So a new generated file needs no entry here. The pictures
//! come last, because a browser takes them from the built site, which contains some of the other files.

use crate::cli::{BuildOptions, GenerateOptions};
use crate::error::Result;
use crate::look::script_on_page;
use crate::tools::Tools;
use crate::workspace::Profile;
use crate::{process, say, site, steps};

/// The options of `cargo test` that run only the tests which write files.
const WRITING_TESTS: &str = "--quiet --no-fail-fast --tests generated_";

/// Writes all generated files.
pub(crate) fn run(options: &GenerateOptions) -> Result<()> {
    // The packages are selected as in `cargo xtask test`, so that both commands share their builds.
    say::note("writing the tables, the openings and the library's figures");
    for mut tests in [steps::cargo(&format!("test {WRITING_TESTS}")), steps::other_packages(WRITING_TESTS)] {
        process::run(tests.env("RAFTARIUM_UPDATE", "1"))?;
    }

    say::note("drawing the article's still pictures");
    let mut tools = Tools::open()?.without_public_address();
    tools.need_node()?;
    let browser = tools.need_browser()?;
    site::build_for_tests(&mut tools)?;
    process::run(&mut script_on_page("article_stills.mjs", &browser, Profile::Debug)?)?;

    if options.screenshots {
        site::build_with(&mut tools, &BuildOptions::default())?;
        for script in ["animation.mjs", "manual_pictures.mjs"] {
            process::run(&mut script_on_page(script, &browser, Profile::Release)?)?;
        }
    }

    say::note("the generated files are up to date. Read their changes before you commit them");
    Ok(())
}
