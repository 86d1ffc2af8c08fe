import { encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import type { ApplicationContext } from '@quorate/replica/internal';
import type { StateDefinition } from '../state-definition.ts';
import { UndefinedProperties } from '../undefined-properties.ts';
import { restoreTraits, traitsOf } from './object-traits.ts';
import { type Note, type ShapeNote, writeNote } from './snapshot-note.ts';

/** Under rules 1, up to Preview 4, an `undefined` property stays. Under rules 2 it is deleted. */
export const currentRules = 2;
/** Precedes the command from which rules 2 count. It is whitespace, so every release reads the command as before. */
const mark = encodeText('\r\t\r  ');

type Definition = Pick<StateDefinition<object, never, unknown>, 'name' | 'undefinedInOldEntries'>;

/**
 * What Quorate itself does to a plain state. The leader marks a command, and the current rules count from that entry. A change of the
 * rules needs a new mark, which waits until all members know it, and must leave the earlier entries as they were.
 *
 * Previews 1 to 5 marked nothing. Their entries get the rules of Preview 5, unless the definition says otherwise.
 */
export class StateRules {
  readonly #definition: Definition;
  readonly #context: () => ApplicationContext | undefined;
  readonly #holes = new UndefinedProperties();
  #named = 0;

  constructor(definition: Definition, context: () => ApplicationContext | undefined) {
    this.#definition = definition;
    this.#context = context;
  }

  get #keepsUndefined(): boolean {
    return this.#named === 0 && this.#definition.undefinedInOldEntries === 'keep';
  }

  /** Returns the bytes that the leader proposes for a command. */
  marked(command: Uint8Array): Uint8Array {
    if (this.#named === currentRules || this.#context() === undefined) return command;
    const bytes = new Uint8Array(mark.length + command.length);
    bytes.set(mark);
    bytes.set(command, mark.length);
    return bytes;
  }

  beforeCommand(command: Uint8Array, stamp: Stamp): void {
    if (this.#named === currentRules) return;
    if (mark.every((byte, i) => command[i] === byte)) this.#named = currentRules;
    else this.#checkOldEntry(stamp);
  }

  afterCommand(state: object, stamp: Stamp): void {
    if (!this.#keepsUndefined) this.#holes.applied(state, stamp.ordinal);
  }

  afterUpgrade(state: object): void {
    if (!this.#keepsUndefined) this.#holes.sweep(state);
  }

  /** Returns what precedes the JSON of a valid state in a snapshot. */
  note(state: object, more: ShapeNote & Pick<Note, 'isInLines'>): string {
    return writeNote({ ...this.#holes.pending(state), rules: this.#named, traits: traitsOf(state), ...more });
  }

  /** Completes the state that was parsed from the text of a snapshot. */
  restored(state: object, note: Note): void {
    this.#named = note.rules;
    this.#holes.restored(state, note);
    restoreTraits(state, note.traits);
  }

  #checkOldEntry({ index }: Stamp): void {
    const { name, undefinedInOldEntries } = this.#definition;
    const [key, context] = [this.#holes.lastDeleted, this.#context()];
    if (key === undefined || undefinedInOldEntries !== undefined || context?.mayPredatePreview5() !== true) return;
    throw context.versionError(
      `entry ${index} of ${name} may not do what it first did, because the undefined property ${JSON.stringify(key.slice(0, 100))} was deleted before it. ` +
        'Previews 1 to 4 of Quorate kept such properties, and the log does not name its release. Start the members with undefinedInOldEntries ' +
        "in the state's definition: 'keep' if you have upgraded from Preview 4 or earlier, and 'delete' otherwise. The data was not changed.",
    );
  }
}
