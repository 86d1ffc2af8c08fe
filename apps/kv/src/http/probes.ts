import type { Consistency } from '@quorate/interface';

/** Makes a small read of the store and reports a problem as a text. */
export type ProbeRead = (consistency: Consistency, done: (problem: string | undefined) => void) => void;

/** The result of a probe. */
export interface ProbeResult {
  readonly ok: boolean;
  /** One line per check in etcd's format: `[+]serializable_read ok`. */
  readonly report: string;
}

// As in etcd 3.5, a member is live if it can read its own data, and ready if the cluster can also answer linearizable reads. The check
// `data_corruption` never fails, because a member with corrupt data stops.
const checks = {
  livez: ['serializable_read'],
  readyz: ['data_corruption', 'serializable_read', 'linearizable_read'],
} as const;

const reads: Readonly<Record<string, Consistency>> = { serializable_read: 'local', linearizable_read: 'linearizable' };

/**
 * The checks for a path such as `/readyz` or `/readyz/serializable_read`, without those that `query` excludes; undefined: the path is no
 * probe.
 */
export function probeChecks(path: string, query: URLSearchParams): readonly string[] | undefined {
  const [, probe = '', check, ...more] = path.split('/');
  if (!Object.hasOwn(checks, probe) || more.length > 0) return undefined;
  const all: readonly string[] = checks[probe as keyof typeof checks];
  if (check !== undefined) return all.includes(check) ? [check] : undefined;
  const excluded = query.getAll('exclude');
  return all.filter((one) => !excluded.includes(one));
}

/** Runs checks one after the other. */
export function runProbe(names: readonly string[], read: ProbeRead, done: (result: ProbeResult) => void): void {
  const lines: string[] = [];
  let ok = true;
  const next = (): void => {
    const name = names[lines.length];
    if (name === undefined) {
      done({ ok, report: lines.map((line) => `${line}\n`).join('') });
      return;
    }
    const told = (problem: string | undefined): void => {
      ok &&= problem === undefined;
      lines.push(problem === undefined ? `[+]${name} ok` : `[-]${name} failed: ${problem}`);
      next();
    };
    const consistency = reads[name];
    if (consistency === undefined) told(undefined);
    else read(consistency, told);
  };
  next();
}
