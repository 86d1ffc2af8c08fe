import { ConsensusError, invariant, payloadBytes } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import {
  envelopeBytes,
  envelopeKinds,
  EnvelopeStamper,
  envelopeVersion,
  fillerEnvelopeVersion,
  hasId,
  keepsSessionsBit,
  ownEntry,
  patchEnvelopeVersion,
} from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import { CommandSlab } from '../commands/command-slab.ts';
import { prepareCommand } from '../commands/prepare-command.ts';
import { RunBuilder } from '../commands/run-builder.ts';
import { waiterFlags } from '../commands/waiters.ts';
import { applicationOf } from '../deploys/application.ts';
import { featureOfEntry } from '../features/feature-table.ts';
import { tooLate } from './backlog.ts';
import { IdGate } from './id-gate.ts';
import type { IntakeParts } from './intake.ts';
import { type OpenRun, OpenRuns } from './open-runs.ts';
import { isChecked } from './preloading.ts';

type StagingParts<M> = Pick<
  IntakeParts<M>,
  'member' | 'apply' | 'disk' | 'features' | 'clock' | 'forwarding' | 'patches' | 'onNewId'
>;
type Times = Pick<Stamp, 'clusterMs' | 'wallMs'>;

/** The initial size of the slab on a node, where most replicas are idle. */
const smallSlabBytes = 1024;

/** The buffers in which a member collects commands, and in which a leader turns them into the entries that it proposes. */
export class Staging<M> {
  slab: CommandSlab;
  builder: RunBuilder;
  readonly runs: OpenRuns = new OpenRuns();
  private readonly parts: StagingParts<M>;
  private readonly ids: IdGate<M>;
  private stamper = new EnvelopeStamper();
  private nextId = 1;
  /** The version for session commands, which is chosen once for each batch. */
  private sessionVersion: number | undefined;

  constructor(parts: StagingParts<M>) {
    this.parts = parts;
    this.slab = new CommandSlab(parts.member.share && smallSlabBytes);
    this.builder = new RunBuilder(parts.member.options.host.crc32);
    this.ids = new IdGate(parts, () => this.runs.list.reduce((sum, run) => sum + run.count - run.reported, this.builder.count));
  }

  /** Frees the buffers that have grown with the load. Called between batches. */
  trim(): void {
    this.slab = new CommandSlab(smallSlabBytes);
    this.builder = new RunBuilder(this.parts.member.options.host.crc32);
    this.stamper = new EnvelopeStamper();
  }

  stampAt(now: number): Times {
    this.sessionVersion = undefined;
    return { clusterMs: this.parts.clock.stamp(now), wallMs: this.parts.member.options.host.wallMs() };
  }

  /**
   * Stamps one command in place, lets the state machine prepare it, and adds it to the batch. Returns an error if `prepare`
   * fails, the command would enlarge a full state, its id is refused, or a member could not read it.
   */
  addStamped(chunk: Uint8Array, start: number, length: number, stamp: Times, flags = 0): ConsensusError | undefined {
    const { member, features } = this.parts;
    this.stamper.stamp(chunk, stamp.clusterMs, stamp.wallMs, start);
    const kind = chunk[start + 1] as EnvelopeKind;
    const feature = featureOfEntry[kind];
    const obstacle = feature && features.entryObstacle(feature);
    if (obstacle !== undefined) return member.error('E_VERSION', obstacle, 'not-applied');
    if (kind === envelopeKinds.sessionCommand)
      chunk[start] = this.sessionVersion ??= envelopeVersion | (features.entryObstacle('keptSessions') ? 0 : keepsSessionsBit);
    if (!hasId(kind)) return this.addAdmitted(chunk, start, length, stamp, flags);
    const given = chunk.subarray(start, start + length);
    const entry = this.ids.admit(given);
    if (entry instanceof ConsensusError) return entry;
    // Neighbours in one chunk are proposed as one piece.
    return entry === given
      ? this.addAdmitted(chunk, start, length, stamp, flags)
      : this.addAdmitted(entry, 0, entry.length, stamp, flags);
  }

