//! Splits the page's program in three. The first part contains what moves the cluster. The second one follows while people
//! look at it. The last one reads logs and recordings of real clusters, and only comes for people who have some.
//!
//! In the first part, a function of another part is a stub. It calls the function through a table, which its part fills
//! when it starts. If the part is not there yet, the stub first calls [`FETCH`], which waits for it. So the choice of
//! functions decides how fast the page starts, and never whether it works. [`paths`] checks the lists.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use walrus::ir::{Value, Visitor, dfs_in_order};
use walrus::{
    ConstExpr, DataKind, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind, GlobalKind,
    ImportKind, LocalFunction, Module, ModuleConfig, RefType, TableId,
};

use crate::paths::{self, Compiler};

/// The function of the program that fetches a part by its number, and returns when it has started.
const FETCH: &str = "fetchRest";
/// The name under which the other parts import everything from the first one.
const FIRST: &str = "first";
/// The name of a part's table.
const TABLE: &str = "table";
/// Parts of names. Functions with such a name are in the last part, and so are functions that only these call.
const LOGS: &[&str] = &[
    "crc32fast",
    "csv_core",
    "flate2",
    "raftarium_core::node::checkpoint",
    "raftarium_flight",
    "raftarium_observe",
    "raftarium_sim::world::recorded",
    "raftarium_sim::world::server::recorded",
    "raftarium_sim::world::script",
    "raftarium_ui::browser::folders::walk",
    "raftarium_ui::facts::script",
    "raftarium_ui::state::State>::open_recordings",
    "raftarium_ui::state::foreign",
    "raftarium_ui::yours",
    "tar::archive",
    "zip::read",
];
/// Only functions of the last part read these bytes, so that part brings them.
const CATALOGUE: &[u8] = include_bytes!("../../../observe/src/explain/catalogue/messages.tsv");
/// The same for the second part.
const LATER: &[&str] = &[
    "<char>::escape_debug_ext",
    "Error as core::fmt::Display>",
    "as core::fmt::Debug>",
    "core::fmt::builders",
    "core::fmt::float",
    "core::num::flt2dec",
    "core::slice::sort::stable::drift",
    "core::slice::sort::stable::quicksort",
    "core::slice::sort::unstable::quicksort",
    "core::str::slice_error_fail_rt",
    "memchr::memmem",
    "miniz_oxide",
    "raftarium_core::membership::Membership>::apply",
    "raftarium_core::node::Node>::change_membership",
    "raftarium_core::node::Node>::configure",
    "raftarium_crdt",
    "raftarium_sim::checks::Checks>::stopping",
    "raftarium_sim::checks::linear::search",
    "raftarium_sim::files::chart",
    "raftarium_sim::files::gallery",
    "raftarium_sim::files::levels::file",
    "raftarium_sim::files::scenario",
    "raftarium_sim::files::share",
    "raftarium_sim::files::stored::Stored> as core::cmp::PartialEq",
    "raftarium_sim::model::command_error",
    "raftarium_sim::model::crdt::Local as core::clone",
    "raftarium_sim::model::kv::Kv>::from_snapshot",
    "raftarium_sim::model::trace::Record> as core::clone",
    "raftarium_sim::model::trace::TraceEvent as core::c",
    "raftarium_sim::swarm",
    "raftarium_sim::timeline::Timeline>::branch_off",
    "raftarium_sim::timeline::Timeline>::delete",
    "raftarium_sim::timeline::Timeline>::recall",
    "raftarium_sim::timeline::compare",
    "raftarium_sim::trial",
    "raftarium_sim::words::figure",
    "raftarium_sim::words::story::changes",
    "raftarium_sim::words::story::sentence::commanded",
    "raftarium_sim::words::why",
    "raftarium_sim::world::World>::effect",
    "raftarium_sim::world::World>::forged",
    "raftarium_sim::world::World>::mends",
    "raftarium_sim::world::disk::Disk>::flip",
    "raftarium_sim::world::disk::journal::parse",
    "raftarium_sim::world::server::Server>::stop",
    "raftarium_ui::actions::form",
    "raftarium_ui::actions::inspector",
    "raftarium_ui::actions::menu",
    "raftarium_ui::actions::palette",
    "raftarium_ui::actions::verbs::find",
    "raftarium_ui::actions::verbs::places",
    "raftarium_ui::actions::verbs::table",
    "raftarium_ui::app::help",
    "raftarium_ui::app::saving",
    "raftarium_ui::app::shared_run",
    "raftarium_ui::app::use_keys::inner_fn::{closure#0}::{closure#0}",
    "raftarium_ui::attack::ending",
    "raftarium_ui::attack::evidence::logs",
    "raftarium_ui::attack::outcome",
    "raftarium_ui::attack::picker",
    "raftarium_ui::browser::black_box::install::{closure#0}",
    "raftarium_ui::browser::worker::Calculation",
    "raftarium_ui::clients::request",
    "raftarium_ui::cluster::cut::hulls",
    "raftarium_ui::cluster::draw::parted",
    "raftarium_ui::cluster::mesh",
    "raftarium_ui::common::send",
    "raftarium_ui::common::share",
    "raftarium_ui::compare",
    "raftarium_ui::facts::diagram",
    "raftarium_ui::facts::forms",
    "raftarium_ui::facts::results",
    "raftarium_ui::facts::slip::Slip>::indexes",
    "raftarium_ui::facts::troubles",
    "raftarium_ui::learn",
    "raftarium_ui::logs::machines",
    "raftarium_ui::logs::tickets",
    "raftarium_ui::operate",
    "raftarium_ui::state::State>::ask_why",
    "raftarium_ui::state::State>::compare",
    "raftarium_ui::state::State>::dispatch_all",
    "raftarium_ui::state::State>::leave_course",
    "raftarium_ui::state::State>::lit",
    "raftarium_ui::state::State>::look_at_branches",
    "raftarium_ui::state::State>::open_foreign",
    "raftarium_ui::state::State>::plot",
    "raftarium_ui::state::State>::show_beat",
    "raftarium_ui::state::State>::strike",
    "raftarium_ui::state::State>::try_dispatch",
    "raftarium_ui::state::State>::try_test",
    "raftarium_ui::state::State>::turn",
    "raftarium_ui::state::operating",
    "raftarium_ui::state::schedule::read",
    "raftarium_ui::stories",
    "raftarium_ui::teach",
    "raftarium_ui::time::events",
    "raftarium_ui::time::lanes",
    "raftarium_ui::time::space_time",
    "raftarium_ui::widgets::dialog",
    "raftarium_ui::widgets::finder",
    "serde_json",
    "std::io::",
    "zmij",
];

