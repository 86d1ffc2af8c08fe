import type { StateMachine } from '@quorate/interface';
import { fragmentsBit } from '@quorate/interface/internal';
import { envelopeKinds } from '../apply/envelope.ts';
import { applicationOf } from '../deploys/application.ts';

/** The replicated state that shows whether a feature is active. */
export interface FeatureState {
  readonly commandIds: { readonly isUsed: boolean; readonly retentionMs: number };
  readonly protocols: { readonly eraNumber: number };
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

const table = {
  membership: { bit: 0, ofAll: 'membership changes' },
  stateHashes: { bit: 1 },
  transfers: { bit: 2 },
  joins: { bit: 3 },
  // A node cannot ask to stay a learner.
  learners: {
    bit: 4,
    isOffered: ({ options, share }: Setting): boolean => options.allowJoin !== undefined && share === undefined,
  },
  // The members of a node's groups are replaced by the placer.
  repairs: { bit: 5, ofAll: 'self-repair', isOffered: ({ share }: Setting): boolean => share === undefined },
  history: { bit: 6, ofAll: 'history id', isOffered: ({ keepsHistory }: Setting): boolean => keepsHistory },
  commandIds: {
    bit: 7,
    ofAll: 'commands with ids',
    entries: ['idCommand', 'keptIdCommand'],
    isActive: (state: FeatureState): boolean => state.commandIds.isUsed,
  },
  // A seal is not listed in `entries`, because the caller of a change may excuse members that are down.
  protocolChange: {
    bit: 8,
    ofAll: 'change of protocol',
    isActive: (state: FeatureState): boolean => state.protocols.eraNumber > 0,
  },
  clocks: { bit: 9 },
  upgradeTrials: { bit: 10, isOffered: ({ options }: Setting): boolean => applicationOf(options.stateMachine) !== undefined },
  // The directory of a node answers for its groups, so every state machine offers this.
  patches: { bit: 11, ofAll: 'mutations' },
  // Nothing waits for this. It shows in the status which members still have `commands`.
  mutations: {
    bit: 14,
    ofAll: 'mutations',
    isOffered: ({ options }: Setting): boolean => applicationOf(options.stateMachine)?.patches.areMade === true,
  },
  stateChecks: { bit: 12, isOffered: ({ options }: Setting): boolean => options.stateMachine.compareStates === true },
  stateRepairs: { bit: 13, isOffered: ({ options }: Setting): boolean => comparesStates(options) },
  // Until every member has this, a late command of a client's session runs.
  fillers: { bit: 16 },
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
  fragments: { bit: fragmentsBit as number },
} as const;

export type Feature = keyof typeof table;

/** Everything that a release must ask about before it uses it with other members. */
export const featureTable: Readonly<Record<Feature, FeatureRule>> = table;

export const allFeatures = Object.keys(featureTable) as readonly Feature[];

/** The feature that each kind of entry needs, by the number of the kind. */
export const featureOfEntry: readonly (Feature | undefined)[] = Array.from({ length: 256 }, (_, kind) =>
  allFeatures.find((feature) => featureTable[feature].entries?.some((entry) => envelopeKinds[entry] === kind)),
);

/** Returns the set of the features that match. */
export function featureSet(matches: (feature: Feature) => boolean): number {
  return allFeatures.reduce((set, feature) => (matches(feature) ? set | (1 << featureTable[feature].bit) : set), 0);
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
