//! Connections with the certificates of a company, instead of pinned keys.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::{fmt, fs};

use raftarium_core::{ClusterId, NodeId};
use rustls::client::danger::ServerCertVerifier;
use rustls::client::{WebPkiServerVerifier, verify_server_name};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::{ParsedCertificate, WebPkiClientVerifier};
use rustls::{ClientConfig, ClientConnection, RootCertStore, ServerConfig, ServerConnection, StreamOwned};
use serde::{Deserialize, Serialize};

use crate::error::Result;
use crate::net::connection::{Incoming, allowed, decode, encode, wait};
use crate::sys::Locked;

/// The certificate of a server, and the authority that must have signed those of all others. For
/// [`Options::tls`](crate::Options::tls).
///
/// A certificate must be valid for the host name or the IP address in the server's [address](crate::Peer::address), and both for
/// servers and for clients. The connections use TLS 1.3. The files are read again for each connection, so a
/// renewed certificate needs no restart.
#[derive(Clone)]
pub struct Tls {
    files: Arc<[PathBuf; 3]>,
    /// The last valid content of the files.
    last: Arc<Mutex<Configs>>,
}

#[derive(Clone)]
struct Configs {
    client: Arc<ClientConfig>,
    server: Arc<ServerConfig>,
    roots: Arc<RootCertStore>,
    chain: Vec<CertificateDer<'static>>,
    /// Whether the files have been invalid since.
    is_old: bool,
}

impl fmt::Debug for Tls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tls").finish_non_exhaustive()
    }
}

impl Tls {
    /// Reads the authority's certificates, the certificate of this server with its chain, and its secret key. All are PEM files.
    ///
    /// # Errors
    ///
    /// If a file can't be read, or the key does not belong to the certificate.
    pub fn read(authority: impl AsRef<Path>, certificate: impl AsRef<Path>, key: impl AsRef<Path>) -> Result<Self> {
        let files = Arc::new([authority.as_ref(), certificate.as_ref(), key.as_ref()].map(Path::to_owned));
        Ok(Self { last: Arc::new(Configs::read(&files)?.into()), files })
    }

    /// Returns the content of the files. During a renewal, the key and the certificate may not fit together.
    fn configs(&self) -> Configs {
        let mut last = self.last.locked();
        match Configs::read(&self.files) {
            Ok(configs) => *last = configs,
            Err(_) if last.is_old => {}
            Err(error) => {
                tracing::warn!("{error}. The last valid certificate stays in use, but a restart would fail");
                last.is_old = true;
            }
        }
        last.clone()
    }

    /// Checks the own certificate as another server does, at both ends of a connection.
    pub(crate) fn check(&self, host: &str) -> Result<(), String> {
        let verify = || -> Result<()> {
            let Configs { client, roots, chain, .. } = self.configs();
            let (provider, now) = (|| Arc::clone(client.crypto_provider()), UnixTime::now());
            let (own, rest) = chain.split_first().ok_or("it is empty")?;
            let of_servers = WebPkiServerVerifier::builder_with_provider(Arc::clone(&roots), provider()).build()?;
            of_servers.verify_server_cert(own, rest, &ServerName::try_from(host)?, &[], now)?;
            let of_clients = WebPkiClientVerifier::builder_with_provider(roots, provider()).build()?;
            Ok(of_clients.verify_client_cert(own, rest, now).map(drop)?)
        };
        verify().map_err(|error| format!("{}: {error}", self.files[1].display()))
    }
}

impl Configs {
    fn read([authority, certificate, key]: &[PathBuf; 3]) -> Result<Self> {
        let read = |path: &Path| fs::read(path).map_err(|error| format!("{}: {error}", path.display()));
        let invalid = |path: &Path, error: &dyn fmt::Display| format!("{}: {error}", path.display());
        let certificates = |path: &Path| {
            let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&read(path)?).collect();
            found.map_err(|error| invalid(path, &error))
        };
        let mut roots = RootCertStore::empty();
        for root in certificates(authority)? {
            roots.add(root).map_err(|error| invalid(authority, &error))?;
        }
        let (roots, chain) = (Arc::new(roots), certificates(certificate)?);
        let secret = PrivateKeyDer::from_pem_slice(&read(key)?).map_err(|error| invalid(key, &error))?;

