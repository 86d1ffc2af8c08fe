import { describe, expect, it } from 'vitest';
import { protocols, startCluster, type TestMember } from '../support/cluster.ts';

const create = ({ http }: TestMember, body: object = {}): string => http('PUT /v1/session/create', body).id;
const lives = ({ machine }: TestMember, id: string): boolean => machine.state.sessions.table.get(id) !== undefined;

describe('a session', () => {
  it("has Consul's defaults, and takes its fields in any case", async () => {
    const member = (await startCluster({ size: 1 })).leader();
    const info = (body: object): unknown => (member.http(`GET /v1/session/info/${create(member, body)}`).json as unknown[])[0];
    expect(info({ TTL: null })).toMatchObject({
      Node: 'n1',
      LockDelay: 15e9,
      Behavior: 'release',
      TTL: '',
      NodeChecks: ['serfHealth'],
    });
    expect(info({ lockdelay: '0.001s', ttl: '10.0s', checks: [] })).toMatchObject({
      LockDelay: 1e6,
      TTL: '10.0s',
      NodeChecks: [],
    });
    expect([999, 1000].map((LockDelay) => info({ LockDelay }))).toMatchObject([{ LockDelay: 999e9 }, { LockDelay: 1000 }]);
    expect(
      ['list', 'node/n1', 'node/n2', 'info/x'].map((path) => (member.http(`GET /v1/session/${path}`).json as unknown[]).length),
    ).toEqual([4, 4, 0, 0]);
    for (const body of [{ Node: 'n2' }, { ServiceChecks: [{ ID: 'x' }] }])
      expect(member.http('PUT /v1/session/create', body)).toMatchObject({
        status: 500,
        text: expect.stringMatching(/^Missing/u),
      });
  });

  it('holds a key alone, and delays the next holder only if it ends without a release', async () => {
    const cluster = await startCluster({ size: 1 });
    const member = cluster.leader();
    const put = (query: string): unknown => member.http(`PUT /v1/kv/a?${query}`).json;
    const [one, two] = [create(member), create(member, { LockDelay: '1h' })];
    const steps = [
      `acquire=${one}`,
      `acquire=${one}`,
      `acquire=${two}`,
      `release=${two}`,
      `release=${one}`,
      `acquire=${two}`,
      'flags=1',
    ];
    expect(steps.map(put)).toEqual([true, true, false, false, true, true, true]);
    expect(member.http('GET /v1/kv/a').json).toMatchObject([{ Session: two, LockIndex: 2 }]);
    member.http(`PUT /v1/session/destroy/${two}`);
    expect(member.http('GET /v1/kv/a').text).not.toContain('Session');
    expect(member.http(`PUT /v1/kv/a?acquire=${two}`)).toMatchObject({
      status: 500,
      text: expect.stringMatching(/^invalid session/u),
    });
    cluster.advance(59_900);
    expect(put(`acquire=${one}`)).toBe(false);
    cluster.advance(200);
    expect(put(`acquire=${one}`)).toBe(true);
    expect(member.machine.state.tables.get('lockDelays')?.size).toBe(0);
  });

  it.each(protocols)('ends twice its TTL after a renewal or a change of leaders, under %s', async (protocol) => {
    const cluster = await startCluster({ protocol });
    const [member] = cluster.followers();
    const [renewed, silent] = [create(member, { TTL: '10s', Behavior: 'delete' }), create(member, { TTL: '10s' })];
    member.http(`PUT /v1/kv/a?acquire=${renewed}`);
    cluster.advance(15_000);
    cluster.crash(cluster.leader().name);
    // This renewal is forwarded to the dead leader.
    expect(member.http(`PUT /v1/session/renew/${renewed}`).json).toMatchObject([{ ID: renewed }]);
    cluster.advance(5000);
    member.http(`PUT /v1/session/renew/${renewed}`);
    const silentMs = cluster.until(() => !lives(member, silent));
    const renewedMs = silentMs + cluster.until(() => !lives(member, renewed));
    expect(silentMs).toBeCloseTo(15_000, -3);
    expect(renewedMs).toBeGreaterThanOrEqual(20_000);
    expect(renewedMs).toBeLessThan(20_300);
    expect([member.http('GET /v1/kv/a').status, member.http(`PUT /v1/session/renew/${renewed}`).status]).toEqual([404, 404]);
  });

  it('survives an expiry that a renewal has overtaken in the log', async () => {
    const member = (await startCluster({ size: 1 })).leader();
    const id = create(member, { TTL: '10s' });
    const renewIndex = member.http(`GET /v1/session/info/${id}`).index;
    member.http(`PUT /v1/session/renew/${id}`);
    member.execute({ op: 'expireSession', id, renewIndex });
    expect(lives(member, id)).toBe(true);
  });

  it('adds Checks to serfHealth, which NodeChecks replaces', async () => {
    const member = (await startCluster({ size: 1 })).leader();
    member.http('PUT /v1/agent/check/register', { Name: 'disk', TTL: '1h', Status: 'passing' });
    const infos = ['Checks', 'NodeChecks'].map(
      (field) => member.http(`GET /v1/session/info/${create(member, { [field]: ['disk'] })}`).json,
    );
    expect(infos).toMatchObject([[{ NodeChecks: ['serfHealth', 'disk'] }], [{ NodeChecks: ['disk'] }]]);
  });

  it('ends with the serfHealth of its node, unless it has no checks', async () => {
    const cluster = await startCluster();
    const [leader, [member]] = [cluster.leader(), cluster.followers()];
    const [checked, unchecked] = [create(member), create(member, { NodeChecks: [] })];
    cluster.crash(member.name);
    cluster.until(() => !lives(leader, checked), 7000);
    expect(lives(leader, unchecked)).toBe(true);
    expect(leader.http('PUT /v1/session/create', { Node: member.name }).text).toContain('critical');
  });
});

