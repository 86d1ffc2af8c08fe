import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import timers from 'node:timers';
import { freePorts } from '@quorate/processes';
import { openMember, openNode } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Pki } from '../../fixtures/pki.ts';

const state = { name: 'counter', initial: { total: 0 }, apply: () => 0 };
const passDays = (days: number) => vi.setSystemTime(Date.now() + days * 86_400_000);

/** Issues a certificate for a year, from an authority that lasts ten. */
async function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-expiry-'));
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    rmSync(folder, { recursive: true });
  });
  const pki = new Pki(folder);
  const tls = { trustedCaFile: pki.authority('ca'), ...pki.issue('n1', 'ca') };
  pki.redate('ca', 'ca', [0, 3650]);
  pki.redate('n1', 'ca', [0, 365]);
  const [url = '', clientUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const warnings: string[] = [];
  const onEvent = ({ text = '' }: { type: string; text?: string }) =>
    void (text.startsWith('E_TLS_EXPIRY') && warnings.push(text));
  return {
    pki,
    tls,
    url,
    clientUrl,
    warnings,
    options: { name: 'n1', members: { n1: url }, storage: 'memory' as const, onEvent },
  };
}

test('a member that nobody asks warns daily from 30 days before the expiry, until a usable certificate arrives', async () => {
  const { pki, tls, warnings, options } = await setUp();
  const intervals = vi.spyOn(timers, 'setInterval');
  const member = await openMember({ ...options, state, peerTls: tls });
  onTestFinished(() => member.close());
  const warningsAfter = (days: number) => {
    passDays(days);
    for (const [tick] of intervals.mock.calls) tick();
    return warnings.splice(0);
  };
  const expires = [expect.stringMatching(/a peer certificate expires at .*"CN=n1" in .*n1\.crt/u)];
  const expired = [expect.stringContaining('expired at')];
  expect([334, 2, 0.5, 0.5, 29].map(warningsAfter)).toEqual([[], expires, [], expires, expired]);

  const key = readFileSync(tls.keyFile);
  pki.redate('n1', 'ca', [0, 365]);
  writeFileSync(tls.keyFile, '');
  expect(warningsAfter(1)).toEqual(expired);
  writeFileSync(tls.keyFile, key);
  expect(warningsAfter(1)).toEqual([]);
  await member.close();
  expect(warningsAfter(365)).toEqual([]);
  expect(member.status().certificates).toBeUndefined();
});

test('chains and certificates for dialling count, but not an authority that was renewed', async () => {
  const { pki, tls, clientUrl, options } = await setUp();
  const renewed = readFileSync(tls.trustedCaFile);
  pki.redate('ca', 'ca', [-100, 1]);
  appendFileSync(tls.trustedCaFile, renewed);
  pki.authority('middle', 'ca');
  pki.redate('middle', 'ca', [-1000, 50]);
  const { certFile: clientCertFile, keyFile: clientKeyFile } = pki.issue('dialer', 'middle');
  const member = await openMember({
    ...options,
    state,
    peerTls: { ...tls, clientCertFile, clientKeyFile },
    clientUrl,
    clientTls: tls,
  });
  onTestFinished(() => member.close());
  expect(member.status().certificates).toMatchObject([
    { use: 'peer', kind: 'authority', subject: 'CN=middle', isExpiring: true },
    { use: 'peer', kind: 'own', subject: 'CN=dialer', isExpiring: false },
    { use: 'client', kind: 'own', subject: 'CN=n1', isExpiring: false },
    { use: 'client', kind: 'authority', subject: 'CN=ca', isExpiring: false },
  ]);
});

test('a node watches a transport that it is given, and warns of a short-lived certificate in its last quarter', async () => {
  const { pki, tls, url, warnings, options } = await setUp();
  pki.redate('n1', 'ca', [0, 1]);
  const node = await openNode({ ...options, machines: { state }, transport: tcpTransport({ listen: [url], tls }) });
  onTestFinished(() => node.close());
  passDays(0.7);
  expect(node.metrics()).toContain('quorate_certificate_expiring{kind="own",use="peer"} 0');
  passDays(0.1);
  expect(node.metrics()).toContain('quorate_certificate_expiring{kind="own",use="peer"} 1');
  expect(node.status().certificates?.[0]).toMatchObject({ file: tls.certFile, isExpiring: true });
  expect(warnings).toHaveLength(1);
});
