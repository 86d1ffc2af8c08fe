import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { NodeId } from '../identifiers.ts';
import { channels } from '../network/node-network.ts';
import type { NodeNetwork } from '../network/node-network.ts';
import { Exchange } from './exchange.ts';
import type { Answered, Serve } from './exchange.ts';

/** Serves a request, and calls `reply` once, now or later: with an error, or with plain data and optional bytes. */
export type RequestHandler<Body, Reply> = (
  body: Body,
  reply: (result: Reply | ConsensusError, bytes?: Uint8Array) => void,
  from: NodeId,
  bytes: Uint8Array,
) => void;

/** Receives either an error, or the reply and its bytes. */
export type Replied<Reply> = (error: ConsensusError | undefined, reply: Reply | undefined, bytes: Uint8Array) => void;

const nothing = new Uint8Array(0);
/** A zero byte ends the JSON of a message, which never contains one. Raw bytes follow. */
const separatorBytes = 1;

/** Named requests between nodes for rare work, such as reports and backups. Bodies and replies are plain data. */
export class NodeRequests {
  private readonly host: Host;
  private readonly self: NodeId;
  private readonly exchange: Exchange;
  private readonly handlers = new Map<string, RequestHandler<never, unknown>>();

  constructor(host: Host, network: NodeNetwork, self: NodeId) {
    this.host = host;
    this.self = self;
    this.exchange = new Exchange(host, network, { channel: channels.requests, lane: 'log' }, this.dispatch);
  }

  /** Sets the handler of a request. */
  serve<Body, Reply>(name: string, handler: RequestHandler<Body, Reply>): void {
    this.handlers.set(name, handler);
  }

  /**
   * Sends a request once, with up to 16 MiB of `bytes`. It fails with `E_UNAVAILABLE` if the node is down, and with `E_LINK_LOST` or `E_TIMEOUT`
   * if no reply arrives. A request to this node itself has no deadline but that of its handler. `done` is never called within this call.
   */
  ask<Reply>(
    node: NodeId,
    name: string,
    body: unknown,
    deadlineMs: number,
    done: Replied<Reply>,
    bytes: Uint8Array = nothing,
  ): void {
    const request = encode({ name, body }, bytes);
    const answered: Answered = (error, response) => {
      const message = response && decode(response);
      const problem = error ?? (message ? undefined : new ConsensusError('E_PROTOCOL', 'a reply cannot be decoded.', 'unknown'));
      this.host.endOfTurn(() => done(problem, message?.body as Reply | undefined, message?.bytes ?? nothing));
    };
    if (node !== this.self) return this.exchange.ask(node, [request], deadlineMs, answered);
    return this.host.endOfTurn(() =>
      this.dispatch(node, request, (response) =>
        response instanceof ConsensusError ? answered(response, undefined) : answered(undefined, response[0]),
      ),
    );
  }

  /** Fails the pending requests. */
  close(): void {
    this.exchange.close();
  }

  private readonly dispatch: Serve = (from, request, respond) => {
    const message = decode(request);
    if (message === undefined) return false;
    const handler = this.handlers.get(message.name ?? '');
    const reply = (result: unknown, bytes: Uint8Array = nothing): void =>
      respond(result instanceof ConsensusError ? result : [encode({ body: result }, bytes)]);
    if (handler === undefined)
      reply(new ConsensusError('E_VERSION', `the node does not know the request ${message.name}. Upgrade it.`, 'not-applied'));
    else handler(message.body as never, reply, from, message.bytes);
    return true;
  };
}

function encode(fields: { readonly name?: string; readonly body: unknown }, bytes: Uint8Array): Uint8Array {
  const json = encodeText(JSON.stringify(fields));
  const message = new Uint8Array(json.length + separatorBytes + bytes.length);
  message.set(json);
  message.set(bytes, json.length + separatorBytes);
  return message;
}

function decode(
  message: Uint8Array,
): { readonly name?: string; readonly body?: unknown; readonly bytes: Uint8Array } | undefined {
  const end = message.indexOf(0);
  if (end < 0) return undefined;
  try {
    return { ...(JSON.parse(decodeText(message.subarray(0, end)) ?? '') as object), bytes: message.subarray(end + 1) };
  } catch {
    return undefined; // JSON.parse throws only on malformed input.
  }
}
