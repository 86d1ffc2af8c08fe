import { statSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, freePorts } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { commandOf, membersOf, scratchFolder, startMember } from './fixtures/runtimes.ts';

describe.for(['bun', 'deno'] as const)('@quorate/server on %s', (runtime) => {
  test('serves a client, writes a backup and locks its directory against Node', async () => {
    const command = await commandOf(runtime);
    const folder = scratchFolder();
    const [port] = await freePorts(1);
    const clientUrl = `tcp://127.0.0.1:${port}`;
    const settings = { name: 'n1', members: await membersOf(1), directory: join(folder, 'n1'), clientUrl };
    const member = startMember(command, 'server.mjs', settings);
    expect(await member.ask('connect', { url: clientUrl })).toBe(1);
    await member.ask('backup', { file: join(folder, 'backup') });
    expect(statSync(join(folder, 'backup')).size).toBeGreaterThan(0);
    await expect(startMember([process.execPath], 'server.mjs', settings).ask('total')).rejects.toThrow('E_DATA_LOCKED');
    expect(await member.close()).toBe(0);

    expect(await startMember([process.execPath], 'server.mjs', settings).ask('total')).toBe(1);
    await expect(startMember(command, 'server.mjs', settings).ask('total')).rejects.toThrow('E_DATA_LOCKED');
  });
});

test('members on Node, Bun and Deno authenticate each other with TLS', async () => {
  const commands = { n1: [process.execPath], n2: await commandOf('bun'), n3: await commandOf('deno') };
  const folder = scratchFolder();
  const issue = createAuthority(folder, 'ca');
  const members = await membersOf(3);
  const running = Object.entries(commands).map(([name, command]) =>
    startMember(command, 'server.mjs', { name, members, directory: join(folder, name), peerTls: issue(name) }),
  );
  await Promise.all(running.map((member) => member.ask('add', { count: 1 })));
  for (const member of running) {
    expect(await member.ask('total')).toBe(3);
    await expect.poll(async () => (await member.ask<{ links: unknown[] }>('status')).links, { timeout: 30_000 }).toHaveLength(2);
  }
});
