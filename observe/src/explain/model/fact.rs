//! The facts that a line reports about a server.

use std::sync::Arc;

use crate::explain::model::meaning::Meaning;
use crate::moment::Duration;

/// An id, an address or another name of a server, as the log writes it.
pub(crate) type Name = Arc<str>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Follower,
    /// Asks for votes, or asks whether it would get them.
    Candidate,
    Leader,
}

/// Why a connection failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Failure {
    /// The host answers, and no program listens.
    Refused,
    /// No answer comes. The connection may be open, as it is to a frozen program.
    Silent,
    /// Not even the host answers a request to connect.
    NoConnect,
    /// The host isn't there.
    NoHost,
    /// The connection was open, and ended.
    Broken,
    /// The server uses its loopback address to call another host.
    FromLoopback,
    /// A proxy answers with an error that etcd never sends.
    Proxy,
    /// The address of a name isn't found.
    Name,
    /// A certificate is expired, or not valid yet.
    Expired,
    /// A certificate is for another name or address.
    OtherName,
    /// A certificate lacks the key usage for this end of the connection.
    KeyUsage,
    /// The ends have no version of TLS, or no cipher suite, in common.
    OtherTls,
    /// A certificate is refused for another reason.
    Certificate,
    /// Only one end uses TLS.
    NoTls,
    Other,
}

impl Failure {
    /// Reads an error of Go's network library.
    pub(crate) fn of(error: &str) -> Self {
        let has = |words: &[&str]| words.iter().any(|word| error.contains(word));
        // Vault answers so while it is sealed, or changes its role.
        if has(&["tls: internal error", "tls: unrecognized name", "tls: no application protocol"]) {
            Self::Other
        } else if has(&[
            "Bad Gateway",
            "Service Unavailable",
            "Gateway Timeout",
            "Proxy Authentication",
            "proxyconnect ",
        ]) {
            Self::Proxy
        } else if has(&["has expired", "is not yet valid"]) {
            Self::Expired
        } else if has(&[
            "certificate is valid for",
            "does not match any of",
            "doesn't contain any IP SANs",
            "not valid for any names",
        ]) {
            Self::OtherName
        } else if has(&["incompatible key usage"]) {
            Self::KeyUsage
        } else if has(&["TLS connection attempted", "no certificates configured", "first record does not look like"]) {
            Self::NoTls
        } else if has(&["protocol version", "only unsupported versions", "no cipher suite"]) && has(&["tls: "]) {
            Self::OtherTls
        } else if has(&["x509:", "certificate", "tls: handshake failure", "tls: oversized"]) {
            Self::Certificate
        } else if has(&[
            "no such host",
            "server misbehaving",
            "name resolution",
            "dial tcp: lookup",
            "Name or service not known",
        ]) {
            Self::Name
        } else if has(&["dial tcp 127."]) && has(&[":0->"]) && has(&["invalid argument"]) {
            Self::FromLoopback
        } else if has(&["no route to host", "host is down", "network is unreachable"]) {
            Self::NoHost
        } else if has(&["connection refused", "actively refused"]) {
            Self::Refused
        } else if has(&["dial tcp"]) && has(&["timeout", "timed out", "did not properly respond"]) {
            Self::NoConnect
        } else if has(&[
            "timeout",
            "timed out",
            "deadline exceeded",
            "unreachable",
            "awaiting headers",
            "waiting for connection",
            "did not properly respond",
        ]) {
            Self::Silent
        } else if has(&[
            "reset by peer",
            "broken pipe",
            "EOF",
            "closed network connection",
            "closed connection",
            "forcibly closed",
        ]) {
            Self::Broken
        } else {
            Self::Other
        }
    }

    /// Whether packets get no answer.
    pub(crate) fn is_silent(self) -> bool {
        matches!(self, Self::Silent | Self::NoConnect | Self::NoHost)
    }

    /// Whether not even the host answers. That of a stalled program does.
    pub(crate) fn is_unconnected(self) -> bool {
        matches!(self, Self::NoConnect | Self::NoHost)
    }

