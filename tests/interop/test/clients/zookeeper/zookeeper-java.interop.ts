import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createAuthority, freePorts, type IssuedFiles } from '@quorate/processes';
import { describe, expect, onTestFinished, test } from 'vitest';
import { jarOf, java, memberCallbacks } from '../java-checks.ts';
import { useChecks } from '../named-checks.ts';
import { useLockMembers } from './lock-members.ts';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { start } from '../running.ts';

const program = fileURLToPath(new URL('../../../../../apps/lock/bin/quorate-lock.mjs', import.meta.url));

const checks = {
  nodes: 'creates, changes, counts and deletes znodes, and recognises each error',
  pipeline: 'gets 600 answers in the order of its requests',
  multi: 'applies all of a multi or nothing, and reads several nodes at once',
  watches: 'is notified once by a watch',
  persistentWatches: 'is notified by persistent and recursive watches until it removes them',
  expiry: 'loses a silent session with its ephemeral znode, and is notified of the expiry',
  digest: 'restricts a znode to clients that know its password',
  sasl: 'passes SASL DIGEST-MD5, and owns znodes under that name',
  wrongSasl: 'fails SASL with a wrong password',
  reconfigure: 'adds and removes an observer, and demotes and promotes a voter',
  killedMember: 'keeps its session and watches when its member, the leader, is killed',
  readOnly: 'reads at a member without a majority, and writes again when the others return',
};

describe.each(protocols)('%s', { timeout: 120_000 }, (protocol) => {
  const members = useLockMembers(protocol, [
    '--min-session-timeout=3000',
    '--read-only-mode',
    '--reconfig-enabled',
    `--sasl-users-file=${fileURLToPath(new URL('../../fixtures/sasl-users.json', import.meta.url))}`,
    `--super-digest=super:${createHash('sha1').update('super:secret').digest('base64')}`,
  ]);
  const check = useChecks(() => java(paths.zookeeperChecks, ['ZooKeeperChecks', members().connectString]));

  for (const [name, title] of Object.entries(checks))
    test(title, async ({ task }) => {
      noteVersion({ task }, jarOf(paths.zookeeperChecks, 'zookeeper'));
      await check(name, memberCallbacks(members()));
    });

  test('owns znodes by its TLS certificate, and is refused with a certificate from another authority', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-secured-'));
    onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
    const [issue, issueForeign] = [createAuthority(directory, 'authority'), createAuthority(directory, 'foreign')];
    // The client may verify the host name that it gets by a reverse lookup of the address.
    const ofMembers = issue('member', 'IP:127.0.0.1,DNS:localhost');
    await check('tls', {
      secured: () => startSecured(protocol, directory, ofMembers),
      authority: () => ofMembers.trustedCaFile,
      certificate: (name = '', foreign) => {
        const { keyFile, certFile } = (foreign === undefined ? issue : issueForeign)(name);
        writeFileSync(`${keyFile}.pem`, Buffer.concat([readFileSync(keyFile), readFileSync(certFile)]));
        return `${keyFile}.pem`;
      },
    });
  });
});

/** Starts three members for the current test that accept only clients with a certificate. Resolves with their connect string. */
async function startSecured(protocol: string, directory: string, files: IssuedFiles): Promise<string> {
  const addresses = (await freePorts(9)).map((port) => `127.0.0.1:${port}`);
  const [peers, clientAddresses, apis] = [addresses.slice(0, 3), addresses.slice(3, 6), addresses.slice(6)];
  const common = [
    `--protocol=${protocol}`,
    `--initial-cluster=${peers.map((peer, position) => `n${position}=tcp://${peer}`).join(',')}`,
    `--cert-file=${files.certFile}`,
    `--key-file=${files.keyFile}`,
    `--trusted-ca-file=${files.trustedCaFile}`,
  ];
  for (const [position, peer] of peers.entries()) {
    const own = [
      `--name=n${position}`,
      `--listen-peer-urls=tcp://${peer}`,
      `--listen-client-urls=zks://${clientAddresses[position]}`,
      `--listen-api-urls=http://${apis[position]}`,
    ];
    onTestFinished(start(process.execPath, [program, ...own, ...common], { cwd: directory }).stop);
  }
  for (const api of apis) await expect.poll(async () => (await fetch(`http://${api}/health`)).status).toBe(200);
  return clientAddresses.join(',');
}
