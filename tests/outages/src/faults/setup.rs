//! Restarts servers with wrong settings, certificates, addresses or programs.

use std::fs;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::process::Stdio;
use std::thread;

use anyhow::{Context, Result};
use rustix::process::Signal;
use serde_json::{Value, json};

use super::{Injected, await_exit, disk, host, process};
use crate::certificates::{self, Certificate};
use crate::cluster::Cluster;
use crate::plan::pick;
use crate::shell::{retry, sh, sleep};
use crate::systems::{System, config, etcd};

/// Stops the victims, changes each, and starts them again.
pub(super) fn restart(
    cluster: &mut Cluster,
    victims: &[usize],
    mut change: impl FnMut(&mut Cluster, usize) -> Result<()>,
) -> Result<()> {
    cluster.end(victims, Signal::TERM);
    victims.iter().try_for_each(|&victim| change(cluster, victim))?;
    cluster.start(victims)
}

/// Restarts the victims with other settings. Healing restores the usual ones.
pub(super) fn reconfigure(cluster: &mut Cluster, victims: &[usize], changes: &Value) -> Result<Injected> {
    let apply = |cluster: &mut Cluster, victims: &[usize], changes: &Value| {
        restart(cluster, victims, |cluster, victim| {
            cluster.servers[victim].changes = changes.clone();
            Ok(())
        })
    };
    apply(cluster, victims, changes)?;
    let injected = Injected::healed_by(move |cluster, victims| apply(cluster, victims, &Value::Null));
    Ok(injected.with("settings", changes.clone()))
}

pub(crate) fn certificate(cluster: &mut Cluster, victims: &[usize], wrong: Certificate) -> Result<Injected> {
    let install = |cluster: &mut Cluster, victims: &[usize], certificate| {
        restart(cluster, victims, |cluster, victim| certificates::issue(cluster, victim, certificate))
    };
    install(cluster, victims, wrong)?;
    Ok(Injected::healed_by(move |cluster, victims| install(cluster, victims, Certificate::Valid)))
}

/// Restarts the victims without TLS between the servers, as an old file of settings does.
pub(crate) fn switch_off_tls(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let changes = match cluster.system() {
        System::Etcd => json!({
            "listen-peer-urls": "http://0.0.0.0:2380", "peer-client-cert-auth": null,
            "peer-trusted-ca-file": null, "peer-cert-file": null, "peer-key-file": null,
        }),
        System::Nomad => json!({"tls": {"rpc": false, "verify_server_hostname": false}}),
        _ => json!({
            "ca_file": "", "cert_file": "", "key_file": "",
            "verify_incoming_rpc": false, "verify_outgoing": false, "verify_server_hostname": false,
        }),
    };
    reconfigure(cluster, victims, &changes)
}

/// Restarts etcd with a hardening guide's ciphers. They all need RSA keys, and the certificates have elliptic ones.
pub(crate) fn restrict_ciphers(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let ciphers = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
    // TLS 1.3 ignores the list.
    reconfigure(cluster, victims, &json!({"cipher-suites": ciphers, "tls-max-version": "TLS1.2"}))
}

/// Restarts the victims without their certificate, as after a secret that wasn't mounted.
pub(crate) fn lose_certificate(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let file = "/var/lib/secrets/peer.crt";
    let changes = match cluster.system() {
        System::Etcd => json!({"peer-cert-file": file}),
        System::Nomad => json!({"tls": {"cert_file": file}}),
        _ => json!({"cert_file": file}),
    };
    reconfigure(cluster, victims, &changes)
}

/// Restarts the victims with an empty file in place of the authority, as after a template that failed.
pub(crate) fn empty_authority(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    truncate(cluster, victims, "ca.crt", 0)
}

/// Restarts the victims with only the start of their key, as after an interrupted copy.
pub(crate) fn truncate_key(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    truncate(cluster, victims, "peer.key", 100)
}

/// Restarts the victims with their certificate in binary form, as some authorities deliver it.
pub(crate) fn install_der(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    change_keys(cluster, victims, "openssl x509 -in peer.crt -outform der -out peer.der; mv peer.der peer.crt")
}

/// Restarts the victims with a key that needs a passphrase.
pub(crate) fn encrypt_key(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    change_keys(
        cluster,
        victims,
        "openssl pkey -in peer.key -aes256 -passout pass:secret -out new.key; mv new.key peer.key",
    )
}

