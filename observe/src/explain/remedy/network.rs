//! The remedies for servers that run and don't reach each other: packets, names and certificates.

use super::cluster::{Host, host_name, names};
use super::plan::Plan;
use super::shell::{Word, sh};
use super::timeouts;
use crate::explain::model::fact::Failure;
use crate::explain::model::system::System;
use crate::explain::model::words::list;

const SHOW_CERTIFICATE: &str = "openssl x509 -noout -dates -issuer -ext subjectAltName,extendedKeyUsage -in CERT_FILE";

pub(super) fn blocked(plan: &mut Plan<'_>) {
    let cluster = plan.cluster;
    let text = format!(
        "Look for a firewall or a NAT that drops connections, a changed route, or a faulty link in front of {}.",
        names(&cluster.affected())
    );
    plan.run(&[], text, [sh("ip -s link", &[])]);
    keep_port_open(plan);

    plan.say(timeouts::PING);
    if cluster.system == System::Etcd && !cluster.serves {
        plan.say(format!(
            "Restart {}, one at a time. Skip this if they have a leader again: etcd can wait for minutes on a \
             dead connection.",
            plan.cluster.everyone()
        ));
    }
}

/// Adds the steps against something that answers in the place of running servers.
pub(super) fn intercepted(plan: &mut Plan<'_>) {
    let action = "look for a rule that rejects connections, and for a sidecar or a proxy in front of Raft's port.";
    plan.on(&plan.cluster.affected(), action, &["nft list ruleset", "iptables -S"]);
    keep_port_open(plan);
    plan.say("If the servers have HTTP_PROXY or HTTPS_PROXY set, add all members to NO_PROXY, and restart them.");
}

fn keep_port_open(plan: &mut Plan<'_>) {
    let mut addresses = plan.cluster.members.iter().filter_map(|member| member.address.as_ref()?.rsplit_once(':'));
    let port = addresses.find_map(|(_, port)| port.parse::<u16>().ok());
    let port = port.map_or(String::new(), |port| format!(" (TCP {port})"));
    plan.say(format!("Keep Raft's port{port} open between all servers, in both directions."));
}

pub(super) fn not_listening(plan: &mut Plan<'_>) {
    let action = "compare the address at which Raft listens with the one in the list of members.";
    plan.on(&plan.cluster.affected(), action, &["ss -ltnp"]);
    plan.say(
        "If they differ, correct the address to listen at, and restart the server. Otherwise, look for a firewall rule \
         that rejects connections.",
    );
}

pub(super) fn unresolved(plan: &mut Plan<'_>) {
    let who = names(&plan.cluster.affected());
    plan.say(format!(
        "Check the state of {who}, and start a server that is down. In Kubernetes, an absent pod has no name."
    ));
    misnamed(plan);
    plan.say("In Kubernetes, the headless service needs publishNotReadyAddresses: true.");
}

pub(super) fn misnamed(plan: &mut Plan<'_>) {
    let affected = plan.cluster.affected();
    let text =
        format!("Look up {} on each server. If a name is missing or wrong, repair the name server.", names(&affected));
    let hosts = affected.iter().filter_map(|member| host_name(member));
    plan.run(&[], text, hosts.map(|host| sh("getent hosts {}", &[&host])));
}

pub(super) fn certificate(plan: &mut Plan<'_>, failure: Failure) {
    let cluster = plan.cluster;
    let affected = cluster.affected();

    match failure {
        Failure::Expired => {
            plan.run(
                &[],
                "Check the clocks of all servers. A wrong one makes certificates expire.",
                [sh("date -u", &[])],
            );
            let renew = match &cluster.host {
                Host::Plain => SHOW_CERTIFICATE,
                Host::Kubeadm => "kubeadm certs renew all",
                Host::K3s { .. } => {
                    return plan.say(format!(
                        "Restart {}, one at a time. This renews their certificates.",
                        plan.cluster.everyone()
                    ));
                }
            };
            plan.on(&affected, "renew the certificates that have expired.", &[renew]);
        }
        Failure::OtherName => {
            let action = "install a certificate that has the server's own name and address in it.";
            if cluster.refused.is_empty() {
                plan.on(&affected, action, &[SHOW_CERTIFICATE]);
            } else {
                let senders = list(cluster.refused.iter().map(|host| Word::label(host).to_string()));
                let text = format!("On {senders}, where the refused connections come from, {action}");
                plan.run(&[], text, [sh(SHOW_CERTIFICATE, &[])]);
                plan.say("If no member has this address, a NAT replaces the senders' addresses. Exclude Raft from it.");
            }
        }
        Failure::KeyUsage => {
            let text = "Check the certificate of each server, and replace it unless it has both key usages, serverAuth \
                        and clientAuth. Each server is also a client of the others.";
            plan.run(&[], text, [sh(SHOW_CERTIFICATE, &[])]);
        }
        Failure::OtherTls => {
            plan.say("Compare the versions of TLS and the cipher suites. Allow the same on all servers.")
        }
        Failure::NoTls => plan.say("Compare the TLS settings of all servers, and switch TLS on where it is missing."),
        _ => {
            let action = "check that TLS is on, and that the key belongs to the certificate: both commands must print \
                          the same. Replace a wrong or damaged file.";
            plan.on(
                &affected,
                action,
                &["openssl x509 -noout -pubkey -in CERT_FILE", "openssl pkey -pubout -in KEY_FILE"],
            );

            let text = "Give all servers certificates of the same authority, and let them trust it. Each certificate \
                        needs the key usages serverAuth and clientAuth, and a signature with SHA-256 or stronger. \
                        Append any intermediate certificates to its file.";
            plan.run(&[], text, [sh(SHOW_CERTIFICATE, &[])]);
        }
    }

    plan.say("Restart each server that got a new file or setting, one at a time.");
    plan.unseal(&affected, "");
}
