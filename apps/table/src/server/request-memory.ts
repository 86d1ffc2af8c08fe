const mib = 2 ** 20;
/** A request is on the heap several times: as JSON, as items, as entries of indexes and as commands. */
const heapPerBodyByte = 8;
/** The heap that the response to an operation may need. Other operations return one item at most. */
const responseBytes: ReadonlyMap<string, number> = new Map([
  ['BatchGetItem', 16 * mib],
  ['TransactGetItems', 8 * mib],
  ['Query', 2 * mib],
  ['Scan', 2 * mib],
]);
const itemBytes = 400 * 1024;
/** The shortest JSON of a key, which bounds the number of items that a request can ask for. */
const minKeyBytes = 16;

/** The limits on a node's requests. They are DynamoDB's, or the defaults, from about 600 MiB of heap on. */
export interface RequestLimits {
  /** For all requests that have arrived and are not answered. */
  readonly maxInFlight: { readonly requests: number; readonly bytes: number };
  readonly maxBodyBytes: number;
  readonly maxJsonValues: number;
  readonly maxBatchBytes: number;
  /** The heap for the running requests of one size of response. */
  readonly runningBytes: number;
}

/** Sizes the limits by the heap that an empty node leaves free. */
export function requestLimits(spareHeapBytes: number): RequestLimits {
  const within = (min: number, divisor: number, max: number): number =>
    Math.floor(Math.min(Math.max(min, spareHeapBytes / divisor), max));
  return {
    maxInFlight: { requests: within(256, 65_536, 4096), bytes: within(16 * mib, 8, 64 * mib) },
    maxBodyBytes: within(2 * mib, 8, Infinity),
    // The default is just above what one item can have, which is 204 800 list elements with a brace and a comma each.
    maxJsonValues: within(20_000, 512, 500_000),
    maxBatchBytes: within(mib, 16, 16 * mib),
    runningBytes: spareHeapBytes / 8,
  };
}

interface Queue {
  runningBytes: number;
  readonly waiting: { readonly bytes: number; readonly start: () => void }[];
}

/**
 * Runs only as many requests at a time as fit into the heap; the limit on requests in flight bounds those that wait. Each size of
 * response has its own queue, so that a client's large reads do not hold up everybody's writes.
 */
export class RequestQueues {
  readonly #maxBytes: number;
  readonly #queues = new Map<number, Queue>();

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  async run<Result>(operation: string, bodyBytes: number, call: () => Promise<Result>): Promise<Result> {
    const size = responseBytes.get(operation) ?? itemBytes;
    const bytes = Math.max(
      operation.includes('GetItem') ? Math.min(size, itemBytes * Math.ceil(bodyBytes / minKeyBytes)) : size,
      heapPerBodyByte * bodyBytes,
    );
    let queue = this.#queues.get(size);
    if (queue === undefined) this.#queues.set(size, (queue = { runningBytes: 0, waiting: [] }));
    const { waiting } = queue;
    if (waiting.length > 0 || !this.#take(queue, bytes)) await new Promise<void>((start) => void waiting.push({ bytes, start }));
    try {
      return await call();
    } finally {
      queue.runningBytes -= bytes;
      while (waiting[0] !== undefined && this.#take(queue, waiting[0].bytes)) waiting.shift()?.start();
    }
  }

  #take(queue: Queue, bytes: number): boolean {
    if (queue.runningBytes > 0 && queue.runningBytes + bytes > this.#maxBytes) return false;
    queue.runningBytes += bytes;
    return true;
  }
}
