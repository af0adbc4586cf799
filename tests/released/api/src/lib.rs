//! The tests of this package open the folders of released servers.
