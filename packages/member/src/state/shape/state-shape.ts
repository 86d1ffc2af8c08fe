import type { ApplicationContext, Shape } from '@quorate/replica/internal';
import { type ShapeNote, readNote, writeNote } from '../deploys/snapshot-note.ts';
import { initialIn, initialNamed } from '../initial-state.ts';
import { isContainer } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import {
  absentPaths,
  type ChangedKind,
  changedKinds,
  type Default,
  fieldsOf,
  kindOf,
  missingParts,
  treeOf,
  unknownFields,
  valueAt,
  withDefaults,
} from './fields.ts';
import { defaultsFor, type KnownFields, nextKnownFields } from './known-fields.ts';
import { type Definition, ProgramInitial, type SharedFields } from './program-initial.ts';
import { otherKindText, shapeWarnings } from './shape-warnings.ts';
import { tooOldText } from './whole-reads.ts';

/** Known fields that need more heap than this are logged only when they change, or when a member asks. */
const maxRepeatedBytes = 65_536;

interface Current {
  readonly state: object;
  readonly version: number;
}

/**
 * Relates the program's `initial` to the stored state. Until the first command a state is *blank*: it is the program's `initial`, and
 * nothing of it is stored. From then on, the known fields are part of the replicated state, and any other field of `initial` is new.
 */
