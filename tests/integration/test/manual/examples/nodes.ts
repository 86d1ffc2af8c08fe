import type { ShardNode, Space } from '@quorate/shards';
import { expect } from 'vitest';
import type { Example } from '../harness/example.ts';
import { printedBlock, printedFile } from '../harness/printed.ts';
import { persist, unlessFailed } from '../harness/trial.ts';
import type { Trial } from '../harness/trial.ts';
import type { VirtualProcess } from '../harness/virtual-process.ts';

type Accounts = Space<string, number, number, number>;

const block = (part: string): string => printedBlock('docs/guides/spaces.md', part);
const argument = (name: string): string => JSON.stringify({ name, protocol: 'raft' });
const spaceOf = async (node: ShardNode, name: string): Promise<Accounts> =>
  (await node.createSpace(name, { records: 'account' })) as unknown as Accounts;

const firstProgram: Example = {
  name: 'the first program with spaces',
  source: () => block('openNode('),
  async run(trial) {
    await trial.startNodes({ mayGiveUp: true });
    await trial.underFaults([]);
    const totals = trial.printed.flatMap(({ line }) => /^Together they have (\d+)/u.exec(line)?.slice(1).map(Number) ?? []);
    const accounts = await spaceOf(trial.node(), 'accounts');
    const [{ record: ann = 0 }, { record: bob = 0 }] = [await accounts.read('ann'), await accounts.read('bob')];
    expect(totals.length, 'programs finish').toBeGreaterThanOrEqual(3);
    expect(
      [...totals, ann + bob].filter((total) => total % 10 !== 0),
      'a transfer is atomic',
    ).toEqual([]);
    expect(bob / 5, 'no transfer is lost').toBeGreaterThanOrEqual(totals.length);
    expect((ann + bob) / 10, 'no payment counts twice').toBeLessThanOrEqual(trial.processes.length);
  },
  bugs: [
    { replace: ["'bob', 5", "'bob', 4"], breaks: 'a transfer is atomic' },
    { replace: [/-5.*5/u, "0), accounts.step('bob', 0"], breaks: 'no transfer is lost' },
    { replace: ["'ann', 10", "'ann', 20"], breaks: 'no payment counts twice' },
  ],
};

interface Recipes {
  payOnce(token: string): Promise<void>;
  total(): Promise<number>;
  sweep(node: Pick<ShardNode, 'transact'>, accounts: Accounts): Promise<void>;
}

const recipes: Example = {
  name: 'the transfers and snapshots of spaces',
  source: () => `${block('openNode(').split(/(?<=createSpace.*\n)/u)[0]}
    ${block('payOnce(')}
    offer({ payOnce, async total() { ${block('node.snapshot(')} return total; }, async sweep(node, accounts) { ${block('ifVersion: version')} } });`,
  async run(trial) {
    const offered = new Map<VirtualProcess, Recipes>();
    const scope = (process: VirtualProcess) => ({ offer: (own: Recipes) => offered.set(process, own) });
    await trial.startNodes({ scope, mayGiveUp: true, options: { partitionBytes: 1024 } });
    const node = trial.node();
    const accounts = await spaceOf(node, 'accounts');
    // These records make the space split between ann and bob.
    const between = Array.from({ length: 10 }, (_, i) => accounts.step(`ann${i}`, 0));
    await node.transact([accounts.step('ann', 0), ...between, accounts.step('bob', 10_000)]);
    await trial.cluster.until(async () => offered.size === 3 && (await accounts.partitions()).length > 1);
    await spaceOf(node, 'swept');
    const any = (): Promise<Recipes> => persist(trial, () => Promise.resolve(offered.get(trial.process())));
    let payments = 0;
    const pay = async (): Promise<void> => {
      const token = `token ${++payments}`;
      // A caller may repeat a payment even though it has succeeded.
      for (let i = trial.below(2); i < 2; i++)
        await persist(trial, async () => unlessFailed((await any()).payOnce(token).then(() => true)));
    };
    const audit = async (): Promise<void> => {
      const node = await any();
      const [total] = await Promise.all([unlessFailed(node.total()), pay()]);
      expect(total ?? 10_000, 'a snapshot shows one moment').toBe(10_000);
    };
    await trial.underFaults([audit, async () => sweep(trial, await any())], pay);
    const { record } = await (await spaceOf(trial.node(), 'accounts')).read('ann');
    expect(record, 'each payment is made once').toBe(10 * payments);
  },
  bugs: [
    { replace: [', { ifVersion: 0 }', ''], breaks: 'each payment is made once' },
    { replace: ['snapshot.spaces', '[accounts, tokens]'], breaks: 'a snapshot shows one moment' },
    { replace: [', { ifVersion: version }', ''], breaks: 'a guarded write sees no change' },
  ],
};

