// Measures the cost of a plain-data state to its member. Run after a build: node packages/member/bench/plain-state.bench.mjs
import { plainMachine } from '../dist/state/plain-machine.js';
import { readOnly } from '../dist/state/read-only.js';

const items = Array.from({ length: 150_000 }, (_, id) => ({ id, name: `item ${id}`, tags: ['a', 'b'], nested: { x: id } }));
const machine = plainMachine({ name: 'items', initial: { items }, apply: () => undefined });

/** The median of seven runs, in milliseconds of processor time. */
function cost(run) {
  const times = Array.from({ length: 7 }, () => {
    const before = process.cpuUsage();
    run();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  });
  return times.toSorted((a, b) => a - b)[3];
}

const megabytes = JSON.stringify(machine.state()).length / 1e6;
const snapshot = cost(() => machine.snapshot());
const read = cost(() => readOnly(machine.state()).items.filter(({ id }) => id < 0));
console.log(`a snapshot: ${(snapshot / megabytes).toFixed(0)} ms for each MB of JSON (${megabytes.toFixed(0)} MB)`);
console.log(`a read: ${((read * 1000) / items.length).toFixed(2)} µs for each object that it looks at`);
