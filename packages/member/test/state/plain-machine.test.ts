import { decodeText } from '@quorate/interface';
import type { Stamp, StateMachine } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { copyOfAnswer, decodeReply, encodeCommand, plainMachine, wholeState } from '../../src/state/plain-machine.ts';
import { readOnly } from '../../src/state/read-only.ts';

/** Applies one command and takes its answer apart, as a member and its caller do. */
function execute(machine: StateMachine, command: unknown, version = 1): unknown {
  const stamp: Stamp = { clusterMs: 0, wallMs: 0, ordinal: 1, index: 1, version };
  let reply = new Uint8Array(0);
  const result: unknown = machine.apply(encodeCommand(command), stamp, {
    awaited: true,
    reply: (bytes) => void (reply = Uint8Array.from(bytes)),
    emit: () => undefined,
  });
  return result ?? decodeReply(reply);
}

function transfer(from: StateMachine, to: StateMachine): void {
  const reader = from.snapshot();
  const sink = to.restore(reader.version);
  for (let chunk = reader.next(7); chunk !== undefined; chunk = reader.next(7)) sink.write(chunk);
  sink.finish();
}

const textOf = (machine: StateMachine): string => decodeText(machine.query(wholeState)) ?? '';

const itself: unknown[] = [];
itself.push({ again: itself });
const deep = JSON.parse(`${'['.repeat(1002)}${']'.repeat(1002)}`) as unknown;

