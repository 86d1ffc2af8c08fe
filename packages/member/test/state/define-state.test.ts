import { encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { expect, expectTypeOf, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import type { Output, StateClient, StateDefinition, StateMember } from '../../src/index.ts';
import { encodeCommand, plainMachine } from '../../src/state/plain-machine.ts';

const stamp: Stamp = { clusterMs: 7, wallMs: 0, ordinal: 1, index: 1, version: 1 };

const stack = defineState({
  name: 'stack',
  initial: { items: [] as string[] },
  commands: {
    push(state, { item }: { item: string; note?: string }, _stamp, out: Output<{ pushed: string }>) {
      out.emit({ pushed: item });
      return state.items.push(item);
    },
    pop: (state) => state.items.pop(),
    time: (_state, _command, { clusterMs }) => ({ clusterMs }),
  },
});

declare function memberOf<S extends object, C, R, E extends object>(state: StateDefinition<S, C, R, E>): StateMember<S, C, R, E>;
declare function clientOf<S extends object, C, R, E extends object>(state: StateDefinition<S, C, R, E>): StateClient<S, C, R, E>;

test('each command goes to the handler of its type', () => {
  const state = { items: [] };
  const events: object[] = [];
  const out = { emit: (event: object) => void events.push(event) };
  expect(stack.apply(state, { type: 'push', item: 'a' }, stamp, out)).toBe(1);
  expect(stack.apply(state, { type: 'time' }, stamp, out)).toEqual({ clusterMs: 7 });
  expect(stack.apply(state, { type: 'pop' }, stamp, out)).toBe('a');
  expect(events).toEqual([{ pushed: 'a' }]);
});

test.each([{ type: 'peek' }, { type: 'constructor' }, {}, null, 'pop'])('the leader refuses the command %j', (command) => {
  expect(() => plainMachine(stack).prepare?.(encodeCommand(command), stamp)).toThrow(/\(allowed: push, pop, time\)/u);
});

test('the definition’s own prepare still runs', () => {
  const rounded = defineState({
    name: 'rounded',
    initial: { total: 0 },
    commands: { add: (state, { amount }: { amount: number }) => (state.total += amount) },
    prepare: (command) => ({ ...command, amount: Math.round(command.amount) }),
  });
  const prepared = plainMachine(rounded).prepare?.(encodeCommand({ type: 'add', amount: 1.6 }), stamp);
  expect(prepared).toEqual(encodeText('{"type":"add","amount":2}'));
});

test.each([
  [undefined, /needs "commands"/u],
  [{ commands: {} }, /needs "commands"/u],
  [{ commands: { add: 1 } }, /commands\.add must be a synchronous function/u],
  [{ commands: { add: async (): Promise<number> => await Promise.resolve(1) } }, /commands\.add must be a synchronous function/u],
  [{ commands: { add: (): number => 1 }, apply: () => 1 }, /"commands" instead of "apply"/u],
])('the definition %j is refused', (definition, text) => {
  expect(() => defineState(definition as never)).toThrow(text);
});

// The compiler checks these functions; nothing calls them.

export async function repliesFollowFromCommands(): Promise<void> {
  const member = memberOf(stack);
  expectTypeOf(await member.execute({ type: 'push', item: 'a' })).toEqualTypeOf<number>();
  expectTypeOf(await member.execute({ type: 'pop' })).toEqualTypeOf<string | undefined>();
  expectTypeOf(await clientOf(stack).execute({ type: 'time' }, { timeoutMs: 1 })).toEqualTypeOf<{ clusterMs: number }>();
  member.subscribe((events) => expectTypeOf(events).toEqualTypeOf<readonly { pushed: string }[]>());
  // @ts-expect-error The item is missing.
  await member.execute({ type: 'push' });
  // @ts-expect-error The field is misspelt.
  await member.execute({ type: 'push', item: 'a', nite: 'b' });
  // @ts-expect-error There is no such command.
  await member.execute({ type: 'peek' });
}

export async function plainStatesKeepOneReplyType<Command, Reply>(
  generic: StateMember<object, Command, Reply>,
  command: Command,
  tagged: StateMember<{ total: number }, { type: 'a' } | { type: 'b' }, number>,
): Promise<Reply> {
  expectTypeOf(await tagged.execute({ type: 'a' })).toEqualTypeOf<number>();
  const wider: StateMember<object, unknown, unknown> = tagged;
  const widerTyped: StateMember<object, unknown, unknown> = memberOf(stack);
  await Promise.all([wider.close(), widerTyped.close()]);
  return generic.execute(command);
}
