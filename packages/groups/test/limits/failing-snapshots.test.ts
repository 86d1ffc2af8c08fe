import { describe, expect, test } from 'vitest';
import { protocols, TestCluster } from '../support/cluster.ts';

const journalBytes = 200_000;
const large = 'x'.repeat(20_000);
/** The state is checked after the first commands and then ever more rarely, which would fail their callers. */
const breaking = [...Array.from({ length: 129 }, () => 'nothing'), 'break'];

/** A NaN is not plain data, so the command "break" makes the snapshots of a fragile replica fail. */
function tenant(isFragile: () => boolean) {
  const apply = (state: { mean: number }, command: string): void => {
    if (command === 'break' && isFragile()) state.mean = Number.NaN;
    if (command === 'repair') state.mean = 0;
  };
  return { tenant: { name: 'tenant', initial: { mean: 0 }, apply } };
}

describe.each(protocols)('a group whose snapshots fail under %s', (_, core) => {
  test.each(['all replicas', 'one follower'])('on %s is refused until it is repaired, while others go on', async (where) => {
    let follower = '';
    const own = (name: string) => ({ machines: tenant(() => where === 'all replicas' || name === follower) });
    const nodes = { n1: own('n1'), n2: own('n2'), n3: own('n3') };
    const cluster = await TestCluster.start({ core, nodes, ...own(''), options: { limits: { journalBytes } } });
    const other = await cluster.run(cluster.node('n1').createGroup('other', { machine: 'tenant' }));
    await cluster.run(cluster.node('n1').createGroup('g', { machine: 'tenant' }));
    await cluster.advance(3000);
    const followers = cluster.holders('g').filter((name) => !cluster.holders('g', 'leader').includes(name));
    follower = followers[0] ?? '';
    const node = cluster.node(followers[1] ?? '');
    const group = node.group('g', { machine: 'tenant' });
    const write = (command: string): Promise<unknown> => cluster.run(group.execute(command).catch((error: unknown) => error));
    for (const command of breaking) await write(command);

    let refusal: unknown;
    for (let bytes = 0; refusal === undefined && bytes < 2 * journalBytes; bytes += large.length) {
      refusal = await write(large);
      await cluster.advance(100);
    }
    expect(refusal).toMatchObject({ code: 'E_QUOTA', outcome: 'not-applied' });
    await cluster.run(other.execute(large));
    expect(await cluster.run(node.listGroups())).toMatchObject([
      { health: 'at-risk', reason: expect.stringContaining(`snapshots fail on ${follower}`) },
      { health: 'ok' },
    ]);

    expect(await write('repair')).toBeUndefined();
    await cluster.advance(11_000);
    expect(await write(large)).toBeUndefined();
    expect(await cluster.run(node.listGroups())).toMatchObject([{ health: 'ok' }, { health: 'ok' }]);
  });
});

test('small commands of a group whose snapshots fail are refused at twice the limit', async () => {
  const cluster = await TestCluster.start({
    nodes: { n1: {} },
    machines: tenant(() => true),
    options: { limits: { journalBytes } },
  });
  const group = await cluster.run(cluster.node('n1').createGroup('g', { machine: 'tenant' }));
  const fill = async (): Promise<void> => {
    for (const command of breaking) await group.execute(command);
    for (let bytes = 0; bytes < 2.1 * journalBytes; bytes += 5000) await group.execute('x'.repeat(5000));
  };
  await expect(cluster.run(fill())).rejects.toMatchObject({ code: 'E_QUOTA' });
});
