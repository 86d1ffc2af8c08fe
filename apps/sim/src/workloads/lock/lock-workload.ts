import { createClient } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import type { MessageCodec } from '@quorate/interface';
import { checkHistory, fencingProblems, lockModel } from '@quorate/linearizability';
import { zooKeeperServer } from '@quorate/lock/zookeeper';
import { clientUrl, drawKinds } from '@quorate/simulator/internal';
import type { Observer, SimClientProcess, SimulationContext } from '@quorate/simulator';
import type { CoverageCounts, LockMark } from '../../coverage.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../workload.ts';
import { ZooKeeperTraffic } from '../zookeeper/traffic.ts';
import type { LockUnderTest, SharedRecords } from './actor-setup.ts';
import { ExpiryCheck } from './expiry-check.ts';
import { FencedResource } from './fenced-resource.ts';
import { LockActor } from './lock-actor.ts';
import { LockHistory } from './lock-history.ts';
import { LockReplay } from './lock-replay.ts';
import type { ReplayedAnswer } from './lock-replay.ts';
import { isExclusive } from './replayed-lock.ts';

/** The number of sessions that one client has at a time. */
const actors = 2;

/**
 * A lock cycle sends more commands than its acquire and release. This factor lengthens the pauses to keep the plan's operation
 * rate.
 */
const cycleCommandFactor = 1.5;

/**
 * The lock workload. Its clients take locks and write to an external resource while they hold them. ZooKeeper clients work on the
 * znodes at the same time.
 */
export class LockWorkload implements CheckedWorkload {
  readonly clients: SimClientProcess[] = [];
  private readonly counts: Partial<Record<LockMark, number>> = {};
  readonly observer: Observer;
  judgement: HistoryCheckResult | undefined;
  private readonly scene: SimulationContext;
  private readonly history = new LockHistory();
  private readonly replay: LockReplay;
  private readonly expiryCheck: ExpiryCheck;
  private readonly records: SharedRecords;
  private readonly resources = new Map<string, FencedResource>();
  private readonly actors: LockActor[] = [];
  private readonly nodes: ZooKeeperTraffic;
  private resting = false;

  constructor(scene: SimulationContext, createServer: typeof zooKeeperServer = zooKeeperServer) {
    this.scene = scene;
    const { world, plan } = scene;
    this.expiryCheck = new ExpiryCheck(plan, () => world.time.nowMs);
    this.replay = new LockReplay({
      sessionOpened: (session, ttlMs) => this.expiryCheck.opened(session, ttlMs),
      renewed: (session) => this.expiryCheck.renewed(session),
      sessionEnded: (session, cause) => {
        if (cause === 'expired') {
          this.count('session expired');
          this.expiryCheck.expired(session);
        }
        this.records.expiryRecorders.get(session)?.ended();
        this.records.expiryRecorders.delete(session);
      },
      granted: ({ waited, use, otherHolders }) => {
        if (waited) this.count(use === 'election' ? 'candidate that waited leads' : 'waiter granted');
        if (otherHolders > 0) this.count(use === 'semaphore' ? 'permits in use together' : 'readers together');
      },
      entered: (upgraded) => this.count(upgraded ? 'reader became the writer' : 'lock entered again'),
      repeated: () => this.count('known request repeated'),
      cancelled: () => this.count('waiter cancelled'),
      forced: () => this.count('lock taken by an administrator'),
      died: (lock, token, delayMs) => {
        this.count('lock stayed taken after a death');
        this.expiryCheck.died(`${lock} ${token}`, delayMs);
      },
      delayEnded: (lock, token) => this.expiryCheck.delayEnded(`${lock} ${token}`),
    });
    this.records = {
      pending: 0,
      successes: [],
      unknown: [],
      expiryRecorders: new Map(),
      replies: [],
      problems: [],
      retries: 0,
      observed: 0,
      nowMs: () => world.time.nowMs,
    };
    for (let count = 0; count < plan.workload.clients; count++) this.clients.push(world.client());
    this.nodes = new ZooKeeperTraffic(scene, createServer);
    this.clients.push(...this.nodes.processes);
    this.observer = {
      ...this.nodes.observer,
      applied: (member, command, stamp) => {
        this.replay.delivered(command, stamp);
        this.nodes.observer.applied(member, command, stamp);
      },
    };
  }

  /**
   * Once the clients have stopped, live sessions and lock delays count as pending too, because the leader must still end them.
   */
  get pending(): number {
    return this.records.pending + (this.resting ? this.replay.lasting + this.nodes.lasting : 0);
  }

  begin(): void {
    const endpoints = this.scene.cluster.members.map(({ id }) => clientUrl(id));
    this.nodes.begin();
    for (const [clientIndex, { process, transport }] of this.clients.slice(0, this.scene.plan.workload.clients).entries()) {
      process.input(() => {
        const codec = runtimeCodec as MessageCodec<never>;
        const order = [...endpoints.slice(clientIndex % endpoints.length), ...endpoints.slice(0, clientIndex % endpoints.length)];
        const { host } = process;
        const client = createClient({ endpoints: order, transport, host, codec, stallMs: 1000, dialTimeoutMs: 500 });
        for (let actor = 0; actor < actors; actor++) this.addActor(clientIndex * actors + actor, { client, host });
      });
    }
  }

