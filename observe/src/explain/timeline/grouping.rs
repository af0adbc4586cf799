//! Groups the lines of all files by their server, and adds the servers that are only mentioned.
//!
//! Two files are from one server if their `aliases` meet, if they are rotated parts of one log, or if one is a copy.

use std::collections::BTreeSet;

use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::names::{THIS_SERVER, is_id, is_local};
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::read::{Log, Writer};
use crate::explain::timeline::aliases::{Aliases, first_word, host, is_name};
use crate::explain::timeline::servers::{Server, Servers};
use crate::explain::timeline::twins;
use crate::moment::{Duration, SECOND, Span};

/// Most logs have milliseconds, and a thread can write its line a moment late.
const FINE_RESOLUTION: Duration = Duration::millis(2);
/// Rotated files can overlap by this much, because the threads of a program write slightly out of order.
const OVERLAP: Duration = Duration::seconds(1);
/// The number of records of one moment in which a copy is searched.
const SAME_MOMENT: usize = 200;

impl Servers {
    /// Groups the records of all logs.
    pub(crate) fn new(mut logs: Vec<Log>) -> Self {
        twins::separate(&mut logs);
        let mut aliases = Aliases::new(&logs);

        // The name of a file only serves to tell its server from those of other files.
        let only_file = match Vec::from_iter(logs.iter().filter(|log| !log.writers.is_empty()))[..] {
            [log] => stem(log).map(str::to_owned),
            _ => None,
        };

        let mut parts = Vec::new();
        for (file, log) in (0..).zip(logs) {
            let stem = stem(&log).map(str::to_owned);
            let resolution = if log.digits == 0 { SECOND } else { FINE_RESOLUTION };
            for writer in log.writers {
                parts.push(Server { resolution, ..part(writer, file, stem.as_deref(), &mut aliases) });
            }
        }

        let mut servers = Self::default();
        parts.into_iter().for_each(|part| servers.add_part(part, &aliases));
        servers.all.iter_mut().for_each(|server| sort_without_copies(&mut server.records));

        servers.add_mentioned(&aliases);
        servers.all.iter_mut().for_each(|server| server.label = label(server, only_file.as_deref()));

        for (name, server) in &servers.index {
            servers.hosts.entry(host(name).to_owned()).or_default().insert(*server);
        }
        servers
    }

    /// Adds the lines of one file to their server, which can be new.
    fn add_part(&mut self, part: Server, aliases: &Aliases) {
        let roots = BTreeSet::from_iter(part.names.iter().map(|name| aliases.root(name)));
        let is_kin = |known: &Server| known.family.is_some() && known.family == part.family;
        let is_copy = |known: &Server| part.names.is_empty() && known.label == part.label && known.span == part.span;

        let named = roots.iter().find_map(|root| self.find(root));
        let similar = || self.all.iter().position(is_copy).or(self.all.iter().position(is_kin)).map(ServerId::new);
        let place = named.or_else(similar).unwrap_or_else(|| self.add_empty());
        self.index.extend(roots.into_iter().map(|root| (root, place)));

        let into = &mut self.all[place];
        let follows = |(known, new): (Span, Span)| known != new && known.end <= new.start + OVERLAP;
        if is_kin(into) && into.span.zip(part.span).is_some_and(follows) {
            into.warnings.append(part.warnings);
        } else {
            into.warnings.join(part.warnings);
        }

        if into.label.is_empty() {
            into.label = part.label;
        }
        into.names.extend(part.names);
        into.records.extend(part.records.into_iter().map(|record| Record { server: place, ..record }));
        into.has_log = true;
        into.is_unknown = part.is_unknown;
        into.family = into.family.or(part.family);
        into.span = into.span.into_iter().chain(part.span).reduce(Span::union);
        into.resolution = into.resolution.max(part.resolution);
        into.last_line = into.last_line.max(part.last_line);
    }

    fn add_empty(&mut self) -> ServerId {
        self.all.push(Server::default());
        ServerId::new(self.all.len() - 1)
    }

    /// Gives each name in a line to its server, and adds the servers without a log.
    fn add_mentioned(&mut self, aliases: &Aliases) {
        let mentioned = Vec::from_iter(self.records().flat_map(|record| peers(&record.fact)).cloned());
        self.place_by_banner(mentioned.iter().chain(aliases.parents.values()), aliases);

        let logs = self.all.len();
        for name in mentioned.into_iter().filter(|name| is_name(name)) {
            // `rqlite-2.internal:4002` is the address of `rqlite-2`.
            let word = name.split(['.', ':']).next().unwrap_or_default();
            let by_file =
                || self.ids().take(logs).find(|id| self.all[*id].names.is_empty() && self.all[*id].label == word);
            let by_word = || {
                word.starts_with(char::is_alphabetic).then(|| self.find(&aliases.root(&word.into())).or_else(by_file))
            };

            let root = aliases.root(&name);
            let place = self.find(&root).or_else(|| by_word()?).unwrap_or_else(|| {
                let place = self.add_empty();
                self.index.insert(root, place);
                place
            });
            self.add_name(place, name);
        }

        for name in aliases.parents.keys() {
            if let Some(place) = self.find(&aliases.root(name)) {
                self.add_name(place, name.clone());
            }
        }
    }

