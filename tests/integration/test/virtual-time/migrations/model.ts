// Says what a state must be, by the rules of the manual: data that meets a program gets each edit that it has missed, in order.
import { applyStep, isRecord, mutate, parentIn, type Path, type Program, type Random, stepsOf } from './programs.ts';

export class Model {
  state;
  /** The fields of which the members must warn, because nobody can tell whether they should exist. */
  doubtful: Path[] = [];
  /** True if the last program may be refused, because its `upgrade` reads a field of a deploy that this data has missed. */
  mayBeRefused = false;
  #edits: number;
  /** The top-level fields that the data has had, and that no version has removed for good. */
  #had: Set<string>;

  /** A new cluster runs the steps after `initialVersion` on `initial`. */
  constructor(program: Program) {
    this.state = structuredClone(program.initial);
    for (const step of stepsOf(program).slice(program.initialVersion - 1)) applyStep(this.state, step);
    this.#edits = program.edits.length;
    this.#had = new Set(Object.keys(this.state));
  }

  copy(program: Program): Model {
    const copy = new Model(program);
    [copy.state, copy.#edits, copy.#had] = [structuredClone(this.state), this.#edits, new Set(this.#had)];
    return copy;
  }

  meet(program: Program): void {
    const fresh = new Set<unknown>();
    [this.doubtful, this.mayBeRefused] = [[], false];
    for (const edit of program.edits.slice(this.#edits)) {
      if (edit.kind === 'add') {
        const [parent, key] = [parentIn(this.state, edit.path), edit.path.at(-1)!];
        if (!program.added.has(edit.id) || !isRecord(parent) || this.#had.has(key)) continue;
        parent[key] = structuredClone(edit.value);
        fresh.add(key).add(parent[key]);
        this.#had.add(key);
      } else if (edit.kind === 'drop') {
        if (!(edit.key in program.initial)) this.#had.delete(edit.key);
        else if (edit.key in this.state) this.doubtful.push([edit.key]);
      } else if (edit.kind === 'remove') {
        // A record that this data gets only now has the fields of today's `initial`.
        const parent = parentIn(this.state, edit.path);
        if (isRecord(parent) && fresh.has(parent)) delete parent[edit.path.at(-1)!];
      } else if (edit.kind === 'convert') {
        // The steps after `initialVersion` find the new fields.
        const isEarly = stepsOf(program).indexOf(edit) + 2 <= program.initialVersion;
        this.mayBeRefused ||= (isEarly && fresh.has(edit.key)) || !(edit.key in this.state);
        this.state[edit.key] ??= edit.value;
        this.doubtful = this.doubtful.filter(([key]) => key !== edit.key);
      }
      applyStep(this.state, edit);
    }
    this.#edits = program.edits.length;
  }

  /** Draws a mutation, and applies it. It deletes the fields of records, and no field that a later step may read. */
  use(random: Random): object {
    const paths = Object.keys(this.state).flatMap((key) =>
      isRecord(this.state[key]) ? Object.keys(this.state[key]).map((inner) => [key, inner]) : [],
    );
    const choice = paths.length === 0 ? 0 : random.below(4);
    const path = choice === 0 ? [] : random.pick(paths);
    return this.run(
      choice === 0 ? { type: 'job' } : choice === 1 ? { type: 'set', path, value: random.below(1000) } : { type: 'unset', path },
    );
  }

  /** Draws a mutation with which an older program replaces a record by the fields that it knows. */
  reset(random: Random, older: Program, newer: Program): object {
    const records = Object.keys(older.initial).filter((key) => isRecord(older.initial[key]));
    if (records.length === 0) return this.run({ type: 'job' });
    const key = random.pick(records);
    const lost = Object.keys(this.state[key]).filter((inner) => !(inner in older.initial[key]) && inner in newer.initial[key]);
    this.doubtful = lost.map((inner) => [key, inner]);
    return this.run({ type: 'set', path: [key], value: older.initial[key] });
  }

  run(command: object): object {
    mutate(this.state, command);
    return command;
  }
}
