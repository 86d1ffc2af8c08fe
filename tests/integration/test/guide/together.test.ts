import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Member, openMember } from '@quorate/server';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { fixedLeader, fixedLeaderCodec } from '../../../../apps/examples/fixed-leader/src/fixed-leader.mjs';
import { appendLog } from '../fixtures/append-log.ts';
import { oneFileStorage } from './one-file-storage/one-file-storage.ts';
import { PortHub } from './port-transport/port-hub.ts';
import { portTransport } from './port-transport/port-transport.ts';

const members = { n1: 'port://1', n2: 'port://2', n3: 'port://3' };
const hub = new PortHub();
const open = new Map<string, Member>();
let directory = '';

async function start(name: keyof typeof members): Promise<void> {
  const member = await openMember({
    name,
    members,
    core: fixedLeader(),
    codec: fixedLeaderCodec,
    transport: portTransport({ hub, url: members[name], queueBytes: 1 << 25 }),
    storage: oneFileStorage(join(directory, name)),
    stateMachine: appendLog(),
    snapshotCount: 20,
    limits: { snapshotGrowthBytes: 1 },
  });
  open.set(name, member);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'quorate-guide-'));
});

afterAll(async () => {
  // The primary is closed last, because it would wait for a connected backup to take over, which never happens.
  const [primary, ...backups] = [...open.values()].toSorted((a, b) => Number(b.status().ready) - Number(a.status().ready));
  for (const backup of backups) await backup.close();
  await vi.waitFor(() => {
    if (primary?.status().links.length !== 0) throw new Error('the primary never found out that its backups stopped');
  }, 10_000);
  await primary?.close();
  await rm(directory, { recursive: true, force: true });
});

test('the transport, the storage and the protocol of the guide make a cluster', async () => {
  for (const name of ['n1', 'n2', 'n3'] as const) await start(name);
  const expected: string[] = [];
  const execute = async (member: Member, label: string): Promise<void> => {
    for (let i = 0; i < 30; i++) {
      const text = `${label}-${i}`;
      await member.execute(new TextEncoder().encode(text), { timeoutMs: 20_000 });
      expected.push(text);
    }
  };
  // Every member accepts commands; the primary orders them.
  for (const [name, member] of open) await execute(member, name);
  const primary = [...open].find(([, member]) => member.status().ready);
  if (primary === undefined) throw new Error('nobody is the primary');
  // One backup is away while the log is compacted, so that it needs a snapshot when it returns.
  const away = primary[0] === 'n2' ? 'n3' : 'n2';
  await open.get(away)?.close();
  for (let round = 0; round < 3; round++) await execute(primary[1], `without-${round}`);
  await start(away);
  for (const member of open.values()) {
    const text = new TextDecoder().decode(await member.read(new Uint8Array(0), { timeoutMs: 20_000 }));
    expect(text.split('\n')).toEqual(expected);
  }
});

test('that cluster leaves the protocol of the guide, and changes back to it', async () => {
  const at = (name: string): Member => open.get(name) ?? expect.unreachable();
  for (const protocol of ['multi-paxos', 'fixed-leader']) {
    await at('n2').changeProtocol(protocol);
    await at('n3').execute(new TextEncoder().encode(protocol), { timeoutMs: 20_000 });
    await at('n3').close();
    await start('n3');
    const text = new TextDecoder().decode(await at('n3').read(new Uint8Array(0), { timeoutMs: 20_000 }));
    expect([text.split('\n').at(-1), at('n3').status().protocol]).toEqual([protocol, protocol]);
    await at('n1').ready();
  }
});
