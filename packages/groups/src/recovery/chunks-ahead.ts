import type { ConsensusError } from '@quorate/interface';
import { TransferSize } from '@quorate/runtime/internal';
import type { HostingContext } from '../node/hosting-context.ts';

/** Receives an error, a chunk, or neither at the end. */
export type GotChunk = (error: ConsensusError | undefined, chunk: Uint8Array | undefined) => void;

/**
 * Returns a function that passes on the chunks of `ask` in the order of their requests. On a long link it asks for chunks before they are
 * wanted, but only when one is taken, so a slow consumer keeps at most a window of them in memory.
 */
export function chunksAhead(
  { host, readAhead }: Pick<HostingContext, 'host' | 'readAhead'>,
  chunkBytes: number,
  ask: (got: GotChunk) => void,
): (got: GotChunk) => void {
  const size = new TransferSize(chunkBytes);
  const asked: { result?: Parameters<GotChunk>; got?: GotChunk }[] = [];
  let [inFlight, isOver] = [0, false];
  const askOne = (extraBytes: number): void => {
    const request: (typeof asked)[number] = {};
    const [askedMs, bytes] = [host.monotonicMs(), (inFlight += chunkBytes)];
    asked.push(request);
    readAhead.freeBytes -= extraBytes;
    ask((error, chunk) => {
      readAhead.freeBytes += extraBytes;
      inFlight -= chunkBytes;
      isOver ||= chunk?.length !== chunkBytes;
      if (!isOver) size.measure(bytes, host.monotonicMs() - askedMs);
      request.result = [error, chunk];
      request.got?.(error, chunk);
    });
  };
  const hasRoom = (): boolean => !isOver && (asked.length + 1) * chunkBytes <= size.bytes && readAhead.freeBytes >= chunkBytes;
  return (got) => {
    // A request also keeps the session open while a slow consumer takes the chunks that have arrived.
    if (inFlight === 0 || asked.length === 0) askOne(0);
    while (hasRoom()) askOne(chunkBytes);
    const first = asked.shift() as (typeof asked)[number];
    if (first.result === undefined) first.got = got;
    else got(...first.result);
  };
}
