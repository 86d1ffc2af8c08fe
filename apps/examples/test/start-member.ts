import { fork } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';

/** A program that answers the calls of its parent process. */
export interface MemberProcess {
  call(name: string, argument?: unknown): Promise<unknown>;
  kill(): Promise<void>;
}

/** Starts a member's program. Rejects with its error output if it exits before the member is open. */
export async function startMember(program: URL, settings: object): Promise<MemberProcess> {
  const child = fork(program, [JSON.stringify(settings)], { execArgv: [], silent: true });
  let errors = '';
  child.stderr?.on('data', (chunk) => (errors += String(chunk)));
  const ended = once(child, 'close');
  const waiting = new Map<number, (reply: { result?: unknown; error?: string }) => void>();
  child.on('message', (reply: { id: number; result?: unknown; error?: string }) => waiting.get(reply.id)?.(reply));
  const replyTo = (id: number): Promise<unknown> =>
    new Promise((resolve, reject) => {
      waiting.set(id, ({ result, error }) => (error === undefined ? resolve(result) : reject(new Error(error))));
      void ended.then(() => reject(new Error(`the member exited: ${errors}`)));
    });
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    await ended;
  };
  onTestFinished(kill);
  await replyTo(0);
  return {
    kill,
    call(call, argument) {
      const id = waiting.size;
      // A send to a killed process fails, and so does its reply.
      child.send({ id, call, argument }, () => {});
      return replyTo(id);
    },
  };
}
