import { encodeText } from '@quorate/interface';
import type { StateMachine, Tenure } from '@quorate/interface';
import { describe, expect, it } from 'vitest';
import type { NodeEvent } from '../../src/index.ts';
import { protocols, TestCluster } from '../support/cluster.ts';
import { grown, notes, read, write } from './notes.ts';

describe.each(protocols)('%s', (_name, core) => {
  it('revives after forceNewCluster, with the commands that the survivor does not know to be committed', async () => {
    const tenures: Tenure[] = [];
    const withTasks = (): StateMachine => ({ ...notes(), duties: (tenure) => void (tenure && tenures.push(tenure)) });
    const cluster = await TestCluster.start({ core, machines: { notes: withTasks } });
    await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes' }));
    await write(cluster, 'n1', 'a');
    const [leader = ''] = cluster.holders('g', 'leader');
    const [survivor = '', third = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader);
    await cluster.advance(300);
    cluster.crash(third);
    const { context } = cluster.get(leader);
    tenures.at(-1)?.propose(encodeText('fenced'));
    let isAcknowledged = false;
    context.router.submit('g', 'notes', encodeText('b'), Infinity, (error) => (isAcknowledged = error === undefined));
    cluster.stepUntil(() => isAcknowledged);
    for (const name of [leader, survivor]) cluster.crash(name);

    await cluster.restart(survivor);
    await expect(cluster.run(cluster.node(survivor).reviveGroup('g', { timeoutMs: 500 }))).rejects.toThrow('forceNewCluster');
    cluster.crash(survivor);
    await cluster.restart(survivor, { forceNewCluster: true });
    expect(await cluster.run(cluster.node(survivor).reviveGroup('g'))).toMatchObject({ from: survivor, unconfirmed: 2 });
    for (const name of [leader, third]) await cluster.join(name);
    await grown(cluster, survivor, 'g', 3);
    expect(await read(cluster, third)).toBe('a,fenced,b,(force)');
  });

  it.each(['leaving', 'joining'])('revives from the %s replica of a move that has lost the other one', async (role) => {
    const cluster = await TestCluster.start({ core, machines: { notes } });
    await cluster.run(cluster.node('n1').createGroup('g', { machine: 'notes', placement: { replicas: 1 } }));
    await write(cluster, 'n1', 'a');
    const [from = ''] = cluster.holders('g');
    const [to = '', third = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== from);
    const [survivor, lost, stage] = role === 'leaving' ? [from, to, 'proposed'] : [to, from, 'committed'];
    cluster.get(third).context.admin.groups.move('g', { from, to }, { deadlineMs: Infinity }, () => undefined);
    const hasTwoVoters = (event: NodeEvent): boolean =>
      event.group === 'g' &&
      event.type === 'config' &&
      event.stage === stage &&
      (event.config.next ?? event.config).voters.length > 1;
    cluster.stepUntil(() => cluster.get(survivor).events.some(hasTwoVoters));
    cluster.crash(lost);
    await cluster.advance(4000);
    expect(await cluster.run(cluster.node(third).reviveGroup('g'))).toMatchObject({ from: survivor });
    expect(await read(cluster, third)).toBe('a,(force)');
  });
});
