//! Each function here uses a public item of a library like a program does. If a function no longer compiles, programs of
//! users don't, either. The README of the folder above explains the rules.

#![allow(warnings, clippy::all, reason = "this is every use of the interface, and not good style")]

#[rustfmt::skip]
mod core;
#[cfg(feature = "all")]
#[rustfmt::skip]
mod crdt;
#[cfg(feature = "all")]
#[rustfmt::skip]
mod ops;
#[cfg(feature = "all")]
#[rustfmt::skip]
mod secure;
#[cfg(feature = "all")]
#[rustfmt::skip]
mod sim;

/// The items that 0.1.1 has added.
#[rustfmt::skip]
mod d300d15e {
    mod core;
    #[cfg(feature = "all")]
    mod flight;
    #[cfg(feature = "all")]
    mod host;
    #[cfg(feature = "all")]
    mod observe;
    #[cfg(feature = "all")]
    mod ops;
    #[cfg(feature = "all")]
    mod secure;
    #[cfg(feature = "all")]
    mod sim;
}

/// The items that 0.1.2 has added. The name of a module can't begin with a digit.
#[cfg(feature = "all")]
#[path = "202da6da"]
#[rustfmt::skip]
mod release_202da6da {
    mod host;
    mod observe;
    mod ops;
    mod secure;
    mod sim;
}

/// The items that 0.1.3 has added.
#[cfg(feature = "all")]
#[path = "70059bb6"]
#[rustfmt::skip]
mod release_70059bb6 {
    mod host;
    mod observe;
    mod sim;
}

/// The items that 0.1.4 has added.
#[cfg(feature = "all")]
#[path = "2d3de3e0"]
#[rustfmt::skip]
mod release_2d3de3e0 {
    mod core;
    mod host;
    mod observe;
    mod sim;
}

/// The items that 0.1.5 has added.
#[cfg(feature = "all")]
#[path = "496930bf"]
#[rustfmt::skip]
mod release_496930bf {
    mod core;
    mod sim;
}

/// Names the type of a value.
const fn typed<T>(it: T) -> T {
    it
}
