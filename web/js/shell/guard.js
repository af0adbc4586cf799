// Wraps the class that Rust exports. Each object hides the one from Rust, so that no mistake can damage it. All calls are
// refused before the wasm is loaded and after a panic, and errors from Rust become RaftariumErrors.

import { RaftariumError } from "./error.js";
import { plain } from "./plain.js";
import { acceptProxies, markOriginal, wrapMembers } from "./proxy.js";
import { INSPECT, summarize, summaryOf } from "./summary.js";

export class Guard {
  #open = false;
  #panic;

  // Allows calls after the wasm is loaded. If Rust panics later, the callback receives the report.
  open(generated) {
    generated.onPanic((report) => {
      this.#panic ??= new RaftariumError(report);
    });
    this.#open = true;
  }

  // Returns a class with the members of `Inner` and some more. `more` gets the methods so far, and can replace them.
  around(Inner, more) {
    const guard = this;
    const inners = new WeakMap();

    class Simulation {
      constructor(...values) {
        adopt(this, guard.#call(() => undefined, values, (_, data) => new Inner(...data)));
      }

      [INSPECT]() {
        if (!inners.has(this)) return "Simulation {}";
        summarize(this);
        return `Simulation { ${summaryOf(this)} }`;
      }
    }

    function adopt(outer, inner) {
      inners.set(outer, inner);
      markOriginal(outer);
      summarize(outer);
      return outer;
    }

    const find = (outer, name) => () => {
      const inner = inners.get(outer);
      if (!inner) {
        throw new RaftariumError({
          code: "no-simulation",
          message: `\`${name}\` was called without its simulation; write \`() => sim.${name}()\` instead of \`sim.${name}\``,
          allowed: "a method of a simulation",
        });
      }
      if (inner.__wbg_ptr === 0) {
        throw new RaftariumError({
          code: "freed",
          message: "this simulation was freed; create a new one",
          allowed: "a simulation that was not freed",
        });
      }
      return inner;
    };

    wrapMembers(Inner.prototype, Simulation.prototype, (name, member) => {
      const frees = name === "free" || name === Symbol.dispose;
      return function (...values) {
        if (frees && inners.get(this)?.__wbg_ptr === 0) return undefined;
        const result = guard.#call(find(this, String(name)), values, (inner, data) => member.apply(inner, data));
        if (frees) summarize(this);
        return result;
      };
    });
    wrapMembers(Inner, Simulation, (_, member) => (...values) => {
      const result = guard.#call(() => Inner, values, (_, data) => member.apply(Inner, data));
      return result instanceof Inner ? adopt(Object.create(Simulation.prototype), result) : result;
    });
    const own = Object.create(null, Object.getOwnPropertyDescriptors(Simulation.prototype));
    for (const [name, method] of Object.entries(more(own))) {
      Simulation.prototype[name] = function (...values) {
        guard.#check();
        find(this, name)();
        return method.apply(this, values);
      };
    }
    acceptProxies(Simulation);
    return Simulation;
  }

  // Calls a function of Rust that belongs to no simulation.
  call(inner, ...values) {
    return this.#call(() => undefined, values, (_, data) => inner(...data));
  }

  #call(find, values, act) {
    this.#check();
    find();
    const data = values.map((value) => plain(value));
    // A getter in the arguments may have caused a panic, or freed the simulation.
    this.#check();
    const inner = find();
    try {
      return act(inner, data);
    } catch (thrown) {
      if (isRefusal(thrown)) throw new RaftariumError(thrown);
      this.#panic ??= new RaftariumError(
        { code: "panic", message: `Raftarium crashed: ${thrown?.message ?? thrown}` },
        { cause: thrown },
      );
      throw this.#panic;
    }
  }

  #check() {
    if (!this.#open) {
      throw new RaftariumError({
        code: "not-initialized",
        message: "Raftarium is not loaded yet; call `await init()` first",
        allowed: "await init()",
      });
    }
    if (this.#panic) {
      throw new RaftariumError(
        {
          code: "poisoned",
          message: `Raftarium cannot continue after a panic; reload the page or the worker. ${this.#panic.message}`,
          given: this.#panic.given,
        },
        { cause: this.#panic },
      );
    }
  }
}

// Rust throws its errors as plain data.
function isRefusal(thrown) {
  return typeof thrown === "object" && thrown !== null && !(thrown instanceof Error) && typeof thrown.code === "string";
}
