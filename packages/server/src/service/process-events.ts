import { keepHangupIgnored } from './hangup.ts';

/** Receives the signals and uncaught errors of the process. */
export interface ProcessOwner {
  /** Called for each signal that asks the process to stop. */
  stop(signal: NodeJS.Signals): void;
  /** Called after an uncaught error. That is a bug, after which nothing in this process can be trusted. */
  crashed(text: string): void;
}

/**
 * One Ctrl-C can arrive several times: from the terminal, a shell and `npx`. Repeats of a signal within this time are ignored.
 */
const duplicateWindowMs = 1000;

/** The signals that ask a process to stop. Only Windows has SIGBREAK, which is Ctrl-Break. */
export const terminationSignals: readonly NodeJS.Signals[] = ['SIGTERM', 'SIGINT', 'SIGBREAK', 'SIGHUP'];

/**
 * Calls `stop` on SIGTERM, SIGINT, SIGBREAK and SIGHUP, unless SIGHUP was ignored at startup (`nohup`). Repeats of the first
 * signal within a second are ignored. Returns a function that removes the handlers.
 */
export function onTerminationSignal(stop: (signal: NodeJS.Signals) => void): () => void {
  const signals = terminationSignals.filter((signal) => signal !== 'SIGHUP' || !keepHangupIgnored());
  let first: { readonly signal: NodeJS.Signals; readonly atMs: number } | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    // Duplicates are common: Ctrl-C reaches all processes of a terminal and npm forwards it, and `timeout` signals both its
    // command and the process group.
    if (first?.signal === signal && performance.now() - first.atMs < duplicateWindowMs) return;
    first ??= { signal, atMs: performance.now() };
    stop(signal);
  };
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    for (const signal of signals) process.off(signal, onSignal);
  };
}

/** Listens for signals, unhandled rejections and uncaught errors. Returns a function that stops listening. */
export function watchProcess(owner: ProcessOwner): () => void {
  const stopListening = onTerminationSignal((signal) => owner.stop(signal));
  const crashed = (error: unknown): void => owner.crashed(describe(error));
  process.on('uncaughtException', crashed);
  process.on('unhandledRejection', crashed);
  process.stdout.on('error', ignoreClosedPipe);
  process.stderr.on('error', ignoreClosedPipe);
  return () => {
    stopListening();
    process.off('uncaughtException', crashed);
    process.off('unhandledRejection', crashed);
    process.stdout.off('error', ignoreClosedPipe);
    process.stderr.off('error', ignoreClosedPipe);
  };
}

// A member keeps running if the reader of its log closes the pipe, or if the terminal reports any other error.
function ignoreClosedPipe(): void {}

function describe(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
