import { decodeText } from '@quorate/interface';
import type { Index, Stamp } from '@quorate/interface';
import { type Application, applicationOf, type Patches } from '../deploys/application.ts';
import type { RestoredState } from '../snapshots/snapshot-format.ts';
import { TimeMarks } from '../time/time-marks.ts';
import { CommandIdTable } from './command-id-table.ts';
import { envelopeKinds, EnvelopeReader, hasId } from './envelope.ts';
import { initialTokens, tokensAfter } from './fencing-tokens.ts';
import type { TokenState } from './fencing-tokens.ts';
import { SessionTable } from './session-table.ts';
import type { SessionCheck } from './session-table.ts';

/**
 * What an entry means. Only five verdicts ask something of whoever holds the state machine:
 *
 * - `run`: apply the command, and then call `finish`.
 * - `version-activated`: tell the state machine the version in force.
 * - `seal`: if it is valid, apply no later entry of this era. The logs of a node's groups have none.
 * - `newer-release`, `newer-machine`: stop, because this program cannot follow the log.
 *
 * The others say why the state machine does not see the entry, which matters only to a caller who waits for it.
 */
export type Verdict =
  | 'run'
  | 'version-activated'
  | 'seal'
  | 'newer-release'
  | 'newer-machine'
  | 'malformed'
  | 'old-version'
  | 'session-opened'
  | 'tenure-begun'
  | 'tenure-over'
  | 'id-used'
  | 'stale-patch'
  | Exclude<SessionCheck, 'fresh'>;

/**
 * Decides what each entry of a log means, and keeps the replicated state that lies outside the state machine. That state depends only on
 * the log. Running replicas and salvages both use this class, so they cannot disagree on a kind of entry.
 */
export class Interpreter {
  ordinal = 0;
  clusterMs = 0;
  wallMs = 0;
  /** The ordinal of the latest `beginTenure` command, or 0 if there was none. */
  tenure = 0;
  /** The ordinal with which a restored cluster has begun, or that of the patch that has then stored its new fields. It is not replicated. */
  restoredOrdinal = -1;
  tokens: TokenState = initialTokens;
  readonly sessions: SessionTable = new SessionTable();
  readonly commandIds: CommandIdTable = new CommandIdTable();
  /** The times of past ordinals. Only leader tasks need them, so they begin with the first tenure. */
  readonly marks: TimeMarks = new TimeMarks();
  /** Holds the envelope of the current entry. */
  reader: EnvelopeReader = new EnvelopeReader();
  private readonly patches: Patches | undefined;
  private readonly storedReply: Application['storedReply'] | undefined;
  private readonly owner: { versionInForce: number };
  private readonly machine: { readonly version: number };

  /** It keeps the active version of `machine` in `owner`. */
  constructor(owner: { versionInForce: number }, machine: { readonly version: number }) {
    this.owner = owner;
    this.machine = machine;
    this.patches = applicationOf(machine)?.patches;
    this.storedReply = applicationOf(machine)?.storedReply;
  }

  /** True if the reply to the current command becomes part of the replicated state. */
  get storesReply(): boolean {
    return this.reader.kind === envelopeKinds.sessionCommand || hasId(this.reader.kind);
  }

  /**
   * If an entry activates a version of a plain state, this takes a step of its upgrade, which nothing sees before `begin`. Returns true once
   * no step is left. A caller that skips this gets all steps at once.
   */
  prepare(bytes: Uint8Array, start: number, end: number): boolean {
    const { reader, patches, owner } = this;
    if (patches === undefined || bytes[start + 1] !== envelopeKinds.useVersion) return true;
    if (reader.read(bytes, start, end) !== 'ok' || reader.number > this.machine.version) return true;
    // A program's `upgrade` can tell its activation from a trial by the version in `status()`.
    const active = owner.versionInForce;
    owner.versionInForce = Math.max(active, reader.number);
    const isPrepared = patches.prepareUpgrade(reader.number);
    owner.versionInForce = active;
    return isPrepared;
  }

  /** Takes the entry at `index`, whose payload lies from `start` up to `end`. A plain command allocates nothing here. */
  begin(bytes: Uint8Array, start: number, end: number, index: Index): Verdict {
    const { reader } = this;
    const check = reader.read(bytes, start, end);
    if (check !== 'ok') return check === 'version' ? 'newer-release' : check;
    if (reader.isPatch && this.patches === undefined) return 'newer-release';
    // A seal changes no state, so the state before it is also the state at the base of the next era.
    if (reader.kind === envelopeKinds.seal) return 'seal';
    this.ordinal += 1;
    if (reader.clusterMs > this.clusterMs) {
      this.clusterMs = reader.clusterMs;
      this.commandIds.expire(this.clusterMs);
    }
    this.wallMs = reader.wallMs;
    if (this.tenure !== 0 || reader.kind === envelopeKinds.beginTenure) this.marks.advance(this.ordinal - 1, this.clusterMs);
    return reader.isPatch ? this.judgePatch(this.patches as Patches, index) : this.judge(index);
  }

