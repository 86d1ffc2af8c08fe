// Places an order in a state on SQLite, and prints the newest ones. With --import, it starts from an existing database.
//
//   node apps/examples/sqlite-state/shop.mjs tea
import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { importState, openMember } from '@quorate/server';
import Sqlite from 'better-sqlite3';
import { sqliteClient, sqliteState } from 'quorate-state-sqlite';
import { orders } from './orders.mjs';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { import: { type: 'string' }, url: { type: 'string', default: 'tcp://127.0.0.1:7001' } },
});
const options = {
  name: 'n1',
  members: { n1: values.url },
  directory: 'shop.quorate/log',
  stateMachine: sqliteState(orders, { directory: 'shop.quorate/state' }),
};
if (values.import !== undefined) {
  const copy = `import-${process.pid}.db`;
  const existing = new Sqlite(values.import, { readonly: true });
  existing.prepare('VACUUM INTO ?').run(copy);
  existing.close();
  await importState(copy, options).finally(() => rmSync(copy));
}
const member = await openMember(options);
const shop = sqliteClient(orders, member);
for (const item of positionals) await shop.execute('place', { item }, { timeoutMs: 60_000 });
for (const { id, item } of await shop.read('newest', { limit: 10 }, { timeoutMs: 60_000 })) console.log(id, item);
await member.close();
