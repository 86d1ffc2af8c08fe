import { describe, expect, it } from 'vitest';
import { nodeIdOf } from '../../src/consul/catalog/views.ts';
import { addressOf } from '../../src/machine/catalog/records.ts';
import { instance } from './definitions.ts';
import { protocols, startCluster, type Cluster, type TestMember } from '../support/cluster.ts';

const catalogOf = (member: TestMember) => member.machine.state.catalog;
const namesAt = (member: TestMember): string[] =>
  catalogOf(member)
    .nodes()
    .map(({ name }) => name);
const sessionsAt = (member: TestMember): unknown[] => member.http('GET /v1/session/list').json as unknown[];

function changeMembers(cluster: Cluster, request: Parameters<TestMember['replica']['changeMembers']>[0]): void {
  const { replica, host } = cluster.leader();
  const errors: unknown[] = [];
  replica.changeMembers(request, host.monotonicMs() + 10_000, (error) => errors.push(error));
  cluster.until(() => errors.length > 0);
  expect(errors).toEqual([undefined]);
}

describe.each(protocols)('nodes on %s', (protocol) => {
  it('fails a silent member after 5 s, keeps it failed under a leader that never heard it, and revives it', async () => {
    const cluster = await startCluster({ protocol });
    const leader = cluster.leader();
    const [silent, other] = cluster.followers();
    silent.http('PUT /v1/agent/service/register', { Name: 'web' });
    silent.http('PUT /v1/session/create');
    cluster.isolate(silent.name);
    const tookMs = cluster.until(() => !catalogOf(other).isAlive(silent.name));
    expect(tookMs).toBeGreaterThan(4800);
    expect(tookMs).toBeLessThan(5500);
    expect(sessionsAt(leader)).toEqual([]);
    expect(leader.http('GET /v1/health/service/web?passing').json).toEqual([]);
    expect(leader.http('GET /v1/agent/members').json).toContainEqual(expect.objectContaining({ Name: silent.name, Status: 4 }));

    const failed = catalogOf(other).check(silent.name, 'serfHealth');
    leader.replica.transfer(other.self.id);
    cluster.advance(1500);
    expect(other.replica.status().settled).toBe(true);
    expect(catalogOf(other).check(silent.name, 'serfHealth')).toBe(failed);
    cluster.isolate();
    cluster.until(() => catalogOf(other).isAlive(silent.name));
    expect(other.http('GET /v1/health/service/web?passing').json).toHaveLength(1);
  });

  it("gives a dead leader 5 s from the start of its successor's tenure", async () => {
    const cluster = await startCluster({ protocol });
    const { name } = cluster.leader();
    cluster.crash(name);
    const successor = cluster.leader();
    const tookMs = cluster.until(() => !catalogOf(successor).isAlive(name));
    expect(tookMs).toBeGreaterThan(4900);
    expect(tookMs).toBeLessThan(5500);
    expect(namesAt(successor).filter((each) => catalogOf(successor).isAlive(each))).toHaveLength(2);
  });

  it('lists a learner, writes nothing while idle, and drops a removed member with its services and sessions', async () => {
    const cluster = await startCluster({
      protocol,
      size: 4,
      prober: () => (_, done) => (done({ status: 'passing', output: '' }), () => {}),
    });
    const ids = cluster.members.map(({ self }) => self.id);
    changeMembers(cluster, { do: 'reconfigure', voters: ids.slice(0, 3), learners: ids.slice(3) });
    cluster.advance(500);
    const learner = await cluster.restart('n4');
    cluster.until(() => learner.agent.node.notReadyReason() === undefined);
    learner.http('PUT /v1/agent/service/register', { Name: 'web', Check: { TCP: 'localhost:80', Interval: '1s' } });
    learner.http('PUT /v1/session/create', { Checks: [] });
    const leader = cluster.leader();
    cluster.until(() => catalogOf(leader).check('n4', 'service:web')?.status === 'passing');
    expect((learner.http('GET /v1/status/peers').json as string[]).toSorted()).toEqual(['n1:8300', 'n2:8300', 'n3:8300']);
    expect(learner.http('GET /v1/agent/self').json).toMatchObject({
      Config: { NodeName: 'n4', Server: false, Datacenter: 'dc1' },
    });

    const { applied } = leader.replica.status();
    cluster.advance(7000);
    expect(leader.replica.status().applied).toBe(applied);

    changeMembers(cluster, { do: 'remove', id: learner.self.id });
    cluster.advance(1000);
    expect(namesAt(leader)).toEqual(['n1', 'n2', 'n3']);
    expect(leader.http('GET /v1/catalog/services').json).toEqual({ consul: [] });
    expect(sessionsAt(leader)).toEqual([]);
  });
});

