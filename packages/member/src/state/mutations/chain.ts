import { invariant } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import type { CallLimit, RefusalReason } from '@quorate/replica/internal';
import { CallMeter } from '../memory/call-meter.ts';
import type { Default } from '../shape/fields.ts';
import type { KnownFields } from '../shape/known-fields.ts';
import { refusingLost, valueIn } from '../shape/lost-fields.ts';
import type { Prelude } from '../shape/prelude.ts';
import { Overlay } from './patches/overlay.ts';
import { encodePatch } from './patches/patch-format.ts';
import { sizedStore } from './patches/sized-store.ts';
import type { Store } from './patches/store.ts';
import { applyWrites, pathText, type Write } from './patches/writes.ts';
import { type Mutations, type OnBug, type Outcome, refused, runMutation, tooLarge } from './run-mutation.ts';

interface Prepared {
  readonly id: string;
  readonly writes: readonly Write[];
  readonly bytes: number;
  readonly heldBytes: number;
}

interface Settings {
  readonly name: string;
  readonly maxBytes: number;
  readonly callLimit: CallLimit | undefined;
  /** The store of the state, which counts the keys of a wide object without listing them. */
  readonly store?: Store;
  readonly preludeFor?: (state: object) => Prelude | undefined;
  readonly knownFields?: () => KnownFields;
  readonly lostFields?: (known: KnownFields | undefined) => readonly Default[];
  readonly onBug?: OnBug;
}

interface Pending {
  readonly id: string;
  readonly writes: readonly Write[];
  /** Must be called once the state has taken the patch. */
  readonly applied: () => void;
  next: Pending | undefined;
}

const nothing: Outcome = { writes: [], resolved: [], heldBytes: 0, events: [], answer: '{}' };

/** The patches that a leader has proposed one after another, and has not applied yet. */
export class Chain {
  pendingBytes = 0;
  heldBytes = 0;
  readonly #definition: Mutations;
  readonly #stateOf: () => object;
  #known: object | undefined;
  readonly #settings: Settings;
  readonly #overlay: Overlay;
  #oldest: Pending | undefined;
  #newest: Pending | undefined;
  #prepared: Prepared | undefined;
  #last: string | undefined;
  #count = 0;
  /** Set until the first patch is proposed. The overlay shows its defaults from the start. */
  #prelude: Prelude | undefined;
  /** The known fields that this chain has proposed, which the state may not have yet. */
  #proposedFields: KnownFields | undefined;
  /** The lost fields that no proposed patch has repaired. */
  #lost: readonly Default[] = [];

  constructor(definition: Mutations, stateOf: () => object, settings: Settings) {
    this.#definition = definition;
    this.#stateOf = stateOf;
    this.#settings = settings;
    this.#overlay = new Overlay(settings.store);
  }

