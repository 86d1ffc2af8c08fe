import { cpSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { LaunchedMember, LaunchOptions } from '@quorate/processes';
import { beforeAll, describe, expect, test } from 'vitest';
import { eventually, planned, small, type Cell } from '../contract/cells.ts';
import { embeddedNode } from '../contract/subjects/embedded.ts';
import { health } from '../contract/subjects/health.ts';
import { kv } from '../contract/subjects/kv.ts';
import { lock } from '../contract/subjects/lock.ts';
import { table } from '../contract/subjects/table.ts';
import { moveToRocksdb } from '../engine/move-to-rocksdb.ts';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';
import { protocols } from '../fixtures/operated-cluster.ts';
import { replayByItsRules } from './plain-rules.ts';
import { salvageTablesOf } from './stored-tables.ts';
import { upgradeMembersUnderLoad, upgradeNodesUnderLoad } from './under-load/upgrade-under-load.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const subjects = [kv, lock, health, table, embeddedNode];
/** A table is a space on nodes, so the table service covers mixed nodes on the other protocols. tests/compat opens their stored data. */
const protocolsOf = (subject: Cell['subject']) => (subject === embeddedNode ? ['multi-paxos'] : protocols);
const cells = subjects.flatMap((subject) => protocolsOf(subject).map((protocol) => ({ subject, protocol })));

/** Defines the tests that mix this checkout with a release that can be upgraded one member at a time. */
export function testUpgradeFrom(release: string): void {
  describe.skipIf(lacksRelease(release))(`beside members of ${release}`, () => {
    let built: Awaited<ReturnType<typeof buildRelease>>;
    const inRelease = (path: string) => join(built.root, relative(root, path));
    beforeAll(async () => {
      built = await buildRelease(release);
      // In the release's tree, the program around a node imports the release's packages.
      const programs = dirname(embeddedNode.launch.program);
      cpSync(programs, inRelease(programs), { recursive: true });
      return built.remove;
    });

    describe('under load', () => {
      test.each(['raft', 'multi-paxos', 'zab'] as const)(
        'members with commands and ids apply each write once, with %s',
        (protocol) => upgradeMembersUnderLoad(built.root, protocol),
      );
      // The table service covers mixed nodes on every protocol.
      test('nodes with a group and a space apply each write once', () => upgradeNodesUnderLoad(built.root, 'raft'));
    });

    test.each(cells)('$subject.name keeps every write in an upgrade with a rollback, with $protocol', (cell) =>
      upgradeWithRollback(cell, inRelease(cell.subject.launch.program)),
    );

    test('its tables on RocksDB keep every write in an upgrade with a rollback', async () => {
      const onRocksdb = { flags: ['--engine=rocksdb'] };
      await upgradeWithRollback({ subject: table, protocol: 'raft' }, inRelease(table.launch.program), onRocksdb);
    });

    test('a plain state replays by the rules of that release, or offers them', () => replayByItsRules(built.root));

    // ../engine/move-to-rocksdb.nightly.ts has the other protocols.
    test('its table service moves to RocksDB node by node under traffic', () =>
      moveToRocksdb('raft', inRelease(table.launch.program)));

    test('it opens a directory with .gitignore files, and removes a dead lock', () =>
      openNewDirectory(inRelease(kv.launch.program)));

    test('the tables that it has stored are salvaged', () => salvageTablesOf(inRelease(table.launch.program)));
  });
}

async function upgradeWithRollback(cell: Cell, program: string, { flags = [] }: LaunchOptions = {}): Promise<void> {
  const { subject } = cell;
  const { cluster } = await planned(cell, { size: 3, flags: ['--snapshot-count=10', ...flags] });
  const old = { program };
  const [n1, n2, n3] = cluster.members;
  await cluster.serve(old);
  await subject.prepare?.(n1);
  let written = 0;
  // Enough commands for a snapshot go through all members, so each release reads what the other one wrote.
  const writeAndCount = async () => {
    for (const member of cluster.members) expect(await eventually(() => subject.count(member))).toBe(written);
    for (let i = 0; i < 15; i++) await subject.write(cluster.members[i % 3], small(`key${written++}`));
  };
  const restart = async (member: LaunchedMember, version = {}) => {
    await member.end('SIGTERM');
    await member.serve(version);
    await writeAndCount();
  };
  await writeAndCount();
  await restart(n1);
  await restart(n2);
  await restart(n2, old);
  await restart(n3);
  await restart(n2);
  await restart(n1);
}

async function openNewDirectory(program: string): Promise<void> {
  const { first, cluster } = await planned({ subject: kv, protocol: 'raft' }, { size: 2 });
  const ignoreFiles = (): string[] =>
    readdirSync(first.plan.directory, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.gitignore'));
  // The older member keeps the cluster from activating a version that its release cannot open.
  await Promise.all([first.serve(), cluster.members[1].serve({ program })]);
  await kv.write(first, small('key'));
  await first.end('SIGKILL');
  expect(ignoreFiles()).toHaveLength(2);
  await first.serve({ program });
  expect(await eventually(() => kv.count(first))).toBe(1);
  await first.end('SIGTERM');
  expect(ignoreFiles()).toEqual(['.gitignore']);
}
