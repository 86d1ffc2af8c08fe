// A bank on two spaces: the accounts, and a receipt for each transfer.
import { isRefused } from '@quorate/shards';

export const records = {
  account: {
    apply(account, { open, add }) {
      if (open !== undefined) return { record: account ?? { balance: open } };
      if (account === undefined) return { refuse: 'no such account' };
      if (account.balance + add < 0) return { refuse: 'insufficient funds' };
      return { record: { balance: account.balance + add } };
    },
  },
  // A receipt keeps the first result that it is given.
  receipt: { apply: (first, result) => ({ record: first ?? result, reply: first ?? result }) },
};

export async function openBank(node) {
  const accounts = await node.createSpace('accounts', { records: 'account' });
  const receipts = await node.createSpace('receipts', { records: 'receipt' });

  /** Resolves with "done" or the reason for a refusal. After an error, call it again with the same token, at any node. */
  async function transfer(token, { from, to, amount }) {
    try {
      await node.transact([
        receipts.step(token, 'done', { ifVersion: 0 }),
        accounts.step(from, { add: -amount }),
        accounts.step(to, { add: amount }),
      ]);
      return 'done';
    } catch (error) {
      if (!isRefused(error)) throw error;
      const [{ cause, reason }] = error.refusals;
      if (cause === 'version') return (await receipts.read(token)).record;
      // A refusal gets a receipt too, or an earlier attempt that is still in flight could succeed after it.
      return receipts.execute(token, reason);
    }
  }

  /** A scan is no snapshot, so these balances need not add up while transfers run. */
  async function list() {
    const found = [];
    for await (const { key, record } of accounts.scan()) found.push({ name: key, balance: record.balance });
    return found;
  }

  /** Adds up the balances as they all were at one moment. */
  async function audit() {
    const keys = (await list()).map(({ name }) => accounts.key(name));
    const read = await node.readTogether(keys);
    // Money may have gone to an account that was opened after the first scan.
    if ((await list()).length > keys.length) return audit();
    return { accounts: keys.length, total: read.reduce((sum, { record }) => sum + record.balance, 0) };
  }

  return {
    open: (name) => accounts.execute(name, { open: 100 }),
    transfer,
    list,
    audit,
    partitions: () => accounts.partitions(),
  };
}
