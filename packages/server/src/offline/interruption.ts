import { constants } from 'node:os';
import { onTerminationSignal, terminationSignals } from '../service/process-events.ts';

const cleanUps = new Set<() => void>();

/**
 * Runs the synchronous `cleanUp` if a signal or `process.exit` ends the process, and returns a function that cancels this. A signal
 * that the program handles itself is left to the program, so a library may call this too.
 */
export function onInterruption(cleanUp: () => void): () => void {
  if (cleanUps.size === 0) {
    // First in line, because a listener that was added with `once` is no longer counted after it has run.
    for (const signal of terminationSignals) process.prependListener(signal, endUnlessHandled);
    process.on('exit', runCleanUps);
  }
  cleanUps.add(cleanUp);
  return () => {
    cleanUps.delete(cleanUp);
    if (cleanUps.size === 0) stopListening();
  };
}

/**
 * Lets a subcommand finish a step that it cannot undo: the first signal only prints a note, and a second one ends the process. The
 * returned function ends the step, and returns the signal that has arrived meanwhile.
 */
export function deferSignals(step: string): () => NodeJS.Signals | undefined {
  let deferred: NodeJS.Signals | undefined;
  const release = onTerminationSignal((signal) => {
    if (deferred !== undefined) return endBy(signal);
    deferred = signal;
    return void process.stderr.write(`${signal}: finishing ${step} first. Send it again to stop at once.\n`);
  });
  return () => {
    release();
    return deferred;
  };
}

/** Cleans up and ends the process by a signal, so that a calling shell stops too. */
export function endBy(signal: NodeJS.Signals): never {
  runCleanUps();
  process.removeAllListeners(signal);
  if (process.platform !== 'win32') process.kill(process.pid, signal);
  // The first process of a container does not die of a signal that it has no handler for.
  return process.exit(128 + constants.signals[signal]);
}

function endUnlessHandled(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) === 1) endBy(signal);
  // Other listeners may also end the process only if they are alone, so they must not count this one.
  process.off(signal, endUnlessHandled);
  process.nextTick(() => {
    process.off(signal, endUnlessHandled);
    if (cleanUps.size > 0) process.prependListener(signal, endUnlessHandled);
  });
}

function runCleanUps(): void {
  for (const cleanUp of cleanUps) cleanUp();
  cleanUps.clear();
}

function stopListening(): void {
  for (const signal of terminationSignals) process.off(signal, endUnlessHandled);
  process.off('exit', runCleanUps);
}