fn truncate(cluster: &mut Cluster, victims: &[usize], file: &str, bytes: usize) -> Result<Injected> {
    change_keys(cluster, victims, &format!("truncate --size {bytes} {file}"))
}

fn change_keys(cluster: &mut Cluster, victims: &[usize], command: &str) -> Result<Injected> {
    restart(cluster, victims, |cluster, victim| {
        sh(&format!("cd {}/pki; {command}", cluster.servers[victim].machine.folder))
    })?;
    Ok(Injected::healed_by(|cluster, victims| {
        restart(cluster, victims, |cluster, victim| certificates::issue(cluster, victim, Certificate::Valid))
    }))
}

/// Gives each name the address of the next server, as stale records do. The victims restart.
pub(crate) fn swap_names(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let all = cluster.all();
    cluster.publish_hosts(all.iter().map(|&server| (server, (server + 1) % all.len())))?;
    rename(cluster, victims)
}

/// Removes all names. Open connections need no names, so the victims restart.
pub(crate) fn lose_names(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    cluster.publish_names(&[])?;
    rename(cluster, victims)
}

/// Leaves the names to a resolver that doesn't answer.
pub(crate) fn silence_resolver(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let settings = format!("nameserver {}\n", cluster.plan.unused_address());
    for server in &cluster.servers {
        fs::write(format!("{}/resolv.conf", server.machine.folder), &settings)?;
    }
    lose_names(cluster, victims)
}

/// Adds a voter that never starts.
pub(crate) fn add_absent_member(cluster: &mut Cluster, _: &[usize]) -> Result<Injected> {
    let url = format!("{}://{}:2380", config::peer_scheme(cluster), cluster.plan.unused_address());
    retry(10.0, || cluster.api(0).post("/v3/cluster/member/add", &json!({"peerURLs": [url]})))?;
    Ok(Injected::default().with("url", url))
}

/// Switches off the first victim, and removes the healthy second one, as an operator does who mixes them up.
pub(crate) fn remove_wrong_member(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (dead, healthy) = (victims[0], victims[1]);
    let leader = cluster.leader_among(&cluster.all())?;
    let injected = process::switch_off(cluster, &[dead])?;
    // etcd refuses the removal once it has noticed the loss, which takes five seconds.
    cluster.pass(1.5)?;
    cluster.note("remove", healthy);
    // HashiCorp's Raft counts the new voters at once, so it can't confirm the removal.
    let answer = request_removal(cluster, leader, healthy).err().map(|error| error.to_string());
    let write = || cluster.system().write(&cluster.api(leader), "health", "1");
    retry(10.0, || write().err().context("the leader still takes writes"))?;
    let heal = move |cluster: &mut Cluster, _: &[usize]| injected.heal.map_or(Ok(()), |heal| heal(cluster, &[dead]));
    Ok(Injected::healed_by(heal).with("removed", cluster.plan.names[healthy].clone()).with("error", answer))
}

fn request_removal(cluster: &Cluster, leader: usize, member: usize) -> Result<Value> {
    let (api, name) = (cluster.api(leader), &cluster.plan.names[member]);
    let by_id = |file: &str| {
        let id = fs::read_to_string(format!("{}/{file}", cluster.servers[member].machine.data))?;
        api.delete(&format!("/v1/operator/raft/peer?id={}", id.trim()))
    };
    match cluster.system() {
        System::Etcd => api.post("/v3/cluster/member/remove", &json!({"ID": etcd::member_id(&cluster.api(member))?})),
        System::Vault => api.post("/v1/sys/storage/raft/remove-peer", &json!({"server_id": name})),
        System::Consul => by_id("node-id"),
        System::Nomad => by_id("server/node-id"),
    }
}

/// Restarts Consul as a client agent, as after a rollout of the clients' settings to all machines.
pub(crate) fn start_as_client(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // A client would otherwise announce that it leaves, when the repair stops it.
    reconfigure(cluster, victims, &json!({"server": false, "bootstrap_expect": 0, "leave_on_terminate": false}))
}

/// Restarts the victims after a change of the names.
fn rename(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // Go remembers /etc/hosts for five seconds.
    cluster.pass(5.0)?;
    restart(cluster, victims, |_, _| Ok(()))?;
    Ok(Injected::healed_by(|cluster, _| cluster.publish_names(&cluster.all())))
}

