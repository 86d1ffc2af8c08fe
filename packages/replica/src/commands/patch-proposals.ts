import { ConsensusError, invariant } from '@quorate/interface';
import type { RoleChange, Stamp } from '@quorate/interface';
import type { Forward } from '@quorate/runtime';
import type { Apply } from '../apply/apply.ts';
import { envelopeKinds, EnvelopeReader, hasId } from '../apply/envelope.ts';
import type { Uses } from '../components.ts';
import { applicationOf, type Patches, type Shape } from '../deploys/application.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PeerLinks } from '../peers/links.ts';
import { tooLate } from '../intake/backlog.ts';
import { type Call, CallOrder } from './call-order.ts';
import { LongCalls, longCallText } from './long-calls.ts';
import { prepareCommand, wrongLeader, type PrepareParts } from './prepare-command.ts';

export type PatchParts<M> = PrepareParts<M> & {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'sessions' | 'commandIds' | 'tenure'>;
  readonly links: PeerLinks;
};

/** Stands for a command that was not run. The interpreter answers it as a repetition, or else has it sent again. */
const notRun = new Uint8Array(0);
const tooLong = { code: 'E_STATE_MACHINE', text: longCallText } as const;

/**
 * Lets the leader run mutations, each on the state that the patches before it will leave. Such a chain of patches begins on a settled leader
 * that has applied its whole log. Safety rests on the base that each patch names: a wrong prediction here only makes patches stale.
 */
export class PatchProposals<M> {
  readonly order: CallOrder<M>;
  readonly longCalls: LongCalls<M>;
  private readonly parts: PatchParts<M>;
  private readonly patches: Patches;
  private readonly shape: Shape | undefined;
  private readonly reader = new EnvelopeReader();
  /** The ids of the patches in flight, and the last number of each session among them. */
  private readonly claims = new Map<string | number, number>();
  private role: RoleChange | undefined;
  /** True once a command has been put off. Those behind it must not overtake it, so the chain ends. */
  private isFull = false;
  /** True if `reader` holds a call that has run since the last `ran`. */
  private hasRun = false;
  private chains = 0;
  private ordinal = 0;
  private index = 0;

  constructor(parts: PatchParts<M>, patches: Patches) {
    this.parts = parts;
    this.patches = patches;
    this.shape = applicationOf(parts.member.options.stateMachine)?.shape;
    this.order = new CallOrder(parts.member);
    this.longCalls = new LongCalls(parts.member, parts.links);
  }

  /** Begins a chain if possible, and returns true while commands must wait for that. */
  holdsCommands(hasOpenRuns: boolean): boolean {
    const { member, apply } = this.parts;
    if (this.role !== member.role || this.isFull) this.endChain();
    if (this.role?.leader !== member.role?.leader) this.order.leaderChanged();
    this.role = member.role;
    if (this.patches.isOpen || !member.leading) return false;
    if (member.role?.settled !== true) return true;
    if (hasOpenRuns || apply.applied < (member.core?.status().last ?? 0)) return true;
    this.claims.clear();
    this.ordinal = this.index = 0;
    const name = [member.options.self, member.identity?.incarnation ?? 0, ++this.chains].map((part) => part.toString(36));
    this.patches.open(name.join('.'), member.options.limits.commandBytes);
    return false;
  }

  /** Called when the next entry will not follow the last patch directly. */
  endChain(): void {
    this.isFull = false;
    this.patches.close();
  }

  /** Called for each skipped patch in the log. While a chain is open, `prepare` has seen that coming. */
  skipped(call: Call): void {
    if (this.parts.member.leading && !this.patches.isOpen) this.order.putOff(call);
  }

  /** Called for a forwarded batch that its sender will send again. */
  refused({ lengths }: Forward, raw: Uint8Array): void {
    if (this.reader.read(raw, raw.length - (lengths.at(-1) ?? 0), raw.length) === 'ok') this.order.putOff(this.reader);
  }

  /** Returns the patch that the leader must propose for the command in a stamped envelope. */
  prepare(
    envelope: Uint8Array,
    { clusterMs, wallMs }: Pick<Stamp, 'clusterMs' | 'wallMs'>,
    isLate: boolean,
  ): Uint8Array | ConsensusError {
    const { member, apply } = this.parts;
    const { reader, patches } = this;
    if (member.wrongState !== undefined) return wrongLeader(member);
    const obstacle = this.shapeObstacle();
    if (obstacle !== undefined) return member.error('E_VERSION', obstacle, 'not-applied');
    invariant(patches.isOpen && reader.read(envelope) === 'ok', 'only a valid command joins a chain that has begun');
    const tooOld = this.shape?.versionProblem();
    // The new fields must be stored before the version that the program waits for.
    if (tooOld !== undefined && !patches.isPrelude(reader.command())) return member.error('E_VERSION', tooOld, 'not-applied');
    const claim = claimOf(reader);
    // A small command can have a large patch, which no limit on commands has counted.
    const maxPendingBytes = member.memory.isOverbooked ? 0 : member.options.limits.core.windowBytes;
    this.isFull ||= patches.pendingBytes > maxPendingBytes;
    const isPutOff = this.isFull || this.order.wouldOvertake(reader);
    if (isPutOff) this.order.putOff(reader);
    if (isPutOff || this.isSkipped(claim)) return notRun;
    // Entries of the replica may come between, so these numbers are lower bounds. They still increase along the log.
    const [ordinal, index] = [Math.max(this.ordinal, apply.ordinal) + 1, Math.max(this.index, apply.applied) + 1];
    const stamp = { clusterMs, wallMs, ordinal, index };
    // The refusal goes through the log like an exception, so it uses up the call's id or number, and no other attempt can commit.
    patches.refuse(this.longCalls.has(reader) ? tooLong : isLate ? tooLate : undefined);
    this.hasRun = true;
    const patch = prepareCommand(this.parts, reader.command(), stamp);
    if (patch instanceof ConsensusError) return patch;
    [this.ordinal, this.index] = [ordinal, index];
    patches.proposed(claim === undefined ? undefined : this.claim(claim, reader.sessionSequence));
    return patch;
  }

  /** Takes the duration of the latest command, whether or not it has reached `prepare`. */
  ran(durationMs: number): void {
    if (this.hasRun) this.longCalls.ran(this.reader, durationMs);
    this.hasRun = false;
  }

  private shapeObstacle(): string | undefined {
    const { versionInForce } = this.parts.member;
    const shape = this.patches.history === 'empty' ? this.shape : undefined;
    if (shape === undefined || shape.initialVersion <= versionInForce) return undefined;
    return `the state is new, and the leader's initial has the shape of version ${shape.initialVersion}, but version ${versionInForce} is active. Try again when all members have the newer version.`;
  }

  private claim(key: string | number, number: number): () => void {
    this.claims.set(key, number);
    return () => void (this.claims.get(key) === number && this.claims.delete(key));
  }

  private isSkipped(claim: string | number | undefined): boolean {
    const { reader, claims } = this;
    const { sessions, commandIds, tenure } = this.parts.apply;
    if (reader.number !== 0 && reader.number !== tenure) return true;
    if (typeof claim === 'string') return claims.has(claim) || commandIds.find(claim, reader.clusterMs) !== undefined;
    return claim !== undefined && (claims.get(claim) ?? sessions.lastOf(claim)) !== reader.sessionSequence - 1;
  }
}

function claimOf(reader: EnvelopeReader): string | number | undefined {
  if (hasId(reader.kind)) return reader.id().text;
  return reader.kind === envelopeKinds.sessionCommand ? reader.session : undefined;
}
