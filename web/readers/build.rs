//! Only gives `syn` the features that the manifest names. Cargo warns of a build dependency that no script uses.

use syn as _;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
}
