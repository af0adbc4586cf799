//! The commands of Consul. Before Consul 1.15, a leader cannot hand over, so its end causes an election.
//! Before 1.17, it ignores the `-id` of `transfer-leader`, and chooses its successor itself.

use raftarium_ops::Step;
use raftarium_sim::core::NodeId;

use super::before_step::BeforeStep;
use crate::text::quote;

/// The functions of the script.
pub(super) const FUNCTIONS: &str = r#"# consul finds the cluster through CONSUL_HTTP_ADDR and CONSUL_HTTP_TOKEN. Set
# SERVERS to the HTTP addresses of all servers, unless they listen on port 8500.

# Prints the HTTP address of each server.
addresses() {
  echo ${SERVERS:-$(consul operator raft list-peers | awk 'NR > 1 { sub(/[0-9]*$/, "8500", $3); print $3 }')}
}
# Notes the servers. If the usual agent leaves, the script talks to them.
begin() { others=$(addresses); }
consul() {
  command consul "$@" && return
  for other in ${others-}; do CONSUL_HTTP_ADDR=$other command consul "$@" 2> /dev/null && return; done
  return 1
}
# Prints the ID, role, vote and missing entries of a server.
server() {
  consul operator raft list-peers | server=$1 awk '
    $1 "" == ENVIRON["server"] || $2 "" == ENVIRON["server"] { print $2, $4, $5, $8 + 0 }'
}
# Succeeds if a server runs, and lacks at most 100 entries.
has_log() {
  consul members -status='^alive$' | server=$1 awk '
    $1 "" == ENVIRON["server"] { found = 1 } END { exit !found }' &&
    server "$1" | awk '$4 <= 100 { found = 1 } END { exit !found }'
}
# Stops the script unless there is a leader, and as many voters as the plan
# counts on. They must run, and lack at most 1,000 entries.
expect() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    { consul members -status='^alive$'; consul operator raft list-peers; } | awk -v need="$1" '
      $3 == "alive" { runs[$1] = 1 } $4 == "leader" { leads = 1 } $5 == "true" && runs[$1] && $8 + 0 <= 1000 { need-- }
      END { exit !(leads && need <= 0) }' && return 0
    sleep 1
  done
  echo "Fewer than $1 voters are healthy, or none leads. Ask for a new plan." >&2
  return 1
}
# Succeeds if a server with this name or ID is a member. Stops the script if
# there is no list.
is_member() {
  for _ in $(seq 30); do
    if list=$(consul operator raft list-peers); then
      echo "$list" | server=$1 awk '$1 "" == ENVIRON["server"] || $2 "" == ENVIRON["server"] { found = 1 } END { exit !found }'
      return
    fi
    sleep 1
  done
  exit 1
}
# Succeeds if a server votes.
votes() { server "$1" | awk '$3 == "true" { found = 1 } END { exit !found }'; }
# Makes the second server the leader if the first one leads.
step_down() {
  consul operator raft -help 2>&1 | grep -q transfer-leader || return 0
  case $(server "$1") in
    *" leader "*) consul operator raft transfer-leader -id="$(server "$2" | cut -d' ' -f1)" ;;
  esac
}
# Compares the keys and values of all servers. Consul has no revisions, so a
# server counts only if its data stays the same for two seconds.
compare() {
  all=$(addresses)
  for pause in 2 0; do
    for one in $all; do
      data=$(command consul kv get -recurse -detailed -base64 -stale -http-addr="$one") &&
        echo "$one" "$(printf %s "$data" | cksum)" || echo "$one"
    done
    sleep $pause
  done | awk '$1 in hash { print $1, (hash[$1] == $2 ? $2 : "") } { hash[$1] = $2 }' | verdict
}"#;

/// Returns the commands of a step.
pub(super) fn commands(before: &BeforeStep<'_>, step: Step) -> Vec<String> {
    let cluster = before.cluster;
    let name = |id: NodeId| quote(cluster.name(id));
    let ask = |text: String| format!("ask {}", quote(&text));
    let step_down = |old: NodeId| {
        let next = before.successor(old).filter(|_| before.voters.contains(&old));
        next.map(|next| format!("step_down {} {}", name(old), name(next)))
    };
    // A successor can have the same name.
    let is_member = |id: NodeId| match &*cluster.server(id).id {
        "" => format!("is_member {}", name(id)),
        known => format!("is_member {}", quote(known)),
    };
    match step {
        Step::AddLearner(new) => {
            let known = before.successor(new).map(|id| &*cluster.server(id).address).unwrap_or_default();
            let join = known.rsplit_once(':').map_or("ADDRESS", |(host, _)| host);
            let (is_open, new) = (format!("! {}", is_member(new)), cluster.name(new));
            let start =
                format!("On {new}, run: consul agent -server -node={new} -retry-join={join} -data-dir=EMPTY_FOLDER");
            before.once(&is_open, [ask(start)])
        }
        // Consul removes a voter that is down for long, and lets it vote again later.
        Step::CatchUp(server) if cluster.voters.contains(&server) => {
            vec![format!("until has_log {0} && votes {0}; do sleep 1; done", name(server))]
        }
        Step::CatchUp(server) => vec![format!("until has_log {}; do sleep 1; done", name(server))],
        Step::Promote(server) => vec![
            "# Consul makes a server a voter after 10 stable seconds.".to_owned(),
            format!("until votes {}; do sleep 1; done", name(server)),
        ],
        Step::Demote(server) => {
            vec![ask(format!("On {}, set read_replica (Consul Enterprise), and restart Consul.", cluster.name(server)))]
        }
        Step::Remove(server) if cluster.server(server).is_down => {
            // Only `remove-peer` knows servers that Consul has forgotten.
            let id = &cluster.server(server).id;
            let remove = match *id == cluster.name(server) {
                true => format!("consul operator raft remove-peer -id={}", quote(id)),
                false => format!("consul force-leave {}", name(server)),
            };
            // Consul can force a server to leave only after it has noticed the failure.
            before
                .once(&is_member(server), [format!("while {}; do {remove} || true; sleep 1; done", is_member(server))])
        }
        Step::Remove(server) => {
            let leave = ask(format!("On {}, run: consul leave", cluster.name(server)));
            let wait = format!("while {}; do sleep 1; done", is_member(server));
            before.once(&is_member(server), step_down(server).into_iter().chain([leave, wait]))
        }
        Step::Restart(server) => {
            let restart = ask(format!("Restart Consul on {}.", cluster.name(server)));
            before.expect().into_iter().chain(step_down(server)).chain([restart]).collect()
        }
        Step::HandOver { to } => {
            let old = cluster.leader.map_or_else(String::new, name);
            before.once(&format!("is_member {old}"), [format!("step_down {old} {}", name(to))])
        }
    }
}
