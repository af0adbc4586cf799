//! Uses the new public items of `raftarium-observe`. Written by `write.mjs`.

use raftarium_observe::*;

use crate::typed;

fn _0(it: Incident) { let Incident { effect, headline, lasts, from, to, earliest, latest, causes, rival, .. } = it; (typed::<Effect>(effect), typed::<String>(headline), typed::<bool>(lasts), typed::<Option<Moment>>(from), typed::<Option<Moment>>(to), typed::<Option<Moment>>(earliest), typed::<Option<Moment>>(latest), typed::<Vec<Diagnosis>>(causes), typed::<Option<Rival>>(rival),); }
fn _1(it: Report) { let Report { system, state, headline, gaps, cause, evidence, remedy, collect_next, lines, servers, unused, has_year, incidents, settings, warnings, files, events, .. } = it; (typed::<String>(system), typed::<String>(state), typed::<String>(headline), typed::<Vec<Outage>>(gaps), typed::<Why>(cause), typed::<Vec<String>>(evidence), typed::<String>(remedy), typed::<Vec<String>>(collect_next), typed::<Vec<Quote>>(lines), typed::<Vec<Lane>>(servers), typed::<Vec<String>>(unused), typed::<bool>(has_year), typed::<Vec<Incident>>(incidents), typed::<Settings>(settings), typed::<Vec<Warning>>(warnings), typed::<Vec<Reading>>(files), typed::<Vec<Event>>(events),); }