/** Runs the recipe that moves all of ann's money while a deposit arrives. */
async function sweep(trial: Trial, { sweep: run }: Recipes): Promise<void> {
  const node = trial.node();
  const accounts = (await unlessFailed(node.openSpace('swept', { records: 'account' }))) as Accounts | undefined;
  if (accounts === undefined) return;
  const transact: ShardNode['transact'] = async (steps) => {
    const results = await node.transact(steps);
    expect(results[0], 'a guarded write sees no change').toBe(0);
    return results;
  };
  await Promise.all([unlessFailed(accounts.execute('ann', 7)), unlessFailed(run({ transact }, accounts))]);
}

const bank: Example = {
  name: 'the bank',
  source: () =>
    printedFile('apps/examples/bank/bank.mjs') + printedFile('apps/examples/bank/node.mjs').replace(/^.*'\.\/bank\.mjs';$/mu, ''),
  async run(trial) {
    await trial.startNodes({ argument, options: { partitionBytes: 1024 } });
    const ask = <T>(method: string, url: string): Promise<T> =>
      persist(trial, async () => {
        const { status, body } = await trial.process().request(method, url);
        return status === 200 ? (JSON.parse(body) as T) : undefined;
      });
    const names = Array.from({ length: 10 }, (_, i) => `a${i}`);
    await Promise.all(names.map((name) => ask('PUT', `/accounts/${name}`)));
    const balances = new Map(names.map((name) => [name, 100]));
    let transfers = 0;
    const transfer = async (): Promise<void> => {
      const from = trial.pick(names);
      const [to, amount] = [trial.pick(names.filter((name) => name !== from)), 1 + trial.below(120)];
      const url = `/transfers/t${++transfers}?from=${from}&to=${to}&amount=${amount}`;
      const results = await Promise.all(
        [0, trial.below(3000)].map((ms) => trial.cluster.advance(ms).then(() => ask('PUT', url))),
      );
      expect(results[1], 'a repetition has the first result').toBe(results[0]);
      if (results[0] === 'done') balances.set(from, (balances.get(from) ?? 0) - amount).set(to, (balances.get(to) ?? 0) + amount);
    };
    const audit = async (): Promise<void> =>
      expect((await Promise.all([ask('GET', '/audit'), transfer()]))[0], 'the money adds up').toEqual({
        accounts: 10,
        total: 1000,
      });
    await trial.underFaults([audit], transfer);
    const final = await ask<{ name: string; balance: number }[]>('GET', '/accounts');
    expect(
      final.filter(({ balance }) => balance < 0),
      'no account is overdrawn',
    ).toEqual([]);
    expect(new Map(final.map(({ name, balance }) => [name, balance])), 'each transfer is made once').toEqual(balances);
  },
  bugs: [
    { replace: ['(await receipts.read(token)).record', "'repeated'"], breaks: 'a repetition has the first result' },
    { replace: ['{ add: amount }', '{ add: amount + 1 }'], breaks: 'the money adds up' },
    { replace: ['account.balance + add < 0', 'false'], breaks: 'no account is overdrawn' },
    {
      replace: [/\{ add: -amount \}([^]*?)\{ add: amount \}/u, '{ add: amount }$1{ add: -amount }'],
      breaks: 'each transfer is made once',
    },
  ],
};

const tenants: Example = {
  name: 'the tenants',
  source: () => printedFile('apps/examples/tenants/node.mjs'),
  async run(trial) {
    await trial.startNodes({ argument });
    await persist(trial, async () => (await trial.process().request('PUT', '/acme')).status === 200 || undefined);
    const positions = new Map<string, number>();
    const refused: string[] = [];
    let notes = 0;
    const write = async (): Promise<void> => {
      const note = `note ${++notes}`;
      const { status, body } = await trial.process().request('POST', '/acme', note);
      if (status === 200) positions.set(note, Number(body) - 1);
      else if (body.includes('not-applied')) refused.push(note);
    };
    await trial.underFaults([write, write], write);
    const stored = JSON.parse((await trial.process().request('GET', '/acme')).body) as string[];
    expect(positions.size, 'notes are accepted').toBeGreaterThan(3);
    expect(new Set(stored).size, 'no note is stored twice').toBe(stored.length);
    expect(
      [...positions].filter(([note, position]) => stored[position] !== note),
      'each note keeps its place',
    ).toEqual([]);
    expect(
      refused.filter((note) => stored.includes(note)),
      'a refused note is not stored',
    ).toEqual([]);
  },
  bugs: [
    { replace: ['push(note)', 'push(note, note)'], breaks: 'no note is stored twice' },
    { replace: ['notes.push(', 'notes.unshift('], breaks: 'each note keeps its place' },
    {
      replace: ['await text(request))', "$&.then((n) => (n > 9 ? Promise.reject({ outcome: 'not-applied' }) : n))"],
      breaks: 'a refused note is not stored',
    },
  ],
};

export const nodePrograms: readonly Example[] = [firstProgram, recipes, bank, tenants];
