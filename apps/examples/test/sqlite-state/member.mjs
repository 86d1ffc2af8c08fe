// A member with a state in SQLite that its parent process controls. The table has no unique key, so a repeated command would show.
import { join } from 'node:path';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { importState, openMember, restoreBackup } from '@quorate/server';
import { zab } from '@quorate/zab';
import { sqliteClient, sqliteState } from '../../sqlite-state/src/state.mjs';

const fifty = JSON.stringify(Array(50).fill(0));
const ledger = {
  name: 'ledger',
  migrations: [(sql) => sql.run('CREATE TABLE IF NOT EXISTS entries (n INTEGER)')],
  commands: {
    // Fifty rows make a checkpoint due every twenty commands.
    add: (sql, n) => sql.get('INSERT INTO entries SELECT ? FROM json_each(?) RETURNING n, rowid AS id', n, fifty),
  },
  queries: { entries: (sql) => sql.all('SELECT n, min(rowid) AS id, count(*) AS count FROM entries GROUP BY n ORDER BY n') },
};

const { protocol, folder, database, backup, ...settings } = JSON.parse(process.argv[2]);
const snapshots = [];
const options = () => ({
  ...settings,
  core: { raft, zab, 'multi-paxos': multiPaxos }[protocol]({ electionTimeoutMs: 400, heartbeatMs: 40 }),
  directory: join(folder, 'log'),
  stateMachine: sqliteState(ledger, { directory: join(folder, 'state') }),
  allowJoin: true,
  limits: { core: { tailBytes: 1024 }, snapshotChunkBytes: 4096 },
  onEvent: (event) => event.type === 'snapshot' && snapshots.push(event.stage),
});

if (database !== undefined) await importState(database, options());
if (backup !== undefined) await restoreBackup(backup, options());
const member = await openMember(options());
const timeout = { timeoutMs: 60_000 };
const calls = {
  read: () => sqliteClient(ledger, member).read('entries', undefined, timeout),
  snapshots: () => snapshots,
  voters: () => member.status().config.voters.length,
  leader: () => member.leader()?.name,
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
