import { runtimeCodec } from '@quorate/codec-protobuf';
import type { CoreKind, Transport } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { protocols, urlOf, VirtualMembers } from '../fixtures/virtual-members.ts';

/** Returns a core that ignores transfers, as if the target never won its election. `attempts` gets the time of each. */
function ignoringTransfers(kind: CoreKind<never>, attempts: number[]): CoreKind<never> {
  return {
    ...kind,
    create(setup) {
      const core = kind.create(setup);
      const step = core.step.bind(core);
      return Object.assign(core, {
        step: ((input, now) => (input.type === 'transfer' ? void attempts.push(now) : step(input, now))) satisfies typeof step,
      });
    },
  };
}

/** Returns a transport whose member announces what the release before awaited transfers does. */
function asOlderRelease(transport: Transport): Transport {
  const start = transport.start.bind(transport);
  transport.start = (handlers, done) => {
    const hello = runtimeCodec.decode(handlers.hello);
    if (hello?.kind !== 'hello' || hello.presence === undefined) throw new Error('not the hello of a member');
    start(
      { ...handlers, hello: runtimeCodec.encode({ ...hello, presence: { ...hello.presence, takesTransfers: false } }) },
      done,
    );
  };
  return transport;
}

describe.each(protocols)('%s', (_name, core) => {
  const scenario = (title: string, body: (cluster: VirtualMembers) => Promise<void>): void =>
    test(title, () => {
      const cluster = new VirtualMembers(core());
      return cluster.run(() => body(cluster));
    });

  scenario('a transfer can be awaited at the leader, at the target and at a third member', async (cluster) => {
    const { leader, follower, other } = await cluster.found();
    let total = 1;
    for (const [asked, target] of [
      [leader, follower],
      [other, other],
      [follower, leader],
      [follower, leader],
    ] as const) {
      const write = cluster.at(asked).execute(1);
      expect(await cluster.at(asked).transferLeadership(target)).toBe(target);
      expect(cluster.at(target).status().settled).toBe(true);
      expect(await write).toBe(++total);
    }
    expect(cluster.leaders).toEqual([leader, follower, other, leader]);
  });

  scenario('without a name, leadership moves once, to a voter that runs', async (cluster) => {
    const { leader, follower, other } = await cluster.found();
    await cluster.at(follower).close();
    expect(await cluster.at(other).transferLeadership()).toBe(other);
    await cluster.pass(3000);
    expect(cluster.leaders).toEqual([leader, other]);
  });

  scenario('two transfers at once both complete', async (cluster) => {
    const { leader, follower, other } = await cluster.found();
    const calls = [cluster.at(leader).transferLeadership(follower), cluster.at(follower).transferLeadership(other)];
    expect(await Promise.all(calls)).toEqual([follower, other]);
  });

  scenario('a target that cannot lead is refused, and commands continue meanwhile', async (cluster) => {
    const { leader, follower, other } = await cluster.found();
    const asked = cluster.at(follower);
    await asked.addMember({ name: 'n4', peerUrls: [urlOf('n4')], learner: true });
    await cluster.at(other).close();
    await expect(asked.transferLeadership('n9')).rejects.toThrow(/^E_NOT_MEMBER: .*"n9".*n1, n2, n3\./u);
    await expect(asked.transferLeadership('n4')).rejects.toThrow(/^E_USAGE: n4 is a learner/u);
    await expect(asked.transferLeadership({} as string)).rejects.toThrow(/name or id/u);
    const refused = expect(asked.transferLeadership(other)).rejects.toMatchObject({
      code: 'E_UNAVAILABLE',
      outcome: 'not-applied',
    });
    await cluster.pass(300);
    expect(await asked.execute(1, { timeoutMs: 50 })).toBe(2);
    await refused;
    expect(cluster.leaders).toEqual([leader]);
  });

  scenario('an aborted transfer does not happen later', async (cluster) => {
    const { leader, follower, other } = await cluster.found();
    cluster.connect('cut', other);
    const controller = new AbortController();
    const call = cluster.at(follower).transferLeadership(other, { signal: controller.signal });
    await cluster.pass(300);
    controller.abort();
    await expect(call).rejects.toMatchObject({ code: 'E_ABORTED' });
    cluster.connect('heal', other);
    await cluster.pass(3000);
    expect(cluster.leaders).toEqual([leader]);
  });

  scenario('a leader that is cut off does not report that it leads, and closing it ends its calls', async (cluster) => {
    const { leader } = await cluster.found();
    cluster.connect('cut', leader);
    await expect(cluster.at(leader).transferLeadership(leader, { timeoutMs: 500 })).rejects.toMatchObject({
      code: 'E_NO_LEADER',
    });
    const pending = expect(cluster.at(leader).transferLeadership(leader, { timeoutMs: 60_000 })).rejects.toThrow(/^E_STOPPED/u);
    await cluster.at(leader).close();
    await pending;
  });

  scenario('a transfer that the target does not complete is tried once', async (cluster) => {
    const attempts: number[] = [];
    const { follower } = await cluster.found(() => ({ core: ignoringTransfers(core(), attempts) }));
    const call = cluster.at(follower).transferLeadership(follower);
    await expect(call).rejects.toMatchObject({
      message: expect.stringMatching(/^E_TIMEOUT: .* did not take over/u) as string,
      outcome: 'unknown',
    });
    expect(attempts).toHaveLength(1);
  });

  scenario('a leader of an older release is not sent the request', async (cluster) => {
    const { follower } = await cluster.found((name) => ({ transport: asOlderRelease(cluster.network.transport(urlOf(name))) }));
    await expect(cluster.at(follower).transferLeadership(follower)).rejects.toMatchObject({
      code: 'E_VERSION',
      outcome: 'not-applied',
    });
  });

  scenario('the preferred leader gets the leadership, and waits longer each time that it loses it soon', async (cluster) => {
    const options = { preferredLeader: 'n2' };
    await cluster.found(() => options);
    await cluster.until(() => cluster.leader === 'n2');
    const waits: number[] = [];
    for (const leadMs of [1000, 1000, 61_000]) {
      await cluster.pass(leadMs);
      expect(cluster.leader).toBe('n2');
      await cluster.at('n2').close();
      await cluster.until(() => cluster.leader !== 'n2');
      await cluster.openFounder('n2', options);
      const startMs = cluster.host.monotonicMs();
      await cluster.until(() => cluster.leader === 'n2');
      waits.push(Math.floor((cluster.host.monotonicMs() - startMs) / 3000));
    }
    expect(waits).toEqual([2, 4, 1]);
  });

  scenario('transfers to the preferred leader back off while they fail, and none starts while it is down', async (cluster) => {
    const attempts: number[] = [];
    const { leader } = await cluster.found();
    const preferredLeader = leader === 'n1' ? 'n2' : 'n1';
    for (const name of ['n1', 'n2', 'n3']) await cluster.at(name).close();
    const options = { preferredLeader, core: ignoringTransfers(core(), attempts) };
    for (const name of ['n1', 'n2', 'n3']) if (name !== preferredLeader) await cluster.openFounder(name, options);
    await cluster.pass(8000);
    expect(attempts).toEqual([]);
    await cluster.openFounder(preferredLeader, options);
    await cluster.until(() => attempts.length === 3);
    expect(attempts.slice(1).map((atMs, i) => Math.floor((atMs - (attempts[i] ?? 0)) / 1000))).toEqual([6, 12]);
  });

  test.each([
    ['each prefers the next', (name: string) => `n${(Number(name[1]) % 3) + 1}`, /it prefers n\d\. Give all members the same/u],
    ['it names nobody', () => 'n9', /preferred leader n9: no member has that name/u],
  ])('leadership stays where it is if %s', (_what, preferenceOf, warning) => {
    const cluster = new VirtualMembers(core());
    return cluster.run(async () => {
      const { leader } = await cluster.found((name) => ({ preferredLeader: preferenceOf(name) }));
      await cluster.pass(10_000);
      expect(cluster.leaders).toEqual([leader]);
      expect(cluster.log.filter((line) => warning.test(line))).toHaveLength(1);
    });
  });
});
