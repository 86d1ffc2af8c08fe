import { decodeText, encodeText } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink, Stamp } from '@quorate/interface';
import type { CallLimit, FrozenHash, Patches, RefusalReason } from '@quorate/replica/internal';
import type { CurrentState } from '../current-state.ts';
import { traitsOf } from '../deploys/object-traits.ts';
import { type Note, writeNote } from '../deploys/snapshot-note.ts';
import { currentRules } from '../deploys/state-rules.ts';
import { plainSize } from '../memory/plain-size.ts';
import { plainProblem } from '../plain-data.ts';
import { textOf } from '../plain-values.ts';
import { isPreludeCommand, preludeCommand, preludeFor } from '../shape/prelude.ts';
import { UndefinedProperties } from '../undefined-properties.ts';
import { Chain } from './chain.ts';
import { decodePatch } from './patches/patch-format.ts';
import { sizedStore } from './patches/sized-store.ts';
import { applyWrites, withCopies, type Write } from './patches/writes.ts';
import type { Mutations, OnBug } from './run-mutation.ts';
import { slicedRestore } from './snapshots/sliced-restore.ts';
import { SlicedSnapshots } from './snapshots/sliced-snapshots.ts';

interface Observers {
  /** Measures the making of a command's patch. */
  timed(command: unknown, run: () => Uint8Array): Uint8Array;
  readonly onBug: OnBug;
}

type StateOwner = Readonly<Pick<CurrentState<object>, 'state' | 'shape' | 'install' | 'leaveBlank'>>;

/**
 * Applies patches to a plain state, and makes them on the leader. Every plain state takes patches, so members with `commands` and members
 * with `mutations` can run side by side.
 *
 * Invariant: while `history` is `patches`, the state is a tree of ordinary objects without `undefined`, and changes only through `#store`.
 */
export class PatchedState implements Patches {
  history: Patches['history'] = 'empty';
  hasRunCommands = false;
  restoresOneText = false;
  callLimit: CallLimit | undefined;
  failure: string | undefined;
  readonly preludeCommand: Uint8Array = preludeCommand;
  readonly areMade: boolean;
  readonly #definition: Mutations;
  readonly #owner: StateOwner;
  readonly #observers: Observers;
  readonly #snapshots = new SlicedSnapshots();
  readonly #size = { bytes: 0 };
  readonly #store = sizedStore(this.#snapshots.store, this.#size);
  /** The id of the last patch, or a name for the upgrade after it. It is part of the replicated state. */
  #head = '';
  #chain: Chain | undefined;
  #refusal: RefusalReason | undefined;
  /** The patch that `follows` has accepted. */
  #next: ReturnType<typeof decodePatch> | undefined;

  constructor(definition: Mutations, owner: StateOwner, observers: Observers) {
    this.areMade = definition.runsOnLeader === true;
    this.#definition = definition;
    this.#owner = owner;
    this.#observers = observers;
  }

  get isOpen(): boolean {
    return this.#chain !== undefined;
  }

  get pendingBytes(): number {
    return this.#chain?.pendingBytes ?? 0;
  }

  get heldBytes(): number {
    return this.#chain?.heldBytes ?? 0;
  }

  /** The `plainSize` of the state, if it is known without a walk. */
  get bytes(): number | undefined {
    return this.history === 'patches' ? this.#size.bytes : undefined;
  }

