// Moves a simulation through time: without an end, or from beat to beat of a lesson.

// The real time between two beats, in milliseconds.
const SHORTEST = 2_000;
const LONGEST = 8_000;

export class Player {
  // Whether the user has changed the run of a lesson. It then continues without beats.
  changed = false;
  #lessonBranch;
  // The time of the first beat. A whiteboard sets up its logs before it.
  #begin;
  #end;

  // `beats` belongs to a lesson or a whiteboard. `shown` has the names and the options for the logs of a whiteboard.
  constructor({ sim, beats, shown }) {
    this.sim = sim;
    this.beats = beats;
    this.shown = shown;
    this.beat = 0;
    this.#begin = beats?.[0].at ?? 0;
    this.#end = sim.now;
    this.#lessonBranch = sim.branches.find((branch) => branch.active).id;
    if (beats) sim.seek(this.#begin);
  }

  // Whether a lesson has reached its end.
  get finished() {
    return this.#follows && this.sim.now >= this.#end;
  }

  get #follows() {
    return Boolean(this.beats) && !this.changed;
  }

  // Lets real time pass. Returns `false` if this reaches a beat or the end of the lesson.
  pass(duration, speed) {
    const { sim, beats } = this;
    if (!this.#follows) {
      sim.advance(duration * speed);
      return true;
    }
    const next = beats[this.beat + 1]?.at ?? this.#end;
    const span = next - beats[this.beat].at;
    const wait = Math.min(Math.max(span / speed, SHORTEST), LONGEST);
    this.seek(Math.min(sim.now + (duration * span) / wait, next));
    return sim.now < next;
  }

  seek(time) {
    this.sim.seek(time);
    this.#findBeat();
  }

  stepBack() {
    this.sim.stepBack();
    this.#findBeat();
  }

  // Jumps to the beat that the attribute names.
  choose(text) {
    const beat = Number(text);
    if (!this.beats[beat]) throw new Error(`beat is "${text}", but must be 0 to ${this.beats.length - 1}.`);
    this.goTo(beat);
  }

  // Jumps to a beat, or to the end. This also discards the changes of the user.
  goTo(beat) {
    this.changed = false;
    this.sim.switchBranch(this.#lessonBranch);
    this.seek(this.beats[beat]?.at ?? this.#end);
  }

  dispatch(command) {
    this.sim.dispatch(command);
    this.changed = true;
  }

  // Writes `x`. If all clients are busy, the write waits in the simulation's queue.
  write(value) {
    this.sim.write("x", value);
    this.changed = true;
  }

  #findBeat() {
    if (this.sim.now < this.#begin) this.sim.seek(this.#begin);
    if (this.#follows) this.beat = this.beats.findLastIndex((beat) => beat.at <= this.sim.now);
  }
}
