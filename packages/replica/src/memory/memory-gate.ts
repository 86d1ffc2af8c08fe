import type { ConsensusError, MemberId, MemoryUse, Stamp } from '@quorate/interface';
import type { HeldIds } from '../apply/command-id-table.ts';
import { applicationOf, type Patches, type UpgradeRoom } from '../deploys/application.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import { allowanceProblem, type CallMemory, processProblem } from './call-limit.ts';
import { DeleteReserve } from './delete-reserve.ts';
import { IdShare } from './id-share.ts';
import type { InstallLimit } from './install-guard.ts';
import type { MemoryBudget } from './memory-budget.ts';
import { lowerUse, memoryStatus, noMemory, usedShare } from './memory-use.ts';
import type { MemoryLevel, MemoryStatus } from './memory-use.ts';
import { StateMeter } from './state-meter.ts';

/** What a command counts besides its bytes, so that empty ones are not free. */
export const commandOverheadBytes = 64;
/** Commands in flight may take the state beyond its limit by this fraction. */
const overshoot = 1 / 8;
/** The patches of a chain that holds no more than this count only by their bytes. */
const smallChainBytes = 65_536;
/** A smaller copy is not worth a collection of garbage. */
const smallCopyBytes = 2 ** 20;

/**
 * Keeps a replica's state within the memory of every member. The leader decides before it proposes a command, so no local figure
 * ever affects what is committed. Without a budget, everything passes.
 */
