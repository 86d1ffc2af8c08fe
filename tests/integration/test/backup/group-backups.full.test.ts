import { execFileSync } from 'node:child_process';
import { createWriteStream, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { decodeText, encodeText } from '@quorate/interface';
import { createAuthority, freePorts } from '@quorate/processes';
import { raft } from '@quorate/raft';
import { inspectBackup, openNode } from '@quorate/server';
import type { Group, NodeOptions } from '@quorate/server';
import { expect, onTestFinished, test, vi } from 'vitest';
import { callOptions, embeddedCluster, recordingMachine, scratch, write } from '../fixtures/embedded-cluster.ts';
import type { Line } from '../fixtures/embedded-cluster.ts';

const room = { name: 'room', initial: [] as string[], apply: (names: string[], name: string): number => names.push(name) };
const machines = { room, diary: () => recordingMachine(), oldDiary: () => recordingMachine(1) };
const core = raft({ heartbeatMs: 50, electionTimeoutMs: 500 });
const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);

async function open<M>(options: Omit<NodeOptions<typeof machines, M>, 'machines'>) {
  const node = await openNode({ machines, ...options });
  onTestFinished(() => node.close());
  return node;
}

async function textsOf(group: Group): Promise<string[]> {
  return (JSON.parse(decodeText(await group.read(encodeText('all'), callOptions)) ?? '') as Line[]).map(({ text }) => text);
}

test(
  'nodes with files and TLS back up and restore a large group, and revive it after forceNewCluster',
  { timeout: 120_000 },
  async () => {
    const file = scratch();
    const certificateOf = createAuthority(file(''), 'peers');
    const urls = await freeUrls(3);
    const optionsOf = (i: number) => {
      const name = `n${i}`;
      const joining = i === 0 ? { allowJoin: true } : { join: urls[0] ?? '' };
      return {
        name,
        members: { [name]: urls[i] ?? '' },
        core,
        directory: file(name),
        peerTls: certificateOf(name),
        zone: name,
        ...joining,
      };
    };
    const first = await open(optionsOf(0));
    const large = 'x'.repeat(700_000);
    const original = await first.createGroup('original', { machine: 'room', placement: { replicas: 1 } });
    await original.execute(large, callOptions);
    const others = [await open(optionsOf(1)), await open(optionsOf(2))] as const;

    const info = await others[0].backupGroup('original', file('backup'));
    expect(await inspectBackup(file('backup'), { state: room })).toMatchObject({ ...info, state: [large] });
    await others[1].restoreGroup('copy', file('backup'), { machine: 'room', placement: { replicas: 3 } });
    const isGrown = async (): Promise<void> =>
      expect((await first.listGroups())[0]).toMatchObject({ name: 'copy', health: 'ok' });
    await vi.waitFor(isGrown, { timeout: 60_000, interval: 200 });
    expect((await first.listNodes()).map(({ machine }) => machine)).toEqual([hostname(), hostname(), hostname()]);
    await first.group('copy', { machine: 'room' }).execute('bob', callOptions);

    for (const node of [...others, first]) await node.close();
    const survivor = await open({ ...optionsOf(0), forceNewCluster: true });
    expect(await survivor.reviveGroup('copy')).toMatchObject({ from: 'n0' });
    await survivor.close();
    const reopened = await open(optionsOf(0));
    expect(
      await reopened.group('copy', { machine: 'room' }).read((names) => names.map(({ length }) => length), callOptions),
    ).toEqual([700_000, 3]);
  },
);

test("a node restores a member's backup, and refuses bad files without creating a group", { timeout: 60_000 }, async () => {
  const file = scratch();
  const member = await embeddedCluster(['old']).open('old');
  await write(member, 'one');
  await member.backup(file('backup'));
  const [url = ''] = await freeUrls(1);
  const node = await open({ name: 'n1', members: { n1: url }, core, directory: file('n1') });
  await node.restoreGroup('diary', file('backup'), { machine: 'diary' });
  expect(await textsOf(node.group('diary', { machine: 'diary' }))).toEqual(['one', 'restore']);

  await node.backupGroup('diary', createWriteStream(file('streamed')));
  const bytes = readFileSync(file('streamed'));
  writeFileSync(file('damaged'), bytes.with(520, 0));
  const restore = (name: string, machine: keyof typeof machines) => node.restoreGroup('other', file(name), { machine });
  await expect(restore('streamed', 'room')).rejects.toThrow(/^E_BACKUP_FOREIGN: .*diary.*machines\.room/u);
  await expect(restore('streamed', 'oldDiary')).rejects.toThrow(/^E_VERSION/u);
  await expect(restore('damaged', 'diary')).rejects.toThrow(/^E_BACKUP_DAMAGED/u);
  await expect(restore('missing', 'diary')).rejects.toThrow(/^E_BACKUP_FILE/u);
  await expect(restore('streamed', 'hall' as never)).rejects.toThrow(/^E_USAGE.*allowed: room, diary/u);
  await expect(node.restoreGroup('diary', file('streamed'), { machine: 'diary' })).rejects.toThrow(/^E_GROUP_EXISTS/u);
  await expect(node.backupGroup('diary', file('streamed'))).rejects.toThrow(/^E_BACKUP_FILE/u);
  await expect(node.backupGroup('other', file('none'))).rejects.toThrow(/^E_NO_GROUP/u);
  expect(readdirSync(file('')).toSorted()).toEqual(['backup', 'damaged', 'n1', 'streamed']);
  expect((await node.listGroups()).map(({ name }) => name)).toEqual(['diary']);

  await (await node.createGroup('room', { machine: 'room' })).execute('ada', callOptions);
  // These exist only with an engine, or during a change of the members.
  const conditional = /^quorate_node_(?:database_|engine_(?:damaged|free_bytes|pressure|wait_seconds)|pending_change_)/u;
  const documented = readFileSync(new URL('../../../../docs/reference/metrics.md', import.meta.url), 'utf8').match(
    /(?<=`)quorate_(?:node|state_memory|memory_limit|heap_limit)_\w+(?=`)/gu,
  );
  expect(new Set(node.metrics({ process: false }).match(/(?<=^# TYPE )\S+/gmu))).toEqual(
    new Set(documented?.filter((name) => !conditional.test(name))),
  );
});

test('a node refuses unsafe options before there is a directory', async () => {
  const directory = scratch()('n1');
  const [url = ''] = await freeUrls(1);
  const options = { name: 'n1', members: { n1: url }, directory };
  await expect(open({ ...options, listenUrl: url.replace('127.0.0.1', '0.0.0.0') })).rejects.toThrow(
    /^E_USAGE: .*loopback.*peerTls/u,
  );
  await expect(open({ ...options, ...({ clientUrl: url } as object) })).rejects.toThrow(/^E_USAGE: .*unknown option clientUrl/u);
  expect(existsSync(directory)).toBe(false);
});

test('importing the server package does not load the groups package', () => {
  const hooks = `export function load(url, context, next) {
    if (url.includes('/groups/')) throw new Error('loaded ' + url);
    return next(url, context);
  }`;
  const program = `import { registerHooks } from 'node:module';
    registerHooks(await import(${JSON.stringify(`data:text/javascript,${encodeURIComponent(hooks)}`)}));
    const { openNode } = await import('@quorate/server');
    await openNode({}).catch((error) => console.log(error.message));`;
  const cwd = new URL('.', import.meta.url);
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', program], { cwd, encoding: 'utf8' })).toMatch(/^loaded /u);
});
