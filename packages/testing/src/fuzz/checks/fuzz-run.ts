import { at, decodeText } from '@quorate/interface';
import type { ConsensusError, Stamp, StateMachine } from '@quorate/interface';
import { drawKinds, mutationError } from '@quorate/simulator/internal';
import type { Observer, PlannedCall, SimulationContext, Workload } from '@quorate/simulator';
import { valueText } from '../failure/value-text.ts';
import type { FuzzCall } from '../options.ts';
import { type Random, randomOf, withMathRandom } from '../random.ts';
import type { ResolvedFuzzOptions } from '../resolve-options.ts';
import { Clients } from '../simulation/clients.ts';
import { attempt, check, Finding, refusePromise } from './finding.ts';
import { areEqual, Model } from './model.ts';
import { leaderTask, numbered, numberedMachine } from './numbered-machine.ts';
import { answeringProbes, ReadProbes } from './read-probes.ts';
import { refusalIn, type Subject } from './subject.ts';

/** A command of a client or of a leader task, and what became of it. */
export interface CommandRecord {
  /** Undefined for the command of a leader task. */
  readonly client: number | undefined;
  readonly command: unknown;
  readonly startMs: number;
  /** The position among the applied commands, from 1. */
  position?: number;
  /** The index of its entry in the log. */
  index?: number;
  reply?: Uint8Array;
  /** The error of a mutation that has a position, but has changed nothing. */
  refusal?: ConsensusError | undefined;
  readonly random?: Random;
  /** What the client learned, once the call has ended. */
  call?: FuzzCall<unknown, unknown>;
}

/** The workload of one run: it sends the user's commands, and checks the state, the replies and the history. */
export class FuzzRun implements Workload {
  readonly subject: Subject;
  readonly scene: SimulationContext;
  readonly model: Model;
  readonly reads: ReadProbes | undefined;
  /** In the order of their starts. */
  readonly commands: CommandRecord[] = [];
  readonly faults: { readonly atMs: number; readonly text: string }[] = [];
  /** The first warning of a leader about an exception in a mutation. */
  warning: string | undefined;
  readonly observer: Observer = {
    event: (_, event) => {
      if (event.type === 'log' && mutationError.test(event.text)) this.warning ??= event.text;
    },
    struck: ({ kind, forMs, slows }, target) => {
      const text = `${kind}${slows === undefined ? '' : ` (slow ${slows})`}, n${target}${forMs > 0 ? `, for ${Math.round(forMs)} ms` : ''}`;
      this.faults.push({ atMs: this.nowMs, text });
    },
  };
  private readonly options: ResolvedFuzzOptions;
  private readonly senders: Clients;
  private readonly byId = new Map<number, CommandRecord>();
  private readonly timerCalls = new Map<string | undefined, object>();
  private readonly byClient: FuzzCall<unknown, unknown>[][];
  private appliedIndex = 0;
  private position = 0;

  constructor(subject: Subject, options: ResolvedFuzzOptions, scene: SimulationContext, checksReads = false) {
    this.subject = subject;
    this.options = options;
    this.scene = scene;
    this.model = new Model(subject, options.invariant);
    this.senders = new Clients(scene, {
      start: (call, client) => this.guarded(() => this.start(call, client)),
      end: ({ id }, error, reply) => this.guarded(() => this.end(id, error, reply)),
    });
    this.reads = checksReads ? new ReadProbes(scene) : undefined;
    this.byClient = this.clients.map(() => []);
  }

  get clients(): Workload['clients'] {
    return this.senders.processes;
  }

  /** The number of commands that were applied. */
  get applied(): number {
    return this.commands.filter(isApplied).length;
  }

  get pending(): number {
    return this.senders.pending;
  }

  begin(): void {
    this.senders.begin();
  }

  rest(): void {
    this.senders.rest();
  }

  succeededSince(sinceMs: number): number {
    return this.senders.succeededSince(sinceMs);
  }

  /** The calls of all clients. One that has not ended has an unknown outcome. */
  history(): readonly FuzzCall<unknown, unknown>[] {
    return this.commands
      .filter(({ client }) => client !== undefined)
      .map((record) => record.call ?? { ...this.endedNow(record), outcome: 'unknown', code: 'E_TIMEOUT' });
  }

  check(): void {
    const { history } = this.options;
    this.guarded(() => {
      this.model.finish();
      if (history !== undefined) check('client-history', 'the history check', () => history(this.history(), this.model.state));
    });
  }

  /** Creates the state machine of one member. */
  stateMachine(name: string): StateMachine & { stateHash(): number } {
    const machine = this.subject.create(name);
    const hash = (): number | undefined => attempt('whole-snapshots', 'hashing the state', () => machine.stateHash?.());
    const wrapped = {
      ...numberedMachine(
        machine,
        (id, command, stamp) => this.guarded(() => this.applying(id, command, stamp)),
        (id, command, run) => (id === leaderTask ? this.preparingTimer(command, run) : this.preparing(id, run)),
      ),
      stateHash: () => this.guarded(hash) ?? 0,
    };
    return this.reads === undefined ? wrapped : answeringProbes(wrapped);
  }

  private get nowMs(): number {
    return this.scene.world.time.nowMs;
  }

  /** Runs a check unless one has failed already, and records its finding as a violation. */
  private guarded<Result>(run: () => Result): Result | undefined {
    const { world, nemesis } = this.scene;
    if (world.ledger.violations.length > 0) return undefined;
    try {
      return run();
    } catch (error) {
      if (!(error instanceof Finding)) throw error;
      // After a stale data directory has forked the history, there is no single order of commands to check against.
      if (!nemesis.copies.isDivided) world.ledger.violate(error.invariant, error.message);
      return undefined;
    }
  }

