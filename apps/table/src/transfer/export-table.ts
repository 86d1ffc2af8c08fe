import { pipeline as connect, Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { deferSignals } from '@quorate/server/internal';
import { CommandError, readCommandFlags, withNewFile } from '@quorate/server/service';
import type { Item } from '../values/value.ts';
import { exportFlags } from './commands.ts';
import { fetchDefinition } from './saved-definition.ts';
import type { SavedDefinition } from './saved-definition.ts';
import { openClient, openProgress, pathsOf } from './settings.ts';
import { BrokenSnapshot, deletedTable, snapshotLines } from './snapshot-lines.ts';
import type { Lines } from './snapshot-lines.ts';
import type { TableClient } from './table-client.ts';

type Chunks = AsyncIterable<Uint8Array>;

const maxSnapshots = 5;
const staleNote =
  'The items come from replicas that may be stale, so recent writes may be missing. No definition is saved: create the table before you import them.';
const scanNote =
  'Each item is as it was at some moment of the export, and one that existed throughout appears exactly once. It is no snapshot across items';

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
  const outcome = { count: 0, note: staleNote };

  async function* lines(mayStartOver: boolean): Chunks {
    outcome.count = 0;
    const pages = saved === undefined ? scan(client, table, false) : currentItems(client, saved, mayStartOver, outcome);
    for await (const { text, count } of pages) {
      outcome.count += count;
      progress.update(() => `Exported so far: ${outcome.count}`);
      yield text;
    }
    if (saved !== undefined && (await fetchDefinition(client, table))?.Table.TableId !== saved.Table.TableId)
      throw deletedTable(table);
  }

  const isCompressed = flags.get('gzip') === true || file?.endsWith('.gz') === true;
  const definitionFile = saved && definition;
  try {
    await writeOutput(
      file,
      (mayStartOver) => (isCompressed ? gzipped(lines(mayStartOver)) : lines(mayStartOver)),
      definitionFile,
      saved,
    );
  } finally {
    progress.clear();
  }
  const say = file === undefined ? (line: string): void => progress.note(line) : print;
  say(
    `Exported ${table} to ${file ?? 'stdout'} (items: ${outcome.count})${definitionFile === undefined ? '' : `, and its definition to ${definitionFile}`}.`,
  );
  say(outcome.note);
}

/** Reads a snapshot. If there is none, or it breaks off, a scan goes on from there, and the note says so. */
async function* currentItems(
  client: TableClient,
  { Table }: SavedDefinition,
  mayStartOver: boolean,
  outcome: { note: string },
): AsyncIterable<Lines> {
  const { TableName = '', KeySchema = [] } = Table;
  const snapshot = await snapshotLines(client, TableName);
  let last: Buffer | undefined;
  outcome.note =
    snapshot === undefined ? `${scanNote}, because a node runs an older release.` : 'The items are a snapshot of one moment.';
  try {
    for await (const lines of snapshot ?? []) {
      last = lines.text;
      yield lines;
    }
    if (snapshot !== undefined) return;
  } catch (error) {
    if (!(error instanceof BrokenSnapshot) || mayStartOver) throw error;
    outcome.note = `${scanNote}, because the snapshot broke off (${error.message}).`;
  }
  const item = last && (JSON.parse(last.toString('utf8', last.lastIndexOf('\n', -2) + 1)) as { Item: Item }).Item;
  const key = item && Object.fromEntries(KeySchema.map(({ AttributeName }) => [AttributeName, item[AttributeName]]));
  yield* scan(client, TableName, true, key);
}

/** A page begins after the last key of the one before, whatever node serves it and however the table has split meanwhile. */
async function* scan(client: TableClient, TableName: string, ConsistentRead: boolean, after?: object): AsyncIterable<Lines> {
  let ExclusiveStartKey = after;
  do {
    const page = await client.call<{ Items: object[]; LastEvaluatedKey?: object }>('Scan', {
      TableName,
      ConsistentRead,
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
  open: (mayStartOver: boolean) => Chunks,
  definitionFile: string | undefined,
  definition: object | undefined,
): Promise<void> {
  let release: (() => unknown) | undefined;
  const writeItems = (): Promise<void> =>
    file === undefined
      ? pipeline(open(false), process.stdout, { end: false })
      : withNewFile(file, async (save) => {
          await saveWhole((mayStartOver) => save(open(mayStartOver)));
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
async function saveWhole(save: (mayStartOver: boolean) => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++)
    try {
      return await save(attempt < maxSnapshots);
    } catch (error) {
      if (!(error instanceof BrokenSnapshot)) throw error;
    }
}
