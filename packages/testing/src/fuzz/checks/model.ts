import { crc32 } from '@quorate/interface';
import type { SnapshotReader, Stamp, StateMachine } from '@quorate/interface';
import type { InvariantName } from '@quorate/simulator';
import { brokenMutationRule } from '@quorate/simulator/internal';
import { firstDifference, valueText } from '../failure/value-text.ts';
import type { ResolvedFuzzOptions } from '../resolve-options.ts';
import { attempt, check, Finding, refusePromise } from './finding.ts';
import { withLaterClock } from './later-clock.ts';
import { refusalIn, type Subject } from './subject.ts';

/** States are compared after each command up to this size, and less often in proportion beyond it, to bound the cost. */
const comparedBytes = 512;
/** A prime, so that chunk boundaries fall inside the values of a snapshot. */
const chunkBytes = 251;

const determinismAdvice = 'It must not use the clock, randomness, I/O or variables outside the state.';

/** What a command gave. */
interface Output {
  reply: Uint8Array;
  readonly events: string[];
}

/** A snapshot that was begun, and the fingerprint of the state at that moment. */
interface OpenSnapshot {
  readonly reader: SnapshotReader;
  readonly fingerprint: string | undefined;
}

/**
 * Applies the committed commands outside the cluster, to several copies of the state that must agree. So a mistake in the user's
 * code shows at the command that causes it and under its own name, whether or not a fault would have revealed it.
 */
export class Model {
  private readonly subject: Subject;
  private readonly invariant: ResolvedFuzzOptions['invariant'];
  private readonly reference: StateMachine;
  /** Runs with another clock. */
  private readonly twin: StateMachine;
  /** The copy that the user's checks get. It is never compared, because a check may change it, for example by sorting. */
  private readonly shown: StateMachine;
  /** Replaced at each comparison, by a machine that is restored from a snapshot of the reference. */
  private restored: StateMachine | undefined;
  private open: OpenSnapshot | undefined;
  private version = 1;
  private snapshotBytes = 0;
  private uncompared = 0;

  constructor(subject: Subject, invariant: ResolvedFuzzOptions['invariant']) {
    this.subject = subject;
    this.invariant = invariant;
    this.reference = subject.create('reference');
    this.twin = withLaterClock(() => subject.create('twin'));
    this.shown = subject.create('shown');
  }

  /** The state for the user's checks. */
  get state(): unknown {
    const state = this.subject.stateOf(this.shown);
    // A patch names positions, so it would not fit a list that a check has sorted.
    return this.subject.hasMutations ? JSON.parse(JSON.stringify(state)) : state;
  }

  /** The state for a report, if it can be printed. */
  get stateText(): string | undefined {
    return this.subject.isPlain ? valueText(this.subject.stateOf(this.reference), 1000) : undefined;
  }

  /**
   * Applies a command, or the patch of the mutation that a client has `sent`, and passes on its reply before it checks anything. Throws a
   * {@link Finding} if a check fails.
   */
  apply(command: Uint8Array, stamp: Stamp, { sent, replied }: { sent: unknown; replied: (reply: Uint8Array) => void }): void {
    this.activate(stamp.version ?? 1);
    const output = applyTo(this.reference, new Uint8Array(command), stamp);
    const refusal = refusalIn(this.subject, output.reply);
    const isRefused = refusal !== undefined;
    const reply = isRefused ? undefined : this.replyOf(output);
    replied(output.reply);
    // The simulator sees only the one exception a minute that a leader logs, so a harmless exception could hide this one.
    if (isRefused && brokenMutationRule.test(refusal.message)) throw new Finding('mutation-returns', refusal.message);
    const lent = new Uint8Array(command);
    const again = withLaterClock(() => applyTo(this.twin, lent, stamp));
    // A replica reuses its buffers too, so a state that keeps a view of the command must not pass.
    lent.fill(0);
    this.compareOutputs('deterministic-apply', output, again);
    // The snapshot is read only now, because it must not show the commands after its beginning.
    this.restore();
    const afterRestore = this.restored && applyTo(this.restored, new Uint8Array(command), stamp, this.restoreCheck);
    this.uncompared += 1;
    if (this.uncompared * comparedBytes >= this.snapshotBytes) this.compareStates();
    if (afterRestore !== undefined) this.compareOutputs(this.restoreCheck, output, afterRestore);
    const { invariant, subject, restored } = this;
    applyTo(this.shown, new Uint8Array(command), stamp);
    if (invariant === undefined || isRefused) return;
    const last = { command: subject.hasMutations ? sent : subject.decodeCommand(command), reply, stamp };
    check('state-invariant', 'the invariant', () => invariant(this.state, last));
    if (!subject.isPlain && restored !== undefined)
      check('whole-snapshots', 'after a restore from a snapshot, the invariant', () => invariant(restored, last));
  }

  /** Runs a query on the committed state, and throws a {@link Finding} if the query has a mistake. */
  query(query: unknown): void {
    // The members upgrade as soon as they have started, but the model does so only with the first command.
    if (this.version < (this.shown.version ?? 1)) return;
    attempt('query-returns', `the read of ${valueText(query)}`, () => this.subject.query(this.shown, query));
  }

  /** Makes the comparisons that are still due at the end of a run. */
  finish(): void {
    this.restore();
    this.compareStates();
    this.restore();
  }

  /** A plain state that was restored is known to be equal, so only `apply` can make it differ afterwards. */
  private get restoreCheck(): InvariantName {
    return this.subject.isPlain ? 'deterministic-apply' : 'whole-snapshots';
  }