class User {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

describe('a command', () => {
  test.each<[string, unknown, string]>([
    ['nothing', undefined, 'command is undefined.'],
    ['a hole in a list', { list: [1, undefined] }, 'command.list[1] is undefined.'],
    ['NaN', { 'a b': [Number.NaN] }, 'command["a b"][0] is NaN.'],
    ['an endless number', Infinity, 'command is Infinity.'],
    ['a bigint', { id: 1n }, 'command.id is a bigint.'],
    ['a Date', { at: new Date(0) }, 'command.at is a Date.'],
    ['a Map', new Map(), 'command is a Map.'],
    ['bytes', [new Uint8Array(1)], 'command[0] is a Uint8Array.'],
    ['a function', { run: () => 1 }, 'command.run is a function.'],
    ['a toJSON of its own', { toJSON: () => 1 }, 'command.toJSON is a function.'],
    ['an instance of a class', { user: new User('a') }, 'command.user is an instance of User.'],
    ['a symbol as a key', { [Symbol('x')]: 1 }, 'command has the key Symbol(x).'],
    ['a cycle', { itself }, 'command.itself[0].again contains itself.'],
    ['a key that sets prototypes', JSON.parse('{"a":{"__proto__":{}}}'), 'command.a has the key __proto__.'],
    ['something deeply nested', deep, ' is more than 1000 levels deep.'],
  ])('with %s is refused by name', (_what, command, text) => {
    expect(() => encodeCommand(command)).toThrow(
      expect.objectContaining({ code: 'E_USAGE', outcome: 'not-applied', message: expect.stringContaining(text) as unknown }),
    );
  });

  test('may have a property that is undefined, which JSON omits', () => {
    expect(decodeText(encodeCommand({ key: 'a', value: undefined, list: [{ at: undefined }] }))).toBe('{"key":"a","list":[{}]}');
  });

  test('may hold an object twice, and one without a prototype', () => {
    const tag = Object.assign(Object.create(null) as object, { name: 'x' });
    expect(decodeText(encodeCommand({ one: tag, other: [tag, null, -1.5, true] }))).toBe(
      '{"one":{"name":"x"},"other":[{"name":"x"},null,-1.5,true]}',
    );
  });
});

describe('apply', () => {
  const account = () =>
    plainMachine({
      name: 'account',
      initial: { total: 0 },
      apply(state, { add }: { add: number }) {
        if (state.total + add < 0) throw new Error('not enough left.');
        state.total += add;
        return state;
      },
    });

  test('changes the state, and its reply is a copy', () => {
    const machine = account();
    const reply = execute(machine, { add: 2 });
    execute(machine, { add: 3 });
    expect([reply, textOf(machine)]).toEqual([{ total: 2 }, '{"total":5}']);
  });

  test('that throws refuses its command alone, with the place in its source', () => {
    const machine = account();
    expect(() => execute(machine, { add: -1 })).toThrow(
      expect.objectContaining({
        code: 'E_STATE_MACHINE',
        outcome: 'unknown',
        message: expect.stringMatching(
          /apply of account threw Error: not enough left \(plain-machine\.test\.ts:\d+\)\.$/u,
        ) as unknown,
      }),
    );
    expect(execute(machine, { add: 1 })).toEqual({ total: 1 });
  });

  test('that overflows the stack stops the member, because other members may have a larger stack', () => {
    const forever = (): number => forever() + 1;
    const machine = plainMachine({ name: 'deep', initial: {}, apply: forever });
    expect(() => execute(machine, 1)).toThrow(RangeError);
  });

  test('that returns a promise hands it to the runtime, which refuses it', () => {
    const machine = plainMachine({ name: 'late', initial: {}, apply: () => Promise.resolve(1) });
    expect(execute(machine, 1)).toBeInstanceOf(Promise);
  });

  test('may leave parts of a reply undefined, and reports other values that JSON cannot represent', () => {
    const replies = [undefined, { value: undefined }, { at: new Date(0) }];
    const machine = plainMachine({ name: 'replies', initial: {}, apply: (_state, i: number) => replies[i] });
    expect([execute(machine, 0), execute(machine, 1)]).toEqual([undefined, {}]);
    expect(() => execute(machine, 2)).toThrow(/The command took effect, but its answer\.at is a Date\./u);
  });
});

describe('a state', () => {
  const part = { count: 0 };
  test.each<[string, unknown, string]>([
    ['a Date', new Date(0), 'state.value is a Date.'],
    ['NaN', Number.NaN, 'state.value is NaN.'],
    ['undefined in a list', [undefined], 'state.value[0] is undefined.'],
    ['one object at two places', [part, part], 'state.value[1] is an object that occurs more than once in the state.'],
  ])('with %s is reported at the first command, and cannot be snapshotted', (_what, value, text) => {
    const state = { name: 'unfit', initial: {}, apply: (state: { value?: unknown }) => void (state.value = value) };
    const machine = plainMachine(state);
    expect(() => execute(machine, 1)).toThrow(`After this command ${text}`);
    expect(() => machine.snapshot()).toThrow(text);
    expect(() => machine.stateHash?.()).toThrow(text);
  });

  test('is independent of the object passed as initial', () => {
    const initial = { list: [1] };
    const machine = plainMachine({ name: 'own', initial, apply: () => undefined });
    initial.list.push(2);
    expect(textOf(machine)).toBe('{"list":[1]}');
  });

  test('of an earlier version is changed once, at the first command of the new one', () => {
    const apply = (state: { names: string[] }, name: string): number => state.names.push(name);
    const older = plainMachine({ name: 'names', initial: { names: [] as string[] }, apply });
    execute(older, 'a');
    const steps: number[] = [];
    const upgrade = (state: { names: string[] }, version: number): void => {
      steps.push(version);
      state.names.push(`version ${version}`);
    };
    const newer = plainMachine({ name: 'names', initial: { names: [] as string[] }, apply, version: 3, upgrade });
    transfer(older, newer);
    execute(newer, 'b', 1);
    expect([newer.name, newer.snapshot().version]).toEqual([older.name, 1]);
    execute(newer, 'c', 3);
    execute(newer, 'd', 3);
    expect([textOf(newer), steps, newer.snapshot().version]).toEqual([
      '{"names":["a","b","version 2","version 3","c","d"]}',
      [2, 3],
      3,
    ]);
    const third = plainMachine({ name: 'names', initial: { names: [] as string[] }, apply, version: 3, upgrade });
    transfer(newer, third);
    execute(third, 'e', 3);
    expect(steps).toEqual([2, 3]);
  });
});

describe('a read', () => {
  const state = { items: [{ id: 1 }, { id: 2 }], first: Object.freeze({ of: { id: 3 } }) };
  const view = readOnly(state);

  test.each<[string, () => unknown]>([
    ['a property', () => (view.items = [])],
    ['one inside of a list', () => Object.assign(view.items[0] ?? {}, { id: 5 })],
    ['one inside of a frozen object', () => (view.first.of.id = 5)],
    ['the order of a list', () => view.items.sort((a, b) => b.id - a.id)],
    ['its length', () => view.items.push({ id: 3 })],
    ['what it has', () => delete (view as Partial<typeof state>).items],
    ['what a descriptor shows', () => Object.assign(Object.getOwnPropertyDescriptors(view).items.value ?? [], { length: 0 })],
    ['its prototype', () => Object.setPrototypeOf(view, null)],
    ['whether it changes', () => Object.freeze(view.items)],
  ])('cannot change %s', (_what, change) => {
    const before = JSON.stringify(state);
    expect(change).toThrow(/passed to read\(\) or watch\(\) must not modify the state/u);
    expect([JSON.stringify(state), Object.isFrozen(state.items)]).toEqual([before, false]);
  });

  test('may change a copy, as the refusal says', () => {
    expect(() => view.items.push({ id: 3 })).toThrow(/Modify a copy/u);
    const copy = view.items.map((item) => ({ ...item }));
    for (const item of copy) item.id += 10;
    copy.push({ id: 3 });
    expect([copy, state.items]).toEqual([[11, 12, 3].map((id) => ({ id })), [{ id: 1 }, { id: 2 }]]);
  });

  test('finds objects again, and gives out copies', () => {
    expect(view.items.findIndex((item) => item === view.items[1])).toBe(1);
    const found = copyOfAnswer(view.items.filter(({ id }) => id > 1));
    found[0] = { id: 7 };
    expect([found, state.items[1]]).toEqual([[{ id: 7 }], { id: 2 }]);
    expect(() => copyOfAnswer(Promise.resolve(1))).toThrow(/^answer is a Promise\./u);
  });
});
