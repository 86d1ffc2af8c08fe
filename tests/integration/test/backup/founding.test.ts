// @module-tag large
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { nodeHost, openMember, restoreBackup } from '@quorate/server';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';
import { zab } from '@quorate/zab';
import { expect, onTestFinished, test } from 'vitest';

interface Visits {
  total: number;
  isUpgraded?: boolean;
}

const timing = { electionTimeoutMs: 150, heartbeatMs: 15 };
const cores = [raft(timing), multiPaxos(timing), zab(timing)] as unknown as CoreKind<never>[];
const callOptions = { timeoutMs: 20_000 };
const first = {
  name: 'visits',
  initial: { total: 0 } as Visits,
  apply: (now: Visits, _command: string) => ({ total: (now.total += 1), isUpgraded: now.isUpgraded === true }),
};
const second = { ...first, version: 2, upgrade: (now: Visits) => void (now.isUpgraded = true) };

test.each(cores)('$protocol: two of three members restored from an older backup start at their own version', async (core) => {
  const host = nodeHost();
  const network = memoryNetwork({ host });
  const folder = mkdtempSync(join(tmpdir(), 'quorate-founding-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'backup');
  const partsOf = (name: string) => ({
    name,
    core,
    transport: network.transport(`memory://${name}`),
    storage: memoryStorage({ host }),
  });

  const old = await openMember({ ...partsOf('old'), members: { old: 'memory://old' }, state: first });
  await old.execute('visit', callOptions);
  await old.backup(file);
  await old.close();

  const members = { a: 'memory://a', b: 'memory://b', c: 'memory://c' };
  const running = await Promise.all(
    ['a', 'b'].map(async (name) => {
      const options = { ...partsOf(name), members, state: second };
      await restoreBackup(file, options);
      return openMember(options);
    }),
  );
  onTestFinished(async () => void (await Promise.all(running.map((member) => member.close()))));
  const replies = await Promise.all(running.map((member) => member.execute('visit', callOptions)));
  expect(replies.toSorted((a, b) => a.total - b.total)).toEqual([2, 3].map((total) => ({ total, isUpgraded: true })));
});
