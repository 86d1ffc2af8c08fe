const unitsMs = new Map(Object.entries({ ns: 1e-6, us: 1e-3, µs: 1e-3, μs: 1e-3, ms: 1, s: 1000, m: 60_000, h: 3_600_000 }));
/** Go counts nanoseconds in a signed 64-bit integer. */
export const maxDurationMs: number = 2 ** 63 / 1e6;

/** Parses a duration in Go's syntax, such as `1m30.5s`, into milliseconds. Returns undefined if it is malformed or out of range. */
export function parseDuration(text: string): number | undefined {
  const unsigned = text.replace(/^[+-]/u, '');
  if (unsigned === '0') return 0;
  let totalMs = 0;
  const rest = unsigned.replace(/(\d+(?:\.\d*)?|\.\d+)([^\d.]+)/guy, (_, count: string, unit: string) => {
    totalMs += Number(count) * (unitsMs.get(unit) ?? Number.NaN);
    return '';
  });
  if (unsigned === '' || rest !== '' || !(totalMs < maxDurationMs)) return undefined;
  return text.startsWith('-') ? -totalMs : totalMs;
}
