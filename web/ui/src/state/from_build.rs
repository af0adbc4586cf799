//! Opens a run that "Build" has left in the storage of the tab. `web/build/lab.js` has the other side.
//!
//! The run becomes a file, and takes the way of a dropped recording. It keeps its address, so a reload reads it again.
//!
//! "Build" also sends the links here that a chat has changed, because it has no parser of its own.

use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use crate::addresses::Route;

/// The name of the route of a run. Its value is an ID.
pub(super) const FROM_BUILD: &str = "build-run";
/// The name of the route of a program. `web/build/link.js` has its format.
pub(super) const PROGRAM: &str = "raft";
/// The largest recording, in bytes. The sandbox of "Build" returns at most 12 million characters.
const TEXT_MAX: usize = 36_000_000;

pub(in crate::state) fn unpack(packed: &str) -> Option<String> {
    let bytes = Base64UrlUnpadded::decode_vec(packed).ok()?;
    String::from_utf8(decompress_to_vec_zlib_with_limit(&bytes, TEXT_MAX).ok()?).ok()
}

/// Returns the intact form of a link to a program, from `#` on. `None` for a damaged link, and for other routes.
///
/// "Build" never sends this form back, so the two pages can't forward a link in a circle.
pub(crate) fn repaired_program_link(link: &str) -> Option<String> {
    Route::read(link, |route| program_link(&route).ok_or(())).ok()
}

fn program_link(route: &Route) -> Option<String> {
    if route.head.name != PROGRAM {
        return None;
    }

    // Quoted-printable leaves an equals sign where it has broken a line.
    let value = route.head.text().replace('=', "");
    let (version, packed) = value.split_once('.')?;
    let version: u32 = version.parse().ok()?;

    // The checksum decides between the readings of a dash.
    unpack(packed)?;
    Some(format!("#{PROGRAM}={version}.{packed}"))
}

#[cfg(test)]
mod tests {
    use super::repaired_program_link;
    use crate::fixture::{after, start};
    use crate::state::OpenAction;

    #[test]
    fn a_link_to_a_program_is_repaired() {
        let link = include_str!("../../../../tests/released/data/build-links/0.1.2-early.txt").trim();
        let (start, end) = link.split_at(40);
        for changed in [
            format!("{link})."),
            format!("{link}&new=1"),
            format!("{start}=%0A{end}"),
            link.replace('=', "%3D"),
            link.replace('=', "=3D"),
            link.replace('-', "–"),
        ] {
            assert_eq!(repaired_program_link(&changed).as_deref(), Some(link), "{changed}");
        }
        assert_eq!(repaired_program_link(start), None);
    }

    #[test]
    fn the_address_of_another_tab_names_the_remedy() {
        let state = after(start(), [OpenAction::Arrive(None, "#build-run=17".to_owned()).into()]);
        let text = &state.notice.as_ref().expect("a notice").text;
        assert!(text.starts_with("This tab doesn't have the run from “Build”."), "{text}");
    }
}
