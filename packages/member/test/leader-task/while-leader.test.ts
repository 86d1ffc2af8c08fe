import { once } from 'node:events';
import type { Tenure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import type { Leadership } from '../../src/index.ts';
import { Cluster, protocols, times } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

const alone = (options: object = {}): Promise<Cluster> => new Cluster(options, ['a']).start();

/** Runs a task at every member, and records each run with the total that its member had applied. */
function runsIn(cluster: Cluster, task: (leadership: Leadership) => unknown = ({ signal }) => once(signal, 'abort')) {
  const runs: (Leadership & { readonly name: string; readonly ordinal: number })[] = [];
  for (const [name, member] of cluster.members)
    void member.whileLeader((leadership) => {
      runs.push({ ...leadership, name, ordinal: member.status().ordinal });
      return task(leadership);
    });
  return runs;
}

async function transferTo(cluster: Cluster, name: string): Promise<void> {
  const [leader] = await cluster.roles();
  cluster.get(leader).transfer(cluster.get(name).status().identity?.member ?? 0);
  await cluster.world.until(() => cluster.get(name).status().settled);
  await cluster.world.advance(100);
}

describe.each(protocols)('with %s', (_name, core) => {
  test('a leader that is cut off is aborted, and its successor has caught up and has a higher token', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const runs = runsIn(cluster);
    const [leader] = await cluster.roles();
    await cluster.execute(leader, ...times(5, { add: 1 }));
    expect(runs).toMatchObject([{ name: leader, token: 1, signal: { aborted: false } }]);
    cluster.isolate(leader);
    await cluster.world.until(() => runs.some(({ signal }) => signal.aborted), 2100);
    await cluster.world.until(() => runs.length > 1);
    expect(runs[1]).toMatchObject({ name: (await cluster.roles(leader))[0], token: 7, ordinal: 7, signal: { aborted: false } });
  });

  test('a run waits for the end of the previous one, and skips tenures that passed meanwhile', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const finishers: (() => void)[] = [];
    const [leader, follower] = await cluster.roles();
    const runs = runsIn(cluster, () => new Promise<void>((resolve) => finishers.push(resolve)));
    await cluster.world.until(() => runs.length > 0);
    for (const name of [follower, leader, follower, leader]) await transferTo(cluster, name);
    expect(runs.map(({ name, signal }) => [name, signal.aborted])).toEqual([
      [leader, true],
      [follower, true],
    ]);
    for (const finish of finishers) finish();
    await cluster.world.advance(100);
    expect(runs.slice(2)).toMatchObject([{ name: leader, token: 5, signal: { aborted: false } }]);
  });
});

test('a member without a task writes no entry, and a task that has returned waits for the next tenure', async () => {
  const cluster = await new Cluster().start();
  const [leader, follower] = await cluster.roles();
  await cluster.world.advance(100);
  expect(cluster.get(leader).status().ordinal).toBe(0);
  const runs = runsIn(cluster, () => undefined);
  await cluster.world.advance(3000);
  expect(runs).toMatchObject([{ name: leader, signal: { aborted: false } }]);
  for (const name of [follower, leader]) await transferTo(cluster, name);
  expect(runs.map(({ name, token, signal }) => [name, token, signal.aborted])).toEqual([
    [leader, 1, true],
    [follower, 2, true],
    [leader, 3, false],
  ]);
});

test('an error of the task rejects the call and aborts the run, and a new call starts again', async () => {
  const cluster = await alone();
  const runs: Leadership[] = [];
  const failing = (leadership: Leadership): never => {
    runs.push(leadership);
    throw new Error('oops');
  };
  for (const _ of [1, 2]) await expect(cluster.world.run(cluster.get('a').whileLeader(failing))).rejects.toThrow('oops');
  expect(runs).toMatchObject(times(2, { token: 1, signal: { aborted: true } }));
  await expect(cluster.get('a').whileLeader(undefined as never)).rejects.toThrow(/task/u);
});

test.each(['signal', 'close'])('%s aborts the run at once, and the call resolves when the run has ended', async (how) => {
  const cluster = await alone();
  const member = cluster.get('a');
  const stop = new AbortController();
  const steps: string[] = [];
  const task =
    (reason?: Error) =>
    async ({ signal }: Leadership) => {
      signal.addEventListener('abort', () => steps.push('aborted'));
      await once(signal, 'abort');
      steps.push('ended');
      throw reason ?? signal.reason;
    };
  const calls = [task(), task(new Error('late'))].map((one) => member.whileLeader(one, stop).then(() => steps.push('resolved')));
  await cluster.execute('a', {}, {});
  if (how === 'signal') stop.abort();
  else void member.close();
  expect(steps).toEqual(['aborted', 'aborted']);
  await Promise.all([...calls, member.whileLeader(task(), stop)]);
  expect([steps.slice(2), cluster.errors]).toEqual([
    ['ended', 'ended', 'resolved', 'resolved'],
    [expect.stringContaining('late')],
  ]);
});

test("a task shares the tenure of the state machine's duties, and stopping it leaves them running", async () => {
  const tenures: (number | undefined)[] = [];
  const duties = (tenure: Tenure | undefined): void => void tenures.push(tenure?.number);
  const cluster = await alone({ state: undefined, stateMachine: { ...echoMachine(), duties } });
  await cluster.world.until(() => tenures.length > 0);
  const stop = new AbortController();
  await cluster.world.run(cluster.get('a').whileLeader(({ token }) => (tenures.push(token), stop.abort()), stop));
  await cluster.world.advance(100);
  expect(tenures).toEqual([1, 1]);
});

test.each([false, true])('the token rises across a restart (forceNewCluster: %s)', async (forceNewCluster) => {
  const cluster = await alone();
  const before = runsIn(cluster);
  await cluster.world.until(() => before.length > 0);
  cluster.crash('a');
  await cluster.open('a', { forceNewCluster });
  const after = runsIn(cluster);
  await cluster.world.until(() => after.length > 0);
  expect([before[0]?.token, after[0]?.token]).toEqual([1, forceNewCluster ? 1000 * cluster.world.host().wallMs() : 2]);
});
