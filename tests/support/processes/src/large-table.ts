import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

interface Item {
  readonly id: { readonly S: string };
  readonly data: { readonly B: string };
}

interface Answer {
  readonly UnprocessedItems?: Readonly<Record<string, object>>;
  readonly Items?: readonly Item[];
  readonly LastEvaluatedKey?: object;
}

/** Values are slices of this text, so they cost nothing to make or to compare. It is too long for an engine to compress them. */
const pool = randomBytes(12 * 2 ** 20).toString('base64');
const itemsPerBatch = 25;
const batchesInFlight = 3;
const retryForMs = 120_000;
const passing = /ThrottlingException|TransactionConflict|ServiceUnavailable|InternalServerError|fetch failed|terminated/u;

/** A table of `quorate-table` with incompressible items, numbered from 0, whose content follows from their number. */
export class LargeTable {
  readonly name = 'large';
  /** The items below this number have been written, or are being written. */
  count = 0;
  private readonly characters: number;

  constructor(itemBytes: number) {
    this.characters = 4 * Math.ceil(itemBytes / 3);
  }

  async create(url: string): Promise<void> {
    const KeySchema = [{ AttributeName: 'id', KeyType: 'HASH' }];
    const AttributeDefinitions = [{ AttributeName: 'id', AttributeType: 'S' }];
    await this.call([url], 'CreateTable', {
      TableName: this.name,
      BillingMode: 'PAY_PER_REQUEST',
      KeySchema,
      AttributeDefinitions,
    });
  }

  /** Adds items through these nodes for as long as `goesOn` returns true. */
  async grow(urls: readonly string[], goesOn: () => boolean, inFlight: number = batchesInFlight): Promise<void> {
    const keepWriting = async (): Promise<void> => {
      while (goesOn()) await this.writeBatch(urls, (this.count += itemsPerBatch) - itemsPerBatch);
    };
    await Promise.all(Array.from({ length: inFlight }, keepWriting));
  }

  /** Scans the table at a node, and throws unless it has exactly the items that were written. */
  async compare(url: string, ConsistentRead = true): Promise<void> {
    const seen = new Set<string>();
    const scan = async (Segment: number): Promise<void> => {
      const request = { TableName: this.name, ConsistentRead, Segment, TotalSegments: batchesInFlight };
      let page: Answer = {};
      do {
        page = await this.call([url], 'Scan', { ...request, ExclusiveStartKey: page.LastEvaluatedKey });
        for (const { id, data } of page.Items ?? []) {
          if (seen.has(id.S) || !(Number(id.S) < this.count) || data.B !== this.item(Number(id.S)).data.B)
            throw new Error(`the item ${id.S} at ${url} is repeated, unknown or changed`);
          seen.add(id.S);
        }
      } while (page.LastEvaluatedKey !== undefined);
    };
    await Promise.all(Array.from({ length: batchesInFlight }, (_, segment) => scan(segment)));
    if (seen.size !== this.count) throw new Error(`${url} has ${seen.size} of ${this.count} items`);
  }

  /** Calls the API, and after an error that a client should expect, calls it again at the next node. */
  async call(urls: readonly string[], operation: string, request: object): Promise<Answer> {
    const init = { method: 'POST', headers: { 'x-amz-target': `DynamoDB_20120810.${operation}` }, body: JSON.stringify(request) };
    const deadlineMs = performance.now() + retryForMs;
    for (let turn = Math.floor(Math.random() * urls.length); ; turn++)
      try {
        const response = await fetch(urls[turn % urls.length] ?? '', init);
        if (!response.ok) throw new Error(`${operation}: ${await response.text()}`);
        return (await response.json()) as Answer;
      } catch (error) {
        if (!passing.test(String(error)) || performance.now() > deadlineMs) throw error;
        await sleep(50);
      }
  }

  private item(number: number): Item {
    const start = (4 * 1_000_003 * number) % (pool.length - this.characters);
    return { id: { S: String(number) }, data: { B: pool.slice(start, start + this.characters) } };
  }

  private async writeBatch(urls: readonly string[], first: number): Promise<void> {
    let puts: object | undefined = Array.from({ length: itemsPerBatch }, (_, i) => ({
      PutRequest: { Item: this.item(first + i) },
    }));
    const deadlineMs = performance.now() + retryForMs;
    for (;;) {
      const answer = await this.call(urls, 'BatchWriteItem', { RequestItems: { [this.name]: puts } });
      puts = answer.UnprocessedItems?.[this.name];
      if (puts === undefined) return;
      if (performance.now() > deadlineMs) throw new Error(`items from ${first} on stay unprocessed`);
      await sleep(50);
    }
  }
}
