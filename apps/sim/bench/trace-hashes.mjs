// Prints a hash of each simulated run, for every workload and protocol. A change that only moves code leaves the output as it is:
//   node apps/sim/bench/trace-hashes.mjs > after.txt && diff before.txt after.txt
// It runs against the build. --seeds and --seconds trade thoroughness for time, and names select workloads.
import { parseArgs } from 'node:util';
import { protocolNames } from '../dist/protocols.js';
import { workloadNames } from '../dist/services.js';
import { anySubjectOf, runPlan } from '../dist/subject.js';

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string', default: '50' }, seconds: { type: 'string', default: '3' } },
  allowPositionals: true,
});

for (const workload of positionals.length > 0 ? positionals : workloadNames) {
  for (const protocol of protocolNames) {
    const subject = anySubjectOf({ protocol, workload }, undefined);
    for (let seed = 1; seed <= Number(values.seeds); seed++) {
      const { traceHash, events, violations } = await runPlan(subject, subject.planOf(seed, Number(values.seconds)));
      console.log(`${workload} ${protocol} seed ${seed}: ${traceHash}, ${events} events, ${violations.length} violations`);
    }
  }
}
