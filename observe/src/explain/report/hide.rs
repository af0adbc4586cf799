//! Removes names and addresses from a report, before somebody shares it.
//!
//! A first pass gives an alias to each server, each file, and each other host that a text names. A second pass replaces
//! them in all texts. So a host that one line reveals in a URL is also hidden where it stands alone.
//!
//! No rule finds all secrets, such as keys and paths, so people read the text before they share it. The fields of a report have
//! whole lines and further remedies, which that text lacks. A third pass therefore removes all that the text doesn't show.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::names::THIS_SERVER;
use crate::explain::model::quote::Quote;
use crate::explain::report::{Report, hosts, steps};

/// Files, folders and containers often have these names. They tell nothing, and sentences and commands need them.
const ORDINARY: &[&str] =
    &["etcd", "consul", "vault", "nomad", "rqlite", "localhost", "server", "log", "logs", THIS_SERVER];

/// The replacement for each name.
#[derive(Default)]
pub(super) struct Aliases {
    by_name: BTreeMap<String, String>,
    /// The number of hosts that are no known server.
    hosts: usize,
}

impl Aliases {
    /// Adds a name, unless it has an alias already. A single letter would also match ordinary words.
    pub(super) fn add(&mut self, name: &str, alias: &str) {
        if name.len() > 1 && !ORDINARY.contains(&name) {
            self.by_name.entry(name.to_owned()).or_insert_with(|| alias.to_owned());
        }
    }

    /// Adds a host, and also its first label and its domain, because lines can have them alone.
    fn add_host(&mut self, host: &str) {
        let (label, domain) = host.split_once('.').unwrap_or((host, ""));
        let known = self.by_name.get(host).or(self.by_name.get(label)).cloned();
        let alias = known.unwrap_or_else(|| {
            self.hosts += 1;
            format!("host-{}", self.hosts)
        });
        self.add(host, &alias);

        // A label of only letters can be an ordinary word.
        if label.starts_with(char::is_alphabetic) && !label.chars().all(char::is_alphabetic) {
            self.add(label, &alias);
        }
        if domain.contains('.') && domain.ends_with(char::is_alphabetic) {
            self.add(domain, "domain");
        }
    }

    /// Replaces each name that isn't a part of a longer word. The longest name wins, and no alias is replaced again.
    pub(super) fn apply(&self, text: &str) -> String {
        let mut result = String::new();
        let mut rest = text;
        while let Some(first) = rest.chars().next() {
            if let Some((name, alias)) = self.at_start(rest) {
                result += alias;
                rest = &rest[name.len()..];
            } else {
                let word = rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len());
                let (skipped, after) = rest.split_at(word.max(first.len_utf8()));
                result += skipped;
                rest = after;
            }
        }
        result
    }

    /// Returns the longest name with which a text begins, and its alias.
    fn at_start(&self, text: &str) -> Option<(&String, &String)> {
        let is_whole =
            |name: &str| text.strip_prefix(name).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric));
        self.by_name.iter().rev().find(|(name, _)| is_whole(name))
    }
}

impl Report {
    /// Replaces the names of servers, hosts and files, and all IP addresses, also in quoted lines and commands.
    ///
    /// The result has no more of the logs than its [`full_text`](Self::full_text). A quoted line has only its message, and the
    /// lines, warnings and remedies that the text doesn't print are empty.
    #[must_use]
    pub fn without_names(self) -> Self {
        let mut report = self.with_aliases();
        report.keep_only_printed();
        report
    }

    /// Replaces the names like [`without_names`](Self::without_names), but keeps all lines, for a page that displays them.
    #[doc(hidden)]
    #[must_use]
    pub fn with_aliases(mut self) -> Self {
        let files = BTreeSet::from_iter(self.files.iter().map(|file| &file.file).chain(&self.unused).cloned());
        let files = BTreeMap::from_iter(files.into_iter().zip((1..).map(|number| format!("log-{number}"))));
        let aliases = self.aliases(&files);

        // A file can also have a name that texts must keep.
        let rename = |file: &mut String| *file = files.get(file).map_or("log", String::as_str).to_owned();
        self.quotes_mut().for_each(|quote| rename(&mut quote.file));
        self.warnings.iter_mut().for_each(|warning| rename(&mut warning.example.file));
        self.files.iter_mut().map(|file| &mut file.file).chain(&mut self.unused).for_each(rename);
        self.evidence = self.lines.iter().map(|line| format!("{}:{}", line.file, line.line)).collect();

        self.change_texts(&|text| *text = hosts::without_addresses(&aliases.apply(text)));
        for (lane, number) in self.servers.iter_mut().zip(1..) {
            lane.name = format!("server-{number}");
            lane.short_name.clone_from(&lane.name);
            lane.names.clear();
        }
        self.sources.clear();
        self
    }