export class MemoryGate<M = unknown> {
  /** Replaces the status of a replica whose service enforces a limit through its replicated state. */
  report: (() => MemoryStatus | undefined) | undefined;
  /** Undefined on a node, which reserves memory for a replica before it is added. */
  installLimit: InstallLimit | undefined;
  /** The memory of command ids, which a node's replicas share. */
  ids: IdShare = new IdShare();
  countIds: ((now: number) => HeldIds | undefined) | undefined;
  private readonly member: ReplicaContext<M>;
  private readonly meter: StateMeter;
  private budget: MemoryBudget | undefined;
  private otherNodes: (() => readonly MemoryLevel[]) | undefined;
  /** A peer's limit still holds while it is down, because it must be able to come back. */
  private peerLimits: Map<MemberId, MemoryUse> | undefined;
  private patches: Patches | undefined;
  private pendingBytes = 0;
  private heldBytes = 0;
  private pendingGrowthBytes = 0;
  private upgradeBytes = 0;
  /** How much all commands in flight may add, as of the start of the current batch. */
  private roomBytes = Infinity;
  /** The member with the least room when the current batch began, if it had none. */
  private full: MemoryLevel | undefined;
  private reserve: DeleteReserve | undefined;
  private hasWarned = false;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
    this.meter = new StateMeter(member);
    this.ids.users.add(this);
  }

  /** Must be called before the replica starts. On a node, `otherNodes` returns the levels of the group's other nodes. */
  limitBy(budget: MemoryBudget, otherNodes?: () => readonly MemoryLevel[]): void {
    this.budget = budget;
    this.otherNodes = otherNodes;
    this.ids = budget.ids;
    this.ids.users.add(this);
    this.patches = applicationOf(this.member.options.stateMachine)?.patches;
    if (this.patches !== undefined) this.patches.callLimit = (call, nextBytes) => this.callProblem(budget, call, nextBytes);
    this.replaced(0);
  }

  /** The limit for this member's hello. Nodes tell each other theirs once for all groups, and a state on disk has none. */
  get announcedLimit(): MemoryUse | undefined {
    return this.otherNodes === undefined && !this.member.options.stateMachine.durable ? this.budget?.limit : undefined;
  }

  /** This replica's part of the budget's last measurement. */
  get use(): MemoryUse {
    return this.budget?.useOf(this.meter) ?? noMemory;
  }

  met(peer: MemberId, limit: MemoryUse | undefined): void {
    if (limit === undefined) this.peerLimits?.delete(peer);
    else (this.peerLimits ??= new Map()).set(peer, limit);
  }

  /**
   * Decides whether the next batch may grow the state. Returns how many bytes it may have, or 0 if it must wait for earlier ones.
   * The slow start applies only to this member's own callers, who can wait: a follower has applied it to the batches that it forwards.
   */
  beginBatch(isOwn: boolean): number {
    const { budget } = this;
    if (budget === undefined) return Infinity;
    const level = this.tightest(budget, budget.useForCommands());
    const free = 1 - usedShare(level.use, level.limit);
    this.full = free > 0 ? undefined : level;
    if (free > 0) this.reserve = undefined;
    if (free > overshoot) this.hasWarned = false;
    const room = Math.max(free, 0) + overshoot;
    const { window, isUnknown } = this.meter;
    this.roomBytes = room * level.limit.heapBytes;
    let bytes = (this.roomBytes - budget.pendingGrowthBytes) / window.growth;
    if (isOwn && !isUnknown) bytes = Math.min(bytes, room * window.bytes - this.pendingBytes);
    // Each group may have one command in flight, so that a group without a quorum cannot block the others.
    return Math.max(bytes, this.pendingBytes === 0 ? 1 : 0);
  }

  /** True if the commands in flight have used up the room, which happens within a batch if the leader enlarges them. */
  get isOverbooked(): boolean {
    return (this.budget?.pendingGrowthBytes ?? 0) > this.roomBytes;
  }

  /** True if the commands of the current batch must pass {@link refusal}. */
  get isFull(): boolean {
    return this.full !== undefined;
  }

  /** Returns the error for a command that must not be proposed. */
  refusal(command: Uint8Array, stamp: Stamp): ConsensusError | undefined {
    const { member, full } = this;
    if (full === undefined || !(member.machine.grows(command, stamp) ?? !this.fitsReserve(command, full))) return undefined;
    const { usedBytes, limitBytes } = memoryStatus(full.use, full.limit);
    const remedy = full.use.totalBytes < full.limit.totalBytes ? 'a larger heap' : 'more memory';
    const text = `the state is full: it needs ${usedBytes} bytes on ${full.name}, whose memory allows ${limitBytes}. Delete data, or restart ${full.name} with ${remedy}.`;
    if (!this.hasWarned) member.log('warn', `E_QUOTA: ${text}`);
    this.hasWarned = true;
    member.counters.refused += 1;
    return member.error('E_QUOTA', text, 'not-applied');
  }

  /** Returns a member or node that has no room for another command id. */
  fullOfIds(now: number): { readonly name: string; readonly limit: MemoryUse | undefined } | undefined {
    const { budget, ids } = this;
    const limit = (budget ?? this.installLimit?.source)?.limit;
    if (ids.isFull(limit, now)) return { name: this.member.options.name, limit };
    if (this.otherNodes !== undefined) return this.otherNodes().find((level) => level.isFullOfIds === true);
    return budget && this.otherMembers(budget, noMemory).find((level) => ids.isFull(level.limit, now));
  }

  proposed(commandBytes: number): void {
    this.addPending(commandBytes + commandOverheadBytes);
  }

  applied(commandBytes: number): void {
    // A service that limits its memory itself has no budget, and still leaves the buffers of its commands behind.
    if (this.budget === undefined) return this.installLimit?.source.noteApplied?.(commandBytes + commandOverheadBytes);
    const bytes = commandBytes + commandOverheadBytes;
    this.addPending(-Math.min(bytes, this.pendingBytes));
    this.meter.add(bytes);
    this.meter.window.applied(bytes);
    return this.budget.noteChange(this.meter, bytes);
  }

  /** Notes that none of this replica's proposals is in flight. Those that are lost or skipped never reach `applied`. */
  drained(): void {
    this.addPending(-this.pendingBytes);
  }

  /** Notes that the state was created, restored from a snapshot of this size, or given up. */
  replaced(snapshotBytes: number): void {
    this.drained();
    this.meter.add(snapshotBytes);
    this.upgraded();
  }

  /** Notes that the size of the state has changed without a command. */
  upgraded(): void {
    this.reserveForUpgrade(0);
    this.meter.window.replaced();
    this.budget?.noteChange(this.meter, Infinity);
  }

  /** Returns the room for a trial that begins now, which ends the reservation of the last one. */
  upgradeRoom(): UpgradeRoom | undefined {
    const { budget, member } = this;
    if (budget === undefined) return undefined;
    this.reserveForUpgrade(0);
    const version = member.versionInForce;
    // Each node runs its own trial. The report of one that has just restarted with more memory would be outdated.
    const own = { name: member.options.name, use: budget.use(), limit: budget.limit };
    const { name, use, limit } = this.otherNodes === undefined ? this.tightest(budget) : own;
    const freeBytes = Math.min(limit.heapBytes - use.heapBytes, limit.totalBytes - use.totalBytes) - budget.upgradeBytes;
    return {
      usedBytes: this.use.heapBytes,
      maxBytes: Math.max(Math.floor(this.use.heapBytes + freeBytes), 0),
      name,
      canAllocate: (bytes) =>
        bytes < smallCopyBytes || processProblem({ bytes, least: undefined }, bytes, budget.source, name) === undefined,
      // A follower's trial may end after the activation.
      reserve: (bytes) => this.reserveForUpgrade(member.versionInForce === version ? bytes : 0),
    };
  }

  status(): { readonly memory?: MemoryStatus } {
    const level = this.budget && this.otherNodes === undefined ? this.tightest(this.budget) : undefined;
    const memory = level === undefined ? this.report?.() : memoryStatus(level.use, level.limit);
    return memory === undefined ? {} : { memory };
  }

  private reserveForUpgrade(bytes: number): void {
    if (this.budget !== undefined) this.budget.upgradeBytes += bytes - this.upgradeBytes;
    this.upgradeBytes = bytes;
  }

  private addPending(bytes: number): void {
    if (this.budget === undefined) return;
    this.pendingBytes += bytes;
    // The patches of a chain that has ended take their memory again when they are applied.
    const chainBytes = this.patches?.isOpen === true ? Math.max(this.patches.heldBytes - smallChainBytes, 0) : this.heldBytes;
    const heldBytes = this.pendingBytes === 0 ? 0 : chainBytes;
    this.budget.heldBytes += heldBytes - this.heldBytes;
    this.heldBytes = heldBytes;
    // A short patch can hold large copies, which count double once they are part of the state.
    const growthBytes = Math.max(Math.ceil(this.pendingBytes * this.meter.window.growth), 2 * heldBytes);
    this.budget.pendingGrowthBytes += growthBytes - this.pendingGrowthBytes;
    this.pendingGrowthBytes = growthBytes;
  }

  /** The smallest member sets the allowance, because it must apply the copies that a patch asks for. */
  private callProblem(budget: MemoryBudget, call: CallMemory, nextBytes: number): string | undefined {
    const levels = this.otherNodes?.() ?? this.otherMembers(budget, noMemory);
    const limit = levels.reduce((lowest, level) => lowerUse(lowest, level.limit), budget.limit);
    return (
      allowanceProblem(call, limit, budget.heldBytes) ?? processProblem(call, nextBytes, budget.source, this.member.options.name)
    );
  }

  private fitsReserve(command: Uint8Array, { use, limit }: MemoryLevel): boolean {
    this.reserve ??= new DeleteReserve();
    return this.reserve.admits(command.length, usedShare(use, limit));
  }

  private tightest(budget: MemoryBudget, use = budget.use()): MemoryLevel {
    let tightest: MemoryLevel = { name: this.member.options.name, use, limit: budget.limit };
    for (const level of this.otherNodes?.() ?? this.otherMembers(budget, tightest.use))
      if (usedShare(level.use, level.limit) > usedShare(tightest.use, tightest.limit)) tightest = level;
    return tightest;
  }

  /** All members hold the same state, so this member's use stands for theirs, however far they lag. */
  private otherMembers(budget: MemoryBudget, use: MemoryUse): readonly MemoryLevel[] {
    const { config } = this.member.roster;
    const levels: MemoryLevel[] = [];
    budget.lowestLimit = budget.limit;
    for (const { id } of config.members) {
      const limit = this.peerLimits?.get(id);
      if (limit === undefined || usedShare(budget.limit, limit) <= 1) continue;
      levels.push({ name: memberName(config, id), use, limit });
      budget.lowestLimit = lowerUse(budget.lowestLimit, limit);
    }
    return levels;
  }
}
