//! Clicks through 200 runs as a person does on the page. Prints the link and the outcome of each one.

mod outcome;

use std::time::Duration;

use raftarium_sim::core::{Change, NodeId, Role, Transition};
use raftarium_sim::{ClientId, Command, Op, ReadBy, Retries, Setup, Shared, Timeline};

/// Random numbers (SplitMix64).
struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % bound
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> Option<T> {
        all.get(self.below(all.len().max(1) as u64) as usize).cloned()
    }
}

/// Returns the commands of one click. `None` if the page does not offer the drawn action at this moment.
fn click(dice: &mut Dice, timeline: &Timeline) -> Option<Vec<Command>> {
    let view = timeline.view();
    let all: Vec<NodeId> = view.servers.iter().map(|server| server.id).collect();
    let down: Vec<NodeId> = view.servers.iter().filter(|one| one.role.is_none()).map(|one| one.id).collect();
    let leaders = view.servers.iter().filter(|server| server.role == Some(Role::Leader));
    let leader = leaders.max_by_key(|server| server.term).map(|server| server.id);
    let (server, other, new) = (dice.pick(&all)?, dice.pick(&all)?, NodeId(all.len() as u64 + 1));
    let client = ClientId(1 + dice.below(3) as u32);
    let (key, value) = (dice.pick(&["x", "x", "y"])?.to_owned(), (1 + dice.below(9)).to_string());
    let change = |changes| Some(Command::ChangeMembership { server: leader?, changes, how: Transition::Auto });
    // The page sends a request to the leader, unless the client retries.
    let to = leader.filter(|_| timeline.world().retries(client) == Some(Retries::Never));
    let ask = |server, op| Command::Request { client, server, op };
    Some(match dice.below(40) {
        0..=2 => vec![Command::Crash { server: leader? }],
        3..=4 => vec![Command::Crash { server }],
        5..=10 => vec![Command::Restart { server: dice.pick(&down)? }],
        11..=12 => vec![Command::Cut { from: server, to: other, both: dice.below(4) > 0 }],
        13 => vec![Command::Isolate { server: leader? }],
        14 => {
            let (left, right) = all.split_at(all.len() / 2);
            vec![Command::Partition { groups: vec![left.to_vec(), right.to_vec()] }]
        }
        15..=16 => dice.pick(&view.cuts).map(|cut| vec![Command::Heal { from: cut.from, to: cut.to, both: true }])?,
        17..=19 => dice.pick(&view.cuts).map(|_| vec![Command::HealAll])?,
        20..=26 => vec![ask(to, Op::Put { key, value })],
        27 => vec![ask(Some(server), Op::Put { key, value })],
        28 => vec![Command::SetRetries { client, retries: Retries::Session }, ask(None, Op::Increment { key, by: 1 })],
        29..=30 => vec![ask(to, Op::Get { key })],
        31..=32 => vec![ask(to, Op::Read { key, by: ReadBy::Index })],
        33 => vec![Command::AddServer, change(vec![Change::AddLearner(new)])?],
        34 => vec![change(vec![Change::AddVoter(*all.last()?)])?],
        35 => vec![change(vec![Change::AddLearner(server)])?],
        36 => vec![change(vec![Change::Remove(server)])?],
        37 => vec![Command::AddServer, change(vec![Change::AddVoter(new), Change::Remove(server)])?],
        38 => vec![Command::Transfer { server: leader?, to: server }],
        _ => vec![Command::TimeOut { server }],
    })
}

fn link(dice: &mut Dice) -> String {
    let seed = if dice.below(4) == 0 { 42 } else { dice.below(1_000_000) };
    let servers = dice.pick(&[3, 3, 4, 5, 5, 5, 5, 7]).expect("the list has items");
    let mut timeline = Timeline::new(Setup { seed, servers, ..Setup::default() }).expect("a valid setup");
    timeline.advance(Duration::from_millis(150));
    let mut clicks = 4 + dice.below(13);
    while clicks > 0 {
        // The page plays slowly, so many clicks come while messages are in flight.
        let longest = dice.pick(&[30_000, 300_000, 900_000]).expect("the list has items");
        timeline.advance(Duration::from_micros(dice.below(longest)));
        let commands = click(dice, &timeline).unwrap_or_default();
        // The page carries out all commands of a click, or none.
        let mut tried = timeline.clone();
        if !commands.is_empty() && commands.into_iter().all(|command| tried.dispatch(command).is_ok()) {
            (timeline, clicks) = (tried, clicks - 1);
        }
    }
    timeline.advance(Duration::from_millis(1_000 + dice.below(1_000)));
    Shared { at: Some(timeline.now()), ..timeline.run().into() }.to_link().expect("a short run")
}

fn main() {
    let commit = std::env::args().nth(1).expect("the commit of the release");
    let mut dice = Dice(u64::from_str_radix(&commit, 16).expect("a short commit"));
    for _ in 0..200 {
        let link = link(&mut dice);
        println!("{link}\t{}", outcome::outcome(&link).join("\t"));
    }
}
