import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Config, CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { createAuthority, freePorts } from '@quorate/processes';
import { raft } from '@quorate/raft';
import { openMember } from '@quorate/server';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';

const times = { electionTimeoutMs: 300, heartbeatMs: 50 };
const waitOptions = { timeout: 15_000 };
const state = { name: 'counter', initial: { total: 0 }, apply: (counter: { total: number }) => (counter.total += 1) };

async function cluster(core: unknown, shared: (name: string, folder: string) => object = () => ({})) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-members-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const ports = await freePorts(7);
  const url = (n: number) => `tcp://127.0.0.1:${ports[n - 1]}`;
  const log: string[] = [];
  const open = async (n: number, other: object = {}) => {
    const name = `n${n}`;
    const member = await openMember({
      name,
      state,
      core: core as CoreKind<never>,
      directory: join(folder, name),
      members: Object.fromEntries([1, 2, 3, n].map((one) => [`n${one}`, url(one)])),
      existing: n > 3,
      onEvent: (event) => void (event.type === 'log' && log.push(event.text)),
      onFailure: ({ code }) => void log.push(`${name} ${code}`),
      ...shared(name, folder),
      ...other,
    });
    onTestFinished(() => member.close());
    return member;
  };
  const [one, two, three] = await Promise.all([open(1), open(2), open(3)]);
  await Promise.all([one, two, three].map((member) => member.execute('add')));
  const id = (n: number) => one.status().config.members.find(({ name }) => name === `n${n}`)?.id ?? 0;
  return { folder, one, two, three, open, url, id, log, joiner: (n: number) => ({ name: `n${n}`, peerUrls: [url(n)] }) };
}

const partsOf = ({ members, voters }: Config) =>
  members
    .map(({ id, name }) => (voters.includes(id) ? name : `(${name})`))
    .toSorted()
    .join(' ');

describe.each([raft(times), multiPaxos(times), zab(times)])('$protocol', (core) => {
  test('a member that was down while all others were replaced forms a majority with a member it never met', async () => {
    const { one, three, open, id, joiner, log } = await cluster(core);
    await three.close();
    const change = one.reconfigure({ voters: [id(3), joiner(4), joiner(5)] });
    const [config, four, five] = await Promise.all([change, open(4), open(5)]);
    expect(partsOf(config)).toBe('n3 n4 n5');
    await expect.poll(() => log, waitOptions).toEqual(expect.arrayContaining(['n1 E_REMOVED', 'n2 E_REMOVED']));
    expect(await five.execute('add')).toBe(4);
    await four.close();
    expect(await (await open(3)).read(({ total }) => total, { timeoutMs: waitOptions.timeout })).toBe(4);
  });

  test('once a replacement answers a local read, the leader may stop', async () => {
    const { one, two, three, open, id, joiner } = await cluster(core);
    await one.removeMember(id(3));
    await three.close();
    await one.addMember(joiner(4));
    const four = await open(4);
    expect(await four.read(({ total }) => total, { consistency: 'local', timeoutMs: waitOptions.timeout })).toBe(3);
    for (const member of [one, two, four]) expect(member.status().core?.config.voters).toContain(id(4));
    await (one.status().ready ? one : two).close();
    expect(await four.execute('add', { timeoutMs: waitOptions.timeout })).toBe(4);
  });

  test('all members move at once, and one changes its name', async () => {
    const { one, two, three, open, url, id, folder } = await cluster(core);
    await Promise.all([one, two, three].map((member) => member.execute('add')));
    await Promise.all([one.close(), two.close(), three.close()]);
    // The release wrote no such file.
    rmSync(join(folder, 'n1', 'genesis.json'));
    await expect(open(2, { directory: join(folder, 'n3') })).rejects.toMatchObject({ code: 'E_MEMBER_ID' });
    const members = { n1: url(4), n2: url(5), third: url(6) };
    const [moved] = await Promise.all([open(1, { members }), open(2, { members }), open(3, { members, name: 'third' })]);
    expect(await moved.read(({ total }) => total)).toBe(6);
    const addresses = async () =>
      (await moved.listMembers()).members.map((info) => [info.name, info.id, ...info.peerUrls].join(' ')).toSorted();
    await expect
      .poll(addresses, waitOptions)
      .toEqual([`n1 ${id(1)} ${url(4)}`, `n2 ${id(2)} ${url(5)}`, `third ${id(3)} ${url(6)}`]);
  });

  test.each([true, false])('a member that is left alone reports no leader, whether it led (%s) or not', async (led) => {
    const { one, two, three } = await cluster(core);
    const alone = [one, two, three].find((member) => member.status().ready === led);
    // The others stop one after another, so that a leader is the last to stop and has no transfer target.
    const others = [one, two, three].filter((member) => member !== alone);
    for (const member of others.toSorted((a, b) => Number(a.status().ready) - Number(b.status().ready))) await member.close();
    await expect.poll(() => alone?.status(), waitOptions).toMatchObject({ state: 'running', leader: undefined });
  });

  test('a standby replaces a dead voter, which stops when it returns', async () => {
    const { one, three, open, joiner, log } = await cluster(core, () => ({ standbys: ['n4'], healAfterMs: 500 }));
    await one.addMember({ ...joiner(4), learner: true });
    // A member that never starts blocks nothing.
    await one.addMember(joiner(5));
    const four = await open(4);
    expect(partsOf(await four.listMembers())).toBe('(n4) (n5) n1 n2 n3');
    await three.close();
    await expect.poll(async () => partsOf(await four.listMembers()), waitOptions).toBe('(n5) n1 n2 n4');
    expect(log.join('\n')).toMatch(
      /self-healing: n4 replaces n3: .* suspected it for \d+ ms \(allowed: 500\), 2 of 3 voters answer/u,
    );
    await open(3);
    await expect.poll(() => log, waitOptions).toContain('n3 E_REMOVED');
  });
});

