// These programs compile against Preview 4. `npm run typecheck` checks them, and none is called.
import type { Disk } from '@quorate/interface';
import type { Reconfiguration } from '@quorate/replica';
import type { Group, Leadership, Member, MemberOptions, openMember, StateClient, StateGroup, StateMember } from '@quorate/server';
import type { fileSharedStorage, fileStorage, FileStorageOptions } from '@quorate/storage-file';
import type { memorySharedStorage, memoryStorage, MemoryStorageOptions } from '@quorate/storage-memory';
import type { StateTestCluster } from '@quorate/testing';
import { expectTypeOf, test } from 'vitest';

type User = { name: string; password: string };
type State = { users: User[]; byName: Record<string, User>; sizes: number[] };
type Users = StateMember<State, object, number>;
type UserGroup = StateGroup<State, object, number>;

declare const member: Users;
declare const group: UserGroup;
declare const client: StateClient<State, object, number>;
declare const cluster: StateTestCluster<State, object, number>;
declare const leadership: Leadership;
declare const open: typeof openMember;
declare function clone<T>(value: T): T;

test('a read may modify values that have the type of the state', () => {
  expectTypeOf(() => [
    member.read((state) => clone(state.sizes).push(1)),
    member.read((state) => (Object.assign({}, state.users[0]).password = '')),
    member.read((state) => {
      const found: typeof state.byName = {};
      for (const user of state.users) found[user.name] = user;
      return found;
    }),
    member.read((state) => state.users.reduce((list, user) => (list.push(user), list), [] as typeof state.users)),
    member.watch((state) => clone(state.sizes).pop()),
    group.read((state) => clone(state.sizes).pop()),
    client.read((state) => clone(state.sizes).pop()),
    cluster.members.n1.read((state) => clone(state.sizes).pop()),
  ]).toBeFunction();
});

test('a generic result keeps its type', () => {
  expectTypeOf(async <T>(look: (state: State) => T, other: Awaited<T>) => {
    [await member.read(look)].push(other);
    [await group.read(look)].push(other);
    (await member.read((state) => [look(state)])).push(other);
    for await (const value of member.watch(look)) [value].push(other);
  }).toBeFunction();
});

test('a test double of whileLeader need not provide execute', () => {
  expectTypeOf(
    (signal: AbortSignal): [Member['whileLeader'], Users['whileLeader'], Group['whileLeader'], UserGroup['whileLeader']] => [
      async (task) => void (await task({ signal, token: 1 })),
      async (task) => void (await task({ signal, token: 1 })),
      async (task) => void (await task(leadership)),
      async (task) => void (await task(leadership)),
    ],
  ).toBeFunction();
  expectTypeOf<(task: (given: Leadership) => unknown) => Promise<void>>().toExtend<Users['whileLeader']>();
  expectTypeOf((task: Parameters<Users['whileLeader']>[0]) => task(leadership)).toBeFunction();
});

test('whileLeader has one type for members with and without a plain state', () => {
  expectTypeOf((): Pick<Member, 'whileLeader'>[] => [member, group]).toBeFunction();
  expectTypeOf((either: Member | Users | Group) => either.whileLeader(({ token }) => token)).toBeFunction();
});

test('a test double of a membership call may take only ids', () => {
  expectTypeOf<{
    reconfigure: (change: Reconfiguration) => never;
    removeMember: (id: number) => never;
    promoteMember: (id: number) => never;
    updateMember: (id: number) => never;
  }>().toExtend<Pick<Users, 'reconfigure' | 'removeMember' | 'promoteMember' | 'updateMember'>>();
});

test('the parameter of a storage has the type of its options', () => {
  expectTypeOf<Parameters<typeof fileStorage>[0]['disk']>().toEqualTypeOf<Disk>();
  expectTypeOf<Parameters<typeof fileStorage>>().toEqualTypeOf<[FileStorageOptions]>();
  expectTypeOf<Parameters<typeof fileSharedStorage>>().toEqualTypeOf<[FileStorageOptions]>();
  expectTypeOf<Parameters<typeof memoryStorage>>().toEqualTypeOf<[MemoryStorageOptions]>();
  expectTypeOf<Parameters<typeof memorySharedStorage>>().toEqualTypeOf<[MemoryStorageOptions]>();
});

test('openMember takes generic options', () => {
  expectTypeOf(<M>(options: MemberOptions<M>) => open(options)).toBeFunction();
});
