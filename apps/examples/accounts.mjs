// Accounts in a space: each of three nodes pays 10 to ann, and moves 5 of them to bob.
//
//   node apps/examples/start.mjs accounts
import { openNode } from '@quorate/server';

const account = {
  apply(balance = 0, amount) {
    const record = balance + amount;
    return record < 0 ? { refuse: 'overdrawn' } : { record, reply: record };
  },
};
const marker = { apply: (_, keep) => (keep ? { record: true } : { delete: true }) };

const name = process.argv[2] ?? 'n1';
const members = { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' };
const node = await openNode({ name, members, directory: `accounts-${name}.quorate`, records: { account, marker } });
const accounts = await node.createSpace('accounts', { records: 'account' });

await accounts.execute('ann', 10);
await node.transact([accounts.step('ann', -5), accounts.step('bob', 5)]);
const [ann, bob] = await node.readTogether([accounts.key('ann'), accounts.key('bob')]);
console.log(`Together they have ${ann.record + bob.record}.`);
for await (const { key, record } of accounts.scan({ prefix: 'a' })) console.log(`${key} has ${record}.`);

process.once('SIGINT', () => node.close());
