import { execFile } from 'node:child_process';
import { randomInt, randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { createAuthority } from '@quorate/processes';
import { test } from 'vitest';
import { inBundledCopy } from '../../../tests/support/bundled-copy.ts';
import { storyProtocols } from '../../../tests/support/story-protocols.ts';
import { freeRange, run } from './running.ts';

interface Audit {
  readonly accounts: number;
  readonly total: number;
}

const program = inBundledCopy(fileURLToPath(new URL('../bank/start', import.meta.url)));
const requests = readFileSync(`${program}.mjs`, 'utf8').match(/(?<=^\/\/ {3})curl .+/gmu) ?? [];
const names = ['n1', 'n2', 'n3'];
const patience = { timeout: 60_000, interval: 100 };

/** Writes the files that `--tls` expects. */
function issueCertificates(folder: string): void {
  const issue = createAuthority(folder, 'ca');
  for (const name of names) {
    const { certFile, keyFile } = issue(name);
    renameSync(certFile, join(folder, `${name}.crt`));
    renameSync(keyFile, join(folder, `${name}.key`));
  }
}

/** The bank's customers. They keep the balances that its answers imply. */
class Customers {
  readonly balances = new Map<string, number>();
  readonly audits: Audit[] = [];
  readonly results: string[] = [];
  private readonly port: number;
  private readonly signal: AbortSignal;

  constructor(port: number, signal: AbortSignal) {
    this.port = port;
    this.signal = signal;
  }

  /** Sends a request to one node after the other, until one of them succeeds. */
  async call<Body>(method: string, path: string, first = randomInt(3)): Promise<Body> {
    for (let i = first; ; i++) {
      this.signal.throwIfAborted();
      const { status, body } = await fetch(`http://127.0.0.1:${this.port + 1 + (i % 3)}/${path}`, { method })
        .then(async (response) => ({ status: response.status, body: await response.json() }))
        .catch(() => ({ status: 503, body: { outcome: 'unknown' } }));
      if (status === 200) return body as Body;
      const { outcome } = body as { outcome?: string };
      if (status !== 503 || outcome === undefined) throw new Error(`${path} failed: ${JSON.stringify(body)}`);
    }
  }

  async open(name: string): Promise<void> {
    await this.call('PUT', `accounts/${name}`);
    this.balances.set(name, 100);
  }

  /** Starts transfers through each node, and audits. `stop` waits for the calls in flight, and resolves with the errors. */
  startTraffic(): { stop(): Promise<unknown[]> } {
    const traffic = { isStopped: false, errors: [] as unknown[] };
    const audit = async (): Promise<unknown> => this.audits.push(await this.call<Audit>('GET', 'audit'));
    const loops = [audit, ...names.map((_, node) => () => this.transfer(node))].map(async (action) => {
      try {
        while (!traffic.isStopped) await action();
      } catch (error) {
        traffic.errors.push(error);
      }
    });
    return {
      async stop() {
        traffic.isStopped = true;
        await Promise.all(loops);
        return traffic.errors;
      },
    };
  }

  async transfer(firstNode: number): Promise<void> {
    const accounts = [...this.balances.keys()];
    const [from = '', to = ''] = [0, 1].flatMap(() => accounts.splice(randomInt(accounts.length), 1));
    const amount = randomInt(1, 90);
    const path = `transfers/${randomUUID()}?from=${from}&to=${to}&amount=${amount}`;
    // Few kills fall between a commit and its answer, so some answers are dropped here too.
    if (randomInt(4) === 0) await this.call('PUT', path);
    const result = await this.call<string>('PUT', path, firstNode);
    this.results.push(result);
    if (result === 'done') this.book(from, to, amount);
  }

  book(from: string, to: string, amount: number): void {
    this.balances.set(from, (this.balances.get(from) ?? 0) - amount);
    this.balances.set(to, (this.balances.get(to) ?? 0) + amount);
  }
}

// packages/shards/test/bank.test.ts and the simulator's workload `shards` split and fail on every protocol.
test.concurrent.for([
  { protocol: 'raft', links: 'TLS' },
  ...storyProtocols('multi-paxos').map((protocol) => ({ protocol, links: 'TCP' })),
])(
  '$protocol over $links: no transfer is lost or doubled while the accounts split and each node is killed in turn',
  { timeout: 240_000 },
  async ({ protocol, links }, { expect, onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-bank-'));
    const port = await freeRange([1, 2, 3, 11, 12, 13]);
    if (links === 'TLS') issueCertificates(folder);
    const flags = ['--protocol', protocol, '--port', String(port), '--election-timeout', '500'];
    const example = run(folder, program, ...flags, ...(links === 'TLS' ? ['--tls', folder] : []));
    const finished = new AbortController();
    onTestFinished(async () => {
      finished.abort();
      example.interrupt();
      await example.ended;
      rmSync(folder, { recursive: true, force: true });
    });
    await Promise.all(names.map((name) => example.waitFor(new RegExp(`${name} serves`, 'u'))));

    const script = requests.join('\n').replaceAll(/\b72(\d\d)\b/gu, (_, offset: string) => String(port + Number(offset)));
    expect((await promisify(execFile)('bash', ['-ec', script])).stdout).toMatch(
      /^(?:"open"\n){30}"done"\n"done"\n"insufficient funds"\n\{"accounts":30,"total":3000\}\n\[\{"name":"a1","balance":30\},.+\n.+"start":""/u,
    );
    const customers = new Customers(port, finished.signal);
    const { balances, audits, results } = customers;
    for (let i = 1; i <= 30; i++) balances.set(`a${i}`, 100);
    customers.book('a1', 'a9', 70);

    const partitions = (): Promise<unknown[]> => customers.call('GET', 'partitions');
    for (const name of names) {
      const traffic = customers.startTraffic();
      // These accounts are too large for one partition, so a split must begin among them. The kill follows at once.
      await Promise.all(Array.from({ length: 20 }, (_, i) => customers.open(`${name}-${i}`)));
      await expect
        .poll(partitions, patience)
        .toContainEqual(expect.objectContaining({ start: expect.stringMatching(`^${name}-`) }));
      example.type(`kill ${name}`);
      await example.waitFor(new RegExp(`${name} has stopped`, 'u'));
      const [transfers, audited] = [results.length, audits.length];
      await expect.poll(() => results.length, patience).toBeGreaterThan(transfers + 5);
      await expect.poll(() => audits.length, patience).toBeGreaterThan(audited);
      // The traffic pauses while the process loads, and goes on while its replicas catch up.
      example.type(`start ${name}`);
      expect(await traffic.stop()).toEqual([]);
      await example.waitFor(new RegExp(`${name} has stopped.+${name} serves`, 'su'));
    }
    await expect.poll(partitions, patience).not.toContainEqual(expect.objectContaining({ isFilling: true }));

    const listed = await customers.call<{ name: string; balance: number }[]>('GET', 'accounts');
    expect(new Map(listed.map(({ name, balance }) => [name, balance]))).toEqual(balances);
    expect(listed.filter(({ balance }) => balance < 0)).toEqual([]);
    expect(audits.filter(({ accounts, total }) => accounts < 30 || total !== 100 * accounts)).toEqual([]);
    expect(results.filter((result) => result !== 'insufficient funds' && result !== 'done')).toEqual([]);
    expect(results).toContain('done');
    example.interrupt();
    expect(await example.ended).toBe(0);
  },
);
