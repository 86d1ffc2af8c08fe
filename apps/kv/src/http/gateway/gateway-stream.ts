import { frameHeadBytes } from '../../grpc/grpc-frame.ts';
import type { RpcStream, StreamListener } from '../../grpc/rpc-server.ts';
import { Code, statusOf } from '../../grpc/rpc-status.ts';
import type { RpcStatus } from '../../grpc/rpc-status.ts';
import type { GatewayCall } from './gateway-call.ts';
import { JsonPrinter } from './json-printer.ts';
import { ResultLines } from './result-lines.ts';

const requestsPerTurn = 256;

/** A streaming call through the gateway. All its requests arrive in one HTTP body, and each response is one line of JSON. */
export class GatewayStream implements RpcStream {
  readonly path: string;
  readonly token: string | undefined;
  readonly commonName: string | undefined;
  readonly socket: RpcStream['socket'];
  readonly requiresLeader: boolean;
  readonly deadlineMs: number;
  private readonly call: GatewayCall;
  private readonly lines: ResultLines;
  private failure: RpcStatus | undefined;
  private requests: Iterator<Uint8Array, void> | undefined;
  private listener: StreamListener | undefined;
  /** The buffered response of Lock or Campaign, which return a single message. */
  private response = '';
  private isPaused = false;
  private isOver = false;

  constructor(call: GatewayCall, requests: Iterator<Uint8Array, void>) {
    const { method, caller, answer } = call;
    this.path = method.path;
    this.token = caller.token;
    this.commonName = caller.commonName;
    this.socket = caller.socket;
    this.requiresLeader = caller.requiresLeader;
    this.deadlineMs = caller.waits?.deadlineMs ?? Infinity;
    this.call = call;
    this.requests = requests;
    this.lines = new ResultLines(answer, method.response, () => answer.changed());
    if (method.hasManyResponses) answer.beginStream();
    // Close on abort too. At the deadline the error is written, but the HTTP response never closes if the client is not reading.
    caller.waits?.signal.addEventListener('abort', () => this.close(answer.failure?.code ?? Code.canceled));
    answer.changed = () => {
      if (answer.isOver) return this.close(answer.failure?.code ?? Code.canceled);
      if (this.isOver) return this.finish();
      if (this.isFull) return;
      this.read();
      return this.listener?.drained?.();
    };
  }

  get isFull(): boolean {
    return this.isOver || this.lines.isBusy || this.call.answer.isFull;
  }

  listen(listener: StreamListener): void {
    this.listener = listener;
    queueMicrotask(this.read);
  }

  send(chunks: readonly Uint8Array[]): void {
    const { method, answer } = this.call;
    if (this.isOver || answer.isOver) return;
    const frame = Buffer.concat(chunks);
    if (method.hasManyResponses) return this.lines.send(frame);
    const printer = new JsonPrinter(method.response);
    this.response = printer.push(frame.subarray(frameHeadBytes)) + printer.end();
  }

  pause(): void {
    this.isPaused = true;
  }

  resume(): void {
    if (this.isPaused) queueMicrotask(this.read);
    this.isPaused = false;
  }

  end(failure?: RpcStatus): void {
    if (this.isOver) return;
    this.failure = failure;
    this.close(failure?.code ?? Code.ok);
    this.finish();
  }

  private finish(): void {
    const { failure, lines } = this;
    if (lines.isBusy) return;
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
