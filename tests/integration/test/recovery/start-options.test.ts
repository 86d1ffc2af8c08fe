import { expect, test } from 'vitest';
import { protocols, withMembers } from '../fixtures/virtual-members.ts';

const [[, raft], [, other]] = protocols as [(typeof protocols)[number], (typeof protocols)[number]];

test('a forced new cluster says what may be lost, in the terms of options', () =>
  withMembers(raft, async (cluster) => {
    await cluster.found();
    for (const name of ['n1', 'n2', 'n3']) await cluster.at(name).close();
    await cluster.openFounder('n1', { forceNewCluster: true });
    expect(cluster.log).toContainEqual(expect.stringMatching(/^n1: forcing a new cluster .* are lost.*forceNewCluster/u));
  }));

test('a protocol that is listed twice is refused', () =>
  withMembers(raft, async (cluster) => {
    await expect(cluster.open('n1', { protocols: [other(), other()] })).rejects.toThrow(/"protocols" has \S+ twice/u);
  }));