test('a dead voter stays a member until a standby has caught up', async () => {
  const { one, three, open, joiner, log } = await cluster(raft(times), () => ({ standbys: ['n4'], healAfterMs: 500 }));
  await one.addMember({ ...joiner(4), learner: true });
  await three.close();
  await expect
    .poll(() => log, waitOptions)
    .toContain(
      'self-healing: n3 is due for replacement, but no standby has caught up. Start it, or add and start one of n4 as a learner.',
    );
  expect(partsOf(await one.listMembers())).toBe('(n4) n1 n2 n3');
  const four = await open(4);
  await expect.poll(async () => partsOf(await four.listMembers()), waitOptions).toBe('n1 n2 n4');
});

test('two dead voters of five are replaced one after the other, and no step has fewer than five', async () => {
  const steps = new Set<string>();
  const onEvent = (event: { type: string; config: Config }) =>
    event.type === 'config' && steps.add(event.config.voters.toSorted((a, b) => a - b).join());
  const { one, two, three, open, id, joiner } = await cluster(raft(times), () => ({
    standbys: ['n6', 'n7'],
    healAfterMs: 500,
    onEvent,
  }));
  const change = one.reconfigure({ voters: [id(1), id(2), id(3), joiner(4), joiner(5)], learners: [joiner(6), joiner(7)] });
  await Promise.all([change, ...[4, 5, 6, 7].map((n) => open(n))]);
  const dead = new Set([id(2), id(3)].map(String));
  await Promise.all([two.close(), three.close()]);
  await expect.poll(async () => partsOf(await one.listMembers()), waitOptions).toBe('n1 n4 n5 n6 n7');
  const all = [...steps].map((step) => step.split(','));
  const sinceFive = all.slice(all.findIndex(({ length }) => length === 5));
  expect(sinceFive.map((voters) => [voters.length, voters.filter((voter) => dead.has(voter)).length])).toEqual([
    [5, 2],
    [5, 1],
    [5, 0],
  ]);
});

test('a learner that removes itself gets its answer', async () => {
  const { one, open, id, joiner } = await cluster(raft(times));
  await one.addMember({ ...joiner(4), learner: true });
  const four = await open(4);
  expect(partsOf(await four.removeMember(id(4)))).toBe('n1 n2 n3');
});

