import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { cores } from '../busy/shop.ts';
import { SlowMachines } from './slow-machines.ts';

const causes = { throttled: 'event-loop', late: 'link', 'disk of 20 ms': 'disk' } as const;
const faults = Object.keys(causes) as (keyof typeof causes)[];

async function start(core = raft, { size = 3, options = {}, world = {} } = {}) {
  const machines = new SlowMachines(core, size, world);
  const members = await machines.members(() => options);
  const measure = machines.write([members[1]]);
  const pass = (ms: number) => machines.driver.advance(ms);
  const slowNames = (at: number) => members[at].status().slowMembers?.map(({ name }) => name);
  return { machines, members, measure, pass, slowNames };
}

describe.each(cores)('with %s', (_, core) => {
  test.each(faults)('a leader that is %s hands over within ten seconds, and all say why', async (fault) => {
    const { machines, members, measure, pass } = await start(core);
    machines.slow(0, fault);
    await pass(4500);
    expect(machines.moves).toEqual([]);
    await pass(5500);
    expect(await measure(2000)).toBeGreaterThan(0.9);
    expect(machines.moves).toEqual([expect.toBeOneOf([1, 2])]);
    for (const member of members) expect(member.status().slowMembers).toMatchObject([{ name: 'n0', cause: causes[fault] }]);
    expect(machines.log.filter((line) => line.startsWith('n0'))).toEqual([
      expect.stringMatching(/^n0: n0 is slow: .* \d\d+ ms, against \d ms on the others\. Check its/u),
      expect.stringMatching(/^n0: transferring leadership, because the .* is slow$/u),
    ]);
  });

  test('a preferred leader returns once it is well', async () => {
    const { machines, pass, slowNames } = await start(core, { options: { preferredLeader: 'n0' } });
    machines.slow(0, 'late');
    await pass(30_000);
    expect(machines.moves).toHaveLength(1);
    machines.slow(0);
    await pass(8000);
    expect(slowNames(1)).toEqual(['n0']);
    await pass(17_000);
    expect([machines.moves.slice(1), slowNames(1)]).toEqual([[0], undefined]);
    expect(machines.log).toContain('n0: n0 is no longer slow');
  });
});

describe('a slow leader is replaced', () => {
  test('if some of its pauses fall into mutations', async () => {
    const { machines, members, pass } = await start(raft, { world: { callMs: { fill: 120 } } });
    machines.slow(0, 'throttled');
    machines.every(1000, () => void members[1].execute({ type: 'fill' }).catch(() => undefined));
    await pass(12_000);
    expect(machines.moves).toHaveLength(1);
  });

  test('if it is throttled while it runs mutations', async () => {
    const { machines, members, pass } = await start(raft, { world: { callMs: { add: 5 } } });
    machines.write([members[1]], 25);
    machines.every(100, () => machines.boots[0].pause(75));
    await pass(10_000);
    expect(machines.moves).toHaveLength(1);
  });

  test.each(['blocked', 'flapping', 'disk of 200 ms'] as const)('if it is %s', async (fault) => {
    const { machines, measure, pass } = await start();
    machines.slow(0, fault);
    await pass(14_000);
    expect(await measure(2000)).toBeGreaterThan(0.9);
    expect(machines.moves).toHaveLength(1);
  });

  test('if its links are so late that no follower ever seems to have caught up', async () => {
    const { machines, pass } = await start();
    machines.distance(0, 400);
    await pass(14_000);
    expect(machines.moves).toHaveLength(1);
  });

  test('by a healthy member, if a follower is slow too', async () => {
    const { machines, pass } = await start(raft, { size: 5, options: { preferredLeaders: ['n0', 'n2', 'n4'] } });
    machines.slow(2, 'late');
    await pass(2000);
    machines.slow(0, 'throttled');
    await pass(16_000);
    expect(machines.moves).toEqual([4]);
  });

  test('and so are its successors, if they stay slow after they have handed over', async () => {
    const { machines, pass } = await start(raft, { size: 7 });
    for (let i = 0; i < 3; i++, await pass(11_000)) machines.slow(machines.moves.at(-1) ?? 0, 'throttled');
    expect(new Set([0, ...machines.moves]).size).toBe(4);
  });

  test('under a steady high load, which it has served without lag before', async () => {
    const { machines, members, pass } = await start();
    machines.write([members[1]], 4);
    await pass(2000);
    machines.slow(0, 'throttled');
    await pass(10_000);
    expect(machines.moves).toHaveLength(1);
  });

  test('with ever longer pauses, if transfers fail', async () => {
    const deaf = () => {
      const kind = raft();
      const create = (setup) => {
        const core = kind.create(setup);
        const step = core.step.bind(core);
        return Object.assign(core, { step: (input, now) => input.type === 'transfer' || step(input, now) });
      };
      return { ...kind, create };
    };
    const machines = new SlowMachines(deaf);
    const members = await machines.members(() => ({}), false);
    machines.slow(
      members.findIndex((member) => member.status().ready),
      'late',
    );
    await machines.driver.advance(60_000);
    expect(machines.log.filter((line) => line.includes('transferring'))).toHaveLength(4);
  });
});

