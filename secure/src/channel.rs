//! An open channel.

use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Ordering;
use core::fmt;

use snow::StatelessTransportState;

use crate::refusal::Refusal;

/// The longest data in one record.
pub const RECORD_MAX: usize = 65_535 - TAG;
/// The length of the authentication tag.
const TAG: usize = 16;
/// The length of the number before each record.
const NUMBER: usize = 8;
/// The number of records until a new channel must replace this one, with new keys.
const RECORDS_MAX: u64 = 1 << 32;
/// With gaps, a record may arrive after at most this number of later ones.
const WINDOW: u64 = 64;

/// An open channel.
///
/// Each record has a number, so the receiver notices missing, swapped and repeated records. Choose the method for the
/// transport:
///
/// | transport | method |
/// |---|---|
/// | a stream, such as TCP | [`open_next`](Self::open_next) |
/// | packets that can get lost, such as UDP | [`open_with_gaps`](Self::open_with_gaps) |
pub struct Channel {
    state: StatelessTransportState,
    /// The number of the next record to send.
    next: u64,
    window: Window,
}

/// The numbers of the records that have arrived.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Window {
    /// One more than the highest number.
    end: u64,
    /// Whether the record `end - 1 - bit` has arrived.
    seen: u64,
}

impl Window {
    const fn accepts(self, number: u64) -> bool {
        number >= self.end || self.end - number <= WINDOW && self.seen & 1 << (self.end - 1 - number) == 0
    }

    fn note(&mut self, number: u64) {
        if number >= self.end {
            let by = number - self.end + 1;
            self.seen = if by < WINDOW { self.seen << by } else { 0 };
            self.end = number + 1;
        }
        self.seen |= 1 << (self.end - 1 - number);
    }
}

impl Channel {
    pub(crate) fn new(state: StatelessTransportState) -> Self {
        Self { state, next: 0, window: Window::default() }
    }

    /// Encrypts `data` as the next record.
    ///
    /// # Errors
    ///
    /// If the data is longer than [`RECORD_MAX`], or the channel is worn out.
    pub fn seal(&mut self, data: &[u8]) -> Result<Vec<u8>, Refusal> {
        if data.len() > RECORD_MAX {
            return Err(Refusal::TooLong { given: data.len(), max: RECORD_MAX });
        }
        if self.next >= RECORDS_MAX {
            return Err(Refusal::WornOut);
        }
        let mut record = vec![0; NUMBER + data.len() + TAG];
        record[..NUMBER].copy_from_slice(&self.next.to_le_bytes());
        self.state.write_message(self.next, data, &mut record[NUMBER..]).map_err(|_| Refusal::Forged)?;
        self.next += 1;
        Ok(record)
    }

    /// Decrypts the next record of a stream. The records open only in the order in which the other side sealed them, without
    /// gaps.
    ///
    /// Close the connection after an error: a stream loses and repeats no bytes by itself. An attacker can also end a stream
    /// after any record. So the data must tell where it ends, for example with a length (Noise specification, §13).
    ///
    /// # Errors
    ///
    /// If the other side did not send this record, or sent it earlier or later.
    pub fn open_next(&mut self, record: &[u8]) -> Result<Vec<u8>, Refusal> {
        let (number, sealed) = numbered(record)?;
        match number.cmp(&self.window.end) {
            Ordering::Less => Err(Refusal::Repeated),
            Ordering::Equal => self.decrypt(number, sealed),
            Ordering::Greater => Err(Refusal::Gap),
        }
    }

    /// Decrypts a record from a transport that loses packets (Noise specification, §11.4). Each record opens once. Earlier
    /// ones may be missing, or arrive a little later. The channel still works after it has refused a record.
    ///
    /// Never join such records to longer data: an attacker chooses the ones that arrive, and their order.
    ///
    /// # Errors
    ///
    /// If the other side did not send this record, or it arrived before.
    pub fn open_with_gaps(&mut self, record: &[u8]) -> Result<Vec<u8>, Refusal> {
        let (number, sealed) = numbered(record)?;
        if !self.window.accepts(number) {
            return Err(Refusal::Repeated);
        }
        self.decrypt(number, sealed)
    }

    fn decrypt(&mut self, number: u64, sealed: &[u8]) -> Result<Vec<u8>, Refusal> {
        let mut data = vec![0; sealed.len()];
        let length = self.state.read_message(number, sealed, &mut data).map_err(|_| Refusal::Forged)?;
        data.truncate(length);
        self.window.note(number);
        Ok(data)
    }
}

/// Splits a record into its number and its encrypted part.
fn numbered(record: &[u8]) -> Result<(u64, &[u8]), Refusal> {
    let (number, sealed) = record.split_first_chunk::<NUMBER>().ok_or(Refusal::Forged)?;
    let number = u64::from_le_bytes(*number);
    if sealed.len() < TAG || number >= RECORDS_MAX { Err(Refusal::Forged) } else { Ok((number, sealed)) }
}

impl fmt::Debug for Channel {
    /// Hides the keys.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Channel").field("next", &self.next).field("window", &self.window).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_number_is_accepted_once_within_the_window() {
        let mut window = Window::default();
        for (number, accepted) in [
            (0, true),
            (0, false),
            (5, true),
            (3, true),
            (3, false),
            (70, true),
            (6, false),
            (7, true),
            (7, false),
            (71, true),
            (500, true),
            (436, false),
            (437, true),
        ] {
            assert_eq!(window.accepts(number), accepted, "{number}");
            if accepted {
                window.note(number);
            }
        }
    }
}
