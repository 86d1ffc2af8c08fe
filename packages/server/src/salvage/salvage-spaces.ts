import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import type { Writable } from 'node:stream';
import { resolveOptions } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import type { RecordEngine, RecordKinds } from '@quorate/shards';
import type { SalvageReport } from '@quorate/shards/internal';
import { saveTo } from '../backup/embedded-backups.ts';
import { CommandError } from '../offline/command-error.ts';

/** The options of {@link salvageSpaces}. */
export interface SalvageOptions {
  /** The data directories of all surviving nodes, which must be stopped. Copies serve as well. */
  readonly directories: readonly string[];
  /** The kinds of records, as the nodes had them. Commands in the logs are applied with these functions. */
  readonly records: RecordKinds;
  /** The option `engine` of the nodes, if any of them had it. Their databases are only read. Default: none. */
  readonly engine?: RecordEngine | undefined;
  /**
   * The option `core` of the nodes, if that is an own protocol. Without it, a partition's log ends where its survivors differ, with a
   * warning. Default: the built-in core that they have run.
   */
  readonly core?: Pick<CoreKind<never>, 'protocol' | 'abilities'> | undefined;
  /** Whether to write a backup in which the ranges that no survivor has are empty. Default: false. */
  readonly acceptLostRanges?: boolean | undefined;
}

const rules = {
  directories: {
    words: 'a list of at least one path',
    accepts: (value: unknown) =>
      Array.isArray(value) && value.length > 0 && value.every((one) => typeof one === 'string' && one !== ''),
  },
  records: {
    words: 'the option "records" of the nodes',
    accepts: (value: unknown) => typeof value === 'object' && value !== null,
  },
  core: {
    words: 'a core, such as raft()',
    accepts: (value: unknown) => value === undefined || (typeof value === 'object' && value !== null && 'abilities' in value),
  },
  acceptLostRanges: { oneOf: [true, false] },
} as const;

/**
 * Saves all spaces of a cluster that has lost a majority for good, from the data directories of its stopped survivors, which it only reads.
 * Writes a backup for `restoreSpaces` to a new file or to a stream, and resolves with a report. Writes that only the lost nodes had are lost,
 * and transactions may be torn. One partition at a time is in memory. The others wait in a temporary file beside the backup, or for a
 * stream in the system's folder for such files.
 *
 * Rejects with `E_RANGES_LOST` if no survivor has some range, `E_DATA_LOCKED` if a survivor runs, `E_CLUSTER_ID` if they belong to different
 * clusters, `E_VERSION` if they ran a newer program, `E_ENGINE` if one needs `engine`,
 * `E_BACKUP_FILE` if the file exists, and with the error of a journal that is damaged.
 *
 * @example
 * ```ts
 * const report = await salvageSpaces('salvaged.backup', { directories: ['./n1.quorate'], records });
 * console.log(report.inDoubt, report.possiblyTorn);
 * ```
 */
export async function salvageSpaces(target: string | Writable, given: SalvageOptions): Promise<SalvageReport> {
  // Loaded on demand, so that a program with plain members starts no slower for it.
  const { decodeReport, engineRule } = await import('@quorate/shards/internal');
  const table = {
    of: 'salvageSpaces',
    rules: { ...rules, engine: engineRule },
    defaults: { acceptLostRanges: false, engine: undefined, core: undefined },
  };
  const options = resolveOptions<SalvageOptions>(table, given);
  const { openSalvage } = await import('./open-salvage.ts');
  let report: SalvageReport | undefined;
  let close: (() => void) | undefined;
  await saveTo(target, async () => {
    const salvage = await openSalvage(options, typeof target === 'string' ? dirname(target) : tmpdir());
    ({ close } = salvage);
    report = decodeReport(salvage, options.records);
    if (report.lost.length === 0 || options.acceptLostRanges === true) return salvage.backup('');
    const spaces = [...new Set(report.lost.map(({ space }) => space))].join(', ');
    const advice = 'Add the directories of more survivors, or set acceptLostRanges to save the rest.';
    throw new CommandError('E_RANGES_LOST', `no survivor has some of the keys of ${spaces}. ${advice}`, 65);
  }).finally(() => close?.());
  return report as SalvageReport;
}