/// Parts of names. These functions run when the page starts.
const AT_ONCE: &[&str] = &[
    "raftarium_sim::files::share::Shared>::from_link",
    "raftarium_sim::files::share::plain",
    "raftarium_ui::common::share::share",
    "raftarium_ui::operate::calculate::Calculate>",
    "yew::functional::hooks",
];
/// Functions with fewer instructions stay in the first part. A stub is not much smaller.
const FEW: u64 = 100;

/// The parts of a program.
#[derive(Hash)]
pub(crate) struct Parts {
    pub(crate) first: Vec<u8>,
    /// In the order of their numbers.
    pub(crate) others: Vec<Vec<u8>>,
}

/// Splits `program`. Returns `None` if it has no names.
///
/// # Errors
///
/// If `program` is invalid, or lacks code that this file names.
pub(crate) fn split(program: &[u8]) -> walrus::Result<Option<Parts>> {
    let parse = || ModuleConfig::new().generate_name_section(false).generate_producers_section(false).parse(program);
    let mut first = parse()?;
    let names: Vec<String> = first
        .funcs
        .iter_local()
        .filter_map(|(id, _)| first.funcs.get(id).name.as_deref())
        .map(without_hashes)
        .collect();
    if !names.iter().any(|name| name.contains("::")) {
        return Ok(None);
    }
    for warning in
        paths::check(&[LOGS, LATER, AT_ONCE].concat(), &names, Compiler::of(program)).map_err(io::Error::other)?
    {
        eprintln!("warning: {warning}");
    }
    let fetch = first.exports.get_func(FETCH)?;
    let groups = groups(&first, fetch);
    let mut others = Vec::new();
    for (number, later) in (0..).zip(&groups) {
        let slots = replace_with_stubs(&mut first, fetch, number, later);
        let mut part = parse()?;
        // All modules have the same functions in the same order.
        let twin: Vec<FunctionId> = part.funcs.iter().map(|function| function.id()).collect();
        let of_part = |id: &FunctionId| twin[id.index()];
        let slots: Vec<FunctionId> = slots.iter().map(of_part).collect();
        keep_only(&mut part, number, &later.iter().map(of_part).collect(), slots);
        if number + 1 == groups.len() {
            move_data(CATALOGUE, &mut first, &mut part)?;
        }
        export_what_a_part_needs(&mut first, &part);
        others.push(part.emit_wasm());
    }
    walrus::passes::gc::run(&mut first);
    Ok(Some(Parts { first: first.emit_wasm(), others }))
}

/// Collects the functions that a function names.
#[derive(Default)]
struct Named(Vec<FunctionId>);

impl Visitor<'_> for Named {
    fn visit_function_id(&mut self, function: &FunctionId) {
        self.0.push(*function);
    }
}

