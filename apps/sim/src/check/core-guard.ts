import type { Core, CoreInput, CoreKind, CoreSetup, MemberId, MessageCodec } from '@quorate/interface';
import type { CheckTask, Finding, Step } from './check-task.ts';
import { inputText } from './core-trace.ts';

/** A core that is called this often without any news from outside its member will never end its turn. */
const maxCallsWithoutNews = 100_000;
const ownInputs: ReadonlySet<string> = new Set(['fetched', 'persisted', 'applied', 'wake', 'snapshotFailed']);

/**
 * Wraps the cores of one step, and records the first one that throws or hangs. The replica reports such an exception as an internal error
 * of its own, and nothing inside a thread can interrupt a loop, so neither would otherwise be traced back to the core.
 *
 * If all members are correct, it also stops the run when a core refuses a message. Such a core has noticed a violation of safety, after
 * which the group would merely stall, and fail much later for the wrong reason.
 */
export class CoreGuard {
  finding: Finding | undefined;
  private readonly pulse: Int32Array;
  private readonly hangsAt: number | undefined;
  private readonly forbidsRefusals: boolean;

  constructor({ pulse = new Int32Array(1), hangsAt, step }: Pick<CheckTask, 'pulse' | 'hangsAt' | 'step'>) {
    this.forbidsRefusals = hasOnlyCorrectMembers(step);
    this.pulse = pulse;
    this.hangsAt = hangsAt;
  }

  wrap<M>(kind: CoreKind<M>): CoreKind<M> {
    return withCreate(kind, (setup) => this.create(kind, setup));
  }

  /** The codec suite reports the exceptions of a codec, so this only notices one that hangs. */
  wrapCodec<M>(codec: MessageCodec<M>): MessageCodec<M> {
    return {
      protocol: codec.protocol,
      version: codec.version,
      encode: (message) =>
        this.timed(
          () => "the codec's encode()",
          () => codec.encode(message),
        ),
      decode: (head) =>
        this.timed(
          () => `the codec's decode() of the bytes ${head.join(' ')}`,
          () => codec.decode(head),
        ),
    };
  }

  private timed<Result>(place: () => string, run: () => Result): Result {
    const pulse = Atomics.add(this.pulse, 0, 1) + 1;
    try {
      if (pulse === this.hangsAt) this.stop(`${place()} did not return`);
      return run();
    } finally {
      Atomics.add(this.pulse, 0, 1);
    }
  }

  private create<M>(kind: CoreKind<M>, setup: CoreSetup): Core<M> {
    let last: CoreInput<M> | undefined;
    let callsWithoutNews = 0;
    let newsAtMs = setup.now;
    const place = (method: string): string =>
      `${method}() of member ${setup.self}${last === undefined ? '' : `, after the input "${inputText(kind, last)}",`}`;
    const call = <Result>(method: string, run: () => Result): Result => {
      try {
        return this.timed(() => place(method), run);
      } catch (error) {
        this.finding ??= { property: 'A core never throws.', text: `${place(method)} threw ${stackOf(error)}` };
        throw error;
      }
    };
    const core = call('create', () => kind.create(setup));
    return {
      step: (input, now) => {
        last = input;
        if (!ownInputs.has(input.type) || (input.type === 'wake' && now >= newsAtMs + 1)) [callsWithoutNews, newsAtMs] = [0, now];
        call('step', () => core.step(input, now));
      },
      drain: (now) => {
        if (++callsWithoutNews > maxCallsWithoutNews)
          this.stop(`${place('drain')} asked for more work ${maxCallsWithoutNews} times in a row`);
        const effects = call('drain', () => core.drain(now));
        const closed = this.forbidsRefusals ? effects.closes?.[0] : undefined;
        if (closed !== undefined && call('status', () => hasRefused(core))) this.refused(setup.self, closed.reason);
        return effects;
      },
      ...(core.progress && { progress: (peer, progress, now) => call('progress', () => core.progress?.(peer, progress, now)) }),
      cached: (from, maxBytes) => call('cached', () => core.cached(from, maxBytes)),
      metaAt: (index) => call('metaAt', () => core.metaAt(index)),
      status: () => call('status', () => core.status()),
    };
  }

  private refused(member: MemberId, reason: string): never {
    const text = `Member ${member} refused a message, and closed the link: ${reason}`;
    this.finding ??= { property: 'No member refuses a message that a peer with the same core has sent.', text };
    throw new Error(text);
  }

  private stop(text: string): never {
    this.finding ??= { property: 'A core and its codec end every turn.', text, hangs: true };
    throw new Error(text);
  }
}

/** The suite forges messages in some cases, and the simulator gives members damaged, empty or stale disks. */
function hasOnlyCorrectMembers(step: Step): boolean {
  return step.kind === 'case' ? !forgesMessages(step.name) : step.kind === 'search' || step.kind === 'faults';
}

/** True if the suite's case of this name gives a core messages that no core has sent. */
export function forgesMessages(caseName: string): boolean {
  return caseName.startsWith('never throws');
}

/** A core may also close a link to end a session, as ZAB does. Only its counter tells that from a refusal. */
function hasRefused(core: Pick<Core<unknown>, 'status'>): boolean {
  const detail = core.status().detail as { readonly counters?: { readonly malformed?: number } } | undefined;
  return (detail?.counters?.malformed ?? 0) > 0;
}

/** Returns the same protocol with another `create`. A core may be an instance of a class, whose methods a spread would lose. */
export function withCreate<M>(kind: CoreKind<M>, create: CoreKind<M>['create']): CoreKind<M> {
  const copy: Record<string, unknown> = { ...kind };
  const inherited = [
    'protocol',
    'formatVersion',
    'needs',
    'abilities',
    'electionTimeoutMs',
    'describe',
    'votersProblem',
    'votersNeeded',
  ];
  for (const name of inherited) {
    const value: unknown = Reflect.get(kind, name);
    copy[name] = typeof value === 'function' ? value.bind(kind) : value;
  }
  return { ...(copy as unknown as CoreKind<M>), create };
}

/** Returns the message of an exception with the frames above the guard, which are those of the core. */
function stackOf(error: unknown): string {
  const lines = String((error as Error | undefined)?.stack ?? error).split('\n');
  const guardAt = lines.findIndex((line) => line.includes(import.meta.url));
  return lines.slice(0, guardAt < 2 ? undefined : guardAt).join('\n');
}
