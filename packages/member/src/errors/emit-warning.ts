/** Emits a process warning, or writes to the console in a runtime that has no process. */
export function emitWarning(warning: string | Error): void {
  const runtime = globalThis as { process?: { emitWarning?(warning: string | Error, type: string): void } };
  // oxlint-disable-next-line no-console
  if (runtime.process?.emitWarning === undefined) console.warn(warning);
  else runtime.process.emitWarning(warning, 'QuorateWarning');
}
