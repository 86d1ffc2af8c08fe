import { openMember } from '@quorate/server';
import { sqliteStorage } from 'quorate-storage-sqlite';

const member = await openMember({
  name: 'n1',
  members: { n1: process.argv[2] ?? 'tcp://127.0.0.1:7001' },
  storage: sqliteStorage({ directory: 'sqlite-n1.quorate' }),
  state: { name: 'counter', initial: { total: 0 }, apply: (state, { add }) => (state.total += add) },
});
console.log(`The total is ${await member.execute({ add: 1 }, { timeoutMs: 60_000 })}.`);
await member.close();
