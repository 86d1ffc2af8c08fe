import { describe, expect, it } from 'vitest';
import { stateLimits } from '../../src/machine/budget.ts';
import { startCluster, type TestMember } from '../support/cluster.ts';

const register = 'PUT /v1/agent/service/register';
const ttl = { TTL: '10s', Status: 'passing' };
const http = { HTTP: 'http://localhost/', Interval: '1s' };
const idsAt = (member: TestMember, path: string): (string | undefined)[] =>
  (member.http(`GET /v1/health/${path}`).json as { CheckID?: string; Service?: { ID: string } }[]).map(
    (row) => row.CheckID ?? row.Service?.ID,
  );

async function oneMember(options: Parameters<typeof startCluster>[0] = {}) {
  const cluster = await startCluster({ size: 1, ...options });
  return { cluster, member: cluster.leader() };
}

describe('services', () => {
  it('belong to the member that registered them, and are found by name and tags in any case', async () => {
    const cluster = await startCluster();
    const [n1, n2] = [cluster.member('n1'), cluster.member('n2')];
    n2.http(register, {
      name: 'web',
      tags: ['b', 'a'],
      port: 81,
      meta: { v: '1' },
      enable_tag_override: true,
      check: { ttl: '10s' },
    });
    n1.http(register, { Name: 'web', Tags: ['a'], Address: '10.0.0.1', Checks: [ttl, ttl] });
    expect(n1.http('GET /v1/health/service/WEB').json).toMatchObject([
      { Node: { Node: 'n1' }, Checks: [{ CheckID: 'serfHealth' }, { CheckID: 'service:web:1' }, { CheckID: 'service:web:2' }] },
      {
        Node: { Node: 'n2', Address: 'n2', Datacenter: 'dc1' },
        Service: { ID: 'web', Service: 'web', Address: '', Port: 81, Meta: { v: '1' }, EnableTagOverride: true },
        Checks: [{ Status: 'passing' }, { CheckID: 'service:web', Status: 'critical', Type: 'ttl', ServiceTags: ['b', 'a'] }],
      },
    ]);
    const counts = ['passing', 'passing=false', 'tag=A', 'tag=a&tag=b'].map((query) => idsAt(n1, `service/web?${query}`).length);
    expect(counts).toEqual([1, 2, 2, 1]);
    expect(n1.http('GET /v1/catalog/services').json).toEqual({ consul: [], web: ['a', 'b'] });
    expect(n1.http('GET /v1/catalog/service/web?tag=b').json).toMatchObject([{ Node: 'n2', ServiceID: 'web', ServicePort: 81 }]);
    expect(Object.keys(n2.http('GET /v1/agent/checks').json as object)).toEqual(['service:web']);
    expect(idsAt(n1, 'state/critical')).toEqual(['service:web']);
    expect(n2.http('PUT /v1/agent/service/deregister/web').status).toBe(200);
    expect([n2.http('GET /v1/agent/services').json, idsAt(n1, 'node/n2')]).toEqual([{}, ['serfHealth']]);
    expect(n1.http('GET /v1/agent/service/web').json).toMatchObject({ Address: '10.0.0.1' });
  });

  it('keep their checks and statuses when registered again, unless the checks are replaced', async () => {
    const { member } = await oneMember();
    member.http(register, { Name: '__proto__', Checks: [ttl, { ...ttl, CheckID: 'b' }] });
    member.http('PUT /v1/session/create', { Checks: ['service:__proto__:1'] });
    member.http(register, { Name: '__proto__', Check: { TTL: '10s', CheckID: 'b' } });
    expect(idsAt(member, 'state/passing')).toEqual(['b', 'serfHealth', 'service:__proto__:1']);
    expect(member.http('GET /v1/session/list').json).toHaveLength(1);
    member.http(`${register}?replace-existing-checks`, { Name: '__proto__', Check: { TTL: '10s', CheckID: 'b' } });
    expect(idsAt(member, 'checks/__proto__')).toEqual(['b']);
    expect(member.http('GET /v1/session/list').json).toEqual([]);
    expect(member.http('GET /v1/catalog/services').text).toBe('{"__proto__":[],"consul":[]}');
  });

  it('are refused as a whole if the state is full, while statuses still change', async () => {
    const { member } = await oneMember();
    member.http(register, { Name: 'old', Check: ttl });
    member.machine.state.budget.records = stateLimits.records - 2;
    expect(member.http(register, { Name: 'new', Check: ttl }).status).toBe(507);
    expect(member.http('GET /v1/catalog/services').json).toEqual({ consul: [], old: [] });
    member.machine.state.budget.bytes = stateLimits.bytes;
    expect(member.http('PUT /v1/agent/check/register', { Name: 'new', ...ttl }).status).toBe(507);
    member.http('PUT /v1/agent/check/fail/service:old?note=long');
    expect(member.http('GET /v1/health/checks/old').json).toMatchObject([{ Status: 'critical', Output: '' }]);
  });
});

