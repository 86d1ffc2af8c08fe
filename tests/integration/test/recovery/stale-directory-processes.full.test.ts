import { cp, readFile, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type MemberCluster, type MemberProcess, startCluster, startMember } from '@quorate/processes';
import { afterEach, describe, expect, test } from 'vitest';

const program = fileURLToPath(new URL('../../../../apps/kv/bin/quorate-kv.mjs', import.meta.url));
const timeoutMs = 20_000;
const [first, second, third] = [0, 1, 2] as const;
const all = [first, second, third];

let cluster: MemberCluster | undefined;
afterEach(async () => {
  if (cluster !== undefined) await stop(cluster, 'SIGKILL', ...all);
  await cluster?.close();
});

async function newCluster(protocol: string): Promise<MemberCluster> {
  cluster = await startCluster({ program, size: 3, protocol });
  await cluster.untilHealthy();
  return cluster;
}

function directoryOf({ plan }: MemberCluster, position: number): string {
  return plan.members[position]?.directory ?? '';
}

/** Starts a member without waiting for it. */
function start({ plan, processes }: MemberCluster, position: number): MemberProcess {
  const member = plan.members[position];
  if (member === undefined) throw new Error('there is no such member');
  const started = startMember(plan, member);
  (processes as MemberProcess[])[position] = started;
  return started;
}

async function startHealthy(group: MemberCluster, ...positions: readonly number[]): Promise<void> {
  await Promise.all(positions.map((position) => start(group, position).untilHealthy(timeoutMs)));
}

/** Waits for a member to exit with code 65, and returns its last line. */
async function refusal(member: MemberProcess): Promise<string> {
  expect(await member.ended).toBe('exit code 65');
  return member.lastWords().split('\n').at(-1) ?? '';
}

/** Ends the members' latest processes. The cluster itself ends only those that it has started. */
async function stop({ processes }: MemberCluster, signal: NodeJS.Signals, ...positions: readonly number[]): Promise<void> {
  const chosen = processes.filter((_, position) => positions.includes(position));
  for (const member of chosen) member.kill(signal);
  await Promise.all(chosen.map(({ ended }) => ended));
}

/** Copies directories as operators do for a backup, whether the member runs or not. */
async function backUp(group: MemberCluster, ...positions: readonly number[]): Promise<void> {
  for (const position of positions) {
    const directory = directoryOf(group, position);
    await cp(directory, `${directory}.backup`, { recursive: true, filter: (path) => !basename(path).startsWith('lock') });
  }
}

/** Replaces the current data directories with the backups, and keeps the current ones aside. */
async function putBackUp(group: MemberCluster, ...positions: readonly number[]): Promise<void> {
  for (const position of positions) {
    const directory = directoryOf(group, position);
    await rename(directory, `${directory}.newest`);
    await rename(`${directory}.backup`, directory);
  }
}

async function putNewestBack(group: MemberCluster, ...positions: readonly number[]): Promise<void> {
  for (const position of positions) {
    const directory = directoryOf(group, position);
    await rm(directory, { recursive: true });
    await rename(`${directory}.newest`, directory);
  }
}

async function write(group: MemberCluster, position: number, prefix: string): Promise<void> {
  for (let i = 0; i < 10; i++) await group.connections[position]?.put(`${prefix} ${i}`, 'written', timeoutMs);
}

async function leaderOf(group: MemberCluster): Promise<number> {
  const statuses = await Promise.all(group.connections.map((connection) => connection.status(timeoutMs)));
  return statuses.findIndex(({ memberId, leader }) => memberId === leader);
}

/** The number of keys with this prefix (of ten) that a member finds, confirmed by a quorum. */
async function found(group: MemberCluster, position: number, prefix: string): Promise<number | undefined> {
  const answer = await group.connections[position]?.getPrefix(prefix, { serializable: false, timeoutMs });
  return answer?.kvs.size;
}

// Each test runs one protocol. stale-directory.full.test.ts tests all three within one process.
describe('members with stale data directories', () => {
  test('copied from running members are all refused, and start with the newest copies, as the error advises', async () => {
    const group = await newCluster('raft');
    await write(group, first, 'before');
    // The leader learns the progress of the followers at once. Followers exchange theirs only within a second, so a kill may come
    // first.
    const leader = await leaderOf(group);
    const others = all.filter((position) => position !== leader);
    await backUp(group, ...others);
    await write(group, first, 'after');
    await stop(group, 'SIGKILL', ...all);
    await putBackUp(group, ...others);

    const old = others.map((position) => start(group, position));
    start(group, leader);
    for (const member of old) {
      expect(await refusal(member)).toMatch(/^E_DATA_OLD: .+ Start the member with the newest copy of its data directory\. /u);
    }
    await putNewestBack(group, ...others);
    await startHealthy(group, ...others);
    for (const position of all)
      expect([await found(group, position, 'before'), await found(group, position, 'after')]).toEqual([10, 10]);
  }, 120_000);

  test('keep running if they are a majority; a member with newer data reports the split, and the advised recovery restores its history', async () => {
    const group = await newCluster('multi-paxos');
    await write(group, first, 'before');
    await backUp(group, first, second);
    await write(group, first, 'newer');
    await stop(group, 'SIGTERM', ...all);
    await putBackUp(group, first, second);
    await startHealthy(group, first, second);
    await write(group, second, 'instead');

    for (let i = 0; i < 2; i++) {
      const text = await refusal(start(group, third));
      expect(text).toMatch(
        /^E_HISTORY_SPLIT: two copies of the data directory of n[12] were used, .+ stop all members, start this member and n[12] with /u,
      );
    }
    expect(await found(group, first, 'instead')).toBe(10);

    await stop(group, 'SIGTERM', first, second);
    await putNewestBack(group, first);
    await startHealthy(group, first, third);
    expect([await found(group, third, 'newer'), await found(group, first, 'instead')]).toEqual([10, 0]);
    // The other copy contains writes from the abandoned history.
    expect(await refusal(start(group, second))).toMatch(
      /^E_(DATA_OLD: .+ Start the member with the newest copy|HISTORY_SPLIT: .+ Start this member with the other copy)/u,
    );
    await putNewestBack(group, second);
    await startHealthy(group, second);
    expect([await found(group, second, 'newer'), await found(group, second, 'instead')]).toEqual([10, 0]);
  }, 120_000);

  test('are not confused with members that were killed at any point of startup, which always start again', async () => {
    const group = await newCluster('zab');
    await write(group, first, 'before');
    await stop(group, 'SIGKILL', third);
    // A start writes the identity first, then the file `lives` with the incarnations that the peers will see, and then batches.
    for (const moment of ['identity', 'lives', 'healthy', 'identity', 'lives', 'healthy']) {
      const path = join(directoryOf(group, third), moment);
      const before = moment === 'healthy' ? '' : await readFile(path, 'utf8');
      const member = start(group, third);
      if (moment === 'healthy') await member.untilHealthy(timeoutMs);
      else await expect.poll(() => readFile(path, 'utf8'), { timeout: timeoutMs, interval: 1 }).not.toBe(before);
      member.kill('SIGKILL');
      expect(await member.ended).toBe('SIGKILL');
    }
    await startHealthy(group, third);
    await write(group, third, 'after');
    for (const position of all)
      expect([await found(group, position, 'before'), await found(group, position, 'after')]).toEqual([10, 10]);
  }, 120_000);
});
