import type { Core, CoreInput, CoreKind, CoreSetup, MessageCodec } from '@quorate/interface';
import type { CheckTask, Finding } from './check-task.ts';
import { inputText } from './core-trace.ts';

/** A core that is called this often without any news from outside its member will never end its turn. */
const maxCallsWithoutNews = 100_000;
const ownInputs: ReadonlySet<string> = new Set(['fetched', 'persisted', 'applied', 'wake', 'snapshotFailed']);

/**
 * Wraps the cores of one step, and records the first one that throws or hangs. The replica reports such an exception as an internal error
 * of its own, and nothing inside a thread can interrupt a loop, so neither would otherwise be traced back to the core.
 */
export class CoreGuard {
  finding: Finding | undefined;
  private readonly pulse: Int32Array;
  private readonly hangsAt: number | undefined;

  constructor({ pulse = new Int32Array(1), hangsAt }: Pick<CheckTask, 'pulse' | 'hangsAt'>) {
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
        return call('drain', () => core.drain(now));
      },
      ...(core.progress && { progress: (peer, progress, now) => call('progress', () => core.progress?.(peer, progress, now)) }),
      cached: (from, maxBytes) => call('cached', () => core.cached(from, maxBytes)),
      metaAt: (index) => call('metaAt', () => core.metaAt(index)),
      status: () => call('status', () => core.status()),
    };
  }

  private stop(text: string): never {
    this.finding ??= { property: 'A core and its codec end every turn.', text, hangs: true };
    throw new Error(text);
  }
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
