import { duration } from '../format.ts';
import type { FaultRow, FaultStudy, FaultSystem } from '../result/fault-study.ts';
import type { Defeat } from './judge.ts';

/** Why systems differ under a fault. */
export interface Cause {
  readonly kind: 'the protocol' | 'this implementation' | 'a setting';
  readonly text: string;
}

/** A difference between the built-in cores: the protocols that fall behind under a fault, in clusters of these sizes. */
interface Note extends Cause {
  readonly fault: string;
  readonly members: readonly number[];
  readonly behind: readonly string[];
}

/** Every difference of the default study. `test/studies/causes.full.test.ts` fails if the study and this list disagree. */
export const notes: readonly Note[] = [
  {
    fault: 'star',
    members: [5],
    behind: ['zab'],
    kind: 'the protocol',
    text: 'In the leader election of ZAB, each member waits until it sees a majority of equal votes, and only one member does.',
  },
  {
    fault: 'stale-star',
    members: [5],
    behind: ['raft', 'zab'],
    kind: 'the protocol',
    text: 'Raft and ZAB elect no member whose log is older than that of its voters. A leader of Multi-Paxos fetches what it lacks.',
  },
  {
    fault: 'bridge',
    members: [5],
    behind: ['zab'],
    kind: 'the protocol',
    text: 'ZAB votes for the newest log, so the bridge passes on votes for the old leader, which wins again and has to time out.',
  },
  {
    fault: 'leader-deaf',
    members: [3, 5],
    behind: ['zab'],
    kind: 'this implementation',
    text: 'Our leader of ZAB checks its quorum only twice per election timeout, and on equal terms it has the longest timeout.',
  },
  {
    fault: 'late-leader',
    members: [3, 5],
    behind: ['zab'],
    kind: 'this implementation',
    text: 'Our leader of ZAB hands over in two steps, first to its successor and then to the other followers, and both messages are late.',
  },
];

/** Explains why one system beats another, from the facts and figures of those two alone. Returns undefined if no cause is known. */
export function causeOf({ systems, settings }: FaultStudy, row: FaultRow, defeat: Defeat): Cause | undefined {
  const { members = settings.members } = row;
  const [winner, loser] = [defeat.winner, defeat.loser].map((wanted) => systems.find(({ name }) => name === wanted));
  if (winner === undefined || loser === undefined) return undefined;
  const note = notes.find(({ fault, ...own }) => {
    const isBehind = ({ protocol = '' }: FaultSystem): boolean => own.behind.includes(protocol);
    const applies = own.kind === 'the protocol' || loser.isBuiltIn === true;
    return fault === row.name && members >= Math.min(...own.members) && applies && isBehind(loser) && !isBehind(winner);
  });
  if (note !== undefined) return { kind: note.kind, text: note.text };
  const toleranceOf = ({ terms }: FaultSystem): number =>
    terms?.find((one) => one.members === members)?.toleranceMs ?? Number.NaN;
  const [shortMs, longMs] = [toleranceOf(winner), toleranceOf(loser)];
  // A timer can explain only a pause that is about as long as the timer.
  const runs = row.cells.find(({ system }) => system === loser.name)?.runs ?? [];
  const hasWaited = runs.some(({ pauseMs, elections }) => elections > 0 && pauseMs > shortMs / 2);
  if (longMs > 1.1 * shortMs && hasWaited)
    return {
      kind: 'a setting',
      text: `The systems wait for a silent leader for different times: ${duration(shortMs)} against ${duration(longMs)}.`,
    };
  if (loser.protocol !== undefined && loser.protocol === winner.protocol)
    return { kind: 'a setting', text: 'The same protocol does better with other options or parts.' };
  return undefined;
}