  private activate(version: number): void {
    if (version <= this.version) return;
    this.restore();
    this.version = version;
    attempt('apply-returns', `the upgrade to version ${version}`, () => {
      for (const machine of [this.reference, this.restored, this.shown]) machine?.versionActivated?.(version);
      withLaterClock(() => this.twin.versionActivated?.(version));
    });
  }

  private replyOf({ reply }: Output): unknown {
    try {
      return this.subject.decodeReply(reply);
    } catch (error) {
      const text = (error as Error).message.replace(/^E_\w+: /u, '');
      throw new Finding(text.startsWith('After this command') ? 'whole-snapshots' : 'apply-returns', text);
    }
  }

  private compareOutputs(invariant: InvariantName, one: Output, other: Output): void {
    if (!areEqual(one.reply, other.reply)) {
      const replies = [one, other].map((output) => valueText(this.replyOf(output)));
      throw differing(invariant, `replies: ${replies.join(' and ')}`);
    }
    const events = [one, other].map((output) => `[${output.events.join(', ')}]`);
    if (events[0] !== events[1]) throw differing(invariant, `events: ${events.join(' and ')}`);
  }

  private compareStates(): void {
    const { reference, twin, restored } = this;
    this.uncompared = 0;
    const reader = this.snapshotOf(reference);
    const fingerprint = this.fingerprintOf(reference);
    this.open = { reader, fingerprint };
    if (fingerprint === undefined) {
      // Two machines with the same history write the same bytes. That need not hold for a restored one.
      const [one, other] = [reference, twin].map((machine) => checksumOf(chunksOf(this.snapshotOf(machine))));
      if (one !== other) throw differing('deterministic-apply', 'snapshots');
      return;
    }
    const difference = this.differenceTo(fingerprint, twin);
    if (difference !== undefined) throw differing('deterministic-apply', `states: ${difference}`);
    const drift = restored && this.differenceTo(fingerprint, restored);
    if (drift !== undefined) throw differing(this.restoreCheck, `states: ${drift}`);
  }

  private restore(): void {
    if (this.open === undefined) return;
    const { reader, fingerprint } = this.open;
    this.open = undefined;
    const chunks = chunksOf(reader);
    this.snapshotBytes = chunks.reduce((sum, { length }) => sum + length, 0);
    const machine = this.subject.create('restored');
    attempt('whole-snapshots', 'restore', () => {
      const sink = machine.restore(reader.version ?? machine.version);
      for (const chunk of chunks) sink.write(chunk);
      sink.finish();
      machine.versionActivated?.(this.version);
    });
    this.restored = machine;
    const difference = this.differenceTo(fingerprint, machine);
    if (difference === undefined) return;
    const advice = 'A snapshot must hold the whole state as it was when snapshot() was called, although commands continue.';
    throw new Finding('whole-snapshots', `the restored state differs from the original: ${difference}. ${advice}`);
  }

  private snapshotOf(machine: StateMachine): SnapshotReader {
    return attempt('whole-snapshots', 'taking a snapshot', () => machine.snapshot(this.version));
  }

  private fingerprintOf(machine: StateMachine): string | undefined {
    return attempt('whole-snapshots', 'hashing the state', () => this.subject.fingerprint(machine));
  }

  private differenceTo(expected: string | undefined, machine: StateMachine): string | undefined {
    const actual = this.fingerprintOf(machine);
    if (expected === undefined || actual === undefined || actual === expected) return undefined;
    if (!this.subject.isPlain) return `stateHash() is ${expected} in one and ${actual} in the other`;
    return firstDifference(JSON.parse(expected), JSON.parse(actual), 'state');
  }
}

/** True if the bytes are equal. */
export function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, i) => byte === other[i]);
}

function differing(invariant: InvariantName, what: string): Finding {
  if (invariant === 'deterministic-apply')
    return new Finding(invariant, `two runs of apply on the same commands gave different ${what}. ${determinismAdvice}`);
  const advice = 'The snapshot lacks a part of the state or shows later commands, or apply is not deterministic.';
  return new Finding(invariant, `the original and a machine restored from its snapshot gave different ${what}. ${advice}`);
}

function applyTo(machine: StateMachine, command: Uint8Array, stamp: Stamp, invariant: InvariantName = 'apply-returns'): Output {
  const output: Output = { reply: new Uint8Array(0), events: [] };
  const out = {
    awaited: true,
    reply: (result: Uint8Array): void => void (output.reply = new Uint8Array(result)),
    emit: (event: object): void => void output.events.push(valueText(event, Infinity)),
  };
  const what = invariant === 'whole-snapshots' ? 'after a restore from a snapshot, apply' : 'apply';
  const apply: (...values: Parameters<StateMachine['apply']>) => unknown = machine.apply.bind(machine);
  const result = attempt(invariant, what, () => apply(command, stamp, out));
  refusePromise(invariant, what, result);
  return output;
}

function chunksOf(reader: SnapshotReader): readonly Uint8Array[] {
  return attempt('whole-snapshots', 'reading a snapshot', () => {
    const chunks: Uint8Array[] = [];
    // A reader may reuse its buffer.
    for (let chunk = reader.next(chunkBytes); chunk !== undefined; chunk = reader.next(chunkBytes))
      chunks.push(new Uint8Array(chunk));
    reader.close();
    return chunks;
  });
}

function checksumOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, chunk) => crc32(chunk, sum), 0);
}
