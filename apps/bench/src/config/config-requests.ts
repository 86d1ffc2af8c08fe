import type { simulateFailover, SimulationRequest, SystemCost } from '../studies/configured/simulate-system.ts';
import type { ConfigDescription } from './describe-config.ts';
import type { offerRate, RateOffer } from '../studies/load/offer-rate.ts';
import type { equalTerms } from '../studies/faults/equal-terms.ts';

/** The requests of the process that reads a config, and runs its systems in virtual time. */
export interface ConfigRequests {
  describe: { readonly plan: string; readonly answer: ConfigDescription | { readonly problems: readonly string[] } };
  simulate: { readonly plan: SimulationRequest; readonly answer: SystemCost };
  offer: { readonly plan: RateOffer; readonly answer: Awaited<ReturnType<typeof offerRate>> };
  terms: { readonly plan: Parameters<typeof equalTerms>; readonly answer: Awaited<ReturnType<typeof equalTerms>> };
  failover: { readonly plan: Parameters<typeof simulateFailover>[0]; readonly answer: number };
}
