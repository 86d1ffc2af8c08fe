import { expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { DirectedCluster } from '../fixtures/repair/directed-cluster.ts';

test.each(['members', 'nodes'])(
  '%s finish a repair after a power failure before any change of the disk',
  async (kind) => {
    for (let changes = 0, hasCrashed = true; hasCrashed; changes++) {
      const protocol = protocolNamed(protocolNames[changes % 3] ?? '') ?? expect.unreachable();
      const cluster = await DirectedCluster.started({ onNodes: kind === 'nodes', protocol, seed: changes });
      const victim = cluster.at(2);
      const { ownId } = victim;
      cluster.damage(victim, 'lives');
      victim.changesLeft = changes;
      cluster.start(victim);
      const { boot } = victim;
      await cluster.until(() => victim.program !== undefined, 10);
      hasCrashed = victim.boot !== boot;
      victim.changesLeft = Infinity;
      await cluster.verify();
      expect(victim.ownId, `after ${changes} changes`).not.toBe(ownId);
    }
  },
  600_000,
);
