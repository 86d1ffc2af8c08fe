import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { at, decodeText } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { decodeReply, encodeCommand, wholeState } from '@quorate/member/internal';
import type { Done, Replica } from '@quorate/replica';
import { applicationKey } from '@quorate/replica/internal';
import type { Application } from '@quorate/replica/internal';
import { clientUrl, drawKinds, logarithm, skipStaleMembers } from '@quorate/simulator/internal';
import type { Assembly, MemberRecord, Observer, SimClientProcess, SimMember, SimulationContext } from '@quorate/simulator';
import type { CoverageCounts, MutationMark } from '../../coverage.ts';
import type { ProtocolUnderTest } from '../../protocols.ts';
import { pick } from '../pick.ts';
import type { CheckedWorkload, HistoryCheckResult, UnknownCall } from '../workload.ts';
import { bankAssembly } from './bank-assembly.ts';
import { BankHistory } from './bank-history.ts';
import type { BankMachine } from './bank-machine.ts';
import { releaseAt } from './bank-plan.ts';
import { lastLine, openingBalance } from './bank.ts';
import type { Order, Receipt } from './bank.ts';
import type { BankProcess } from './program/bank-process.ts';
import { checkActivation, deployObserver } from './program/deploys.ts';
import { dueEdit, requireFields, StoredFields } from './program/edits.ts';
import type { EditedBank } from './program/edits.ts';
import { runLeaderTask } from './program/leader-task.ts';
import { MemoryLimit } from './program/memory-limit.ts';
import { chargeSlowCalls, scheduleSlowCalls } from './program/slow-calls.ts';
import { watchBank } from './program/watch-bank.ts';

/** The maximum number of pending calls of one client. */
const lanes = 3;
/** Few accounts make payments depend on each other. Objects order keys that are integers differently from others. */
const accounts = ['a', 'b', 'c', '7', '3'];

const isUpgradedInitial = ({ revision, upgradedAt }: EditedBank): boolean => revision === 1 && upgradedAt === 1;

interface Caller extends SimClientProcess {
  readonly number: number;
  readonly client: Client;
}

/** The places at which bugs are injected. */
export interface MutationBugs {
  /** Returns the answer that a member gives without submitting the command. */
  readonly earlyAnswer?: (member: SimMember, command: Uint8Array) => Uint8Array | undefined;
  /** Changes a replica before the program uses it. */
  readonly replica?: (replica: Replica) => void;
}

/** Sends payments through the sessions of clients and directly to members, with and without ids, and reads the bank. */
export class MutationsWorkload implements CheckedWorkload {
  readonly clients: readonly SimClientProcess[];
  readonly assembly: Assembly;
  readonly observer: Observer;
  readonly commandOf: (patch: Uint8Array) => Uint8Array = lastLine;
  judgement: HistoryCheckResult | undefined;
  /** Counts only the calls of clients, because a call at a member may end with its process. */
  pending = 0;
  private readonly scene: SimulationContext;
  private readonly bugs: MutationBugs;
  private readonly memory: MemoryLimit | undefined;
  private readonly history: BankHistory;
  private readonly fields: StoredFields;
  private readonly random: () => number;
  private readonly unknown = new Map<number, UnknownCall>();
  private readonly counts: Partial<CoverageCounts> = {};
  private readonly successes: number[] = [];
  private calls = 0;
  private isResting = false;

  constructor(scene: SimulationContext, protocol: ProtocolUnderTest, bugs: MutationBugs) {
    const { world, cluster, plan } = scene;
    this.scene = scene;
    this.bugs = bugs;
    this.history = new BankHistory(world.ledger);
    this.random = world.chance.stream(drawKinds.workload, 0);
    this.clients = Array.from({ length: plan.workload.clients }, () => world.client());
    const count = this.count.bind(this);
    this.fields = new StoredFields(world.ledger, count);
    const limitBytes = plan.program?.memoryLimitBytes ?? 0;
    this.memory = limitBytes > 0 ? new MemoryLimit(scene, limitBytes, count) : undefined;
    const assemble = bankAssembly(scene, protocol, count);
    this.assembly = (context) => {
      chargeSlowCalls(scene, cluster.member(context.member));
      const parts = assemble(context);
      const [{ record }, machine] = [cluster.member(context.member), parts.stateMachine as BankMachine];
      return {
        ...parts,
        onCreated: (replica) => this.runProgram({ scene, record, host: context.host, replica, machine, count }),
      };
    };
    world.ledger.add(deployObserver(scene, count));
    const reached = this.reached.bind(this);
    this.observer = skipStaleMembers({ applied: reached, restored: reached });
  }

