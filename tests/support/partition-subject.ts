import { encodeText } from '../../packages/interface/src/index.ts';
import { encodeLogEntry } from '../../packages/shards/src/format/commands.ts';
import type { Command } from '../../packages/shards/src/format/commands.ts';
import { encodeQuery } from '../../packages/shards/src/format/queries.ts';
import { endOfKeys } from '../../packages/shards/src/keys.ts';
import type { RecordFunction } from '../../packages/shards/src/partition/record-function.ts';

/** Stores a command as the record. An empty one deletes it. */
export const texts: RecordFunction = {
  name: 'texts',
  version: 2,
  apply: (_record, command) => ({ record: command.length === 0 ? null : command.slice() }),
};

const put = (key: string, text: string) => ({ key, ifVersion: undefined, command: encodeText(text) });
const id = { router: 7, incarnation: 1, counter: 1 };
const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'long'.repeat(600)];
const commands: Command[] = [
  { do: 'adopt', start: '', end: endOfKeys, entries: [], lastVersion: 0, lastDeletion: 0, kindVersion: 1 },
  ...keys.map((key): Command => ({ do: 'run', steps: [put(key, key.repeat(9))], mayGrow: true })),
  { do: 'prepare', id, participants: [1, 2], steps: [put('a', 'held')], mayGrow: true },
  { do: 'run', steps: [put('b', ''), put('g', 'new')], mayGrow: true },
  { do: 'commit', id },
  { do: 'close', start: 'e', end: endOfKeys, to: 2 },
  { do: 'release', start: 'e', to: 2 },
];
const page = { start: '', end: endOfKeys, isReverse: false, maxEntries: 100, maxBytes: 1e6 };

/** The commands and queries with which the suite for durable states tests a partition. */
export const partitionCalls = {
  commands: commands.map((command) => encodeLogEntry({ command, forget: [] })),
  queries: [encodeQuery({ ask: 'page', isLocal: true, ...page }), encodeQuery({ ask: 'get', isLocal: false, keys })],
};