export class StateShape implements Shape {
  /** The name of the state machine, which describes the `initial` with which the data was created. */
  name: string;
  context: ApplicationContext | undefined;
  isSelfContained = false;
  isGuess = false;
  revision = 0;
  /** The known fields. Undefined while the state is blank. */
  shared: SharedFields | undefined;
  readonly #definition: Definition;
  readonly #program: ProgramInitial;
  readonly #current: Current;
  #own: string;
  /** The JSON that `name` stands for. Undefined if the name has only its checksum, and `initial` was edited. */
  #first: string | undefined;
  #unattended: KnownFields['unattended'];
  /** The known fields that were missing before `upgrade`, from its activation until the next entry that changes the state. */
  #deleted: readonly Path[] | undefined;
  #new: readonly Default[] = [];
  #view: object | undefined;
  #hasMetOther = false;
  /** What holds until the known fields or the version change. `isSettled` is true if this program would not change the known fields. */
  #cached: {
    renamed?: readonly Path[];
    marked?: readonly Default[];
    isSettled?: boolean;
    forgets?: boolean;
    kindsFit?: boolean;
    hasWarned?: boolean;
  } = {};
  /** True once this process has applied a patch that has the known fields. */
  #hasHeard = false;

  constructor(definition: Definition, current: Current) {
    this.#definition = definition;
    this.#program = ProgramInitial.of(definition);
    this.#current = current;
    this.#own = this.#first = this.#program.json;
    this.name = this.#program.machineName;
  }

  get initialVersion(): number {
    return this.#definition.initialVersion ?? 1;
  }

  /** The version whose shape the state has. A blank state has that of `initial`, even before that version is active. */
  get version(): number {
    return this.isBlank ? Math.max(this.#current.version, this.initialVersion) : this.#current.version;
  }

  get isBlank(): boolean {
    return this.shared === undefined;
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
    return this.#isDue && (this.isBlank ? this.#hasMetOther : this.#new.length > 0 || this.#forgets);
  }

  /** Before the version of `initial` is active, a field that is unknown may be one that `upgrade` will make. */
  get #isDue(): boolean {
    return this.#current.version >= this.initialVersion && this.renamedField === undefined;
  }

  /** True if the last `upgrade` has removed a known field. An idle state must record that before a later deploy adds the field again. */
  get #forgets(): boolean {
    if (this.#deleted === undefined) return false;
    const isOwn = (path: Path): boolean => valueAt(this.#program.fields, path) !== undefined;
    return (this.#cached.forgets ??=
      this.#doubtful().length > 0 || !absentPaths(this.#known.fields, this.#current.state).every(isOwn));
  }

  /** Returns the known fields that the last `upgrade` has removed, although the `initial` of that version has them. */
  #doubtful(): readonly Path[] {
    if (this.#deleted === undefined || this.#current.version !== this.initialVersion) return [];
    const before = new Set(this.#deleted.map(pathText));
    return absentPaths(this.#known.fields, this.#current.state).filter(
      (path) => valueAt(this.#program.fields, path) !== undefined && !before.has(pathText(path)),
    );
  }

  /**
   * Returns a field that shows `initialVersion` to be too low: `initial` has new fields and lacks this one, although only a later step of
   * `upgrade` removes it. A default must not take the place of the renamed value, so none is stored, and the trial refuses the version.
   */
  get renamedField(): Path | undefined {
    if (this.#new.length === 0) return undefined;
    return (this.#cached.renamed ??= this.#removedByUpgrade())[0];
  }

  #removedByUpgrade(): readonly Path[] {
    const { version = 1 } = this.#definition;
    const { state, version: active } = this.#current;
    if (active >= version || active < this.initialVersion) return [];
    const removed = [...unknownFields(this.#known.fields, this.#program.fieldsAt(active))].map(([, path]) => path);
    return this.#program.removedByUpgrade(
      removed.flatMap((path): Default[] => (valueAt(state, path) === undefined ? [] : [['s', path, valueAt(state, path)]])),
      active,
    );
  }

  get #known(): KnownFields {
    return { fields: this.shared?.fields ?? this.#program.fields, ...(this.#unattended && { unattended: this.#unattended }) };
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
    const [{ name }, { json, machineName }] = [this.#definition, this.#program];
    const ordered = stored === machineName ? json : initialNamed(stored, name, json);
    if (ordered === undefined && !this.isAlike(stored)) return false;
    [this.name, this.#own, this.#first] = [stored, ordered ?? json, ordered ?? initialIn(stored, name)];
    return true;
  }

  /** Called before an entry that builds on the state in the name. Returns that state if the state machine has begun with another. */
  leaveBlank(): object | undefined {
    this.#record(this.#firstFields());
    return this.isEdited ? this.#firstState() : undefined;
  }

  /** Throws if this program's function would run a logged command on a state that lacks the program's new fields, or is too old. */
  beforeCommand(index: number): void {
    if (this.#new.length > 0 && this.#isDue) throw this.#refusal(`entry ${index} is a command from before the move to mutations`);
    this.#deleted = undefined;
    if (this.#cached.isSettled !== true && this.#definition.runsOnLeader !== true) this.#markUnattended();
    const { name, minVersion = 1 } = this.#definition;
    if (this.#current.version >= minVersion) return;
    const text = `entry ${index} is a command for version ${this.#current.version} of ${name}, which is below minVersion. Finish the move to mutations in a deploy with minVersion: 1.`;
    throw this.context?.versionError(text) ?? new Error(text);
  }

  /** After a rollback to commands, no patch marks the fields that this program lacks, so each member does. */
  #markUnattended(): void {
    if (this.#hasHeard || this.isSelfContained) {
      const own = this.#program.fieldsAt(this.version);
      const next = nextKnownFields({ ...this.#known, state: this.#current.state, own, deleted: undefined }, []);
      if (next !== undefined) this.#record(next);
    }
    this.#cached.isSettled = true;
  }

  /** Called before each patch, with the known fields if it has any. */
  beforePatch(known: KnownFields | undefined): void {
    this.#deleted = undefined;
    if (known === undefined) return;
    [this.isGuess, this.#hasHeard] = [false, true];
    this.#record(known);
  }

  /** Called before a version is activated, while the state has the old shape. */
  beforeUpgrade(): void {
    const isNeeded = this.shared !== undefined && this.#definition.upgrade !== undefined;
    this.#deleted = isNeeded ? absentPaths(this.#known.fields, this.#current.state) : undefined;
    this.#cached = {};
  }

  /** Takes the note of a snapshot that replaces the state. Throws, and changes nothing, if the known fields cannot be told. */
  restored({ fields, unattended, deleted, isGuess, isBlank = false }: ShapeNote, hasPatches: boolean): void {
    const assumed = (): KnownFields => (this.isBlank ? this.#firstFields() : this.#known);
    this.#record(isBlank ? undefined : fields === undefined ? assumed() : { fields, unattended });
    this.#deleted = deleted;
    this.isGuess = isGuess ?? (hasPatches && fields === undefined);
    this.isSelfContained = fields !== undefined;
  }

  #record(known: KnownFields | undefined): void {
    const hasMutations = this.#definition.runsOnLeader === true;
    this.shared = known && this.#program.share(known.fields);
    this.#unattended = known?.unattended?.length === 0 ? undefined : known?.unattended;
    this.#new = this.shared !== undefined && hasMutations ? this.#program.unknownIn(this.shared.fields) : [];
    this.#cached = {};
    this.revision += 1;
    this.changed();
    if (hasMutations) this.context?.wake();
  }

  /** Returns what a snapshot must note. The snapshots of a state that has never had mutations note nothing. */
  noted(hasPatches: boolean): ShapeNote {
    if (!hasPatches && !this.isSelfContained && this.#definition.runsOnLeader !== true) return {};
    return this.isBlank ? { isBlank: true } : { ...this.#known, deleted: this.#deleted, isGuess: this.isGuess || undefined };
  }

  /** Returns the known fields for a patch that only repeats them. */
  repeated(): KnownFields {
    return this.#known;
  }

  /**
   * Returns the known fields that the next patch should record, and copies of the defaults that it must store in `state`. The patch can do
   * without them unless `isNeeded`.
   */
  additions(
    state: object,
  ): { readonly known: KnownFields; readonly defaults: readonly Default[]; readonly isNeeded: boolean } | undefined {
    if (!this.isBlank && (!this.#isDue || this.#cached.isSettled === true)) return undefined;
    const own = this.#program.fieldsAt(this.version);
    if (this.isBlank) return { known: { fields: own }, defaults: [], isNeeded: !this.isShared };
    const found = this.#defaultsFor(state);
    const next = nextKnownFields({ ...this.#known, state, own, deleted: this.#deleted }, [
      ...this.#doubtful(),
      ...found.doubtful,
    ]);
    // Members of Preview 7 may have come to disagree on the fields of an edited state, so each process says them once.
    const isCheap = (this.shared?.bytes ?? 0) <= maxRepeatedBytes;
    const known = next ?? (this.isEdited && isCheap && !this.#hasHeard && !this.isGuess ? this.#known : undefined);
    // A mutation may repair a marked field, whose mark must then go.
    this.#cached.isSettled = known === undefined && this.#unattended === undefined;
    const defaults = JSON.parse(JSON.stringify(found.defaults)) as Default[];
    return known && { known, defaults, isNeeded: this.#new.length > 0 };
  }

  /** Returns the fields of `initial` that the state lacks, although no program that has them has deleted them. */
  lostFields(proposed?: KnownFields): readonly Default[] {
    const marked =
      proposed === undefined
        ? (this.#cached.marked ??= this.#program.fieldsNamed(this.#unattended))
        : this.#program.fieldsNamed(proposed.unattended);
    return marked.length === 0 ? marked : marked.filter(([, path]) => valueAt(this.#current.state, path) === undefined);
  }

  /** Must be called with each change of the state. */
  changed(): void {
    this.#view = undefined;
  }

  /** Returns the state as this program sees it: with the defaults of the new fields, even before a patch has stored them. */
  view<State extends object>(state: State): State {
    return this.#new.length === 0 ? state : ((this.#view ??= withDefaults(state, this.#defaultsFor(state).defaults)) as State);
  }

  /** Returns the defaults that a skipped deploy may have stored before a step of `upgrade`. Undefined if `initial` cannot be edited. */
  unstored(): readonly Default[] | undefined {
    if (this.#definition.runsOnLeader !== true) return undefined;
    if (this.isBlank) return [];
    const { state } = this.#current;
    const added = this.#new.flatMap((field) => [...missingParts(state, field)]);
    // One step may remove a field, and a later one read it, because a deploy between them has added it again.
    const mayReturn = ([, path]: Default): boolean =>
      valueAt(state, path) === undefined ? this.#unattended?.includes(pathText(path)) === true : !this.#isDue;
    return [...added, ...[...unknownFields(this.#definition.initial, {})].filter(mayReturn)];
  }

  /**
   * Returns what precedes the answer to a read of the whole state. The reader may be a node that has no replica, and another `initial`. It
   * adds each field of its own that the state lacks, unless the note lists the field as known. So only the deleted ones need to be listed.
   */
  noteForRead(view: object): string {
    const { version } = this;
    const [isInGroup, hasMutations] = [this.context?.isInGroup === true, this.#definition.runsOnLeader === true];
    if (!isInGroup || !hasMutations)
      return version > 1 && (isInGroup || hasMutations) ? writeNote({ ...readNote(''), version }) : '';
    const known = this.#isDue && this.#new.length > 0 ? fieldsOf(this.#program.fields, this.#known.fields) : this.#known.fields;
    return writeNote({ ...readNote(''), fields: treeOf(absentPaths(known, view)), version });
  }

  versionProblem(): string | undefined {
    const { minVersion } = this.#definition;
    if (minVersion === undefined || this.version >= minVersion) return this.#kindProblem();
    return tooOldText(this.#definition, this.version, this.context?.versionWait() ?? 'the new version is not active yet');
  }

  /** Refuses a program whose `initial` has given a field another kind of value without a version, which its functions would misread. */
  #kindProblem(): string | undefined {
    if (this.#cached.kindsFit === true) return undefined;
    const found = this.#changedKinds().find(([path, own, stored]) => {
      // A field may hold several kinds in turn, but hardly both a list and an object.
      const first: unknown = this.#first === undefined ? undefined : valueAt(JSON.parse(this.#first), path);
      return first === undefined ? isContainer(own) && isContainer(stored) : first !== null && kindOf(first) === kindOf(stored);
    });
    this.#cached.kindsFit = found === undefined;
    return found && otherKindText(this.#definition.name, found);
  }

  #changedKinds(): readonly ChangedKind[] {
    const isComparable = this.isEdited && !this.isBlank && this.#current.version === this.initialVersion;
    return isComparable ? changedKinds(this.#definition.initial, this.#current.state) : [];
  }

  warnings(): readonly string[] {
    // Only a field that is unattended can give a new reason before the known fields change.
    if (this.isBlank || (this.#cached.hasWarned === true && this.#unattended === undefined)) return [];
    this.#cached.hasWarned = true;
    const [definition, program, { state }] = [this.#definition, this.#program, this.#current];
    const flags = { isDue: this.#isDue, lost: this.lostFields(), changed: this.#changedKinds() };
    const all = shapeWarnings({ ...this.#known, ...flags, definition, program, state, added: this.#new });
    return all.filter((text) => program.isNewWarning(text));
  }

  #defaultsFor(state: object): ReturnType<typeof defaultsFor> {
    return defaultsFor(this.#isDue ? this.#new : [], {
      ...this.#known,
      state,
      own: this.#program.fields,
      deleted: this.#deleted,
    });
  }

  #firstFields(): KnownFields {
    return { fields: this.isEdited ? fieldsOf(this.#firstState()) : this.#program.fields };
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
