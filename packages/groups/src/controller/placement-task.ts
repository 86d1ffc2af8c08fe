import type { Config, MemberId } from '@quorate/interface';
import { Alarm } from '@quorate/runtime/internal';
import { type InheritedSilences, minSharedSilenceMs, successorOf } from '@quorate/replica/internal';
import type { Command } from '../directory/commands.ts';
import { proposeAll } from '../directory/propose.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import { planSteps } from '../placement/placer/plan.ts';
import type { PlacerGroup, PlacerNode, PlacerStep } from '../placement/placer/view.ts';
import { Backoff } from './backoff.ts';
import { changeVoters, sameMembers } from './change-voters.ts';
import { CutLinks } from './cut-links.ts';
import { directoryGroup, directoryGroupOf, Observations, placerNodes } from './observations.ts';
import type { Report } from './reporter.ts';

/** Asks a group's leader to make a member its successor. */
export type Transfer = readonly [GroupId, MemberId];

const commandsPerEntry = 128;
const entriesPerRun = 16;

/**
 * The task of the directory's leader: it runs the placer whenever something has changed, and starts its steps. Each leadership has its own
 * instance, which inherits nothing but the time for which nodes have been silent.
 */
export class PlacementTask {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  private readonly observations = new Observations();
  /** Since when no node has been connected to a node. */
  private readonly silentSinceMs = new Map<NodeId, number>();
  /** A new group's first election counts too, which keeps the placer from balancing leaders that are not elected yet. */
  private readonly transfers: Backoff<{ readonly to: NodeId; readonly isFirstElection?: true }>;
  /** Replacements of failed replicas, whose successors may well fail for the same reason. */
  private readonly replacements: Backoff<true>;
  private readonly cutLinks: CutLinks;
  private readonly stopping = new Set<NodeId>();
  private readonly inherited: InheritedSilences;
  private readonly sharing: Alarm;
  private deadNodes: readonly NodeId[] = [];
  private entriesInFlight = 0;
  private isChangingDirectory = false;
  private earliestRunMs = 0;

  constructor(context: ControlContext, inherited: InheritedSilences) {
    this.context = context;
    this.inherited = inherited;
    this.sharing = new Alarm(context.host, () => this.shareSilences());
    this.alarm = new Alarm(context.host, () => this.run());
    this.transfers = new Backoff(2 * context.electionTimeoutMs);
    this.replacements = new Backoff(2 * context.electionTimeoutMs);
    this.cutLinks = new CutLinks(context.electionTimeoutMs);
    this.wake();
  }

  wake(): void {
    this.alarm.set(this.earliestRunMs);
  }

  /** Returns false if the node must send a full report. */
  onReport(node: NodeId, report: Report): boolean {
    if (report.isStopping === true) this.stopping.add(node);
    for (const reached of report.reachable) {
      this.silentSinceMs.delete(reached);
      this.inherited.forget(reached);
    }
    this.wake();
    return this.observations.take(node, report);
  }

  onConnection(node: NodeId, isUp: boolean): void {
    if (isUp) this.silentSinceMs.delete(node);
    else this.observations.forget(node);
    this.stopping.delete(node);
    this.transfers.resetAll();
    if (isUp) this.shareSilences();
    this.wake();
  }

  stop(): void {
    this.alarm.stop();
    this.sharing.stop();
  }