fn named(function: &LocalFunction) -> Vec<FunctionId> {
    let mut named = Named::default();
    dfs_in_order(&mut named, function, function.entry_block());
    named.0
}

/// Returns the functions for the second part, and those for the last one.
fn groups(module: &Module, fetch: FunctionId) -> [BTreeSet<FunctionId>; 2] {
    let calls: BTreeMap<FunctionId, Vec<FunctionId>> =
        module.funcs.iter_local().map(|(id, function)| (id, named(function))).collect();
    // What fetches a part can't be in one.
    let mut needed = BTreeSet::from([fetch]);
    let mut open = vec![fetch];
    while let Some(id) = open.pop() {
        open.extend(calls.get(&id).into_iter().flatten().filter(|&&called| needed.insert(called)));
    }
    let named = |parts: &[&str]| -> BTreeSet<FunctionId> {
        let large = module.funcs.iter_local().filter(|(id, function)| function.size() >= FEW && !needed.contains(id));
        let fits = large.filter(|(id, _)| {
            let name = without_hashes(module.funcs.get(*id).name.as_deref().unwrap_or_default());
            let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
            has(parts) && !has(AT_ONCE)
        });
        fits.map(|(id, _)| id).collect()
    };
    let logs = named(LOGS);
    let all = named(LATER).union(&logs).copied().collect();
    // Other functions move if they are only called from there.
    let mut fixed = needed.clone();
    fixed.extend(module.start);
    fixed.extend(module.exports.iter().filter_map(|export| match export.item {
        ExportItem::Function(id) => Some(id),
        _ => None,
    }));
    for element in module.elements.iter() {
        match &element.items {
            ElementItems::Functions(functions) => fixed.extend(functions),
            ElementItems::Expressions(_, items) => fixed.extend(items.iter().filter_map(|item| match item {
                ConstExpr::RefFunc(id) => Some(*id),
                _ => None,
            })),
        }
    }
    let with_callees = |group: BTreeSet<FunctionId>| -> BTreeSet<FunctionId> {
        let (mut stay, mut open) = (BTreeSet::new(), Vec::from_iter(&fixed));
        while let Some(id) = open.pop() {
            if !group.contains(id) && stay.insert(id) {
                open.extend(calls.get(id).into_iter().flatten());
            }
        }
        calls.keys().filter(|id| !stay.contains(id)).copied().collect()
    };
    let (all, logs) = (with_callees(all), with_callees(logs));
    [all.difference(&logs).copied().collect(), logs]
}

/// Replaces the functions in `later` with stubs. Returns the functions for the table, in its order.
fn replace_with_stubs(
    module: &mut Module,
    fetch: FunctionId,
    part: usize,
    later: &BTreeSet<FunctionId>,
) -> Vec<FunctionId> {
    let slots: Vec<FunctionId> = later.iter().copied().collect();
    let count = slots.len() as u64;
    let table = module.tables.add_local(false, count, Some(count), RefType::FUNCREF);
    module.exports.add(&name(TABLE, part), table);
    let ready = ready(module, fetch, part, table);
    for (slot, &id) in (0..).zip(&slots) {
        let ty = module.funcs.get(id).ty();
        let (params, results) = module.types.params_results(ty);
        let (params, results) = (params.to_vec(), results.to_vec());
        let args: Vec<_> = params.iter().map(|&param| module.locals.add(param)).collect();
        let mut stub = FunctionBuilder::new(&mut module.types, &params, &results);
        let mut body = stub.func_body();
        body.call(ready);
        for &arg in &args {
            body.local_get(arg);
        }
        body.i32_const(slot).call_indirect(ty, table);
        module.funcs.get_mut(id).kind = FunctionKind::Local(stub.local_func(args));
    }
    slots
}

/// Adds a function that returns as soon as the table is full.
fn ready(module: &mut Module, fetch: FunctionId, part: usize, table: TableId) -> FunctionId {
    let mut ready = FunctionBuilder::new(&mut module.types, &[], &[]);
    ready.func_body().i32_const(0).table_get(table).ref_is_null().if_else(
        None,
        |missing| {
            missing.i32_const(part as i32).call(fetch);
        },
        |_| {},
    );
    ready.finish(Vec::new(), &mut module.funcs)
}

