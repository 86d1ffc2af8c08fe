import { Worker } from 'node:worker_threads';
import { Fault, errorText } from '../faults.ts';

/** The requests that a child process accepts, each with its argument and result type. */
export type RequestTable<Table> = Record<keyof Table, { readonly plan: unknown; readonly answer: unknown }>;

/** A message to a child process. `ping` is a request that every child answers. */
export interface Request {
  readonly id: number;
  readonly what: string;
  readonly args: unknown;
}

/** A message from a child process. Without an id, it reports the error with which the process ends. */
export interface Reply {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: { readonly text: string; readonly fault?: Pick<Fault, 'kind' | 'of'> };
}

/** The function that answers each request. */
export type Handlers<Table extends RequestTable<Table>> = {
  readonly [What in keyof Table]: (
    plan: Table[What]['plan'],
  ) => Result<Table[What]['answer']> | Promise<Result<Table[What]['answer']>>;
};
type Result<Answer> = Answer extends null ? void : Answer | FinalReply<Answer>;

/** A result after which the process kills itself, before any timer or I/O callback can run. */
export class FinalReply<Answer> {
  readonly answer: Answer;

  constructor(answer: Answer) {
    this.answer = answer;
  }
}

/** Answers the parent's requests. The process ends with its parent, and reports an uncaught error to it. */
export function serveRequests<Table extends RequestTable<Table>>(handlers: Handlers<Table>): void {
  process.on('message', (request: Request) => {
    void replyTo(handlers, request).then((reply) => {
      if (!(reply.result instanceof FinalReply)) return process.send?.(reply);
      return process.send?.({ ...reply, result: reply.result.answer } satisfies Reply, () =>
        process.kill(process.pid, 'SIGKILL'),
      );
    });
  });
  process.on('uncaughtException', reportFatal);
  endWithParent();
}

/** Runs the handler of a request. Never rejects. */
export async function replyTo(handlers: object, { id, what, args }: Request): Promise<Reply> {
  try {
    return { id, result: (await (handlers as Record<string, (args: unknown) => unknown>)[what]?.(args)) ?? null };
  } catch (error) {
    return { id, error: errorOf(error) };
  }
}

/** Tells the parent why this process cannot go on, and exits. */
export function reportFatal(error: unknown): void {
  const exit = (): never => process.exit(70);
  if (process.send === undefined) exit();
  process.send?.({ error: errorOf(error) } satisfies Reply, exit);
}

function errorOf(error: unknown): NonNullable<Reply['error']> {
  return { text: errorText(error), ...(error instanceof Fault && { fault: { kind: error.kind, of: error.of } }) };
}

/** Kills this process group if the parent dies. A thread watches for that, because a faulty part may block the event loop. */
function endWithParent(): void {
  const target = process.platform === 'win32' ? process.pid : -process.pid;
  const watch = `setInterval(() => {
    try { process.kill(${process.ppid}, 0); if (process.ppid === ${process.ppid}) return; } catch {}
    process.kill(${target}, 'SIGKILL');
  }, 500);`;
  new Worker(watch, { eval: true }).unref();
}
