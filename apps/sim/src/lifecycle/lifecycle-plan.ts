import { createRandomSource } from '@quorate/simulator';
import { drawKinds, referencePlan, withWindows } from '@quorate/simulator/internal';
import type { NodeAction, Plan } from '@quorate/simulator';
import { pick } from '../workloads/pick.ts';

/** The workloads that start members or nodes as a program does. */
export const lifecycleNames: readonly string[] = ['lifecycle', 'lifecycle-nodes'];

/** The default of `--seconds`. */
export const lifecycleSeconds = 30;

/** Faults that end by themselves. They may also strike while the cluster is founded. */
export const passingKinds = ['crash', 'restart', 'pause', 'isolate', 'one-way', 'power-cut'] as const;
/** Faults after which a machine needs a repair or an operator. */
export const lastingKinds = ['flip', 'wipe', 'unmount', 'stale', 'swap', 'lose', 'hang', 'fill'] as const;
const operatorKinds = ['add', 'add-absent', 'remove', 'replace', 'back-up'] as const;

/** Files of a data directory are away for one start, or for good. */
const fileKinds = ['misplace-files', 'delete-files'] as const;

/** A machine is slow for long enough to lose its leadership. */
export const slowKinds = ['slow-process', 'slow-links', 'slow-disk'] as const;

export const lifecycleKinds: readonly LifecycleKind[] = [
  ...passingKinds,
  ...lastingKinds,
  'bad-boot',
  ...operatorKinds,
  'change-protocol',
  ...fileKinds,
  ...slowKinds,
  'move-files',
];
export type LifecycleKind =
  | (typeof passingKinds | typeof lastingKinds | typeof operatorKinds | typeof fileKinds | typeof slowKinds)[number]
  | 'bad-boot'
  | 'move-files'
  | 'change-protocol';

/** The steps of a repair, join or replacement. An action of the kind `lose at set-aside` waits for the next such step. */
const memberSteps = ['damage-recorded', 'added', 'set-aside', 'new-id', 'votes-changed'] as const;
/** The steps of a change of protocol: a member writes the seal, or the first batch of the new era. */
export const protocolSteps = ['seal', 'new-era'] as const;
export const steps: readonly Step[] = [...memberSteps, ...protocolSteps];
export type Step = (typeof memberSteps | typeof protocolSteps)[number];

/** Splits the kind of an action, or returns undefined if it is not a known one. */
export function parseKind(text: string): { readonly kind: LifecycleKind; readonly step: Step | undefined } | undefined {
  const [first, second, ...rest] = text.split(' at ');
  const [kind, step] = [lifecycleKinds.find((one) => one === first), steps.find((one) => one === second)];
  return kind === undefined || step !== second || rest.length > 0 ? undefined : { kind, step };
}

/** Members replace a slow leader after about eight seconds. */
const slowMs = 10_000;

/** A kind that is listed twice is drawn twice as often. */
const firstFaults = ['flip', 'flip', 'flip', 'flip', 'lose', ...lastingKinds, ...operatorKinds] as const;
const secondFaults = ['crash', 'lose', 'lose', 'flip', 'wipe', 'unmount', 'fill', 'remove', 'replace', ...passingKinds] as const;

/** Draws the plan of a seed. `nodeActions` has its faults, whose `id` also selects the machine. */
export function lifecyclePlan(seed: number, seconds: number, onNodes: boolean): Plan {
  const next = createRandomSource(seed).stream(drawKinds.plan);
  const electionTimeoutMs = pick([500, 500, 1000, 2000], next());
  const [voters, spares] = [pick(onNodes ? [3, 3, 4, 4, 5] : [3, 3, 3, 5], next()), 3];
  const oneWayMs = pick([0, 0, 0.02, 0.15], next()) * electionTimeoutMs;
  const machines = Array.from({ length: voters + spares }, (_, i) => i);
  const engines = { fromIncarnation: machines.map(() => 1), delayMs: 20, capacity: 8, failureRate: 0, wrongDataRate: 0 };
  const lifecycle = {
    founding: pick(['listed', 'listed', 'listed', 'listed', 'joined', 'one-absent'] as const, next()),
    hasStandby: !onNodes && next() < 0.5,
    repairsWiped: next() < 0.4,
    limitsRepairs: next() < 0.25,
    sparesQuorum: next() < 0.7,
  };
  const plan = {
    ...referencePlan(seed, seconds * 1000),
    voters,
    spares,
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs / 4,
    variant: next(),
    snapshotCount: pick([5, 20, 1000], next()),
    segmentBytes: pick([8192, 65_536], next()),
    scrubIntervalMs: pick([0, 0, 8 * electionTimeoutMs], next()),
    distancesMs: machines.map((from) => machines.map((to) => (from === to ? 0 : oneWayMs))),
    ...(next() < 0.4 && { engines }),
    lifecycle,
  };
  return withWindows({ ...plan, nodeActions: drawActions(plan, next, !onNodes) });
}

function drawActions(
  { chaosMs, electionTimeoutMs, lifecycle }: Plan,
  next: () => number,
  changesProtocol: boolean,
): readonly NodeAction[] {
  const actions: NodeAction[] = [];
  const add = (kind: string, atMs: number, leastMs = 0): void => {
    const forMs = leastMs + Math.floor((0.2 + 12 * next() * next()) * electionTimeoutMs);
    actions.push({ id: Math.floor(next() * 1e6), atMs: Math.floor(atMs), kind, forMs });
  };
  for (let left = pick([0, 2, 5], next()); left > 0; left--) add(pick(passingKinds, next()), next() * next() * chaosMs);
  for (let left = pick([2, 3, 4, 6], next()); left > 0; left--) {
    const atMs = (0.2 + 0.8 * next()) * chaosMs;
    if (next() < 0.6) add(`${pick(secondFaults, next())} at ${pick(memberSteps, next())}`, atMs);
    add(pick(firstFaults, next()), atMs);
  }
  if (lifecycle?.sparesQuorum === false && next() < 0.6) add('bad-boot', (0.2 + 0.6 * next()) * chaosMs);
  for (let left = changesProtocol ? pick([0, 1, 3, 5], next()) : 0; left > 0; left--) {
    const atMs = next() * next() * chaosMs;
    if (next() < 0.7)
      add(`${pick([...secondFaults, ...passingKinds, 'back-up', 'add'], next())} at ${pick(protocolSteps, next())}`, atMs);
    add(next() < 0.8 ? 'change-protocol' : `change-protocol at ${pick(steps, next())}`, atMs);
  }
  for (const kind of fileKinds) if (next() < 0.4) add(kind, (0.2 + 0.8 * next()) * chaosMs);
  if (chaosMs >= 2 * slowMs && next() < 0.25)
    add(pick(slowKinds, next()), (0.1 + 0.9 * next() * next() * next()) * (chaosMs - slowMs), slowMs);
  for (let left = pick([0, 0, 0, 1, 3], next()); left > 0; left--)
    add(next() < 0.7 ? 'move-files' : `move-files at ${pick(changesProtocol ? steps : memberSteps, next())}`, next() * chaosMs);
  return actions.toSorted((a, b) => a.atMs - b.atMs);
}