  private addAdmitted(chunk: Uint8Array, start: number, length: number, stamp: Times, flags: number): ConsensusError | undefined {
    const { member, disk, patches } = this.parts;
    const isLimited = member.memory.isFull || disk.isLimiting;
    const { memory } = member;
    const prepares = member.options.stateMachine.prepare !== undefined;
    const kind = chunk[start + 1] as EnvelopeKind;
    const isLate = (flags & waiterFlags.late) !== 0;
    const filler = isLate && patches === undefined ? this.filler() : undefined;
    if (filler !== undefined) {
      this.parts.apply.cost.pendingFillers += 1;
      return this.addWith(chunk.subarray(start, start + envelopeBytes(kind)), filler, fillerEnvelopeVersion);
    }
    if (!(prepares || isLimited) || !isChecked(kind, flags)) {
      memory.proposed(length - envelopeBytes(kind));
      this.builder.add(chunk, start, length);
      return undefined;
    }
    const envelope = chunk.subarray(start, start + length);
    const headBytes = this.parts.forwarding.commandAt(envelope);
    const command = chunk.subarray(start + headBytes, start + length);
    const patch = patches?.prepare(envelope, stamp, isLate);
    const prepared = patch ?? prepareCommand(this.parts, command, stamp);
    if (prepared instanceof ConsensusError) return prepared;
    if (prepared !== command)
      return this.addWith(
        envelope.subarray(0, headBytes),
        prepared,
        patch === undefined ? envelopeVersion : patchEnvelopeVersion,
      );
    memory.proposed(command.length);
    this.builder.add(chunk, start, length);
    return undefined;
  }

  /** Adds an entry that has the envelope of a command, and other contents. */
  private addWith(head: Uint8Array, contents: Uint8Array, version: number): undefined {
    const { slab } = this;
    this.parts.member.memory.proposed(contents.length);
    slab.reserve(head.length + contents.length);
    slab.chunk.set(head, slab.start);
    slab.chunk[slab.start] = version | ((head[0] as number) & keepsSessionsBit);
    slab.chunk.set(contents, slab.start + head.length);
    this.builder.add(slab.chunk, slab.start, head.length + contents.length);
  }

  /** Returns the reply that is logged in place of a late command. Only a plain state has a form for it, so other commands still run. */
  private filler(): Uint8Array | undefined {
    return applicationOf(this.parts.member.options.stateMachine)?.refusalReply(tooLate);
  }

  /** Proposes an entry of the replica itself at once, ahead of the queued commands and regardless of load. Its `sessionCommand` carries only the time. */
  proposeOwn(kind: EnvelopeKind, number: number, onRejected: () => void, command: Uint8Array = new Uint8Array(0)): void {
    const { member, features, patches } = this.parts;
    const feature = featureOfEntry[kind];
    invariant(!feature || !features.entryObstacle(feature), 'the replica proposes only entries that every member can read');
    if (kind === envelopeKinds.useVersion) patches?.endChain();
    const bytes = this.ownEntry(kind, number, command);
    const { clusterMs, wallMs } = this.stampAt(member.now());
    this.stamper.stamp(bytes, clusterMs, wallMs);
    member.memory.proposed(command.length);
    this.builder.add(bytes, 0, bytes.length);
    this.proposeRun({ own: undefined, forwarded: undefined, onRejected });
  }

  /** Like `proposeOwn`, for a command that the state machine prepares. Nothing is proposed if it refuses. */
  proposeAhead(command: Uint8Array, onRejected: () => void): void {
    const { member, apply } = this.parts;
    const bytes = this.ownEntry(envelopeKinds.tenureCommand, apply.tenure, command);
    const error = this.addStamped(bytes, 0, bytes.length, this.stampAt(member.now()), waiterFlags.fenced);
    if (error === undefined) this.proposeRun({ own: undefined, forwarded: undefined, onRejected });
  }

  private ownEntry(kind: EnvelopeKind, number: number, command: Uint8Array): Uint8Array {
    const { options, identity } = this.parts.member;
    // Use a sequence number that no caller's command will ever reach, so that no caller gets this entry's reply.
    const sequence = Number.MAX_SAFE_INTEGER - this.nextId;
    return ownEntry({ kind, origin: options.self, incarnation: identity?.incarnation ?? 0, sequence, number }, command);
  }

  /** Passes the batch to the core. */
  proposeRun({ own, forwarded, onRejected }: Pick<OpenRun, 'own' | 'forwarded' | 'onRejected'>): void {
    const { member } = this.parts;
    const payloads = this.builder.finish();
    const { count, body, ends, checksums } = payloads;
    const firstId = this.nextId;
    this.nextId += count;
    this.runs.list.push({ firstId, count, bytes: payloadBytes(payloads), reported: 0, own, forwarded, onRejected });
    member.counters.proposed += count;
    member.meter.calls += count;
    member.step({ type: 'propose', run: { firstId, count, body, ends, checksums } });
  }
}
