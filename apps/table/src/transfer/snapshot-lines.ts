import type { IncomingMessage } from 'node:http';
import { CommandError } from '@quorate/server/service';
import { callAnyNode, RouteFailure } from './route-calls.ts';
import type { TableClient } from './table-client.ts';

/** Whole lines of an export, and their number. */
export interface Lines {
  readonly text: Buffer;
  readonly count: number;
}

/** The download of a snapshot has broken off. Another cannot continue it. */
export class BrokenSnapshot extends CommandError {
  constructor(cause: string) {
    const advice = 'Export again when all nodes are up. Use --file, because a snapshot ends if nothing reads it for a minute.';
    super('E_TABLE', `the snapshot broke off (${cause}), so the export is incomplete. ${advice}`, 74);
  }
}

const ofOlderNodes = ['E_ROUTE', 'E_VERSION'];
const olderNodeText =
  'a node runs a release without snapshots. Upgrade all nodes, or add --serializable for an export that is no snapshot.';

/** Resolves with the items of a table at one moment. */
export async function snapshotLines(client: TableClient, table: string): Promise<AsyncIterable<Lines>> {
  const request = { method: 'GET', path: `/v1/export?table=${encodeURIComponent(table)}`, timeoutMs: 60_000 };
  for (const backOff = client.backoff(); ;)
    try {
      return linesOf((await callAnyNode(client, request, ['E_NO_SPACE', 'E_PERMISSION', ...ofOlderNodes])).response);
    } catch (error) {
      if (!(error instanceof RouteFailure)) throw error;
      if (ofOlderNodes.includes(error.code)) throw new CommandError('E_TABLE', olderNodeText, 74);
      if (error.code === 'E_PERMISSION') throw new CommandError('E_TABLE_DENIED', error.message, 78);
      if (error.code === 'E_NO_SPACE') throw deletedTable(table);
      if (await backOff()) continue;
      const advice =
        error.code === 'E_CONFLICT'
          ? 'Try again with fewer writes.'
          : 'Without a quorum, only an export with --serializable works.';
      throw new CommandError('E_TABLE', `no node could take a snapshot (${error.message}). ${advice}`, 74);
    }
}

export function deletedTable(table: string): CommandError {
  return new CommandError('E_TABLE', `the table ${table} was deleted during the export. Export it again.`, 74);
}

async function* linesOf(response: IncomingMessage): AsyncIterable<Lines> {
  let [rest, Count] = [Buffer.alloc(0), 0];
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      const bytes = Buffer.concat([rest, chunk]);
      let [end, count] = [0, 0];
      for (let i = bytes.indexOf('\n', rest.length); i >= 0; i = bytes.indexOf('\n', end)) [end, count] = [i + 1, count + 1];
      [rest, Count] = [bytes.subarray(end), Count + count];
      if (count > 0) yield { text: bytes.subarray(0, end), count };
    }
  } catch (error) {
    throw new BrokenSnapshot((error as Error).message);
  }
  if (rest.toString() !== JSON.stringify({ Count })) throw new BrokenSnapshot('its end is missing');
}
