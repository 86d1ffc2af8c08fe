// A singleton worker: the leader of three processes does the jobs. When it dies, the next leader takes over.
//
//   node apps/examples/start.mjs worker
import { setTimeout } from 'node:timers/promises';
import { defineState, openMember } from '@quorate/server';

const name = process.argv[2] ?? 'n1';
const member = await openMember({
  name,
  members: { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' },
  directory: `leader-worker-${name}.quorate`,
  state: defineState({
    name: 'worker',
    initial: { token: 0, jobs: 0 },
    mutations: {
      // Each job is given out once, and never to a worker whose successor has already asked for one.
      take(state, { token }) {
        if (token < state.token) return undefined;
        state.token = token;
        state.jobs += 1;
        return state.jobs;
      },
    },
  }),
});
process.once('SIGINT', async () => {
  await member.close();
  process.exit();
});

await member.whileLeader(async ({ signal, token }) => {
  while (!signal.aborted) {
    // If a command fails, its job may be lost. The next one comes from this leader or its successor.
    const job = await member
      .execute({ type: 'take', token }, { signal })
      .catch((error) => console.log(`${name} has no job: ${error.code}`));
    if (job !== undefined) console.log(`${name} does job ${job}. To see another one take over: kill ${process.pid}`);
    await setTimeout(500, undefined, { signal });
  }
});