/// Removes everything except `later`, and imports what these functions need. Puts `slots` into the table.
fn keep_only(module: &mut Module, part: usize, later: &BTreeSet<FunctionId>, slots: Vec<FunctionId>) {
    module.start = None;
    let exports: Vec<_> = module.exports.iter().map(|export| export.id()).collect();
    exports.into_iter().for_each(|id| module.exports.delete(id));
    let segments: Vec<_> = module.elements.iter().map(|element| element.id()).collect();
    segments.into_iter().for_each(|id| module.elements.delete(id));
    let data: Vec<_> = module.data.iter().map(|data| data.id()).collect();
    data.into_iter().for_each(|id| module.data.delete(id));

    let imports: Vec<_> = module.imports.iter().map(|import| import.id()).collect();
    imports.into_iter().for_each(|id| module.imports.delete(id));
    for function in module.funcs.iter_mut().filter(|function| !later.contains(&function.id())) {
        let (id, ty) = (function.id(), function.ty());
        let import = module.imports.add(FIRST, &name("f", id.index()), id);
        function.kind = FunctionKind::Import(walrus::ImportedFunction { import, ty });
    }
    for memory in module.memories.iter_mut() {
        memory.data_segments.clear();
        memory.import = Some(module.imports.add(FIRST, &name("m", memory.id().index()), memory.id()));
    }
    let globals: Vec<_> = module.globals.iter().map(|global| global.id()).collect();
    for id in globals {
        let import = module.imports.add(FIRST, &name("g", id.index()), id);
        module.globals.get_mut(id).kind = GlobalKind::Import(import);
    }
    for table in module.tables.iter_mut() {
        table.elem_segments.clear();
        table.import = Some(module.imports.add(FIRST, &name("t", table.id().index()), table.id()));
    }
    let count = slots.len() as u64;
    let (table, _) = module.add_import_table(FIRST, &name(TABLE, part), false, count, Some(count), RefType::FUNCREF);
    let offset = ConstExpr::Value(Value::I32(0));
    let filled = module.elements.add(ElementKind::Active { table, offset }, ElementItems::Functions(slots));
    module.tables.get_mut(table).elem_segments.insert(filled);
    walrus::passes::gc::run(module);
}

/// Moves `bytes` from the data of `first` to that of `part`. Zeros stay in their place, and compress to nothing.
fn move_data(bytes: &[u8], first: &mut Module, part: &mut Module) -> io::Result<()> {
    let found = first.data.iter().find_map(|data| {
        let DataKind::Active { offset: ConstExpr::Value(Value::I32(start)), .. } = data.kind else { return None };
        Some((data.id(), start, data.value.windows(bytes.len()).position(|window| window == bytes)?))
    });
    let (Some((id, start, at)), Some(memory)) = (found, part.memories.iter().next().map(|memory| memory.id())) else {
        return Err(io::Error::other("the program lacks the data that web/finish/src/split.rs moves"));
    };
    first.data.get_mut(id).value[at..at + bytes.len()].fill(0);
    let offset = ConstExpr::Value(Value::I32(start + at as i32));
    let moved = part.data.add(DataKind::Active { memory, offset }, bytes.to_vec());
    part.memories.get_mut(memory).data_segments.insert(moved);
    Ok(())
}

/// Exports from `first` what `part` imports. Both have the same items in the same order.
fn export_what_a_part_needs(first: &mut Module, part: &Module) {
    let functions: Vec<_> = first.funcs.iter().map(|function| function.id()).collect();
    let (memories, globals, tables): (Vec<_>, Vec<_>, Vec<_>) = (
        first.memories.iter().map(|memory| memory.id()).collect(),
        first.globals.iter().map(|global| global.id()).collect(),
        first.tables.iter().map(|table| table.id()).collect(),
    );
    let known: BTreeSet<String> = first.exports.iter().map(|export| export.name.clone()).collect();
    for import in part.imports.iter().filter(|import| !known.contains(&import.name)) {
        let item: ExportItem = match import.kind {
            ImportKind::Function(id) => functions[id.index()].into(),
            ImportKind::Memory(id) => memories[id.index()].into(),
            ImportKind::Global(id) => globals[id.index()].into(),
            ImportKind::Table(id) => tables[id.index()].into(),
            ImportKind::Tag(_) => unreachable!("the program has no exceptions"),
        };
        first.exports.add(&import.name, item);
    }
}

/// Removes the hashes after the names of crates: `raftarium_sim[57de4f968a7f17cb]::trial`.
fn without_hashes(name: &str) -> String {
    let mut parts = name.split('[');
    let first = parts.next().unwrap_or_default().to_owned();
    parts.fold(first, |name, part| name + part.split_once(']').map_or(part, |(_, after)| after))
}

fn name(kind: &str, index: usize) -> String {
    format!("{kind}{index:x}")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Finds a renamed path without a release build of the page.
    #[test]
    fn all_listed_paths_of_our_crates_are_in_the_sources() {
        let mut missing = [LOGS, LATER, AT_ONCE].concat();
        missing.retain(|path| path.starts_with("raftarium_") && !paths::is_in_sources(path));
        assert_eq!(missing, [""; 0]);
    }
}
