//! The commands of etcd. They need etcd 3.4, the first version with learners.

use raftarium_ops::Step;
use raftarium_sim::core::NodeId;

use super::moment::Moment;
use crate::error::Error;
use crate::text::quote;

/// The functions of the script. They read the plain output of `etcdctl`. Newer versions of `endpoint status` have more
/// columns, but the columns after "is leader" stay together.
pub(super) const FUNCTIONS: &str = r#"# Prints the ID, address, role, last entry and last applied entry of each server.
servers() {
  etcdctl endpoint status --cluster | awk -F', ' '{
    for (i = 1; i < NF && $i != "true" && $i != "false"; i++);
    role = $i == "true" ? "leader" : $(i + 1) == "true" ? "learner" : "follower"
    print $2, $1, role, $(i + 3), $(i + 4) }'
}
# Stops the script if fewer voters answer than the plan counts on.
expect() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    [ "$(servers | grep -vc learner)" -lt "$1" ] || return 0
    sleep 1
  done
  echo "Fewer than $1 voters answer. Ask for a new plan." >&2
  return 1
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
# Prints the address of each voter.
voters() {
  etcdctl member list | awk -F', ' '$2 == "started" && $6 != "true" { sub(/,.*/, "", $5); print $5 }'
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
# seconds. So this tries for half a minute. Then it talks to the new members.
change() {
  tries=30
  until etcdctl member "$@"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 1
  done
  members=$(voters | paste -sd, -)
  if [ -n "$members" ]; then export ETCDCTL_ENDPOINTS="$members"; fi
}"#;

/// Returns the commands of a step.
pub(super) fn commands(moment: &Moment<'_>, step: Step) -> Result<Vec<String>, Error> {
    let cluster = moment.cluster;
    // etcd chooses the ID of a new member, so the script asks for it.
    let id = |id: NodeId| match &*cluster.server(id).id {
        "" => format!("\"$(id_of {})\"", quote(cluster.name(id))),
        known => quote(known),
    };
    let step_down = |old: NodeId| {
        let next = moment.successor(old).filter(|_| moment.voters.contains(&old));
        next.map(|next| format!("step_down {} {}", id(old), id(next)))
    };
    // A server can fail between the plan and this step.
    let expect = format!("expect {}", moment.voters.len());
    Ok(match step {
        Step::AddLearner(new) => {
            let (name, address) = (cluster.name(new), &cluster.server(new).address);
            if address.is_empty() {
                return Err(Error::Usage(format!(
                    "etcd needs the address of the new server, such as --address {name}=http://10.0.0.4:2380"
                )));
            }
            let end = if name.starts_with('-') { " -- " } else { " " };
            let start = format!(
                "Start etcd on {name} with an empty data folder, --name {name}, and the settings that the last command \
                 printed."
            );
            vec![
                format!("change add --learner --peer-urls={}{end}{}", quote(address), quote(name)),
                format!("echo {}", quote(&start)),
            ]
        }
        Step::CatchUp(server) => vec![format!("until has_log {}; do sleep 1; done", id(server))],
        Step::Promote(server) => vec![format!("change promote {}", id(server))],
        Step::Demote(server) => vec![
            "# etcd can't make a voter a learner. Remove it, and add it again with an empty folder.".to_owned(),
            format!("change remove {}", id(server)),
        ],
        Step::Remove(server) => {
            let remove = format!("change remove {}", id(server));
            [expect].into_iter().chain(step_down(server)).chain([remove]).collect()
        }
        Step::Restart(server) => {
            let text = format!("Restart etcd on {}.", cluster.name(server));
            [expect].into_iter().chain(step_down(server)).chain([format!("ask {}", quote(&text))]).collect()
        }
        Step::HandOver { to } => {
            let old = cluster.leader.map_or_else(String::new, id);
            vec![format!("step_down {old} {}", id(to))]
        }
    })
}
