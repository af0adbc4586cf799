//! Writes to each server, and watches who leads.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use crate::http::Api;
use crate::network::Network;
use crate::shell::sleep;
use crate::systems::System;
use crate::truth::{Journal, WallTime, Write};

pub(crate) const PACE: Duration = Duration::from_millis(300);
const TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Debug)]
pub(crate) struct Client {
    system: System,
    network: Network,
    journal: Journal,
    pub(crate) token: String,
    stopped: Arc<AtomicBool>,
}

impl Client {
    pub(crate) fn new(system: System, network: Network, journal: Journal) -> Self {
        Self { system, network, journal, token: String::new(), stopped: Arc::default() }
    }

    pub(crate) fn api(&self, server: usize) -> Api {
        let address = SocketAddr::from((self.network.address(server), self.system.client_port()));
        Api { address, token: self.token.clone(), timeout: TIMEOUT }
    }

    /// Begins to write to a server, and to note when it says that it leads.
    pub(crate) fn watch(&self, server: usize, name: String) {
        let (writer, watcher) = (self.clone(), self.clone());
        thread::spawn(move || {
            for number in (0..).take_while(|_| writer.runs()) {
                // A write that hangs must not delay the next one, or a gap would seem longer than it was.
                let client = writer.clone();
                thread::spawn(move || client.write(server, format!("app/s{server}-{number}")));
                thread::sleep(PACE);
            }
        });
        thread::spawn(move || {
            let mut led = false;
            while watcher.runs() {
                let leads = watcher.system.leads(&watcher.api(server)).unwrap_or(false);
                if leads && !led {
                    watcher.journal.note(format!("leader is {name}"));
                }
                led = leads;
                sleep(0.7);
            }
        });
    }

    /// Sends no more writes, and waits for the results of the last ones.
    pub(crate) fn stop(&self) {
        self.stopped.store(true, Ordering::Relaxed);
        thread::sleep(TIMEOUT + Duration::from_millis(100));
    }

    fn runs(&self) -> bool {
        !self.stopped.load(Ordering::Relaxed)
    }

    fn write(&self, server: usize, key: String) {
        let sent = WallTime::now();
        let result = self.system.write(&self.api(server), &key, "1");
        let result = result.map(|()| WallTime::now()).map_err(|error| error.to_string());
        self.journal.lock().writes.push(Write { server, key, sent, result });
    }
}
