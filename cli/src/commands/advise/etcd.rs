//! The commands of etcd. They need etcd 3.4, the first version with learners.

use raftarium_ops::Step;
use raftarium_sim::core::NodeId;

use super::before_step::BeforeStep;
use crate::error::Error;
use crate::text::quote;

/// The functions of the script. They read the plain output of `etcdctl`. Newer versions of `endpoint status` have more
/// columns, but the columns after "is leader" stay together.
pub(super) const FUNCTIONS: &str = r#"# etcdctl finds the cluster through ETCDCTL_ENDPOINTS. With TLS, also export
# ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY, and with passwords ETCDCTL_USER.

# Prints the ID, address, role, last entry and last applied entry of each server
# that answers, and whether it reports an error. A server can have two addresses.
servers() {
  etcdctl endpoint status --cluster | awk -F', ' '!seen[$2]++ {
    for (i = 1; i < NF && $i != "true" && $i != "false"; i++);
    role = $i == "true" ? "leader" : $(i + 1) == "true" ? "learner" : "follower"
    print $2, $1, role, $(i + 3), $(i + 4), ($(i + 5) ~ /[a-z]/ ? "error" : "well") }'
}
# Stops the script unless there is a leader, and as many voters as the plan
# counts on. They must have no alarm, and lack at most 1,000 entries.
expect() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    servers | awk -v need="$1" '$3 == "leader" { last = $4 } $3 != "learner" && $6 == "well" { own[$1] = $5 }
      END { for (id in own) need -= (last - own[id] <= 1000); exit !(last && need <= 0) }' && return 0
    sleep 1
  done
  echo "Fewer than $1 voters are healthy, or none leads. Ask for a new plan." >&2
  return 1
}
# Succeeds if a member has this value in this column of the list. Stops the
# script if there is no list.
listed() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    if list=$(etcdctl member list); then
      echo "$list" | value=$2 awk -F', ' -v at="$1" '$at "" == ENVIRON["value"] { found = 1 } END { exit !found }'
      return
    fi
    sleep 1
  done
  exit 1
}
is_member() { listed 1 "$1"; }
has_address() { listed 4 "$1"; }
is_learner() { is_member "$1" && echo "$list" | grep -q "^$1, .*, true$"; }
# Prints the settings of a member that has not started yet.
settings() {
  etcdctl member list | name=$1 address=$2 awk -F', ' '
    $4 == ENVIRON["address"] && $3 == "" { is_new = 1; $3 = ENVIRON["name"] }
    { n = split($4, urls, ","); for (i = 1; i <= n; i++) all = all (all ? "," : "") $3 "=" urls[i] }
    END { if (is_new) print "Start etcd on " ENVIRON["name"] " with an empty data folder. Keep a copy of an old one." \
      "\n  --name " ENVIRON["name"] " --initial-advertise-peer-urls " ENVIRON["address"] \
      " --initial-cluster-state existing --initial-cluster " all }'
}
# Prints the ID of a new server.
id_of() {
  etcdctl member list | name=$1 awk -F', ' '$3 "" == ENVIRON["name"] { print $1 }'
}
# Succeeds if a server lacks at most 100 entries.
has_log() {
  servers | id=$1 awk '$3 == "leader" { last = $4 } $1 "" == ENVIRON["id"] { own = $5 }
    END { exit !(last && own && last - own <= 100) }'
}
# Makes the second server the leader if the first one leads.
step_down() {
  leader=$(servers | awk '$3 == "leader" { print $1, $2 }')
  case $leader in
    "$1 "*) (
      # In some versions, this command refuses settings from the environment.
      set -- "$2" --endpoints="${leader#* }" ${ETCDCTL_CACERT:+"--cacert=$ETCDCTL_CACERT"} \
        ${ETCDCTL_CERT:+"--cert=$ETCDCTL_CERT"} ${ETCDCTL_KEY:+"--key=$ETCDCTL_KEY"}
      unset ETCDCTL_ENDPOINTS ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
      etcdctl move-leader "$@"
    ) ;;
  esac
}
# Prints the address of each voter, except the one with this ID.
voters() {
  etcdctl member list | id=${1-} awk -F', ' '
    $2 == "started" && $6 != "true" && $1 "" != ENVIRON["id"] { sub(/,.*/, "", $5); print $5 }'
}
# Talks to all voters from now on, except the one with this ID.
begin() {
  members=$(voters "$@" | paste -sd, -)
  if [ -n "$members" ]; then export ETCDCTL_ENDPOINTS="$members"; fi
}
# Compares the data of all voters at one revision, so clients can go on writing.
compare() {
  number() { sed -n "s/.*\"$1\": *\(-*[0-9]*\).*/\1/p"; }
  revision=$(etcdctl get any -w json | number revision)
  sleep 1
  for voter in $(voters); do
    said=$(ETCDCTL_ENDPOINTS=$voter etcdctl endpoint hashkv --rev="$revision" -w json) || said=
    echo "$voter" "$(echo "$said" | number hash)" "$(echo "$said" | number compact_revision)"
  done | verdict
}
# Changes the members. After each change, etcd can refuse the next one for 5
# seconds. So this tries for half a minute. A change can also succeed although
# its answer gets lost.
change() {
  tries=30
  if [ "$1" = remove ]; then begin "$2"; fi
  until etcdctl member "$@" > /dev/null; do
    case $1 in
      add) ! has_address "${3#*=}" ;;
      promote) ! is_member "$2" || is_learner "$2" ;;
      remove) is_member "$2" ;;
    esac || break
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 1
  done
  begin
}"#;

