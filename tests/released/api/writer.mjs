// Turns the JSON of rustdoc into Rust functions that use each item as programs do.

import { publicItems } from "./names.mjs";

/** @typedef {import("./names.mjs").Names} Names */
/** @typedef {any} Json A part of rustdoc's output. */

/** Traits of the compiler, and those that say nothing about the use of a type. */
const IGNORED = new Set("StructuralPartialEq Freeze UnsafeUnpin Unpin UnwindSafe RefUnwindSafe".split(" "));

/** Writes the functions for one crate. */
export class Writer {
  #crate;
  #names;
  #here;
  /** The type that `Self` means. */
  #self = "Self";
  #grows;

  /**
   * @param {Json} crate
   * @param {Names} names
   * @param {(type: string) => boolean} grows Whether a type may get more fields or variants.
   */
  constructor(crate, names, grows) {
    this.#crate = crate;
    this.#names = names;
    this.#grows = grows;
    this.#here = crate.index[crate.root].name;
  }

  /** Returns one text per item. */
  items() {
    const seen = new Set();
    return publicItems(this.#crate).flatMap(([id, at]) => {
      const item = this.#crate.index[id];
      const name = at.join("::");
      // A second name of an item is only imported. So is an item of another crate.
      if (!item || seen.has(id)) return [`use ${this.#here}::${name} as _;`];
      seen.add(id);
      return this.#item(item, name);
    });
  }

  /** @param {Json} item @param {string} name @returns {string[]} */
  #item(item, name) {
    const { inner } = item;
    const kind = Object.keys(inner)[0] ?? "";
    const { generics } = inner[kind];
    if (kind === "function") return [this.#function(item, name, none(), false)];
    if (kind === "constant") return [this.#constant(inner.constant.type, name)];
    if (kind === "type_alias") return this.#alias(inner.type_alias, name);
    if (kind === "trait") return this.#trait(item, name);
    if (kind !== "struct" && kind !== "enum") return [];
    this.#self = name + this.#given(generics);
    const impls = inner[kind].impls.map((/** @type {number} */ id) => this.#crate.index[id]?.inner.impl).filter(Boolean);
    const hasDefault = impls.some((/** @type {Json} */ one) => one.trait?.path === "Default");
    const form = kind === "struct" ? this.#struct(item, hasDefault) : this.#enum(item);
    const own = impls.filter((/** @type {Json} */ one) => !one.trait).flatMap((/** @type {Json} */ one) => this.#methods(one));
    const texts = [...form, ...own, ...this.#traits(impls)];
    this.#self = "Self";
    return texts;
  }

  /** Converts an alias to its type, and also without the parameters that have defaults. @param {Json} alias @param {string} name */
  #alias({ generics, type }, name) {
    const convert = (/** @type {Json} */ used, /** @type {string} */ to) => `fn _${this.#generics([used])}(a: ${name}${this.#given(used)}) -> ${to} { a }`;
    const defaults = generics.params.filter((/** @type {Json} */ param) => param.kind.type?.default);
    const required = { params: generics.params.filter((/** @type {Json} */ param) => !defaults.includes(param)) };
    let filled = this.type(type);
    for (const param of defaults) filled = filled.replace(new RegExp(`\\b${param.name}\\b`, "g"), this.type(param.kind.type.default));
    return [convert(generics, this.type(type)), ...(defaults.length > 0 ? [convert(required, filled)] : [])];
  }

  /**
   * Takes a struct apart, and puts it together again. A program can build one that grows only with the defaults.
   *
   * @param {Json} item @param {boolean} hasDefault
   */
  #struct(item, hasDefault) {
    const { kind, generics } = item.inner.struct;
    const head = `fn _${this.#generics([generics])}(it: ${this.#self})`;
    const type = this.#self.replace(/<.*/, "");
    const hides = item.attrs.includes("non_exhaustive") || kind.plain?.has_stripped_fields || kind.tuple?.includes(null);
    const grows = hides || hasDefault || this.#grows(type);
    if (!grows || !kind.plain) return hides ? [] : [`${head} -> ${this.#self} { let ${this.#pattern(type, kind)} = it; ${this.#value(type, kind)} }`];
    if (kind.plain.fields.length === 0) return [];
    const start = `${head} -> ${this.#self} { let ${this.#pattern(type, kind, ", ..")} = it;`;
    if (hasDefault && !hides) return [`${start} ${this.#value(type, kind, ", ..Default::default()")} }`];
    return [`${start.replace(/ -> .*? \{ let/, " { let")} (${this.#fields(kind).map(({ value }) => `${value},`).join(" ")}); }`];
  }

  /** Rebuilds each variant. Programs may rely on the list of variants, unless it grows. @param {Json} item */
  #enum(item) {
    const { variants, generics } = item.inner.enum;
    const type = this.#self.replace(/<.*/, "");
    const arms = variants.map((/** @type {number} */ id) => {
      const { name, inner } = this.#crate.index[id];
      const { kind } = inner.variant;
      return `${this.#pattern(`${type}::${name}`, kind)} => ${this.#value(`${type}::${name}`, kind)},`;
    });
    if (item.attrs.includes("non_exhaustive") || this.#grows(type)) arms.push("other => other,");
    return [`fn _${this.#generics([generics])}(it: ${this.#self}) -> ${this.#self} { match it { ${arms.join(" ")} } }`];
  }

  /** Returns the public fields of a struct or a variant. @param {Json} kind @returns {{ name: string, value: string }[]} */
  #fields(kind) {
    const ids = (kind.plain ?? kind.struct)?.fields ?? kind.tuple ?? [];
    return ids.map((/** @type {number} */ id, /** @type {number} */ place) => {
      const { name, inner } = this.#crate.index[id];
      const variable = kind.tuple ? `f${place}` : name;
      return { name: variable, value: `typed::<${this.type(inner.struct_field)}>(${variable})` };
    });
  }

  /** @param {string} type @param {Json} kind */
  #pattern(type, kind, rest = "") {
    const list = this.#fields(kind).map(({ name }) => name).join(", ");
    if (kind.tuple) return `${type}(${list})`;
    return kind.plain || kind.struct ? `${type} { ${list}${rest} }` : type;
  }

  /** @param {string} type @param {Json} kind */
  #value(type, kind, rest = "") {
    if (kind.tuple) return `${type}(${this.#fields(kind).map(({ value }) => value).join(", ")})`;
    const list = this.#fields(kind).map(({ name, value }) => `${name}: ${value}`).join(", ");
    return kind.plain || kind.struct ? `${type} { ${list}${rest} }` : type;
  }

  /** @param {Json} type @param {string} name */
  #constant(type, name) {
    // The length of a list is not a promise.
    return type.array ? `const _: &[${this.type(type.array.type)}] = &${name};` : `const _: ${this.type(type)} = ${name};`;
  }

  /** @param {Json} one An `impl` without a trait. @returns {string[]} */
  #methods(one) {
    return one.items.flatMap((/** @type {number} */ id) => {
      const item = this.#crate.index[id];
      if (!item) return [];
      const owner = this.type(one.for);
      if (owner.includes("'_")) this.#self = owner;
      const name = `${owner.includes("<") ? `<${owner}>` : owner}::${item.name}`;
      if (item.inner.assoc_const) return [this.#constant(item.inner.assoc_const.type, name)];
      return [this.#function(item, name, one.generics, owner.includes("'_"))];
    });
  }

  /**
   * Returns a function with the same signature that calls `name`.
   *
   * @param {Json} item @param {string} name @param {Json} outer @param {boolean} borrows Whether the type has a lifetime.
   */
  #function(item, name, outer, borrows) {
    const { sig, generics, header } = item.inner.function;
    const inputs = sig.inputs.map((/** @type {[string, Json]} */ [, type]) => this.type(type));
    let output = sig.output ? this.type(sig.output) : "()";
    let lifetimes = "";
    // Only methods take the lifetime of the result from `self`.
    const elided = /&(?!')|'_/;
    const ambiguous = borrows || inputs.filter((/** @type {string} */ type) => elided.test(type)).length > 1;
    if (sig.inputs[0]?.[0] === "self" && inputs[0].startsWith("&") && ambiguous && output.search(elided) >= 0) {
      lifetimes = "'s";
      inputs[0] = inputs[0].replace(/^&/, "&'s ");
      output = output.replaceAll("'_", "'s").replace(/&(?!')/g, "&'s ");
    }
    const letters = inputs.map((/** @type {string} */ _, /** @type {number} */ place) => `a${place}`);
    const list = inputs.map((/** @type {string} */ type, /** @type {number} */ place) => `a${place}: ${type}`).join(", ");
    // The compiler cannot infer a type that the signature does not mention, or only as in `T::Item`.
    const types = generics.params.filter((/** @type {Json} */ param) => param.kind.type && !param.kind.type.is_synthetic);
    const isInferred = types.every((/** @type {Json} */ param) => new RegExp(`\\b${param.name}\\b(?!::)`).test(`${list} ${output}`));
    const callee = isInferred ? name : `${name}::${this.#given({ params: types })}`;
    const start = `${header.is_const ? "const " : ""}${header.is_async ? "async " : ""}fn`;
    const call = `${callee}(${letters.join(", ")})${header.is_async ? ".await" : ""}`;
    return `${start} _${this.#generics([outer, generics], lifetimes)}(${list}) -> ${output} ${this.#where([outer, generics])}{ ${call} }`;
  }

  /** Checks the implemented traits, with one function for all that have the same conditions. @param {Json[]} impls */
  #traits(impls) {
    /** @type {Map<string, string[]>} */
    const groups = new Map();
    for (const one of impls) {
      if (!one.trait || one.blanket_impl || one.is_negative || IGNORED.has(one.trait.path.split("::").at(-1))) continue;
      const types = one.items.map((/** @type {number} */ id) => this.#crate.index[id]).filter((/** @type {Json} */ item) => item?.inner.assoc_type);
      const fixed = types.filter((/** @type {Json} */ item) => item.name !== "IntoIter");
      const bindings = fixed.map((/** @type {Json} */ item) => `${item.name} = ${this.type(item.inner.assoc_type.type)}`);
      const trait = this.#path(one.trait, bindings).replace(/&(?!')/g, "&'static ");
      const params = one.generics.params.filter((/** @type {Json} */ param) => new RegExp(`(^|[^\\w])${param.name}\\b`).test(trait));
      const inner = params.length > 0 ? `${this.#list([{ params }], "")}, ` : "";
      const call = params.filter((/** @type {Json} */ param) => !param.kind.lifetime).map((/** @type {Json} */ param) => `${param.name}, `);
      const where = this.#where([one.generics], this.#outliving(one.generics));
      const key = [`fn _${this.#generics([one.generics])}() ${where}{ fn is<${inner}It: `, `>() {} is::<${call.join("")}${this.type(one.for)}>() }`].join("\0");
      groups.set(key, [...(groups.get(key) ?? []), trait]);
    }
    return [...groups].map(([key, traits]) => key.replace("\0", traits.sort().join(" + ")));
  }

  /** Calls the methods of a trait, reads its constants, and implements it. @param {Json} item @param {string} name */
  #trait(item, name) {
    const { items, bounds } = item.inner.trait;
    const members = items.map((/** @type {number} */ id) => this.#crate.index[id]);
    this.#self = "It";
    const own = { params: [{ name: "It", kind: { type: { bounds: [], text: name } } }], where_predicates: [] };
    const methods = members.filter((/** @type {Json} */ one) => one.inner.function);
    const calls = methods.map((/** @type {Json} */ one) => this.#function(one, `It::${one.name}`, own, false));
    const constants = members.filter((/** @type {Json} */ one) => one.inner.assoc_const).map((/** @type {Json} */ one) => {
      return `fn _<It: ${name}>() -> ${this.type(one.inner.assoc_const.type)} { It::${one.name} }`;
    });
    this.#self = "Own";
    const needed = methods.filter((/** @type {Json} */ one) => !one.inner.function.has_body).map((/** @type {Json} */ one) => {
      const { sig, generics } = one.inner.function;
      const inputs = sig.inputs.map((/** @type {[string, Json]} */ [input, type]) => (input === "self" ? `self: ${this.type(type)}` : `${input}: ${this.type(type)}`));
      return `fn ${one.name}${this.#generics([generics])}(${inputs.join(", ")}) -> ${sig.output ? this.type(sig.output) : "()"} { loop {} }`;
    });
    this.#self = "Self";
    // Each type of the implementation has only the required traits.
    const types = members.filter((/** @type {Json} */ one) => one.inner.assoc_type);
    const structs = types.map((/** @type {Json} */ one) => `${derive(one.inner.assoc_type.bounds)}struct Own${one.name}; `).join("");
    const body = [...types.map((/** @type {Json} */ one) => `type ${one.name} = Own${one.name};`), ...needed].join(" ").replaceAll("Own::", "Self::");
    return [...calls, ...constants, `const _: () = { ${structs}${derive(bounds)}struct Own; impl ${name} for Own { ${body} } };`];
  }

  /** @param {Json} generics Returns the parameters as arguments: `<'a, T>`. */
  #given(generics) {
    const list = generics.params.map((/** @type {Json} */ param) => param.name);
    return list.length > 0 ? `<${list.join(", ")}>` : "";
  }

  /** @param {Json[]} all @param {string} more */
  #generics(all, more = "") {
    const list = this.#list(all, more);
    return list ? `<${list}>` : "";
  }

  /** @param {Json[]} all @param {string} more */
  #list(all, more) {
    const params = all.flatMap(({ params }) => params).filter((param) => !param.kind.type?.is_synthetic);
    const text = params.map(({ name, kind }) => {
      if (kind.lifetime) return name;
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.type.text ?? this.#bounds(kind.type.bounds);
      // rustdoc omits the bounds of a type in aliases and in automatic traits. In the crate `raftarium`, `M` always has this one.
      if (!bounds && name === "M" && this.#here === "raftarium") return "M: StateMachine";
      return bounds ? `${name}: ${bounds}` : name;
    });
    const isLifetime = (/** @type {string} */ param) => param.startsWith("'");
    return [more, ...text.filter(isLifetime), ...text.filter((param) => !isLifetime(param))].filter(Boolean).join(", ");
  }

  /** A type with a lifetime has this condition without a word. @param {Json} generics */
  #outliving({ params }) {
    const lifetimes = params.filter((/** @type {Json} */ param) => param.kind.lifetime);
    const types = params.filter((/** @type {Json} */ param) => param.kind.type);
    return lifetimes.flatMap((/** @type {Json} */ one) => types.map((/** @type {Json} */ type) => `${type.name}: ${one.name}`));
  }

  /** @param {Json[]} all @param {string[]} more */
  #where(all, more = []) {
    const predicates = all.flatMap(({ where_predicates }) => where_predicates).map(({ bound_predicate: bound }) => {
      return bound ? `${this.type(bound.type)}: ${this.#bounds(bound.bounds)}` : "";
    });
    const list = [...predicates, ...more].filter(Boolean).join(", ");
    return list ? `where ${list} ` : "";
  }

  /** @param {Json[]} bounds @returns {string} */
  #bounds(bounds) {
    const texts = bounds.map(({ trait_bound: bound, outlives }) => {
      if (!bound) return outlives ?? "";
      const forAll = bound.generic_params.map((/** @type {Json} */ param) => param.name).join(", ");
      return `${bound.modifier === "maybe" ? "?" : ""}${forAll ? `for<${forAll}> ` : ""}${this.#path(bound.trait)}`;
    });
    return texts.filter(Boolean).join(" + ");
  }

  /** @param {Json} path @param {string[]} bindings @returns {string} */
  #path({ id, path, args }, bindings = []) {
    const place = this.#crate.paths[id]?.path ?? path.split("::");
    const name = this.#names.of(place, this.#here);
    if (args?.parenthesized) {
      const { inputs, output } = args.parenthesized;
      const list = inputs.map((/** @type {Json} */ type) => this.type(type)).join(", ");
      return `${name}(${list})${output ? ` -> ${this.type(output)}` : ""}`;
    }
    const given = args?.angle_bracketed ?? { args: [], constraints: [] };
    const texts = given.args.map((/** @type {Json} */ arg) => arg.lifetime ?? (arg.type ? this.type(arg.type) : arg.const.expr));
    const fixed = given.constraints.map((/** @type {Json} */ one) => {
      return `${one.name} = ${this.type(one.binding.equality.type)}`;
    });
    const all = [...texts, ...fixed, ...bindings];
    return all.length > 0 ? `${name}<${all.join(", ")}>` : name;
  }

  /** Returns a type as Rust code. @param {Json} type @returns {string} */
  type(type) {
    const [kind = "", it] = Object.entries(type)[0] ?? [];
    const list = (/** @type {Json[]} */ types) => types.map((one) => this.type(one)).join(", ");
    switch (kind) {
      case "primitive":
        return it === "never" ? "!" : it;
      case "generic":
        return it === "Self" ? this.#self : it;
      case "resolved_path":
        return this.#path(it);
      case "borrowed_ref":
        return `&${it.lifetime ? `${it.lifetime} ` : ""}${it.is_mutable ? "mut " : ""}${this.type(it.type)}`;
      case "tuple":
        return it.length === 1 ? `(${list(it)},)` : `(${list(it)})`;
      case "slice":
        return `[${this.type(it)}]`;
      case "array":
        return `[${this.type(it.type)}; ${it.len}]`;
      case "impl_trait":
        return `impl ${this.#bounds(it)}`;
      case "dyn_trait":
        return `dyn ${it.traits.map((/** @type {Json} */ one) => this.#path(one.trait)).join(" + ")}`;
      case "function_pointer":
        return `fn(${list(it.sig.inputs.map((/** @type {[string, Json]} */ [, one]) => one))})${it.sig.output ? ` -> ${this.type(it.sig.output)}` : ""}`;
      case "qualified_path":
        return it.self_type.generic ? `${this.type(it.self_type)}::${it.name}` : `<${this.type(it.self_type)} as ${this.#path(it.trait)}>::${it.name}`;
      default:
        throw new Error(`a type of the kind ${kind} is new to this script`);
    }
  }
}

/** Returns the attribute that gives a struct these traits. @param {Json[]} bounds */
function derive(bounds) {
  const traits = bounds.map((bound) => bound.trait_bound?.trait.path).filter((name) => name && name !== "Sized" && name !== "Send");
  const macros = traits.map((name) => name.replace(/^(Serialize|Deserialize)(Owned)?$/, "serde::$1"));
  return macros.length > 0 ? `#[derive(${macros.join(", ")})] ` : "";
}

/** Returns an empty list of parameters. */
const none = () => ({ params: [], where_predicates: [] });
