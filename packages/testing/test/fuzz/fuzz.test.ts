import { encodeText } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink } from '@quorate/interface';
import { defineState } from '@quorate/member';
import { faultKinds } from '@quorate/simulator';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { Fuzzer } from '../../src/fuzz/fuzzer.ts';
import { randomOf } from '../../src/fuzz/random.ts';
import { fuzz } from '../../src/index.ts';
import type { MachineFuzzOptions } from '../../src/index.ts';
import { failureOf } from './fixtures/failure.ts';
import { queueWith } from './fixtures/queue.ts';
import { readerOf, Sum } from './fixtures/sum.ts';

/** One short run of a single member, which is enough for a mistake that needs no fault. */
const short = { firstSeed: 16, seeds: 1, seconds: 1, shrinkRuns: 0 } as const;

function sumOf(stateMachine: () => Sum): MachineFuzzOptions<Sum> {
  return { ...short, stateMachine, command: (random) => Uint8Array.of(random.integer(1, 9)) };
}

describe('a failure', () => {
  const losesJobs = queueWith(({ push }) => ({
    push: (state, command) => (state.waiting.length === 2 ? ++state.pushed : push(state, command)),
  }));

  test('is shrunk to the commands that cause it, and is replayed from its message until it is fixed', async () => {
    const error = await failureOf(fuzz({ ...losesJobs, ...short, shrinkRuns: 400 }));
    expect(error).toMatchObject({ name: 'FuzzError', invariant: 'state-invariant', protocol: 'raft', seed: 16 });
    expect(error.message).toMatch(/^the invariant returned false\n/u);
    expect(error.message).toMatch(
      /to 3 commands and 0 faults on 1 member.*\n(?:.* ms {2}client \d {2}\{"type":"push".*\n){3}State: /u,
    );
    expect(error.message).not.toContain('A second run differed');
    const replay = /replay: "(.*)",$/u.exec(error.message)?.[1] ?? '';
    const again = await failureOf(fuzz({ ...losesJobs, replay }));
    expect(error.message).toContain(again.message.split('\n\n')[2]);
    await expect(fuzz({ ...queueWith(), replay })).resolves.toEqual({ seeds: 1, commands: 3, unknown: 0, faults: 0 });
    await expect(fuzz({ ...losesJobs, replay: replay.replace(':16:', ':17:') })).rejects.toThrow(/does not lead to the run/u);
    await expect(fuzz({ ...losesJobs, replay, protocols: ['zab'] })).rejects.toThrow(/needs the protocol raft/u);
  });

  test('says so if the generator keeps it from being replayed', async () => {
    let job = 0;
    const error = await failureOf(fuzz({ ...losesJobs, ...short, command: () => ({ type: 'push', job: job++ }) }));
    expect(error.message).toContain('A second run differed');
  });
});

describe('a mistake in a plain state', () => {
  let outside = 0;
  test.each<[string, (state: Record<string, unknown>) => unknown, string, RegExp]>([
    ['Math.random', (state) => void (state['x'] = Math.random()), 'deterministic-apply', /states: state\.x is/u],
    ['Date.now', () => Math.floor(Date.now() / 86_400_000), 'deterministic-apply', /different replies/u],
    ['new Date', (state) => void (state['x'] = new Date().getFullYear()), 'deterministic-apply', /state\.x is/u],
    ['a variable outside the state', () => outside++, 'deterministic-apply', /different replies/u],
    ['a Map', (state) => void (state['x'] = new Map()), 'whole-snapshots', /state\.x is a Map/u],
    ['a shared object', (state) => void (state['x'] = state['y'] = {}), 'whole-snapshots', /more than once/u],
    ['an exception', () => JSON.parse('{') as unknown, 'apply-returns', /apply of plain threw SyntaxError/u],
    ['a reply that is no JSON', () => new Set(), 'apply-returns', /is a Set/u],
    ['a promise', () => Promise.reject(new Error('late')).catch(() => 0), 'apply-returns', /must be synchronous/u],
  ])('is found without an invariant: %s', async (_name, apply, invariant, text) => {
    const realDate = Date;
    const error = await failureOf(fuzz({ ...short, state: { name: 'plain', initial: {}, apply }, command: () => 1 }));
    expect([error.invariant, error.message]).toEqual([invariant, expect.stringMatching(text)]);
    expect(Date).toBe(realDate);
  });

  test('is found in its events', async () => {
    const state = defineState({
      name: 'e',
      initial: {},
      commands: { go: (_s, _c: object, _t, out) => out.emit({ x: Math.random() }) },
    });
    expect((await failureOf(fuzz({ ...short, state, command: () => ({ type: 'go' }) }))).message).toMatch(/different events/u);
  });

  test('is found by an assertion, whose place is shown', async () => {
    const error = await failureOf(fuzz({ ...queueWith(), ...short, invariant: ({ done }) => expect(done).toBe(0) }));
    expect(error.message).toMatch(/^the invariant threw AssertionError: expected 1 to be \+?0.*\nat .*fuzz\.test\.ts:\d+/u);
  });

  test('is found in the history of calls', async () => {
    const takesTwice = queueWith(() => ({ take: (state) => state.waiting[0] ?? null }));
    const run = fuzz({
      ...takesTwice,
      ...short,
      history(calls) {
        const jobs = calls.flatMap((call) => (call.type === 'take' && call.outcome === 'applied' ? [call.reply] : []));
        expectTypeOf(jobs).toEqualTypeOf<(number | null)[]>();
        return jobs.every((job, i) => job === null || jobs.indexOf(job) === i);
      },
    });
    expect((await failureOf(run)).invariant).toBe('client-history');
  });
});

describe('a mistake in a state machine', () => {
  class Forgets extends Sum {
    override restore(): SnapshotSink {
      const sink = super.restore();
      return { ...sink, finish: () => void (sink.finish(), (this.count = 0)) };
    }
  }
  class Lazy extends Sum {
    override snapshot(): SnapshotReader {
      return readerOf(() => this.query());
    }
  }
  class Throws extends Sum {
    override apply(): void {
      throw new Error('no');
    }
  }
  class KeepsView extends Sum {
    first: Uint8Array | undefined;
    override apply(command: Uint8Array, _stamp: unknown, out: ApplySink): void {
      this.first ??= command;
      out.reply(encodeText(String(this.first[0])));
    }
  }
  class Drifts extends Sum {
    override apply(): void {
      this.total += Math.random();
    }
  }

  test.each([
    ['a field that a restore loses', Forgets, 'whole-snapshots'],
    ['a snapshot that shows later commands', Lazy, 'whole-snapshots'],
    ['an exception', Throws, 'apply-returns'],
    ['a view of a command that is kept', KeepsView, 'deterministic-apply'],
    ['randomness that no reply shows', Drifts, 'deterministic-apply'],
  ])('is found without an invariant: %s', async (_name, Machine, invariant) => {
    expect((await failureOf(fuzz(sumOf(() => new Machine())))).invariant).toBe(invariant);
  });
});

describe('correct code', () => {
  test('passes, although it has a version, its prepare refuses and rewrites commands, and its invariant sorts', async () => {
    const state = defineState({
      name: 'list',
      initial: { items: [] as number[], format: 1 },
      version: 2,
      upgrade: (list) => void (list.format = 2),
      commands: { add: (list, { item }: { item: number }) => list.items.push(item) },
      prepare(command) {
        if (command.item > 7) throw new RangeError('too large');
        return { ...command, item: command.item * 10 };
      },
    });
    const outcomes = new Set<string>();
    await fuzz({
      ...short,
      state,
      command: (random) => (random.boolean(0.1) ? undefined : { type: 'add', item: random.integer(0, 9) }),
      // oxlint-disable-next-line unicorn/no-array-sort -- changing the state is what this test is about
      invariant: ({ items, format }) => format === 2 && items.sort((a, b) => a - b).every((item) => item % 10 === 0),
      history: (calls) => calls.forEach(({ outcome }) => outcomes.add(outcome)),
    });
    expect(outcomes).toEqual(new Set(['applied', 'not-applied']));
  });

  test('gets every kind of fault and every protocol, whatever the range of seeds', () => {
    const fuzzer = new Fuzzer(queueWith());
    const plans = Array.from({ length: 60 }, (_, seed) => fuzzer.planOf(fuzzer.protocolOf(seed), seed, 20));
    expect(new Set(plans.flatMap(({ actions }) => actions.map(({ kind }) => kind)))).toEqual(new Set(faultKinds));
    expect([1, 2, 3, 4].map((seed) => fuzzer.protocolOf(seed).name)).toEqual(['raft', 'multi-paxos', 'zab', 'raft']);
  });

  test('gets none of the faults that it skips', () => {
    const fuzzer = new Fuzzer({ ...queueWith(), skipFaults: faultKinds.filter((kind) => kind !== 'kill') });
    const plans = Array.from({ length: 60 }, (_, seed) => fuzzer.planOf(fuzzer.protocolOf(seed), seed, 4));
    expect(new Set(plans.flatMap(({ actions }) => actions.map(({ kind }) => kind)))).toEqual(new Set(['kill']));
  });

  test('gets random values within the given bounds', () => {
    const [lowest, highest] = [randomOf(() => 0), randomOf(() => 1 - 2 ** -32)];
    expect([lowest.integer(-1, 1), lowest.pick(['a', 'b']), lowest.string(), lowest.boolean(0)]).toEqual([-1, 'a', 'aaa', false]);
    expect([highest.integer(-1, 1), highest.pick(['a', 'b']), highest.string(1), ...highest.bytes(1)]).toEqual([
      1,
      'b',
      'z',
      255,
    ]);
    expect(() => lowest.integer(2, 1)).toThrow(RangeError);
  });
});

describe('a mistake in the options', () => {
  test('that is a wrong command does not compile', async () => {
    const { state } = queueWith();
    // @ts-expect-error -- there is no such command
    await expect(fuzz({ ...short, state, command: () => ({ type: 'pop' }) })).rejects.toThrow(/nothing was tested/u);
  });

  const shared = new Sum();
  test.each<[string, object, RegExp]>([
    ['no state', { state: undefined }, /either state or stateMachine/u],
    ['a misspelt option', { invariants: () => true }, /unknown option invariants/u],
    ['a state without apply', { state: { name: 'x', initial: {} } }, /state\.apply is missing/u],
    ['an unknown protocol', { protocols: ['paxos'] }, /protocols is \["paxos"\]/u],
    ['a protocol without a codec', { protocols: [{ core: () => ({ protocol: 'mine' }) }] }, /no built-in codec .* mine/u],
    ['one machine for all members', { state: undefined, stateMachine: () => shared }, /a new state machine at each call/u],
    ['half a replay', { replay: 'raft:1' }, /Copy it whole/u],
    ['no command at all', { command: () => undefined }, /nothing was tested/u],
    ['a generator that throws', { command: () => randomOf(() => 0).pick([]) }, /^command threw RangeError/u],
    ['a command that is no JSON', { command: () => ({ at: new Date() }) }, /command\.at is a Date/u],
    ['an asynchronous invariant', { invariant: () => Promise.resolve(false) }, /invariant returned a promise/u],
  ])('is refused: %s', async (_name, change, text) => {
    await expect(fuzz({ ...queueWith(), ...short, ...change })).rejects.toThrow(text);
  });
});
