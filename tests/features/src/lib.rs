//! Lets all native tests share one build of our libraries. This crate has no code: its manifest does the work.
//!
//! Cargo gives a dependency the features that the selected packages ask for. If `cargo test` and
//! `cargo test -p raftarium-ui` asked for different features of serde, each of them would compile serde and everything
//! above it. So this crate asks for all features that the workspace uses, and the large packages have it as a
//! dev-dependency. Published crates and wasm builds don't include it.
//!
//! A test in `xtask/src/steps/rust.rs` names any dependency that is missing here.
