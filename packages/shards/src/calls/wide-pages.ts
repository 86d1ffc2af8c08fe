import { TransferSize } from '@quorate/runtime/internal';
import type { NodeContext } from '@quorate/groups/assembly';
import type { Done } from '../errors.ts';
import type { PageQuery } from '../format/queries.ts';
import type { Page } from './reads.ts';

/** More records would keep the serving node from its other work for too long. */
const maxEntries = 32_768;

/** Reads a page that may be larger than `query` says, but has at most `limit` records. */
export type WidePageReader = (query: PageQuery, done: Done<Page>, limit?: number) => void;

/** Enlarges the successive pages of one reader on a long link. They cannot overlap, because each begins where the last has ended. */
export function widePages(
  { host, readAhead }: Pick<NodeContext, 'host' | 'readAhead'>,
  read: (query: PageQuery, done: Done<Page>) => void,
): WidePageReader {
  let size: TransferSize | undefined;
  return (query, done, limit = Number.POSITIVE_INFINITY) => {
    const extraBytes = Math.max(0, Math.min((size?.bytes ?? 0) - query.maxBytes, readAhead.freeBytes));
    const maxBytes = query.maxBytes + extraBytes;
    const count = Math.min(limit, maxEntries, Math.floor((query.maxEntries * maxBytes) / query.maxBytes));
    const askedMs = host.monotonicMs();
    readAhead.freeBytes -= extraBytes;
    read({ ...query, maxBytes, maxEntries: count }, (error, page) => {
      readAhead.freeBytes += extraBytes;
      const entries = page?.entries ?? [];
      const bytes = entries.reduce((sum, [key, record]) => sum + key.length + record.bytes.length, 0);
      // A page that is not full may have ended its partition, and the next partition may be at another distance.
      size = bytes >= maxBytes || entries.length >= count ? (size ?? new TransferSize(0)) : undefined;
      size?.measure(maxBytes, host.monotonicMs() - askedMs);
      done(error, page);
    });
  };
}