  open(name: string, maxBytes: number): void {
    this.#chain = new Chain(this.#definition, () => this.#stateForChain(), {
      name,
      maxBytes,
      callLimit: this.callLimit,
      onBug: this.#observers.onBug,
      preludeFor: (state) => preludeFor(state, this.#owner.shape),
    });
  }

  close(): void {
    this.#chain = this.#next = undefined;
  }

  refuse(reason: RefusalReason | undefined): void {
    this.#refusal = reason;
  }

  /** Returns the patch of a command, or undefined if no chain is open. */
  prepare(given: Uint8Array, stamp: Stamp): Uint8Array | undefined {
    const [chain, base] = [this.#chain, this.#baseAt(stamp.ordinal)];
    if (chain === undefined) return undefined;
    if (this.#refusal !== undefined || isPreludeCommand(given)) return chain.skip(this.#refusal, base);
    const parsed: unknown = JSON.parse(decodeText(given) ?? '');
    const command = this.#definition.prepare === undefined ? parsed : this.#definition.prepare(parsed);
    return this.#observers.timed(command, () => chain.prepare(command, stamp, base));
  }

  grows(): boolean | undefined {
    return this.#chain?.grows();
  }

  proposed(onApplied: (() => void) | undefined): void {
    this.#chain?.proposed(onApplied);
  }

  follows(bytes: Uint8Array, ordinal: number): boolean {
    this.#next = decodePatch(bytes);
    return this.#next.base === this.#baseAt(ordinal);
  }

  apply(bytes: Uint8Array, stamp: Stamp, out: ApplySink): void {
    const { shape, id, writes, events, answer } = this.#next ?? decodePatch(bytes);
    this.#next = undefined;
    if (this.#owner.shape.isBlank && shape?.isFirst === true) this.#owner.shape.isSelfContained = true;
    else if (this.#owner.shape.isBlank) this.#owner.leaveBlank();
    if (shape !== undefined) this.#owner.shape.record(shape.fields);
    if (this.history !== 'patches') this.#adopt();
    const [state, own] = [this.#owner.state, this.#chain?.find(id)];
    if (own === undefined) this.close();
    this.#head = id;
    try {
      applyWrites(own?.writes ?? withCopies(JSON.parse(writes) as Write[], state, this.#store), state, this.#store);
    } catch (error) {
      // The member goes on applying, because the comparison and the repair of states need a common index.
      if (this.failure === undefined) this.#fail(stamp, textOf(error));
    }
    own?.applied();
    for (const json of events) out.emit({ json });
    if (out.awaited) out.reply(encodeText(answer));
  }

  /** Called before a command changes the state, and after a snapshot without patches has replaced it. */
  leave(history: 'empty' | 'commands'): void {
    this.close();
    if (this.history === 'patches') this.#snapshots.detach();
    this.history = history;
  }

  upgrade(version: number, change: (() => void) | undefined): void {
    this.close();
    this.#head = `v${version}`;
    if (change === undefined) return;
    this.#snapshots.detach();
    change();
    if (this.history === 'patches') this.#adopt();
  }

  snapshot(): SnapshotReader | undefined {
    return this.history === 'patches'
      ? this.#snapshots.begin(this.#owner.state, writeNote({ ...this.#note(), ...this.#owner.shape.noted(true) }))
      : undefined;
  }

  hash(): FrozenHash | undefined {
    return this.history === 'patches' ? this.#snapshots.hash(this.#owner.state) : undefined;
  }

  restore(whole: SnapshotSink, version: number): SnapshotSink {
    this.restoresOneText = false;
    const write = (chunk: Uint8Array): void => {
      this.restoresOneText = true;
      whole.write(chunk);
    };
    return slicedRestore({ ...whole, write }, (state, note, { bytes, wideKeys }) => {
      this.#owner.shape.restored(note);
      this.failure = undefined;
      this.close();
      this.#snapshots.wideKeys = wideKeys;
      [this.history, this.#head, this.#size.bytes] = ['patches', note.head ?? '', bytes];
      this.#owner.install(state, this.#note(), version);
    });
  }

  /** Commands have no ids, so a first patch must be the very next entry after the state on which it was made. */
  #baseAt(ordinal: number): string {
    return this.history === 'patches' ? this.#head : `#${ordinal}`;
  }

  /** The first patch will meet an ordinary state. The state itself must stay as it is, because a command may still come first. */
  #stateForChain(): object {
    const state = this.#owner.state;
    return this.history === 'patches' ? state : (ordinaryCopy(state) ?? state);
  }

  #fail({ index }: Stamp, why: string): void {
    const what = `this member serves no calls, because its state differs from the leader's, and could not take the patch in entry ${index}`;
    this.failure = `${what}: ${why} Ask another member. This member takes the state of another if that is safe, and otherwise logs what to do.`;
    this.#owner.shape.context?.patchFailed(this.failure);
  }

  #note(): Note {
    return { due: 0, holes: [], rules: currentRules, traits: [], head: this.#head };
  }

  /** Establishes the invariant for a state that other code has changed. */
  #adopt(): void {
    const copy = ordinaryCopy(this.#owner.state);
    if (copy !== undefined) this.close();
    this.#owner.install(copy ?? this.#owner.state, this.#note());
    [this.history, this.#size.bytes] = ['patches', plainSize(this.#owner.state)];
  }
}

/** Returns the state as JSON shows it, or undefined if the state is like that already. */
function ordinaryCopy(state: object): object | undefined {
  const isValid = plainProblem(state, 'state') === undefined;
  if (isValid && traitsOf(state).length + new UndefinedProperties().pending(state).holes.length === 0) return undefined;
  return JSON.parse(JSON.stringify(state, (key, value: unknown) => (key === '__proto__' ? undefined : value))) as object;
}
