import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { assert, vi } from 'vitest';
import { type Answer, answerTo, send } from './answers.ts';
import { type Call, tables } from './item-calls.ts';
import { type Difference, knownDifferences } from './known-differences.ts';
import type { Json } from './values.ts';

/** How long a read that may be stale is repeated before its answer counts. */
const staleMs = 200;

/** Sends each call to the service and to dynalite, and collects the differences. */
export class Comparison {
  /** The differences that are not among the known ones. */
  readonly unexplained: Difference[] = [];
  /** How often both sides agreed, by the operation and whether it succeeded, as in "Query 200". */
  readonly agreements = new Map<string, number>();
  /** How often each known difference occurred. */
  readonly explained = new Map<string, number>();
  private readonly nextNode: () => string;
  private readonly dynalite: string;

  constructor(nextNode: () => string, dynalite: string) {
    this.nextNode = nextNode;
    this.dynalite = dynalite;
  }

  async compare(call: Call): Promise<void> {
    const [ours, theirs] = await Promise.all([this.observe(this.nextNode(), call), this.observe(this.dynalite, call)]);
    const difference = { ...call, ours, theirs };
    const findReason = () => knownDifferences.find(({ covers }) => covers(difference))?.reason;
    const agrees = () => isDeepStrictEqual(difference.ours, theirs);
    const mayBeStale = call.request['ConsistentRead'] === false && ours.status === 200 && theirs.status === 200;
    const deadlineMs = performance.now() + (mayBeStale ? staleMs : 0);
    while (!agrees() && findReason() === undefined && performance.now() < deadlineMs) {
      await sleep(10);
      difference.ours = await this.observe(this.nextNode(), call);
    }
    if (agrees()) return count(this.agreements, `${call.operation} ${ours.status}`);
    const reason = findReason();
    if (reason === undefined) this.unexplained.push(difference);
    else count(this.explained, reason);
    await this.copyItem(call);
  }

  /** The answer to a call. That of a successful write includes the item that it leaves behind. */
  private async observe(url: string, call: Call): Promise<Answer> {
    const answer = await answerTo(url, call);
    if (answer.status !== 200) return answer;
    if (url === this.dynalite && /^(?:Create|Update|Delete)Table$/.test(call.operation)) await this.untilSettled(call);
    const read = readOfWritten(call);
    return read === undefined
      ? answer
      : { ...answer, result: { ...answer.result, stored: (await send(url, read)).result?.['Item'] } };
  }

  /** dynalite finishes a change to a table after it has answered. */
  private async untilSettled({ request: { TableName } }: Call): Promise<void> {
    const describe = async () =>
      JSON.stringify(await send(this.dynalite, { operation: 'DescribeTable', request: { TableName } }));
    await vi.waitFor(async () => assert.notMatch(await describe(), /CREATING|UPDATING|DELETING/), {
      timeout: 10_000,
      interval: 5,
    });
  }

  /** Gives dynalite our item after a write that differed, so that one difference causes no others. */
  private async copyItem(call: Call): Promise<void> {
    const read = readOfWritten(call);
    const { result } = read === undefined ? {} : await send(this.nextNode(), read);
    if (read === undefined || result === undefined) return;
    const [{ TableName, Key }, { Item }] = [read.request, result];
    const [operation, request] = Item === undefined ? ['DeleteItem', { TableName, Key }] : ['PutItem', { TableName, Item }];
    const { status, message } = await send(this.dynalite, { operation, request });
    assert.equal(status, 200, message);
  }
}

function count(counts: Map<string, number>, name: string): void {
  counts.set(name, (counts.get(name) ?? 0) + 1);
}

function readOfWritten({ operation, request }: Call): Call | undefined {
  const table = tables.find(({ TableName }) => TableName === request['TableName']);
  if (table === undefined || !/^(?:Put|Update|Delete)Item$/.test(operation)) return undefined;
  const given = (request['Item'] ?? request['Key']) as Json;
  const Key = Object.fromEntries(Object.keys(table.key).map((name) => [name, given[name]]));
  return { operation: 'GetItem', request: { TableName: table.TableName, Key, ConsistentRead: true } };
}