describe('nodes', () => {
  it('is not ready after a start until its announcement is applied, which changes no index', async () => {
    const cluster = await startCluster();
    const { index } = cluster.leader().http('GET /v1/health/state/any');
    const member = await cluster.restart(cluster.followers()[0].name);
    expect(member.agent.node.notReadyReason()).toContain('NODE NOT REGISTERED');
    cluster.until(() => member.agent.node.notReadyReason() === undefined);
    expect(member.http('GET /v1/health/state/any').index).toBe(index);
  });

  it('drops the nodes of the others in a cluster forced from one member, which keeps its services', async () => {
    const cluster = await startCluster();
    for (const member of cluster.members) member.http('PUT /v1/agent/service/register', { Name: member.name });
    cluster.advance(500);
    for (const name of cluster.names) cluster.crash(name);
    const survivor = await cluster.restart('n2', { forceNewCluster: true });
    cluster.until(() => namesAt(survivor).length === 1);
    expect(survivor.http('GET /v1/catalog/services').json).toEqual({ consul: [], n2: [] });
  });

  it('keeps the services of a name that returns in another cluster, but not of one that another member takes', async () => {
    const member = (await startCluster({ size: 1 })).leader();
    const node = { name: 'x', memberId: 1, clusterId: 'a', clientUrls: [], peerUrls: [] };
    const service = instance('web');
    member.agent.node.stop();
    member.execute({ op: 'announceNode', node });
    member.execute({ op: 'registerService', node: 'x', service, checks: [], replaceChecks: false });
    member.execute({ op: 'announceNode', node: { ...node, memberId: 2, clusterId: 'b' } });
    member.execute({ op: 'removeNode', name: 'x', memberId: 1 });
    member.execute({ op: 'failNode', name: 'x', memberId: 1 });
    expect([catalogOf(member).isAlive('x'), catalogOf(member).servicesOn('x').length]).toEqual([true, 1]);
    member.execute({ op: 'announceNode', node: { ...node, memberId: 3, clusterId: 'b' } });
    expect([catalogOf(member).isAlive('x'), catalogOf(member).servicesOn('x').length]).toEqual([true, 0]);
  });

  it('keeps the services of a member that has repaired itself, but not its sessions', async () => {
    const cluster = await startCluster();
    const member = cluster.leader();
    cluster.until(() => member.machine.activeVersion >= 3);
    const node = { name: 'x', memberId: 1, clusterId: 'a', clientUrls: [], peerUrls: [] };
    member.agent.node.stop();
    member.execute({ op: 'announceNode', node });
    member.execute({ op: 'registerService', node: 'x', service: instance('web'), checks: [], replaceChecks: false });
    member.http('PUT /v1/session/create', { Node: 'x' });
    expect(sessionsAt(member)).toHaveLength(1);
    member.execute({ op: 'announceNode', node: { ...node, memberId: 2 }, isRepaired: true });
    expect([catalogOf(member).node('x')?.memberId, catalogOf(member).servicesOn('x').length]).toEqual([2, 1]);
    expect(sessionsAt(member)).toEqual([]);
  });

  it('describes the cluster without a leader', async () => {
    const cluster = await startCluster();
    const [member] = cluster.followers();
    expect(member.http('GET /v1/status/leader').json).toBe(`${cluster.leader().name}:8300`);
    cluster.isolate(member.name);
    cluster.until(() => member.replica.status().leader === undefined);
    expect(member.http('GET /v1/status/leader')).toMatchObject({ text: '""', headers: { 'x-consul-knownleader': 'false' } });
    expect((member.http('GET /v1/catalog/nodes?stale').json as unknown[])[0]).toMatchObject({ Node: 'n1', Address: 'n1' });
  });
});

it.each([
  [['http://127.0.0.1:8500'], ['tcp://10.0.0.4:8300'], '10.0.0.4'],
  [['http://localhost:8500', 'dns://10.0.0.5:8600'], ['tcp://10.0.0.4:8300'], '10.0.0.5'],
  [['http://0.0.0.0:8500'], ['tcp://localhost:8300'], '127.0.0.1'],
])('a node with the URLs %j and %j has the address %s', (clientUrls, peerUrls, address) => {
  expect(addressOf({ name: 'n1', memberId: 1, clusterId: '', clientUrls, peerUrls })).toBe(address);
});

it('answers what the command consul asks, with node ids that differ in their first digits', async () => {
  const member = (await startCluster({})).leader();
  const members = member.http('GET /v1/agent/members?segment=_all').json as { Tags: { id: string } }[];
  expect(members[0]?.Tags.id).toMatch(/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/u);
  const [one, other] = [0x7cd6de903a56, 0xb7d3058edc63].map((memberId) => nodeIdOf({ clusterId: 'c0e7f2613ca2a449', memberId }));
  expect(one?.slice(0, 8)).not.toBe(other?.slice(0, 8));
  expect(member.http('GET /v1/agent/self').json).toMatchObject({ Stats: { consul: { leader: 'true' } } });
});
