import type { ShardNode, SpaceOf } from '@quorate/shards';

interface Account {
  readonly balance: number;
  readonly note: string;
}

/** Adds to the balance, and replaces the note if it has one. */
interface Change {
  readonly amount: number;
  readonly note?: string;
}

/** The kinds of records of the study. */
export const records: { readonly account: { apply(account: Account | undefined, change: Change): { record: Account } } } = {
  account: {
    apply: (account, { amount, note = account?.note ?? '' }) => ({
      record: { balance: (account?.balance ?? 0) + amount, note },
    }),
  },
};

export type Bank = ShardNode<typeof records>;
export type Accounts = SpaceOf<typeof records.account>;

/** Returns the key of an account. Keys sort like the numbers. */
export function keyOf(account: number): string {
  return String(account).padStart(8, '0');
}

/** Returns the value of a metric without labels. */
export function metricOf(node: Pick<Bank, 'metrics'>, name: string): number {
  const value = new RegExp(`^quorate_node_${name} (.+)$`, 'mu').exec(node.metrics())?.[1];
  if (value === undefined) throw new Error(`the node has no metric ${name}`);
  return Number(value);
}
