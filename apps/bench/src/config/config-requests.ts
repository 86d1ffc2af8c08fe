import type { simulateSystem, SimulationRequest } from '../studies/configured/simulate-system.ts';
import type { ConfigDescription } from './describe-config.ts';

/** The requests of the process that reads a config, and runs its systems in virtual time. */
export interface ConfigRequests {
  describe: { readonly plan: string; readonly answer: ConfigDescription | { readonly problems: readonly string[] } };
  simulate: { readonly plan: SimulationRequest; readonly answer: Awaited<ReturnType<typeof simulateSystem>> };
}
