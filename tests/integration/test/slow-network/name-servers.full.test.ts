import dns from 'node:dns';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createAuthority, freePorts } from '@quorate/processes';
import { connect, openMember } from '@quorate/server';
import { afterAll, test, vi } from 'vitest';
import { counter } from '../fixtures/virtual-members.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-names-'));
const issue = createAuthority(folder, 'peers');
const patiently = { timeoutMs: 40_000 };
const dead = new Set<string>();

// A lookup takes longer than a handshake may.
const real = dns.lookup as (host: string, ...rest: unknown[]) => void;
const lookup = vi.spyOn(dns, 'lookup').mockImplementation((host: string, ...rest: unknown[]): void => {
  if (!host.endsWith('.test')) real(host, ...rest);
  else if (!dead.has(host)) setTimeout(() => real('127.0.0.1', ...rest), 6500);
});
afterAll(() => {
  lookup.mockRestore();
  rmSync(folder, { recursive: true });
});

test.concurrent.for([
  ['tcp', 'existing'],
  ['tls', 'join'],
  ['zeromq', 'join'],
] as const)(
  '%s: a member enters by "%s" with slow name servers, and returns with dead ones',
  { timeout: 90_000 },
  async ([kind, how], { expect }) => {
    const host = `${kind}.test`;
    const ports = await freePorts(2);
    const [n1 = '', n2 = ''] = ports.map((port) => `tcp://${host}:${port}`);
    const optionsOf = (number: number) => ({
      name: `n${number}`,
      state: counter,
      directory: join(folder, `${kind}-${number}`),
      listenUrl: `tcp://127.0.0.1:${ports[number - 1]}`,
      onEvent: () => undefined,
      ...(kind === 'tls' ? { peerTls: issue(`n${number}`, `DNS:${host}`) } : { transport: kind, insecure: true }),
    });
    await using first = await openMember({ ...optionsOf(1), members: { n1 }, allowJoin: true });
    if (how === 'existing') await first.addMember({ name: 'n2', peerUrls: [n2] }, patiently);
    const options = {
      ...optionsOf(2),
      ...(how === 'join' ? { members: { n2 }, join: n1 } : { members: { n1, n2 }, existing: true }),
    };
    await using second = await openMember(options);
    expect(await second.execute(1, patiently)).toBe(1);
    dead.add(host);
    await second.close();
    await using returned = await openMember(options);
    expect(await returned.execute(1, patiently)).toBe(2);
  },
);

test.concurrent('a client names a slow lookup, and connects once it has ended', { timeout: 90_000 }, async ({ expect }) => {
  const [n1 = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  await using member = await openMember({
    name: 'n1',
    members: { n1 },
    state: counter,
    clientUrl,
    directory: join(folder, 'served'),
  });
  await member.execute(0, patiently);
  await using client = connect(clientUrl.replace('127.0.0.1', 'client.test'), { state: counter });
  await expect(client.execute(1, { timeoutMs: 5000 })).rejects.toThrow('the lookup of client.test');
  expect(await client.execute(1, patiently)).toBe(1);
});