test('refusals have error codes, and their advice works, over TLS', async () => {
  let issue: ReturnType<typeof createAuthority> | undefined;
  const { one, two, three, open, id, joiner, url } = await cluster(raft(times), (name, folder) => ({
    peerTls: (issue ??= createAuthority(folder, 'peers'))(name),
  }));
  const refused = (call: Promise<unknown>, code: string, outcome = 'not-applied') =>
    expect(call).rejects.toMatchObject({ code, outcome });
  const voters = [id(1), id(2), id(3)];
  await refused(one.reconfigure({ voters, expectedConfigId: 7 }), 'E_CONFIG_ID');
  await refused(one.reconfigure({ voters: [] }), 'E_NO_QUORUM');
  await refused(one.reconfigure({ voters, learners: [id(1)] }), 'E_USAGE');
  await refused(one.reconfigure({ voters: ['n9'] }), 'E_NOT_MEMBER');
  await refused(one.addMember({ peerUrls: ['n4'] }), 'E_USAGE');
  await refused(one.addMember(joiner(2)), 'E_MEMBER_EXISTS');
  await refused(one.promoteMember(id(2)), 'E_NOT_LEARNER');
  await refused(one.removeMember(7), 'E_NOT_MEMBER');
  await three.close();
  await expect.poll(() => [one, two].map((member) => member.status().links.length), waitOptions).toEqual([1, 1]);
  await one.listMembers();
  await refused(one.reconfigure({ voters: [...voters, joiner(4)] }, { timeoutMs: 1500 }), 'E_NOT_CAUGHT_UP', 'unknown');
  await refused(one.reconfigure({ voters }), 'E_CHANGE_IN_PROGRESS');
  await one.reconfigure({ voters, learners: [id(4)], expectedConfigId: (await one.listMembers()).id });
  await Promise.all([refused(one.promoteMember(id(4)), 'E_NOT_CAUGHT_UP'), refused(one.removeMember(id(2)), 'E_NO_QUORUM')]);
  await one.updateMember(id(4), [url(5)]);
  await open(4, { members: { n1: url(1), n4: url(5) } });
  await one.promoteMember(id(4));
  await one.removeMember(id(3));
  expect(partsOf(await one.removeMember(id(2)))).toBe('n1 n4');
  expect(partsOf(await one.addMember({ ...joiner(2), learner: true }))).toBe('(n2) n1 n4');
});

test('a joining member that is not yet a voter sends readers to another member; a dead voter does not block it', async () => {
  const { one, two, open, id, joiner } = await cluster(raft(times));
  const change = one.reconfigure({ voters: [id(1), id(2), joiner(4), joiner(5)] });
  const four = await open(4);
  expect(partsOf(await four.listMembers())).toBe('(n4) (n5) n1 n2 n3');
  for (const consistency of ['local', 'session', 'linearizable'] as const) {
    await expect(four.read(({ total }) => total, { consistency, timeoutMs: 100 })).rejects.toThrow(
      /^E_NOT_READY: .*Ask another member/u,
    );
    expect(await one.read(({ total }) => total, { consistency })).toBe(3);
  }
  await two.close();
  await Promise.all([change, open(5)]);
  expect(await four.read(({ total }) => total, { timeoutMs: waitOptions.timeout })).toBe(3);
});

test('an empty directory never takes over a vote', async () => {
  const { three, open, folder } = await cluster(raft(times));
  await three.close();
  await expect(open(3, { existing: true, directory: join(folder, 'empty') })).rejects.toThrow(
    /is a voter, which cannot start without its data\. If the data is lost, remove the member/u,
  );
});

test('a directory opens as a single-member cluster only when forced, and a flag that is left on does not force again', async () => {
  const { three, open, url, joiner } = await cluster(raft(times));
  await three.close();
  const alone = { name: 'x', members: { x: url(6) } };
  await expect(open(3, alone)).rejects.toThrow(/E_MEMBER_ID.*the option "forceNewCluster"/u);
  const forced = await open(3, { ...alone, forceNewCluster: true });
  expect(await forced.execute('add')).toBe(4);
  await forced.addMember(joiner(4));
  await forced.close();
  expect(partsOf(await (await open(3, { ...alone, forceNewCluster: true })).listMembers())).toBe('(n4) x');
});

test('a member that started as a single-member cluster stops when it returns with an empty directory', async () => {
  const { open, url, joiner, folder, log } = await cluster(raft(times));
  const alone = { members: { n4: url(4) }, existing: false };
  const founder = await open(4, alone);
  await founder.addMember(joiner(5));
  await (await open(5, { members: { n4: url(4), n5: url(5) } })).execute('add');
  await founder.close();
  await open(4, { ...alone, directory: join(folder, 'empty') });
  await expect.poll(() => log, waitOptions).toContain('n4 E_MEMBER_WIPED');
});

test('with flexible quorums, no stop-sign is set after which no leader could be elected', async () => {
  const { one, two, three, joiner } = await cluster(multiPaxos({ ...times, q1Size: 3, q2Size: 1 }));
  await (three.status().ready ? two : three).close();
  await expect
    .poll(
      () =>
        Math.max(...[one, two, three].filter((member) => member.status().ready).map((member) => member.status().links.length)),
      waitOptions,
    )
    .toBe(1);
  await expect(one.addMember({ ...joiner(4), learner: true })).rejects.toMatchObject({ code: 'E_NO_QUORUM' });
  expect(await one.execute('add')).toBe(4);
});
