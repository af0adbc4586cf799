//! Generates the JavaScript form of the engine's types: their conversions in Rust, and the TypeScript types with their
//! documentation.
//!
//! The types, their fields and their documentation come from the source files of the engine. `types.txt` lists the types
//! that JavaScript sees, and the differences.

mod engine;
mod rust;
mod table;
mod typescript;

use std::path::Path;
use std::{env, fs};

use engine::Engine;

fn main() {
    println!("cargo::rerun-if-changed=build");
    println!("cargo::rerun-if-changed=types.txt");
    println!("cargo::rerun-if-changed=src");
    let types = table::parse(&fs::read_to_string("types.txt").expect("types.txt is readable"));
    let types = Engine::read().describe(types);
    let own = fs::read_to_string("src/types.d.ts").expect("types.d.ts is readable");
    let typescript = types.iter().map(typescript::declare).collect::<String>() + &own;
    let conversions: String = types.iter().map(rust::convert).collect();
    let items =
        format!("{conversions}\n#[wasm_bindgen(typescript_custom_section)]\nconst TYPES: &str = {typescript:?};");

    // A panic names its source file, and the path of this file would tell the folders of the author's machine. Inside a macro, a
    // panic names the place of the macro's call instead.
    let all = format!("macro_rules! generated_items {{ () => {{\n{items}\n}} }}\n");
    let folder = env::var("OUT_DIR").expect("Cargo sets the folder");
    fs::write(Path::new(&folder).join("types.rs"), all).expect("the folder is writable");
}
