import { writeCounter, writeMutations, writeSpaces } from './writers/embedded.mjs';
import { writeCatalog } from './writers/health.mjs';
import { writeHotel } from './writers/hotel.mjs';
import { writeBackup, writeKeys } from './writers/kv.mjs';
import { writeLocks } from './writers/lock.mjs';
import { writeExport, writeTables } from './writers/table.mjs';

/**
 * What a release records: how each cluster is started, which function fills it, and which signal stops it.
 *
 * `write` gets the first member's URL, and a function that restarts that member with other flags. It returns the `questions` whose answers
 * are recorded, and any further fields of the data set. It may add `unstored`, a pattern for the fields of answers that may change, and
 * `files`, which are then archived instead of the data directories.
 */
export const dataSets = {
  'kv-raft-keys': { ...service('kv', 'raft', { size: 3 }), write: writeKeys, signal: 'SIGKILL' },
  'kv-zab-backup': { ...service('kv', 'zab'), write: writeBackup, signal: 'SIGTERM' },
  'lock-multi-paxos-locks': { ...service('lock', 'multi-paxos', { size: 3 }), write: writeLocks, signal: 'SIGTERM' },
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
  'hotel-journal': hotel('journal'),
  'hotel-lines': hotel('lines'),
  'hotel-moved': hotel('moved'),
  'hotel-blank': hotel('blank'),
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

function hotel(kind) {
  return {
    ...program('../hotel.mjs', kind, 'first'),
    write: (url, restart) => writeHotel(kind, url, restart),
    signal: 'SIGKILL',
  };
}
