//! Issues certificates with `openssl`.

use std::path::Path;

use anyhow::Result;

use crate::cluster::Cluster;
use crate::machine::ROOT;
use crate::shell::sh;

const NEW_KEY: &str = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Certificate {
    Valid,
    Expired,
    /// The server's copy of the authority has expired.
    ExpiredAuthority,
    WrongName,
    OtherAuthority,
    /// The certificate lacks the usage `clientAuth`, as those for web servers do.
    ServerOnly,
    /// The certificate lacks the usage `serverAuth`, as those for clients do.
    ClientOnly,
    /// The private key belongs to another certificate, as after half a rotation.
    OtherKey,
    /// An old authority signed with SHA-1, which Go refuses since 1.18.
    WeakSignature,
    /// An intermediate authority signed, and the server's file lacks that authority's certificate.
    IncompleteChain,
}

/// Writes `ca.crt`, `peer.crt` and `peer.key` into the server's folder `/var/lib/pki`.
pub(crate) fn issue(cluster: &Cluster, server: usize, certificate: Certificate) -> Result<()> {
    let trusted = authority("cluster-ca", None)?;
    let signer = match certificate {
        Certificate::OtherAuthority => authority("staging-ca", None)?,
        Certificate::IncompleteChain => authority("issuing-ca", Some(&trusted))?,
        _ => trusted.clone(),
    };
    let days = if certificate == Certificate::Expired { 0 } else { 365 };
    let trusted_days = if certificate == Certificate::ExpiredAuthority { 0 } else { 365 };
    let usages = match certificate {
        Certificate::ServerOnly => "serverAuth",
        Certificate::ClientOnly => "clientAuth",
        _ => "serverAuth,clientAuth",
    };
    let name = &cluster.plan.names[server];
    let names = if certificate == Certificate::WrongName {
        "DNS:old-host.example,IP:192.0.2.7".to_owned()
    } else {
        let (domain, address) = (cluster.plan.settings.domain.unwrap_or("internal"), cluster.network.address(server));
        format!("DNS:{name}.{domain},IP:{address},DNS:server.dc1.consul,DNS:server.global.nomad")
    };
    let digest = if certificate == Certificate::WeakSignature { "sha1" } else { "sha256" };
    let next_key = if certificate == Certificate::OtherKey { "-keyout peer.key" } else { "-keyout unused.key" };
    sh(&format!(
        "cd {}/pki; openssl x509 -in {trusted}.crt -key {trusted}.key -days {trusted_days} -out ca.crt
         printf 'subjectAltName={names}\\nextendedKeyUsage={usages}\\n' > extensions
         openssl req {NEW_KEY} -subj /CN={name} -keyout peer.key -out peer.csr
         openssl x509 -req -in peer.csr -CA {signer}.crt -CAkey {signer}.key -CAcreateserial -days {days} \
           -{digest} -extfile extensions -out peer.crt
         openssl req {NEW_KEY} -subj /CN={name} {next_key} -out /dev/null",
        cluster.servers[server].machine.folder
    ))
}

/// Returns the path of an authority's files without their ending. Creates the files at the first call.
/// An authority without a `parent` signs its own certificate.
fn authority(name: &str, parent: Option<&str>) -> Result<String> {
    let path = format!("{ROOT}/{name}");
    if !Path::new(&format!("{path}.crt")).exists() {
        let signer = parent.map(|parent| format!("-CA {parent}.crt -CAkey {parent}.key")).unwrap_or_default();
        sh(&format!(
            "openssl req -x509 {NEW_KEY} {signer} -subj /CN={name} -days 365 -keyout {path}.key -out {path}.crt"
        ))?;
    }
    Ok(path)
}
