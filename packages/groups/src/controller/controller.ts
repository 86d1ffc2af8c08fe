import { sameEpoch } from '@quorate/interface';
import type { Epoch, RoleChange } from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import { isPartitionMachineKey } from '../directory/partition-names.ts';
import { InheritedSilences } from '@quorate/replica/internal';
import type { NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedEvent, HostedReplica } from '../replicas/hosted-replica.ts';
import { Announcer } from './announcer.ts';
import { JournalLimits } from './journal-limits.ts';
import { Mover } from './mover.ts';
import { PlacementTask } from './placement-task.ts';
import type { Transfer } from './placement-task.ts';
import { Reporter } from './reporter.ts';
import type { Report } from './reporter.ts';

/**
 * The background work that keeps groups placed. Every node announces itself, reports to the directory's leader, and carries out the moves
 * of the groups that it leads. The directory's leader also runs the placer. All of it is driven by events, so an idle cluster does nothing.
 */
export class Controller {
  private readonly context: ControlContext;
  private readonly reporter: Reporter;
  private readonly mover: Mover;
  private readonly journalLimits: JournalLimits;
  private readonly announcer: Announcer;
  private readonly unwatch: readonly (() => void)[];
  private readonly silences = new InheritedSilences();
  private leading: { readonly epoch: Epoch; readonly task: PlacementTask } | undefined;
  private isStopped = false;

  constructor(context: ControlContext) {
    const { directory, directoryReplica, network, replicas, requests, host } = context;
    this.context = context;
    this.reporter = new Reporter(context);
    context.meter.onPeriod = () => this.reporter.onPeriod();
    this.mover = new Mover(context);
    this.journalLimits = new JournalLimits(context);
    this.announcer = new Announcer(context);
    this.unwatch = [
      directory.watch((group) => {
        if (group === undefined) this.announcer.check();
        this.mover.check(group);
        this.leading?.task.wake();
      }),
      network.watch((node, isUp) => {
        this.silences.forget(node);
        this.reporter.onConnection(node);
        this.leading?.task.onConnection(node, isUp);
      }),
      replicas.watch((hosted, event) => this.onReplicaEvent(hosted, event)),
    ];
    requests.serve<Report, boolean>('report', (report, reply, from) => reply(this.leading?.task.onReport(from, report) ?? false));
    requests.serve<readonly [NodeId, number][], null>('silences', (silences, reply) => {
      this.silences.replace(silences, host.monotonicMs());
      reply(null);
    });
    requests.serve<null, Report>('status', (_body, reply) => reply(this.reporter.report()));
    requests.serve<readonly Transfer[], null>('transfer', (transfers, reply) => {
      const deadlineMs = host.monotonicMs() + 2 * context.electionTimeoutMs;
      for (const [group, to] of transfers) replicas.of(group)?.replica?.moveLeader({ to }, deadlineMs, () => {});
      reply(null);
    });
    const { role, config } = directoryReplica.status();
    if (config.id === 0 && config.voters[0] === context.self) directoryReplica.hooks.campaign();
    if (role !== undefined) this.onRole(role);
  }

  /** Must be given every event of the directory's replica. */
  onDirectoryEvent(event: ReplicaEvent): void {
    if (event.type === 'role') this.onRole(event.role);
    else if (event.type === 'config') this.leading?.task.wake();
  }

  stop(): void {
    this.isStopped = true;
    for (const unwatch of this.unwatch) unwatch();
    for (const part of [this.reporter, this.mover, this.journalLimits, this.announcer, this.leading?.task]) part?.stop();
    this.leading = undefined;
  }

  private onRole({ role, leader, epoch }: RoleChange): void {
    if (this.isStopped) return;
    this.reporter.onLeader(leader, epoch);
    if (role === 'leader' && this.leading !== undefined && sameEpoch(epoch, this.leading.epoch)) return this.leading.task.wake();
    this.leading?.task.stop();
    this.leading = role === 'leader' ? { epoch, task: new PlacementTask(this.context, this.silences) } : undefined;
  }

  private onReplicaEvent(hosted: HostedReplica, event: HostedEvent): void {
    const { type } = event;
    const { group } = hosted.description;
    const directoryStall = this.context.directoryReplica.hooks.diskStall;
    // The directory may have nothing to write, and the node's connections end only with its links.
    if (type === 'started')
      hosted.replica?.hooks.diskStall.delegate(directoryStall, isPartitionMachineKey(hosted.description.machine));
    if (type === 'started' || type === 'role' || type === 'config') this.mover.check(group);
    if (event.type === 'snapshot' && event.stage === 'failed') this.journalLimits.onSnapshotFailed(hosted);
    // The placer weighs groups in whole MiB, and every report makes it run.
    const isLarge = event.type === 'snapshot' && event.stage === 'taken' && event.meta.bytes >= 2 ** 20;
    const leads = hosted.isLeader && (type === 'started' || isLarge);
    const isCompared = type === 'standing' && isPartitionMachineKey(hosted.description.machine);
    if (leads || isCompared || type === 'role' || type === 'fatal' || type === 'stopped') this.reporter.onReplica(hosted);
  }
}
