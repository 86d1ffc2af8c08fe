/** One event of a run. */
export interface TraceLine {
  /** Virtual milliseconds since the start of the run. */
  readonly atMs: number;
  /**
   * The origin of the event: `n2.1` for the first incarnation of member 2, `g4m9.1` for that of member 9 in group 4, `call 3` for a client operation, or `world` for faults
   * and violations.
   */
  readonly who: string;
  readonly what: string;
  readonly text: string;
  /** The details of the event for programs. */
  readonly data?: object;
}

/** Formats a trace for people: one line per event, in columns. */
export function traceText(lines: readonly TraceLine[]): string {
  return lines
    .map(
      ({ atMs, who, what, text }) =>
        `${atMs.toFixed(3).padStart(11)} ms  ${who.padEnd(8)}  ${what.padEnd(9)}  ${oneLine(text)}\n`,
    )
    .join('');
}

/** Formats a trace for programs: one JSON object per line and event. */
export function traceJsonLines(lines: readonly TraceLine[]): string {
  return lines
    .map(
      ({ atMs, who, what, text, data }) => `${JSON.stringify({ atMs, who, what, ...(data === undefined ? { text } : data) })}\n`,
    )
    .join('');
}

function oneLine(text: string): string {
  return text.replaceAll(/\s*\n\s*/gu, ' | ');
}
