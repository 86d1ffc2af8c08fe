// Measures the CPU time that checkListAppend needs for 100,000 transactions. Run after a build: node
// packages/linearizability/bench/list-append.bench.mjs
import { checkListAppend } from '../dist/index.js';

const transactions = 100_000;
const repeats = 3;

/** Transactions of four steps on ten keys at a time. A key is replaced after 100 appends, and each call overlaps `overlap` others. */
function record(overlap) {
  let state = 1;
  const random = (below) => (state = (state * 48_271) % 2_147_483_647) % below;
  const lists = Array.from({ length: 10 }, (_, i) => ({ key: `k${i}`, values: [] }));
  let value = 0;
  return Array.from({ length: transactions }, (_, time) => {
    const steps = Array.from({ length: 4 }, () => {
      const i = random(lists.length);
      if (lists[i].values.length === 100) lists[i] = { key: `k${i}.${value}`, values: [] };
      const { key, values } = lists[i];
      if (random(2) === 0) return { op: 'read', key, list: [...values] };
      values.push(++value);
      return { op: 'append', key, value };
    });
    return { process: time, call: time - random(overlap), return: time + random(overlap), outcome: 'ok', steps };
  });
}

function measure(name, history, verdict) {
  const times = Array.from({ length: repeats }, () => {
    const before = process.cpuUsage();
    const report = checkListAppend(history);
    const { user, system } = process.cpuUsage(before);
    if (report.verdict !== verdict) throw new Error(`the verdict is ${report.verdict}, not ${verdict}`);
    return (user + system) / 1e6;
  });
  console.log(`  ${name.padEnd(32)} ${times.sort((a, b) => a - b)[repeats >> 1].toFixed(2)} s of CPU`);
}

console.log(`Histories of ${transactions.toLocaleString('en')} transactions; medians of ${repeats}`);
const history = record(10);
const stale = { process: 0, call: 1e6, return: 1e6, outcome: 'ok', steps: [{ op: 'read', key: 'k0', list: [] }] };
measure('10 at a time', history, 'ok');
measure('10,000 at a time', record(10_000), 'ok');
measure('one component, by a stale read', [...history, stale], 'violation');
