import { serveRequests } from '../measure/child/serve-requests.ts';
import { simulateFailover, simulateSystem } from '../studies/configured/simulate-system.ts';
import type { BenchConfig } from './bench-config.ts';
import { configProblems } from './check-config.ts';
import { describeSystems, describeWorkloads } from './describe-config.ts';
import type { ConfigRequests } from './config-requests.ts';
import { importConfig } from './load-config.ts';
import { offerRate } from '../studies/load/offer-rate.ts';
import { equalTerms } from '../studies/faults/equal-terms.ts';

serveRequests<ConfigRequests>({
  describe: async (path) => {
    const config = await importConfig(path);
    const problems = configProblems(config);
    if (problems.length > 0) return { problems };
    const { systems, workloads, faults } = config as BenchConfig;
    return {
      ...(systems && { systems: describeSystems(systems, path) }),
      ...(workloads && { workloads: describeWorkloads(workloads, path) }),
      ...(faults && { faults }),
    };
  },
  simulate: simulateSystem,
  offer: offerRate,
  terms: (plan) => equalTerms(...plan),
  failover: simulateFailover,
});
