import type { ApplicationContext, Shape } from '@quorate/replica/internal';
import { type Note, readNote, writeNote } from '../deploys/snapshot-note.ts';
import { initialIn, initialNamed, machineNameOf } from '../initial-state.ts';
import { pathText } from '../mutations/patches/writes.ts';
import type { StateDefinition } from '../state-definition.ts';
import { changedKind, type Default, type Fields, fieldsOf, kindOf, missingParts, unknownFields, withDefaults } from './fields.ts';

type Definition = Pick<
  StateDefinition<object, never, unknown>,
  'name' | 'initial' | 'initialVersion' | 'runsOnLeader' | 'version' | 'upgrade'
>;

interface Current {
  readonly state: object;
  readonly version: number;
}

/** The groups of a node share a definition, which is warned of once. */
const warnedOf = new WeakSet<object>();

/**
 * Relates the program's `initial` to the stored state. Until the first command a state is *blank*: it is the program's `initial`, and
 * nothing of it is stored. From then on, the known fields are part of the replicated state, and any other field of `initial` is new.
 */
export class StateShape implements Shape {
  /** The name of the state machine, which describes the `initial` with which the data was created. */
  name: string;
  context: ApplicationContext | undefined;
  isSelfContained = false;
  readonly #definition: Definition;
  readonly #current: Current;
  #own: string;
  /** The JSON that `name` stands for. Undefined if the name has only its checksum, and `initial` was edited. */
  #first: string | undefined;
  /** Undefined while the state is blank. */
  #known: Fields | undefined;
  #new: readonly Default[] = [];
  #view: object | undefined;
  #hasMetOther = false;
  /** True if an edit has both added and removed fields beside an `upgrade`, and `initialVersion` is not given. */
  #looksRenamed = false;

  constructor(definition: Definition, current: Current) {
    this.#definition = definition;
    this.#current = current;
    this.#own = this.#first = JSON.stringify(definition.initial);
    this.name = machineNameOf(definition.name, this.#own);
  }

  /** The default of a renamed field must wait for `upgrade`, even if the program has forgotten to say so. */
  get initialVersion(): number {
    return this.#definition.initialVersion ?? (this.#looksRenamed ? (this.#definition.version ?? 1) : 1);
  }

  get isBlank(): boolean {
    return this.#known === undefined;
  }

  get isEdited(): boolean {
    return this.#first !== this.#own;
  }

  /** True if every member that may apply the first patch has this program's `initial`. */
  get isShared(): boolean {
    return !this.isEdited && !this.#hasMetOther;
  }

  get needsSnapshot(): boolean {
    return this.#definition.runsOnLeader === true && !this.isBlank && !this.isSelfContained;
  }

  get needsPatch(): boolean {
    return this.#isDue && (this.isBlank ? this.#hasMetOther : this.#new.length > 0);
  }

  /** Before the version of `initial` is active, a field that is unknown may be one that `upgrade` will make. */
  get #isDue(): boolean {
    return this.#current.version >= this.initialVersion;
  }

