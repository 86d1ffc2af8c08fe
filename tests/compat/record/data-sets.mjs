import { writeCounter, writeMutations, writeSpaces } from './writers/embedded.mjs';
import { writeCatalog } from './writers/health.mjs';
import { writeHotel } from './writers/hotel.mjs';
import { writeBackup, writeJump, writeKeys } from './writers/kv.mjs';
import { writeIds } from './writers/ledger.mjs';
import { writeLocks, writeProclamations, writeProclamationsBackup } from './writers/lock.mjs';
import { writeGuess, writeMotel } from './writers/lost-fields.mjs';
import { writeOwnProtocol } from './writers/own-protocol.mjs';
import { writeLargeQueue, writeQueue } from './writers/queue.mjs';
import { writeExport, writeTables } from './writers/table.mjs';

/**
 * What a release records: how each cluster is started, which function fills it, and which signal stops it.
 *
 * `write` gets the first member's URL, and a function that restarts that member (see record-data-set.mjs). It returns the `questions` whose answers
 * are recorded, and any further fields of the data set. It may add `unstored`, a pattern for the fields of answers that may change, and
 * `files`, which are then archived instead of the data directories.
 */
export const dataSets = {
  'kv-raft-keys': { ...service('kv', 'raft', { size: 3 }), write: writeKeys, signal: 'SIGKILL' },
  'kv-zab-backup': { ...service('kv', 'zab'), write: writeBackup, signal: 'SIGTERM' },
  'kv-raft-jump': { ...service('kv', 'raft'), write: writeJump(service('kv', 'raft').members[0]), signal: 'SIGTERM' },
  'lock-multi-paxos-locks': { ...service('lock', 'multi-paxos', { size: 3 }), write: writeLocks, signal: 'SIGTERM' },
  'lock-raft-numbered': { ...service('lock', 'raft', { size: 3 }), write: writeProclamations, signal: 'SIGKILL' },
  'lock-zab-saved': { ...service('lock', 'zab'), write: writeProclamationsBackup, signal: 'SIGTERM' },
  'health-zab-catalog': { ...service('health', 'zab'), write: writeCatalog, signal: 'SIGKILL' },
  'table-raft-items': { ...service('table', 'raft'), write: writeTables, signal: 'SIGTERM' },
  'table-zab-export': { ...service('table', 'zab'), write: writeExport, signal: 'SIGTERM' },
  'table-zab-rocksdb': {
    ...service('table', 'zab', { flags: ['--engine=rocksdb'] }),
    write: writeTables,
    signal: 'SIGTERM',
  },
  embedded: { ...program('../counter.mjs'), write: writeCounter, signal: 'SIGKILL' },
  'shop-mutations': { ...program('../shop.mjs', 'journal', 'first'), write: writeMutations, signal: 'SIGKILL' },
  'shop-guessed': { ...program('../shop.mjs', 'lines'), write: writeGuess, signal: 'SIGKILL' },
  ...ofEachKind('hotel', ['journal', 'lines', 'moved', 'blank'], writeHotel),
  ...ofEachKind('ledger', ['small', 'group', 'disk'], writeIds),
  ...ofEachKind('motel', ['journal', 'lines', 'renamed'], writeMotel),
  ...ofEachKind('queue', ['commands', 'mutations'], writeQueue),
  ...ofEachKind('queue', ['large'], writeLargeQueue),
  ...ofEachKind('own-protocol', ['solo', 'trio'], writeOwnProtocol),
  'nodes-multi-paxos-spaces': { ...program('../nodes.mjs', '8'), write: writeSpaces, signal: 'SIGKILL' },
};

/** The ports are fixed, because the ids of members are derived from their URLs. */
function service(name, protocol, { size = 1, flags = [] } = {}) {
  const urls = Array.from({ length: size }, (_, i) => `http://127.0.0.1:${25_010 + i}`);
  const peerUrl = (i) => `tcp://127.0.0.1:${25_020 + i}`;
  const cluster = urls.map((_, i) => `n${i + 1}=${peerUrl(i)}`).join();
  const common = [`--protocol=${protocol}`, `--initial-cluster=${cluster}`, '--snapshot-count=100', ...flags];
  const members = urls.map((url, i) =>
    [`--name=n${i + 1}`, `--listen-peer-urls=${peerUrl(i)}`].concat(listeners(name, url, 25_040 + i), common),
  );
  return { command: `quorate-${name}`, urls, members };
}

function listeners(name, url, otherPort) {
  if (name === 'lock') return [`--listen-api-urls=${url}`, `--listen-client-urls=zk://127.0.0.1:${otherPort}`];
  return [name === 'health' ? `--listen-client-urls=${url},redis://127.0.0.1:${otherPort}` : `--listen-client-urls=${url}`];
}

function program(...words) {
  return { command: 'node', urls: ['http://127.0.0.1:25010'], members: [words] };
}

/** These programs take their kind, and `first` while they write. */
function ofEachKind(name, kinds, write) {
  const dataSet = (kind) => ({
    ...program(`../${name}.mjs`, kind, 'first'),
    write: async (url, restart) => ({ members: [[`../${name}.mjs`, kind]], ...(await write(kind, url, restart)) }),
    signal: 'SIGKILL',
  });
  return Object.fromEntries(kinds.map((kind) => [`${name}-${kind}`, dataSet(kind)]));
}
