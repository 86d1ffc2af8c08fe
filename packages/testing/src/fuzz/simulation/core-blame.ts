import type { Violation } from '@quorate/simulator';

const overwrite = /^member (\d+) knows that .+ but overwrote entry (\d+),/u;
const stop = /^member \d+ failed with /u;
const operatorAdvice = / (?:Report this as a bug|Keep the data directories)[^]*/u;

/**
 * Rewords a violation in a run whose core is the only new part. The simulator's texts suspect the data directory or the replica, because
 * those are what it tests with the built-in cores, and a member that stops addresses its operator.
 */
export function blamedOnCore(violation: Violation): Violation {
  const { invariant, text } = violation;
  const [, member, index] = overwrite.exec(text) ?? [];
  if (invariant === 'older-copies' && member !== undefined) {
    const what = `the core of member ${member} removed entry ${index} from its log, although that entry was committed`;
    return { ...violation, invariant: 'committed-durably', text: `${what}. Look at the writes in which it sets truncateFrom.` };
  }
  if (invariant !== 'clean-end' || !stop.test(text)) return violation;
  const cause = 'No injected fault explains this, so look for the cause in the last effects of the cores.';
  return { ...violation, text: `${text.replace(operatorAdvice, '')}\n${cause}` };
}