    pub(crate) fn is_certificate(self) -> bool {
        self.is_flaw() || matches!(self, Self::OtherTls | Self::Certificate | Self::NoTls)
    }

    /// Whether the certificate itself is wrong. Otherwise, either end can have the wrong setting.
    pub(crate) fn is_flaw(self) -> bool {
        matches!(self, Self::Expired | Self::OtherName | Self::KeyUsage)
    }
}

/// Why a server didn't vote for another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Denial {
    HasLeader,
    OldLog,
    NoMember,
}

/// A fact about the server that wrote the line.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fact {
    /// The program starts.
    Starts,
    /// The program still ran: the last line before a new start.
    Ran,
    /// The server has this name or address, beside others.
    Is(Name),
    Version(Name),
    /// The server accepts connections from the others at this port.
    Listens(Name),
    /// The interval of the heartbeats and the election timeout, in microseconds.
    Settings {
        heartbeat: Option<Duration>,
        election: Option<Duration>,
    },
    /// Another setting, under the name of etcd's flag.
    Setting {
        key: &'static str,
        value: Name,
    },
    /// The catalogue has this meaning for the line.
    Says(Meaning),
    /// Vault closes its storage, also before it stops.
    Sealed,
    Unsealed,
    /// Somebody switches etcd's alarm off.
    Disarmed,
    /// The server forms a new cluster from its old data, without the others.
    Forced,
    /// etcd starts for the first time with a folder that was restored from a snapshot.
    Restored,
    /// A client's write waited this long, or failed at once.
    WriteFails(Duration),
    /// A leader needs this many votes.
    Majority(usize),
    /// A request for a pre-vote arrived, or an answer that grants no vote. The name can be empty.
    Heard(Name),
    /// Somebody stops the program.
    Stops,
    /// The program ended because of an error.
    Crashes,
    /// An error that no logger wrote, and that the catalogue lacks.
    Complains,
    /// The system ended the program.
    Killed,
    Role {
        role: Role,
        term: Option<u64>,
    },
    /// The server follows this leader.
    Follows {
        leader: Name,
        term: Option<u64>,
    },
    /// The server has no leader any more. `None` if the line doesn't name the last one.
    Lost {
        leader: Option<Name>,
    },
    /// Only leaders write this line.
    Leads,
    /// The leader doesn't reach a majority, and steps down.
    NoQuorum,
    /// The leader gives its role to another server.
    HandsOver,
    Asked {
        peer: Name,
        term: u64,
    },
    Got {
        peer: Name,
        term: u64,
    },
    Gave {
        peer: Name,
        term: u64,
    },
    Denied {
        peer: Name,
        why: Denial,
    },
    /// A message had a newer term.
    NewerTerm {
        peer: Name,
        vote: bool,
        term: Option<u64>,
    },
    /// One write to the disk took this long, in microseconds.
    SlowDisk(Duration),
    /// One committed write took this long to reach the database, in microseconds.
    SlowApply(Duration),
    /// The leader sent its heartbeats this much too late.
    Late(Duration),
    /// The server can't reach another one.
    Unreachable {
        peer: Name,
        why: Failure,
    },
    Reachable(Name),
    /// The server refuses a connection.
    Refuses {
        from: Name,
        why: Failure,
    },
    /// Two names of the same server.
    Member {
        id: Name,
        address: Name,
    },
    /// The cluster gets this server as a new member.
    Added(Name),
    /// etcd removes this ID for good.
    Removed(Name),
    /// etcd refuses a message from this ID, because it was removed.
    Shuns(Name),
    /// Another program gives this name to the server with this address.
    Called {
        name: Name,
        address: Name,
    },
    /// A server has this host address now.
    Seen(Name),
    /// The server with this name or host has left on purpose.
    Left(Name),
    /// It is empty if the end of the list is cut off.
    Voters(Vec<Name>),
    /// The voters and the members without a vote. It is empty if the end of the list is cut off.
    Members(Vec<Name>),
    /// The server doesn't find itself, with its address, in the list of members.
    Unlisted {
        me: Name,
        members: Name,
    },
    /// The host doesn't have the address at which the server should listen.
    NotHere(Name),
    /// The server runs under the ID of this other member.
    Twin(Name),
    /// A leader of HashiCorp takes this server off its list. The autopilot often adds it again.
    Dropped(Name),
    /// The server starts without any data.
    Empty,
    /// The leader hasn't heard from a follower for this long, in microseconds.
    NoContact {
        peer: Name,
        time: Duration,
    },
    /// A check of the server's health succeeds, which needs a leader.
    Healthy,
    /// Requests fail, because there is no leader.
    NoLeader,
    /// This server belongs to another cluster.
    OtherCluster(Name),
}

