import { mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, encodeText } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { afterAll, expect, test, vi } from 'vitest';
import { nodeHost, openMember } from '../../src/index.ts';
import type { Member, MemberOptions } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';
import { register } from '../fixtures/register-service.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-embedded-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

async function membersAt(count: number): Promise<Record<string, string>> {
  const ports = await freePorts(count);
  return Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `tcp://127.0.0.1:${port}`]));
}

test('three members in one program replicate a state machine and shut down gracefully', async () => {
  const members = await membersAt(3);
  const open = (name: string): Promise<Member> =>
    openMember({
      name,
      members,
      core: raft({ electionTimeoutMs: 300, heartbeatMs: 50 }),
      directory: join(directory, name),
      stateMachine: register(),
    });
  const cluster = await Promise.all(Object.keys(members).map(open));
  await Promise.all(cluster.map((member, i) => member.execute(encodeText(`v${i}`), { timeoutMs: 10_000 })));
  const states = await Promise.all(cluster.map((member) => member.read(new Uint8Array(0))));
  expect(new Set(states.map(decodeText)).size).toBe(1);
  expect((JSON.parse(decodeText(states[0] ?? new Uint8Array(0)) ?? '') as string[]).toSorted()).toEqual(['v0', 'v1', 'v2']);
  await Promise.all(cluster.map((member) => member.close()));
  await expect(cluster[0]?.execute(encodeText('late'))).rejects.toMatchObject({ code: 'E_STOPPED', outcome: 'not-applied' });
});

test('commands may be as large as the limits say, and links carry them', { tags: 'large' }, async () => {
  const members = await membersAt(3);
  const limits = { commandBytes: 12 * 1_048_576 };
  const open = (name: string): Promise<Member> =>
    openMember({
      name,
      members,
      core: raft({ electionTimeoutMs: 500, heartbeatMs: 50 }),
      directory: join(directory, `large-${name}`),
      stateMachine: register(),
      limits,
      snapshotCount: 1000,
    });
  const cluster = await Promise.all(Object.keys(members).map(open));
  const large = encodeText('x'.repeat(limits.commandBytes));
  // One of the members leads, and the others forward to it.
  for (const member of cluster) await member.execute(large, { timeoutMs: 10_000 });
  expect(cluster.map((member) => member.status().state)).toEqual(['running', 'running', 'running']);
  await Promise.all(cluster.map((member) => member.close()));
});

test('a large reply is streamed if the caller accepts that', async () => {
  const reader = { bytes: 1, next: () => undefined, close: () => undefined };
  const member = await openMember({
    name: 'n1',
    members: await membersAt(1),
    directory: join(directory, 'streamed'),
    stateMachine: Object.assign(register(), { read: () => reader }),
  });
  const bytes = await new Promise((resolve, reject) => {
    const whole = (error: Error | undefined): void => reject(error ?? new Error('the answer came whole'));
    const { monotonicMs } = nodeHost();
    member.query(new Uint8Array(0), 'linearizable', monotonicMs() + 10_000, whole, (answer) => {
      resolve(answer.bytes);
      // A graceful shutdown would wait for an open stream.
      answer.close();
    });
  });
  expect(bytes).toBe(1);
  await member.close();
});

test('a member restarts with its state', async () => {
  const options = { name: 'n1', members: await membersAt(1), directory: join(directory, 'alone') };
  const first = await openMember({ ...options, stateMachine: register() });
  const events: string[] = [];
  first.subscribe(() => void events.push('event'));
  await first.execute(encodeText('kept'));
  expect(first.status()).toMatchObject({ state: 'running', ready: true });
  await Promise.all([first.close(), first.close()]);
  const second = await openMember({ ...options, stateMachine: register() });
  expect(decodeText(await second.read(new Uint8Array(0)))).toBe('["kept"]');
  await expect(openMember({ ...options, stateMachine: register() })).rejects.toMatchObject({ code: 'E_DATA_LOCKED' });
  await second.close();
});

