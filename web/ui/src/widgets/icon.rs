//! Icons.

use yew::prelude::*;

/// The picture of an [`icon`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Picture {
    Back,
    Play,
    Pause,
    Forward,
    Again,
    Close,
    Pencil,
    Undo,
    Redo,
}

impl Picture {
    const fn path(self) -> &'static str {
        match self {
            Self::Back => "M11.5 3.5v9L4 8z",
            Self::Play => "M4.5 3v10L13 8z",
            Self::Pause => "M4 3h3v10H4zM9 3h3v10H9z",
            Self::Forward => "M4.5 3.5v9L12 8z",
            Self::Again => "M13 8a5 5 0 1 1-1.5-3.6M13 2v3h-3",
            Self::Close => "M4 4l8 8M12 4l-8 8",
            Self::Undo => "M5.5 3l-3 3l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7",
            Self::Redo => "M10.5 3l3 3l-3 3M13.5 6H6a3.5 3.5 0 0 0 0 7h3",
            Self::Pencil => "M3 13l.6-2.8L11 2.8l2.2 2.2L5.8 12.4z",
        }
    }

    const fn is_filled(self) -> bool {
        match self {
            Self::Back | Self::Play | Self::Pause | Self::Forward => true,
            Self::Again | Self::Close | Self::Pencil | Self::Undo | Self::Redo => false,
        }
    }
}

/// Returns an icon of 16 by 16 pixels in the colour of the text. Screen readers skip it, so its button needs a name.
pub(crate) fn icon(picture: Picture) -> Html {
    let fill = if picture.is_filled() { "currentColor" } else { "none" };
    html! {
        <svg class="icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" fill={fill}>
            <path d={picture.path()} stroke="currentColor" stroke-width="1.6" stroke-linejoin="round" stroke-linecap="round" />
        </svg>
    }
}
