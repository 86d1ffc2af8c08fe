import { defineState, type Output } from '@quorate/member';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fuzz, type Random } from '../../src/index.ts';
import { failureOf } from './fixtures/failure.ts';
import { lottery } from './fixtures/lottery.ts';

const options = {
  state: lottery(1),
  command: (random: Random) => ({ type: 'buy', stake: random.integer(1, 4) }) as const,
  seconds: 2,
};

test('mutations may be random, read the clock and throw', async () => {
  const thrown = new Set<string>();
  let sold = 0;
  const { commands } = await fuzz({
    ...options,
    seeds: 3,
    // A check may change what it is shown.
    invariant: (state, { command, reply }) =>
      command.stake % 2 === 0 && state.tickets.length === state.sold && state.tickets.pop()?.number === reply,
    history(calls, state) {
      sold += state.sold;
      for (const call of calls) if (call.outcome === 'not-applied') thrown.add(String(call.cause));
      return calls.every(({ command, outcome }) => command.stake % 2 === 0 || outcome !== 'applied');
    },
  });
  expect(commands).toBe(sold);
  expect(thrown).toContain('RangeError: odd stake');
});

test('a failure that depends on Math.random in a mutation can be replayed', async () => {
  const failure = (more: object) =>
    failureOf(fuzz({ ...options, shrinkRuns: 4, invariant: (_, { reply }) => expect(reply).toBeLessThan(0.9), ...more }));
  const { replay, message } = await failure({});
  expect(message).toMatch(/^.*expected 0\.9\d+/u);
  expect((await failure({ replay })).message.split('\n')[0]).toBe(message.split('\n')[0]);
});

test('a mutation that always throws is reported', async () => {
  const run = fuzz({ ...options, seeds: 1, command: () => ({ type: 'buy', stake: 1 }) });
  await expect(run).rejects.toThrow(/nothing was tested.*odd stake/u);
});

test('a misspelled type is named, also if other commands are applied', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const run = (...types: [string, ...string[]]) =>
    fuzz({ ...options, seeds: 1, seconds: 1, command: (random) => ({ type: random.pick(types) as 'buy', stake: 2 }) });
  const named = /returned \{"type":"by","stake":2\}, but lottery has only the types buy\./u;
  await expect(run('by')).rejects.toThrow(named);
  expect(warn).not.toHaveBeenCalled();
  expect((await run('by', 'buy')).commands).toBeGreaterThan(0);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(named), 'QuorateWarning');
});

test.each([
  ['returns', (state: { sum: number }) => state.sum / 0],
  ['stores', (state: { sum: number }) => void (state.sum = Number.NaN)],
])('a mutation that %s a value that is not JSON fails its check', async (_, add) => {
  const state = defineState({ name: 'sum', initial: { sum: 0 }, mutations: { add } });
  const run = fuzz({ state, command: () => ({ type: 'add' }), seeds: 1, seconds: 1, shrinkRuns: 0 });
  expect(await failureOf(run)).toMatchObject({ invariant: 'mutation-returns', message: expect.stringContaining('NaN') });
});

/** Sends a mutation that succeeds, and the given ones, in turn. Resolves with the warnings. */
async function warningsOf(...others: ((state: Record<string, unknown>, call: object, stamp: object, out: Output) => unknown)[]) {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const all = [() => 1, ...others];
  const initial: Record<string, unknown> = { list: [] };
  const state = defineState({
    name: 'sum',
    initial,
    mutations: { add: (sum, call: { id: number }, stamp, out) => all[call.id % all.length]?.(sum, call, stamp, out) },
  });
  await fuzz({ state, command: (_, { id }) => ({ type: 'add', id }), seeds: 2, seconds: 1, shrinkRuns: 0 });
  return warn.mock.calls.map(([text]) => text);
}

const validate = (): never => {
  throw new TypeError('the state cannot have a negative sum');
};

test.each([
  ['TypeError: the state cannot have a negative sum', validate],
  ['TypeError: Cannot read properties of undefined', (state: Record<string, unknown>) => (state['absent'] as string).length],
  ['SyntaxError', () => JSON.parse('{') as unknown],
  ['TypeError: Invalid URL', () => new URL('nowhere').href],
])('a mutation whose own code throws "%s" causes one warning', async (text, mutation) => {
  expect(await warningsOf(mutation)).toEqual([expect.stringContaining(`the mutation "add" of sum threw ${text}`)]);
});

test.each<[string, Parameters<typeof warningsOf>[0]]>([
  ['The state may contain only', (state) => void (state['day'] = new Date(0))],
  ['A reply may contain only', () => new Map()],
  ['An event may contain only', (_state, _call, _stamp, out) => out.emit({ at: Number.NaN })],
  ['must be synchronous', () => Promise.resolve()],
  ['contains itself', (state) => void (state['self'] = state)],
  ['cannot have getters', (state) => void Object.defineProperty(state, 'sum', { get: () => 1 })],
  ['cannot have the key', (state) => Reflect.set(state, Symbol('sum'), 1)],
  ['another prototype', (state) => Reflect.setPrototypeOf(state, null)],
  ['a list of the state', (state) => Reflect.set(state['list'] as object, 'sum', 1)],
  ['was frozen earlier', (state) => Reflect.set(Object.freeze(state), 'sum', 1)],
  ['is a proxy', (state) => structuredClone(state)],
])('a broken rule of the state ("%s") fails the check, also between exceptions that only warn', async (text, mutation) => {
  const failure = await failureOf(warningsOf(validate, validate, mutation));
  expect(failure).toMatchObject({ invariant: 'mutation-returns', message: expect.stringContaining(text) });
});
