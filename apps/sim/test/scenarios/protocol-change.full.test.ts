import type { Member } from '@quorate/member';
import { describe, expect, test } from 'vitest';
import type { Machine } from '../../src/lifecycle/cluster.ts';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { DirectedCluster } from '../fixtures/repair/directed-cluster.ts';

const directions = protocolNames.flatMap((from) => protocolNames.filter((to) => to !== from).map((to) => [from, to] as const));
const named = (name: string) => protocolNamed(name) ?? expect.unreachable();
const leaderOf = ({ copies }: DirectedCluster) => copies.leader ?? expect.unreachable();
const memberOn = ({ program }: Machine) => program?.handle as Member;
const protocolsOf = ({ running }: DirectedCluster) => [...new Set(running.map((one) => memberOn(one).status().protocol))];
const follower = ({ used, copies }: DirectedCluster) => used.find((one) => one !== copies.leader) ?? expect.unreachable();

describe.each(directions)('from %s to %s', { timeout: 240_000 }, (from, to) => {
  const onDisk = from < to;
  const start = (more = {}) => DirectedCluster.started({ protocol: named(from), onDisk, ...more });
  const change = (cluster: DirectedCluster, at: Machine, target = to, without: string[] = []) =>
    cluster.run(memberOn(at).changeProtocol(target, { without }));

  test('no call fails, no snapshot is sent, and a start replays the change', async () => {
    const cluster = await start();
    const { round } = memberOn(cluster.at(0)).status().role?.epoch ?? expect.unreachable();
    const startMs = cluster.scene.nowMs;
    expect(await cluster.run(cluster.clients.callDuring(memberOn(follower(cluster)).changeProtocol(to), 1000))).toEqual([]);
    expect(cluster.scene.nowMs - startMs).toBeLessThan(100);
    await cluster.verify();
    expect(cluster.used.map((one) => memberOn(one).status().counters.snapshotsReceived)).toEqual([0, 0, 0]);
    for (const machine of cluster.used) cluster.restart(machine);
    await cluster.verify();
    expect(protocolsOf(cluster)).toEqual([to]);
    expect(memberOn(cluster.at(0)).status().role?.epoch.round).toBeGreaterThan(round);
  });

  test.each(['leader', 'follower'])('the %s may lose its power before any write', async (who) => {
    let writes = 0;
    for (let hasCrashed = true; hasCrashed; writes++) {
      const cluster = await start();
      const victim = who === 'leader' ? leaderOf(cluster) : follower(cluster);
      const caller = cluster.used.findLast((one) => one !== victim) ?? expect.unreachable();
      const { boot } = victim;
      victim.changesLeft = writes;
      await cluster.run(cluster.scene.attempt(memberOn(caller).changeProtocol(to)));
      hasCrashed = victim.boot !== boot;
      victim.changesLeft = Infinity;
      await cluster.verify();
      await change(cluster, caller);
      expect(await cluster.run(cluster.clients.append(caller, 'list'))).toBeUndefined();
      await cluster.verify();
      expect(protocolsOf(cluster)).toEqual([to]);
    }
    expect(writes).toBeGreaterThan(6);
  });

  test('a member that was down across two changes returns, and is needed', async () => {
    const cluster = await start();
    cluster.stop(cluster.at(2), 'kill');
    await change(cluster, cluster.at(0), to, ['n3']);
    await cluster.run(cluster.clients.append(cluster.at(0), 'list'));
    await change(cluster, cluster.at(0), from, ['n3']);
    cluster.stop(cluster.at(1), 'kill');
    cluster.start(cluster.at(2));
    await cluster.until(() => memberOn(cluster.at(2))?.status().caughtUp === true);
    expect(await cluster.run(cluster.clients.append(cluster.at(2), 'list'))).toBeUndefined();
    for (const machine of cluster.used) cluster.restart(machine);
    await cluster.verify();
  });

  test('the only member that has converted brings in one that has missed the seal', async () => {
    const cluster = await start();
    const [leader, missing] = [leaderOf(cluster), follower(cluster)];
    cluster.stop(missing, 'kill');
    cluster.copies.onStep = (step) => step === 'new-era' && cluster.stop(leader, 'kill');
    void memberOn(leader).changeProtocol(to, { without: [missing.name] });
    await cluster.until(() => leader.boot === undefined);
    cluster.start(missing);
    await cluster.until(() => memberOn(missing)?.status().caughtUp === true);
    for (const machine of cluster.used) cluster.restart(machine);
    cluster.copies.onStep = () => {};
    await cluster.verify();
    expect(protocolsOf(cluster)).toEqual([to]);
  });

  test('afterwards members restart, join and are repaired with either protocol as their core', async () => {
    const cluster = await start({ options: { allowJoin: true } });
    await change(cluster, cluster.at(0));
    const onlyNew = { core: named(to).core(cluster.scene.plan), protocols: [] };
    cluster.restart(cluster.at(0), onlyNew);
    await cluster.verify();
    cluster.damage(cluster.at(0), 'identity');
    cluster.at(0).mounted.data.wasDamaged = true;
    cluster.start(cluster.at(0));
    await cluster.verify();
    await cluster.run(cluster.operator.add(cluster.at(3), 'join', 10_000));
    await cluster.verify();
    expect([cluster.running.length, cluster.copies.idsOf(cluster.at(0)), protocolsOf(cluster)]).toEqual([4, 2, [to]]);
  });

  test('a new cluster can be forced after any write of the change, and can change again', async () => {
    const found = new Set();
    for (let writes = 0, hasCrashed = true; hasCrashed; writes++) {
      const cluster = await start({ options: { selfRepair: false, joinTransport: undefined } });
      const [leader, survivor] = [leaderOf(cluster), follower(cluster)];
      const { boot } = survivor;
      survivor.changesLeft = writes;
      await cluster.run(cluster.scene.attempt(memberOn(leader).changeProtocol(to), 400));
      hasCrashed = survivor.boot !== boot;
      for (const machine of cluster.used) cluster.stop(machine, 'powerOff');
      cluster.restart(survivor, { forceNewCluster: true });
      await cluster.until(() => memberOn(survivor)?.status().settled);
      const { protocol } = memberOn(survivor).status();
      found.add(protocol);
      await change(cluster, survivor, protocol === to ? from : to);
      cluster.restart(survivor, { forceNewCluster: false });
      await cluster.until(() => survivor.program !== undefined);
      expect(await cluster.run(cluster.clients.read(survivor))).toBeUndefined();
    }
    expect([...found]).toEqual([from, to]);
  });
});