  begin(): void {
    const urls = this.scene.cluster.members.map(({ id }) => clientUrl(id));
    scheduleSlowCalls(this.scene, () => this.callMembers({ number: 0 }), this.count.bind(this));
    for (const [number, own] of this.clients.entries()) {
      const { process, transport } = own;
      const endpoints = urls.map((_, i) => at(urls, (number + i) % urls.length));
      process.input(() => {
        const client = createClient({
          endpoints,
          transport,
          host: process.host,
          codec: runtimeCodec,
          stallMs: 1000,
          dialTimeoutMs: 500,
        });
        for (let lane = 0; lane < lanes; lane++) this.think({ ...own, number, client });
      });
    }
  }

  rest(): void {
    this.isResting = true;
  }

  succeededSince(sinceMs: number): number {
    return this.successes.filter((calledMs) => calledMs >= sinceMs).length;
  }

  unknownCalls(): readonly UnknownCall[] {
    return [...this.unknown.values()];
  }

  marks(): Partial<CoverageCounts> {
    const skipped = this.scene.cluster.members.map(
      ({ replica, lastStatus }) => (replica?.status() ?? lastStatus)?.counters.voided ?? 0,
    );
    return { ...this.counts, 'stale patch skipped': Math.max(...skipped) };
  }

  check(): void {
    checkActivation(this.scene);
    this.history.check();
    this.judgement = { operations: this.calls, partitions: 1, unknownPartitions: 0 };
  }

  private reached({ id }: MemberRecord): void {
    const { parts, startedMs } = this.scene.cluster.member(id);
    const [machine, release] = [parts?.stateMachine as BankMachine, releaseAt(this.scene.plan, startedMs, id)];
    const bank = machine.state();
    const edit = dueEdit(release, bank);
    if (edit !== release.edit) this.count('initial newer than the active version');
    requireFields(edit, bank);
    // A blank state is this program's `initial`, which the first patch of an older release may still replace.
    if (!isUpgradedInitial(bank) || !(Reflect.get(machine, applicationKey) as Application).shape.isBlank)
      this.history.reached(id, this.fields.check(`member ${id}`, bank, edit));
    this.memory?.check(id, machine);
  }

  private runProgram(process: BankProcess): void {
    this.bugs.replica?.(process.replica);
    this.memory?.impose(process);
    watchBank(process);
    if (this.scene.plan.program?.hasLeaderTask !== true) return;
    const caller = { number: this.clients.length };
    runLeaderTask(process, {
      began: (token) => this.history.tenureBegan(token),
      payment: (token) => (this.isResting ? undefined : this.payment(caller, 1, token)),
    });
  }

  private think(caller: Caller): void {
    const { world, plan } = this.scene;
    // A call of a client comes with one call at a member, on average.
    const meanMs = (2 * this.clients.length * lanes * 1000) / plan.workload.operationsPerSecond;
    world.time.at(world.time.nowMs - logarithm(1 - this.random()) * meanMs, () =>
      caller.process.input(() => {
        if (this.isResting) return;
        this.callClient(caller);
        while (this.random() < 0.5) this.callMembers(caller);
      }),
    );
  }

  private callClient(caller: Caller): void {
    const [calledMs, { floor }] = [this.scene.world.time.nowMs, this.history];
    const deadlineMs = caller.process.host.monotonicMs() + this.timeoutMs();
    const payment = this.random() < 0.75 ? this.payment(caller, 1) : undefined;
    const done: Done = (error, reply) => {
      this.pending -= 1;
      this.think(caller);
      if (payment !== undefined) {
        if (error === undefined) this.successes.push(calledMs);
        payment.done(error, reply);
      } else if (reply !== undefined) {
        this.calls += 1;
        const bank = this.fields.check('a read', JSON.parse(decodeText(reply) ?? '') as EditedBank);
        if (floor > 0 || !isUpgradedInitial(bank)) this.history.read(floor, JSON.stringify(bank));
      }
    };
    this.pending += 1;
    if (payment === undefined) caller.client.query(wholeState, { consistency: 'linearizable', deadlineMs }, done);
    else caller.client.submit(payment.command, deadlineMs, done);
  }

