import { setTimeout as sleep } from 'node:timers/promises';
import { SeededRandom } from '../../oracle/seeded-random.ts';
import { type Documents, range } from './aws-sdk.ts';
import { attributes, index, keySchema } from './table-definitions.ts';

export const TableName = 'bank';
export const accounts = range(30).map((number) => `account-${number}`);
export const openingBalance = 100;

/** Accounts and the records of transfers share a table and its index, so each transfer moves two index entries and adds one. */
export const bankTable = {
  TableName,
  BillingMode: 'PAY_PER_REQUEST',
  AttributeDefinitions: attributes({ id: 'S', kind: 'S', amount: 'N' }),
  KeySchema: keySchema('id'),
  GlobalSecondaryIndexes: [index('by-amount', ['kind', 'amount'])],
};

export interface Transfer {
  readonly id: string;
  readonly payer: string;
  readonly payee: string;
  readonly amount: number;
}

/** What the customers and the auditor of the bank have seen. */
export interface Observations {
  readonly acknowledged: Transfer[];
  /** Refused for lack of money after an attempt with an unknown outcome, which may still have taken effect. */
  readonly uncertain: Transfer[];
  /** The sum of all balances at each audit. */
  readonly totals: number[];
  refused: number;
  repeated: number;
  longestPauseMs: number;
  slowestMs: number;
}

interface Failure extends Error {
  readonly code?: string;
  readonly CancellationReasons?: { Code: string }[];
}

const brokenConnection = new Set(['ECONNREFUSED', 'ECONNRESET', 'EPIPE']);
const transient = new Set(['InternalServerError', 'ServiceUnavailable', 'ThrottlingException', 'TransactionConflictException']);
const backoffMs = 10;

function hasReason(error: unknown, code: string): boolean {
  return (error as Failure).CancellationReasons?.some(({ Code }) => Code === code) ?? false;
}

function isTransient(error: unknown): boolean {
  const { name, code = '' } = error as Failure;
  return transient.has(name) || brokenConnection.has(code) || hasReason(error, 'TransactionConflict');
}

/** The record is counted up and has no condition, so nothing but the token keeps a repeated transfer from taking effect again. */
function requestFor({ id, payer, payee, amount }: Transfer): object {
  const update = (key: string, UpdateExpression: string, ExpressionAttributeValues: object, ConditionExpression?: string) => ({
    Update: { TableName, Key: { id: key }, UpdateExpression, ExpressionAttributeValues, ConditionExpression },
  });
  const record = { ':amount': amount, ':kind': 'transfer', ':memo': 'x'.repeat(300), ':one': 1 };
  return {
    ClientRequestToken: id,
    TransactItems: [
      update(payer, 'SET amount = amount - :amount', { ':amount': amount }, 'amount >= :amount'),
      update(payee, 'SET amount = amount + :amount', { ':amount': amount }),
      update(id, 'SET kind = :kind, amount = :amount, memo = :memo ADD applied :one', record),
    ],
  };
}

/** Customers who transfer money, and an auditor. Each repeats a failed call at the next node, as behind a load balancer. */
export class Bank {
  readonly seen: Observations = {
    acknowledged: [],
    uncertain: [],
    totals: [],
    refused: 0,
    repeated: 0,
    longestPauseMs: 0,
    slowestMs: 0,
  };
  private readonly nodes: readonly Documents[];
  private isOpen = true;
  private turn = 0;
  private lastAcknowledgedMs: number | undefined;

  constructor(nodes: readonly Documents[]) {
    this.nodes = nodes;
  }

  /** Runs until `close`, and rejects at the first error that a client need not expect. */
  async run(customers: number): Promise<void> {
    await Promise.all([this.audit(), ...range(customers).map((customer) => this.keepTransferring(customer))]);
  }

  /** Starts no further transfers. Those under way are repeated until they have an outcome. */
  close(): void {
    this.isOpen = false;
  }

  private async keepTransferring(customer: number): Promise<void> {
    const random = new SeededRandom(`customer ${customer}`);
    for (let count = 0; this.isOpen; count++) {
      const payer = random.pick(...accounts);
      const payee = random.pick(...accounts.filter((account) => account !== payer));
      const transfer = { id: `transfer-${customer}-${count}`, payer, payee, amount: 1 + random.below(40) };
      const isDone = await this.transfer(transfer);
      // As if the answer had been lost. The repetition must succeed even if the payer has no money left.
      if (isDone && random.oneIn(10)) await this.call((node) => node.transactWrite(requestFor(transfer)));
    }
  }

  private async transfer(transfer: Transfer): Promise<boolean> {
    const { seen } = this;
    const startedMs = performance.now();
    let attempts = 0;
    try {
      await this.call((node) => (attempts++, node.transactWrite(requestFor(transfer))));
    } catch (error) {
      if (!hasReason(error, 'ConditionalCheckFailed')) throw error;
      if (attempts > 1) seen.uncertain.push(transfer);
      seen.refused++;
      return false;
    }
    const nowMs = performance.now();
    seen.acknowledged.push(transfer);
    if (attempts > 1) seen.repeated++;
    seen.longestPauseMs = Math.max(seen.longestPauseMs, nowMs - (this.lastAcknowledgedMs ?? nowMs));
    seen.slowestMs = Math.max(seen.slowestMs, nowMs - startedMs);
    this.lastAcknowledgedMs = nowMs;
    return true;
  }

  private async audit(): Promise<void> {
    const TransactItems = accounts.map((id) => ({ Get: { TableName, Key: { id } } }));
    while (this.isOpen) {
      const { Responses } = await this.call((node) => node.transactGet({ TransactItems }));
      this.seen.totals.push((Responses as { Item: { amount: number } }[]).reduce((sum, { Item }) => sum + Item.amount, 0));
    }
  }

  private async call<Result>(attempt: (node: Documents) => Promise<Result>): Promise<Result> {
    const deadlineMs = performance.now() + 60_000;
    for (let position = this.turn++; ; position++) {
      try {
        return await attempt(this.nodes[position % this.nodes.length]);
      } catch (error) {
        if (!isTransient(error) || performance.now() > deadlineMs) throw error;
        await sleep(backoffMs);
      }
    }
  }
}