    /// Removes each text that can have a part of the logs, unless the full text prints it.
    fn keep_only_printed(&mut self) {
        // The full text wraps its lines and breaks long words.
        let squeezed = |text: &str| String::from_iter(text.split_whitespace());
        let printed = squeezed(&self.full_text());
        let is_printed = |text: &str| printed.contains(&squeezed(text));
        let if_printed = |text: String| if is_printed(&text) { text } else { String::new() };

        self.events.clear();
        let whole = self.clone();
        self.quotes_mut().for_each(|quote| quote.text = if_printed(whole.said(quote)));
        self.has_only_messages = true;
        self.warnings.iter_mut().for_each(|warning| warning.keep_only(if_printed(warning.message.clone())));

        let has_printed_remedy =
            self.was_recovered || self.causes().first().is_some_and(|cause| self.needs_steps(cause));
        if !has_printed_remedy {
            self.remedy.clear();
        }
        for incident in &mut self.incidents {
            incident.rival.take_if(|rival| !is_printed(&rival.text) || !is_printed(&rival.decides));
            for cause in &mut incident.causes {
                cause.text = if_printed(std::mem::take(&mut cause.text));
                cause.collect_next.retain(|look| is_printed(look));
                if !is_printed(&steps::text(&cause.steps)) {
                    cause.steps.clear();
                }
            }
        }
    }

    fn aliases(&mut self, files: &BTreeMap<String, String>) -> Aliases {
        let mut aliases = Aliases::default();
        let mut other_hosts = self.sources.clone();
        for (lane, number) in self.servers.iter().zip(1..) {
            let alias = format!("server-{number}");
            for name in lane.names.iter().chain([&lane.name]) {
                let host = name.rsplit_once(':').map_or(name.as_str(), |(host, _port)| host);
                aliases.add(name, &alias);
                aliases.add(host, &alias);
                other_hosts.extend(host.contains('.').then(|| host.to_owned()));
            }
        }
        for (file, alias) in files.iter().filter(|(file, _)| file.contains(['.', '/'])) {
            aliases.add(file, alias);
        }

        let other_hosts = RefCell::new(other_hosts);
        self.change_texts(&|text| other_hosts.borrow_mut().extend(hosts::names(text).map(str::to_owned)));
        other_hosts.into_inner().iter().for_each(|host| aliases.add_host(host));
        aliases
    }

    /// Returns the quoted lines of all causes and events.
    fn quotes_mut(&mut self) -> impl Iterator<Item = &mut Quote> {
        let causes = self.incidents.iter_mut().flat_map(|incident| &mut incident.causes);
        let of_causes = causes.flat_map(|cause| cause.lines.iter_mut().chain(&mut cause.against));
        of_causes.chain(&mut self.lines).chain(self.events.iter_mut().map(|event| &mut event.line))
    }

    /// Calls `change` for each text that can contain a name.
    fn change_texts(&mut self, change: &dyn Fn(&mut String)) {
        [&mut self.state, &mut self.headline, &mut self.cause.text, &mut self.remedy].into_iter().for_each(change);
        self.collect_next.iter_mut().for_each(change);
        self.quotes_mut().for_each(|quote| change(&mut quote.text));
        self.warnings.iter_mut().for_each(|warning| warning.hide(change));
        self.files.iter_mut().for_each(|file| file.hide(change));
        self.last_resort.iter_mut().for_each(|step| step.hide(change));

        for incident in &mut self.incidents {
            change(&mut incident.headline);
            incident.rival.iter_mut().flat_map(|rival| [&mut rival.text, &mut rival.decides]).for_each(change);
            for cause in &mut incident.causes {
                cause.collect_next.iter_mut().chain([&mut cause.text]).for_each(change);
                cause.marks.iter_mut().for_each(|mark| change(&mut mark.label));
                cause.steps.iter_mut().for_each(|step| step.hide(change));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_replaced_once_and_only_as_whole_words() {
        let mut aliases = Aliases::default();
        aliases.add("node-1", "server-2");
        aliases.add("server-2", "server-1");
        aliases.add_host("node-1.shop.internal");
        aliases.add_host("db7.shop.internal");

        let text = aliases.apply("node-1, node-12, anode-1, server-2, node-1.shop.internal, db7, *.shop.internal");
        assert_eq!(text, "server-2, node-12, anode-1, server-1, server-2, host-1, *.domain");
    }
}