test('a truncated snapshot is reported as damaged, and an unreferenced one is ignored', async () => {
  const options = { name: 'n1', members: await membersAt(1), directory: join(directory, 'cut'), snapshotCount: 5 };
  const first = await openMember({ ...options, stateMachine: register() });
  for (let i = 0; i < 20; i++) await first.execute(encodeText(`v${i}`));
  await vi.waitFor(() => expect(first.status().snapshot.index).toBeGreaterThan(0));
  await first.close();
  const files = join(options.directory, 'snapshots');
  const name = readdirSync(files).find((file) => file.endsWith('.snapshot')) ?? '';
  const bytes = readFileSync(join(files, name));
  writeFileSync(join(files, 'stray.snapshot'), bytes.subarray(0, 100));
  writeFileSync(join(files, 'stray.partial'), 'half');
  const second = await openMember({ ...options, stateMachine: register() });
  expect(JSON.parse(decodeText(await second.read(new Uint8Array(0))) ?? '')).toHaveLength(20);
  await second.close();
  for (const file of readdirSync(files)) truncateSync(join(files, file), 50);
  await expect(openMember({ ...options, stateMachine: register() })).rejects.toMatchObject({ code: 'E_SNAP_DAMAGED' });
});

test('a directory of another state machine is refused, and stays as it was', async () => {
  const options = { name: 'n1', members: await membersAt(1), directory: join(directory, 'taken') };
  const first = await openMember({ ...options, stateMachine: register() });
  await first.execute(encodeText('kept'));
  await first.close();
  const identity = readFileSync(join(options.directory, 'identity'), 'utf8');
  const refused = openMember({ ...options, stateMachine: { ...register(), name: 'other' } });
  await expect(refused).rejects.toMatchObject({
    code: 'E_SERVICE',
    message: expect.stringContaining(
      'data of the state machine register, but this program runs the state machine other',
    ) as unknown,
  });
  await expect(refused).rejects.toThrow(/Give this program its own "directory", or start the other program on this one/u);
  const apart = await openMember({
    ...options,
    directory: join(directory, 'apart'),
    stateMachine: { ...register(), name: 'other' },
  });
  expect(decodeText(await apart.read(new Uint8Array(0)))).toBe('[]');
  await apart.close();
  expect(readFileSync(join(options.directory, 'identity'), 'utf8')).toBe(identity);
  const again = await openMember({ ...options, stateMachine: register() });
  expect(decodeText(await again.read(new Uint8Array(0)))).toBe('["kept"]');
  await again.close();
});

test.each<[string, Partial<MemberOptions<never>>, RegExp]>([
  ['a member that is not among the members', { name: 'n9' }, /E_USAGE: the option "members" has no member called n9/],
  ['a bad URL', { members: { n1: 'tcp://127.0.0.1:70000' } }, /E_USAGE: the URL of n1.*has the invalid port 70000/],
  ['a scheme that TCP does not know', { members: { n1: 'port://1' } }, /E_USAGE: the URL of n1.*has the unsupported scheme port/],
  ['two members at one URL', { members: { n1: 'tcp://127.0.0.1:1', n2: 'tcp://127.0.0.1:1' } }, /two members have the same URL/],
  ['an option with a wrong name', { dir: './n1' } as never, /E_USAGE: invalid openMember options: unknown option dir /],
  ['a switch that is a text', { insecure: 'false' as never }, /insecure is "false" \(allowed: true, false\)/],
  ['a protocol that was not called', { core: raft as never }, /E_USAGE: the core is a function .* Call it, as in raft\(\)/],
  ['no state machine', { stateMachine: null as never }, /stateMachine is missing \(allowed: an object with the methods apply, /],
  ['a list of members', { members: ['tcp://127.0.0.1:1'] as never }, /members is \["tcp.*\(allowed: an object of names and URLs/],
  [
    'anonymous clients beyond loopback',
    { clientUrl: 'tcp://10.0.0.1:1', clientTls: { certFile: 'a', keyFile: 'b' } },
    /clientTls with trustedCaFile/,
  ],
  [
    'CURVE without a key file, which is all that an address beyond loopback lacks',
    { members: { n1: 'tcp://0.0.0.0:2380' }, peerCurve: { keyFile: 'no.key', trustedKeysFile: 'b' } },
    /no.key cannot be used/,
  ],
  [
    'CURVE beside TLS',
    { peerCurve: { keyFile: 'a', trustedKeysFile: 'b' }, peerTls: { certFile: 'a', keyFile: 'b', trustedCaFile: 'c' } },
    /"peerCurve" selects the ZeroMQ transport/,
  ],
  [
    'an address beyond loopback',
    { members: { n1: 'tcp://10.0.0.1:1' } },
    /not a loopback address and has no TLS: pass \{ insecure: true \}/,
  ],
])('%s is refused', async (_what, change, text) => {
  const options = {
    name: 'n1',
    members: { n1: 'tcp://127.0.0.1:1' },
    directory: join(directory, 'never'),
    stateMachine: register(),
  };
  await expect(openMember({ ...options, ...change })).rejects.toThrow(text);
});