/// Sets up the victims anew, each with a different token.
pub(crate) fn wrong_token(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    disk::erase(cluster, victims)?;
    // An etcd that can ask a peer refuses to start as a known member. So the victims come up before their network.
    let isolation = super::links::isolate(cluster, victims)?;
    for &victim in victims {
        cluster.servers[victim].changes = json!({"initial-cluster-token": format!("other-{victim}")});
    }
    cluster.start(victims)?;
    let has_log = |&victim: &usize| fs::metadata(format!("{}/member/wal", cluster.servers[victim].machine.data));
    retry(30.0, || Ok(victims.iter().map(has_log).collect::<Result<Vec<_>, _>>()?))?;
    isolation.heal.map_or(Ok(()), |heal| heal(cluster, victims))?;
    Ok(Injected::default())
}

pub(crate) fn wrong_gossip_key(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let install = |cluster: &mut Cluster, victims: &[usize], number| {
        let key = json!({"encrypt": config::gossip_key(number)});
        let changes = if cluster.system() == System::Nomad { json!({"server": key}) } else { key };
        restart(cluster, victims, |cluster, victim| {
            cluster.servers[victim].changes = changes.clone();
            sh(&format!("find {} -name '*.keyring' -delete", cluster.servers[victim].machine.data))
        })
    };
    let seed = cluster.plan.seed;
    install(cluster, victims, seed + 1)?;
    Ok(Injected::healed_by(move |cluster, victims| install(cluster, victims, seed)))
}

/// Makes the victim a separate cluster, with `--force-new-cluster` or `peers.json`.
pub(crate) fn force_new_cluster(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    restart(cluster, victims, |cluster, victim| {
        let (system, data) = (cluster.system(), cluster.servers[victim].machine.data.clone());
        let id = match system {
            System::Etcd => {
                cluster.servers[victim].changes = json!({"force-new-cluster": true});
                return Ok(());
            }
            System::Consul => fs::read_to_string(format!("{data}/node-id"))?,
            System::Nomad => fs::read_to_string(format!("{data}/server/node-id"))?,
            System::Vault => cluster.plan.names[victim].clone(),
        };
        let peers = json!([{"id": id.trim(), "address": format!("{}:{}", cluster.host(victim), system.peer_port())}]);
        Ok(fs::write(format!("{data}/{}/peers.json", system.raft_folder()), peers.to_string())?)
    })?;
    Ok(Injected::default())
}

/// Gives the victims new addresses, as a restart does to pods.
pub(crate) fn change_address(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let shift = |cluster: &mut Cluster, victims: &[usize], offset| {
        restart(cluster, victims, |cluster, victim| {
            let address = Ipv4Addr::from_bits(cluster.plan.addresses[victim].to_bits() + offset);
            cluster.note(&format!("give the address {address} to"), victim);
            cluster.network.set_address(victim, address);
            cluster.servers[victim].machine.set_address(address)
        })
    };
    shift(cluster, victims, 120)?;
    Ok(Injected::healed_by(move |cluster, victims| shift(cluster, victims, 0)))
}

/// Moves the peer port away from the registered one.
pub(crate) fn change_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let changes = match cluster.system() {
        System::Etcd => json!({"listen-peer-urls": format!("{}://0.0.0.0:2390", config::peer_scheme(cluster))}),
        _ => json!({"listener": {"tcp": {"cluster_address": "0.0.0.0:8211"}}}),
    };
    reconfigure(cluster, victims, &changes)
}

/// Lets the victims listen for their peers only on the loopback interface. They still advertise their real address.
pub(crate) fn listen_on_loopback(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let own = r#"{{ GetInterfaceIP "eth0" }}"#;
    let changes = match cluster.system() {
        System::Etcd => json!({"listen-peer-urls": format!("{}://127.0.0.1:2380", config::peer_scheme(cluster))}),
        System::Consul => json!({"bind_addr": "127.0.0.1", "advertise_addr": own}),
        System::Vault => json!({"listener": {"tcp": {"cluster_address": "127.0.0.1:8201"}}}),
        System::Nomad => {
            json!({"addresses": {"rpc": "127.0.0.1", "serf": "127.0.0.1"}, "advertise": {"rpc": own, "serf": own}})
        }
    };
    reconfigure(cluster, victims, &changes)
}

/// Restarts Vault with automatic unsealing, while the service that holds the key is down.
pub(crate) fn lose_key_service(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // Vault asks the service before it reads its data, so the cluster needn't have used this seal before.
    let address = format!("http://{}:8200", cluster.plan.client_address());
    let transit = json!({"address": address, "token": "unseal", "mount_path": "transit/", "key_name": "unseal"});
    let injected = reconfigure(cluster, victims, &json!({"seal": {"transit": transit}}))?;
    await_exit(cluster, victims).map(|()| injected.with("settings", "seal.transit"))
}

