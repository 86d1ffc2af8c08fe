// A member on SQLite that its parent process controls. Its state is the list of the numbers that were added.
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { openMember, restoreBackup } from '@quorate/server';
import { zab } from '@quorate/zab';
import { sqliteStorage } from '../../sqlite-storage/src/storage.mjs';

const { protocol, directory, backup, ...settings } = JSON.parse(process.argv[2]);
const snapshots = [];
const options = () => ({
  ...settings,
  core: { raft, zab, 'multi-paxos': multiPaxos }[protocol]({ electionTimeoutMs: 400, heartbeatMs: 40 }),
  storage: sqliteStorage({ directory }),
  // The padding makes a snapshot span many chunks, whose sizes differ between sender and receiver.
  state: {
    name: 'numbers',
    initial: { added: [], padding: 'x'.repeat(20_000) },
    apply: (state, { add }) => void state.added.push(add),
  },
  snapshotCount: 50,
  limits: { core: { tailBytes: 1024 }, snapshotChunkBytes: 4096 },
  onEvent: (event) => event.type === 'snapshot' && snapshots.push(event.stage),
});

if (backup !== undefined) await restoreBackup(backup, options());
const member = await openMember(options());
const timeout = { timeoutMs: 30_000 };
const calls = {
  add: (add) => member.execute({ add, padding: 'x'.repeat(500) }, timeout),
  read: () => member.read((state) => state.added, timeout),
  snapshots: () => snapshots,
  addMember: (peerUrl) => member.addMember({ name: 'n4', peerUrls: [peerUrl] }, timeout),
  backup: (path) => member.backup(path, timeout),
};
process.on('disconnect', () => process.exit());
process.on('message', async ({ id, call, argument }) => {
  try {
    process.send({ id, result: await calls[call](argument) });
  } catch (error) {
    process.send({ id, error: error.message });
  }
});
process.send({ id: 0 });
