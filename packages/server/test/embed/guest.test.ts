import { AsyncLocalStorage } from 'node:async_hooks';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { webHost } from '@quorate/host';
import { nodeHost } from '@quorate/host/node';
import { raft } from '@quorate/raft';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { connect, openMember, openNode } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const requests = new AsyncLocalStorage<string>();
afterAll(() => requests.disable());

async function setUp() {
  const directory = mkdtempSync(join(tmpdir(), 'guest-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const [n1 = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const seen = new Set<string>();
  const note = (name: string) => (): void => void seen.add(`${name}: ${requests.getStore() ?? 'none'}`);
  const state = { name: 'notes', initial: {}, prepare: (command: number) => (note('prepare')(), command), apply: note('apply') };
  const core = raft({ electionTimeoutMs: 200, heartbeatMs: 40 });
  return { seen, note, state, clientUrl, options: { name: 'n1', members: { n1 }, directory, core, onEvent: note('onEvent') } };
}

const inRequests = (call: () => Promise<unknown>) => Promise.all(['a', 'b'].map((name) => requests.run(name, call)));
const outside = (...names: string[]) => new Set(names.map((name) => `${name}: none`));

describe.each([
  ['nodeHost', nodeHost],
  ['webHost', webHost],
])("with %s, no request's context reaches", (_, createHost) => {
  test('the callbacks of a member and its client', async () => {
    const { seen, note, state, clientUrl, options } = await setUp();
    const member = await requests.run('first', () => openMember({ ...options, state, clientUrl, host: createHost() }));
    const client = requests.run('first', () => connect(clientUrl, { state, host: createHost() }));
    onTestFinished(() => client.close().then(() => member.close()));
    member.subscribe(note('subscribe'));
    await inRequests(() => member.execute(1));
    await inRequests(() => client.read(() => 0, { onServed: note('onServed') }));
    await inRequests(() => member.execute(1));
    expect(seen).toEqual(outside('onEvent', 'prepare', 'apply', 'subscribe', 'onServed'));
  });

  test('the callbacks of a node', async () => {
    const { seen, state, options } = await setUp();
    const node = await requests.run('first', () => openNode({ ...options, machines: { state }, host: createHost() }));
    onTestFinished(() => node.close());
    const group = await requests.run('second', () => node.createGroup('notes', { machine: 'state' }));
    await inRequests(() => group.execute(1));
    expect(seen).toEqual(outside('onEvent', 'prepare', 'apply'));
  });

  test('a timer', async () => {
    const host = createHost();
    const inTimer = () => new Promise((resolve) => void host.at(0, () => resolve(requests.getStore())));
    expect(await inRequests(inTimer)).toEqual([undefined, undefined]);
  });
});

test('a member reports its own metrics and those of its process, also after its end', async () => {
  const { state, options } = await setUp();
  const member = await openMember({ ...options, state });
  onTestFinished(() => member.close());
  await member.execute(1);
  const text = member.metrics();
  expect(text).toMatch(/^quorate_is_leader 1$/mu);
  for (const name of ['quorate_journal_syncs_total', 'quorate_state_memory_limit_bytes', 'nodejs_eventloop_lag_seconds'])
    expect(text).toContain(`\n${name} `);
  expect(Number(/stage="ready"\} (.*)/u.exec(text)?.[1])).toBeCloseTo(Date.now() / 1000, -2);
  // The fields of a request are not taken for options.
  const route: (request: { url: string }) => string = member.metrics;
  expect(route(new Request('http://localhost/metrics'))).toMatch(/^process_/mu);
  expect(() => member.metrics({ proces: false } as object)).toThrow('perhaps meant to be process');
  expect(member.metrics({ process: false })).toContain('\nquorate_memory_limit_bytes ');
  expect(member.metrics({ process: false })).not.toMatch(/^(?:process|nodejs)_/mu);
  await member.close();
  expect(member.metrics()).toContain('state="stopped"');
});

test('a node reports the metrics of its process, without the lag that its host does not measure', async () => {
  const { state, options } = await setUp();
  const node = await openNode({ ...options, machines: { state }, host: webHost(), forceCollections: false });
  onTestFinished(() => node.close());
  expect(node.metrics()).toMatch(/^quorate_node_leaders .*^process_start_time_seconds /msu);
  expect(node.metrics()).not.toContain('nodejs_eventloop_lag_seconds');
});
