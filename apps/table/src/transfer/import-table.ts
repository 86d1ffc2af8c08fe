import { existsSync } from 'node:fs';
import { deferSignals, endBy, onInterruption, readCommandFlags } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import { ApiError, invalid } from '../errors.ts';
import { checkItemKeys, checkKey } from '../storage/check-keys.ts';
import type { TableDefinition } from '../tables/definition.ts';
import { schemaOf } from '../tables/schema.ts';
import { checkItem } from '../values/check-value.ts';
import { itemSize, maxItemBytes } from '../values/size.ts';
import type { Item } from '../values/value.ts';
import { BatchWriter } from './batch-writer.ts';
import type { Write } from './batch-writer.ts';
import { importFlags } from './commands.ts';
import { MarkCheck } from './export-marks.ts';
import { badLine, readJsonLines } from './read-lines.ts';
import { createRequestOf, createTable, expiryAttributeOf, fetchDefinition, readDefinition } from './saved-definition.ts';
import type { SavedDefinition } from './saved-definition.ts';
import { openClient, openProgress, pathsOf } from './settings.ts';
import { damaged, sourcesOf } from './sources.ts';
import type { Source } from './sources.ts';
import { RefusedCall } from './table-client.ts';
import type { TableClient } from './table-client.ts';

type Print = (line: string) => void;

export async function importTable(table: string, argv: readonly string[], print: Print): Promise<void> {
  const flags = readCommandFlags(importFlags, argv);
  const { file, definition } = pathsOf(flags);
  const client = await openClient(flags);
  const sources = await sourcesOf(file);
  const hasDefinition = definition !== undefined && (flags.get('definition') !== '' || existsSync(definition));
  const saved = hasDefinition ? readDefinition(definition) : undefined;
  // Earlier releases export an empty table as an empty file, and only their definition tells that from a failed export.
  const mayBeEmpty = saved !== undefined && saved.ExportHasMarks !== true;
  for (const source of sources) await checkComplete(source, mayBeEmpty);
  const target = await prepareTable(client, table, saved, print);
  // The checks of keys read only the schema.
  const schema = schemaOf(createRequestOf(target, table)) as TableDefinition;
  const writer = new BatchWriter(client, table, Number(flags.get('concurrency')));
  const progress = openProgress();
  const cancel = onInterruption(() => progress.note(`Interrupted. ${importedSoFar(writer, true)}`));
  try {
    try {
      for (const source of sources)
        for await (const write of writesOf(source, schema, mayBeEmpty)) {
          await writer.add(write);
          progress.update(() => `Imported so far: ${writer.done.count}`);
        }
    } finally {
      // After a bad line too, so that exactly the lines before it are imported.
      await writer.flush();
    }
  } catch (error) {
    const isUncertain = error instanceof CommandError && error.code.startsWith('E_TABLE');
    (error as Error).message += `\n${importedSoFar(writer, isUncertain)}`;
    throw error;
  } finally {
    cancel();
    progress.clear();
  }
  print(`Imported ${file ?? 'stdin'} into ${table} (items: ${writer.done.count}).`);
}

/** Refuses an incomplete export before anything is written. A pipe can be checked only at its end. */
async function checkComplete({ name, preview }: Source, mayBeEmpty: boolean): Promise<void> {
  if (preview === undefined) return;
  const marks = new MarkCheck();
  for await (const { json } of readJsonLines(name, preview())) {
    marks.take(json);
    if (!marks.hasMarks) return;
  }
  marks.finish(name, mayBeEmpty);
}

function importedSoFar({ done: { count, place } }: BatchWriter, isUncertain: boolean): string {
  const known = place === undefined ? 'Nothing is imported' : `Everything up to ${place} is imported (items: ${count})`;
  return `${known}${isUncertain ? ', except perhaps some of the next lines' : ''}. It is safe to repeat the import.`;
}

/** Creates the table if it is missing, and returns its definition. */
async function prepareTable(
  client: TableClient,
  table: string,
  saved: SavedDefinition | undefined,
  print: Print,
): Promise<SavedDefinition> {
  const existing = await fetchDefinition(client, table);
  if (existing === undefined) {
    if (saved === undefined)
      throw new CommandError('E_TABLE', `there is no table ${table}. Create it, or give --definition.`, 74);
    // A repeated import would keep a table whose expiry was not turned on yet.
    const release = deferSignals('the creation of the table');
    await createTable(client, saved, table).catch((error: unknown) => {
      release();
      const isPlaced = createRequestOf(saved, table).Tags?.some(({ Key }) => Key.startsWith('quorate:')) === true;
      if (isPlaced && error instanceof RefusedCall && error.type === 'ValidationException')
        error.message += ' The tags are in the file of --definition.';
      throw error;
    });
    print(`Created the table ${table}.`);
    const signal = release();
    return signal === undefined ? saved : endBy(signal);
  }
  // Turning expiry on could delete items that the table already has.
  const expiry = saved && expiryAttributeOf(saved);
  if (saved !== undefined) print(`The table ${table} exists, and keeps its own definition.`);
  if (expiry !== undefined && expiry !== expiryAttributeOf(existing))
    print(`Its items do not expire by ${expiry}. UpdateTimeToLive turns that on.`);
  return existing;
}

async function* writesOf({ name, open, itemCount }: Source, schema: TableDefinition, mayBeEmpty: boolean): AsyncIterable<Write> {
  const marks = new MarkCheck();
  let count = 0;
  for await (const { json, line, bytes } of readJsonLines(name, open())) {
    if (!marks.take(json)) continue;
    try {
      yield { ...writeOf(json, schema), bytes, place: `${name}, line ${line}` };
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw badLine(name, line, error.message + adviceOn(error));
    }
    count++;
  }
  marks.finish(name, mayBeEmpty || itemCount !== undefined);
  if (itemCount !== undefined && count !== itemCount)
    throw damaged(`${name} has ${count} items, but the manifest gives ${itemCount}`);
}

function adviceOn({ type, subject }: ApiError): string {
  if (type === 'SerializationException') return '. Each value must name its type, as in {"S":"a"} or {"N":"1"}';
  // An index that was added to an existing table has no entry for such an item.
  return subject === 'index-key' || subject === 'index-key-type'
    ? '. To keep the item, delete that index with UpdateTable, import again, and add the index'
    : '';
}

/** It checks what the service would, because the service refuses a batch without saying which item is wrong. */
function writeOf(json: unknown, schema: TableDefinition): Pick<Write, 'key' | 'request'> {
  const { Item: whole, NewImage, Keys, Metadata } = (json ?? {}) as Readonly<Record<string, unknown>>;
  const keyOf = (item: Item): string => JSON.stringify(schema.keys.map(({ name }) => item[name]));
  const isIncremental = Keys !== undefined && Metadata !== undefined;
  if (isIncremental && NewImage === undefined) {
    const Key = checkItem(Keys);
    checkKey(schema, Key);
    return { key: keyOf(Key), request: { DeleteRequest: { Key } } };
  }
  const given = isIncremental ? NewImage : whole;
  if (given === undefined) throw invalid('it has no Item. Each line must look like {"Item":{"id":{"S":"a"}}}');
  const item = checkItem(given);
  checkItemKeys(schema, item);
  if (itemSize(item) > maxItemBytes) throw invalid('the item is larger than 400 KiB');
  // As given, because the canonical form of a number such as 1E+125 is much longer.
  return { key: keyOf(item), request: { PutRequest: { Item: given } } };
}