describe('leadership stays', () => {
  test.each(faults)('if all members are %s', async (fault) => {
    const { machines, pass } = await start();
    for (const machine of [0, 1, 2]) machines.slow(machine, fault);
    await pass(15_000);
    expect([machines.moves, machines.log]).toEqual([[], []]);
  });

  test.each(faults)('if a follower is %s, which the leader reports', async (fault) => {
    const { machines, members, pass, slowNames } = await start();
    machines.slow(2, fault);
    await pass(12_000);
    expect([machines.moves, slowNames(0)]).toEqual([[], ['n2']]);
    expect(machines.log.map((line) => line.slice(0, 14))).toEqual(['n2: n2 is slow', 'n0: n2 is slow']);
    expect(members[2].metrics()).toContain(`quorate_slow{cause="${causes[fault]}"} 1\n`);
    expect(members[2].metrics()).toContain('quorate_slow_peers 0\n');
    expect(members[0].metrics()).toContain(`quorate_slow{cause="${causes[fault]}"} 0\n`);
    expect(members[0].metrics()).toContain('quorate_slow_peers 1\n');
  });

  test('if every quorum has a slow member', async () => {
    const { machines, pass, slowNames } = await start();
    for (const machine of [0, 2]) machines.slow(machine, 'disk of 200 ms');
    await pass(12_000);
    expect([machines.moves, slowNames(1)?.toSorted()]).toEqual([[], ['n0', 'n2']]);
  });

  test('if the others cannot reach each other', async () => {
    const { machines, pass, slowNames } = await start();
    machines.world.partition((from, to) => from + to === 5);
    await pass(2000);
    machines.slow(0, 'throttled');
    await pass(15_000);
    expect([machines.moves, slowNames(0)]).toEqual([[], ['n0']]);
  });

  test('after a single pause of the process, and of its links', async () => {
    const { machines, pass } = await start(() => raft({ electionTimeoutMs: 10_000 }));
    machines.boots[0].pause(8000);
    await pass(20_000);
    machines.world.partition((from, to) => from === 1 || to === 1);
    await pass(4500);
    machines.world.partition(undefined);
    await pass(10_000);
    expect([machines.moves, machines.log.filter((line) => line.includes('slow'))]).toEqual([[], []]);
  });

  test('at a distance that has always been there', async () => {
    const machines = new SlowMachines(raft);
    machines.distance(0, 100);
    machines.write(await machines.members());
    await machines.driver.advance(20_000);
    expect([machines.moves, machines.log]).toEqual([[], []]);
  });

  test('if the load saturates its links', async () => {
    const machines = new SlowMachines(raft);
    const members = await machines.members();
    machines.world.throttle({ from: 1, bytesPerMs: 100, shared: true });
    machines.every(100, () => members[0].execute({ type: 'fill' }).catch(() => undefined));
    await machines.driver.advance(15_000);
    expect(members[0].status().links[0].saturatedBytesPerSecond).toBeDefined();
    expect([machines.moves, members[0].status().slowMembers]).toEqual([[], undefined]);
  });

  test('if long mutations keep it busy', async () => {
    const { machines, members, pass, slowNames } = await start(raft, { world: { callMs: { add: 60 } } });
    machines.write([members[2]], 100);
    await pass(15_000);
    expect([machines.moves, slowNames(0)]).toEqual([[], undefined]);
  });

  test('with keepSlowLeader, which still reports', async () => {
    const { machines, pass, slowNames } = await start(raft, { options: { keepSlowLeader: true } });
    machines.slow(0, 'throttled');
    await pass(12_000);
    expect([machines.moves, slowNames(1)]).toEqual([[], ['n0']]);
  });

  test.each([{}, { preferredLeader: 'n0' }])(
    'after at most three moves, if the slowness follows the role: %j',
    async (options) => {
      const { machines, pass } = await start(raft, { options });
      machines.every(100, () => machines.boots[machines.moves.at(-1) ?? 0].pause(90));
      await pass(110_000);
      expect(machines.moves.length).toBeOneOf([2, 3]);
      expect(machines.log.join('\n')).toContain('leadership stays here');
    },
  );
});

test('a member of an older release is never slow, and does not keep a slow leader from handing over', async () => {
  const machines = new SlowMachines(raft);
  // Such a member answers probes without the payload of 80 bytes.
  const members = await machines.members(({ name, transport }) => {
    const send = transport.send.bind(transport);
    if (name === 'n2')
      transport.send = (link, lane, chunks) =>
        send(
          link,
          lane,
          chunks.filter(({ length }) => length !== 80),
        );
    return {};
  });
  machines.slow(2, 'throttled');
  await machines.driver.advance(10_000);
  expect(members[0].status().slowMembers).toBeUndefined();
  machines.slow(2);
  machines.slow(0, 'late');
  await machines.driver.advance(10_000);
  expect(machines.moves).toHaveLength(1);
});

test.each([86_400_000, -1500])('a wall clock that is off by %i ms is named, however long the links are', async (offsetMs) => {
  const machines = new SlowMachines(raft);
  machines.distance(1, 300);
  const members = await machines.members();
  machines.clockOffsetsMs[2] = offsetMs;
  await machines.driver.advance(5000);
  const [{ name, offsetMs: seenMs }, ...others] = members[0].status().skewedClocks;
  expect([name, others]).toEqual(['n2', []]);
  expect(Math.abs(seenMs - offsetMs)).toBeLessThan(400);
  expect(members[2].metrics()).toMatch(
    offsetMs > 0 ? /^quorate_clock_offset_seconds 86\d{3}/mu : /^quorate_clock_offset_seconds -1\./mu,
  );
  expect(machines.log[0]).toMatch(
    offsetMs > 0 ? /^n2: the wall clock of n2 is 86\d+\.\d s ahead of/u : /is 1\.\d s behind the others/u,
  );
  machines.clockOffsetsMs[2] = 0;
  await machines.driver.advance(5000);
  expect(members[0].status().skewedClocks).toBeUndefined();
  expect(machines.log.at(-1)).toBe('n0: the wall clock of n2 agrees with the others again');
});
