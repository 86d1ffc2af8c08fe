// A replicated counter: each process adds one, and all of them agree on the total.
//
//   node apps/examples/start.mjs counter
import { defineState, openMember } from '@quorate/server';

const member = await openMember({
  name: process.argv[2] ?? 'n1',
  members: { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' },
  state: defineState({
    name: 'counter',
    initial: { total: 0 },
    mutations: { add: (state, { amount }) => (state.total += amount) },
  }),
});
console.log(`The total is ${await member.execute({ type: 'add', amount: 1 }, { timeoutMs: 60_000 })}.`);

process.once('SIGINT', () => member.close());
