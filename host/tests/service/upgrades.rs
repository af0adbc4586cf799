//! Upgrades that change a type, with and without the usual mistakes. `versions` has the upgrades that change the behaviour.

use std::collections::{BTreeSet, VecDeque};
use std::marker::PhantomData;

use raftarium::{Agreement, At, Migration, Raft, StateMachine, Status};
use raftarium_kit::{Folder, LIMIT, until, wait_for};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::{crash, line};

fn open<M: StateMachine>(folder: &Folder, name: &str) -> Raft<M> {
    Raft::options().call_timeout(LIMIT).open(folder.join(name)).expect("it starts")
}

fn status<M: StateMachine>(server: &Raft<M>) -> Status {
    server.status().wait().expect("it runs")
}

/// Applies the commands on two servers, and starts them with the program `N`. Only S1 has a snapshot of these commands.
fn upgraded_pair<M: StateMachine, N: StateMachine>(folder: &Folder, commands: Vec<M::Command>) -> [Raft<N>; 2] {
    let lines = [1, 2].map(|id| line(folder, id)).join("\n");
    let old = ["1", "2"].map(|name| {
        raftarium::create(folder.join(name), &lines).expect("a new server");
        open::<M>(folder, name)
    });
    old[0].hand_over(Some(1)).wait().expect("both run");
    for command in commands {
        old[0].apply(command).wait().expect("an answer");
    }
    old[0].snapshot().wait().expect("a snapshot");

    old.iter().for_each(|server| crash(server, &folder.join(server.id().to_string())));
    ["1", "2"].map(|name| open(folder, name))
}

/// Keeps its commands.
#[derive(Serialize, Deserialize)]
struct List<T>(Vec<T>);

impl<T> Default for List<T> {
    fn default() -> Self {
        Self(vec![])
    }
}

impl<T: Serialize + DeserializeOwned + Send + 'static> StateMachine for List<T> {
    type Command = T;
    type Answer = ();

    fn apply(&mut self, item: T, _: At) {
        self.0.push(item);
    }
}

#[test]
fn a_renamed_field_without_a_new_version_halts_the_server_and_the_old_program_can_return() {
    #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
    #[serde(tag = "op")]
    enum Before {
        Ship { note: Option<String> },
    }
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "op")]
    enum After {
        Ship { remark: Option<String> },
    }

    let (folder, order) = (Folder::new("renamed"), Before::Ship { note: Some("fragile".into()) });
    raftarium::create(folder.join("1"), &line(&folder, 1)).expect("a new server");
    let old = open::<List<Before>>(&folder, "1");
    old.apply(order.clone()).wait().expect("an answer");
    crash(&old, &folder.join("1"));

    let new = open::<List<After>>(&folder, "1");
    let refusal = new.read(|_, _| ()).wait().expect_err("it would lose the note").to_string();
    assert!(refusal.contains("`.note` loses its value `\"fragile\"`") && refusal.contains("`VERSION`"), "{refusal}");
    new.stop().wait().expect("it stops");

    let old = open::<List<Before>>(&folder, "1");
    assert_eq!(old.read(|list, _| list.0.clone()).wait(), Ok(vec![order]));
    old.stop().wait().expect("it stops");
}

/// Adds up payments.
#[derive(Serialize, Deserialize)]
struct Payments<T, const VERSION: u32>(u32, PhantomData<T>);

impl<T, const VERSION: u32> Default for Payments<T, VERSION> {
    fn default() -> Self {
        Self(0, PhantomData)
    }
}

impl<T: Into<u32> + Serialize + DeserializeOwned + Send + 'static, const VERSION: u32> StateMachine
    for Payments<T, VERSION>
{
    type Command = T;
    type Answer = u32;

    const VERSION: u32 = VERSION;

    fn apply(&mut self, payment: T, _: At) -> u32 {
        self.0 += payment.into();
        self.0
    }
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "op")]
enum WithTip {
    Pay {
        amount: u32,
        #[serde(default)]
        tip: u32,
    },
}

impl From<WithTip> for u32 {
    fn from(WithTip::Pay { amount, tip }: WithTip) -> Self {
        amount + tip
    }
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "op")]
enum WithoutTip {
    Pay { amount: u32 },
}

impl From<WithoutTip> for u32 {
    fn from(WithoutTip::Pay { amount }: WithoutTip) -> Self {
        amount
    }
}

/// Starts S1 with the program `M`, and the other servers with `N`.
fn mixed_cluster<M: StateMachine, N: StateMachine>(folder: &Folder) -> (Raft<M>, Raft<N>, Raft<N>) {
    let lines = [1, 2, 3].map(|id| line(folder, id)).join("\n");
    ["1", "2", "3"].iter().for_each(|name| raftarium::create(folder.join(name), &lines).expect("a new server"));
    (open(folder, "1"), open(folder, "2"), open(folder, "3"))
}

