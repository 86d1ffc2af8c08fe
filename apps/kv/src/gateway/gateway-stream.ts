import { frameHeadBytes } from '../etcd/grpc-frame.ts';
import type { RpcStream, StreamListener } from '../grpc/rpc-server.ts';
import { Code, statusOf } from '../grpc/rpc-status.ts';
import type { RpcStatus } from '../grpc/rpc-status.ts';
import type { GatewayCall } from './gateway-call.ts';
import { JsonPrinter } from './json-printer.ts';

const requestsPerTurn = 256;

/** A stream whose requests came in one body, and whose responses are lines of JSON. */
export class GatewayStream implements RpcStream {
  readonly path: string;
  readonly token: string | undefined;
  readonly commonName: string | undefined;
  readonly requiresLeader: boolean;
  private readonly call: GatewayCall;
  private requests: Iterator<Uint8Array, void> | undefined;
  private listener: StreamListener | undefined;
  /** The only response of Lock or Campaign. */
  private response = '';
  private isPaused = false;
  private isOver = false;

  constructor(call: GatewayCall, requests: Iterator<Uint8Array, void>) {
    const { method, caller, answer } = call;
    this.path = method.path;
    this.token = caller.token;
    this.commonName = caller.commonName;
    this.requiresLeader = caller.requiresLeader;
    this.call = call;
    this.requests = requests;
    answer.isStream = method.hasManyResponses;
    answer.changed = () => {
      if (answer.isOver) return this.close(answer.failure?.code ?? Code.canceled);
      this.read();
      return this.listener?.drained?.();
    };
  }

  get isFull(): boolean {
    return this.call.answer.isFull;
  }

  listen(listener: StreamListener): void {
    this.listener = listener;
    queueMicrotask(this.read);
  }

  send(pieces: readonly Uint8Array[]): void {
    const { method, answer } = this.call;
    if (answer.isOver) return;
    const printer = new JsonPrinter(method.response);
    const text = printer.push(Buffer.concat(pieces).subarray(frameHeadBytes)) + printer.end();
    // One chunk for each message, because some clients parse chunks and not lines.
    if (method.hasManyResponses) answer.write(`{"result":${text}}\n`);
    else this.response = text;
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    if (this.isPaused) queueMicrotask(this.read);
    this.isPaused = false;
  }

  end(failure?: RpcStatus): void {
    this.close(failure?.code ?? Code.ok);
    if (failure === undefined) this.call.answer.end(this.response);
    else this.call.answer.fail(failure);
  }

  private close(code: number): void {
    if (this.isOver) return;
    this.isOver = true;
    queueMicrotask(() => this.listener?.closed?.(code));
  }

  private readonly read = (): void => {
    try {
      for (let count = 0; count < requestsPerTurn; count++) {
        if (this.requests === undefined || this.isPaused || this.isFull) return;
        this.deliver(this.requests.next());
      }
      setImmediate(this.read);
    } catch (error) {
      this.end(statusOf(error));
    }
  };

  private deliver(next: IteratorResult<Uint8Array, void>): void {
    if (next.done === true) {
      this.requests = undefined;
      return this.listener?.halfClosed?.();
    }
    const request = new Uint8Array(1 + next.value.length);
    request.set(next.value, 1);
    return this.listener?.message(request);
  }
}
