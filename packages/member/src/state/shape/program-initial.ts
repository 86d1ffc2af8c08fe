import { machineNameOf } from '../initial-state.ts';
import { plainSize } from '../memory/plain-size.ts';
import { isContainer } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import type { StateDefinition } from '../state-definition.ts';
import { type Default, type Fields, fieldsOf, pathsIn, unknownFields, valueAt, withDefaults } from './fields.ts';

export type Definition = Pick<
  StateDefinition<object, never, unknown>,
  'name' | 'initial' | 'initialVersion' | 'minVersion' | 'runsOnLeader' | 'version' | 'upgrade'
>;

/** Known fields that all states with the same history of deploys share. */
export interface SharedFields {
  readonly fields: Fields;
  readonly bytes: number;
}

/** Groups that were idle during some deploys have the known fields of different programs. */
const maxShared = 8;
const maxWarnings = 20;
const byDefinition = new WeakMap<object, ProgramInitial>();

/** What follows from a program's `initial` alone. The groups of a node share it, so that a large `initial` costs only once. */
export class ProgramInitial {
  readonly json: string;
  readonly machineName: string;
  readonly #definition: Definition;
  readonly #shared = new Map<string, SharedFields>();
  readonly #unknown = new WeakMap<Fields, readonly Default[]>();
  readonly #fieldsAt = new Map<number, Fields>();
  readonly #warnings = new Set<string>();
  #own: SharedFields | undefined;

  private constructor(definition: Definition) {
    this.#definition = definition;
    this.json = JSON.stringify(definition.initial);
    this.machineName = machineNameOf(definition.name, this.json);
  }

  static of(definition: Definition): ProgramInitial {
    if (!byDefinition.has(definition)) byDefinition.set(definition, new ProgramInitial(definition));
    return byDefinition.get(definition) as ProgramInitial;
  }

  get fields(): Fields {
    return (this.#own ??= this.share(fieldsOf(this.copy()))).fields;
  }

  /** Returns the fields of `initial` whose paths are among these texts. */
  fieldsNamed(texts: readonly string[] | undefined): readonly Default[] {
    if (texts === undefined) return [];
    const [names, initial] = [new Set(texts), this.#definition.initial];
    return pathsIn(this.fields).flatMap((path): Default[] =>
      names.has(pathText(path)) ? [['s', path, valueAt(initial, path)]] : [],
    );
  }

  copy(): object {
    return JSON.parse(this.json) as object;
  }

  /** Returns the one instance of these fields. */
  share(fields: Fields): SharedFields {
    if (fields === this.#own?.fields) return this.#own;
    const key = JSON.stringify(fields);
    const shared = this.#shared.get(key) ?? { fields, bytes: plainSize(fields) + key.length };
    if (this.#shared.set(key, shared).size > maxShared) this.#shared.delete(this.#shared.keys().next().value as string);
    return shared;
  }

  /** Returns the outermost fields of `initial` that `known` lacks. The result is cached, so callers must not modify it. */
  unknownIn(known: Fields): readonly Default[] {
    if (known === this.fields) return [];
    if (!this.#unknown.has(known)) this.#unknown.set(known, [...unknownFields(this.copy(), known)]);
    return this.#unknown.get(known) as readonly Default[];
  }

  /** Returns the state with which a new cluster would reach a version. If `upgrade` fails on `initial`, that is `initial` itself. */
  #stateAt(version: number): object {
    const [state, definition] = [this.copy(), this.#definition];
    try {
      for (let step = (definition.initialVersion ?? 1) + 1; step <= version; step++) definition.upgrade?.(state, step);
      return JSON.parse(JSON.stringify(state)) as object;
    } catch {
      return this.copy();
    }
  }

  /** Returns those of the fields that the steps after a version remove from `initial`. Objects and lists are tried empty, because they may be large. */
  removedByUpgrade(fields: readonly Default[], from: number): readonly Path[] {
    const definition = this.#definition;
    const emptied = (value: unknown): unknown => (Array.isArray(value) ? [] : isContainer(value) ? {} : value);
    const initial = this.copy();
    const tried = fields.filter(([, path]) => isContainer(valueAt(initial, path.slice(0, -1))));
    if (tried.length === 0) return [];
    const state = withDefaults(
      initial,
      tried.map(([kind, path, value]) => [kind, path, emptied(value)]),
    );
    try {
      for (let step = from + 1; step <= (definition.version ?? 1); step++) definition.upgrade?.(state, step);
    } catch {
      return [];
    }
    return tried.map(([, path]) => path).filter((path) => valueAt(state, path) === undefined);
  }

  /** Returns the fields that the program has at a version: those of `initial`, and those that `upgrade` adds to it. */
  fieldsAt(version: number): Fields {
    const { upgrade, initialVersion = 1 } = this.#definition;
    if (upgrade === undefined || version <= initialVersion) return this.fields;
    if (!this.#fieldsAt.has(version)) this.#fieldsAt.set(version, fieldsOf(this.#stateAt(version), this.fields));
    return this.#fieldsAt.get(version) as Fields;
  }

  /** True only the first time, so that a node warns once for all its groups. */
  isNewWarning(text: string): boolean {
    return this.#warnings.size < maxWarnings && this.#warnings.size < this.#warnings.add(text).size;
  }
}