describe('checks', () => {
  it('write only changes of status, and expire after one TTL together with their sessions', async () => {
    const { cluster, member } = await oneMember();
    member.http('PUT /v1/agent/check/register', { ID: 'a/b', Name: 'job', TTL: '10s' });
    member.http('PUT /v1/agent/check/update/a%2Fb', { Status: 'warning', Output: 'x'.repeat(5000) });
    expect(member.http('GET /v1/health/state/warning').json).toHaveProperty([0, 'Output', 'length'], 4096);
    member.http('PUT /v1/agent/check/pass/a/b');
    member.http('PUT /v1/session/create', { Checks: ['a/b'] });
    const { applied } = member.replica.status();
    cluster.advance(9000);
    expect(member.http('PUT /v1/agent/check/pass/a/b?note=fine').status).toBe(200);
    cluster.advance(100);
    expect(member.replica.status().applied).toBe(applied);
    cluster.advance(9800);
    expect(member.http('GET /v1/agent/checks').json).toMatchObject({ 'a/b': { Status: 'passing', Output: 'fine' } });
    // The only entry has recorded the time.
    expect(member.replica.status().applied).toBe(applied + 1);
    cluster.advance(300);
    expect(member.http('GET /v1/health/state/critical').json).toHaveProperty(
      [0, 'Output'],
      expect.stringMatching(/^TTL expired.*fine$/u),
    );
    expect(member.http('GET /v1/session/list').json).toEqual([]);
    expect(['none', 'serfHealth'].map((id) => member.http(`PUT /v1/agent/check/fail/${id}`).status)).toEqual([404, 404]);
    expect(member.http('PUT /v1/agent/check/deregister/serfHealth').status).toBe(400);
    expect(member.http('PUT /v1/agent/check/register', { Name: 'c', ServiceID: 'none', ...ttl }).text).toContain(
      'does not exist',
    );
  });

  it('run again after a restart that needs a snapshot, at most once a second', async () => {
    let probes = 0;
    let status: 'passing' | 'warning' = 'passing';
    const cluster = await startCluster({
      snapshotCount: 10,
      prober: () => (_, done) => (probes++, done({ status, output: '' }), () => {}),
    });
    const leader = cluster.leader();
    const [member] = cluster.followers();
    member.http(register, { Name: 'web', Check: { ...http, Interval: '1ms' } });
    cluster.advance(3000);
    expect([probes <= 3, idsAt(leader, 'service/web?passing')]).toEqual([true, ['web']]);
    cluster.crash(member.name);
    for (let i = 0; i < 40; i++) leader.http(register, { Name: `other${i}` });
    status = 'warning';
    const restarted = await cluster.restart(member.name);
    cluster.until(() => restarted.machine.state.catalog.check(member.name, 'service:web')?.status === 'warning');
    expect(restarted.replica.status().counters.snapshotsReceived).toBe(1);
    const [here, there] = [restarted, leader].map((one) => one.http('GET /v1/health/service/web'));
    expect([here?.index, here?.text]).toEqual([there?.index, there?.text]);
  });

  it('need privileges if they dial, and never show their secrets', async () => {
    const { member } = await oneMember();
    const remote = { remoteAddress: '192.0.2.1' };
    const secret = { ...http, HTTP: 'http://u:secret@localhost/?secret', Header: { A: ['secret'] }, Body: 'secret' };
    expect(member.http(register, { Name: 'web', Checks: [ttl, secret] }, remote).status).toBe(403);
    expect(member.http('PUT /v1/agent/check/register', { Name: 'a', TCP: ':1', Interval: '1s' }, remote).status).toBe(403);
    expect(member.http(register, { Name: 'web', Check: ttl }, remote).status).toBe(200);
    expect(member.http(register, { Name: 'web', Check: secret }).status).toBe(200);
    for (const path of ['agent/checks', 'health/service/web', 'health/state/any'])
      expect(member.http(`GET /v1/${path}`).text).toMatch(/^(?!.*secret).*"Type":"http"/u);
  });

  it('are refused by name if they are unsupported or invalid', async () => {
    const { member } = await oneMember();
    const checks: [object, string][] = [
      [{ Args: ['sh'], Interval: '1s' }, '"Args"'],
      [{ script: 'sh' }, '"Script"'],
      [{ grpc: 'a:1', Interval: '1s' }, '"GRPC"'],
      [{ alias_service: 'a' }, '"AliasService"'],
      [{ ...ttl, SuccessBeforePassing: 2 }, '"SuccessBeforePassing"'],
      [{ ...http, FailuresBeforeWarning: 3, FailuresBeforeCritical: 2 }, 'must not be higher'],
      [{ Name: 'no kind' }, 'exactly one'],
      [{ ...http, ...ttl }, 'exactly one'],
      [{ HTTP: http.HTTP }, 'Interval'],
      [{ ...http, HTTP: 'file:///a' }, 'http or https'],
      [{ ...http, Header: { A: ['a\r\nb'] } }, 'Header'],
      [{ TCP: 'a:70000', Interval: '1s' }, 'TCP'],
      [{ ...ttl, Status: 'odd' }, 'status'],
      [{ ...ttl, CheckID: 'serfHealth' }, 'serfHealth'],
    ];
    const services: [object, string][] = [
      ...checks.map(([Check, text]): [object, string] => [{ Check }, text]),
      [{ Kind: 'connect-proxy' }, '"Kind"'],
      [{ Connect: { SidecarService: {} } }, '"Connect"'],
      [{ Proxy: { Upstreams: [{}] } }, '"Proxy"'],
      [{ Port: 65_536 }, 'Port'],
      [{ ID: 'x'.repeat(513) }, 'ID'],
      [{ Meta: { a: 1 } }, 'Meta'],
      [{ Checks: Array.from({ length: 129 }, () => ttl) }, 'at most 128'],
    ];
    for (const [fields, text] of services)
      expect(member.http(register, { Name: 'x', ...fields })).toMatchObject({ status: 400, text: expect.stringContaining(text) });
    expect(member.http('GET /v1/catalog/services').json).toEqual({ consul: [] });
    const zeros = {
      Kind: '',
      Connect: { Native: false },
      Proxy: { MeshGateway: {} },
      Check: {},
      Checks: [{ ...ttl, Args: [], SuccessBeforePassing: 0 }],
    };
    expect(member.http(register, { Name: 'x', ...zeros }).status).toBe(200);
  });
});

