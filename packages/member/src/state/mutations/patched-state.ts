import { decodeText, encodeText, invariant } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink, Stamp } from '@quorate/interface';
import type { CallLimit, FrozenHash, Patches, RefusalReason } from '@quorate/replica/internal';
import type { CurrentState } from '../current-state.ts';
import { type Note, writeNote } from '../deploys/snapshot-note.ts';
import { currentRules } from '../deploys/state-rules.ts';
import { plainSize } from '../memory/plain-size.ts';
import { textOf } from '../plain-values.ts';
import { isPreludeCommand, preludeCommand, preludeFor } from '../shape/prelude.ts';
import { copyAsTree, type Tree } from '../upgrades/copies.ts';
import { type Upgrade, upgradedTree } from '../upgrades/upgraded-tree.ts';
import { finish, type KeysOf, type Steps } from '../upgrades/walk.ts';
import { Chain } from './chain.ts';
import { decodePatch } from './patches/patch-format.ts';
import { sizedStore } from './patches/sized-store.ts';
import { restoreArrays } from './patches/store.ts';
import { applyWrites, withCopies, type Write } from './patches/writes.ts';
import type { Mutations, OnBug } from './run-mutation.ts';
import { slicedRestore } from './snapshots/sliced-restore.ts';
import { SlicedSnapshots } from './snapshots/sliced-snapshots.ts';
import { WideKeys } from './snapshots/wide-keys.ts';

interface Observers {
  /** Measures the making of a command's patch. */
  timed(command: unknown, run: () => Uint8Array): Uint8Array;
  readonly onBug: OnBug;
}

type StateOwner = Readonly<Pick<CurrentState<object>, 'state' | 'version' | 'shape' | 'install' | 'leaveBlank'>>;

/**
 * Applies patches to a plain state, and makes them on the leader. Every plain state takes patches, so members with `commands` and members
 * with `mutations` can run side by side.
 *
 * Invariant: while `history` is `patches`, the state is a tree of ordinary objects and long lists without `undefined`. It shares none of
 * them with the program or with another state, and changes only through `#store`.
 */
export class PatchedState implements Patches {
  history: Patches['history'] = 'empty';
  hasRunCommands = false;
  restoresOneText = false;
  callLimit: CallLimit | undefined;
  failure: string | undefined;
  readonly preludeCommand: Uint8Array = preludeCommand;
  readonly isPrelude: Patches['isPrelude'] = isPreludeCommand;
  readonly areMade: boolean;
  readonly #definition: Mutations & Upgrade['definition'];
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
  /** The upgrade for the next entry, while it is made in steps. */
  #upgrade: { readonly version: number; readonly steps: Steps<Tree>; isOver: boolean; tree?: Tree } | undefined;

