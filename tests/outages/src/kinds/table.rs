//! One row for each kind of fault.

use super::Effect::{Damage, Open, Outage, Planned, Unnoticed};
use super::Order::{InTurn, Together};
use super::Victims::{
    All, Follower, Followers, Leader, LeaderAndFollower, Majority, MajorityOfFollowers, Nobody, OneOrMajority, Spare,
};
use super::{Effect, Kind, Need, Order, Victims};
use crate::certificates::Certificate::{
    ClientOnly, Expired, ExpiredAuthority, IncompleteChain, OtherAuthority, OtherKey, ServerOnly, WeakSignature,
    WrongName,
};
use crate::faults::{Inject, disk, firewall, host, links, maintenance, planned, process, setup};
use crate::systems::System::{self, Consul, Etcd, Nomad, Vault};

const ANY_SIZE: &[usize] = &[1, 2, 3, 5];
const SEVERAL: &[usize] = &[2, 3, 5];
/// Vault makes its peers' certificates itself.
const WITH_CERTIFICATES: &[System] = &[Etcd, Consul, Nomad];

#[rustfmt::skip]
pub(super) fn kinds() -> Vec<Kind> {
    vec![
        kind("healthy", "no_fault", Unnoticed, Nobody, planned::nothing).sizes(ANY_SIZE),
        kind("rolling-restart", "no_fault", Planned, All, planned::rolling_restart).sizes(&[3]),
        kind("handover", "no_fault", Planned, Follower, planned::hand_over).only(&[Etcd, Vault, Nomad]),
        kind("snapshot", "no_fault", Unnoticed, Leader, planned::snapshot).sizes(ANY_SIZE),
        kind("member-added", "no_fault", Planned, Spare, planned::add_member).sizes(&[2, 3]).needs(&[Need::Spare]),
        kind("member-removed", "no_fault", Unnoticed, Follower, planned::remove_member).only(&[Etcd, Vault]).also(&["other_cluster", "cannot_start"]),
        kind("slight-latency", "no_fault", Unnoticed, All, links::delay_little),

        kind("follower-killed", "no_fault", Unnoticed, Follower, process::kill),
        kind("follower-stopped", "no_fault", Unnoticed, Follower, process::stop),
        kind("follower-frozen", "no_fault", Unnoticed, Follower, process::freeze),
        kind("leader-stopped", "no_fault", Planned, Leader, process::stop),
        kind("leader-killed", "not_in_log", Outage, Leader, process::kill),
        kind("leader-frozen", "leader_stalled", Outage, Leader, process::freeze).needs(&[Need::Healing]),
        kind("leader-starved", "leader_stalled", Open, Leader, process::starve),
        kind("majority-killed", "no_majority", Outage, Majority, process::kill).sizes(SEVERAL),
        kind("majority-stopped", "no_majority", Outage, Majority, process::stop).sizes(SEVERAL),
        kind("majority-frozen", "no_majority", Outage, MajorityOfFollowers, process::freeze).sizes(SEVERAL),

        kind("follower-sealed", "sealed", Unnoticed, Follower, process::restart_sealed).only(&[Vault]),
        kind("leader-sealed", "sealed", Open, Leader, process::seal).only(&[Vault]).sizes(&[1, 3]),
        kind("majority-sealed", "no_majority", Outage, Majority, process::restart_sealed).only(&[Vault]),
        kind("all-sealed", "sealed", Outage, All, process::restart_sealed).only(&[Vault]).sizes(ANY_SIZE),

        kind("slow-disk-leader", "slow_disk", Open, Leader, disk::slow).sizes(ANY_SIZE),
        kind("slow-disk-follower", "slow_disk", Open, Follower, disk::slow),
        kind("slow-disk-followers", "slow_disk", Outage, Followers, disk::slow).sizes(SEVERAL),
        kind("disk-full-leader", "disk_full", Open, Leader, disk::fill).sizes(ANY_SIZE),
        kind("disk-full", "disk_full", Open, OneOrMajority, disk::fill),
        kind("quota", "quota", Outage, All, disk::exceed_quota).only(&[Etcd]).sizes(ANY_SIZE).needs(&[Need::Quota]),
        kind("folder-emptied", "data_lost", Open, Follower, disk::empty),
        kind("folders-emptied", "data_lost", Open, Majority, disk::empty),
        kind("old-copy", "data_lost", Open, Follower, disk::restore_old_copy),
        kind("log-damaged-single", "data_lost", Outage, All, disk::damage_log).sizes(&[1]),
        kind("log-damaged-follower", "data_lost", Open, Follower, disk::damage_log),
        kind("log-damaged-majority", "data_lost", Outage, Majority, disk::damage_log),
        kind("log-deleted", "data_lost", Open, OneOrMajority, disk::delete_log),
        kind("database-damaged", "data_lost", Open, OneOrMajority, disk::damage_database).only(&[Etcd, Vault]).sizes(ANY_SIZE),
        kind("database-truncated", "data_lost", Open, OneOrMajority, disk::truncate_database).sizes(ANY_SIZE),

        kind("leader-isolated", "network", Outage, Leader, links::isolate),
        kind("follower-isolated", "network", Open, Follower, links::isolate).needs(&[Need::PreVote]).only(&[Etcd, Vault, Nomad]),
        kind("follower-isolated-no-pre-vote", "disruptive_member", Outage, Follower, links::isolate).needs(&[Need::NoPreVote, Need::Healing]).only(&[Etcd, Consul]).also(&["network"]),
        kind("leader-in-minority", "network", Outage, LeaderAndFollower, links::isolate).sizes(&[5]),
        kind("one-link-cut", "network", Open, LeaderAndFollower, links::cut_between),
        kind("one-way-block", "network", Outage, Leader, links::block_one_way),
        kind("all-cut", "network", Outage, All, links::cut_between).sizes(SEVERAL),
        kind("peer-port-blocked", "network", Outage, Majority, links::block_peer_port).sizes(SEVERAL),
        kind("latency", "timeouts", Open, All, links::delay_much).also(&["network"]),
        kind("loss", "network", Open, All, links::lose),
        kind("large-packets-lost", "network", Open, All, links::drop_large_packets),

        kind("names-lost", "name_resolution", Open, OneOrMajority, setup::lose_names).only(&[Etcd, Vault]).needs(&[Need::Names]),
        kind("addresses-changed", "wrong_address", Outage, All, setup::change_address).only(&[Etcd, Vault]).needs(&[Need::PlainAddresses]),
        kind("port-changed", "wrong_address", Outage, All, setup::change_port).only(&[Etcd, Vault]),
        kind("loopback-registered", "wrong_address", Outage, All, setup::register_loopback).only(&[Etcd]).sizes(&[2, 3]).needs(&[Need::PlainAddresses]),
        kind("certificate-expired", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, Expired)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("certificate-wrong-name", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, WrongName)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("certificate-other-authority", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, OtherAuthority)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("certificate-server-only", "certificate", Open, Majority, |c, v| setup::certificate(c, v, ServerOnly)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("certificate-other-key", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, OtherKey)).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("wrong-token", "other_cluster", Open, OneOrMajority, setup::wrong_token).only(&[Etcd]).sizes(&[3]),
        kind("wrong-gossip-key", "other_cluster", Open, Follower, setup::wrong_gossip_key).only(&[Consul, Nomad]),
        kind("forced-cluster", "forced_cluster", Damage, Follower, setup::force_new_cluster),
        kind("older-release", "mixed_versions", Open, OneOrMajority, setup::downgrade).only(&[Etcd]).sizes(ANY_SIZE).needs(&[Need::OlderRelease]),
        kind("timeouts-contradict", "timeouts", Open, OneOrMajority, setup::contradict_timeouts).only(&[Etcd]).also(&["cannot_start"]),
        kind("setting-invalid", "cannot_start", Open, OneOrMajority, setup::invalid_setting).sizes(ANY_SIZE),
        kind("port-taken", "cannot_start", Open, OneOrMajority, setup::take_port).sizes(ANY_SIZE),

        kind("disk-errors", "disk_error", Open, OneOrMajority, |c, v| host::fail_disk(c, v, "EIO")).sizes(ANY_SIZE),
        kind("disk-quota", "disk_full", Open, OneOrMajority, |c, v| host::fail_disk(c, v, "EDQUOT")).sizes(ANY_SIZE).also(&["disk_error"]),
        kind("disk-read-only", "disk_error", Open, OneOrMajority, host::mount_read_only).sizes(ANY_SIZE),
        kind("memory-exhausted", "out_of_resources", Open, Majority, host::exhaust_memory).sizes(ANY_SIZE),
        kind("descriptors-exhausted", "out_of_resources", Outage, All, host::exhaust_descriptors).sizes(ANY_SIZE),
        kind("folder-closed", "cannot_start", Open, OneOrMajority, host::close_folder).sizes(ANY_SIZE),
        kind("folder-locked", "cannot_start", Open, OneOrMajority, host::lock_folder).sizes(ANY_SIZE),
        kind("address-lost", "cannot_start", Open, OneOrMajority, host::lose_address).only(&[Etcd, Consul, Nomad]).sizes(ANY_SIZE).also(&["wrong_address"]),
        kind("routes-rejected", "network", Outage, Leader, host::reject_routes),
        kind("file-size-limited", "disk_full", Open, OneOrMajority, host::limit_files).sizes(ANY_SIZE).also(&["disk_error"]),
        kind("link-flapping", "network", Open, Leader, links::flap),
        kind("majority-crash-loop", "no_majority", Outage, Majority, process::crash_again).sizes(SEVERAL),
        kind("tls-switched-off", "certificate", Open, OneOrMajority, setup::switch_off_tls).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("certificate-missing", "certificate", Open, OneOrMajority, setup::lose_certificate).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("authority-emptied", "certificate", Open, OneOrMajority, setup::empty_authority).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("names-swapped", "wrong_address", Open, OneOrMajority, setup::swap_names).only(&[Etcd, Vault]).needs(&[Need::Names]).also(&["name_resolution"]),
        kind("folder-cloned", "data_lost", Open, Follower, disk::clone_folder).also(&["cannot_start", "wrong_address"]),
        kind("leader-far-away", "timeouts", Open, Leader, links::delay_victims).also(&["network"]),
        kind("power-lost", "no_majority", Outage, All, process::kill).needs(&[Need::Healing]),
        kind("inodes-exhausted", "disk_full", Open, OneOrMajority, host::exhaust_inodes).sizes(ANY_SIZE),
        kind("all-frozen", "leader_stalled", Outage, All, process::freeze).needs(&[Need::Healing]).also(&["no_majority"]),
        kind("two-leaders-killed", "not_in_log", Outage, Leader, process::kill_two_leaders).sizes(&[5]),
        kind("certificate-client-only", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, ClientOnly)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("leader-loses-packets", "network", Open, Leader, links::lose_at_victims),
        kind("authority-expired", "certificate", Open, OneOrMajority, |c, v| setup::certificate(c, v, ExpiredAuthority)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("only-one-reaches-all", "network", Outage, Follower, links::keep_only).sizes(&[5]),
        kind("followers-starved", "no_majority", Open, MajorityOfFollowers, process::starve).also(&["leader_stalled"]),
        kind("slow-disk-all", "slow_disk", Outage, All, disk::slow).sizes(SEVERAL),
        kind("leader-killed-by-watchdog", "leader_stalled", Outage, Leader, process::kill_frozen),
        kind("follower-far-away", "timeouts", Open, Follower, links::delay_victims).also(&["network"]),
        kind("follower-flapping", "network", Open, Follower, links::flap),
        kind("leader-folder-emptied", "data_lost", Open, Leader, disk::empty),
        kind("all-starved", "leader_stalled", Open, All, process::starve).also(&["no_majority"]),
        kind("leader-switched-off", "not_in_log", Outage, Leader, process::switch_off).needs(&[Need::Healing]),
        kind("majority-switched-off", "no_majority", Outage, Majority, process::switch_off),
        kind("leader-crash-loop", "not_in_log", Outage, Leader, process::crash_again),
        kind("leader-removed", "no_fault", Planned, Leader, planned::remove_member).only(&[Etcd]),
        kind("follower-one-way-block", "network", Open, Follower, links::block_one_way),
        kind("folders-swapped", "data_lost", Open, Followers, disk::swap_folders).only(&[Etcd]).sizes(&[3]).also(&["wrong_address"]),
        kind("all-stopped", "no_majority", Outage, All, process::stop).needs(&[Need::Healing]),
        kind("leader-and-follower-frozen", "leader_stalled", Outage, LeaderAndFollower, process::freeze).needs(&[Need::Healing]).also(&["no_majority"]),
        kind("leader-old-copy", "data_lost", Open, Leader, disk::restore_old_copy).only(&[Etcd]),
        kind("follower-loses-packets", "network", Open, Follower, links::lose_at_victims),
        kind("leader-port-blocked", "network", Outage, Leader, links::block_peer_port),
        kind("log-damaged-leader", "data_lost", Open, Leader, disk::damage_log),
        kind("followers-routes-rejected", "network", Outage, MajorityOfFollowers, host::reject_routes),
        kind("all-crash-loop", "no_majority", Outage, All, process::crash_again).needs(&[Need::Healing]),
        kind("leader-memory-exhausted", "out_of_resources", Open, Leader, host::exhaust_memory),
        kind("follower-crash-loop", "no_fault", Unnoticed, Follower, process::crash_again).also(&["sealed"]),
        kind("only-neighbours-reached", "network", Open, All, links::keep_ring).sizes(&[5]),
        kind("leader-aborted", "not_in_log", Outage, Leader, process::abort),
        kind("majority-killed-slowly", "no_majority", Outage, MajorityOfFollowers, process::kill_slowly),
        kind("settings-reloaded", "no_fault", Unnoticed, All, planned::reload).only(&[Consul, Vault, Nomad]),
        kind("key-truncated", "certificate", Open, OneOrMajority, setup::truncate_key).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("followers-flapping", "network", Open, MajorityOfFollowers, links::flap),
        kind("leader-disk-read-only", "disk_error", Open, Leader, host::mount_read_only),
        kind("majority-aborted", "no_majority", Outage, Majority, process::abort),
        kind("follower-port-blocked", "network", Open, Follower, links::block_peer_port),
        kind("all-certificates-expired", "certificate", Outage, All, |c, v| setup::certificate(c, v, Expired)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
        kind("all-disks-full", "disk_full", Open, All, disk::fill),
        kind("followers-lose-packets", "network", Open, MajorityOfFollowers, links::lose_at_victims),
        kind("leader-and-follower-switched-off", "no_majority", Outage, LeaderAndFollower, process::switch_off).sizes(&[3]),
        kind("all-names-lost", "name_resolution", Open, All, setup::lose_names).only(&[Etcd, Vault]).needs(&[Need::Names]),
        kind("leader-database-truncated", "data_lost", Open, Leader, disk::truncate_database),
        kind("followers-one-way-block", "network", Outage, MajorityOfFollowers, links::block_one_way),
        kind("all-switched-off", "no_majority", Outage, All, process::switch_off).needs(&[Need::Healing]),
        kind("leader-disk-errors", "disk_error", Open, Leader, |c, v| host::fail_disk(c, v, "EIO")),
        kind("followers-killed-by-watchdog", "no_majority", Outage, MajorityOfFollowers, process::kill_frozen),
        kind("all-folders-closed", "cannot_start", Outage, All, host::close_folder),
        kind("peer-port-taken", "cannot_start", Open, OneOrMajority, setup::take_peer_port).only(&[Etcd, Consul, Nomad]),
        kind("certificate-binary", "certificate", Open, OneOrMajority, setup::install_der).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("routes-discard", "network", Outage, Leader, host::add_black_holes),
        kind("database-zeroed", "data_lost", Open, OneOrMajority, disk::zero_database),
        kind("majority-quit", "no_majority", Outage, Majority, process::quit),
        kind("key-encrypted", "certificate", Open, OneOrMajority, setup::encrypt_key).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["cannot_start"]),
        kind("database-is-folder", "data_lost", Open, OneOrMajority, disk::hide_database).also(&["cannot_start"]),
        kind("majority-interrupted", "no_majority", Outage, Majority, process::interrupt),
        kind("zones-split", "network", Outage, All, links::split_zones).sizes(&[5]),
        kind("leader-uplink-full", "timeouts", Open, Leader, links::delay_outgoing).also(&["network"]),
        kind("firewall-rejects", "network", Open, OneOrMajority, firewall::reject_peer_port),
        kind("threads-exhausted", "out_of_resources", Open, OneOrMajority, host::exhaust_threads).also(&["cannot_start"]),
        kind("resolver-silent", "name_resolution", Open, OneOrMajority, setup::silence_resolver).only(&[Etcd, Vault]).needs(&[Need::Names]),
        kind("member-never-started", "no_majority", Outage, Nobody, setup::add_absent_member).only(&[Etcd]).sizes(&[1]),
        kind("database-deleted", "data_lost", Open, OneOrMajority, disk::delete_database).only(&[Etcd, Vault]).needs(&[Need::Snapshots]),
        kind("snapshots-truncated", "data_lost", Open, OneOrMajority, disk::truncate_snapshots).only(&[Etcd]).needs(&[Need::Snapshots]),
        kind("ports-exhausted", "out_of_resources", Open, OneOrMajority, host::exhaust_ports).also(&["network"]),
        kind("gossip-blocked", "network", Open, OneOrMajority, firewall::block_gossip).only(&[Consul, Nomad]),
        kind("rate-limited", "network", Open, Majority, firewall::limit_rate).also(&["timeouts"]),
        kind("database-slow", "slow_disk", Open, All, disk::slow_database).only(&[Etcd]),
        kind("connections-forgotten", "network", Outage, All, firewall::forget_connections).sizes(SEVERAL),
        kind("program-broken", "cannot_start", Outage, Majority, host::break_program).sizes(ANY_SIZE),
        kind("audit-disk-full", "disk_full", Outage, Leader, disk::fill_audit_disk).only(&[Vault]).sizes(ANY_SIZE),
        kind("proxy-inherited", "network", Outage, All, setup::inherit_proxy).only(&[Etcd]).sizes(SEVERAL),
        kind("bridge-added", "wrong_address", Outage, All, setup::add_bridge).only(&[Consul, Nomad]),
        kind("listening-on-loopback", "wrong_address", Outage, All, setup::listen_on_loopback).sizes(SEVERAL),
        kind("sidecar-added", "network", Outage, All, firewall::add_sidecar).sizes(SEVERAL),
        kind("key-service-down", "cannot_start", Outage, Majority, setup::lose_key_service).only(&[Vault]).sizes(ANY_SIZE).also(&["sealed"]),
        kind("state-file-emptied", "data_lost", Outage, Majority, disk::empty_state_file).only(&[Consul, Nomad]).sizes(ANY_SIZE).also(&["cannot_start"]),
        kind("bit-flipped", "data_lost", Outage, Follower, disk::flip_bit).only(&[Etcd]).needs(&[Need::HashChecks]),
        kind("peers-masqueraded", "certificate", Outage, All, firewall::masquerade).only(&[Etcd]).sizes(SEVERAL).needs(&[Need::Tls]).also(&["network"]),
        kind("netmask-wrong", "network", Outage, Majority, host::narrow_netmask).sizes(SEVERAL),
        kind("key-unreadable", "cannot_start", Outage, Majority, host::close_key).only(WITH_CERTIFICATES).needs(&[Need::Tls]).also(&["certificate"]),
        kind("memory-lock-denied", "cannot_start", Outage, Majority, host::deny_memory_lock).only(&[Vault]).sizes(ANY_SIZE),
        kind("folder-deleted-while-running", "data_lost", Outage, Majority, disk::delete_while_running).only(&[Etcd]).needs(&[Need::Snapshots]),
        kind("packets-corrupted", "network", Outage, Majority, links::corrupt).sizes(SEVERAL).needs(&[Need::Tls]),
        kind("ciphers-unusable", "certificate", Outage, Majority, setup::restrict_ciphers).only(&[Etcd]).sizes(SEVERAL).needs(&[Need::Tls, Need::TlsVersions]),
        kind("locks-unsupported", "cannot_start", Outage, Majority, host::refuse_locks).sizes(ANY_SIZE),
        kind("wrong-member-removed", "no_majority", Outage, Followers, setup::remove_wrong_member).sizes(&[3]),
        kind("started-as-clients", "no_majority", Outage, Majority, setup::start_as_client).only(&[Consul]),
        kind("neighbour-table-full", "out_of_resources", Outage, All, host::fill_neighbour_table).sizes(SEVERAL).also(&["network"]),
        kind("address-space-limited", "out_of_resources", Outage, Majority, host::limit_address_space).only(&[Etcd, Vault]).sizes(ANY_SIZE).also(&["cannot_start"]),
        kind("database-emptied-while-running", "data_lost", Outage, Majority, disk::truncate_while_running).sizes(ANY_SIZE),
        kind("ids-lost", "data_lost", Outage, All, setup::lose_id).only(&[Consul, Vault, Nomad]).also(&["wrong_address", "other_cluster"]),
        kind("recovered-with-wrong-port", "wrong_address", Outage, All, setup::recover_with_wrong_port).only(&[Vault, Nomad]).also(&["forced_cluster"]),
        kind("proxy-header-added", "network", Outage, All, firewall::add_proxy_header).only(&[Etcd, Consul, Nomad]).sizes(SEVERAL).also(&["wrong_address"]),
        kind("connection-limit-reached", "out_of_resources", Outage, All, firewall::exhaust_connections).only(&[Consul, Nomad]).needs(&[Need::PlainAddresses]).also(&["network"]),
        kind("snapshots-deleted", "data_lost", Outage, Majority, disk::delete_snapshots).only(&[Consul, Nomad]).sizes(ANY_SIZE).needs(&[Need::Snapshots]),
        kind("peers-file-malformed", "cannot_start", Outage, All, setup::recover_with_bad_file).only(&[Consul, Nomad]),
        kind("certificate-weak-signature", "certificate", Outage, All, |c, v| setup::certificate(c, v, WeakSignature)).only(&[Etcd, Nomad]).needs(&[Need::Tls]),
        kind("defragmented-at-once", "slow_disk", Outage, All, maintenance::defragment_at_once).only(&[Etcd]).sizes(&[1, 3]).also(&["leader_stalled"]),
        kind("foreign-snapshot-restored", "sealed", Outage, All, maintenance::restore_foreign_snapshot).only(&[Vault]).sizes(&[1, 3]).also(&["data_lost"]),
        kind("left-before-shutdown", "no_majority", Outage, Followers, maintenance::leave_before_shutdown).only(&[Consul, Nomad]).sizes(&[3]).needs(&[Need::GracefulLeave]),
        kind("mappings-unsupported", "cannot_start", Outage, Majority, host::refuse_mappings).sizes(ANY_SIZE),
        kind("certificate-chain-incomplete", "certificate", Outage, All, |c, v| setup::certificate(c, v, IncompleteChain)).only(WITH_CERTIFICATES).needs(&[Need::Tls]),
    ]
}

/// Two kinds in one case, and the codes that are right because they meet.
pub(super) const PAIRS: [(&str, Order, &str, &[&str]); 9] = [
    ("follower-killed", Together, "slow-disk-follower", &[]),
    ("follower-stopped", Together, "follower-isolated", &["no_majority"]),
    ("follower-killed", Together, "quota", &[]),
    ("log-damaged-follower", Together, "leader-frozen", &["no_majority"]),
    ("slow-disk-follower", Together, "disk-full-leader", &[]),
    ("leader-frozen", InTurn, "majority-killed", &[]),
    ("slow-disk-followers", InTurn, "all-cut", &[]),
    ("leader-isolated", InTurn, "quota", &[]),
    ("leader-killed", InTurn, "slow-disk-leader", &[]),
];

/// Returns a kind for all systems, with three or five servers.
fn kind(name: &'static str, code: &'static str, effect: Effect, victims: Victims, inject: Inject) -> Kind {
    Kind { name, code, also: &[], effect, victims, inject, systems: &System::ALL, sizes: &[3, 5], needs: &[] }
}

impl Kind {
    fn only(self, systems: &'static [System]) -> Self {
        Self { systems, ..self }
    }

    fn sizes(self, sizes: &'static [usize]) -> Self {
        Self { sizes, ..self }
    }

    fn needs(self, needs: &'static [Need]) -> Self {
        Self { needs, ..self }
    }

    fn also(self, also: &'static [&'static str]) -> Self {
        Self { also, ..self }
    }
}