/// Registers each victim at a loopback address. Open connections outlast the change, so the victims restart.
pub(crate) fn register_loopback(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let leader = cluster.leader_among(&cluster.all())?;
    // Each change needs a majority, which lasts as long as the others reach the leader.
    let followers = victims.iter().filter(|victim| **victim != leader);
    for (number, &victim) in followers.chain([&leader]).enumerate() {
        let host = if number == 0 { "localhost".to_owned() } else { format!("127.0.0.{number}") };
        let request =
            json!({"ID": etcd::member_id(&cluster.api(victim))?, "peerURLs": [format!("http://{host}:2380")]});
        cluster.note(&format!("register {host} as the address of"), victim);
        retry(10.0, || cluster.api(leader).post("/v3/cluster/member/update", &request))?;
    }
    restart(cluster, victims, |_, _| Ok(()))?;
    Ok(Injected::default())
}

/// Restarts the victims with Docker's bridge as a second interface. They detect its address, and advertise it.
pub(crate) fn add_bridge(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let script = "ip tuntap add docker0 mode tap; ip addr add 172.17.0.1/16 dev docker0; ip link set docker0 up";
    victims.iter().try_for_each(|&victim| cluster.servers[victim].machine.sh(script))?;
    // Nomad detects its address if it listens on all interfaces. Consul needs a template.
    let address = if cluster.system() == System::Nomad { "0.0.0.0" } else { "{{ GetPrivateIP }}" };
    reconfigure(cluster, victims, &json!({"bind_addr": address}))
}

/// Restarts the victims with a web proxy in their environment. `NO_PROXY` lacks the peers, and the proxy refuses them.
pub(crate) fn inherit_proxy(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    // etcd takes a 403 for its removal from the cluster, and its log then hides the cause.
    let status = pick(&mut cluster.plan.random, &["502 Bad Gateway", "503 Service Unavailable"]);
    let proxy = TcpListener::bind((cluster.plan.client_address(), 3128))?;
    let url = format!("http://{}", proxy.local_addr()?);
    thread::spawn(move || {
        for mut stream in proxy.incoming().flatten() {
            _ = stream.read(&mut [0; 4096]);
            _ = stream.write_all(format!("HTTP/1.0 {status}\r\nContent-Length: 0\r\n\r\n").as_bytes());
        }
    });
    restart(cluster, victims, |cluster, victim| {
        let own = cluster.network.address(victim);
        host::wrap(cluster, victim, &format!("env HTTP_PROXY={url} HTTPS_PROXY={url} NO_PROXY=localhost,{own}"))
    })?;
    Ok(Injected::healed_by(|cluster, victims| restart(cluster, victims, host::unwrap)).with("status", status))
}

pub(crate) fn downgrade(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let older = cluster.plan.older.clone().context("no older release is installed")?;
    let install = |cluster: &mut Cluster, victims: &[usize], path: std::path::PathBuf| {
        restart(cluster, victims, |cluster, victim| {
            cluster.servers[victim].program.clone_from(&path);
            Ok(())
        })
    };
    install(cluster, victims, older.path.clone())?;
    await_exit(cluster, victims)?;
    let newer = cluster.plan.program.path.clone();
    Ok(Injected::healed_by(move |cluster, victims| install(cluster, victims, newer))
        .with("older", older.version_text()))
}

/// Sets a heartbeat interval that is too long for the election timeout.
pub(crate) fn contradict_timeouts(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let interval = cluster.plan.settings.election_timeout_ms / cluster.plan.random.u32(1..5);
    let injected = reconfigure(cluster, victims, &json!({"heartbeat-interval": interval}))?;
    await_exit(cluster, victims).map(|()| injected)
}

pub(crate) fn invalid_setting(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let changes = match cluster.system() {
        System::Etcd => json!({"initial-cluster-state": "exists"}),
        System::Consul => json!({"bootstrap_expected": 3}),
        System::Vault => json!({"max_lease_ttl": "one month"}),
        System::Nomad => json!({"server": {"bootstrap_expected": 3}}),
    };
    let injected = reconfigure(cluster, victims, &changes)?;
    await_exit(cluster, victims).map(|()| injected)
}

/// Lets another program listen on the client port while the victims restart.
pub(crate) fn take_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    listen(cluster, victims, cluster.system().client_port())
}

