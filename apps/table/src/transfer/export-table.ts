import { pipeline as connect, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { deferSignals, readCommandFlags, withNewFile } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { exportFlags } from './commands.ts';
import { withMarks } from './export-marks.ts';
import { fetchDefinition } from './saved-definition.ts';
import { openClient, openProgress, pathsOf } from './settings.ts';
import { BrokenSnapshot, deletedTable, snapshotLines } from './snapshot-lines.ts';
import type { Lines } from './snapshot-lines.ts';
import type { TableClient } from './table-client.ts';

type Chunks = AsyncIterable<Uint8Array>;

const maxSnapshots = 5;
const staleNote =
  'The items come from replicas that may be stale, so recent writes, or half of a transaction, may be missing. No definition is saved: create the table before you import them.';

export async function exportTable(table: string, argv: readonly string[], print: (line: string) => void): Promise<void> {
  const flags = readCommandFlags(exportFlags, argv);
  const { file, definition } = pathsOf(flags);
  const isConsistent = flags.get('serializable') !== true;
  if (!isConsistent && flags.get('definition') !== '')
    throw new CommandError(
      'E_FLAG_CONFLICT',
      'the definition cannot be read without a quorum. Remove --definition or --serializable.',
      64,
    );
  if (file !== undefined && file === definition)
    throw new CommandError('E_FLAG_CONFLICT', '--file and --definition must differ.', 64);
  const client = await openClient(flags);
  const saved = isConsistent ? await fetchDefinition(client, table) : undefined;
  if (isConsistent && saved === undefined)
    throw new CommandError('E_TABLE', `there is no table ${table}. Check its name and --endpoints.`, 74);
  const progress = openProgress();
  let total = 0;

  async function* pages(): AsyncIterable<Lines> {
    total = 0;
    for await (const page of isConsistent ? await snapshotLines(client, table) : scan(client, table)) {
      total += page.count;
      progress.update(() => `Exported so far: ${total}`);
      yield page;
    }
    if (saved !== undefined && (await fetchDefinition(client, table))?.Table.TableId !== saved.Table.TableId)
      throw deletedTable(table);
  }

  const isCompressed = flags.get('gzip') === true || file?.endsWith('.gz') === true;
  const definitionFile = saved && definition;
  try {
    await writeOutput(
      file,
      () => (isCompressed ? gzipped(withMarks(pages())) : withMarks(pages())),
      definitionFile,
      saved && { ...saved, ExportHasMarks: true },
    );
  } finally {
    progress.clear();
  }
  const say = file === undefined ? (line: string): void => progress.note(line) : print;
  say(
    `Exported ${table} to ${file ?? 'stdout'} (items: ${total})${definitionFile === undefined ? '' : `, and its definition to ${definitionFile}`}.`,
  );
  say(isConsistent ? 'The items are a snapshot of one moment.' : staleNote);
}

/** A page begins after the last key of the one before, whatever node serves it and however the table has split meanwhile. */
async function* scan(client: TableClient, TableName: string): AsyncIterable<Lines> {
  let ExclusiveStartKey: object | undefined;
  do {
    const page = await client.call<{ Items: object[]; LastEvaluatedKey?: object }>('Scan', {
      TableName,
      ExclusiveStartKey,
    });
    yield { text: Buffer.from(page.Items.map((Item) => `${JSON.stringify({ Item })}\n`).join('')), count: page.Items.length };
    ExclusiveStartKey = page.LastEvaluatedKey;
  } while (ExclusiveStartKey !== undefined);
}

async function* gzipped(chunks: Chunks): Chunks {
  // The pipeline destroys its last stream with any error, so the reader gets it and the callback has nothing to do.
  yield* connect(Readable.from(chunks, { highWaterMark: 1 }), createGzip(), () => undefined);
}

/** Writes the items to stdout or to a file. That file and the definition's appear together, and only when both are complete. */
async function writeOutput(
  file: string | undefined,
  open: () => Chunks,
  definitionFile: string | undefined,
  definition: object | undefined,
): Promise<void> {
  let release: (() => unknown) | undefined;
  const writeItems = (): Promise<void> =>
    file === undefined
      ? pipeline(open(), process.stdout, { end: false })
      : withNewFile(file, async (save) => {
          await saveWhole(() => save(open()));
          release = deferSignals('the export');
        });
  try {
    if (definitionFile === undefined) await writeItems();
    else
      await withNewFile(definitionFile, (save) =>
        save([Buffer.from(`${JSON.stringify(definition, null, 2)}\n`)]).then(writeItems),
      );
  } finally {
    release?.();
  }
}

/** A snapshot ends with any node that holds a part of it, so a file starts over with another. */
async function saveWhole(save: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await save();
    } catch (error) {
      if (!(error instanceof BrokenSnapshot) || attempt === maxSnapshots) throw error;
    }
}