        let (provider, versions) = (Arc::new(rustls::crypto::aws_lc_rs::default_provider()), [&rustls::version::TLS13]);
        let verifier = WebPkiClientVerifier::builder_with_provider(Arc::clone(&roots), Arc::clone(&provider))
            .build()
            .map_err(|error| invalid(authority, &error))?;
        let client = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&versions)?
            .with_root_certificates(Arc::clone(&roots))
            .with_client_auth_cert(chain.clone(), secret.clone_key())
            .map_err(|error| format!("{} does not fit {}: {error}", key.display(), certificate.display()))?;
        let server = ServerConfig::builder_with_provider(provider)
            .with_protocol_versions(&versions)?
            .with_client_cert_verifier(verifier)
            .with_single_cert(chain.clone(), secret)?;
        Ok(Self { client: client.into(), server: server.into(), roots, chain, is_old: false })
    }
}

/// Names both ends of a connection. A certificate only proves a host name.
#[derive(Serialize, Deserialize)]
struct Ends {
    cluster: ClusterId,
    from: NodeId,
    to: NodeId,
}

/// A stream of frames. `None` after an error in the middle of a frame.
pub(crate) struct Stream(Mutex<Option<BufReader<Side>>>);

enum Side {
    Client(Box<StreamOwned<ClientConnection, Incoming>>),
    Server(Box<StreamOwned<ServerConnection, Incoming>>),
}

impl Read for Side {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Self::Client(stream) => stream.read(buffer),
            Self::Server(stream) => stream.read(buffer),
        }
    }
}

impl Write for Side {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self {
            Self::Client(stream) => stream.write(bytes),
            Self::Server(stream) => stream.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Self::Client(stream) => stream.flush(),
            Self::Server(stream) => stream.flush(),
        }
    }
}

impl fmt::Debug for Stream {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Stream").finish_non_exhaustive()
    }
}

impl Stream {
    /// Connects to the server with this host name.
    pub(crate) fn open(
        tls: &Tls,
        stream: Incoming,
        host: &str,
        [from, to]: [NodeId; 2],
        cluster: ClusterId,
    ) -> io::Result<Self> {
        let name = ServerName::try_from(host.to_owned()).map_err(io::Error::other)?;
        let connection = ClientConnection::new(tls.configs().client, name).map_err(io::Error::other)?;
        let stream = Self::new(Side::Client(Box::new(StreamOwned::new(connection, stream))));
        stream.send(&encode(&Ends { cluster, from, to })?)?;
        Ok(stream)
    }

    /// Accepts a connection to this server. `host` returns the host name of another one. Returns that server, too.
    pub(crate) fn accept(
        tls: &Tls,
        stream: Incoming,
        own: NodeId,
        cluster: ClusterId,
        host: impl FnOnce(NodeId) -> Option<String>,
    ) -> io::Result<(Self, NodeId)> {
        let connection = ServerConnection::new(tls.configs().server).map_err(io::Error::other)?;
        let stream = Self::new(Side::Server(Box::new(StreamOwned::new(connection, stream))));
        let Ends { cluster: theirs, from, to } = decode(&stream.receive()?)?;
        if (theirs, to) != (cluster, own) {
            return Err(io::Error::other(format!(
                "the other side looks for {to} of {theirs}, and this is {own} of {cluster}"
            )));
        }
        let host = host(from).ok_or_else(|| io::Error::other(format!("{from} is not known here")))?;
        stream
            .check(&host)
            .map_err(|error| io::Error::other(format!("{from} has a certificate for another host: {error}")))?;
        Ok((stream, from))
    }

    fn new(side: Side) -> Self {
        Self(Mutex::new(Some(BufReader::new(side))))
    }