  private run(): void {
    const { host, directory, directoryReplica, options, electionTimeoutMs } = this.context;
    const { config, settled } = directoryReplica.status();
    if (!settled || this.entriesInFlight > 0) return;
    const now = host.monotonicMs();
    const departed = [...directory.nodes.keys()].filter((node) => !config.members.some(({ id }) => id === node));
    if (departed.length > 0) return this.propose(departed.map((node) => ({ do: 'remove', node })));
    this.watchNodes(config, now);
    this.alarm.set(this.cutLinks.update(this.observations.cutLinks(), now));
    const nodes = placerNodes(directory.nodes, (node) => this.liveness(node)).map((node) => ({
      ...node,
      cutFrom: this.cutLinks.of(node.id, now),
      isSlow: this.observations.isSlow(node.id),
    }));
    // Until every node that is up has reported, the leaders and the failed replicas are only partly known.
    const isInformed = nodes.every(({ id, liveness }) => liveness !== 'up' || this.observations.has(id));
    const groups = [...directory.groups.values()]
      .filter(({ seeding }) => seeding === undefined)
      .map((record) => this.viewOf(record, now));
    // A member that has not announced itself would look like a removed one.
    const knowsAll = config.members.every(({ id }) => directory.nodes.has(id) || this.deadNodes.includes(id));
    if (knowsAll && !this.isChangingDirectory && config.id > 0 && config.next === undefined)
      groups.unshift(directoryGroupOf(config, this.context.self, this.deadNodes));
    const steps = planSteps({ nodes, groups, votersNeeded: options.core.votersNeeded });
    const suspected = new Set(nodes.flatMap(({ id }) => (this.cutLinks.isSuspected(id, now) ? id : [])));
    const mayStart = (step: PlacerStep): boolean => step.type !== 'transfer' || (isInformed && !suspected.has(step.to));
    this.start(steps.filter(mayStart), config, now);
    this.alarm.set(Math.min(this.transfers.nextMs(now), this.replacements.nextMs(now)));
    // A run takes time in proportion to the number of groups, so it is limited to a twentieth of this node's time.
    const endMs = host.monotonicMs();
    this.earliestRunMs = endMs + Math.max(electionTimeoutMs / 100, 19 * (endMs - now));
  }

  private isUp(node: NodeId): boolean {
    return node === this.context.self || (this.context.network.isUp(node) && !this.stopping.has(node));
  }

  private liveness(node: NodeId): PlacerNode['liveness'] {
    if (this.isUp(node)) return 'up';
    return this.deadNodes.includes(node) ? 'dead' : 'down';
  }

  private watchNodes({ members }: Config, now: number): void {
    const { healAfterMs } = this.context.options;
    // The other nodes get time to report that they reach a node, however long it has been silent before.
    const maxInheritedMs = Math.max(0, healAfterMs - 2 * this.context.electionTimeoutMs);
    const silent = members.filter(({ id }) => !this.isUp(id) && !this.observations.isReached(id));
    for (const node of this.silentSinceMs.keys()) if (!silent.some(({ id }) => id === node)) this.silentSinceMs.delete(node);
    const dead: NodeId[] = [];
    for (const { id, name } of silent) {
      const sinceMs = this.silentSinceMs.get(id) ?? now - Math.min(this.inherited.silentMs(id, now), maxInheritedMs);
      this.silentSinceMs.set(id, sinceMs);
      if (now < sinceMs + healAfterMs) this.alarm.set(sinceMs + healAfterMs);
      else {
        dead.push(id);
        if (this.deadNodes.includes(id)) continue;
        this.context.log(
          'warn',
          `no node has reached ${name} for ${healAfterMs} ms, so its replicas are replaced where other nodes can hold them`,
        );
      }
    }
    this.deadNodes = dead;
    if (silent.length > 0) this.sharing.setIn(minSharedSilenceMs);
  }

  /** Tells the possible successors. A lost request is made up for by the next one, and older releases refuse it. */
  private shareSilences(): void {
    const { host, requests, directoryReplica, electionTimeoutMs } = this.context;
    const now = host.monotonicMs();
    if (this.silentSinceMs.size > 0) this.sharing.setIn(minSharedSilenceMs);
    const silences = [...this.silentSinceMs].flatMap(([id, sinceMs]) =>
      now < sinceMs + minSharedSilenceMs ? [] : [[id, now - sinceMs]],
    );
    if (silences.length === 0) return;
    for (const id of directoryReplica.status().config.voters)
      if (this.isUp(id)) requests.ask(id, 'silences', silences, now + electionTimeoutMs, () => {});
  }

  private viewOf(record: GroupRecord, now: number): PlacerGroup {
    const group = this.observations.groupOf(record);
    const transfer = this.transfers.pending(record.id, now);
    if (hasFailed(group)) return { ...group, isBackingOff: this.replacements.pending(record.id, now) !== undefined };
    if (transfer === undefined) return group;
    const isOver = transfer.isFirstElection === true ? group.leader !== undefined : group.leader === transfer.to;
    if (!isOver) return { ...group, transferTo: transfer.to };
    this.transfers.reset(record.id);
    return group;
  }

