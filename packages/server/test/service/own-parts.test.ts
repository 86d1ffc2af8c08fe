import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, encodeText } from '@quorate/interface';
import type { Transport } from '@quorate/interface';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadProtocol, protocolNames } from '../../src/bootstrap/load-parts.ts';
import type { MemberFlags } from '../../src/flags/member-flags.ts';
import { nodeHost, openMember, runService } from '../../src/index.ts';
import { createLogger } from '../../src/observability/logger.ts';
import type { ServiceParts } from '../../src/service/index.ts';
import { checkedParts } from '../../src/service/checked-parts.ts';
import { failureOf, must } from '../../src/service/start-failures.ts';
import { flagsOf, table } from '../fixtures/flag-runs.ts';
import { freePorts } from '../fixtures/member.ts';
import { register, registerService } from '../fixtures/register-service.ts';

const host = nodeHost();

async function run(parts: ServiceParts, ...argv: string[]): Promise<string> {
  let printed = '';
  const print = (text: string): void => void (printed += text);
  return `${await runService(registerService, { parts, argv, env: {}, stdout: print, stderr: print })} ${printed}`;
}

/** A part that ends the start once the flags have been accepted. */
const stop = (): Promise<never> => Promise.reject(new Error('the part was called'));
const transportWith = (isAuthenticated: boolean | undefined) => (listen: readonly string[]) =>
  Promise.resolve({ ...(isAuthenticated !== undefined && { exposure: { listen, isAuthenticated } }) } as Transport);

describe('flags beside own parts', () => {
  const ignored = {
    protocol: 'zab',
    transport: 'zeromq',
    storage: 'memory',
    'heartbeat-interval': '50',
    'election-timeout': '900',
    'read-lease': '500',
    'max-clock-drift': '1',
  };
  const curve = { peerCurve: { keyFile: 'a', trustedKeysFile: 'b' } };
  const refused: Record<string, Partial<MemberFlags>> = {
    'peer-cert-file': { peerTls: { certFile: 'a' } },
    'peer-key-file': { peerTls: { keyFile: 'a' } },
    'peer-trusted-ca-file': { peerTls: { trustedCaFile: 'a' } },
    'peer-client-cert-file': { peerTls: { clientCertFile: 'a' } },
    'peer-client-key-file': { peerTls: { clientKeyFile: 'a' } },
    'peer-cert-allowed-cn': { peerTls: { allowedCommonNames: ['a'] } },
    'peer-cert-allowed-hostname': { peerTls: { allowedHostnames: ['a'] } },
    'peer-crl-file': { peerTls: { crlFile: 'a' } },
    'peer-curve-key-file': curve,
    'peer-curve-trusted-keys-file': curve,
  };
  const independent =
    `name data-dir listen-client-urls advertise-client-urls listen-metrics-urls listen-peer-urls listen-native-urls
    initial-advertise-peer-urls initial-cluster initial-cluster-token initial-cluster-state force-new-cluster standbys heal-after
    snapshot-count max-request-bytes log-format log-level log-outputs cors host-whitelist insecure cert-file key-file trusted-ca-file
    client-cert-auth client-cert-allowed-hostname client-crl-file client-cert-file client-key-file auto-tls peer-auto-tls
    peer-client-cert-auth cipher-suites tls-min-version tls-max-version preferred-leaders
    keep-slow-leader scrub-interval self-repair self-repair-wiped`.split(/\s+/u);

  test('every flag is ignored, refused, or independent of the parts', () => {
    const classified = [...Object.keys(ignored), ...Object.keys(refused), ...independent];
    expect(table.map(({ name }) => name).toSorted()).toEqual(classified.toSorted());
  });

  test.each(Object.entries(ignored))('--%s is logged as ignored', async (name, value) => {
    const output = await run({ protocol: stop, transport: stop, storage: stop }, `--${name}=${value}`);
    expect(output.match(/ignored: .*?its own|loses all data/gu)).toEqual([
      `ignored: --${name}, because this program has its own`,
    ]);
  });

  test.each([
    [['--data-dir=unused', '--storage=memory'], ['--data-dir']],
    [['--scrub-interval=5000', '--storage=memory'], ['--scrub-interval']],
    [
      ['--heal-after=500', '--max-clock-drift=1'],
      ['--heal-after', '--max-clock-drift'],
    ],
    [['--heal-after=500', '--standbys=n4', '--max-clock-drift=1', '--read-lease=500', '--data-dir=unused'], []],
  ])('%j logs %j as ignored', async (argv, names) => {
    expect((await run({ transport: stop }, ...argv)).match(/(?<=ignored: )[\w-]+/gu) ?? []).toEqual(names);
  });

  test.each(Object.entries(refused))('--%s is refused, also if the transport authenticates members', async (name, flags) => {
    const outcome = async (isAuthenticated: boolean | undefined): Promise<string> => {
      let text = '';
      const logger = createLogger({ format: 'text', write: (line) => void (text += line), wallMs: () => 0 });
      const parts = checkedParts({ transport: transportWith(isAuthenticated) }, { ...flagsOf([]), ...flags }, logger);
      await parts.transport?.(['tcp://127.0.0.1:7080'], host).catch((error: unknown) => (text += failureOf(error).text));
      return text;
    };
    const refusal = new RegExp(`cannot honour .*--${name}`, 'u');
    expect(await outcome(undefined)).toMatch(refusal);
    expect(await outcome(false)).toMatch(refusal);
    expect(await outcome(true)).toMatch(refusal);
  });

  test.each([
    [false, '--insecure=false', /^78 E_INSECURE/u],
    [false, '--insecure', /\(--insecure\).*the part was called/su],
    [true, '--insecure=false', /^70 E_INTERNAL.*the part was called/u],
  ])('a transport beyond loopback with isAuthenticated %s and %s', async (isAuthenticated, flag, expected) => {
    const parts = { transport: transportWith(isAuthenticated), storage: stop };
    expect(await run(parts, '--listen-peer-urls=tcp://n1.test:1', flag)).toMatch(expected);
  });

  test.each([{ storage: stop }, { parts: { codec: {} } }])('the misplaced part %o is refused', async (io: object) => {
    await expect(runService(registerService, { ...io, argv: ['--version'] })).rejects.toThrow(/E_USAGE: unknown option/u);
  });
});

