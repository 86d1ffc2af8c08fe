import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zeromqTransport } from '@quorate/transport-zeromq';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { createAuthority } from '../../../../tests/support/processes/src/authority.ts';
import { openMember } from '../../src/index.ts';
import type { StateMemberOptions, WithParts } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-named-parts-'));
afterAll(() => rmSync(folder, { recursive: true }));
const issue = createAuthority(folder, 'peers');

const state = { name: 'log', initial: { bytes: 0 }, apply: (now: { bytes: number }, text: string) => (now.bytes += text.length) };
type Options = Omit<WithParts<StateMemberOptions<{ bytes: number }, string, number>>, 'state'>;
const call = { timeoutMs: 30_000 };
const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);

async function open(options: Options) {
  const member = await openMember({ state, storage: 'memory', onEvent: () => undefined, ...options });
  onTestFinished(() => member.close());
  return member;
}

test.each<[string, (name: string) => Partial<Options>]>([
  ['ZeroMQ', () => ({ transport: 'zeromq' })],
  ['TCP with TLS', (name) => ({ transport: 'tcp', peerTls: issue(name) })],
])('a member joins over %s, whose frames follow the limits', async (_, partsOf) => {
  const [n1 = '', n2 = ''] = await freeUrls(2);
  const limits = { commandBytes: 6_000_000 };
  await open({ name: 'n1', members: { n1 }, allowJoin: true, limits, ...partsOf('n1') });
  const joined = await open({ name: 'n2', members: { n2 }, join: n1, joinAsLearner: true, limits, ...partsOf('n2') });
  expect(await joined.execute('x'.repeat(5_000_000), call)).toBe(5_000_000);
});

test('without self-repair, a voter with the storage memory is refused after a restart, because it has lost its votes', async () => {
  const [n1 = '', n2 = '', n3 = ''] = await freeUrls(3);
  const members = { n1, n2, n3 };
  const all = await Promise.all(Object.keys(members).map((name) => open({ name, members })));
  for (const member of all) await member.execute('x', call);
  await all[2]?.close();
  const lines: string[] = [];
  await open({
    name: 'n3',
    members,
    selfRepair: false,
    onEvent: (event) => void (event.type === 'log' && lines.push(event.text)),
  });
  await vi.waitFor(() => expect(lines.join('\n')).toContain('E_MEMBER_WIPED: this member keeps its data in memory'), 30_000);
  expect(await all[0]?.execute('x', call)).toBe(4);
});

test('a ZeroMQ transport that has been used is refused', async () => {
  const [n1 = ''] = await freeUrls(1);
  const options = { name: 'n1', members: { n1 }, transport: zeromqTransport({ listen: [n1] }) };
  await (await open(options)).close();
  await expect(open(options)).rejects.toThrow(/^E_USAGE: the option "transport": this transport has been used/u);
});
