//! Finds the servers of etcd that run with a copy of another member's data folder, and so under that member's ID.

use crate::explain::catalogue::Meaning;
use crate::explain::fact::{Fact, Name};
use crate::explain::read::Log;
use crate::explain::record::Record;

fn name(records: &[Record]) -> Option<Name> {
    records.iter().find_map(|record| if let Fact::Is(name) = &record.fact { Some(name.clone()) } else { None })
}

/// Takes the borrowed ID from each copy, so that its lines don't count for the original.
pub(crate) fn separate(logs: &mut [Log]) {
    let writers = logs.iter().flat_map(|log| &log.writers);
    let all: Vec<_> = writers.filter_map(|one| Some((one.id.clone()?, name(&one.records.all)?, one.span?))).collect();
    let mut borrowed = Vec::new();
    for writer in logs.iter_mut().flat_map(|log| &mut log.writers) {
        let records = &mut writer.records.all;
        let (Some(id), Some(me), Some((from, _))) = (writer.id.clone(), name(records), writer.span) else { continue };
        // This server had another ID before, or another server still has this one.
        let has_borrowed = all.iter().any(|(other_id, other, (since, until))| match *other == me {
            true => *other_id != id && *since < from,
            false => *other_id == id && *until > from,
        });
        // A server without data gets a new ID by itself.
        if !has_borrowed || records.iter().any(|record| record.fact == Fact::Empty) {
            continue;
        }
        // Only the copy gets the messages for another member.
        for record in records.iter_mut().filter(|record| record.fact == Fact::Says(Meaning::WrongAddress)) {
            if record.text.contains("mismatch") {
                (record.fact, writer.id) = (Fact::Twin(id.clone()), None);
            }
        }
        if writer.id.is_none() {
            records.retain(|record| record.fact != Fact::Says(Meaning::Forgot));
            borrowed.push((id, from));
        }
    }
    // Each of the two confirms entries in the name of the other, which then seems to have lost them.
    for (id, from) in borrowed {
        for writer in logs.iter_mut().flat_map(|log| &mut log.writers).filter(|one| one.id.as_ref() == Some(&id)) {
            writer.records.all.retain(|record| record.at < from || record.fact != Fact::Says(Meaning::Forgot));
        }
    }
}
