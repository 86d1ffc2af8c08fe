import type { Finding, RemainderRow, SimulatedResult } from '../../studies/simulated/simulated-result.ts';
import { protocolNames } from '../../config/part-names.ts';
import type { Check, Section, Statement } from '../document.ts';
import { prose } from '../document.ts';
import { byteSize, capital, exactMs, listed } from '../format.ts';
import { protocolName } from '../systems.ts';

/** Builds the section on failovers in virtual time, and on whether the theoretical predictions hold. */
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
      { kind: 'statements', items: [leftBehind(result)] },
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

function leftBehind({ remainders }: SimulatedResult): Statement {
  const most = Math.max(...remainders.map(({ bytes }) => bytes));
  const costMs = (remainder: RemainderRow['remainder'], protocol: string): number => {
    const own = remainders.filter((row) => row.remainder === remainder && row.protocol === protocol);
    return (own.find(({ bytes }) => bytes === most)?.readyMs ?? 0) - (own.find(({ bytes }) => bytes === 0)?.readyMs ?? 0);
  };
  const parts = (remainder: RemainderRow['remainder']): string =>
    listed(protocolNames.map((protocol) => `${protocolName(protocol)} ${exactMs(costMs(remainder, protocol), 0)}`));
  const delayed = (remainder: RemainderRow['remainder']): string => {
    // The link carries 1 000 bytes in a millisecond, and a tenth of the backlog's transfer counts as a delay.
    const names = protocolNames.filter((protocol) => costMs(remainder, protocol) > most / 10_000).map(protocolName);
    return names.length === 0 ? 'no new leader' : `a new leader of ${listed(names)}`;
  };
  return {
    text: `An uncommitted log tail delays ${delayed('tail')}, and a lagging member delays ${delayed('lag')}.`,
    confidence: `Time added by ${byteSize(most)} on a link of 1 MB/s. Uncommitted tail: ${parts('tail')}. Lagging member: ${parts('lag')}.`,
  };
}