  get #state(): object {
    return this.#known ?? this.#begin();
  }

  /** The state is fetched for the first patch, so that a state which JSON cannot hold fails a call and not the member. */
  #begin(): object {
    const state = this.#stateOf();
    this.#prelude = this.#settings.preludeFor?.(state);
    applyWrites(this.#defaults, state, this.#overlay);
    this.#lost = this.#settings.lostFields?.(this.#prelude?.shape) ?? [];
    return (this.#known = state);
  }

  /** The writes of the prelude that change the leader's own state. */
  get #defaults(): readonly Write[] {
    return this.#prelude === undefined || this.#prelude.shape.isFirst === true ? [] : this.#prelude.writes;
  }

  /** Returns the patch of a command. It leaves no trace unless `proposed` is called next. `head` is the base of the first patch. */
  prepare(command: unknown, stamp: Stamp, head: string): Uint8Array {
    const { name, maxBytes, callLimit, onBug } = this.#settings;
    const [base, id] = [this.#last ?? head, `${name}.${++this.#count}`];
    const meter = new CallMeter('mutation', callLimit);
    const [state, view] = [this.#state, this.#overlay];
    const onMissing = refusingLost(this.#lost, state, view);
    let outcome = runMutation(this.#definition, { state, view, meter, maxBytes, onBug, onMissing }, command, stamp);
    let patch = this.#encode(base, id, outcome);
    if (patch.length > maxBytes) {
      outcome = tooLarge(outcome, patch.length, maxBytes);
      patch = this.#encodeSmall(base, id, outcome);
    }
    this.#prepared = { id, writes: outcome.resolved, bytes: patch.length, heldBytes: outcome.heldBytes };
    return patch;
  }

  /** Like `prepare`, for a command that must fail without being run, or without a reason for the command that has only a prelude. */
  skip(reason: RefusalReason | undefined, head: string): Uint8Array {
    const id = `${this.#settings.name}.${++this.#count}`;
    if (this.#known === undefined) this.#begin();
    // A member that asks for a prelude wants to learn the known fields, even if they do not change.
    const shape = reason === undefined ? (this.#proposedFields ?? this.#settings.knownFields?.()) : undefined;
    this.#prelude ??= shape && { shape, writes: [], isOptional: true };
    const outcome = reason === undefined ? nothing : refused(reason.text, { code: reason.code });
    const patch = this.#encodeSmall(this.#last ?? head, id, outcome);
    this.#prepared = { id, writes: [], bytes: patch.length, heldBytes: 0 };
    return patch;
  }

  #encode(base: string, id: string, outcome: Outcome): Uint8Array {
    const prelude = this.#prelude;
    if (prelude === undefined) return encodePatch(base, id, outcome);
    // A copy refers to the state before the patch, which lacks what the prelude writes.
    const patch = encodePatch(base, id, { ...outcome, writes: [...prelude.writes, ...outcome.resolved] }, prelude.shape);
    return patch.length > this.#settings.maxBytes && prelude.isOptional ? encodePatch(base, id, outcome) : patch;
  }

  /** Encodes an outcome without writes. Throws if the prelude alone is too large, because no patch may precede it. */
  #encodeSmall(base: string, id: string, outcome: Outcome): Uint8Array {
    const [patch, { maxBytes }] = [this.#encode(base, id, outcome), this.#settings];
    if (patch.length <= maxBytes || this.#prelude?.isOptional !== false) return patch;
    throw new RangeError(
      `the edited initial needs a patch of ${patch.length} bytes, but the limit is ${maxBytes}. Undo the edit and add large values with mutations, or raise limits.commandBytes`,
    );
  }

  /** True if the patch that was prepared last would enlarge the state. */
  grows(): boolean {
    const size = { bytes: 0 };
    applyWrites(this.#prepared?.writes ?? [], this.#state, sizedStore(new Overlay(this.#overlay), size));
    return size.bytes > 0;
  }

  proposed(onApplied: (() => void) | undefined): void {
    invariant(this.#prepared !== undefined, 'a patch is proposed once, after it was prepared');
    const { id, writes, bytes, heldBytes } = this.#prepared;
    applyWrites(writes, this.#state, this.#overlay);
    const release = this.#overlay.endPatch();
    const applied = (): void => {
      this.#oldest = pending.next;
      if (pending.next === undefined) this.#newest = undefined;
      // A dead item in the old generation would otherwise keep all later ones alive.
      pending.next = undefined;
      this.pendingBytes -= bytes;
      this.heldBytes -= heldBytes;
      release();
      onApplied?.();
    };
    const all = this.#prelude === undefined ? writes : [...this.#defaults, ...writes];
    const pending: Pending = { id, writes: all, applied, next: undefined };
    if (this.#newest === undefined) this.#oldest = pending;
    else this.#newest.next = pending;
    this.#newest = pending;
    this.pendingBytes += bytes;
    this.heldBytes += heldBytes;
    if (this.#prelude !== undefined) {
      const { fields, unattended } = this.#prelude.shape;
      this.#proposedFields = { fields, unattended };
    }
    this.#prepared = this.#prelude = undefined;
    this.#last = id;
    if (this.#lost.length > 0) this.#forgetRepaired();
  }

  /** Has the next patch take the marks off the lost fields that are back. This program knows them, so it may delete them again. */
  #forgetRepaired(): void {
    const lost = this.#lost.filter(([, path]) => valueIn(this.#state, path, this.#overlay) === undefined);
    const known = this.#proposedFields ?? this.#settings.knownFields?.();
    if (lost.length === this.#lost.length || known === undefined) return;
    const repaired = new Set(this.#lost.filter((field) => !lost.includes(field)).map(([, path]) => pathText(path)));
    const unattended = known.unattended?.filter((path) => !repaired.has(path));
    [this.#lost, this.#prelude] = [lost, { shape: { fields: known.fields, unattended }, writes: [], isOptional: true }];
  }

  /** Returns the oldest pending patch if it has this id. No other can be applied next. */
  find(id: string): Pending | undefined {
    return this.#oldest?.id === id ? this.#oldest : undefined;
  }
}
