import { type Note, readNote } from './deploys/snapshot-note.ts';
import type { StateRules } from './deploys/state-rules.ts';
import type { Definition } from './shape/program-initial.ts';
import { StateShape } from './shape/state-shape.ts';

interface Parts {
  readonly rules: () => StateRules;
  readonly onChange: () => void;
}

/** Holds the object of a plain state and its version, and replaces or migrates that object. */
export class CurrentState<State extends object> {
  state: State;
  version = 1;
  readonly shape: StateShape;
  readonly #definition: Definition;
  readonly #parts: Parts;

  constructor(definition: Definition, parts: Parts) {
    this.#definition = definition;
    this.#parts = parts;
    this.shape = new StateShape(definition, this);
    this.state = this.shape.blankState() as State;
  }

  adoptName(stored: string): boolean {
    const isAdopted = this.shape.adoptName(stored);
    if (isAdopted) this.state = this.shape.blankState() as State;
    return isAdopted;
  }

  /** Must be called with each change of the state. */
  changed(): void {
    this.shape.changed();
    this.#parts.onChange();
  }

  /** Replaces the state, as a snapshot with this note does. */
  install(state: object, note: Note, version: number = this.version): void {
    this.changed();
    [this.state, this.version] = [state as State, version];
    this.#parts.rules().restored(state, note);
  }

  /** Takes a snapshot without patches. `text` is given if it was one text. */
  restore(state: object, note: Note, version: number, text = ''): void {
    this.shape.restored({ ...note, isBlank: note.isBlank ?? this.shape.isBlankText(text) }, false);
    if (note.isBlank !== true) return this.install(state, note, version);
    this.install(this.shape.blankState(), readNote(''), 1);
    this.migrate(version);
    this.version = version;
  }

  /** Runs the steps of `upgrade` that lead to a version. */
  migrate(to: number, from: number = this.shape.version): void {
    const definition = this.#definition;
    try {
      // A version may be a date, so nothing counts up to it without an `upgrade`.
      if (definition.upgrade !== undefined)
        for (let version = from + 1; version <= to; version++) definition.upgrade(this.state, version);
    } catch (error) {
      // The trial has passed with another `initial`, and the next patch in the log may well replace this state.
      if (!this.shape.isBlank || !this.shape.isEdited) throw error;
      this.state = this.shape.blankState() as State;
    }
    this.#parts.rules().afterUpgrade(this.state);
  }

  /** Called before an entry that builds on the initial state of the data. */
  leaveBlank(): void {
    const first = this.shape.leaveBlank();
    if (first === undefined) return;
    this.state = first as State;
    this.migrate(this.version, 1);
  }
}