impl Fact {
    /// Whether the fact can come very often without news.
    pub(crate) fn repeats(&self) -> bool {
        matches!(
            self,
            Self::SlowDisk(_)
                | Self::SlowApply(_)
                | Self::Late(_)
                | Self::WriteFails(_)
                | Self::Says(_)
                | Self::Complains
                | Self::Unreachable { .. }
                | Self::Refuses { .. }
                | Self::NoLeader
                | Self::Healthy
                | Self::Leads
                | Self::OtherCluster(_)
                | Self::Shuns(_)
                | Self::Reachable(_)
                | Self::Member { .. }
                | Self::Majority(_)
                | Self::Empty
                | Self::Setting { .. }
        )
    }

    /// Whether the fact describes a server, as the lines at its start do, and reports no event.
    pub(crate) fn describes(&self) -> bool {
        matches!(
            self,
            Self::Is(_)
                | Self::Version(_)
                | Self::Listens(_)
                | Self::Settings { .. }
                | Self::Setting { .. }
                | Self::Member { .. }
                | Self::Added(_)
                | Self::Voters(_)
                | Self::Members(_)
                | Self::Complains
                | Self::Says(_)
        )
    }

    /// Returns the duration that the line reports.
    pub(crate) fn duration(&self) -> Option<Duration> {
        match *self {
            Self::SlowDisk(time) | Self::Late(time) | Self::WriteFails(time) => Some(time),
            Self::SlowApply(time) | Self::NoContact { time, .. } => Some(time),
            _ => None,
        }
    }

    /// Whether `later` only repeats this fact. Durations may differ.
    pub(crate) fn repeated_by(&self, later: &Self) -> bool {
        match (self, later) {
            (Self::NoContact { peer, .. }, Self::NoContact { peer: again, .. }) => peer == again,
            _ if self.duration().is_some() => std::mem::discriminant(self) == std::mem::discriminant(later),
            _ => self == later,
        }
    }

    pub(crate) fn asks_for_votes(&self) -> bool {
        matches!(self, Self::Role { role: Role::Candidate, .. })
    }

    /// Whether only a server that has a leader, or is one, writes this.
    pub(crate) fn shows_leader(&self) -> bool {
        matches!(self, Self::Role { role: Role::Leader, .. } | Self::Follows { .. } | Self::Leads | Self::Healthy)
    }

    /// Returns why a connection to another server failed.
    pub(crate) fn failure(&self) -> Option<Failure> {
        if let Self::Unreachable { why, .. } = self { Some(*why) } else { None }
    }

    /// Returns the value, if this is the setting with this key.
    pub(crate) fn setting(&self, wanted: &str) -> Option<&str> {
        match self {
            Self::Setting { key, value } if *key == wanted => Some(value),
            _ => None,
        }
    }

    /// Returns the server from which a message arrived.
    pub(crate) fn sender(&self) -> Option<&Name> {
        match self {
            Self::Got { peer, .. } | Self::Gave { peer, .. } | Self::Denied { peer, .. } => Some(peer),
            Self::NewerTerm { peer, .. } | Self::Heard(peer) => Some(peer),
            _ => None,
        }
    }
}
