import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { freePorts } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { json, preload } from '../calls.ts';
import { eventually, planned, small, started } from '../cells.ts';
import { fill, largeValues, resizeDisk } from '../fill.ts';
import { flipBit } from '../repairs.ts';
import type { Subject } from '../subject.ts';
import { health } from '../subjects/health.ts';
import { kv } from '../subjects/kv.ts';
import { lock } from '../subjects/lock.ts';
import { table } from '../subjects/table.ts';
import { Pki } from '../../fixtures/pki.ts';
import { expectAlerts, isSampled, lacksPromtool, scrape } from './prometheus.ts';

const mib = 2 ** 20;
const services = [
  { subject: kv, protocol: 'raft', whenFull: ['StoreAlmostFull', 'StoreFull'] },
  { subject: lock, protocol: 'zab', whenFull: ['LockServiceAlmostFull', 'StateFull'] },
  { subject: health, protocol: 'multi-paxos', whenFull: ['StateAlmostFull', 'StateFull'] },
  { subject: table, protocol: 'raft', whenFull: ['NodeAlmostFull', 'NodeFull'] },
];

async function filled(subject: Subject, nodeFlags: readonly string[]) {
  const { cluster, first: member } = await started({ subject, protocol: 'raft' }, { nodeFlags });
  const growth = typeof subject.growth === 'string' ? expect.unreachable() : subject.growth;
  await fill({ subject, growth, member, batch: largeValues, capacityBytes: 160 * mib });
  // The lock service refuses only what does not fit, so smaller records take the rest.
  if (subject === lock)
    await expect(async () => {
      for (let i = 0; i < 100; i++) await subject.write(member, [{ key: `rest${i}`, bytes: 5000 }]);
    }).rejects.toThrow(growth.refusal);
  return cluster.members;
}

describe.skipIf(lacksPromtool /* comes with Prometheus */).each(services)('$subject.name', (cell) => {
  const { subject } = cell;

  test('full memory raises alerts', async () => {
    await expectAlerts(await filled(subject, [preload('small-container', { bytes: `${160 * mib}` })]), cell.whenFull);
  });

  test('each certificate and authority raises an alert before it expires, until it is renewed', async () => {
    const { cluster, first: member } = await planned(cell);
    const pki = new Pki(cluster.directory);
    const authority = pki.authority('ca');
    const { certFile, keyFile } = pki.issue('n1', 'ca');
    const [port] = await freePorts(1);
    const uses = ['client', 'peer', ...(subject === health ? ['redis'] : [])];
    const flags = uses
      .map((use) => (use === 'client' ? '--' : `--${use}-`))
      .flatMap((start) => [
        `${start}cert-file=${certFile}`,
        `${start}key-file=${keyFile}`,
        `${start}trusted-ca-file=${authority}`,
      ]);
    await member.serve({
      flags: [...flags, `--listen-metrics-urls=https://127.0.0.1:${port}`, ...(subject === health ? ['--redis-tls'] : [])],
    });
    const expectExpiring = async (kinds: readonly string[], alerts: readonly string[]) => {
      await eventually(async () => {
        const { certificates } = await json(member, 'GET /status.json');
        const expiring = certificates.filter(({ isExpiring }) => isExpiring).map(({ use, kind }) => `${use} ${kind}`);
        expect(expiring.toSorted()).toEqual(uses.flatMap((use) => kinds.map((kind) => `${use} ${kind}`)));
      });
      await expectAlerts([member], alerts);
    };
    await expectExpiring([], []);
    pki.redate('n1', 'ca', [-363, 2]);
    await expectExpiring(['own'], ['CertificateExpiring', 'CertificateExpiryImminent']);
    pki.redate('n1', 'ca', [0, 365]);
    pki.redate('ca', 'ca', [-3000, 80]);
    await expectExpiring(['authority'], ['CertificateExpiring']);
    const log = () => readFileSync(`${member.plan.directory}.log`, 'utf8');
    await eventually(async () => expect(log().match(/E_TLS_EXPIRY/gu)).toHaveLength(2 * uses.length));
  });
});

describe.skipIf(lacksPromtool /* comes with Prometheus */).each(services.filter(isSampled))(
  'the disk of $subject.name',
  (cell) => {
    const { subject } = cell;

    test('each fault raises its alerts', async () => {
      const nodeFlags = ['small-disk', 'slow-disk', 'hanging-disk'].map((name) => preload(name, {}));
      const { first: member } = await planned(cell, { nodeFlags });
      let writes = 0;
      const write = () => subject.write(member, small(`k${writes++}`));
      const expectDuring = async (fault: string, alerts: readonly string[], work: () => unknown, ignored: string[] = []) => {
        writeFileSync(`${member.plan.directory}.${fault}`, '');
        await expectAlerts([member], alerts, { work, ignored });
        rmSync(`${member.plan.directory}.${fault}`);
      };
      resizeDisk(member, 10_000 * mib);
      await member.serve({ flags: ['--election-timeout=400', '--scrub-interval=1000', '--snapshot-count=10'] });
      await subject.prepare?.(member);
      await expectDuring('slow', ['SlowDisk'], write);
      const hanging: Promise<unknown>[] = [];
      // A stalled node refuses these writes, and the scrape that follows each may count the refusal or overtake it.
      await expectDuring('hangs', ['DiskStalled'], () => hanging.push(Promise.allSettled([write()])), ['TableErrors']);
      await Promise.all(hanging);
      await eventually(write);

      // Another program fills the disk of an idle member.
      resizeDisk(member, 200 * mib);
      await expectAlerts([member], ['DiskAlmostFull']);
      resizeDisk(member, 1);
      // A node may also have told the others by now that it is full.
      await expectAlerts([member], ['DiskAlmostFull', 'DiskFull'], { ignored: ['NodeFull'] });
      resizeDisk(member, 10_000 * mib);
      await expectAlerts([member], []);

      writeFileSync(`${member.plan.directory}.no-snapshots`, '');
      const history = [await scrape([member])];
      for (let i = 0; i < 12; i++) await eventually(write);
      // The count at which a snapshot is due is drawn at random, so the writes go on.
      await expectAlerts([member], ['SnapshotsFailing'], { history, work: write });
      flipBit(member);
      await expectAlerts([member], ['DamageFound']);
    });
  },
);

test.skipIf(lacksPromtool /* comes with Prometheus */)(
  'the health service raises alerts at the fixed limit of its state',
  async () => {
    const { first: member } = await started({ subject: health, protocol: 'raft' }, { storage: 'memory' });
    const body = new Uint8Array(500_000);
    const put = async (i: number) => (await fetch(`${member.url}/v1/kv/k${i}`, { method: 'PUT', body })).text();
    let answer = 'true';
    for (let i = 0; i < 200 && answer.trim() === 'true'; i++) answer = await put(i);
    expect(answer).toContain('64 MiB');
    await expectAlerts([member], ['StateAlmostFull', 'StateFull']);
  },
);
