import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { raft } from '@quorate/raft';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { createAuthority } from '../../../../tests/support/processes/src/authority.ts';
import { openMember, openNode } from '../../src/index.ts';
import type { NodeOptions } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-node-network-'));
afterAll(() => rmSync(folder, { recursive: true }));
const issue = createAuthority(folder, 'peers');
const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply: (state: { total: number }, _text: string) => (state.total += 1),
};
const machines = { counter };
const machine = { machine: 'counter' } as const;
const wait = { timeout: 30_000 };
const call = { timeoutMs: wait.timeout };
const core = () => raft({ electionTimeoutMs: 400, heartbeatMs: 40 });

const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);

/** Opens a node that is closed after the test. `events` has its log lines, and the type of each other event of a group. */
async function open(options: Omit<NodeOptions<typeof machines, unknown>, 'machines'>) {
  const events: string[] = [];
  const node = await openNode({
    machines,
    core: core(),
    machine: options.name,
    directory: mkdtempSync(join(folder, 'data-')),
    onEvent: (event) =>
      void events.push(event.type === 'log' ? event.text : `${event.type} of ${event.group ?? 'the directory'}`),
    ...options,
  });
  onTestFinished(() => node.close());
  const logs = (text: string) => vi.waitFor(() => expect(events.join('\n')).toContain(text), wait);
  return { node, events, logs };
}

test('groups run over TLS, a node with the wrong certificate gets no frame, and new nodes join', async () => {
  const [n1 = '', n2 = '', n3 = '', n4 = '', n5 = ''] = await freeUrls(5);
  const members = { n1, n2, n3 };
  const [ofFirst, ofThird] = [issue('n1'), issue('n3')];
  const third = { name: 'n3', members, directory: join(folder, 'n3') };
  const one = await open({ name: 'n1', members, peerTls: ofFirst, allowJoin: true });
  await open({ name: 'n2', members, peerTls: issue('n2') });
  const before = await open({ ...third, peerTls: ofThird });
  const group = await one.node.createGroup('g', machine);
  expect(await group.execute('x'.repeat(1_000_000), call)).toBe(1);
  const totalAt = ({ node }: typeof one) =>
    node.group('g', machine).read(({ total }) => total, { consistency: 'local', timeoutMs: 1000 });
  await vi.waitFor(async () => expect(await totalAt(before)).toBe(1), wait);
  await before.node.close();

  const impostor = await open({ ...third, peerTls: ofFirst });
  await one.logs('E_TLS_IDENTITY: n3 presented the certificate or key "n1"');
  expect(await group.execute('', call)).toBe(2);
  // Its replica has started and tried to find a leader.
  await impostor.logs('role of g');
  expect(impostor.events.filter((event) => event.startsWith('link of'))).toEqual([]);
  await impostor.node.close();

  const after = await open({ ...third, peerTls: ofThird });
  await vi.waitFor(async () => expect(await totalAt(after)).toBe(2), wait);
  const joined = await open({ name: 'n4', members: { n4 }, join: n1, peerTls: issue('n4') });
  expect(await joined.node.group('g', machine).execute('', call)).toBe(3);
  await one.node.addNode({ name: 'n5', peerUrls: [n5] });
  const added = await open({ name: 'n5', members: { ...members, n5 }, existing: true, peerTls: issue('n5') });
  expect(await added.node.group('g', machine).execute('', call)).toBe(4);
});

test('a command of the largest size crosses TCP, and is recovered from the journal', async () => {
  const [n1 = '', n2 = ''] = await freeUrls(2);
  const common = { members: { n1, n2 }, core: raft() };
  const holder = { ...common, name: 'n1', region: 'eu', directory: join(folder, 'large') };
  const before = await open(holder);
  const { node } = await open({ ...common, core: raft(), name: 'n2', limits: { commandBytes: 2 ** 24 } });
  const group = await node.createGroup('g', { ...machine, placement: { regions: ['eu'] }, ...call });
  expect(await group.execute('x'.repeat(2 ** 24 - 2), call)).toBe(1);
  await before.node.close();
  const after = await open({ ...holder, core: raft() });
  expect(await after.node.group('g', machine).execute('', call)).toBe(2);
});

test('a plain member and a node refuse each other, and say why', async () => {
  const [n1 = '', n2 = ''] = await freeUrls(2);
  const members = { n1, n2 };
  const node = await open({ name: 'n1', members });
  const lines: string[] = [];
  const member = await openMember({
    name: 'n2',
    members,
    core: core(),
    state: counter,
    directory: join(folder, 'plain'),
    onEvent: (event) => void lines.push(event.type === 'log' ? event.text : `${event.type} event`),
  });
  onTestFinished(() => member.close());
  const refusal = /E_SERVICE: .*quorate-directory/u;
  await vi.waitFor(
    () =>
      expect([lines.join('\n'), node.events.join('\n')]).toEqual([
        expect.stringMatching(refusal),
        expect.stringMatching(refusal),
      ]),
    wait,
  );
  expect(lines).not.toContain('link event');
});