  private addActor(number: number, { client, host }: Pick<ConstructorParameters<typeof LockActor>[0], 'client' | 'host'>): void {
    const { world, plan } = this.scene;
    const { clients, operationsPerSecond, keys } = plan.workload;
    const actor = new LockActor({
      name: `lane ${number}`,
      client,
      host,
      random: world.chance.stream(drawKinds.workload, number),
      locks: locksFor(keys),
      meanThinkMs: (cycleCommandFactor * clients * actors * 1000) / (operationsPerSecond * (1 - this.nodes.share)),
      history: this.history,
      resource: (lock) => this.resourceOf(lock),
      holds: (lock, { session, token, shared }) =>
        this.replay
          .holdersOf(lock)
          .some((hold) => hold.session === session && hold.token === token && (shared || isExclusive(hold))),
      wasGranted: (session, request) => this.replay.tokenOf(session, request) > 0,
      deliver: (delayMs, run) => void world.time.at(world.time.nowMs + delayMs, run),
      records: this.records,
    });
    this.actors.push(actor);
    actor.begin();
  }

  private resourceOf({ name, permits }: LockUnderTest): FencedResource {
    let resource = this.resources.get(name);
    if (resource === undefined)
      this.resources.set(name, (resource = permits > 0 ? new FencedResource(permits) : new FencedResource()));
    return resource;
  }

  rest(): void {
    this.resting = true;
    this.nodes.rest();
    for (const actor of this.actors) actor.rest();
  }

  succeededSince(sinceMs: number): number {
    return this.records.successes.filter((calledMs) => calledMs >= sinceMs).length;
  }

  marks(): Partial<CoverageCounts> {
    const writes = [...this.resources.values()].flatMap(({ deliveries }) => deliveries);
    return {
      ...this.counts,
      ...this.nodes.counts,
      'unknown outcome asked again': this.records.retries,
      'leader of an election observed': this.records.observed,
      'client wrote without the lock': writes.filter(({ held }) => !held).length,
      'stale token refused by the resource': writes.filter(({ accepted }) => !accepted).length,
    };
  }

  private count(mark: LockMark): void {
    this.counts[mark] = (this.counts[mark] ?? 0) + 1;
  }

  unknownCalls(): readonly UnknownCall[] {
    return this.records.unknown;
  }

  check(): void {
    const { ledger } = this.scene.world;
    const violate = (text: string): void => ledger.violate('exclusive-locks', text);
    this.replay.problems.forEach(violate);
    this.expiryCheck.problems.forEach(violate);
    this.records.problems.forEach(violate);
    this.checkReplies(violate);
    this.nodes.check();
    for (const [lock, resource] of this.resources) {
      for (const problem of [...resource.problems(), ...fencingProblems(resource.deliveries)]) violate(`${lock}: ${problem}`);
    }
    const operations = this.history.all();
    const model = lockModel();
    const { partitions } = checkHistory(model, operations);
    for (const { verdict, partition, stuck } of partitions) {
      if (verdict !== 'violation') continue;
      const text =
        stuck === undefined
          ? ''
          : `: no valid order explains ${model.describeOperation(stuck.input, stuck.output)} (${stuck.note})`;
      ledger.violate('linearizable', `the history of lock ${partition.name} is not linearizable${text}`);
    }
    const unknownPartitions = partitions.filter(({ verdict }) => verdict === 'unknown').length;
    this.judgement = { operations: operations.length, partitions: partitions.length, unknownPartitions };
  }

  /** Checks that every reply to a request, including replies to retries, is one that the applied log implies. */
  private checkReplies(violate: (text: string) => void): void {
    for (const { session, request, answer } of this.records.replies) {
      const { reply, token } = answer;
      const answers = this.replay.answersTo(session, request);
      const agrees =
        reply === 'seen'
          ? this.replay.tokenOf(session, request) === token
          : answers.some((one) => one.reply === reply && one.token === token && one.count === answer.count);
      if (agrees) continue;
      const actual = reply === 'seen' ? `seen ${token}` : textOf(answer);
      const log = answers.length === 0 ? 'nothing' : answers.map(textOf).join(', ');
      violate(`request ${request} of session ${session} got the reply ${actual}, but the log implies ${log}`);
    }
  }
}

function textOf({ reply, token, count }: ReplayedAnswer): string {
  return `${reply} ${token} of ${count}`;
}

/** Valid lock names that tend to break hash tables, paths or sorting. */
const oddNames: readonly string[] = ['constructor', '__proto__', 'a/b', 'Schloß 🔒', 'l'.repeat(200)];

/** Returns the locks of a run, with at least one for each feature of the service. */
function locksFor(keys: number): readonly LockUnderTest[] {
  const plain = Array.from({ length: Math.max(keys - 1, 1) }, (_, key) => oddNames[key] ?? `l${key + 1}`);
  return [
    { name: 'delayed', use: 'delayed', permits: 0 },
    ...plain.map((name): LockUnderTest => ({ name, use: 'lock', permits: 0 })),
    { name: 'semaphore', use: 'semaphore', permits: 2 },
    { name: 'election', use: 'election', permits: 0 },
  ];
}