/// Returns the commands of a step.
pub(super) fn commands(before: &BeforeStep<'_>, step: Step) -> Result<Vec<String>, Error> {
    let cluster = before.cluster;
    // etcd chooses the ID of a new member, so the script asks for it.
    let id = |id: NodeId| match &*cluster.server(id).id {
        "" => format!("\"$(id_of {})\"", quote(cluster.name(id))),
        known => quote(known),
    };
    let step_down = |old: NodeId| {
        let next = before.successor(old).filter(|_| before.voters.contains(&old));
        next.map(|next| format!("step_down {} {}", id(old), id(next)))
    };
    let remove = |old: NodeId| {
        let commands = step_down(old).into_iter().chain([format!("change remove {}", id(old))]);
        before.once(&format!("is_member {}", id(old)), commands)
    };
    Ok(match step {
        Step::AddLearner(new) => {
            let (name, address) = (cluster.name(new), &cluster.server(new).address);
            if address.is_empty() {
                return Err(Error::Usage(format!(
                    "etcd needs the address of the new server, such as --address {name}=http://10.0.0.4:2380"
                )));
            }
            let end = if name.starts_with('-') { " -- " } else { " " };
            let (name, address) = (quote(name), quote(address));
            let add = format!("change add --learner --peer-urls={address}{end}{name}");
            [before.once(&format!("! has_address {address}"), [add]), vec![format!("settings {name} {address}")]]
                .concat()
        }
        Step::CatchUp(server) => vec![format!("until has_log {}; do sleep 1; done", id(server))],
        Step::Promote(server) => {
            before.once(&format!("is_learner {}", id(server)), [format!("change promote {}", id(server))])
        }
        Step::Demote(server) => {
            let remark = "# etcd can't make a voter a learner. Remove it, and add it again with an empty folder.";
            [vec![remark.to_owned()], remove(server)].concat()
        }
        Step::Remove(server) => remove(server),
        Step::Restart(server) => {
            let text = format!("Restart etcd on {}.", cluster.name(server));
            before.expect().into_iter().chain(step_down(server)).chain([format!("ask {}", quote(&text))]).collect()
        }
        Step::HandOver { to } => {
            let old = cluster.leader.map_or_else(String::new, id);
            before.once(&format!("is_member {old}"), [format!("step_down {old} {}", id(to))])
        }
    })
}