  blankState(): object {
    return JSON.parse(this.#own) as object;
  }

  isBlankText(text: string): boolean {
    return text === this.#own && !this.isEdited;
  }

  isAlike(name: string): boolean {
    return this.#definition.runsOnLeader === true && name.startsWith(`${this.#definition.name} from ${this.#own.charAt(0)}`);
  }

  admits(name: string): boolean {
    const isSafe = this.isAlike(name) && (this.isBlank || this.isSelfContained);
    this.#hasMetOther ||= isSafe;
    return isSafe;
  }

  /** Takes over the name of existing data. Returns false if this program cannot run that data. */
  adoptName(stored: string): boolean {
    const { name, initial } = this.#definition;
    const given = JSON.stringify(initial);
    const ordered = stored === machineNameOf(name, given) ? given : initialNamed(stored, name, given);
    if (ordered === undefined && !this.isAlike(stored)) return false;
    [this.name, this.#own, this.#first] = [stored, ordered ?? given, ordered ?? initialIn(stored, name)];
    return true;
  }

  /** Called before an entry that builds on the state in the name. Returns that state if the state machine has begun with another. */
  leaveBlank(): object | undefined {
    const first = this.#firstState();
    this.record(fieldsOf(first));
    return this.isEdited ? first : undefined;
  }

  /** Throws if this program's function would run a logged command on a state that lacks the program's new fields. */
  beforeCommand(index: number): void {
    if (this.#new.length > 0 && this.#isDue) throw this.#refusal(`entry ${index} is a command from before the move to mutations`);
  }

  /** Takes the note of a snapshot that replaces the state. Throws, and changes nothing, if the known fields cannot be told. */
  restored({ fields, isBlank = false }: Pick<Note, 'fields' | 'isBlank'>): void {
    this.record(isBlank ? undefined : (fields ?? this.#known ?? fieldsOf(this.#firstState())));
    this.isSelfContained = fields !== undefined;
  }

  record(known: Fields | undefined): void {
    const hasNew = known !== undefined && this.#definition.runsOnLeader === true;
    this.#known = known;
    this.#new = hasNew ? [...unknownFields(this.blankState(), known)] : [];
    const { initial, initialVersion, version = 1, upgrade } = this.#definition;
    const mayRename = this.#new.length > 0 && initialVersion === undefined && version > 1 && upgrade !== undefined;
    this.#looksRenamed = mayRename && unknownFields(known, fieldsOf(initial)).next().done !== true;
    this.changed();
    if (this.#definition.runsOnLeader === true) this.context?.wake();
  }

  /** Returns what a snapshot must note. The snapshots of a state that has never had mutations note nothing. */
  noted(hasPatches: boolean): Pick<Note, 'fields' | 'isBlank'> {
    if (!hasPatches && !this.isSelfContained && this.#definition.runsOnLeader !== true) return {};
    return this.#known === undefined ? { isBlank: true } : { fields: this.#known };
  }

  /** Returns the fields that the next patch must record, and copies of the defaults that it must store in `state`. */
  additions(state: object): { readonly fields: Fields; readonly defaults: readonly Default[] } | undefined {
    if (!this.isBlank && !this.needsPatch) return undefined;
    const defaults = JSON.parse(JSON.stringify(this.#defaultsFor(state))) as Default[];
    return { fields: fieldsOf(this.blankState(), this.#known), defaults };
  }

  /** Must be called with each change of the state. */
  changed(): void {
    this.#view = undefined;
  }

  /** Returns the state as this program sees it: with the defaults of the new fields, even before a patch has stored them. */
  view<State extends object>(state: State): State {
    return this.#new.length === 0 ? state : ((this.#view ??= withDefaults(state, this.#defaultsFor(state))) as State);
  }

  /** Returns what precedes the answer to a read of the whole state. The reader may be a node that has no replica, and another `initial`. */
  noteForRead(version: number): string {
    if (this.context?.isInGroup !== true || this.#definition.runsOnLeader !== true) return '';
    return writeNote({ ...readNote(''), fields: this.#known ?? fieldsOf(this.blankState()), version });
  }

  /** Parses another node's answer to a read of the whole state, and adds the defaults of this program's new fields. */
  viewOfText(text: string): object {
    const [state, { fields, version = 0 }] = [JSON.parse(text) as object, readNote(text)];
    if (fields === undefined || version < this.initialVersion || this.#definition.runsOnLeader !== true) return state;
    return withDefaults(
      state,
      [...unknownFields(this.blankState(), fields)].flatMap((field) => [...missingParts(state, field)]),
    );
  }

  warning(): string | undefined {
    const text = warnedOf.has(this.#definition) ? undefined : this.#mistake();
    if (text !== undefined) warnedOf.add(this.#definition);
    return text;
  }

  #mistake(): string | undefined {
    const { name, initial, version } = this.#definition;
    if (this.#looksRenamed && !this.#isDue)
      return `initial of ${name} seems to have the shape of version ${version}. Set initialVersion: ${version}, or new clusters and groups will run upgrade on that shape. If initial has the shape of version 1, set initialVersion: 1.`;
    const found = this.isEdited && !this.isBlank && this.#isDue ? changedKind(initial, this.#current.state) : undefined;
    if (found === undefined) return undefined;
    const [path, own, stored] = found;
    return (
      `${pathText(path)} of ${this.#definition.name} is ${kindOf(own)} in initial, but ${kindOf(stored)} in the data, which an edit never changes. ` +
      'Raise version, set initialVersion to that version, and convert the value in upgrade.'
    );
  }

  #defaultsFor(state: object): readonly Default[] {
    return this.#isDue ? this.#new.flatMap((field) => [...missingParts(state, field)]) : [];
  }

  #firstState(): object {
    if (this.#first !== undefined) return JSON.parse(this.#first) as object;
    throw this.#refusal(`the data still builds on the initial state of ${this.name}`);
  }

  #refusal(why: string): Error {
    const text =
      `initial was edited, but ${why}. Start all members once with the previous initial and with mutations, wait until they are ready, ` +
      'and close them. Then make the edit. The data was not changed.';
    return this.context?.serviceError(text) ?? Object.assign(new Error(text), { code: 'E_SERVICE' });
  }
}