    /// Checks that the client's certificate is valid for a host name.
    fn check(&self, host: &str) -> Result<()> {
        let place = self.0.locked();
        let Some(Side::Server(stream)) = place.as_ref().map(BufReader::get_ref) else {
            return Err("it has ended".into());
        };
        let certificate = stream.conn.peer_certificates().and_then(<[_]>::first).ok_or("there is none")?;
        let name = ServerName::try_from(host)?;
        Ok(verify_server_name(&ParsedCertificate::try_from(certificate)?, &name)?)
    }

    pub(crate) fn send(&self, frame: &[u8]) -> io::Result<()> {
        let length = u32::try_from(frame.len()).map_err(io::Error::other)?.to_le_bytes();
        let mut place = self.0.locked();
        let stream = place.as_mut().ok_or_else(broken)?.get_mut();
        stream.write_all(&length)?;
        stream.write_all(frame)?;
        stream.flush()
    }

    /// Whether bytes of a frame are already decrypted.
    pub(crate) fn has_input(&self) -> bool {
        self.0.locked().as_ref().is_none_or(|reader| !reader.buffer().is_empty())
    }

    pub(crate) fn receive(&self) -> io::Result<Vec<u8>> {
        let mut place = self.0.locked();
        let reader = place.as_mut().ok_or_else(broken)?;
        wait(reader)?;
        read_frame(reader).inspect_err(|_| *place = None)
    }
}

fn read_frame(reader: &mut impl BufRead) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    reader.read_exact(&mut length)?;
    let length = allowed(usize::try_from(u32::from_le_bytes(length)).map_err(io::Error::other)?)?;
    let mut frame = vec![0; length];
    reader.read_exact(&mut frame)?;
    Ok(frame)
}

fn broken() -> io::Error {
    io::Error::other("the connection has failed in an earlier frame")
}

#[cfg(test)]
mod tests {
    use raftarium_kit::{Folder, LIMIT, free_address};

    use super::*;
    use crate::Raft;
    use crate::commands::carry_out;
    use crate::machine::tests::Pairs;

    fn read(certificate: &str, key: &str) -> Result<Tls> {
        let file = |name: &str| Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/certificates").join(name);
        Tls::read(file("one.pem"), file(&format!("{certificate}.pem")), file(&format!("{key}.key")))
    }

    #[test]
    fn an_operator_needs_a_certificate_for_the_host_of_its_server() {
        let folder = Folder::new("operator");
        let [own, backup] = ["1", "backup"].map(|name| folder.join(name).display().to_string());
        let line = crate::key(&own, 1, free_address().into(), "").expect("a new folder");
        crate::create(&own, &line).expect("a new server");
        let options = |name| Raft::<Pairs>::options().call_timeout(LIMIT).tls(read(name, name).expect("valid"));
        let server = options("good").open(&own).expect("it starts");
        for (words, answer) in [
            (&["backup", &own, &backup][..], "bytes"),
            (&["status", &own], "S1"),
            (&["status", &own, "--servers"], &line),
            (&["compare", &own], "the same data"),
        ] {
            let run = |name| carry_out(&options(name).untyped, "pairs", words, &|_| ());
            assert!(run("good").expect(words[0]).contains(answer), "{words:?}");
            assert!(run("other-host").is_err() && run("other-authority").is_err(), "{words:?}");
        }
        server.stop().wait().expect("it stops");
    }

    #[test]
    fn a_flaw_of_the_own_certificate_names_its_file() {
        let check = |name| read(name, name).expect("valid").check("127.0.0.1");
        assert_eq!(check("good"), Ok(()));
        for name in ["other-host", "other-authority"] {
            assert!(check(name).is_err_and(|flaw| flaw.contains(&format!("{name}.pem: "))), "{name}");
        }
        let error = read("good", "other-host").expect_err("another key").to_string();
        assert!(error.contains("other-host.key does not fit") && error.contains("good.pem"), "{error}");
    }
}