test.each(protocolNames)('the subcommands use an own storage and an own variant of %s', async (name) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-parts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = (base: string): string => join(folder, base);
  const url = `tcp://127.0.0.1:${(await freePorts(1))[0]}`;
  const builtIn = must(await loadProtocol(name, { heartbeatMs: 10, electionTimeoutMs: 50 }));
  const rename = <Part extends object>(part: Part): Part => Object.create(part, { protocol: { value: 'mine' } }) as Part;
  const protocol = { core: rename(builtIn.core), codec: rename(builtIn.codec) };
  const media = [memoryMedium(), memoryMedium(), memoryMedium()];
  const flags = ['--name=n1', `--data-dir=${file('data')}`, `--listen-peer-urls=${url}`];

  // Each medium after the first has a snapshot from its restore, and entries after it.
  for (const [i, medium] of media.entries()) {
    const storage = () => memoryStorage({ host, medium });
    const parts = { protocol: () => Promise.resolve(protocol), storage: () => Promise.resolve(storage()) };
    if (i > 0) expect(await run(parts, 'restore', file(`${i - 1}`), ...flags)).toMatch(/^0 Restored .*\(mine\)/u);
    const member = await openMember({
      name: 'n1',
      members: { n1: url },
      ...protocol,
      storage: storage(),
      stateMachine: register(),
    });
    onTestFinished(() => member.close());
    await member.execute(encodeText(`${i}`));
    expect(decodeText(await member.read(new Uint8Array(0)))).toBe(JSON.stringify(['0', '1', '2'].slice(0, i + 1)));
    expect(await run(parts, 'verify', file('data'))).toMatch(/^78 E_DATA_LOCKED/u);
    await member.close();
    const before = await run(parts, 'inspect', file('data'), '--json');
    expect(before).toMatch(/^0 .*"protocol":"mine"/u);
    expect(await run(parts, 'backup', file(`${i}`), `--data-dir=${file('data')}`)).toMatch(/^0 Saved/u);
    expect(await run(parts, 'inspect', file('data'), '--json')).toBe(before);
    expect(await run(parts, 'restore', file(`${i}`), ...flags, '--protocol=zab')).toMatch(
      /^78 ignored: --protocol.*\nE_DATA_DIR/u,
    );
  }

  expect(await run({}, 'restore', file('0'), ...flags)).toMatch(/^0 Restored/u);
  const empty = { storage: () => Promise.resolve(memoryStorage({ host })) };
  expect(await run(empty, ...flags)).toMatch(/^78 E_DATA_DIR: .*own storage is empty/u);
});