  private start({ id }: PlannedCall, client: number): Uint8Array | undefined {
    const { subject, options, scene } = this;
    // Each call has its own random numbers, so it keeps its command when the shrinker removes other calls.
    const random = randomOf(scene.world.chance.stream(drawKinds.workload, id + 1));
    const caller = { client, id, calls: at(this.byClient, client) };
    const { read, readShare = 0.5 } = options;
    if (read !== undefined && random.boolean(readShare)) {
      const query = attempt('process', 'read', () => read(random, caller));
      refusePromise('process', 'read', query);
      this.model.query(query);
      return undefined;
    }
    const drawn = attempt('process', 'command', () => options.command(random, caller));
    if (drawn === undefined) return undefined;
    refusePromise('process', 'command', drawn);
    const bytes = attempt('process', 'encoding the result of command', () => subject.encodeCommand(drawn));
    const record = { client, command: subject.decodeCommand(bytes), startMs: this.nowMs, random };
    this.commands.push(record);
    this.byId.set(id, record);
    return numbered(id, bytes);
  }

  /** A mutation goes on with the random numbers of its call, so that a failure can be shrunk and replayed. */
  private preparing(id: number, run: () => Uint8Array): Uint8Array {
    const random = this.byId.get(id)?.random;
    return this.subject.hasMutations && random !== undefined ? withMathRandom(random, run) : run();
  }

  /** The patch of a timer does not say which mutation has made it. */
  private preparingTimer(command: Uint8Array, run: () => Uint8Array): Uint8Array {
    const patch = withMathRandom(
      randomOf(this.scene.world.chance.stream(drawKinds.workload, leaderTask - this.timerCalls.size)),
      run,
    );
    const { type } = this.subject.decodeCommand(command) as { readonly type: string };
    this.timerCalls.set(decodeText(patch), { type });
    return patch;
  }

  /** Gives the model each command when the first member applies it. */
  private applying(id: number, command: Uint8Array, stamp: Stamp): void {
    if (stamp.index <= this.appliedIndex) return;
    this.appliedIndex = stamp.index;
    if (id === leaderTask) {
      const sent = this.subject.hasMutations ? this.timerCalls.get(decodeText(command)) : this.subject.decodeCommand(command);
      this.commands.push({ client: undefined, command: sent, startMs: this.nowMs });
    }
    const record = id === leaderTask ? this.commands.at(-1) : this.byId.get(id);
    if (record === undefined) throw new Finding('true-replies', `entry ${stamp.index} holds a command that no client sent`);
    if (record.position !== undefined)
      throw new Finding('exactly-once', `${valueText(record.command)} was sent once, but applied again at entry ${stamp.index}`);
    record.position = ++this.position;
    record.index = stamp.index;
    const replied = (reply: Uint8Array): void => {
      record.reply = reply;
      record.refusal = refusalIn(this.subject, reply);
    };
    this.model.apply(command, stamp, { sent: record.command, replied });
    if (record.call?.outcome === 'not-applied' && isApplied(record)) throw appliedAnyway(record);
  }

  private end(id: number, error: ConsensusError | undefined, reply: Uint8Array): void {
    const record = this.byId.get(id) as CommandRecord;
    const ended = this.endedNow(record);
    const refusal =
      error === undefined && record.reply !== undefined && areEqual(record.reply, reply) ? record.refusal : undefined;
    if (refusal !== undefined) record.call = { ...ended, outcome: 'not-applied', code: refusal.code, cause: refusal.cause };
    else if (error === undefined) record.call = { ...ended, outcome: 'applied', reply: this.checkedReply(record, reply) };
    else record.call = { ...ended, outcome: error.outcome === 'not-applied' ? 'not-applied' : 'unknown', code: error.code };
    at(this.byClient, ended.client).push(record.call);
    if (record.call.outcome === 'not-applied' && isApplied(record)) throw appliedAnyway(record);
    if (record.call.outcome === 'applied') this.reads?.acknowledged(record.index ?? 0, id);
  }

  private endedNow({
    client = 0,
    command,
    startMs,
  }: CommandRecord): Omit<FuzzCall<unknown, unknown>, 'outcome' | 'reply' | 'code' | 'cause'> {
    return { client, type: (command as { readonly type?: unknown } | null)?.type, command, startMs, endMs: this.nowMs };
  }

  private checkedReply({ command, reply: expected, refusal }: CommandRecord, bytes: Uint8Array): unknown {
    if (expected === undefined || refusal !== undefined)
      throw new Finding('true-replies', `${valueText(command)} was acknowledged, but never applied`);
    const reply = attempt('true-replies', 'decoding a reply', () => this.subject.decodeReply(bytes));
    if (areEqual(expected, bytes)) return reply;
    const replies = `${valueText(reply)}, but the committed commands give ${valueText(this.subject.decodeReply(expected))}`;
    throw new Finding('true-replies', `the reply to ${valueText(command)} was ${replies}`);
  }
}

function isApplied({ position, refusal }: CommandRecord): boolean {
  return position !== undefined && refusal === undefined;
}

function appliedAnyway({ command, call }: CommandRecord): Finding {
  return new Finding('true-replies', `${valueText(command)} was applied, but failed with ${call?.code} as not applied`);
}
