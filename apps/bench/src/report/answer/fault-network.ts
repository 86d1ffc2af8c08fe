import { faultCases, stepsOf } from '../../studies/faults/fault-cases.ts';
import { memberLetters } from '../chart/draw-network.ts';
import type { Network } from '../chart/draw-network.ts';

/** Returns the network that the steps of a built-in fault leave behind, or undefined if they cut no link. */
export function faultNetwork(name: string, voters: number): Network | undefined {
  const fault = Object.hasOwn(faultCases, name) ? faultCases[name] : undefined;
  if (fault === undefined || voters > memberLetters.length) return undefined;
  const cuts = stepsOf(fault, voters, 1).flatMap(([, action, ...roles]): Network['cut'][] => {
    const named = roles.map(letterOf);
    if (action === 'cut') return [(from, to) => named.includes(from) && named.includes(to)];
    if (action === 'cut-one-way') return [(from, to) => from === named[0] && to === named[1]];
    return action === 'partition' ? [(from, to) => named.includes(from) !== named.includes(to)] : [];
  });
  if (cuts.length === 0) return undefined;
  return { voters, cut: (from, to) => cuts.some((cut) => cut(from, to)), behind: fault.behind && letterOf(fault.behind) };
}

function letterOf(role: string): string {
  return memberLetters.charAt(Number(/^follower(\d)$/u.exec(role)?.[1] ?? 0));
}
