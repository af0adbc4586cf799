// Compares the types of the installed package with those of a release. A program that compiled with the release must still
// compile, so functions may accept more, and results may have more fields.

import path from "node:path";

import ts from "typescript";

const OBJECTS = ts.TypeFlags.Object | ts.TypeFlags.Intersection;
/** The compiler compares bytes with other objects, because their generic methods never end. @param {ts.Type} type */
const isBytes = (type) => type.symbol?.name === "Uint8Array";

const { config } = ts.readConfigFile(path.join(import.meta.dirname, "tsconfig.json"), ts.sys.readFile);
const { options } = ts.parseJsonConfigFileContent(config, ts.sys, import.meta.dirname);

/**
 * @typedef {object} Entry An entry of the package.
 * @property {string} name The name that programs import, such as `raftarium/node`.
 * @property {"import" | "require"} way
 * @property {string} file Its types in the release.
 */

/**
 * Returns each exported type, function or field that programs can no longer use in the same way, and the functions, classes
 * and methods that the release declares.
 *
 * @param {Entry[]} entries
 */
export function compareTypes(entries) {
  const pairs = entries.map((entry) => ({ entry, files: [entry.file, currentTypes(entry)] }));
  const program = ts.createProgram(pairs.flatMap(({ files }) => files), options);
  const checker = program.getTypeChecker();
  const comparison = new Comparison(checker);

  const values = [];
  for (const { entry, files } of pairs) {
    const [old, current] = files.map((file) => {
      const source = program.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      if (!module) throw new Error(`${file} is not a module`);
      return module;
    });
    comparison.modules(/** @type {ts.Symbol} */ (old), /** @type {ts.Symbol} */ (current), entry.name);
    values.push(...valuesOf(checker, /** @type {ts.Symbol} */ (old)).map((names) => ({ entry, names })));
  }
  return { differences: comparison.found, values };
}

/** Returns the file with the types of an entry in the installed package. @param {Entry} entry */
function currentTypes({ name, way }) {
  const here = path.join(import.meta.dirname, "consumer.ts");
  const mode = way === "import" ? ts.ModuleKind.ESNext : ts.ModuleKind.CommonJS;
  const { resolvedModule } = ts.resolveModuleName(name, here, options, ts.sys, undefined, undefined, mode);
  if (!resolvedModule) throw new Error(`the package has no module ${name}`);
  return resolvedModule.resolvedFileName;
}

/**
 * Returns the path to each function, class and method of a module, such as `["Simulation", "prototype", "advance"]`.
 *
 * @param {ts.TypeChecker} checker
 * @param {ts.Symbol} module
 */
function valuesOf(checker, module) {
  /** Optional methods are for programs to define, and the inherited methods of the DOM aren't ours. @param {ts.Symbol} member */
  const isOurMethod = ({ flags, name, valueDeclaration }) =>
    flags & ts.SymbolFlags.Method && !(flags & ts.SymbolFlags.Optional) && /^[a-z]\w*$/.test(name) && !valueDeclaration?.getSourceFile().fileName.includes("/typescript/lib/");
  /** @param {ts.Type} type */
  const methods = (type) => checker.getPropertiesOfType(type).filter(isOurMethod).map(({ name }) => name);

  return checker.getPropertiesOfType(checker.getTypeOfSymbol(module)).flatMap((value) => {
    const type = checker.getTypeOfSymbol(value);
    const prototype = checker.getPropertyOfType(type, "prototype");
    const ofInstances = prototype ? methods(checker.getTypeOfSymbol(prototype)) : [];
    return [[value.name], ...methods(type).map((name) => [value.name, name]), ...ofInstances.map((name) => [value.name, "prototype", name])];
  });
}

/** Whether the package returns a value to a program, or gets it from one. @typedef {"result" | "argument"} Way */