    fn add_name(&mut self, server: ServerId, name: Name) {
        self.index.insert(name.clone(), server);
        self.all[server].names.insert(name);
    }

    /// Gives these addresses to the servers of Consul in which Raft never ran. Only their banners have their hosts.
    fn place_by_banner<'n>(&mut self, addresses: impl Iterator<Item = &'n Name>, aliases: &Aliases) {
        let hosts = Vec::from_iter(self.all.iter().map(|server| server.setting("cluster-host")));

        for address in addresses.filter(|address| !is_local(address)) {
            let mut here = self.ids().filter(|place| hosts[*place] == Some(host(address)));
            if let (Some(place), None) = (here.next(), here.next())
                && self.all[place].names.iter().all(|name| !name.contains(':'))
            {
                self.index.entry(aliases.root(address)).or_insert(place);
            }
        }
    }
}

/// Returns the first word in the name of a file that has only one server.
fn stem(log: &Log) -> Option<&str> {
    let is_alone = log.writers.iter().filter(|writer| !writer.is_unknown).count() == 1;
    is_alone.then(|| first_word(log.name.rsplit('/').next().unwrap_or_default()))
}

/// Returns the lines of one writer as a server, and joins its names. `stem` is the name of a file that it has alone.
fn part(writer: Writer, file: u32, stem: Option<&str>, aliases: &mut Aliases) -> Server {
    let mut records = writer.records.all;
    records.iter_mut().for_each(|record| record.place.file = file);
    forget_votes_of_peers(&mut records);

    // People name a file after its server, and Docker Compose a container: `consul-b-1`.
    let source = writer.source.as_deref();
    let service =
        source.map(|source| source.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches(['-', '_']));
    let given = aliases.spoken.iter().find(|name| [stem, source, service].contains(&Some(first_word(name))));

    let said = Vec::from_iter(records.iter().filter_map(|record| match &record.fact {
        Fact::Is(name) => Some(name),
        _ => None,
    }));
    let label = said.last().map(|name| &***name).or(source).or(stem).unwrap_or_default().to_owned();

    let names = said.into_iter().chain(&writer.id).chain(given);
    let names = Vec::from_iter(names.filter(|name| aliases.is_unique(name)).cloned());
    names.windows(2).for_each(|pair| aliases.join(&pair[0], &pair[1]));

    Server {
        label,
        names: names.into_iter().collect(),
        // Lines without any time still have their order.
        span: writer.span.or(records.first().map(|record| Span::at(record.at))),
        records,
        warnings: writer.warnings.in_file(file),
        is_unknown: writer.is_unknown,
        family: writer.family,
        last_line: writer.last,
        ..Server::default()
    }
}

/// The first vote that a candidate counts is usually its own, and gives its name. But another server can be quicker.
fn forget_votes_of_peers(records: &mut Vec<Record>) {
    let asked = BTreeSet::from_iter(records.iter().filter_map(|record| match &record.fact {
        Fact::Asked { peer, .. } => Some(peer.clone()),
        _ => None,
    }));
    records
        .retain(|record| !matches!(&record.fact, Fact::Is(name) if asked.contains(name) && record.has(Phrase::Vote)));
}

/// Returns the members that a line names.
fn peers(fact: &Fact) -> &[Name] {
    match fact {
        Fact::Asked { peer, .. }
        | Fact::Got { peer, .. }
        | Fact::Gave { peer, .. }
        | Fact::Denied { peer, .. }
        | Fact::Unreachable { peer, .. }
        | Fact::Reachable(peer)
        | Fact::Shuns(peer)
        | Fact::NewerTerm { peer, .. }
        | Fact::Follows { leader: peer, .. }
        | Fact::Member { id: peer, .. } => std::slice::from_ref(peer),
        Fact::Voters(voters) => voters,
        _ => &[],
    }
}

/// Sorts the records by time, and removes those that an earlier file has, too.
fn sort_without_copies(records: &mut Vec<Record>) {
    records.sort_by_key(|record| record.at);

    let mut kept: Vec<Record> = Vec::with_capacity(records.len());
    for record in records.drain(..) {
        let mut same_time = kept.iter().rev().take(SAME_MOMENT).take_while(|known| known.at == record.at);
        let is_repeated = kept.last().is_some_and(|last| last.at == record.at && last.fact == record.fact);
        if !is_repeated && !same_time.any(|known| known.fact == record.fact && known.place.file != record.place.file) {
            kept.push(record);
        }
    }
    *records = kept;
}

/// Chooses the name that says most to people: a host name before an address before an ID.
fn label(server: &Server, only_file: Option<&str>) -> String {
    let is_plain = |name: &str| name.contains(char::is_alphabetic) && !name.contains(':') && !is_id(name);
    let own = &*server.label;
    let best = server.names.iter().min_by_key(|name| (is_id(name), name.contains(':'), name.len()));

    let label = match best.map(|name| name.trim_end_matches(".global")) {
        best if own.is_empty() => best.unwrap_or("the server"),
        Some(best) if is_plain(best) && (own.starts_with(best) || !is_plain(own) || !server.names.contains(own)) => {
            best
        }
        _ if only_file == Some(own) && server.names.iter().all(|name| first_word(name) != own) => THIS_SERVER,
        _ => own.trim_end_matches(".global"),
    };
    label.to_owned()
}
