import type { Finding, SimulatedResult } from '../../../studies/simulated/simulated-result.ts';
import type { Check, Section } from '../../document.ts';
import { prose } from '../../document.ts';
import { capital } from '../../format.ts';

/** Builds the section on whether the theoretical predictions hold. */
export function simulatedFindings(result: SimulatedResult): Section {
  const { findings, seed } = result;
  const confirmed = findings.filter(({ outcome }) => outcome === 'confirmed').length;
  return {
    id: 'simulated',
    heading: 'In virtual time',
    brief: true,
    blocks: [
      prose(
        `Members ran their production code in a simulator, where only messages take time. The run is deterministic: seed ${seed} gives the same figures on every machine.`,
      ),
      prose(`${confirmed} of ${findings.length} theoretical predictions are confirmed:`),
      { kind: 'checks', items: findings.map(checkOf) },
    ],
  };
}

function checkOf({ name, prediction, outcome, text }: Finding): Check {
  return outcome === 'confirmed'
    ? { state: 'fine', name: capital(name), text }
    : { state: 'doubt', name: capital(name), text: `Theory: ${prediction}. ${text}` };
}
