import { dirname, resolve } from 'node:path';
import { encodeText, isFailure } from '@quorate/interface';
import { advised } from '@quorate/runtime/internal';
import { deferSignals, openSalvage, readCommandFlags, withNewFile, withSpaceBackup } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { factsOf } from '../backup/examine-backup.ts';
import { serviceName } from '../backup/service-name.ts';
import { loadRocksdb } from '../storage/load-rocksdb.ts';
import { recordKinds } from '../storage/record-kinds.ts';
import { rebuildIndexes } from './rebuild-indexes.ts';
import { salvageFlags } from './salvage-command.ts';
import { tableReport } from './table-report.ts';
import type { TableReport } from './table-report.ts';

type Table = TableReport['tables'][number];

/** Runs `salvage`. */
export async function salvageTables(path: string, argv: readonly string[], print: (line: string) => void): Promise<void> {
  const flags = readCommandFlags(salvageFlags, argv);
  const directories = flags.get('data-dirs') as readonly string[];
  const reportPath = String(flags.get('report')) || `${path}.report.json`;
  if (directories.length === 0)
    throw new CommandError(
      'E_FLAG_MISSING',
      '--data-dirs is missing. Set it to the data directories of the stopped survivors.',
      64,
    );
  if (resolve(reportPath) === resolve(path))
    throw new CommandError('E_FLAG_CONFLICT', '--report names the file of the backup. Choose another name.', 64);
  const engine = flags.get('engine') === 'rocksdb' ? await loadRocksdb() : undefined;
  let release: (() => void) | undefined;
  let close: (() => void) | undefined;
  const report = await withNewFile(reportPath, (saveReport) =>
    withNewFile(path, async (save, partial) => {
      const salvage = await openSalvage({ directories, records: recordKinds, engine }, dirname(path)).catch((error: unknown) => {
        throw isFailure(error) ? new CommandError(error.code, advised(error, 'operator').text, error.exit) : error;
      });
      ({ close } = salvage);
      const found = tableReport(salvage);
      if (flags.get('accept-lost-ranges') !== true) refuseLosses(found);
      for (const space of salvage.spaces) rebuildIndexes(space, salvage.spill);
      await saveReport(linesOf(found));
      await save(salvage.backup(serviceName));
      await withSpaceBackup(partial, serviceName, factsOf);
      // Either both files appear, or neither does.
      release = deferSignals('the salvage');
      return found;
    }),
  ).finally(() => {
    close?.();
    release?.();
  });
  print(`Salvaged the cluster ${report.clusterId} from ${report.survivors.join(', ')} into ${path}.`);
  for (const table of report.tables) print(summaryOf(table));
  for (const warning of report.warnings) print(`Warning: ${warning}`);
  print(
    `Transactions in doubt, and discarded: ${report.inDoubt.length}. Possibly torn: ${report.possiblyTorn.length}. See ${reportPath}.`,
  );
  print('Writes that reached no survivor are lost without a trace, so check the data after the restore.');
}

function refuseLosses({ tables }: TableReport): void {
  const lost = tables.flatMap(({ name, lostShare }) => (lostShare > 0 ? `${percent(lostShare)} of ${name}` : []));
  const advice = 'Add more survivors to --data-dirs, or save the rest with --accept-lost-ranges.';
  if (lost.length > 0) throw new CommandError('E_RANGES_LOST', `no survivor has about ${lost.join(', ')}. ${advice}`, 65);
}

/** One line for each transaction, so that no string grows with the report. */
function* linesOf({ inDoubt, possiblyTorn, ...rest }: TableReport): Generator<Uint8Array> {
  yield encodeText(JSON.stringify(rest, undefined, 2).slice(0, -2));
  for (const [name, transactions] of Object.entries({ inDoubt, possiblyTorn })) {
    yield encodeText(`,\n  "${name}": [`);
    for (const [i, transaction] of transactions.entries())
      yield encodeText(`${i > 0 ? ',' : ''}\n    ${JSON.stringify(transaction)}`);
    yield encodeText('\n  ]');
  }
  yield encodeText('\n}\n');
}

function summaryOf({ name, items, lostShare, outdatedShare }: Table): string {
  const lost = lostShare > 0 ? `; about ${percent(lostShare)} of the table is lost` : '';
  const outdated = outdatedShare > 0 ? `; about ${percent(outdatedShare)} is from before a split or merge, and may be torn` : '';
  return `${name}: ${items} items${lost}${outdated}.`;
}

function percent(share: number): string {
  return `${Number((100 * share).toPrecision(2))} %`;
}
