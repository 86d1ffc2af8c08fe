import { setImmediate as nextTurn } from 'node:timers/promises';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { expect, onTestFinished, test } from 'vitest';
import { nodeHost, openMember, runService } from '../../src/index.ts';
import type { ServiceDefinition } from '../../src/service/index.ts';
import { freePorts } from '../fixtures/member.ts';
import { register, registerService } from '../fixtures/register-service.ts';

test('a service that removes itself ends only once its listeners have sent their answers', async () => {
  const [n1 = '', n2 = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const founder = await openMember({
    name: 'n1',
    members: { n1 },
    stateMachine: register(),
    storage: memoryStorage({ host: nodeHost() }),
    core: raft({ electionTimeoutMs: 150, heartbeatMs: 20 }),
    onEvent: () => undefined,
  });
  onTestFinished(() => founder.close());
  await founder.addMember({ name: 'n2', peerUrls: [n2] });
  const steps: string[] = [];
  const leaving: ServiceDefinition = {
    ...registerService,
    openDoors: async ({ replica, self }) => {
      await expect.poll(() => replica.status().config.voters).toContain(self.id);
      const answer = new Promise<string>((resolve) =>
        replica.changeMembers({ do: 'remove', id: self.id }, Infinity, (error) => resolve(error?.message ?? 'answered')),
      );
      // The reply is as late as possible: it is sent while the listener closes.
      return [{ close: async () => void steps.push(await nextTurn(await answer)) }];
    },
  };
  const argv = [
    '--name=n2',
    '--storage=memory',
    `--listen-peer-urls=${n2}`,
    `--initial-cluster=n1=${n1},n2=${n2}`,
    '--initial-cluster-state=existing',
  ];
  let log = '';
  const code = await runService(leaving, { argv, env: {}, stdout: () => {}, stderr: (text) => (log += text) });
  expect(log).toMatch(/^E_REMOVED: /mu);
  expect([...steps, code]).toEqual(['answered', 78]);
});