class Comparison {
  /** @type {string[]} */
  found = [];
  /** The pairs of types that were compared, because types can contain themselves. @type {Set<string>} */
  #seen = new Set();
  /** @type {Map<ts.Type, number>} */
  #numbers = new Map();

  /** @param {ts.TypeChecker} checker */
  constructor(checker) {
    this.checker = checker;
  }

  /** @param {ts.Symbol} then @param {ts.Symbol} now @param {string} at */
  modules(then, now, at) {
    const current = new Map(this.checker.getExportsOfModule(now).map((symbol) => [symbol.name, symbol]));
    for (const symbol of this.checker.getExportsOfModule(then)) {
      const place = `${at}.${symbol.name}`;
      const other = current.get(symbol.name);
      if (!other) {
        this.found.push(`${place} is missing`);
        continue;
      }
      const [old, fresh] = [this.#original(symbol), this.#original(other)];
      if (old.flags & ts.SymbolFlags.Value) {
        this.#fits(this.checker.getTypeOfSymbol(old), this.checker.getTypeOfSymbol(fresh), place, "result");
      }
      if (old.flags & ts.SymbolFlags.Type) this.#types(old, fresh, place);
      if (old.flags & ts.SymbolFlags.Module) this.modules(old, fresh, place);
    }
  }

  /** @param {ts.Symbol} symbol */
  #original(symbol) {
    return symbol.flags & ts.SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol;
  }

