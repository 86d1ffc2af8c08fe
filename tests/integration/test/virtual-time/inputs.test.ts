import { ConsensusError, defineState, withInput } from '@quorate/member';
import type { Output } from '@quorate/member';
import { testCluster } from '@quorate/testing';
import * as v from 'valibot';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';

const state = defineState({
  name: 'shop',
  initial: { total: 0, day: 0 },
  mutations: {
    add: withInput(z.strictObject({ amount: z.int().default(1) }), (own, { amount }) => (own.total += amount)),
    open: withInput(
      z.object({ on: z.iso.date().transform((text) => new Date(text)) }),
      (own, { on }, stamp, out: Output<{ at: number }>) => {
        out.emit({ at: stamp.index });
        return (own.day = on.getUTCDate());
      },
    ),
    list: withInput(v.strictObject({ items: v.array(v.object({ n: v.number() })) }), (_own, { items }) => items.length),
    slow: withInput(
      z.object({}).refine(() => Promise.resolve(true)),
      () => 0,
    ),
    parse: (_own, command: { n: unknown }) => z.object({ n: z.number() }).parse(command).n,
    nest() {
      throw new AggregateError([new RangeError('a')], 'b', { cause: Object.assign(new Error('c'), { seen: new Set([1]) }) });
    },
  },
  queries: {
    covers: withInput(z.strictObject({ amount: z.int() }), (own, { amount }, { version }) => own.total * version >= amount),
  },
});
const errorOf = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable(),
    (error: ConsensusError) => error,
  );

describe.each(['leader', 'follower', 'client'] as const)('at a %s', (kind) => {
  async function open() {
    const cluster = await testCluster({ state, onEvent() {} });
    const leader = await cluster.leader();
    const follower = leader.name === 'n1' ? cluster.members.n2 : cluster.members.n1;
    return Object.assign(cluster, { at: { leader, follower, client: cluster.connect() }[kind] as typeof leader });
  }

  test('a function gets the output of its schema, and its caller gives the input', async () => {
    await using cluster = await open();
    const { at } = cluster;
    const results = [
      await at.execute({ type: 'add' }),
      await at.execute({ type: 'open', on: '2027-01-09' }),
      await at.read({ type: 'covers', amount: 1 }),
    ] as const;
    expectTypeOf(results).toEqualTypeOf<readonly [number, number, boolean]>();
    expect(results).toEqual([1, 9, true]);
  });

  test('an invalid call is not applied, and has issues', async () => {
    await using cluster = await open();
    const { at } = cluster;
    const calls = [
      [at.execute({ type: 'add', amount: 0.5 }), ['amount']],
      [at.execute({ type: 'add', extra: 1 } as never), []],
      [at.execute({ type: 'list', items: [{ n: 1 }, { n: 'x' as never }] }), ['items', 1, 'n']],
      [at.read({ type: 'covers', amount: 0.5 }), ['amount']],
    ] as const;
    for (const [i, error] of (await Promise.all(calls.map(([call]) => errorOf(call)))).entries()) {
      expect(error).toBeInstanceOf(ConsensusError);
      expect(error).toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'not-applied' });
      expect(error.issues).toEqual([{ message: expect.any(String), path: calls[i]?.[1] }]);
      expect(error.message).toContain(`InvalidInput: ${calls[i]?.[1].join('.')}`);
    }
    const many = await errorOf(
      at.execute({ type: 'list', items: Array.from({ length: 500 }, () => ({ n: 'x'.repeat(500) as never })) }),
    );
    expect(many.issues?.map(({ message }) => message.length)).toEqual(Array.from({ length: 20 }, () => 200));
    expect((await errorOf(at.execute({ type: 'slow' }))).message).toContain('must be synchronous');
    expect(await at.read(({ total }) => total)).toBe(0);
  });

  test('the cause of an error has only public data', async () => {
    await using cluster = await open();
    const error = await errorOf(cluster.at.execute({ type: 'parse', n: 'x' }));
    expect([error.cause instanceof z.ZodError, error.issues]).toEqual([false, undefined]);
    expect(error.cause).toMatchObject({ name: 'ZodError', issues: [{ path: ['n'] }] });
    expect((await errorOf(cluster.at.execute({ type: 'nest' }))).cause).toMatchObject({
      errors: [{ name: 'RangeError', message: 'a' }],
      cause: { message: 'c', seen: [1] },
    });
  });
});

test('refuses what cannot validate before the log', () => {
  const checked = withInput(z.object({}), () => 0);
  expect(() => withInput({} as never, () => 0)).toThrow('needs a Standard Schema');
  expect(() => withInput(z.object({}), async () => 0)).toThrow('needs a synchronous function');
  expect(() => defineState({ name: 'x', initial: {}, commands: { checked } })).toThrow('commands.checked cannot use withInput');
});