  /**
   * A payment with an id is sent three times: twice at once, so that the id is in flight, and once later with its keys in another order.
   * If it has been answered by then, every second one is replaced with another payment under the same id.
   */
  private callMembers(caller: Pick<Caller, 'number'>): void {
    const { world, cluster } = this.scene;
    const delaysMs = this.random() < 0.3 ? [0, 0, this.random() * 1000] : [0];
    const { call, order, command, done } = this.payment(caller, delaysMs.length);
    const options = delaysMs.length > 1 ? { id: `call ${call}` } : undefined;
    let isAnswered = false;
    const answered: Done = (error, reply) => {
      isAnswered ||= reply !== undefined;
      if (error?.code === 'E_ID_USED') world.ledger.violate('exactly-once', `a repetition of call ${call} got ${error.message}`);
      done(error, reply);
    };
    const misused: Done = (error) => {
      if (error === undefined) world.ledger.violate('exactly-once', `another payment with the id of call ${call} got a reply`);
      else if (error.code === 'E_ID_USED') this.count('used id rejected');
    };
    const attemptOf = (isLast: boolean): readonly [Uint8Array, Done] => {
      if (!isLast) return [command, answered];
      if (isAnswered && call % 2 === 0)
        return [encodeCommand({ type: 'pay', order: { ...order, amount: order.amount + 1 } }), misused];
      return [encodeCommand({ order: Object.fromEntries(Object.entries(order).toReversed()), type: 'pay' }), answered];
    };
    const send = (isLast: boolean): void => {
      const member = pick(cluster.members, this.random());
      const { process, replica } = member;
      if (process === undefined) return done(undefined, undefined);
      process.input(() => {
        const early = options === undefined ? this.bugs.earlyAnswer?.(member, command) : undefined;
        const [sent, receiver] = attemptOf(isLast);
        if (early === undefined) replica?.hooks.execute(sent, process.host.monotonicMs() + this.timeoutMs(), options, receiver);
        else done(undefined, early);
      });
    };
    for (const [i, delayMs] of delaysMs.entries()) world.time.at(world.time.nowMs + delayMs, () => send(i === 2));
  }

  /** Draws a payment. `done` takes the result of each attempt, or neither an error nor a reply if it was not sent. */
  private payment(
    { number }: Pick<Caller, 'number'>,
    attempts: number,
    token?: number,
  ): { readonly call: number; readonly order: Order; readonly command: Uint8Array; readonly done: Done } {
    const { history, unknown, memory } = this;
    const [call, { floor }] = [++this.calls, history];
    const order: Order = {
      call,
      from: pick(accounts, this.random()),
      to: pick(accounts, this.random()),
      amount: Math.floor(this.random() * openingBalance),
      ...(memory && { memo: memory.memo }),
      ...(token !== undefined && { token }),
    };
    unknown.set(call, { process: number, text: `pay ${JSON.stringify(order)}`, calledMs: this.scene.world.time.nowMs });
    let failures = 0;
    const done: Done = (error, reply) => {
      if (error !== undefined) memory?.failed(order, error);
      if (reply !== undefined) {
        if (!unknown.delete(call)) this.count('repeated id answered');
        const receipt = this.receiptOf(reply);
        if (receipt === undefined) return history.notApplied(call);
        history.answered(call, floor, receipt);
        if (!receipt.isRefused) memory?.paid(order);
      } else if (error?.outcome !== 'unknown' && ++failures === attempts) {
        unknown.delete(call);
        history.notApplied(call);
      }
    };
    return { call, order, command: encodeCommand({ type: 'pay', order }), done };
  }

  /** Returns undefined for a payment that was not run, because it was late, or an earlier attempt has cost a leader its role. */
  private receiptOf(reply: Uint8Array): Receipt | undefined {
    try {
      return decodeReply(reply) as Receipt;
    } catch (error) {
      const { code, outcome, cause, message } = error as ConsensusError & { readonly cause?: { readonly receipt?: Receipt } };
      if (outcome === 'not-applied' && code === 'E_TIMEOUT') return undefined;
      if (outcome === 'not-applied' && message.includes('has blocked a leader')) {
        this.count('long mutation refused');
        return undefined;
      }
      if (outcome !== 'not-applied' || cause?.receipt === undefined) throw error;
      this.count('mutation threw halfway');
      return cause.receipt;
    }
  }

  /** Some timeouts are shorter than a fault, so that calls end with an unknown outcome. */
  private timeoutMs(): number {
    return 200 + this.random() * 4800;
  }

  private count(mark: MutationMark): void {
    this.counts[mark] = (this.counts[mark] ?? 0) + 1;
  }
}