describe('blocking queries', () => {
  it('wake exactly when their result may have changed, with a higher index', async () => {
    const { cluster, member } = await oneMember();
    const paths = {
      web: 'health/service/web',
      db: 'catalog/service/db',
      names: 'catalog/services',
      checks: 'health/state/any',
      nodes: 'catalog/nodes',
    };
    const woken = (line: string, body?: object): string => {
      const queries = Object.entries(paths).map(([name, path]) => {
        const { index } = member.http(`GET /v1/${path}`);
        return { name, index, query: member.begin(`GET /v1/${path}?index=${index}`) };
      });
      cluster.advance(20);
      expect(member.http(line, body).status).toBe(200);
      cluster.advance(20);
      for (const { query } of queries) query.destroy();
      return queries.flatMap(({ name, index, query }) => (query.isDone && query.index > index ? name : [])).join(' ');
    };
    expect(woken(register, { Name: 'Web', ID: 'w', Check: ttl })).toBe('web names checks');
    expect(woken(register, { Name: 'Web', ID: 'w', Check: ttl })).toBe('');
    expect(woken(register, { Name: 'db' })).toBe('db names');
    expect(woken('PUT /v1/agent/check/pass/service:w?note=other')).toBe('');
    expect(woken('PUT /v1/agent/check/warn/service:w')).toBe('web checks');
    expect(woken(register, { Name: 'Web', ID: 'w', Tags: ['a'] })).toBe('web names checks');
    expect(woken('PUT /v1/agent/check/register', { Name: 'disk', ...ttl })).toBe('web db checks');
    expect(woken('PUT /v1/agent/check/register', { Name: 'disk', ServiceID: 'w', ...ttl })).toBe('web db checks');
    expect(woken('PUT /v1/agent/check/deregister/disk')).toBe('web checks');
    expect(woken(register, { Name: 'db', ID: 'w' })).toBe('web db names checks');
    expect(woken('PUT /v1/agent/service/deregister/db')).toBe('db names');
    expect(woken('PUT /v1/agent/service/deregister/w')).toBe('db names checks');
  });
});
