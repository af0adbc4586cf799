//! Another order of a sequence prevents a switch, and shows in `compare`. It halts no server.

#![expect(clippy::disallowed_types, reason = "this is the mistake")]

use std::collections::HashSet;
use std::sync::Arc;

use raftarium::{Agreement, At, Migration, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, wait_for};
use serde::{Deserialize, Serialize};

use crate::line;

/// Each command adds 20 members, in the order of a hash set.
#[derive(Default, Serialize, Deserialize)]
struct Members<T, const VERSION: u32>(T);

type Set<const VERSION: u32> = Members<Arc<HashSet<u32>>, VERSION>;
type Queue<const VERSION: u32> = Members<Arc<Vec<u32>>, VERSION>;

impl<T, const VERSION: u32> StateMachine for Members<Arc<T>, VERSION>
where
    T: Default + FromIterator<u32> + Serialize + serde::de::DeserializeOwned + Send + Sync + 'static,
{
    type Command = ();
    type Answer = ();

    const VERSION: u32 = VERSION;

    fn migrate(old: &mut Migration<'_>) -> raftarium::Result<Self> {
        let old: Set<0> = old.read()?;
        Ok(Self(Arc::new(old.0.iter().copied().collect())))
    }

    fn apply(&mut self, (): (), _: At) {
        self.0 = Arc::new(HashSet::<u32>::from_iter(0..20).into_iter().collect());
    }
}

fn open<M: StateMachine>(folder: &Folder) -> [Raft<M>; 2] {
    ["1", "2"].map(|name| Raft::options().call_timeout(LIMIT).open(folder.join(name)).expect("it starts"))
}

/// Creates two servers, which have applied a command.
fn filled<M: StateMachine<Command = ()>>(folder: &Folder) -> [Raft<M>; 2] {
    let lines = [1, 2].map(|id| line(folder, id)).join("\n");
    ["1", "2"].iter().for_each(|name| raftarium::create(folder.join(name), &lines).expect("a new server"));
    let servers = open::<M>(folder);
    servers[0].apply(()).wait().expect("an answer");
    servers
}

fn upgraded<M: StateMachine>(folder: &Folder) -> [Raft<M>; 2] {
    let old = filled::<Set<0>>(folder);
    for server in &old {
        server.read(|_, _| ()).wait().expect("it has the command");
        server.snapshot().wait().expect("a snapshot");
    }
    old.iter().for_each(|server| server.stop().wait().expect("it stops"));
    open(folder)
}

#[test]
fn a_wrapped_list_in_another_order_prevents_a_switch() {
    let folder = Folder::new("order");
    let servers = upgraded::<Queue<1>>(&folder);
    wait_for("`status` names the difference", || {
        servers.iter().any(|server| {
            let status = server.status().wait().expect("it runs");
            assert_eq!(status.version, 0, "the cluster has switched");
            status.problems.iter().any(|problem| problem.text.contains("S1 and S2 have different data"))
        })
    });
}

#[test]
fn a_wrapped_hash_set_switches_and_compares_equal() {
    let folder = Folder::new("order");
    let servers = upgraded::<Set<1>>(&folder);
    wait_for("the cluster switches", || servers[0].status().wait().expect("it runs").version == 1);
    assert_eq!(servers[0].compare().wait().expect("both run").agreement, Agreement::Same);
}

#[test]
fn a_wrapped_list_in_another_order_shows_in_compare_and_stops_nothing() {
    let folder = Folder::new("order");
    let servers = filled::<Queue<0>>(&folder);
    let agreement = servers[0].compare().wait().expect("both run").agreement;
    assert!(matches!(agreement, Agreement::Different(..)), "{agreement:?}");

    for server in &servers {
        server.apply(()).wait().expect("an answer");
        server.snapshot().wait().expect("a snapshot");
    }
}
