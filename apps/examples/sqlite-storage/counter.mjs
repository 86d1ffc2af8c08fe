import { defineState, openMember } from '@quorate/server';
import { sqliteStorage } from 'quorate-storage-sqlite';

const member = await openMember({
  name: 'n1',
  members: { n1: process.argv[2] ?? 'tcp://127.0.0.1:7001' },
  storage: sqliteStorage({ directory: 'sqlite-n1.quorate' }),
  state: defineState({
    name: 'counter',
    initial: { total: 0 },
    mutations: { add: (state, { amount }) => (state.total += amount) },
  }),
});
console.log(`The total is ${await member.execute({ type: 'add', amount: 1 }, { timeoutMs: 60_000 })}.`);
await member.close();
