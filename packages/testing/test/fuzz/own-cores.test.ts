import type { Core, CoreKind, ReadResult } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import type { FuzzProtocol } from '../../src/index.ts';
import { blamedOnCore } from '../../src/internal.ts';
import { Fuzzer } from '../../src/fuzz/fuzzer.ts';

const counter = {
  state: { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }) => (state.total += 1) },
  command: () => ({}),
  seconds: 1,
  shrinkRuns: 1,
};

function raftWith(change: (core: Core<unknown>) => Partial<Core<unknown>>): FuzzProtocol {
  return {
    core(timing) {
      const kind = raft(timing) as CoreKind<unknown>;
      const create: typeof kind.create = (setup) => {
        const core = kind.create(setup);
        return {
          step: (input, now) => core.step(input, now),
          drain: (now) => core.drain(now),
          cached: (from, maxBytes) => core.cached(from, maxBytes),
          metaAt: (index) => core.metaAt(index),
          status: () => core.status(),
          ...change(core),
        };
      };
      return { ...kind, create };
    },
  };
}

test('finds a core whose members answer reads from their own state', async () => {
  const stale = raftWith((core) => {
    const answers: ReadResult[] = [];
    return {
      step(input, now) {
        if (input.type !== 'read') core.step(input, now);
        else answers.push({ context: input.context, index: core.status().commit, method: 'read-index', validUntil: Infinity });
      },
      drain: (now) => ({ ...core.drain(now), reads: answers.splice(0) }),
    };
  });
  await expect(fuzz({ ...counter, protocols: [stale], seeds: 20 })).rejects.toThrow(
    /read at member \d returned the stale state/u,
  );
});

test('only a protocol with a core gets reads', () => {
  const fuzzer = new Fuzzer({ ...counter, protocols: ['zab', raftWith(() => ({}))] });
  const [named, own] = fuzzer.protocols.map((protocol) => fuzzer.run(protocol, fuzzer.planOf(protocol, 1, 1)));
  expect(named?.reads).toBeUndefined();
  expect(own?.reads).toBeGreaterThan(0);
  expect(own?.violations).toEqual([]);
});

test('an exception of a core is not called a bug of the replica', async () => {
  const throwing = raftWith(() => ({
    step() {
      throw new Error('no room');
    },
  }));
  const message = await fuzz({ ...counter, protocols: [throwing] }).catch((error: unknown) => String(error));
  expect(message).toMatch(/no room[^]*last effects of the cores/u);
  expect(message).not.toContain('Report this as a bug');
});

test('a truncation of a core is not blamed on a stale data directory', () => {
  const text =
    'member 2 knows that the data directory of member 1 is stale, but overwrote entry 7, which was committed before that directory joined the cluster';
  expect(blamedOnCore({ invariant: 'older-copies', text, atMs: 1 })).toMatchObject({
    invariant: 'committed-durably',
    text: expect.stringMatching(/^the core of member 2 removed entry 7 from its log/u),
  });
});
