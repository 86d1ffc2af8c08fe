import type { ServerResponse } from 'node:http';
import { at } from '@quorate/interface';
import { openSpaceBackup, pagesOf, shardsOf, takeSnapshot } from '@quorate/server/internal';
import { sendBackup } from '@quorate/server/service';
import type { SpaceImage } from '@quorate/server/internal';
import { serviceName } from '../../backup/service-name.ts';
import { decodeItem } from '../../values/item-codec.ts';
import type { ServerContext } from '../server-context.ts';
import { RouteError } from './route-errors.ts';

type Download = Parameters<typeof sendBackup>[0];

/** Each backup costs memory, because it keeps the old version of everything that changes while it is sent. */
const maxBackups = 2;
// These headers stop proxies from buffering a download or compressing it in blocks.
const headers = {
  'Content-Type': 'application/octet-stream',
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};

/** Sends backups and exports, each from a snapshot. The methods reject only before the response has begun. */
export class Downloads {
  readonly #context: ServerContext;
  #backups = 0;

  constructor(context: ServerContext) {
    this.#context = context;
  }

  /** Sends a backup of the named tables, or without names of all. */
  async backup(response: ServerResponse, tables: readonly string[]): Promise<object> {
    if (this.#backups >= maxBackups)
      throw new RouteError(
        429,
        'E_OVERLOADED',
        `this node is already sending ${maxBackups} backups. Use another node, or try again later.`,
      );
    this.#backups++;
    try {
      const options = { ...this.#waitFor(response), ...(tables.length > 0 && { spaces: tables }) };
      return await this.#send(response, await openSpaceBackup(shardsOf(this.#context.node), serviceName, options));
    } finally {
      this.#backups--;
    }
  }

  async export(response: ServerResponse, table: string): Promise<object> {
    if (table === '') throw new RouteError(400, 'E_REQUEST_FORM', "add a table's name, as in /v1/export?table=NAME.");
    const snapshot = await takeSnapshot(shardsOf(this.#context.node), { spaces: [table], ...this.#waitFor(response) });
    return this.#send(response, { close: () => snapshot.close(), [Symbol.asyncIterator]: () => linesOf(at(snapshot.images, 0)) });
  }

  /** The time for a snapshot stays below the minute for which the subcommands wait for an answer. Taking it pauses writers, so it ends with its client. */
  #waitFor(response: ServerResponse): { timeoutMs: number; signal: AbortSignal } {
    const gone = new AbortController();
    if (response.destroyed) gone.abort();
    else response.once('close', () => gone.abort());
    const timeoutMs = Math.min(50_000, Math.max(10_000, 30 * shardsOf(this.#context.node).node.electionTimeoutMs));
    return { timeoutMs, signal: gone.signal };
  }

  async #send(response: ServerResponse, download: Download): Promise<object> {
    if (!response.destroyed) response.writeHead(200, headers).flushHeaders();
    if (response.req.method === 'HEAD') response.end();
    if (response.destroyed || response.writableEnded) download.close();
    else
      await sendBackup(download, response).catch((error: unknown) =>
        this.#context.logger.warn('a backup transfer ended before it was complete', { reason: (error as Error).message }),
      );
    return {};
  }
}

/** The count at the end has no line break. It shows that nothing is missing, also through a proxy that hides a broken connection. */
async function* linesOf(image: SpaceImage): AsyncGenerator<Uint8Array, void> {
  let Count = 0;
  // The keys of items begin with the byte 0.
  for await (const { entries } of pagesOf(image, '\u0001')) {
    Count += entries.length;
    yield Buffer.from(entries.map(([, { bytes }]) => `${JSON.stringify({ Item: decodeItem(bytes) })}\n`).join(''));
  }
  yield Buffer.from(JSON.stringify({ Count }));
}
