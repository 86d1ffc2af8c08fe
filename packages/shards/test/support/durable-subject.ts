import { encodeLogEntry } from '../../src/format/commands.ts';
import type { Command } from '../../src/format/commands.ts';
import { encodeQuery } from '../../src/format/queries.ts';
import { endOfKeys } from '../../src/keys.ts';
import { idOf, put, wholeSpace } from './machine.ts';

const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'long'.repeat(600)];
const commands: Command[] = [
  { do: 'adopt', ...wholeSpace },
  ...keys.map((key): Command => ({ do: 'run', steps: [put(key, key.repeat(9))], mayGrow: true })),
  { do: 'prepare', id: idOf(1), participants: [1, 2], steps: [put('a', 'held')], mayGrow: true },
  { do: 'run', steps: [put('b', ''), put('g', 'new')], mayGrow: true },
  { do: 'commit', id: idOf(1) },
  { do: 'close', start: 'e', end: endOfKeys, to: 2 },
  { do: 'release', start: 'e', to: 2 },
];
const page = { start: '', end: endOfKeys, isReverse: false, maxEntries: 100, maxBytes: 1e6 };

/** The commands and queries with which the suite for durable states tests a partition. */
export const partitionCalls = {
  commands: commands.map((command) => encodeLogEntry({ command, forget: [] })),
  queries: [encodeQuery({ ask: 'page', isLocal: true, ...page }), encodeQuery({ ask: 'get', isLocal: false, keys })],
};