/// Lets another program listen on Raft's port while the victims restart.
pub(crate) fn take_peer_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    listen(cluster, victims, cluster.system().peer_port())
}

fn listen(cluster: &mut Cluster, victims: &[usize], port: u16) -> Result<Injected> {
    let mut listeners = Vec::new();
    restart(cluster, victims, |cluster, victim| {
        let mut listener = cluster.servers[victim].machine.command("openssl");
        listener.args(["s_server", "-nocert", "-www", "-accept", &format!("0.0.0.0:{port}")]);
        listeners.push(listener.stdout(Stdio::null()).stderr(Stdio::null()).spawn()?);
        sleep(0.5);
        Ok(())
    })?;
    await_exit(cluster, victims)?;
    let heal = move |cluster: &mut Cluster, victims: &[usize]| {
        listeners.iter_mut().try_for_each(|listener| listener.kill().and_then(|()| listener.wait().map(drop)))?;
        cluster.start(victims)
    };
    Ok(Injected::healed_by(heal).with("port", port))
}

/// Returns the path of the file in which Consul or Nomad keeps its ID.
fn id_file(cluster: &Cluster, server: usize) -> String {
    let file = if cluster.system() == System::Nomad { "server/node-id" } else { "node-id" };
    format!("{}/{file}", cluster.servers[server].machine.data)
}

/// Restarts the victims without their IDs, as after a restore of only the Raft data. They make up IDs that don't vote.
pub(crate) fn lose_id(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    if cluster.system() == System::Vault {
        return reconfigure(cluster, victims, &json!({"storage": {"raft": {"node_id": ""}}}));
    }
    let rename = |cluster: &mut Cluster, victims: &[usize], from: &str, to: &str| {
        restart(cluster, victims, |cluster, victim| {
            let file = id_file(cluster, victim);
            Ok(fs::rename(format!("{file}{from}"), format!("{file}{to}"))?)
        })
    };
    rename(cluster, victims, "", ".old")?;
    Ok(Injected::healed_by(move |cluster, victims| rename(cluster, victims, ".old", "")))
}

/// Restarts the victims with a `peers.json` that lists all servers, but with the clients' port in place of Raft's.
pub(crate) fn recover_with_wrong_port(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let recover = |cluster: &mut Cluster, victims: &[usize], port: u16| {
        let peer = |server: usize| {
            let id = match cluster.system() {
                System::Vault => cluster.plan.names[server].clone(),
                _ => fs::read_to_string(id_file(cluster, server))?,
            };
            Ok(json!({"id": id.trim(), "address": format!("{}:{port}", cluster.host(server))}))
        };
        let peers = cluster.all().into_iter().map(peer).collect::<Result<Value>>()?.to_string();
        restart(cluster, victims, |cluster, victim| {
            let data = &cluster.servers[victim].machine.data;
            Ok(fs::write(format!("{data}/{}/peers.json", cluster.system().raft_folder()), &peers)?)
        })
    };
    let (wrong, right) = (cluster.system().client_port(), cluster.system().peer_port());
    recover(cluster, victims, wrong)?;
    Ok(Injected::healed_by(move |cluster, victims| recover(cluster, victims, right)).with("port", wrong))
}

/// Restarts the victims with a `peers.json` that has a comma too many, or the format of Raft's protocol 2.
pub(crate) fn recover_with_bad_file(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let flaw = pick(&mut cluster.plan.random, &["comma", "old format"]);
    let peer = |server: usize| {
        let address = format!("{}:{}", cluster.host(server), cluster.system().peer_port());
        let id = fs::read_to_string(id_file(cluster, server))?;
        Ok(if flaw == "comma" { json!({"id": id.trim(), "address": address}) } else { json!(address) }.to_string())
    };
    let peers = cluster.all().into_iter().map(peer).collect::<Result<Vec<_>>>()?.join(",");
    let text = format!("[{peers}{}]\n", if flaw == "comma" { "," } else { "" });
    let file = |cluster: &Cluster, victim: usize| {
        format!("{}/{}/peers.json", cluster.servers[victim].machine.data, cluster.system().raft_folder())
    };
    restart(cluster, victims, |cluster, victim| Ok(fs::write(file(cluster, victim), &text)?))?;
    let heal = move |cluster: &mut Cluster, victims: &[usize]| {
        restart(cluster, victims, |cluster, victim| Ok(fs::remove_file(file(cluster, victim))?))
    };
    Ok(Injected::healed_by(heal).with("flaw", flaw))
}
