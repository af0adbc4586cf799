//! Undoes the current faults of a world.

use alloc::vec::Vec;
use core::time::Duration;

use crate::model::command::{Command, PacketAct};
use crate::model::fault::{Concern, Fault};
use crate::model::order::Order;
use crate::model::setup::micros;
use crate::world::World;
use crate::world::server::Server;
use crate::world::view::{LinkView, PacketView};

impl World {
    /// Returns the commands that undo the current faults of links, held packets, disks, clocks and processes, in order.
    /// The list is empty if there are none.
    ///
    /// Some things stay as they are: lost packets and data, mistakes on purpose, scheduled crashes, and servers that
    /// are down with a damaged disk.
    #[must_use]
    pub fn mends(&self) -> Vec<Command> {
        let links = self.unusual_links();
        let mut mends = Vec::from_iter(Fault::ALL.iter().flat_map(|fault| self.mends_of(*fault, &links)));

        // The network works again before a server comes back, and each link and each server is repaired in one go.
        mends.order_by_key(|command| match command.describe().concern {
            Concern::Cluster | Concern::Client => (0, 0, 0),
            Concern::Link { from, to, .. } => (1, from.0, to.0),
            Concern::Packet(_) => (2, 0, 0),
            Concern::Server(server) => (3, server.0, 0),
        });
        mends
    }

    /// Returns the commands that undo one kind of fault. `links` are those that differ from the setup.
    fn mends_of(&self, fault: Fault, links: &[LinkView]) -> Vec<Command> {
        let (setup, both) = (self.setup(), false);
        let of_links = |mend: &dyn Fn(&LinkView) -> Option<Command>| links.iter().filter_map(mend).collect();
        let of_servers = |mend: &dyn Fn(&Server) -> Option<Command>| self.servers().iter().filter_map(mend).collect();

        match fault {
            Fault::Cut => Vec::from_iter((!self.cuts().is_empty()).then_some(Command::HealAll)),
            Fault::LinkSettings => {
                let differs = links.iter().any(|link| link.settings != setup.link);
                Vec::from_iter(differs.then_some(Command::SetAllLinks { settings: setup.link }))
            }
            Fault::Clog => of_links(&|it| it.clogged.then_some(Command::Unclog { from: it.from, to: it.to, both })),
            Fault::Delay => of_links(&|&LinkView { from, to, ref delayed, .. }| {
                (!delayed.is_empty()).then(|| Command::Delay {
                    from,
                    to,
                    both,
                    classes: Vec::new(),
                    by: Duration::ZERO,
                })
            }),
            Fault::Filter => of_links(&|&LinkView { from, to, ref filtered, .. }| {
                (!filtered.is_empty()).then(|| Command::Filter { from, to, both, classes: Vec::new() })
            }),
            Fault::Packet => {
                let held = self.packets().filter(|packet| self.is_held_by_hand(packet, links));
                held.map(|packet| Command::Packet { packet: packet.id, act: PacketAct::Release }).collect()
            }
            Fault::DiskSettings => of_servers(&|it| {
                (*it.disk.settings() != setup.disk).then_some(Command::SetDisk { server: it.id, settings: setup.disk })
            }),
            Fault::Drift => of_servers(&|it| {
                (it.clock.drift_ppm() != 0).then_some(Command::SetClock { server: it.id, drift_ppm: 0 })
            }),
            // A fast clock does no harm, but setting it back would.
            Fault::ClockJump => of_servers(&|it| {
                let by_us = i64::try_from(micros(self.now().since(it.clock.read(self.now())))).unwrap_or(i64::MAX);
                (by_us > 0).then_some(Command::JumpClock { server: it.id, by_us })
            }),
            Fault::Crash => of_servers(&|it| {
                (it.node().is_none() && it.corruption.is_none()).then_some(Command::Restart { server: it.id })
            }),
            Fault::Pause => of_servers(&|it| it.paused.then_some(Command::Resume { server: it.id })),
            Fault::Attack | Fault::Wipe | Fault::Damage | Fault::ComingCrash | Fault::Mistakes => Vec::new(),
        }
    }

    /// Packets on a clogged link or at a paused server move again without a command of their own.
    fn is_held_by_hand(&self, packet: &PacketView, links: &[LinkView]) -> bool {
        let ends = (packet.from.server(), packet.to.server());
        packet.held.is_some()
            && packet.lost.is_none()
            && !links.iter().any(|link| link.clogged && ends == (Some(link.from), Some(link.to)))
            && !self.servers().iter().any(|server| server.paused && ends.1 == Some(server.id))
    }
}
