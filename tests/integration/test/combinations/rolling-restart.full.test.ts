import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { openMember } from '@quorate/server';
import { describe, test } from 'vitest';
import { counter, protocols } from '../fixtures/virtual-members.ts';

const names = ['n1', 'n2', 'n3'];
const combinations = protocols.flatMap(([protocol, core]) =>
  (['memory', 'tcp', 'zeromq'] as const).flatMap((transport) =>
    (['memory', 'file'] as const).map((storage) => ({ protocol, core, transport, storage })),
  ),
);

// The clusters share only the event loop.
describe.concurrent('a rolling restart keeps every write', { timeout: 120_000 }, () => {
  test.for(combinations)('$protocol over $transport with $storage storage', async (parts, { expect, onTestFinished }) => {
    const { core, transport, storage } = parts;
    const ports = await freePorts(3);
    const members = Object.fromEntries(names.map((name, i) => [name, `tcp://127.0.0.1:${ports[i]}`]));
    const root = mkdtempSync(join(tmpdir(), 'quorate-rolling-'));
    const open = (name: string) =>
      openMember({
        name,
        members,
        state: counter,
        core: core({ electionTimeoutMs: 1000, heartbeatMs: 100 }),
        transport,
        storage,
        ...(storage === 'file' && { directory: join(root, name) }),
        onEvent: () => undefined,
      });
    const running = await Promise.all(names.map(open));
    onTestFinished(async () => {
      await Promise.all(running.map((member) => member.close()));
      rmSync(root, { recursive: true });
    });
    await Promise.all(running.map((member) => member.execute(1, { timeoutMs: 30_000 })));
    for (const [i, name] of names.entries()) {
      await running[i]?.close();
      const member = (running[i] = await open(name));
      await member.ready();
      await member.execute(1, { timeoutMs: 30_000 });
    }
    expect(await Promise.all(running.map((member) => member.read(({ total }) => total)))).toEqual([6, 6, 6]);
  });
});
