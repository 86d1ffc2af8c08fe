import { describe, expect, it } from 'vitest';
import { openGroupBackup } from '../../src/api/recovery-calls.ts';
import { protocols, TestCluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/cluster.ts';
import { backUp, crashWhileSeeding, grown, notes, read, restore, stored, write } from './notes.ts';
import type { Cluster } from './notes.ts';

const nodes = { n1: { region: 'eu' }, n2: { region: 'eu' }, n3: { region: 'eu' }, n4: { region: 'us' } };
const placement = { regions: ['eu'] };

async function start(options: Pick<ClusterOptions<never>, 'core'> = {}): Promise<Cluster> {
  const cluster = await TestCluster.start({ ...options, nodes, machines: { notes } });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes', placement }));
  await write(cluster, 'n1', 'a');
  return cluster;
}

const groupCount = (cluster: Cluster, node: string): number => cluster.get(node).context.directory.groups.size;

it.each(protocols)(
  '%s: a backup from a node without a replica is restored under another name, and grows',
  async (_name, core) => {
    const cluster = await start({ core });
    const backup = await backUp(cluster, 'n4');
    await write(cluster, 'n1', 'later');
    await cluster.run(restore(cluster, 'n2', 'copy', backup, { placement }));
    await write(cluster, 'n4', 'b', 'copy');
    await grown(cluster, 'n1', 'copy', 3);
    cluster.crash('n2');
    await cluster.advance(2000);
    expect(await read(cluster, 'n4', 'copy')).toBe('a,(restore),b');
    expect(await read(cluster, 'n4')).toBe('a,later');
  },
);

describe('a backup', () => {
  it('travels in bounded chunks, and fails if its source dies', async () => {
    const cluster = await start();
    await write(cluster, 'n1', 'x'.repeat(600_000));
    const { state } = await backUp(cluster, 'n4');
    expect(state.map(({ length }) => length)).toEqual([524_288, 600_008 - 524_288]);

    const open = await cluster.run(openGroupBackup(cluster.get('n4').context, 'g', { from: 'n3' }));
    cluster.crash('n3');
    await expect(cluster.run(open[Symbol.asyncIterator]().next())).rejects.toThrow(/E_LINK_LOST: the backup was interrupted/u);
  });

  it('is local if there is no quorum, and says what is wrong otherwise', async () => {
    const cluster = await start();
    await expect(cluster.run(openGroupBackup(cluster.get('n4').context, 'h'))).rejects.toThrow('E_NO_GROUP');
    await expect(backUp(cluster, 'n4', { from: 'n4' })).rejects.toThrow('n4 has no running replica');
    await expect(backUp(cluster, 'n4', { consistency: 'session' as never })).rejects.toMatchObject({ code: 'E_USAGE' });
    await cluster.advance(300);
    for (const name of ['n1', 'n2']) cluster.crash(name);
    await expect(backUp(cluster, 'n4', { timeoutMs: 3000 })).rejects.toThrow('with the consistency "local"');
    expect((await backUp(cluster, 'n4', { consistency: 'local' })).info).toMatchObject({ stateMachine: 'notes', ordinal: 1 });
  });
});

describe('a restore', () => {
  it('is refused for a name in use or a node outside the regions, and leaves nothing behind if it fails', async () => {
    const cluster = await start();
    const backup = await backUp(cluster, 'n1');
    await expect(cluster.run(restore(cluster, 'n1', 'g', backup))).rejects.toThrow('E_GROUP_EXISTS');
    await expect(cluster.run(restore(cluster, 'n4', 'h', backup, { placement }))).rejects.toThrow('Restore at one of n1, n2, n3');
    await expect(cluster.run(restore(cluster, 'n1', 'h', backup, { placement: { survive: 'region' } }))).rejects.toThrow(
      'E_PLACEMENT',
    );

    function* unreadable(): Generator<Uint8Array> {
      yield Uint8Array.of(1);
      throw new Error('EIO');
    }
    await expect(cluster.run(restore(cluster, 'n4', 'h', { ...backup, state: unreadable() }))).rejects.toThrow('E_BACKUP_FILE');
    await cluster.until(() => groupCount(cluster, 'n1') === 1 && stored(cluster, 'n4').length === 0);

    const race = await cluster.run(Promise.allSettled(['n1', 'n4'].map((node) => restore(cluster, node, 'h', backup))));
    expect(race.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
    await cluster.until(() => groupCount(cluster, 'n1') === 2);
    expect(await read(cluster, 'n2', 'h')).toBe('a,(restore)');
  });

  it('gives the whole group or none, at whichever step its node crashes', async () => {
    const cluster = await start();
    const backup = await backUp(cluster, 'n1');
    const { directory } = cluster.get('n1').context;
    const only = { placement: { regions: ['us'] } };
    const record = (name: string) => [...directory.groups.values()].find((group) => group.name === name);
    const crashWhen = (isReached: () => boolean): void => {
      cluster.stepUntil(isReached);
      cluster.crash('n4');
    };
    const steps = {
      reserved: async () => crashWhen(() => record('reserved') !== undefined),
      created: () => crashWhileSeeding(cluster, 'n4'),
      activated: async () => crashWhen(() => directory.named('activated') !== undefined),
    };
    for (const [name, crash] of Object.entries(steps)) {
      restore(cluster, 'n4', name, backup, only).catch(() => undefined);
      await crash();
      await cluster.restart('n4');
      if (name === 'activated') expect(await read(cluster, 'n1', name)).toBe('a,(restore)');
      else await cluster.until(() => record(name) === undefined && stored(cluster, 'n4').length === 0);
    }
  });
});
