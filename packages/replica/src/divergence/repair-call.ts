import { isFailure } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode, Index, LinkId, MemberId } from '@quorate/interface';
import type { StateRepair } from '@quorate/runtime';
import { envelopeKinds } from '../apply/envelope.ts';
import type { GuardedReader } from '../apply/guarded-machine.ts';
import { memberName } from '../membership/member-name.ts';
import { replicaStateOf } from '../snapshots/replica-state-of.ts';
import { splitReplicaState } from '../snapshots/snapshot-format.ts';
import { SnapshotSlices } from '../snapshots/snapshot-slices.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import { repairSteps, type SendRepair } from './repair-target.ts';

interface Request {
  /** The members that could not apply a patch, if only they are to take the state. */
  readonly only?: readonly MemberId[] | undefined;
  readonly deadlineMs: number;
  readonly send: SendRepair;
  readonly nextToken: () => number;
  readonly isCanceled: () => boolean;
  readonly done: (error: ConsensusError | undefined) => void;
}

/**
 * Makes all members take this member's state. They stop applying at a common index, replace their states there, and go on. Each then takes
 * a snapshot and drops the log before it, so that neither a restart nor a new member computes another state again. A state on disk is not
 * sent: the members that differ learn that they must be replaced.
 *
 * Each order waits for the answers of all members to the one before. Nothing records the repair, so none of them may be absent.
 */
export class RepairCall<M> {
  deadlineMs: number;
  private readonly parts: DivergenceParts<M>;
  private readonly request: Request;
  private readonly links: ReadonlyMap<MemberId, LinkId | undefined>;
  private awaited = new Set<MemberId>();
  private step = 0;
  private token = 0;
  private index: Index = 0;
  private needsEntry = false;
  private unsent: Uint8Array = new Uint8Array(0);
  private source: { readonly reader: GuardedReader; readonly slices: SnapshotSlices } | undefined;

  constructor(parts: DivergenceParts<M>, request: Request) {
    const { member, links } = parts;
    this.parts = parts;
    this.request = request;
    // Commands wait while the members find a common index, so one that hangs or lags must not use up the whole timeout.
    this.deadlineMs = Math.min(request.deadlineMs, member.now() + member.options.limits.requestTimeoutMs / 2);
    this.links = new Map(this.members.map((id) => [id, links.linkOf(id)]));
  }

  private get members(): readonly MemberId[] {
    const { roster, options } = this.parts.member;
    const { only } = this.request;
    return only === undefined ? roster.config.members.map(({ id }) => id) : [options.self, ...only];
  }

  answered(from: MemberId, { step, token, value }: StateRepair): void {
    if (token !== this.token) return;
    this.awaited.delete(from);
    this.index = Math.max(this.index, value);
    if (step !== repairSteps.refused) return;
    const why =
      this.step === repairSteps.store
        ? 'could not take a snapshot. Fix the cause that its log names, and repeat the call'
        : 'is busy with catching up, an upgrade or another such call. Repeat the call when that is over';
    this.fail('E_UNAVAILABLE', `${this.nameOf(from)} ${why}.`);
  }

  proceed(now: number): void {
    const obstacle = this.obstacle(now);
    if (obstacle !== undefined) return this.fail(...obstacle);
    if (this.needsEntry) this.submitEntry();
    if (this.awaited.size > 0) return;
    if (this.step === 0) return this.order(repairSteps.hold, Math.ceil(Math.min(this.request.deadlineMs - now, 2 ** 31)));
    if (this.step === repairSteps.hold) return this.order(repairSteps.reach, this.index);
    if (this.step === repairSteps.store) return this.end(undefined);
    if (this.step !== repairSteps.replace) return this.sendState();
    this.submitEntry();
    this.order(repairSteps.store, 0);
  }

  fail(code: ConsensusErrorCode, text: string): void {
    this.end(this.parts.member.error(code, text, this.step < repairSteps.replace ? 'not-applied' : 'unknown'));
  }

  private obstacle(now: number): readonly [ConsensusErrorCode, string] | undefined {
    const { member, links, features } = this.parts;
    if (this.request.isCanceled()) return ['E_ABORTED', 'the caller stopped waiting.'];
    if (this.request.only !== undefined && member.patches?.failure !== undefined)
      return ['E_STATE_MACHINE', 'this member has failed to apply a patch too.'];
    for (const id of this.members) {
      if (id === member.options.self) continue;
      const [name, link] = [this.nameOf(id), links.linkOf(id)];
      if (link === undefined || link !== this.links.get(id))
        return ['E_UNAVAILABLE', `${name} is not connected, and would keep its state. Start or remove it, and repeat the call.`];
      if (!features.has(id, 'stateRepairs'))
        return ['E_VERSION', `${name} runs an older release, or does not compare states. Deploy this program there first.`];
    }
    if (now < this.deadlineMs) return undefined;
    const who = [...this.awaited].map((id) => this.nameOf(id)).join(', ') || 'the members';
    const advice = now < this.request.deadlineMs ? 'once all have caught up' : 'with a higher timeoutMs';
    return ['E_TIMEOUT', `${who} did not take the state in time. Repeat the call ${advice}.`];
  }

  private sendState(): void {
    const { member, apply } = this.parts;
    if (this.source === undefined) {
      this.deadlineMs = this.request.deadlineMs;
      if (member.options.stateMachine.durable !== undefined) return this.order(repairSteps.replace, 0);
      const reader = member.machine.snapshot();
      if (reader === undefined) return this.fail('E_STATE_MACHINE', "the state machine's snapshot failed. See the log event.");
      const { head, ids } = splitReplicaState(replicaStateOf(apply, member.versionInForce));
      this.source = { reader, slices: new SnapshotSlices(reader, head, member.options.host, ids) };
      this.unsent = head;
    }
    const { reader, slices } = this.source;
    const { sliceMs, snapshotChunkBytes } = member.options.limits;
    if (this.unsent.length === 0 && slices.isEnded) return this.order(repairSteps.replace, 0);
    const bytes = this.unsent.length > 0 ? this.unsent : slices.next(member.now() + sliceMs);
    if (isFailure(bytes)) return this.fail('E_STATE_MACHINE', bytes.text);
    this.unsent = bytes.subarray(snapshotChunkBytes);
    // The bytes are copied, because the buffers of slices are reused.
    this.order(repairSteps.write, reader.version, bytes.slice(0, snapshotChunkBytes));
  }

  /** The snapshots need an entry after the common index. Opening a session is one that the state machine never sees. */
  private submitEntry(): void {
    this.needsEntry = false;
    this.parts.proposals.submit({
      kind: envelopeKinds.openSession,
      command: new Uint8Array(0),
      position: undefined,
      deadlineMs: this.deadlineMs,
      receiver: (error) => void (this.needsEntry = error !== undefined),
      token: 0,
      urgent: true,
    });
  }

  private order(step: number, value: number, raw?: Uint8Array): void {
    [this.step, this.token, this.awaited] = [step, this.request.nextToken(), new Set(this.links.keys())];
    for (const id of this.links.keys()) this.request.send(id, { step, token: this.token, value }, raw);
  }

  private end(error: ConsensusError | undefined): void {
    if (this.source?.slices.isEnded === false) this.source.reader.close();
    if (this.step > 0) this.order(repairSteps.end, 0);
    this.request.done(error);
  }

  private nameOf(id: MemberId): string {
    return memberName(this.parts.member.roster.config, id);
  }
}
