import { join } from 'node:path';
import type { LaunchedCluster, LaunchedMember } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { json, runNode, text } from '../calls.ts';
import { eventually, planned, small, started } from '../cells.ts';
import type { Subject } from '../subject.ts';
import { health } from '../subjects/health.ts';
import { kv } from '../subjects/kv.ts';
import { lock } from '../subjects/lock.ts';
import { callTable, table } from '../subjects/table.ts';
import { expectAlerts, isSampled, isTimestamp, lacksPromtool, nameOf, scrape, type Scrape } from './prometheus.ts';

const services = [
  { subject: kv, protocol: 'raft', next: 'zab' },
  { subject: lock, protocol: 'zab', next: 'multi-paxos' },
  { subject: health, protocol: 'multi-paxos', next: 'raft' },
  { subject: table, protocol: 'raft', next: undefined },
];

/** Positions jump by design, and limits describe the machine. Everything else measures this small workload. */
const unbounded = /_(?:index|epoch|revision|token|max_fds)$|_(?:limit|quota|room)_/u;

/** Lists the values that this workload cannot explain. */
function absurdities(before: Scrape | undefined, now: Scrape) {
  return [...now].filter(([series, value]) => {
    const name = nameOf(series);
    // As in etcd, this means that nothing was compacted.
    if (name.endsWith('compact_revision') && value === -1) return false;
    if (!Number.isFinite(value) || value < (name.endsWith('_total') ? (before?.get(series) ?? 0) : 0)) return true;
    if (isTimestamp(series)) return value !== 0 && Math.abs(value - Date.now() / 1000) > 3600;
    return !unbounded.test(name) && value > (name.includes('bytes') ? 1e9 : 1e6);
  });
}

/** Replaces the second member with a new one, and returns that. */
async function replace(subject: Subject, cluster: LaunchedCluster, check: (members: readonly LaunchedMember[]) => Promise<void>) {
  const [first, old] = cluster.members;
  const added = await cluster.join((member) => eventually(() => subject.addMember(first, member)));
  await check(cluster.members);
  const change = async (verb: 'promote' | 'remove', { name }: LaunchedMember) => {
    const id = subject === table ? name : (await json(first, 'GET /status.json')).members.find((one) => one.name === name).id;
    if (subject === kv) await text(first, `POST /v3/cluster/member/${verb}`, { ID: String(BigInt(`0x${id}`)) });
    else await text(first, verb === 'remove' ? `DELETE /v1/members/${id}` : `POST /v1/members/${id}/promote`);
  };
  if (subject === table)
    for (const verb of ['drain', 'undrain', 'drain']) await text(first, `POST /v1/members/${old.name}/${verb}`);
  else await eventually(() => change('promote', added));
  await eventually(() => change('remove', old));
  await old.end('SIGKILL');
  return added;
}

async function maintainStore(cluster: LaunchedCluster) {
  const { members } = cluster;
  const position = await cluster.leader();
  const { header } = await json(members[(position + 1) % members.length], 'POST /v3/maintenance/status', {});
  await text(members[position], 'POST /v3/kv/compaction', { revision: header.revision });
  for (const call of ['alarm', 'defragment', 'hash', 'hashkv']) await text(members[position], `POST /v3/maintenance/${call}`, {});
  await text(members[position], 'POST /v3/maintenance/transfer-leadership', { targetID: header.member_id });
}

describe.skipIf(lacksPromtool /* comes with Prometheus */).each(services.filter(isSampled))('$subject.name', (cell) => {
  const { subject, next } = cell;

  test('administration raises no alert and distorts no metric, but the loss of members does', { timeout: 180_000 }, async () => {
    const { cluster, first } = await started(cell, { size: 3 });
    const run = (...words: string[]) => runNode(subject.launch.program, ...words).output();
    const [file, endpoints] = [join(cluster.directory, 'saved.backup'), `--endpoints=${first.url}`];
    let writes = 0;
    const history: Scrape[] = [];
    const check = async (members: readonly LaunchedMember[]) => {
      await eventually(() => subject.write(members[0], small(`k${writes++}`)));
      await expectAlerts(members, [], { history });
      const now = await scrape(members);
      expect(absurdities(history.at(-1), now)).toEqual([]);
      history.push(now);
    };
    await check(cluster.members);
    if (subject === kv) await maintainStore(cluster);
    if (next !== undefined) await run('change-protocol', next, endpoints);
    await run('backup', file, endpoints);
    if (subject === table) {
      await run('export', 'records', `--file=${file}.jsonl`, endpoints);
      await run('import', 'copy', `--file=${file}.jsonl`, endpoints);
      await callTable(first, 'DeleteTable', { TableName: 'copy' });
    }
    await check(cluster.members);
    const members = [first, cluster.members[2], await replace(subject, cluster, check)];
    await check(members);

    await members[2].end('SIGKILL');
    await expectAlerts(members, ['MemberDown', ...(subject === table ? ['GroupsAtRisk'] : [])]);
    await members[1].end('SIGKILL');
    const leaderless = subject === table ? ['GroupsWithoutQuorum', 'NoDirectoryLeader'] : ['NoLeader'];
    await expectAlerts(members, ['MemberDown', 'NoMajority', ...leaderless]);
    await first.end('SIGKILL');

    const { first: restored } = await planned(cell);
    if (subject !== table) await run('restore', file, ...restored.flags());
    await restored.serve();
    if (subject === table) await run('restore', file, `--endpoints=${restored.url}`);
    history.length = 0;
    await check([restored]);
  });
});

test.skipIf(lacksPromtool /* comes with Prometheus */)(
  'the ballots of membership changes raise no alert, but new leaders do',
  async () => {
    const { cluster, first } = await started({ subject: kv, protocol: 'multi-paxos' }, { size: 2 });
    const members = [...cluster.members];
    const { peerUrl } = await cluster.add();
    const history: Scrape[] = [];
    const call = async (member: LaunchedMember, path: string, body: object) => {
      const answer = await eventually(() => json(member, `POST /v3/${path}`, body));
      for (const one of members) await eventually(() => kv.count(one));
      history.push(await scrape(members));
      return answer;
    };
    for (let i = 0; i < 3; i++) {
      const { member } = await call(first, 'cluster/member/add', { peerURLs: [peerUrl], isLearner: true });
      await call(first, 'cluster/member/remove', { ID: member.ID });
    }
    await expectAlerts(members, [], { history });
    for (let i = 0; i < 5; i++) {
      const position = await cluster.leader();
      const { header } = await json(members[1 - position], 'POST /v3/maintenance/status', {});
      await call(members[position], 'maintenance/transfer-leadership', { targetID: header.member_id });
    }
    await expectAlerts(members, ['LeaderChanges'], { history });
  },
);
