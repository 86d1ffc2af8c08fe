// Run after a build: node packages/server/bench/scans.bench.mjs [RECORDS]
// Prints the CPU time per record of scans in plain JavaScript, in a mutation and in a query, as medians of interleaved calls.
import process from 'node:process';
import { defineState, openMember } from '../dist/index.js';

const [count, batch, rounds] = [Number(process.argv[2] ?? 50_000), 5000, 31];
const scans = {
  find: (state) => state.list.find((job) => job.owner === 'nobody'),
  loop(state) {
    let sum = 0;
    for (const job of state.list) sum += job.tries;
    return sum;
  },
  values: (state) => Object.values(state.map).filter((job) => job.owner === 'nobody'),
};

function timed(state, { scan }) {
  const before = process.cpuUsage();
  scans[scan](state);
  const { user, system } = process.cpuUsage(before);
  return (1000 * (user + system)) / count;
}

function fill(state, { from }) {
  for (let id = from; id < Math.min(from + batch, count); id++) {
    state.list.push({ id, owner: 'ann', tries: 1 });
    state.map[`job${id}`] = { id, owner: 'ann', tries: 1 };
  }
}

const plain = { list: [], map: {} };
const state = defineState({ name: 'scans', initial: { list: [], map: {} }, mutations: { fill, timed }, queries: { timed } });
const member = await openMember({ name: 'n1', members: { n1: 'memory://n1' }, transport: 'memory', storage: 'memory', state });
for (let from = 0; from < count; from += batch) {
  fill(plain, { from });
  await member.execute({ type: 'fill', from });
}

const ways = {
  plain: (scan) => timed(plain, { scan }),
  mutation: (scan) => member.execute({ type: 'timed', scan }),
  query: (scan) => member.read({ type: 'timed', scan }),
};
const rows = {};
for (const scan of Object.keys(scans)) {
  const samples = { plain: [], mutation: [], query: [] };
  for (let round = 0; round < rounds; round++) for (const [way, run] of Object.entries(ways)) samples[way].push(await run(scan));
  const medians = Object.entries(samples).map(([way, all]) => [way, Math.round(all.toSorted((a, b) => a - b)[rounds >> 1])]);
  rows[scan] = Object.fromEntries(medians);
}
await member.close();
console.log('Nanoseconds of CPU time per record');
console.table(rows);
