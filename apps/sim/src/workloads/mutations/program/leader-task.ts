import type { Done } from '@quorate/replica';
import type { BankProcess } from './bank-process.ts';

const everyMs = 200;
const timeoutMs = 5000;

/** What a leader task needs from its workload. */
interface Task {
  began(token: number): void;
  /** Returns the next payment, or undefined once the workload rests. */
  payment(token: number): { readonly command: Uint8Array; readonly done: Done } | undefined;
}

/** Sends payments in each tenure, through the hooks on which `whileLeader` is built. */
export function runLeaderTask({ record, host, replica: { hooks }, count }: BankProcess, task: Task): void {
  const send = (token: number, signal: AbortSignal): void => {
    const payment = signal.aborted ? undefined : task.payment(token);
    if (payment === undefined) return;
    // A refusal may end the tenure before `execute` has returned.
    const call: { cancel?: (() => void) | undefined } = {};
    const onAbort = (): void => {
      count('tenure ended with a payment in flight');
      call.cancel?.();
    };
    signal.addEventListener('abort', onAbort);
    call.cancel = hooks?.execute(payment.command, host.monotonicMs() + timeoutMs, { signal }, (error, reply) => {
      signal.removeEventListener('abort', onAbort);
      if (error === undefined) count('leader task paid');
      payment.done(error, reply);
      host.at(host.monotonicMs() + everyMs, () => send(token, signal));
    });
  };
  let tenure: AbortController | undefined;
  hooks?.onTenure((token, fence) => {
    tenure?.abort();
    record.hasDuties = token !== undefined;
    if (token === undefined) return;
    const { signal } = (tenure = new AbortController());
    fence?.(signal);
    task.began(token);
    host.at(host.monotonicMs(), () => send(token, signal));
  });
}