  /** A type must fit as a result or as an argument. The functions that use it decide which. @param {ts.Symbol} then @param {ts.Symbol} now @param {string} at */
  #types(then, now, at) {
    const [old, fresh] = [this.checker.getDeclaredTypeOfSymbol(then), this.checker.getDeclaredTypeOfSymbol(now)];
    const before = this.found;
    this.found = [];
    this.#fits(old, fresh, at, "result");
    const errors = this.found;
    this.found = [];
    if (errors.length > 0) this.#fits(fresh, old, at, "argument");
    this.found = this.found.length > 0 ? [...before, ...errors] : before;
  }

  /** Checks that a value of the type `given` can be used as `wanted`. @param {ts.Type} wanted @param {ts.Type} given @param {string} at @param {Way} way */
  #fits(wanted, given, at, way) {
    const [one, other] = [wanted, given].map((type) => {
      if (!this.#numbers.has(type)) this.#numbers.set(type, this.#numbers.size);
      return this.#numbers.get(type);
    });
    const pair = `${one} ${other} ${way}`;
    if (one === other || this.#seen.has(pair) || (wanted.flags | given.flags) & ts.TypeFlags.Any) return;
    this.#seen.add(pair);
    // The type parameters of two declarations are always different types.
    if (wanted.flags & given.flags & ts.TypeFlags.Instantiable) return;
    if (wanted.isUnion() || given.isUnion()) {
      this.#unions(wanted.isUnion() ? wanted.types : [wanted], given.isUnion() ? given.types : [given], at, way);
      return;
    }
    const [left, right] = /** @type {ts.TypeReference[]} */ ([wanted, given]);
    if (left?.target && left.target === right?.target) {
      const types = this.checker.getTypeArguments(right);
      this.checker.getTypeArguments(left).forEach((type, place) => this.#fits(type, types[place] ?? type, `${at}[]`, way));
    } else if (wanted.flags & OBJECTS && given.flags & OBJECTS && isBytes(wanted) === isBytes(given)) {
      this.#objects(wanted, given, at, way);
    } else if (!this.checker.isTypeAssignableTo(given, wanted)) {
      this.found.push(`${at} is ${this.checker.typeToString(given)}, and not ${this.checker.typeToString(wanted)}`);
    }
  }

  /** @param {ts.Type} wanted @param {ts.Type} given @param {string} at @param {Way} way */
  #objects(wanted, given, at, way) {
    const fields = (/** @type {ts.Type} */ type) => new Map(this.checker.getPropertiesOfType(type).map((one) => [one.escapedName, one]));
    const [needed, known] = [fields(wanted), fields(given)];
    for (const [name, property] of needed) {
      const other = known.get(name);
      const place = `${at}.${property.name}`;
      if (other) this.#fits(this.checker.getTypeOfSymbol(property), this.checker.getTypeOfSymbol(other), place, way);
      else if (way === "result" || !(property.flags & ts.SymbolFlags.Optional)) this.found.push(`${place} is ${way === "result" ? "missing" : "required"}`);
    }
    // The compiler refuses literals with unknown fields.
    const unknown = [...known.values()].filter(({ escapedName }) => way === "argument" && !needed.has(escapedName));
    this.found.push(...unknown.map(({ name }) => `${at}.${name} is missing`));
    for (const kind of [ts.SignatureKind.Call, ts.SignatureKind.Construct]) {
      const calls = this.checker.getSignaturesOfType(given, kind);
      const wantedCalls = this.checker.getSignaturesOfType(wanted, kind);
      // An added overload has no counterpart, so the compiler decides.
      if (wantedCalls.length > calls.length && this.checker.isTypeAssignableTo(given, wanted)) continue;
      wantedCalls.forEach((call, place) => this.#calls(call, calls[place], at, way));
    }
  }

  /** @param {ts.Signature} wanted @param {ts.Signature | undefined} given @param {string} at @param {Way} way */
  #calls(wanted, given, at, way) {
    if (!given) {
      this.found.push(`${at} has no call ${this.checker.signatureToString(wanted)}`);
      return;
    }
    given.parameters.forEach((parameter, place) => {
      const passed = wanted.parameters[place];
      const type = passed ? this.checker.getTypeOfSymbol(passed) : this.checker.getUndefinedType();
      this.#fits(this.checker.getTypeOfSymbol(parameter), type, `${at}(${parameter.name})`, way === "result" ? "argument" : "result");
    });
    this.#fits(wanted.getReturnType(), given.getReturnType(), `${at}()`, way);
  }

  /**
   * Programs ignore new variants in results. The old ones must still exist, because the compiler refuses comparisons with
   * others.
   *
   * @param {ts.Type[]} wanted @param {ts.Type[]} given @param {string} at @param {Way} way
   */
  #unions(wanted, given, at, way) {
    const names = wanted.map((type) => this.#variant(type));
    for (const type of given) {
      const name = this.#variant(type);
      const other = name === undefined ? undefined : wanted[names.indexOf(name)];
      if (other) this.#fits(other, type, `${at}(${name})`, way);
      else if (name !== undefined && way === "result" && names.some((one) => one !== undefined)) continue;
      else if (!wanted.some((one) => this.#isSimilar(type, one, way))) this.found.push(`${at} can be ${this.checker.typeToString(type)}`);
    }
    if (way === "argument") return;
    const kept = given.map((type) => this.#variant(type));
    this.found.push(...names.filter((name) => name !== undefined && !kept.includes(name)).map((name) => `${at} is never ${name}`));
  }

  /** Compares the parts of a union that have no name. @param {ts.Type} given @param {ts.Type} wanted @param {Way} way */
  #isSimilar(given, wanted, way) {
    const [found, seen] = [this.found, this.#seen];
    [this.found, this.#seen] = [[], new Set(seen)];
    this.#fits(wanted, given, "", way);
    const fits = this.found.length === 0;
    [this.found, this.#seen] = [found, seen];
    return fits;
  }

  /** Returns the name of a variant: a string, or the field `type` of an object. @param {ts.Type} type */
  #variant(type) {
    if (type.flags & ts.TypeFlags.TypeParameter) return "any type";
    const field = type.isStringLiteral() ? undefined : this.checker.getPropertyOfType(type, "type");
    const tag = field ? this.checker.getTypeOfSymbol(field) : type;
    return tag.isStringLiteral() ? tag.value : undefined;
  }
}
