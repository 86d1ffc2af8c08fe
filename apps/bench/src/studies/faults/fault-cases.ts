import type { FaultStep as Step } from '../../config/bench-config.ts';
import type { FaultStudy } from '../../report/result/fault-study.ts';
import type { Times } from '../simulated/variants.ts';

export type { Step };

/** One row of the heat map. */
export interface FaultCase {
  /** What reports call it. */
  readonly label: string;
  /** What happens. T is the election timeout, or one second if that is longer. */
  readonly text: string;
  /** The name and the text for three members, if they differ. A member with one link then still reaches a quorum. */
  readonly ofThree?: Pick<FaultCase, 'label' | 'text'>;
  /** The steps, at multiples of T since the fault began. `followers` are their names in the playground. */
  readonly steps: (followers: readonly string[], unitMs: number) => readonly Step[];
  /** The fewest members among which the fault is possible. */
  readonly minMembers?: number;
  /** The member that the picture of a partition marks as lacking writes. */
  readonly behind?: string;
}

/** The length of every fault, and of the time after it in which the cluster is still watched, in multiples of T. */
export const faultUnits = 10;
export const recoveryUnits = 3;

const leader = 'first-leader';
const first = 'follower1';

/** Cuts all links among some members. */
function cutAmong(members: readonly string[], at = 0): readonly Step[] {
  return members.flatMap((one, i) => members.slice(i + 1).map((other): Step => [at, 'cut', one, other]));
}

/** Applies a fault for `forUnits` in every 2.5 T. */
function repeated(forUnits: number, name: Step[1], ...targets: string[]): readonly Step[] {
  return [0, 2.5, 5, 7.5].flatMap((at): Step[] => [
    [at, name, ...targets],
    [at + forUnits, 'heal'],
  ]);
}

const returnsBehind: readonly Step[] = [
  [0, 'kill', first],
  [0.2, 'burst'],
  [1, 'throttle'],
  [1.5, 'restart', first],
];

/** The faults, by the names that `--faults` takes. */
export const faultCases: Readonly<Record<string, FaultCase>> = {
  none: { label: 'No fault', text: 'The cluster is healthy.', steps: () => [] },
  'leader-killed': {
    label: 'The leader is killed',
    text: 'Its connections close at once.',
    steps: () => [[0, 'kill', leader]],
  },
  'leader-silent': {
    label: 'The leader falls silent',
    text: 'The others notice only through their timeouts.',
    steps: () => [[0, 'freeze', leader]],
  },
  'link-cut': {
    label: 'One link is cut',
    text: 'The leader and one follower lose each other. Three members then form a chain.',
    steps: () => [[0, 'cut', leader, first]],
  },
  'leader-deaf': {
    label: 'The leader receives nothing',
    text: 'Its own messages still arrive.',
    steps: (followers) => followers.map((follower) => [0, 'cut-one-way', follower, leader]),
  },
  star: {
    label: 'Only one follower reaches a quorum',
    text: 'Every member, the leader too, keeps only its link to that follower.',
    ofThree: {
      label: 'The members form a chain',
      text: 'Every member keeps only its link to one follower. That cuts a single link, and all three still reach a quorum.',
    },
    steps: (followers) => cutAmong([leader, ...followers.slice(1)]),
  },
  'stale-star': {
    label: 'Only a stale follower reaches a quorum',
    text: 'A follower misses writes for 0.3 T. Then the leader is cut off, and the others keep only their link to that follower.',
    ofThree: {
      label: 'The leader is cut off, and a follower is stale',
      text: 'A follower misses writes for 0.3 T. Then the leader is cut off, and both followers still reach a quorum.',
    },
    behind: first,
    steps: (followers) => [[0, 'cut', leader, first], [0.3, 'partition', leader], ...cutAmong(followers.slice(1), 0.3)],
  },
  bridge: {
    label: 'The leader is behind a bridge',
    text: 'A majority of followers is fully connected, and the leader reaches only one of them (openraft issue 2080). Any other member is cut off.',
    minMembers: 4,
    steps: (followers) => {
      const outside = followers.slice(((followers.length + 1) >> 1) + 1);
      const cuts = followers.slice(1).map((follower): Step => [0, 'cut', leader, follower]);
      return outside.length === 0 ? cuts : [...cuts, [0, 'partition', ...outside]];
    },
  },
  'flapping-link': {
    label: 'A link flaps',
    text: 'The link between the leader and one follower is cut for 2.1 T in every 2.5 T.',
    steps: () => repeated(2.1, 'cut', leader, first),
  },
  'packet-loss': {
    label: 'Packets are lost',
    text: 'TCP loses 2 % of the messages. Each is sent again after 200 ms plus a round trip, and delays those behind it.',
    steps: () => [[0, 'lose-packets']],
  },
  'slow-leader-disk': {
    label: 'The leader’s disk is slow',
    text: 'Each sync takes over 250 ms. No protocol needs to wait for that disk, but this implementation does: a member applies only what its own disk has.',
    steps: () => [[0, 'slow-disk', leader]],
  },
  'slow-follower-disk': {
    label: 'A follower’s disk is slow',
    text: 'Each sync takes over 250 ms.',
    steps: () => [[0, 'slow-disk', first]],
  },
  'throttled-leader': {
    label: 'The leader is throttled',
    text: 'As under a CPU limit, it is stopped for nine tenths of the time: it runs for 10 ms in every 103 ms.',
    steps: () => [[0, 'limit-cpu', leader]],
  },
  'late-leader': {
    label: 'The leader’s packets are late',
    text: 'All that it sends to other members takes 100 ms longer.',
    steps: () => [[0, 'delay-packets', leader]],
  },
  'leader-pauses': {
    label: 'The leader pauses',
    text: 'Whichever member leads is frozen for 1.3 T in every 2.5 T.',
    steps: () => repeated(1.3, 'freeze', 'leader'),
  },
  'follower-pauses': {
    label: 'A follower pauses',
    text: 'It is frozen for 2.1 T in every 2.5 T.',
    steps: () => repeated(2.1, 'freeze', first),
  },
  'rolling-restart': {
    label: 'A rolling restart',
    text: 'Each member in turn stops gracefully and starts again, the leader first.',
    steps: (followers) =>
      [leader, ...followers].flatMap((member, i, { length }): Step[] => [
        [(faultUnits * i) / length, 'stop', member],
        [(faultUnits * (i + 0.7)) / length, 'restart', member],
      ]),
  },
  'membership-change': {
    label: 'The leader is replaced',
    text: 'A new member is added, and 5 T later the leader is removed.',
    steps: () => [
      [0, 'add'],
      [5, 'remove', leader],
    ],
  },
  'far-behind': {
    label: 'A member returns far behind',
    text: 'It has missed 1 MB, and links carry 500 kB/s.',
    steps: () => returnsBehind,
  },
  'needed-behind': {
    label: 'A quorum needs a member far behind',
    text: 'It has missed 1 MB, and links carry 500 kB/s. As it returns, the leader and as many others as a majority allows are killed.',
    steps: (followers) => [
      ...returnsBehind,
      ...[leader, ...followers.slice(1)].slice(0, followers.length >> 1).map((member): Step => [1.6, 'kill', member]),
    ],
  },
};

