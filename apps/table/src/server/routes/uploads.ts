import { randomUUID } from 'node:crypto';
import { PassThrough } from 'node:stream';
import { readSpaceBackup, restoreFrom, shardsOf } from '@quorate/server/internal';
import type { SavedSpace } from '@quorate/server/internal';
import { placementTags, withPlacement } from '../../backup/placement-override.ts';
import { serviceName } from '../../backup/service-name.ts';
import { ApiError } from '../../errors.ts';
import type { ServerContext } from '../server-context.ts';
import { RouteError } from './route-errors.ts';

interface Upload {
  readonly stream: PassThrough;
  readonly aborter: AbortController;
  /** Resolves with a function that returns the answer to the last request, or throws the error. */
  readonly ended: Promise<() => object>;
  received: number;
  /** Runs between two requests. */
  timer: { cancel(): void } | undefined;
}

const maxUploads = 2;
const idleTimeoutMs = 60_000;

/**
 * Restores backups while they arrive. A file comes in many requests, so that each can be signed, and stays within the limits of time and size
 * that the listener and proxies set.
 */
export class Uploads {
  readonly #context: ServerContext;
  readonly #uploads = new Map<string, Upload>();

  constructor(context: ServerContext) {
    this.#context = context;
  }

  begin(body: Buffer): object {
    const { tables, placement } = requestOf(body);
    const tags = placement && asRequest(() => placementTags(placement));
    if (this.#uploads.size >= maxUploads)
      throw new RouteError(
        429,
        'E_OVERLOADED',
        `this node is already restoring ${maxUploads} backups. Use another node, or try again in a minute.`,
      );
    const [id, stream, aborter] = [randomUUID(), new PassThrough(), new AbortController()];
    const adapt = (space: SavedSpace): SavedSpace => (tags === undefined ? space : asRequest(() => withPlacement(space, tags)));
    const restore = async (): Promise<object> => {
      const backup = await readSpaceBackup(stream, 'the received backup', serviceName);
      const options = { signal: aborter.signal, ...(tables && { spaces: tables }) };
      const { spaces = [], clusterId } = await restoreFrom(shardsOf(this.#context.node), backup, adapt, options);
      this.#context.logger.info('restored a backup', { cluster: clusterId, tables: spaces.length });
      return { tables: spaces.map(({ name }) => name) };
    };
    const ended = restore().then(
      (answer) => () => answer,
      (error: unknown) => () => {
        throw error;
      },
    );
    this.#uploads.set(id, { stream, aborter, ended, received: 0, timer: this.#expire(id) });
    return { id };
  }

  /** Takes the next chunk of the file, and resolves when there is room for another. An empty one ends the file. */
  async add(id: string, offset: string | null, chunk: Buffer): Promise<object> {
    const upload = this.#find(id);
    const { stream, ended, received, timer } = upload;
    if (timer === undefined || offset !== String(received))
      throw new RouteError(409, 'E_REQUEST_FORM', `send one chunk at a time. The next has ?offset=${received}.`);
    timer.cancel();
    upload.timer = undefined;
    upload.received += chunk.length;
    const written = new Promise<undefined>((resolve) => {
      if (chunk.length === 0) stream.end();
      else stream.write(chunk, () => resolve(undefined));
    });
    const answer = await Promise.race([ended, written]);
    if (answer !== undefined) this.#uploads.delete(id);
    else if (this.#uploads.has(id)) upload.timer = this.#expire(id);
    return answer?.() ?? {};
  }

  /** Resolves once the restore has ended. If its file was complete, it may have succeeded. */
  async cancel(id: string): Promise<object> {
    const { stream, aborter, ended, timer } = this.#find(id);
    this.#uploads.delete(id);
    timer?.cancel();
    aborter.abort();
    stream.destroy(new RouteError(409, 'E_ABORTED', 'the restore was canceled.'));
    await ended;
    return {};
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#uploads.keys()].map((id) => this.cancel(id)));
  }

  #expire(id: string): Upload['timer'] {
    const { host, logger } = this.#context;
    return host.at(host.monotonicMs() + idleTimeoutMs, () => {
      logger.warn('a restore was canceled, because its client sent nothing for a minute');
      void this.cancel(id);
    });
  }

  #find(id: string): Upload {
    const upload = this.#uploads.get(id);
    if (upload !== undefined) return upload;
    const text = "this node runs no such restore. Restore again, through one node's own URL and without pausing for a minute.";
    throw new RouteError(404, 'E_ABORTED', text);
  }
}

function requestOf(body: Buffer): { readonly tables?: string[]; readonly placement?: string[] } {
  const problem = new RouteError(
    400,
    'E_REQUEST_FORM',
    'send a JSON object with the optional lists of strings "tables" and "placement".',
  );
  const isValid = ([name, list]: [string, unknown]): boolean =>
    ['tables', 'placement'].includes(name) &&
    Array.isArray(list) &&
    list.length > 0 &&
    list.every((one) => typeof one === 'string');
  let request: unknown;
  try {
    request = JSON.parse(body.toString());
  } catch {
    throw problem;
  }
  if (typeof request !== 'object' || request === null || !Object.entries(request).every(isValid)) throw problem;
  return request;
}

function asRequest<T>(check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw error instanceof ApiError ? new RouteError(400, 'E_PLACEMENT', error.message) : error;
  }
}
