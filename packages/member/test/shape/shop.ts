import type { CoreKind } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { defineState } from '../../src/index.ts';
import { Deployed } from '../fixtures/deploys.ts';

type Shop = Record<string, never>;

const parentOf = (state: Shop, path: string) =>
  path
    .split('.')
    .slice(0, -1)
    .reduce((owner, key) => owner[key], state);
const keyOf = (path: string) => path.split('.').at(-1)!;

export const functions = {
  add: (state: Shop, { path = 'total' }: { path?: string }) => ++parentOf(state, path)[keyOf(path)],
  set: (state: Shop, { path, value }: { path: string; value: unknown }) => void (parentOf(state, path)[keyOf(path)] = value),
  drop: (state: Shop, { path }: { path: string }) => delete parentOf(state, path)[keyOf(path)],
  copy: (state: Shop, { from, to }: { from: string; to: string }) => void (state[to] = state[from]),
};

/** The functions take their paths from the commands, so they fit every version. */
const versions = { minVersion: 1, initialVersion: 1 };

export const shop = (initial: object, more: object = {}) =>
  defineState({ name: 'shop', initial, mutations: functions, queries: { all: (state) => state }, ...versions, ...more });
export const add = { type: 'add' };
/** With this field, the state machine's name has only a checksum of the initial state. */
export const long = { text: 'x'.repeat(100) };

export async function started(state: object, core: () => CoreKind<unknown> = raft, names?: string[], options = {}) {
  const cluster = await new Deployed({ core: core(), state, ...options }, names).start();
  await cluster.send('a', add);
  return cluster;
}

export const local = (cluster: Deployed, name: string) =>
  cluster.world.run(cluster.get(name).read((state) => state as Shop, { consistency: 'local' }));
