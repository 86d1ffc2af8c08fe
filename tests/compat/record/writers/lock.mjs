import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { ask } from '../../harness/clients/ask.mjs';
import { until } from '../../harness/until.mjs';
import { storedFiles } from './stored-files.mjs';
import { aroundSnapshot, must } from './write-steps.mjs';

const grow = (url) => must(url, { zookeeper: [{ op: 'setData', path: '/', data: 'x'.repeat(100_000) }] });
const fillersFeature = 1 << 16;

/** Writes sessions, holders and waiters of locks, elections, numbered proclamations, and znodes. */
export async function writeLocks(url) {
  const post = (path, body) => must(url, { call: `POST /v1/${path}`, body });
  const write = async (name) => {
    const { session } = await post('sessions', { ttlMs: 3_600_000, name, metadata: 'käse' });
    await post('locks/invoices/acquire', { session, request: 1, waitMs: 0 });
    await post('locks/printers/acquire', { session, request: 2, mode: 'permit', permits: 2 });
    await post('elections/chief/campaign', { session, request: 3, value: name, waitMs: 0 });
    const { token } = await post(`elections/of-${name}/campaign`, { session, request: 4, waitMs: 0 });
    for (const sequence of [2, 1])
      await post(`elections/of-${name}/proclaim`, { session, token, value: `no. ${sequence}`, sequence });
    const path = `/${name}`;
    await must(url, {
      zookeeper: [
        { op: 'create', path, data: 'grün' },
        { op: 'create', path: `${path}/queued-`, flags: 2 },
      ],
    });
    return [
      `/v1/sessions/${session}`,
      `/v1/elections/of-${name}/leader`,
      { zookeeper: ['getData', 'getAcl', 'getChildren2'].map((op) => ({ op, path })) },
    ];
  };
  return {
    questions: [
      '/v1/locks',
      '/v1/locks/invoices',
      '/v1/elections/chief/leader',
      ...(await aroundSnapshot(write, () => grow(url))),
    ],
  };
}

/** Writes the number of a proclamation into a snapshot and behind it. A late copy follows it in the log, and has changed nothing. */
export async function writeProclamations(url) {
  const isActive = async () => (await ask(url, { metric: 'quorate_machine_version_in_force' })).value >= 5;
  await until('the version with numbered proclamations and the limits of sessions is active', isActive);
  const post = (path, body) => ({ call: `POST /v1/${path}`, body });
  const { session } = await must(url, post('sessions', { ttlMs: 3_600_000, name: 'ann' }));
  const next = [];
  let request = 0;
  const write = async (name) => {
    const { token } = await must(url, post(`elections/${name}/campaign`, { session, request: ++request, value: 'none' }));
    const proclaim = (step, value) => post(`elections/${name}/proclaim`, { session, token, sequence: 2 ** 40 + step, value });
    const leader = `/v1/elections/${name}/leader`;
    await must(url, proclaim(0, 'käse'));
    await must(url, proclaim(-1, 'a late copy'));
    assert.equal((await ask(url, leader)).leader.value, 'käse');
    // The stored number refuses a repetition, and admits the next one.
    next.push([proclaim(0, 'new'), { status: 200 }], [leader, { leader: { value: 'käse' } }]);
    next.push([proclaim(1, 'new'), { status: 200 }], [leader, { leader: { value: 'new' } }]);
    return [leader];
  };
  const questions = await aroundSnapshot(write, () => grow(url));
  for (const file of storedFiles(/\/identity$/u)) {
    const { peerFeatures = [] } = JSON.parse(readFileSync(file, 'utf8').split('\n')[0]);
    const readsFillers = ({ features }) => (features & fillersFeature) !== 0;
    assert.ok(peerFeatures.every(readsFillers), `${file} says that all peers read fillers`);
  }
  return { questions, next };
}

/** Writes a backup of that state. Its sessions end with the restore. */
export async function writeProclamationsBackup(url) {
  await writeProclamations(url);
  await must(url, { zookeeper: [{ op: 'create', path: '/kept', data: 'käse' }] });
  await must(url, { run: ['quorate-lock', 'backup', 'lock.backup', `--endpoints=${url}`] });
  return {
    questions: [{ zookeeper: [{ op: 'getData', path: '/kept' }] }],
    files: ['lock.backup'],
    restore: 'lock.backup',
    next: [
      [{ call: 'POST /v1/sessions', body: { ttlMs: 60_000 } }, { status: 201 }],
      ['/v1/elections/early/leader', { leader: null }],
    ],
  };
}
