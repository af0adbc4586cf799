//! Builds the npm package: compiles `web/js`, `web/node`, `web/explain` and `web/check` to wasm, generates the JavaScript,
//! optimizes the wasm and packs the result.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::error::{Error, Result};
use crate::tools::{Tools, WASM};
use crate::workspace::Profile;
use crate::{fresh, process, site, steps, workspace};

/// The folder of the package, with its package.json.
pub(crate) const PACKAGE: &str = "web/js";
/// Options of `wasm-opt` for small downloads. By default, it inlines more functions and sorts them. The file is then
/// slightly smaller, but 10 % larger after compression. Functions with similar names have similar code, so the last
/// option saves 1 %. Rust keeps the first kilobyte of the memory free. `static/index.html` has the same options.
const FOR_DOWNLOADS: [&str; 4] = [
    "--low-memory-unused",
    "--one-caller-inline-max-function-size=20",
    "--skip-pass=reorder-functions",
    "--reorder-functions-by-name",
];
/// Writes a script that contains all scenarios, by their names without the numbers. They are the lessons of the custom
/// element.
const WRITE_LESSONS: &str = r#"
const { readdirSync, readFileSync, writeFileSync } = require("node:fs");
const [, folder, script] = process.argv;
const files = readdirSync(folder).filter((file) => /^\d+-/.test(file));
const lessons = files.map((file) => [file.replace(/^\d+-|\.json$/g, ""), JSON.parse(readFileSync(`${folder}/${file}`))]);
writeFileSync(script, `export const lessons = ${JSON.stringify(Object.fromEntries(lessons))};\n`);
"#;

/// Packs the package, and prints the path of the tarball.
///
/// # Errors
///
/// If a tool is missing or fails.
pub(crate) fn print_tarball() -> Result<()> {
    println!("{}", pack(&mut Tools::open()?, Profile::Release)?.display());
    Ok(())
}

/// Builds and packs the package, and returns the path of the tarball.
///
/// # Errors
///
/// If a tool is missing or fails.
pub(crate) fn pack(tools: &mut Tools, profile: Profile) -> Result<PathBuf> {
    tools.need_node()?;
    tools.need_wasm_tools(profile)?;
    let mut version = Command::new("node");
    version.args(["--print", "require('./package.json').version"]).current_dir(PACKAGE);
    let tarball = format!("{}/raftarium-{}.tgz", tarballs(profile), process::output(&mut version)?.trim());
    let results = [&tarball, "web/js/pkg", "web/js/node-pkg", "web/js/explain-pkg", "web/js/check-pkg"];
    fresh::unless_fresh("package", (profile, tools.omits_public_address()), &results, || build(tools, profile))?;
    Ok(workspace::root().join(tarball))
}

/// Returns the folder for the packed package. Nobody should publish a debug build by mistake.
const fn tarballs(profile: Profile) -> &'static str {
    match profile {
        Profile::Debug => "target/npm/debug",
        Profile::Release => "target/npm",
    }
}

fn build(tools: &Tools, profile: Profile) -> Result<()> {
    let mut finish = tools.wasm_command("cargo", profile)?;
    process::run(finish.args(site::FINISH).arg("package"))?;
    steps::install_locked(&workspace::root().join("web"))?;

    generate(tools, profile, "raftarium-js", "web/js/pkg/raftarium")?;
    generate(tools, profile, "raftarium-node-js", "web/js/node-pkg/raftarium_node")?;
    generate(tools, profile, "raftarium-explain-js", "web/js/explain-pkg/raftarium_explain")?;
    generate(tools, profile, "raftarium-check-js", "web/js/check-pkg/raftarium_check")?;
    process::run(Command::new("node").args(["--eval", WRITE_LESSONS, "static/scenarios", "web/js/pkg/lessons.js"]))?;

    process::run(Command::new("node").arg("web/pack/commonjs.mjs"))?;
    process::run(Command::new("node").args(["web/pack/pack.mjs", tarballs(profile)]))
}

/// Compiles the crate `package`, and writes `output.js`, `output.d.ts` and `output_bg.wasm`.
fn compile(tools: &Tools, profile: Profile, package: &str, output: &str) -> Result<()> {
    let (folder, name) = output.rsplit_once('/').expect("the output is in a folder");
    let mut cargo = tools.wasm_command("cargo", profile)?;
    cargo.args(["build", "--package", package, "--lib", "--target", WASM, "--profile", profile.name()]);
    process::run(&mut cargo)?;

    let mut bindgen = tools.wasm_command("wasm-bindgen", profile)?;
    bindgen
        // Only the entry points say where the wasm is. Otherwise, bundlers would always copy the file.
        .args(["--target", "web", "--omit-default-module-path", "--out-name", name, "--out-dir", folder])
        .arg(
            workspace::build_folder()
                .join(WASM)
                .join(profile.name())
                .join(package.replace('-', "_"))
                .with_extension("wasm"),
        );
    process::run(&mut bindgen)
}

/// Like [`compile`], but finishes the files for the package, and adds `output_inline.js`, which contains the wasm.
/// package.json lists the files that belong to the package.
fn generate(tools: &Tools, profile: Profile, package: &str, output: &str) -> Result<()> {
    compile(tools, profile, package, output)?;

    // The types for loading need those of the DOM. Only the entry points load the wasm.
    let types = workspace::root().join(format!("{output}.d.ts"));
    let text = fs::read_to_string(&types).map_err(Error::file("reading the generated types"))?;
    let own = text.split("export type InitInput").next().unwrap_or_default();
    fs::write(&types, own).map_err(Error::file("writing the generated types"))?;

    let wasm = format!("{output}_bg.wasm");
    let mut inline = Command::new("node");
    inline.args(["web/pack/inline.mjs", &wasm, &format!("{output}_inline.js")]);
    if profile == Profile::Release {
        let mut wasm_opt = tools.wasm_command("wasm-opt", profile)?;
        process::run(wasm_opt.arg("-Oz").args(FOR_DOWNLOADS).args([&wasm, "-o", &wasm]))?;
        inline.arg("--small");
    }
    process::run(&mut inline)
}
