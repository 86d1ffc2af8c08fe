import type { StateMachine } from '@quorate/interface';
import { fragmentsBit } from '@quorate/runtime/internal';
import { envelopeKinds } from '../apply/envelope.ts';
import { applicationOf } from '../deploys/application.ts';

/** The replicated state that shows whether a feature is active. */
export interface FeatureState {
  readonly commandIds: { readonly retentionMs: number };
}

/** The part of a member that decides which features it offers. */
interface Setting {
  readonly keepsHistory: boolean;
  readonly share: object | undefined;
  readonly options: { readonly allowJoin?: object | undefined } & ComparingOptions;
}

interface FeatureRule {
  /** Its place in the sets that members send and store, up to 30. A released bit keeps its meaning. */
  readonly bit: number;
  /** Set if it needs the support of every member, and not only of one peer. The text names it in errors. */
  readonly ofAll?: string;
  /** Default: every member of this release supports it. */
  readonly isOffered?: (member: Setting) => boolean;
  /** The kinds of entry that no leader proposes until all members support the feature. The first such entry activates it. */
  readonly entries?: readonly (keyof typeof envelopeKinds)[];
  /** True from the index that has activated it. Members without it cannot read the log from there on, and are refused. */
  readonly isActive?: (state: FeatureState) => boolean;
}

/**
 * The bits of features that Preview 8 has whatever its options. Members before it are refused, so nothing asks for these features. They
 * are still announced, because Preview 8 asks. No other feature may take their bits, because data directories store them.
 */
const settledBits = {
  membership: 0,
  stateHashes: 1,
  transfers: 2,
  joins: 3,
  commandIds: 7,
  protocolChange: 8,
  clocks: 9,
  patches: 11,
  fragments: fragmentsBit as number,
  fillers: 16,
} as const;

/** The set of those features, which every hello includes. */
export const settledFeatures: number = Object.values(settledBits).reduce((set, bit) => set | (1 << bit), 0);

/** True if the features of a member are those of Preview 7 or an earlier release. Preview 8 was the first with fillers. */
export function predatesPreview8(set: number): boolean {
  return (set & (1 << settledBits.fillers)) === 0;
}

const table = {
  // A node cannot ask to stay a learner.
  learners: {
    bit: 4,
    isOffered: ({ options, share }: Setting): boolean => options.allowJoin !== undefined && share === undefined,
  },
  // Only Preview 8 asks for this. The members of a node's groups are replaced by the placer.
  repairs: { bit: 5, isOffered: ({ share }: Setting): boolean => share === undefined },
  history: { bit: 6, ofAll: 'history id', isOffered: ({ keepsHistory }: Setting): boolean => keepsHistory },
  upgradeTrials: { bit: 10, isOffered: ({ options }: Setting): boolean => applicationOf(options.stateMachine) !== undefined },
  // Nothing waits for this. It shows in the status which members still have `commands`.
  mutations: {
    bit: 14,
    ofAll: 'mutations',
    isOffered: ({ options }: Setting): boolean => applicationOf(options.stateMachine)?.patches.areMade === true,
  },
  stateChecks: { bit: 12, isOffered: ({ options }: Setting): boolean => options.stateMachine.compareStates === true },
  stateRepairs: { bit: 13, isOffered: ({ options }: Setting): boolean => comparesStates(options) },
  // The journal's record of the state's hash and verdict. It is local, but an earlier release cannot open it.
  checkedStates: { bit: 18 },
  // Until every member has this, the leader turns each `keptIdCommand` into an `idCommand`.
  idRetention: {
    bit: 17,
    ofAll: 'the retention of ids',
    isActive: (state: FeatureState): boolean => state.commandIds.retentionMs > 0,
  },
  // Until every member has this, a full table of sessions ends the oldest ones, instead of dropping their replies.
  keptSessions: { bit: 19 },
} as const;

export type Feature = keyof typeof table;

/** Everything that a release must ask about before it uses it with other members. */
export const featureTable: Readonly<Record<Feature, FeatureRule>> = table;

export const allFeatures = Object.keys(featureTable) as readonly Feature[];

/** The feature that each kind of entry needs, by the number of the kind. */
export const featureOfEntry: readonly (Feature | undefined)[] = Array.from({ length: 256 }, (_, kind) =>
  allFeatures.find((feature) => featureTable[feature].entries?.some((entry) => envelopeKinds[entry] === kind)),
);

/** Returns the set of the settled features and those that match. */
export function featureSet(matches: (feature: Feature) => boolean): number {
  return allFeatures.reduce((set, feature) => (matches(feature) ? set | (1 << featureTable[feature].bit) : set), settledFeatures);
}

interface ComparingOptions {
  readonly compareStatesEvery: number;
  readonly stateMachine: StateMachine;
}

export function comparesStates({ stateMachine, compareStatesEvery }: ComparingOptions): boolean {
  return stateMachine.compareStates === true || compareStatesEvery > 0;
}

export function hasFeature(set: number | undefined, feature: Feature): boolean {
  return ((set ?? 0) & (1 << featureTable[feature].bit)) !== 0;
}
