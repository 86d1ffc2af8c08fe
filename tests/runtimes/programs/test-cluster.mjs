// Prints what a run in virtual time has produced. It leaves a watcher behind, and must end all the same.
import { testCluster } from '@quorate/testing';

const state = { name: 'counter', initial: { total: 0 }, apply: (state, { add }) => (state.total += add) };
const cluster = await testCluster({ state, seed: 5 });
await cluster.connect().execute({ add: 1 });
await cluster.restart(await cluster.leader());
const leader = await cluster.leader();
console.log(`total ${await leader.execute({ add: 1 })} at ${leader.name} after ${cluster.now()} ms`);
void leader.events().next();
