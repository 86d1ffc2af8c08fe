import type { FaultKind, FaultReport } from '../report/result/warning.ts';

/** A defect of a system or a workload. Unlike after other errors, the measurement is not repeated, and no figure is reported. */
export class Fault extends Error {
  override readonly name = 'Fault';
  readonly kind: FaultKind;
  readonly of: FaultReport['of'];

  constructor(kind: FaultKind, text: string, of: FaultReport['of'] = 'system') {
    super(text);
    this.kind = kind;
    this.of = of;
  }
}

/** Describes what was thrown in one line, with the innermost place outside Node itself. */
export function errorText(error: unknown): string {
  if (error instanceof Fault) return error.message;
  // An import of the module would keep the experiments, which throw faults, from running in a browser.
  if (!(error instanceof Error)) return process.getBuiltinModule('node:util').inspect(error, { breakLength: Infinity });
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /u.test(line) && !/[ (]node:/u.test(line));
  const place = frames.map((line) => /([^\s/\\(]+:\d+):\d+\)?$/u.exec(line)?.[1]).find((one) => one !== undefined);
  return `${error.name}: ${error.message.replaceAll(/\s*\n\s*/gu, ' ')}${place === undefined ? '' : ` (${place})`}`;
}

/** Throws the `CODE: text` within an error that {@link errorText} has described, or the error itself if it has no code. */
export function throwCoded(error: Error): never {
  const coded = /E_[A-Z_]+: .*?(?=(?: \(\S+:\d+\))?$)/u.exec(error.message)?.[0];
  throw coded === undefined ? error : new Error(coded);
}