#[track_caller]
fn assert_halts_at_the_tip<M: StateMachine>(server: &Raft<M>) {
    let refusal = server.read(|_, _| ()).wait().expect_err("it would lose the tip").to_string();
    assert!(refusal.contains("`.tip` loses its value `4`"), "{refusal}");
}

#[test]
fn a_majority_that_would_lose_a_field_of_a_new_command_halts_and_the_other_server_goes_on() {
    let folder = Folder::new("tip");
    let (leader, second, third) = mixed_cluster::<Payments<WithTip, 0>, Payments<WithoutTip, 0>>(&folder);
    leader.hand_over(Some(1)).wait().expect("all run");

    assert_eq!(leader.apply(WithTip::Pay { amount: 64, tip: 4 }).wait(), Ok(68));
    assert_halts_at_the_tip(&second);
    assert_halts_at_the_tip(&third);
    assert_eq!(leader.read(|payments, _| payments.0).wait(), Ok(68));
}

#[test]
fn after_a_forgotten_needs_an_old_server_halts_at_a_new_field_that_it_gets_after_its_start() {
    let folder = Folder::new("needs");
    let (old, second, third) = mixed_cluster::<Payments<WithoutTip, 0>, Payments<WithTip, 1>>(&folder);
    old.hand_over(Some(1)).wait().expect("all run");
    assert_eq!(old.apply(WithoutTip::Pay { amount: 60 }).wait(), Ok(60));
    old.stop().wait().expect("it stops");

    // The command is refused until the leader has noticed that no old voter runs.
    let sum = until("it enters the log", || second.apply(WithTip::Pay { amount: 4, tip: 4 }).wait().ok());
    assert_eq!((sum, status(&third).version), (68, 0));
    assert_halts_at_the_tip(&open::<Payments<WithoutTip, 0>>(&folder, "1"));
}

#[test]
fn lists_in_different_orders_prevent_the_switch() {
    #[derive(Default, Serialize, Deserialize)]
    struct Jobs(BTreeSet<u32>);
    impl StateMachine for Jobs {
        type Command = u32;
        type Answer = ();

        fn apply(&mut self, job: u32, _: At) {
            self.0.insert(job);
        }
    }

    /// `migrate` puts the jobs into the order of their numbers, and `apply` into the order of their arrival.
    #[derive(Default, Serialize, Deserialize)]
    struct Queue(VecDeque<u32>);
    impl StateMachine for Queue {
        type Command = u32;
        type Answer = ();

        const VERSION: u32 = 1;

        fn migrate(old: &mut Migration<'_>) -> raftarium::Result<Self> {
            Ok(Self(old.read::<Jobs>()?.0.into_iter().collect()))
        }

        fn apply(&mut self, job: u32, _: At) {
            self.0.push_back(job);
        }
    }

    let folder = Folder::new("order");
    let servers = upgraded_pair::<Jobs, Queue>(&folder, vec![2, 1]);
    until("`status` names the difference", || {
        let statuses = servers.each_ref().map(status);
        assert!(statuses.iter().all(|status| status.version == 0), "the cluster has switched");
        let mut problems = statuses.into_iter().flat_map(|status| status.problems);
        problems.find(|problem| problem.text.contains("S1 and S2 have different data"))
    });
    servers.iter().for_each(|server| server.stop().wait().expect("it stops"));
}

#[test]
fn a_new_field_in_a_kept_answer_prevents_no_switch_and_is_no_difference() {
    #[derive(Clone, Serialize, Deserialize)]
    struct Receipt {
        /// Only version 1 fills it.
        total: Option<u32>,
    }

    #[derive(Default, Serialize, Deserialize)]
    struct Till<const VERSION: u32>(u32);
    impl<const VERSION: u32> StateMachine for Till<VERSION> {
        type Command = u32;
        type Answer = Receipt;

        const VERSION: u32 = VERSION;

        fn apply(&mut self, amount: u32, _: At) -> Receipt {
            self.0 += amount;
            Receipt { total: (VERSION > 0).then_some(self.0) }
        }
    }

    let folder = Folder::new("answers");
    let servers = upgraded_pair::<Till<0>, Till<1>>(&folder, vec![5]);
    wait_for("the cluster switches", || servers.iter().all(|server| status(server).version == 1));

    assert_eq!(servers[0].compare().wait().map(|changed| changed.agreement), Ok(Agreement::Same));
    servers.iter().for_each(|server| server.stop().wait().expect("it stops"));
}
