import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import type { Shards } from '@quorate/shards/internal';
import { callTimeoutOf } from './context.ts';
import { ApiError } from './errors.ts';
import type { Write } from './storage/plans.ts';

/** The reply to the request `table-write`, whose body is the operation and whose bytes are the client's JSON. */
type Reply = { readonly result: object } | { readonly error: Pick<ApiError, 'type' | 'message' | 'fields'> };

/** Forwarded calls pass no listener's admission, so these two bound their memory. */
const [maxBytes, maxCalls] = [32 * 1024, 512];
/** The other node ends a call after its timeout, and its answer needs some time too. */
const replyMs = 1000;

/** Ends a write that has had no effect, so that its call is forwarded to `node`. */
export class Diverted extends Error {
  readonly node: number;

  constructor(node: number) {
    super('the write belongs to another node');
    this.node = node;
  }
}

/**
 * Sends calls that write a hot item of a table with indexes to one node, whose queue commits them in batches. If each node read the item and
 * wrote it back, all but one would fail in every round.
 */
export class WriteForwarding {
  readonly #shards: Shards;
  #serving = 0;
  #isStopped = false;

  /** `run` serves a call without forwarding it, and rejects only with an `ApiError`. */
  constructor(shards: Shards, run: (operation: string, json: unknown) => Promise<object>) {
    this.#shards = shards;
    shards.node.requests.serve<string, Reply>('table-write', (operation, reply, _from, bytes) => {
      if (this.#isStopped || this.#serving >= maxCalls)
        return reply(new ConsensusError('E_OVERLOADED', 'this node takes no more forwarded writes.', 'not-applied'));
      const answer = (body: Reply): void => {
        this.#serving -= 1;
        reply(body);
      };
      this.#serving += 1;
      return void run(operation, JSON.parse(decodeText(bytes) ?? '')).then(
        (result) => answer({ result }),
        ({ type, message, fields }: ApiError) => answer({ error: { type, message, fields } }),
      );
    });
  }

  /** Throws `Diverted` unless these writes belong here: at the leader of the oldest table's first partition, on which all nodes agree. */
  readonly divert = (hot: readonly Write[]): void => {
    const { node, ranges } = this.#shards;
    const space = Math.min(...hot.map(({ table }) => table.space.info().id));
    const group = node.directory.groups.get(ranges.find(space, '') ?? 0);
    const leader = group && node.router.nodeFor(group);
    if (leader !== undefined && leader !== node.self) throw new Diverted(leader);
  };

  /** Sends a call once. Resolves with undefined if it has certainly had no effect, as at a node of an older release. */
  forward(to: number, operation: string, json: unknown): Promise<object | undefined> {
    const { requests, host, electionTimeoutMs } = this.#shards.node;
    const bytes = encodeText(JSON.stringify(json));
    return new Promise((resolve, reject) => {
      if (bytes.length > maxBytes) return resolve(undefined);
      const answered = (error: ConsensusError | undefined, reply: Reply | undefined): void => {
        if (reply === undefined) return error?.outcome === 'not-applied' ? resolve(undefined) : reject(error);
        if ('result' in reply) return resolve(reply.result);
        return reject(new ApiError(reply.error.type, reply.error.message, reply.error.fields));
      };
      return requests.ask(
        to,
        'table-write',
        operation,
        host.monotonicMs() + callTimeoutOf(electionTimeoutMs) + replyMs,
        answered,
        bytes,
      );
    });
  }

  stop(): void {
    this.#isStopped = true;
  }
}