/** The faults of the short form, which `compare --short` runs. */
export const shortFaults: readonly string[] = [
  'leader-killed',
  'leader-silent',
  'star',
  'stale-star',
  'bridge',
  'slow-leader-disk',
];

/** Names each fault for what it does to a cluster of its size. Saved results of earlier releases have one name for all sizes. */
export function withTrueNames<Study extends FaultStudy>(study: Study): Study {
  const faults = study.faults.map((row) => {
    const fault = Object.hasOwn(faultCases, row.name) ? faultCases[row.name] : undefined;
    return (row.members ?? study.settings.members) === 3 ? { ...row, ...fault?.ofThree } : row;
  });
  return { ...study, faults };
}

/** Returns T. */
export function unitOf({ electionTimeoutMs }: Times): number {
  return Math.max(1000, electionTimeoutMs);
}

/** Converts the faults of a config, whose steps are at milliseconds. */
export function ownCases(faults: Readonly<Record<string, readonly Step[]>> = {}): Readonly<Record<string, FaultCase>> {
  const caseOf = (label: string, steps: readonly Step[]): FaultCase => {
    const needed = (target: string): number => (/^follower\d$/u.test(target) ? Number(target.at(-1)) + 1 : 0);
    return {
      label,
      text: steps.map(([atMs, ...words]) => `At ${atMs} ms: ${words.join(' ')}.`).join(' '),
      steps: (_followers, unitMs) => steps.map(([atMs, ...rest]) => [atMs / unitMs, ...rest]),
      minMembers: Math.max(0, ...steps.flatMap(([, , ...targets]) => targets.map(needed))),
    };
  };
  return Object.fromEntries(Object.entries(faults).map(([name, steps]) => [name, caseOf(name, steps)]));
}

/** Returns the steps of a fault in order, at milliseconds, followed by the steps that end the fault. */
export function stepsOf({ steps }: FaultCase, members: number, unitMs: number): readonly Step[] {
  const followers = Array.from({ length: members - 1 }, (_, i) => `follower${i + 1}`);
  const all = steps(followers, unitMs).toSorted(([a], [b]) => a - b);
  if (all.length > 0) all.push([faultUnits, 'heal']);
  if (all.some(([, name]) => name === 'kill' || name === 'stop')) all.push([faultUnits, 'restart']);
  return all.map(([at, ...rest]) => [at * unitMs, ...rest]);
}
