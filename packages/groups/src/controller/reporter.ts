import { sameEpoch } from '@quorate/interface';
import type { Epoch, MemberId } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import type { NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';
import { LentLeaders, type SlownessReport } from './lent-leaders.ts';

/** What a node knows about its replicas and its connections. Reports are not replicated, and safety never depends on them. */
export interface Report extends SlownessReport {
  /** True if the report replaces all earlier ones. Otherwise it is about the replicas that have changed since the last one. */
  readonly isFull: boolean;
  /** The replicas that lead, each with the size of its snapshot in bytes. */
  readonly leaders: readonly (readonly [MemberId, number])[];
  readonly failed: readonly MemberId[];
  /** The replicas that neither lead nor have failed. A full report omits them. */
  readonly others: readonly MemberId[];
  /** The replicas that cannot discard entries, with the cause. Only a full report has them, and only if there are any. */
  readonly stuck?: readonly (readonly [MemberId, 'disk' | 'snapshot' | 'state'])[];
  /** All nodes that the sender is connected to. */
  readonly reachable: readonly NodeId[];
  /** Present in the last report of a node that is shutting down, which must not be given its leaderships back. */
  readonly isStopping?: true;
}

/** Returns this node's report about some of its replicas, or a full one. */
export function reportOf(context: ControlContext, changed?: Iterable<HostedReplica>): Report {
  const { replicas, directoryReplica, network } = context;
  const hosted = [...(changed ?? replicas.all())];
  const members = (test: (one: HostedReplica) => boolean): MemberId[] => hosted.filter(test).map(({ member }) => member);
  const stuck = changed === undefined ? hosted.flatMap(stuckEntry) : [];
  return {
    isFull: changed === undefined,
    ...(stuck.length > 0 && { stuck }),
    leaders: hosted.filter(leads).map(({ member, replica }) => [member, replica ? replica.hooks.outline().snapshot.bytes : 0]),
    failed: members(({ needsReplacing }) => needsReplacing),
    others: changed === undefined ? [] : members((one) => !leads(one) && !one.needsReplacing),
    reachable: directoryReplica.hooks.outline().config.members.flatMap(({ id }) => (network.isUp(id) ? id : [])),
  };
}

function stuckEntry({ member, replica, state }: HostedReplica): NonNullable<Report['stuck']> {
  if (state === 'running' && replica?.hooks.stateProblem() !== undefined) return [[member, 'state']];
  const disk = state === 'running' ? replica?.hooks.disk : undefined;
  disk?.update();
  if (disk?.isFull === true) return [[member, 'disk']];
  return disk?.isFailing === true ? [[member, 'snapshot']] : [];
}

function leads({ isLeader, state, needsReplacing }: HostedReplica): boolean {
  return isLeader && state === 'running' && !needsReplacing;
}

/** Keeps the directory's leader informed. It sends a full report to each new leader, and from then on only changes. */
export class Reporter {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  private readonly lent: LentLeaders;
  private readonly changed = new Set<HostedReplica>();
  private leader: { readonly node: NodeId; readonly epoch: Epoch } | undefined;
  private needsFull = true;
  private hasNews = false;
  private isSending = false;

  constructor(context: ControlContext) {
    this.context = context;
    this.lent = new LentLeaders(context);
    this.alarm = new Alarm(context.host, () => this.send());
  }

  onLeader(node: NodeId | undefined, epoch: Epoch): void {
    if (this.leader !== undefined && node === this.leader.node && sameEpoch(epoch, this.leader.epoch)) return;
    this.leader = node === undefined ? undefined : { node, epoch };
    this.startOver();
  }

  /** The leader forgets a node's report when their connection ends. */
  onConnection(node: NodeId): void {
    if (node === this.leader?.node) this.startOver();
    else this.wake();
  }

  onReplica(hosted: HostedReplica): void {
    if (!this.needsFull) this.changed.add(hosted);
    this.wake();
  }

  onPeriod(): void {
    if (this.lent.endPeriod()) this.wake();
  }

  /** Like `reportOf`, with what the placer must know of this node's slowness. */
  report(changed?: Iterable<HostedReplica>): Report {
    return { ...reportOf(this.context, changed), ...this.lent.report() };
  }

  stop(): void {
    const { requests, host, electionTimeoutMs } = this.context;
    const report: Report = { isFull: true, leaders: [], failed: [], others: [], reachable: [], isStopping: true };
    this.alarm.stop();
    if (this.leader !== undefined)
      requests.ask(this.leader.node, 'report', report, host.monotonicMs() + electionTimeoutMs, () => {});
  }

  private startOver(delayMs?: number): void {
    this.needsFull = true;
    this.changed.clear();
    this.wake(delayMs);
  }

  private wake(delayMs = this.context.electionTimeoutMs / 50): void {
    this.hasNews = true;
    this.alarm.setIn(delayMs);
  }

  private send(): void {
    const { requests, network, host, self, electionTimeoutMs } = this.context;
    const node = this.leader?.node;
    if (node === undefined || this.isSending || (node !== self && !network.isUp(node))) return;
    const report = this.report(this.needsFull ? undefined : this.changed);
    this.changed.clear();
    this.needsFull = this.hasNews = false;
    this.isSending = true;
    requests.ask<boolean>(node, 'report', report, host.monotonicMs() + 2 * electionTimeoutMs, (_error, isAccepted) => {
      this.isSending = false;
      if (isAccepted !== true) this.startOver(electionTimeoutMs / 4);
      else if (this.hasNews) this.wake();
    });
  }
}
