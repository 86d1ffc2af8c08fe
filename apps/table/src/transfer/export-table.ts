import { pipeline as connect, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { deferSignals } from '@quorate/server/internal';
import { CommandError, readCommandFlags, withNewFile } from '@quorate/server/service';
import { consistencyNote, exportFlags } from './commands.ts';
import { fetchDefinition } from './saved-definition.ts';
import { openClient, openProgress, pathsOf } from './settings.ts';
import type { TableClient } from './table-client.ts';

type Chunks = AsyncIterable<Uint8Array>;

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
  let count = 0;

  async function* lines(): Chunks {
    for await (const items of scan(client, table, isConsistent)) {
      count += items.length;
      progress.update(() => `Exported so far: ${count}`);
      yield Buffer.from(items.map((Item) => `${JSON.stringify({ Item })}\n`).join(''));
    }
    if (saved !== undefined && (await fetchDefinition(client, table))?.Table.TableId !== saved.Table.TableId)
      throw new CommandError('E_TABLE', `the table ${table} was deleted during the export. Export it again.`, 74);
  }

  const isCompressed = flags.get('gzip') === true || file?.endsWith('.gz') === true;
  const definitionFile = saved && definition;
  try {
    await writeOutput(file, isCompressed ? gzipped(lines()) : lines(), definitionFile, saved);
  } finally {
    progress.clear();
  }
  const say = file === undefined ? (line: string): void => progress.note(line) : print;
  say(
    `Exported ${table} to ${file ?? 'stdout'} (items: ${count})${definitionFile === undefined ? '' : `, and its definition to ${definitionFile}`}.`,
  );
  say(
    isConsistent
      ? consistencyNote
      : 'The items come from replicas that may be stale, so recent writes may be missing. No definition is saved: create the table before you import them.',
  );
}

/** A page begins after the last key of the one before, whatever node serves it and however the table has split meanwhile. */
async function* scan(client: TableClient, TableName: string, ConsistentRead: boolean): AsyncIterable<readonly object[]> {
  let ExclusiveStartKey: object | undefined;
  do {
    const page = await client.call<{ Items: object[]; LastEvaluatedKey?: object }>('Scan', {
      TableName,
      ConsistentRead,
      ExclusiveStartKey,
    });
    yield page.Items;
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
  chunks: Chunks,
  definitionFile: string | undefined,
  definition: object | undefined,
): Promise<void> {
  let release: (() => unknown) | undefined;
  const writeItems = (): Promise<void> =>
    file === undefined
      ? pipeline(chunks, process.stdout, { end: false })
      : withNewFile(file, async (save) => {
          await save(chunks);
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