it('does not mislead the clients of a lost cluster after --force-new-cluster', async () => {
  const cluster = await startCluster();
  const [leader, [survivor]] = [cluster.leader(), cluster.followers()];
  const old = create(survivor, { TTL: '10s', LockDelay: '1ms', Checks: [] });
  survivor.http(`PUT /v1/kv/lock?acquire=${old}`);
  survivor.http('PUT /v1/kv/a', 'kept');
  cluster.crash(survivor.name);
  // The first lost write has the ordinal that the recovery command gets.
  leader.http('PUT /v1/kv/lock', 'lost');
  const lostLock = leader.http('GET /v1/kv/lock').index;
  for (let i = 0; i < 10; i++) leader.http('PUT /v1/kv/a', `lost ${i}`);
  const lostIndex = leader.http('GET /v1/kv/a').index;
  for (const name of cluster.names) cluster.crash(name);
  const member = await cluster.restart(survivor.name, { forceNewCluster: true });
  cluster.until(() => member.agent.node.notReadyReason() === undefined);
  const query = member.begin(`GET /v1/kv/a?raw&index=${lostIndex}`);
  cluster.until(() => query.isDone, 100);
  expect([query.text, lives(member, old)]).toEqual(['kept', false]);
  expect(member.http(`DELETE /v1/kv/lock?cas=${lostLock}`).json).toBe(false);
  member.http('PUT /v1/kv/a', 'new');
  const { index } = member.http('GET /v1/kv/a');
  expect(index).toBeGreaterThan(lostIndex);
  expect(member.http(`PUT /v1/kv/a?cas=${index}`).json).toBe(true);
  const acquire = `PUT /v1/kv/lock?acquire=${create(member)}`;
  cluster.advance(15_000);
  expect(member.http(acquire).json).toBe(false);
  cluster.advance(5000);
  expect(member.http(acquire).json).toBe(true);
});
