import { zab } from '@quorate/zab';
import { expect, onTestFinished, test, vi } from 'vitest';
import { processWarnings } from '../../src/errors/process-warnings.ts';
import { ConsensusError } from '../../src/index.ts';
import { Cluster, counter } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

function spyOnWarnings(): string[] {
  const texts = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => void texts.push(text));
  onTestFinished(() => spy.mockRestore());
  return texts;
}

test.each([
  ['protocol', { core: zab() }, /E_PROTOCOL: this cluster runs (raft \(got=zab|zab \(got=raft)/u],
  ['token', { token: 'other' }, /E_CLUSTER_ID/u],
  ['state', { state: { ...counter, name: 'other' } }, /E_SERVICE/u],
  ['state machine', { state: undefined, stateMachine: echoMachine() }, /E_SERVICE/u],
])('a member with another %s is named by a warning, by ready and by a command', async (_what, options, cause) => {
  const warnings = spyOnWarnings();
  const cluster = new Cluster({ onEvent: undefined }, ['a', 'b']);
  const members = [await cluster.open('a'), await cluster.open('b', options)];
  for (const member of members) {
    const error = await cluster.world.run(member.ready()).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ConsensusError);
    expect(error.message).toMatch(/^E_NO_LEADER: this member is not ready: .* is not connected: E_/u);
    expect(error.message).toMatch(cause);
    expect(error.message).not.toContain('Try again');
  }
  expect(cluster.world.nowMs).toBeLessThan(5000);
  await expect(cluster.world.run(members[0].execute({}))).rejects.toThrow(cause);
  await expect(cluster.world.run(members[0].execute({}))).rejects.not.toThrow(/ --[a-z]/u);
  await expect(cluster.world.run(members[0].read(() => 1))).rejects.toThrow(cause);
  expect(warnings).toEqual([expect.stringMatching(cause), expect.stringMatching(cause)]);
});

test('ready waits for a majority although one member is refused, and then the member has caught up', async () => {
  const cluster = new Cluster();
  const a = await cluster.open('a');
  await cluster.open('c', { core: zab() });
  await expect(cluster.world.run(a.ready({ timeoutMs: 3000 }))).rejects.toThrow(/b is not connected\..* Try again/u);
  const ready = a.ready();
  await cluster.world.advance(10_000);
  await cluster.open('b');
  await cluster.world.run(ready);
  await cluster.execute('b', { add: 1 });
  cluster.crash('a');
  const again = await cluster.open('a');
  await cluster.world.run(again.ready());
  expect(again.status().ordinal).toBe(1);
});

test('ready ends with its signal, and when the member closes', async () => {
  const cluster = new Cluster();
  const a = await cluster.open('a');
  const stop = new AbortController();
  const codes = Promise.all([a.ready(stop), a.ready()].map((call) => call.catch(({ code }) => code)));
  stop.abort();
  await cluster.world.run(a.close());
  expect(await cluster.world.run(codes)).toEqual(['E_ABORTED', 'E_STOPPED']);
});

test("ready rejects with the member's own failure", async () => {
  const apply = () => Promise.resolve();
  const cluster = await new Cluster({ state: { ...counter, apply } }, ['a']).start();
  await expect(cluster.execute('a', {})).rejects.toMatchObject({ code: 'E_STOPPED' });
  await expect(cluster.get('a').ready()).rejects.toMatchObject({ code: 'E_STATE_MACHINE' });
});

test('a warning is not repeated for a minute, and one that is normal during a start must recur', () => {
  const warnings = spyOnWarnings();
  let nowMs = 0;
  const onEvent = processWarnings({ monotonicMs: () => nowMs });
  const warn = (text, peer = 1, level = 'warn') => onEvent({ type: 'log', level, text, peer });
  warn('E_UNREACHABLE: starting');
  onEvent({ type: 'link', stage: 'up', peer: 1 });
  warn('E_UNREACHABLE: restarting');
  warn('E_UNREACHABLE: other peer', 2);
  warn('E_UNREACHABLE: still down');
  for (nowMs of [0, 59_999, 60_000]) warn(`E_QUOTA: at ${nowMs}`);
  for (const ms of [999, 999, 1000, 2000])
    onEvent({ type: 'log', level: 'warn', text: `a timer fired ${ms} ms late`, peer: 1, lateMs: ms });
  for (const level of ['info', 'error', 'error']) warn(level, 1, level);
  expect(warnings).toEqual([
    'E_UNREACHABLE: still down',
    'E_QUOTA: at 0',
    'E_QUOTA: at 60000',
    'a timer fired 2000 ms late',
    'error',
    'error',
  ]);
});

test('membership calls take names', async () => {
  const cluster = await new Cluster().start();
  const a = cluster.get('a');
  const namesOf = ({ members }, ids) => members.flatMap(({ id, name }) => (ids.includes(id) ? name : [])).toSorted();
  const demoted = await cluster.world.run(a.reconfigure({ voters: ['a', 'b'], learners: ['c'] }));
  expect(namesOf(demoted, demoted.learners)).toEqual(['c']);
  expect((await cluster.world.run(a.promoteMember('c'))).learners).toEqual([]);
  await cluster.world.run(a.updateMember('c', ['memory://c']));
  const left = await cluster.world.run(a.removeMember('c'));
  expect(namesOf(left, left.voters)).toEqual(['a', 'b']);
  await expect(cluster.world.run(a.removeMember('c'))).rejects.toThrow(
    /^E_NOT_MEMBER: there is no member "c" \(allowed: [ab], [ab]\)/u,
  );
});
