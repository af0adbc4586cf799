//! The start of a channel.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use core::fmt;

use snow::HandshakeState;

use crate::channel::Channel;
use crate::key::{PrivateKey, PublicKey};
use crate::noise::handshake;
use crate::refusal::Refusal;

/// The first bytes of each greeting, with the version of the protocol.
const MAGIC: [u8; 4] = *b"RFT1";
/// It keeps a letter from passing for a greeting.
const LETTER: [u8; 4] = *b"RFTL";
/// The length of the part of a greeting that is not encrypted.
const HEAD: usize = 4 + 16 + 8 + 8;
/// The lengths of the encrypted part, and of the answer.
const LENGTHS: [usize; 2] = [96, 48];

/// A party with its own keys, and the public keys of all others.
///
/// To replace a key without a pause, first add the new private key as the second one in `keys`, and then the new public key
/// to the lists of the others. Then move the new private key to the front, and the new public key, too. At last, remove the
/// old keys.
#[derive(Clone, Debug)]
pub struct Party {
    /// The cluster. Its parties talk only to each other.
    pub cluster: u128,
    /// The number of this party.
    pub id: u64,
    /// The keys of this party. The first one is used for new connections, and all of them are accepted.
    pub keys: Vec<PrivateKey>,
    /// The public keys of the parties. The first one is used for new connections, and all of them are accepted.
    pub peers: BTreeMap<u64, Vec<PublicKey>>,
}

/// A channel that waits for the answer of the other side.
pub struct Opening {
    state: HandshakeState,
    to: u64,
}

impl Party {
    /// Starts a channel to another party. Send the returned greeting, and pass the answer to [`Opening::finish`]. `random`
    /// must be secret, and new for each call.
    ///
    /// # Errors
    ///
    /// If no key of this or of the other party is known.
    pub fn connect(&self, to: u64, random: [u8; 32]) -> Result<(Opening, Vec<u8>), Refusal> {
        let key = self.keys.first().ok_or(Refusal::UnknownParty { id: self.id })?;
        let other = self.peers.get(&to).and_then(|keys| keys.first()).ok_or(Refusal::UnknownParty { id: to })?;
        let mut greeting = self.head(MAGIC, self.id, to);
        let wrong = |_| Refusal::WrongKey { id: to };
        let mut state = handshake(key, Some(other), &greeting, random).map_err(wrong)?;
        let mut sealed = vec![0; LENGTHS[0]];
        state.write_message(&[], &mut sealed).map_err(wrong)?;
        greeting.extend(sealed);
        Ok((Opening { state, to }, greeting))
    }

    /// Accepts a greeting. Returns the channel, the number of the other party, and the answer to send.
    ///
    /// An attacker can repeat an old greeting, but cannot use the channel. So wait for the first valid record before you
    /// trust the other side.
    ///
    /// # Errors
    ///
    /// If the other side is not the party that it claims to be, or wants another party.
    pub fn accept(&self, greeting: &[u8], random: [u8; 32]) -> Result<(Channel, u64, Vec<u8>), Refusal> {
        let (head, sealed) = greeting.split_at_checked(HEAD).ok_or(Refusal::Malformed)?;
        let number = |at: usize| {
            let bytes = head[at..at + 8].try_into();
            bytes.map_or(0, u64::from_le_bytes)
        };
        if !head.starts_with(&MAGIC) || sealed.len() != LENGTHS[0] {
            return Err(Refusal::Malformed);
        }
        let (cluster, from, to) = (u128::from(number(12)) << 64 | u128::from(number(4)), number(20), number(28));
        if cluster != self.cluster {
            return Err(Refusal::OtherCluster { given: cluster });
        }
        if to != self.id {
            return Err(Refusal::NotForUs { given: to });
        }
        let known = self.peers.get(&from).ok_or(Refusal::UnknownParty { id: from })?;
        for key in &self.keys {
            let wrong = |_| Refusal::WrongKey { id: from };
            let mut state = handshake(key, None, head, random).map_err(wrong)?;
            if state.read_message(sealed, &mut [0; LENGTHS[0]]).is_err() {
                continue;
            }
            if !known.iter().any(|key| state.get_remote_static() == Some(&key.0)) {
                return Err(Refusal::WrongKey { id: from });
            }
            let mut answer = vec![0; LENGTHS[1]];
            state.write_message(&[], &mut answer).map_err(wrong)?;
            return Ok((Channel::new(state.into_stateless_transport_mode().map_err(wrong)?), from, answer));
        }
        Err(Refusal::WrongKey { id: from })
    }

    /// Seals a letter for another party, so that anybody can carry it there. `random` must be secret, and new for each call.
    ///
    /// # Errors
    ///
    /// If no key of this or of the other party is known, or the text is longer than a record.
    pub fn seal(&self, to: u64, text: &[u8], random: [u8; 32]) -> Result<Vec<u8>, Refusal> {
        let key = self.keys.first().ok_or(Refusal::UnknownParty { id: self.id })?;
        let other = self.peers.get(&to).and_then(|keys| keys.first()).ok_or(Refusal::UnknownParty { id: to })?;
        let mut state = handshake(key, Some(other), &self.head(LETTER, self.id, to), random);
        let state = state.as_mut().map_err(|_| Refusal::WrongKey { id: to })?;
        let mut letter = vec![0; LENGTHS[0] + text.len()];
        let too_long = |_| Refusal::TooLong { given: text.len(), max: usize::from(u16::MAX) - LENGTHS[0] };
        state.write_message(text, &mut letter).map_err(too_long)?;
        Ok(letter)
    }

    /// Opens a letter that the party `from` has sealed for this one. An attacker can repeat an old letter.
    ///
    /// # Errors
    ///
    /// If the letter has another sender or receiver, or was changed.
    pub fn open(&self, from: u64, letter: &[u8]) -> Result<Vec<u8>, Refusal> {
        let known = self.peers.get(&from).ok_or(Refusal::UnknownParty { id: from })?;
        let open = |key| {
            // A reader draws no random numbers.
            let mut state = handshake(key, None, &self.head(LETTER, from, self.id), [0; 32]).ok()?;
            let mut text = vec![0; letter.len()];
            let length = state.read_message(letter, &mut text).ok()?;
            text.truncate(length);
            known.iter().any(|key| state.get_remote_static() == Some(&key.0)).then_some(text)
        };
        self.keys.iter().find_map(open).ok_or(Refusal::Forged)
    }

    /// Returns the text that both parties hash.
    fn head(&self, magic: [u8; 4], from: u64, to: u64) -> Vec<u8> {
        [&magic[..], &self.cluster.to_le_bytes(), &from.to_le_bytes(), &to.to_le_bytes()].concat()
    }
}

impl Opening {
    /// Opens the channel with the other side's answer.
    ///
    /// # Errors
    ///
    /// If the answer does not come from the wanted party.
    pub fn finish(mut self, answer: &[u8]) -> Result<Channel, Refusal> {
        let wrong = |_| Refusal::WrongKey { id: self.to };
        self.state.read_message(answer, &mut [0; LENGTHS[1]]).map_err(wrong)?;
        Ok(Channel::new(self.state.into_stateless_transport_mode().map_err(wrong)?))
    }
}

impl fmt::Debug for Opening {
    /// Hides the keys.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Opening(to {})", self.to)
    }
}