  private start(steps: readonly PlacerStep[], config: Config, now: number): void {
    const { directory, requests, placementCounters, electionTimeoutMs } = this.context;
    const commands: Command[] = [];
    const transfers = new Map<NodeId, Transfer[]>();
    for (const step of steps) {
      const record = directory.groups.get(step.group);
      if (step.group === directoryGroup) this.changeDirectory(step, config);
      if (record === undefined || (record.goal !== undefined && step.type !== 'cancel')) continue;
      const group = this.observations.groupOf(record);
      if (step.type === 'transfer') {
        const member = record.replicas.find(({ node }) => node === step.to)?.member;
        if (group.leader === undefined || member === undefined) continue;
        transfers.set(group.leader, [...(transfers.get(group.leader) ?? []), [record.id, member]]);
        this.transfers.note(record.id, { to: step.to }, now);
        placementCounters.transfers++;
      } else if (commands.length < commandsPerEntry * entriesPerRun) {
        const command = this.commandFor(step, record);
        if (command === undefined) continue;
        commands.push(command);
        if (hasFailed(group)) this.replacements.note(record.id, true, now);
        if (step.type === 'place') this.transfers.note(record.id, { to: step.leader, isFirstElection: true }, now);
        else placementCounters[step.type === 'move' ? 'moves' : 'canceledMoves']++;
      }
    }
    // The reports show whether a transfer has worked, and it is repeated if it has not.
    for (const [node, list] of transfers) requests.ask(node, 'transfer', list, now + electionTimeoutMs, () => {});
    for (let i = 0; i < commands.length; i += commandsPerEntry) this.propose(commands.slice(i, i + commandsPerEntry));
  }

  private commandFor(step: Exclude<PlacerStep, { type: 'transfer' }>, record: GroupRecord): Command | undefined {
    const { id: group, revision, replicas, origin = [], goal = [] } = record;
    if (step.type === 'place') return { do: 'place', group, revision, nodes: step.nodes };
    if (step.type === 'move') {
      const kept = replicas.filter(({ node }) => step.nodes.includes(node) && !step.added.includes(node));
      return { do: 'move', group, revision, keep: kept.map(({ member }) => member), add: step.added };
    }
    const { nodes } = this.context.directory;
    const keep = replicas.filter(({ member, node }) => origin.includes(member) && nodes.has(node)).map(({ member }) => member);
    return keep.length === 0 || sameMembers(keep, goal) ? undefined : { do: 'move', group, revision, keep, add: [] };
  }

  private propose(commands: readonly Command[]): void {
    const { directoryReplica, host, electionTimeoutMs } = this.context;
    this.entriesInFlight++;
    proposeAll(directoryReplica, commands, host.monotonicMs() + 4 * electionTimeoutMs, (_error, results) => {
      this.entriesInFlight--;
      if (results.some((result) => typeof result === 'number')) this.wake();
      else this.alarm.setIn(electionTimeoutMs / 4);
    });
  }

  private changeDirectory(step: PlacerStep, config: Config): void {
    const { directoryReplica, self, host, electionTimeoutMs } = this.context;
    const deadlineMs = host.monotonicMs() + 4 * electionTimeoutMs;
    const done = (error: unknown): void => {
      this.isChangingDirectory = false;
      this.alarm.setIn(error === undefined ? 0 : electionTimeoutMs);
    };
    this.isChangingDirectory = true;
    if (step.type === 'transfer') return directoryReplica.moveLeader({ to: step.to }, deadlineMs, done);
    // A repair stays pending, because the old id cannot return.
    const voters = (step.type === 'cancel' ? config.voters : step.nodes).map((id) => successorOf(config, id) ?? id);
    const learners = config.members.filter(({ becomes }) => becomes?.leaves !== true).map(({ id }) => id);
    const able = voters.filter((id) => id !== self && config.voters.includes(id) && this.isUp(id));
    const successor = able[Math.floor(host.random() * able.length)];
    return changeVoters(directoryReplica, { self, config, voters, learners, successor }, deadlineMs, done);
  }
}

function hasFailed({ replicas }: PlacerGroup): boolean {
  return replicas.some(({ isFailed, change }) => isFailed === true && change !== 'leaving');
}