  constructor(definition: Mutations & Upgrade['definition'], owner: StateOwner, observers: Observers) {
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
      store: this.#snapshots.store,
      onBug: this.#observers.onBug,
      knownFields: () => this.#owner.shape.repeated(),
      lostFields: (known) => this.#owner.shape.lostFields(known),
      preludeFor: (state) => preludeFor(state, this.#owner.shape),
    });
  }

  close(): void {
    this.#chain = this.#next = undefined;
  }

  refuse(reason: RefusalReason | undefined): void {
    this.#refusal = reason;
  }

  /** Returns the patch of a command. */
  prepare(given: Uint8Array, stamp: Stamp): Uint8Array {
    const [chain, base] = [this.#chain, this.#baseAt(stamp.ordinal)];
    invariant(chain !== undefined, 'a patch is made only in an open chain');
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
    this.#owner.shape.beforePatch(shape);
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
    if (this.history === 'patches') {
      this.#snapshots.detach();
      restoreArrays(this.#owner.state);
    }
    this.history = history;
    this.#upgrade = undefined;
  }

  /** Lists the keys of the state's objects, if the state is a tree. */
  get treeKeys(): KeysOf | undefined {
    const { wideKeys } = this.#snapshots;
    return this.history === 'patches' ? (object) => wideKeys.list(object) : undefined;
  }

  prepareUpgrade(version: number): boolean {
    const steps = this.#stepsTo(version);
    if (steps === undefined) return true;
    const upgrade = (this.#upgrade ??= { version, steps, isOver: false });
    try {
      const step = upgrade.isOver ? undefined : upgrade.steps.next();
      if (step?.done === true) [upgrade.tree, upgrade.isOver] = [step.value, true];
    } catch {
      // The activation runs `upgrade` again, and reports its error like that of any state machine.
      upgrade.isOver = true;
    }
    return upgrade.isOver;
  }

  /** Activates a version. `migrate` changes a state that is no tree in place. */
  upgrade(version: number, migrate: () => void): void {
    const [steps, prepared] = [this.#stepsTo(version), this.#upgrade];
    this.#upgrade = undefined;
    const tree = steps && ((prepared?.version === version ? prepared.tree : undefined) ?? finish(steps));
    this.close();
    this.#owner.shape.beforeUpgrade();
    this.#head = `v${version}`;
    if (tree !== undefined) this.#install(tree);
    else if (this.history !== 'patches') migrate();
  }

  #stepsTo(to: number): Steps<Tree> | undefined {
    const [definition, { state, version: from }, treeKeys] = [this.#definition, this.#owner, this.treeKeys];
    if (treeKeys === undefined || definition.upgrade === undefined || to <= from) return undefined;
    return upgradedTree({ definition, state, from, to, treeKeys });
  }

  snapshot(): SnapshotReader | undefined {
    return this.history === 'patches'
      ? this.#snapshots.begin(this.#owner.state, writeNote({ ...this.#note(), ...this.#owner.shape.noted(true) }))
      : undefined;
  }

  hash(): FrozenHash | undefined {
    return this.history === 'patches' ? this.#snapshots.hash(this.#owner.state) : undefined;
  }

  /** `whole` gets a snapshot that is one text, and `ofCommands` the state of any other without patches. */
  restore(whole: SnapshotSink, ofCommands: (state: object, note: Note) => void, version: number): SnapshotSink {
    this.restoresOneText = false;
    const write = (chunk: Uint8Array): void => {
      this.restoresOneText = true;
      whole.write(chunk);
    };
    return slicedRestore({ ...whole, write }, (state, note, { bytes, wideKeys }) => {
      if (note.isInLines === true) return ofCommands(state, note);
      this.#owner.shape.restored(note, true);
      this.failure = this.#upgrade = undefined;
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
    return this.history === 'patches' || this.#isUntouched ? state : finish(copyAsTree(state, Object.keys)).state;
  }

  #fail({ index }: Stamp, why: string): void {
    const what = `this member serves no calls, because its state differs from the leader's, and could not take the patch in entry ${index}`;
    this.failure = `${what}: ${why} Ask another member. This member takes the state of another if that is safe, and otherwise logs what to do.`;
    this.#owner.shape.context?.patchFailed(this.failure);
  }

  #note(): Note {
    return { due: 0, holes: [], rules: currentRules, traits: [], head: this.#head };
  }

  /** True if the state is `initial` as it was parsed. Commands and `upgrade` may have put objects of the program into any other. */
  get #isUntouched(): boolean {
    return this.history === 'empty' && (this.#definition.upgrade === undefined || this.#owner.version === 1);
  }

  /** Establishes the invariant for a state that takes its first patch. */
  #adopt(): void {
    const { state } = this.#owner;
    if (this.#isUntouched) return this.#install({ state, bytes: plainSize(state) });
    this.close();
    this.#install(finish(copyAsTree(state, Object.keys)));
  }

  #install({ state, bytes, wideKeys = new WideKeys() }: Tree): void {
    this.#snapshots.wideKeys = wideKeys;
    this.#owner.install(state, this.#note());
    [this.history, this.#size.bytes] = ['patches', bytes];
  }
}
