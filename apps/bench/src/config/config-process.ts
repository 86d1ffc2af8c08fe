import { serveRequests } from '../measure/child/serve-requests.ts';
import { simulateSystem } from '../studies/configured/simulate-system.ts';
import type { SimulationRequest } from '../studies/configured/simulate-system.ts';
import type { BenchConfig } from './bench-config.ts';
import { configProblems } from './check-config.ts';
import { describeSystems, describeWorkloads } from './describe-config.ts';
import type { ConfigDescription } from './describe-config.ts';
import { importConfig } from './load-config.ts';

/** The requests of the process that reads a config, and runs its systems in virtual time. */
export interface ConfigRequests {
  describe: { readonly plan: string; readonly answer: ConfigDescription | { readonly problems: readonly string[] } };
  simulate: { readonly plan: SimulationRequest; readonly answer: Awaited<ReturnType<typeof simulateSystem>> };
}

serveRequests<ConfigRequests>({
  describe: async (path) => {
    const config = await importConfig(path);
    const problems = configProblems(config);
    if (problems.length > 0) return { problems };
    const { systems, workloads } = config as BenchConfig;
    return {
      ...(systems && { systems: describeSystems(systems, path) }),
      ...(workloads && { workloads: describeWorkloads(workloads, path) }),
    };
  },
  simulate: simulateSystem,
});
