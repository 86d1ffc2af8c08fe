// These programs compile against Preview 5. `npm run typecheck` checks them, and none is called.
/* oxlint-disable typescript/no-deprecated -- Programs of that release use these names. */
import type { IncomingMessage } from 'node:http';
import type { CopyOf, StateView } from '@quorate/member';
import type { GroupNode, LeaderTask, Member, openMember, StateDefinition, StateGroup, StateMember } from '@quorate/server';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { memorySharedStorage, memoryStorage } from '@quorate/storage-memory';
import { expectTypeOf, test } from 'vitest';

type State = { sizes: number[]; owner: { readonly name: string } };
type Sizes = StateMember<State, { add: number }, number>;
type Task = LeaderTask<Sizes['execute']>;

declare const member: Sizes;
declare const plain: Member;
declare const group: StateGroup<State, { add: number }, number>;
declare function run(task: Task): void;

test('the result of a read may be modified', () => {
  expectTypeOf(async () => {
    (await member.read((state: StateView<State>) => state.sizes)).push(1);
    (await member.read((state) => state.owner)).name = '';
    (await group.read((state) => state.owner)).name = '';
    for await (const owner of member.watch((state) => state.owner)) owner.name = '';
  }).toBeFunction();
});

test('a wrapper of read may name its types', () => {
  expectTypeOf(<S, T>(any: StateMember<S, never, unknown>, look: (state: StateView<S>) => T): Promise<CopyOf<T>> =>
    any.read(look),
  ).toBeFunction();
});

test('a task gets a typed execute', () => {
  expectTypeOf(() => [
    member.whileLeader(run),
    member.whileLeader((task) => run(task)),
    member.whileLeader(({ execute }) => expectTypeOf(execute({ add: 1 })).toEqualTypeOf<Promise<number>>()),
    group.whileLeader(({ execute }) => expectTypeOf(execute({ add: 1 })).toEqualTypeOf<Promise<number>>()),
    plain.whileLeader(({ execute }) => expectTypeOf(execute).toEqualTypeOf<Member['execute']>()),
    // @ts-expect-error The command has another type.
    member.whileLeader(({ execute }) => execute('add')),
    // @ts-expect-error The task needs more than it gets.
    member.whileLeader((task: Task & { more: number }) => task.more),
  ]).toBeFunction();
  expectTypeOf((): Parameters<Sizes['whileLeader']>[0] => run).toBeFunction();
  expectTypeOf(
    (): Parameters<Sizes['whileLeader']>[0] =>
      ({ execute }) =>
        execute({ add: 1 }),
  ).toBeFunction();
});

test('a test double of whileLeader may provide execute, or pass the task on', () => {
  expectTypeOf((signal: AbortSignal): Sizes['whileLeader'][] => [
    async (task) => void (await task({ signal, token: 1, execute: member.execute })),
    async (task: (given: Task) => unknown) => void (await task({ signal, token: 1, execute: member.execute })),
    (task, options) => member.whileLeader(task, options),
    (...given: Parameters<Sizes['whileLeader']>) => member.whileLeader(...given),
  ]).toBeFunction();
});

test('parts have defaults and names, and membership calls take names', () => {
  expectTypeOf((directory: string) => [
    fileStorage({ directory }),
    fileSharedStorage({ directory }),
    memoryStorage(),
    memorySharedStorage(),
    member.removeMember('n1'),
    member.reconfigure({ voters: ['n1', 2] }),
  ]).toBeFunction();
  expectTypeOf<'zab'>().toExtend<Parameters<typeof openMember>[0]['core']>();
});

test('metrics may be the handler of a route', () => {
  type Metrics = (GroupNode | Member | Sizes)['metrics'];
  expectTypeOf<Metrics>().toExtend<(request: { url: string }) => string>();
  expectTypeOf<Metrics>().toExtend<(request: IncomingMessage, reply: unknown) => string>();
});

test("a definition may be spread into one of another state, after the upgrade's step", () => {
  expectTypeOf(<S extends object, C, R>(inner: StateDefinition<S, C, R>): StateDefinition<{ inner: S }, C, R> => ({
    ...inner,
    queries: {},
    initial: { inner: inner.initial },
    upgrade: (state, version) => inner.upgrade?.(state.inner, version),
    apply: (state, ...rest) => inner.apply(state.inner, ...rest),
  })).toBeFunction();
});
