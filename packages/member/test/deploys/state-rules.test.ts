import { decodeText, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { describe, expect, it } from 'vitest';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { type Application, type ApplicationContext, applicationKey } from '@quorate/replica/internal';
import { Deployed } from '../fixtures/deploys.ts';

const seats = {
  name: 'seats',
  initial: {} as Record<string, string | undefined>,
  apply: (state: Record<string, string | undefined>, [verb, seat]: [string, string]) =>
    void (verb === 'free' ? (state[seat] = undefined) : seat in state && (state[seat] = 'booked')),
};
const stamp = { index: 1, ordinal: 1, clusterMs: 0, wallMs: 0 };

function opened(options: object, context: Partial<ApplicationContext> = {}) {
  const machine = plainMachine({ ...seats, ...options });
  const application = Reflect.get(machine, applicationKey) as Application;
  const defaults = {
    now: () => 0,
    recordCall: () => undefined,
    mayPredatePreview5: () => true,
    versionError: (text: string) => new Error(text),
  };
  application.attach({ ...defaults, ...context } as ApplicationContext);
  const run = (age: 'old' | 'new', ...commands: string[]): void => {
    for (const bytes of commands.map((command) => encodeText(JSON.stringify(command.split(' ')))))
      machine.apply(age === 'old' ? bytes : (machine.prepare?.(bytes, stamp) ?? bytes), stamp, { awaited: false } as never);
  };
  return { machine, run };
}

function copy(from: StateMachine, to: StateMachine): void {
  const sink = to.restore(1);
  sink.write(from.snapshot().next(1e6) as Uint8Array);
  sink.finish();
}

describe('entries of an unknown release', () => {
  it('stop the member if they follow a deletion', () => {
    const { run } = opened({});
    run('old', 'book z', 'free a');
    expect(() => run('old', 'free z')).toThrow(/undefined property "a".*undefinedInOldEntries/u);
  });

  it.each([
    ['old', { undefinedInOldEntries: 'delete' }, {}],
    ['old', {}, { mayPredatePreview5: () => false }],
    ['new', {}, {}],
  ] as const)('are applied if the rule is known (%#)', (age, options, context) => {
    const { run, machine } = opened(options, context);
    run(age, 'free a', 'book a');
    expect(machine.state()).toEqual({});
  });

  it('get the older rule up to the first marked command, across snapshots', () => {
    const keeping = () => opened({ undefinedInOldEntries: 'keep', version: 2 });
    const [first, second, third] = [keeping(), keeping(), keeping()];
    first.run('old', 'free a');
    first.machine.versionActivated?.(2);
    copy(first.machine, second.machine);
    second.run('old', 'book a');
    second.run('new', 'free b', 'book b');
    copy(second.machine, third.machine);
    third.run('old', 'free c', 'book c');
    expect(third.machine.state()).toStrictEqual({ a: 'booked' });
    expect(decodeText(third.machine.prepare?.(encodeText('[]'), stamp) as Uint8Array)).toBe('[]');
  });
});

it('a new cluster has the current rule from its first command', async () => {
  const cluster = await new Deployed({ state: { ...seats, undefinedInOldEntries: 'keep' } }).start();
  for (const verb of ['free', 'book']) await cluster.send('a', [verb, 'a']);
  expect(await cluster.states()).toEqual([{}, {}, {}]);
});

it('a snapshot keeps missing prototypes, and what is frozen', () => {
  const list = [
    {},
    Object.create(null),
    Object.freeze([{}]),
    Object.seal({ a: 1 }),
    Object.preventExtensions({ a: 1 }),
  ] as object[];
  const [from, to] = [opened({ apply: (state: object) => Object.assign(state, { list }) }), opened({})];
  from.run('old', 'fill');
  copy(from.machine, to.machine);
  const traits = (one: object) => ['toString' in one, Object.isExtensible(one), Object.isSealed(one), Object.isFrozen(one)];
  expect((to.machine.state()['list'] as unknown as object[]).map(traits)).toEqual(list.map(traits));
});
