import { once } from 'node:events';
import { chmodSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { at, crc32, decodeText, encodeText } from '@quorate/interface';
import { tcpTransport } from '@quorate/transport-tcp';
import { describe, expect, onTestFinished, test } from 'vitest';
import { nodeHost } from '../../src/index.ts';
import { ask, flagsFor, freePorts, memberSlots, until } from '../fixtures/member.ts';
import type { MemberSlot } from '../fixtures/member.ts';
import { runningMembers } from '../fixtures/running-members.ts';

const { start, freshDirectory, oneSlot } = runningMembers();

function nativeClient(cluster: readonly MemberSlot[]): Client {
  return createClient({
    endpoints: cluster.map(({ native }) => `tcp://127.0.0.1:${native}`),
    transport: tcpTransport({ listen: [] }),
    codec: runtimeCodec,
    host: nodeHost(),
  });
}

async function leaderOf(cluster: readonly MemberSlot[]): Promise<number> {
  return until(async () => {
    const answers = await Promise.allSettled(cluster.map(({ client }) => ask(client, 'status')));
    const found = answers.findIndex((answer) => answer.status === 'fulfilled' && /"ready":true/u.test(answer.value));
    return found < 0 ? undefined : found;
  });
}

const put = async (client: Client, text: string): Promise<void> =>
  void (await client.execute(encodeText(text), { timeoutMs: 10_000 }));

describe('three processes', () => {
  test('on the memory storage keep their state while each is killed and started in turn', { timeout: 120_000 }, async () => {
    const cluster = await memberSlots(freshDirectory(), 3);
    const startAt = (slot: MemberSlot) => start([...flagsFor(slot, cluster), '--storage=memory']);
    const members = cluster.map(startAt);
    await Promise.all(members.map((member) => member.ready()));
    await ask(at(cluster, await leaderOf(cluster)).client, 'put first');
    for (const [i, slot] of cluster.entries()) {
      at(members, i).kill('SIGKILL');
      await at(members, i).exited;
      await startAt(slot).ready();
      expect(await until(async () => /^\[.*/u.exec(await ask(slot.client, 'get'))?.[0])).toBe('["first"]');
    }
  });

  test(
    'nothing acknowledged is lost when the leader is killed, the next one is stopped, and both come back',
    { timeout: 60_000 },
    async () => {
      const cluster = await memberSlots(freshDirectory(), 3);
      const members = cluster.map((slot) => start(flagsFor(slot, cluster)));
      expect(await members[0]?.ready()).toMatch(/^quorate-register n1 is ready: raft, clients http:.*data in /u);
      const client = nativeClient(cluster);
      const written: string[] = [];
      const writeSome = async (): Promise<void> => {
        const texts = Array.from({ length: 40 }, (_, slot) => `v${written.length + slot}`);
        await Promise.all(texts.map((text) => put(client, text)));
        written.push(...texts);
      };
      await writeSome();

      const first = await leaderOf(cluster);
      const duringKill = writeSome();
      members[first]?.kill('SIGKILL');
      expect(await members[first]?.exited).toBe('SIGKILL');
      await duringKill;
      await writeSome();

      members[first] = start(flagsFor(at(cluster, first), cluster));
      await members[first]?.ready();
      const second = await leaderOf(cluster);
      const duringStop = writeSome();
      members[second]?.kill('SIGTERM');
      expect(await members[second]?.exited, members[second]?.stderr).toBe(0);
      await duringStop;
      members[second] = start(flagsFor(at(cluster, second), cluster));
      await members[second]?.ready();
      await writeSome();

      const read = JSON.parse(decodeText(await client.read(new Uint8Array(0))) ?? '') as string[];
      expect(read.toSorted()).toEqual(written.toSorted());
      const everywhere = await Promise.all(cluster.map(({ client: port }) => until(() => ask(port, 'get'))));
      expect(new Set(everywhere).size).toBe(1);
      await client.close();
      for (const member of members) member.kill('SIGTERM');
      expect(await Promise.all(members.map(({ exited }) => exited))).toEqual([0, 0, 0]);
    },
  );

  test('a member whose disk was wiped is kept out, and the others go on', { timeout: 30_000 }, async () => {
    const cluster = await memberSlots(freshDirectory(), 3);
    const members = cluster.map((slot) => start(flagsFor(slot, cluster)));
    const client = nativeClient(cluster);
    await put(client, 'a');
    // By then each of the others has met the third member.
    await until(async () => ((await ask(at(cluster, 2).client, 'get')).startsWith('[') ? true : undefined));
    members[2]?.kill('SIGKILL');
    await members[2]?.exited;
    rmSync(at(cluster, 2).dataDir, { recursive: true });
    const wiped = start(flagsFor(at(cluster, 2), cluster));
    // The refusals may come before the member listens for clients.
    await wiped.ready();
    await wiped.logged('error E_MEMBER_WIPED: this is not the data directory that the other members know');
    await wiped.logged('error E_MEMBER_WIPED: n3 has a different data directory than at first contact');
    expect(wiped.stderr).toMatch(/ \(refused by the other end\) \S+ member=n[12]$/mu);
    expect(JSON.parse(await ask(at(cluster, 2).client, 'health'))).toMatchObject({
      healthy: false,
      reason: expect.stringMatching(/^RAFT NO LEADER: its data directory was replaced, refused by n[12]/u) as string,
    });
    await put(client, 'b');
    expect(decodeText(await client.read(new Uint8Array(0)))).toBe('["a","b"]');
    await client.close();
  });
});

test('one member without flags that keeps its data in memory forgets it', { timeout: 30_000 }, async () => {
  const { slot, flags } = await oneSlot();
  for (let round = 0; round < 2; round++) {
    const member = start([...flags, '--storage=memory']);
    expect(await member.ready()).toContain('data in memory');
    expect(await ask(slot.client, 'put a')).toBe('1');
    member.kill('SIGTERM');
    expect(await member.exited, member.stderr).toBe(0);
    expect(member.stderr).toContain('--storage memory loses all data');
  }
});

test("metrics and health reflect the member's state", { timeout: 30_000 }, async () => {
  const { slot, flags } = await oneSlot();
  const member = start([...flags, '--log-format=json']);
  await until(async () => (member.stdout.includes('"ready":true') ? true : undefined));
  expect(JSON.parse(member.stdout)).toMatchObject({ ready: true, service: 'quorate-register', name: 'n1', protocol: 'raft' });
  await ask(slot.client, 'put a');
  expect(JSON.parse(await ask(slot.client, 'health'))).toEqual({ healthy: true, reason: '' });
  const text = JSON.parse(await ask(slot.client, 'metrics')) as string;
  expect(text).toMatch(/^process_resident_memory_bytes \d+$/mu);
  expect(text).toMatch(/^quorate_is_leader 1$/mu);
  expect(text).toMatch(/^quorate_member_bytes_out_total 0$/mu);
  // A single member suspects, elects and readies itself between its start and now.
  const stages = [...text.matchAll(/^quorate_leadership_timestamp_seconds\{stage="(\w+)"\} ([\d.]+)$/gmu)];
  expect(stages.map(([, stage]) => stage)).toEqual(['suspected', 'elected', 'ready']);
  for (const [, , seconds] of stages) expect(Math.abs(Date.now() / 1000 - Number(seconds))).toBeLessThan(30);
  expect(text).toMatch(/^quorate_journal_sync_mode\{value="(inline|pool)"\} 1$/mu);
  for (const line of member.stderr.trimEnd().split('\n')) expect(JSON.parse(line)).toHaveProperty('level');
});

describe('bad data directories and addresses', () => {
  async function stopped(flags: readonly string[]): Promise<void> {
    const member = start(flags);
    await member.ready();
    member.kill('SIGTERM');
    expect(await member.exited, member.stderr).toBe(0);
  }

  async function refusal(flags: readonly string[]): Promise<string> {
    const member = start(flags);
    const code = await member.exited;
    const line = member.stderr.split('\n').find((text) => text.startsWith('E_')) ?? member.stderr;
    expect(member.stdout).toBe('');
    return `${code} ${line}`;
  }

  test('in use by a running process', async () => {
    const { flags } = await oneSlot();
    const member = start(flags);
    await member.ready();
    expect(await refusal(flags)).toMatch(/^7[48] E_DATA_LOCKED: /u);
  });

  test('a start logs the program, its data directory, and the indexes of log and state', async () => {
    const { flags, slot } = await oneSlot();
    const member = start(flags);
    await member.ready();
    expect(await ask(slot.client, 'put a')).toBe('1');
    member.kill('SIGKILL');
    await member.exited;
    const again = start(flags);
    await again.ready();
    const program = `service=quorate-register version=1.2.3 node=${process.versions.node} pid=${again.pid} data=${slot.dataDir} `;
    expect(again.stderr).toContain(`info  started ${program}`);
    expect(again.stderr).toMatch(/ applied=\d snapshot=0 first=1 last=\d\n/u);
  });

  test('in use by a process that died: taken over', async () => {
    const { flags, slot } = await oneSlot();
    const member = start(flags);
    await member.ready();
    expect(await ask(slot.client, 'put a')).toBe('1');
    member.kill('SIGKILL');
    await member.exited;
    const again = start(flags);
    await again.ready();
    expect(await ask(slot.client, 'put b')).toBe('2');
  });

  test('a file', async () => {
    const { flags, slot } = await oneSlot();
    writeFileSync(slot.dataDir, 'x');
    expect(await refusal(flags)).toMatch(/^7[48] E_D[A-Z_]+: .*n1/u);
    expect(readFileSync(slot.dataDir, 'utf8')).toBe('x');
  });

  test.skipIf(process.getuid?.() === 0 /* nothing is unreadable to root */)('unreadable', async () => {
    const { flags, slot } = await oneSlot();
    mkdirSync(slot.dataDir, { mode: 0o000 });
    const text = await refusal(flags);
    chmodSync(slot.dataDir, 0o700);
    expect(text).toMatch(/^74 E_D[A-Z_]+: /u);
  });

  test('that does not record its members, under other flags', async () => {
    const cluster = await memberSlots(freshDirectory(), 3);
    const flags = flagsFor(at(cluster, 0), cluster);
    await stopped(flags);
    rmSync(join(at(cluster, 0).dataDir, 'genesis.json'));
    const other = [...flags, '--initial-cluster-token=other'];
    expect(await refusal(other)).toMatch(/E_CLUSTER_ID: .* Start the member once with .* of its first start/u);
    await stopped(flags);
    await stopped(other);
  });

  test('made by a start that could not listen: takes another address', async () => {
    const { flags, slot } = await oneSlot();
    const occupant = createServer().listen(slot.peer, '127.0.0.1');
    await once(occupant, 'listening');
    onTestFinished(() => void occupant.close());
    expect(await refusal(flags)).toMatch(/E_ADDRESS_IN_USE: .*choose another address/u);
    const moved = { ...slot, peer: at(await freePorts(1), 0) };
    await stopped(flagsFor(moved, [moved]));
  });

  test('of another member', async () => {
    const cluster = await memberSlots(freshDirectory(), 3);
    await stopped(flagsFor(at(cluster, 0), cluster));
    const other = { ...at(cluster, 1), dataDir: at(cluster, 0).dataDir };
    expect(await refusal(flagsFor(other, cluster))).toMatch(/^78 E_MEMBER_ID: /u);
    await stopped(flagsFor(at(cluster, 0), cluster));
  });

  /** Rewrites the identity file as another program would have written it, with a fitting checksum. */
  function rewrite(slot: MemberSlot, change: (fields: Record<string, unknown>) => void, checksum = true): void {
    const path = join(slot.dataDir, 'identity');
    const [line = '', sum = ''] = readFileSync(path, 'utf8').split('\n');
    const fields = JSON.parse(line) as Record<string, unknown>;
    change(fields);
    const text = JSON.stringify(fields);
    const fitting = crc32(encodeText(text), 0).toString(16).padStart(8, '0');
    writeFileSync(path, `${text}\n${checksum ? fitting : sum}\n`);
  }

  test('of another protocol', async () => {
    const { flags, slot } = await oneSlot();
    await stopped(flags);
    rewrite(slot, (fields) => (fields['protocol'] = 'zab'));
    expect(await refusal(flags)).toMatch(/^78 E_PROTOCOL: /u);
  });

  test('of a newer format', async () => {
    const { flags, slot } = await oneSlot();
    await stopped(flags);
    rewrite(slot, (fields) => (fields['format'] = 9));
    expect(await refusal(flags)).toMatch(/^78 E_VERSION: /u);
  });

  test('with a damaged identity', async () => {
    const { flags, slot } = await oneSlot();
    await stopped(flags);
    rewrite(slot, (fields) => (fields['name'] = 'n7'), false);
    expect(await refusal(flags)).toMatch(/^65 E_IDENTITY_DAMAGED: /u);
  });

  test('missing where an existing one was asked for', async () => {
    const { flags } = await oneSlot();
    expect(await refusal([...flags, '--initial-cluster-state=existing'])).toMatch(/^78 E_CLUSTER_STATE: .*has no member data/u);
    await stopped([...flags, '--initial-cluster-state=new']);
  });

  test.each(['client', 'peer', 'native'] as const)('a %s port in use', async (listener) => {
    const { flags, slot } = await oneSlot();
    const member = start(flags);
    await member.ready();
    const { slot: other } = await oneSlot();
    const moved = { ...other, [listener]: slot[listener] };
    expect(await refusal(flagsFor(moved, [moved]))).toMatch(
      /^78 E_ADDRESS_IN_USE: [^E].*nother process listens there.* choose another address/u,
    );
    const advised = listener === 'peer' ? { ...other, dataDir: `${other.dataDir}.new` } : other;
    await stopped(flagsFor(advised, [advised]));
  });

  test('ports that nobody else uses are found', async () => {
    expect(new Set(await freePorts(5)).size).toBe(5);
  });
});