  /** A patch that was made on another state touches neither its session nor its id. An empty patch stands for a command that was not run. */
  private judgePatch(patches: Patches, index: Index): Verdict {
    const patch = this.reader.command();
    const verdict = patch.length === 0 || patches.follows(patch, this.ordinal) ? this.judge(index) : 'stale-patch';
    if (patch.length === 0) return verdict === 'run' ? 'stale-patch' : verdict;
    if (verdict !== 'run') patches.close();
    // A leader task sends no command before its tenure has begun, so a first entry of this kind is the patch with the new fields.
    else if (this.ordinal === this.restoredOrdinal + 1 && this.reader.kind === envelopeKinds.tenureCommand)
      this.restoredOrdinal += 1;
    return verdict;
  }

  private judge(index: Index): Verdict {
    const { reader } = this;
    switch (reader.kind) {
      case envelopeKinds.command:
        return 'run';
      case envelopeKinds.sessionCommand:
        return this.inSession();
      case envelopeKinds.openSession:
        this.sessions.open(this.ordinal, this.clusterMs, decodeText(reader.command()));
        return 'session-opened';
      case envelopeKinds.beginTenure:
        this.tenure = this.ordinal;
        this.tokens = tokensAfter(this.tokens, reader.command(), { index, ordinal: this.ordinal, wallMs: this.wallMs });
        return 'tenure-begun';
      case envelopeKinds.useVersion:
        return this.useVersion(reader.number);
      // A deposed leader may have proposed a command that a later leader has committed. The reason for it may no longer hold.
      case envelopeKinds.tenureCommand:
        return reader.number === this.tenure ? 'run' : 'tenure-over';
      case envelopeKinds.idCommand:
        return this.withId();
      case envelopeKinds.keptIdCommand:
        if (reader.retentionMs > 0) this.commandIds.keepFor(reader.retentionMs, this.clusterMs);
        return this.withId();
      case envelopeKinds.seal:
        return 'seal';
      default:
        // A new kind of entry does not compile until it has a case.
        return reader.kind satisfies never;
    }
  }

  stampAt(index: Index): Stamp {
    return { clusterMs: this.clusterMs, wallMs: this.wallMs, ordinal: this.ordinal, index, version: this.owner.versionInForce };
  }

  /** Takes the state machine's reply to the current command. */
  finish(reply: Uint8Array): void {
    const { reader } = this;
    if (reader.kind === envelopeKinds.sessionCommand)
      this.sessions.store(reader.session, reader.sessionSequence, this.storedReply?.(reply) ?? reply, reader.keepsSessions);
    else if (hasId(reader.kind)) this.commandIds.add(reader.id(), this.clusterMs, reply);
  }

  restore(state: RestoredState): void {
    this.ordinal = state.ordinal;
    this.clusterMs = state.clusterMs;
    this.wallMs = state.wallMs;
    this.restoredOrdinal = state.wallMs === 0 && state.ordinal > 0 ? state.ordinal : -1;
    this.tenure = state.tenure;
    this.tokens = state.tokens ?? initialTokens;
    this.marks.restore(state.marks, state.tenure === 0 ? undefined : state.clusterMs);
    this.owner.versionInForce = state.version;
    this.sessions.replace(state.sessions);
    this.commandIds.replace(state.commandIds);
  }

  private withId(): Verdict {
    const { reader } = this;
    if (reader.number !== 0 && reader.number !== this.tenure) return 'tenure-over';
    return this.commandIds.find(reader.id().text, this.clusterMs) === undefined ? 'run' : 'id-used';
  }

  private inSession(): Verdict {
    const { session, sessionSequence, lowestUnanswered } = this.reader;
    const check = this.sessions.check(session, sessionSequence, this.clusterMs);
    if (check !== 'fresh') return check;
    this.sessions.trim(session, lowestUnanswered);
    if (!this.reader.isFiller) return 'run';
    // From here on a filler is like the repetition of a command that has failed. The copy lets go of the entry's buffer.
    this.sessions.store(session, sessionSequence, this.reader.command().slice(), this.reader.keepsSessions);
    return 'duplicate';
  }

  /** A version that is not higher than the active one is ignored, because two leaders may both have proposed one. */
  private useVersion(version: number): Verdict {
    if (version > this.machine.version) return 'newer-machine';
    if (version <= this.owner.versionInForce) return 'old-version';
    this.owner.versionInForce = version;
    return 'version-activated';
  }
}
