//! Three servers in one process record themselves, while clients write. The benchmarks measure the recorder with this.
//!
//! `recorded FOLDER CLIENTS COMMANDS [off]`: each client writes this many commands of 100 bytes.

use std::net::TcpListener;
use std::path::Path;
use std::thread;
use std::time::Duration;

use raftarium::{At, Raft, Result, StateMachine};

#[derive(Default, serde::Serialize, serde::Deserialize)]
struct Count(u64);

impl StateMachine for Count {
    type Command = Vec<u8>;
    type Answer = u64;

    fn apply(&mut self, _: Vec<u8>, _: At) -> u64 {
        self.0 += 1;
        self.0
    }
}

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [folder, clients, commands, rest @ ..] = &arguments[..] else {
        return Err("usage: recorded FOLDER CLIENTS COMMANDS [off]".into());
    };
    let (folder, clients, commands): (_, u32, u32) = (Path::new(folder), clients.parse()?, commands.parse()?);
    let mut lines = String::new();
    for id in 1..=3 {
        let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?.to_string();
        lines += &raftarium::key(folder.join(id.to_string()), id, address.parse()?, "")?;
        lines += "\n";
    }
    let mut servers = vec![];
    for id in 1..=3 {
        let data = folder.join(id.to_string());
        raftarium::create(&data, &lines)?;
        // Tools that count instructions make a process slow.
        let options = Raft::<Count>::options().election_timeout(Duration::from_secs(2)).call_timeout(Duration::MAX / 4);
        let options = if rest.is_empty() { options.record(folder.join("flight")) } else { options };
        servers.push(options.open(data)?);
    }
    thread::scope(|scope| {
        for client in 0..clients {
            let server = &servers[client as usize % 3];
            scope.spawn(move || (0..commands).for_each(|_| _ = server.apply(vec![7; 100]).wait()));
        }
    });
    println!("{} commands", servers[0].read(|count, _| count.0).wait()?);
    servers.iter().map(Raft::stop).collect::<Vec<_>>().into_iter().try_for_each(|stop| Ok(stop.wait()?))
}
