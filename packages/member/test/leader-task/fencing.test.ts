import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import { Cluster, counter, protocols } from '../fixtures/cluster.ts';

const one = { add: 1 };
const outcomeOf = (call) =>
  call.then(
    () => 'applied',
    ({ code }) => code,
  );

/** Starts a task that only waits at every member. Resolves with the runs so far once the first has begun. */
async function lead(cluster: Cluster, options = {}) {
  const runs = [];
  for (const [name, member] of cluster.members)
    void member.whileLeader((task) => (runs.push({ ...task, name, member }), once(task.signal, 'abort')), options);
  await cluster.world.until(() => runs.length > 0);
  return runs;
}

const totalAt = (cluster: Cluster, name: string) => cluster.world.run(cluster.get(name).read(({ total }) => total));

const forms = {
  "the task's execute": (run, command, options = {}) => run.execute(command, options),
  "the task's signal": (run, command, options = {}) => run.member.execute(command, { ...options, signal: run.signal }),
  "the task's execute with an id": (run, command, options = {}) => run.execute(command, { ...options, id: `${Math.random()}` }),
};

describe.each(protocols)('with %s', (_name, core) => {
  test.each(
    Object.entries({
      ...forms,
      'a signal that follows the task': (run, command) => run.member.execute(command, { signal: AbortSignal.any([run.signal]) }),
    }),
  )('no command with %s is applied after the next tenure has begun', async (_form, execute) => {
    const cluster = await new Cluster({ core: core() }).start();
    const runs = await lead(cluster);
    const late = [];
    const observer = cluster.get('a');
    observer.subscribe((_events, { ordinal }) => late.push([ordinal, observer.status().tenure]));
    const [first] = runs;
    const transfer = first.member.transferLeadership();
    const outcomes = [];
    await cluster.world.until(() => first.signal.aborted || void outcomes.push(outcomeOf(execute(first, one))));
    await cluster.world.run(Promise.all([transfer, ...outcomes]));
    await cluster.world.advance(500);
    expect(runs).toHaveLength(2);
    expect(await Promise.all(outcomes)).toContain('E_ABORTED');
    expect(late.filter(([, tenure]) => tenure !== first.token)).toEqual([]);
    expect(await outcomeOf(execute(first, one))).toBe('E_ABORTED');
  });

  test('a command that a failed transfer has delayed is applied in the same tenure', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const [run] = await lead(cluster);
    const [, target] = await cluster.roles();
    const id = cluster.get(target).status().identity.member;
    cluster.isolate(target);
    await cluster.execute(run.name, one);
    run.member.transfer(id);
    await cluster.world.advance(1);
    expect(await cluster.world.run(run.execute(one))).toBe(2);
    expect(run.signal.aborted).toBe(false);
  });
});

describe.each(Object.entries(forms))('%s', (_form, execute) => {
  test('is prepared and replies like any other command', async () => {
    const prepare = ({ add }) => {
      if (add < 0) throw new Error('negative');
      return { add: 10 * add };
    };
    const cluster = await new Cluster({ state: { ...counter, prepare } }, ['a']).start();
    const [run] = await lead(cluster);
    expect(await cluster.world.run(execute(run, one))).toBe(10);
    await expect(cluster.world.run(execute(run, { add: -1 }))).rejects.toMatchObject({ outcome: 'not-applied' });
    expect(run.signal.aborted).toBe(false);
  });

  test('that exceeds its own timeout fails the task once, and a later task sees its effect', async () => {
    const cluster = await new Cluster().start();
    const member = cluster.get((await cluster.roles())[0]);
    const failing = member.whileLeader((task) => execute({ ...task, member }, one, { timeoutMs: 0.06 }));
    await expect(cluster.world.run(failing)).rejects.toMatchObject({ code: 'E_TIMEOUT', outcome: 'unknown' });
    const ordinals = [];
    void member.whileLeader(() => ordinals.push(member.status().ordinal));
    await cluster.world.advance(500);
    expect(ordinals).toEqual([3]);
  });

  test('ends its tenure at the default timeout, and the next run sees its effect', async () => {
    const lines = [];
    const onEvent = ({ level, text }) => level === 'warn' && lines.push(text);
    const cluster = await new Cluster({ limits: { requestTimeoutMs: 50 }, onEvent }).start();
    const runs = await lead(cluster);
    const [run] = runs;
    const { proposed } = run.member.status().counters;
    const isAborted = execute(run, one).catch(() => run.signal.aborted);
    await cluster.world.until(() => run.member.status().counters.proposed > proposed);
    // The whole cluster pauses.
    cluster.world.nowMs += 60;
    expect(await cluster.world.run(isAborted)).toBe(true);
    expect(lines).toEqual([expect.stringContaining('the leader tasks restart')]);
    await cluster.world.until(() => runs.length > 1);
    const seen = await cluster.world.run(run.member.read(({ total }) => total, { consistency: 'local' }));
    await cluster.world.advance(500);
    expect([runs[1].name, runs[1].token > run.token, await totalAt(cluster, run.name)]).toEqual([run.name, true, seen]);
  });
});

test('a task that is stopped with a command in flight is followed by one that sees the command', async () => {
  const cluster = await new Cluster().start();
  const stop = new AbortController();
  const [run] = await lead(cluster, { signal: stop.signal });
  const { proposed } = run.member.status().counters;
  const outcome = outcomeOf(run.execute(one));
  await cluster.world.until(() => run.member.status().counters.proposed > proposed);
  stop.abort();
  const ordinals = [];
  void run.member.whileLeader(() => ordinals.push(run.member.status().ordinal));
  await cluster.world.until(() => ordinals.length > 0);
  expect([await outcome, ordinals]).toEqual(['E_ABORTED', [run.token + 2]]);
});

test("the option signal of the task's execute ends only the wait", async () => {
  const cluster = await new Cluster({}, ['a']).start();
  const [run] = await lead(cluster);
  expect(await outcomeOf(run.execute(one, { signal: AbortSignal.abort() }))).toBe('E_ABORTED');
  expect([await totalAt(cluster, 'a'), run.signal.aborted]).toEqual([0, false]);
});

test('a command that is aborted while it waits for a leader is never sent', async () => {
  const cluster = await new Cluster().start();
  const stop = new AbortController();
  const outcome = outcomeOf(cluster.get('a').execute(one, stop));
  stop.abort();
  await cluster.roles();
  await cluster.world.advance(100);
  expect([await outcome, await totalAt(cluster, 'a')]).toEqual(['E_ABORTED', 0]);
});
