// Draws the history of a program: edits of its `initial`, and steps of its `upgrade`.
import { defineState } from '@quorate/server';

export type Path = string[];
export type Edit =
  | { kind: 'add'; id: number; path: Path; value: unknown }
  /** The field leaves `initial`, and the data keeps it. */
  | { kind: 'remove'; path: Path }
  | { kind: 'rename'; from: string; to: string }
  /** `upgrade` deletes the field. */
  | { kind: 'drop'; key: string }
  /** `upgrade` assigns a constant of the program. */
  | { kind: 'make'; key: string }
  /** `upgrade` copies a field into each job. */
  | { kind: 'convert'; key: string; value: unknown };

export interface Program {
  readonly edits: readonly Edit[];
  readonly initial: Record<string, unknown>;
  readonly version: number;
  readonly initialVersion: number;
  /** The `add` edits whose fields `initial` still has. */
  readonly added: ReadonlySet<number>;
}

export const seeded = () => ({ admin: { password: 'change me' }, guest: 0 });
export const isRecord = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);
export const parentIn = (state, path: Path) => path.slice(0, -1).reduce((owner, key) => owner?.[key], state);

export function randomOf(seed: number) {
  let state = seed * 7919 + 1;
  const below = (count: number) => (state = (state * 48_271) % 0x7fffffff) % count;
  return { below, pick: <T>(list: readonly T[]): T => list[below(list.length)] as T };
}
export type Random = ReturnType<typeof randomOf>;

export const stepsOf = ({ edits }: Program) => edits.filter(({ kind }) => kind !== 'add' && kind !== 'remove');

/** Applies a step to a state. The model and the program's `upgrade` share it, because the user's function is not under test. */
export function applyStep(state, edit: Edit, constant: object = seeded()): void {
  if (edit.kind === 'rename') {
    if (state[edit.from] !== undefined) state[edit.to] = state[edit.from];
    delete state[edit.from];
  } else if (edit.kind === 'drop') delete state[edit.key];
  else if (edit.kind === 'make') state[edit.key] = constant;
  else if (edit.kind === 'convert') for (const job of state.jobs) job[edit.key] = state[edit.key];
}

/** Yields the first program, and then the program after each further edit. */
export function* programs(random: Random): Generator<Program, never> {
  let initial = { jobs: [], users: seeded(), limit: 1 };
  let [version, initialVersion] = [1, 1];
  const edits: Edit[] = [];
  const paths = new Map<number, Path>();
  /** The fields that `upgrade` makes and `initial` lacks so far, those that it reads, and those that it has dropped. */
  const [made, read, dropped] = [[] as string[], new Set<string>(), [] as string[]];
  const forget = (path: Path) => {
    for (const [id, known] of paths) if (path.every((key, i) => known[i] === key)) paths.delete(id);
    delete parentIn(initial, path)[path.at(-1)!];
  };
  const step = (edit: Edit, raises: boolean) => {
    edits.push(edit);
    version += 1;
    if (!raises) return;
    initialVersion = version;
    for (const key of made.splice(0)) initial[key] = seeded();
  };
  for (let id = 0; ; id++) {
    yield { edits: [...edits], initial, version, initialVersion, added: new Set(paths.keys()) };
    initial = structuredClone(initial);
    const keys = Object.keys(initial).filter((key) => key !== 'jobs');
    const records = keys.filter((key) => isRecord(initial[key]));
    const scalars = keys.filter((key) => !records.includes(key));
    const free = scalars.filter((key) => !read.has(key));
    const [choice, key] = [random.below(12), `k${id}`];
    if (choice === 0 && free.length > 0) {
      const gone = random.pick(free);
      step({ kind: 'drop', key: gone }, true);
      forget([gone]);
      dropped.push(gone);
    } else if (choice === 1 && records.length > 0) {
      const parent = random.pick(records);
      const path = [parent, random.pick([...Object.keys(initial[parent]), 'none'])];
      edits.push({ kind: 'remove', path });
      forget(path);
    } else if (choice <= 3 && records.length > 0) {
      const from = random.pick(records);
      step({ kind: 'rename', from, to: key }, true);
      applyStep(initial, edits.at(-1)!);
      for (const path of paths.values()) if (path[0] === from) path[0] = key;
    } else if (choice === 4) {
      made.push(key);
      step({ kind: 'make', key }, random.below(2) === 0);
    } else if (choice <= 6 && scalars.some((one) => one.startsWith('k'))) {
      const source = random.pick(scalars.filter((one) => one.startsWith('k')));
      read.add(source);
      step({ kind: 'convert', key: source, value: initial[source] }, random.below(2) === 0);
    } else {
      const again = dropped.pop();
      const path =
        again === undefined && records.length > 0 && random.below(2) === 0 ? [random.pick(records), key] : [again ?? key];
      const value = again === undefined && path.length === 1 && random.below(3) === 0 ? seeded() : id + 10;
      edits.push({ kind: 'add', id, path, value });
      paths.set(id, [...path]);
      parentIn(initial, path)[path.at(-1)!] = structuredClone(value);
    }
  }
}

const mutations = {
  set: (state, { path, value }: { path: Path; value: unknown }) => void (parentIn(state, path)[path.at(-1)!] = value),
  unset: (state, { path }: { path: Path }) => delete parentIn(state, path)[path.at(-1)!],
  job: (state) => state.jobs.push({}),
};

export function mutate(state: object, { type, ...fields }): void {
  mutations[type as keyof typeof mutations](state, structuredClone(fields));
}

/** Returns a new copy of the program, as a process has it. `withRemedy` follows the advice of a refused version. */
export function definitionOf(program: Program, withRemedy = false) {
  const [{ initial, version, initialVersion }, steps] = [program, stepsOf(program)];
  const constants = steps.map(seeded);
  function upgrade(state, to: number): void {
    const edit = steps[to - 2]!;
    if (withRemedy && edit.kind === 'convert') state[edit.key] ??= edit.value;
    applyStep(state, edit, constants[to - 2]);
  }
  return defineState({
    name: 'app',
    initial: structuredClone(initial),
    version,
    initialVersion,
    minVersion: 1,
    upgrade,
    mutations,
  });
}
