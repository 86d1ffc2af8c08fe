import { decodeConfig, decodeText, encodeText } from '@quorate/interface';
import type { Config, ConsensusErrorCode, MemberId } from '@quorate/interface';
import type { GroupId, NodeId } from '../identifiers.ts';
import type { Placement } from '../placement/placement.ts';
import type { HiddenSpace, NodeRecord, SpaceId, SpaceRecord } from './records.ts';

// An entry of the directory's log is a JSON array of commands, and its reply an array of their results. The state machine's version is
// the version of this format, and the limits below are part of it.

/** The number of groups that a cluster can have. */
export const maxGroups = 100_000;
/** The number of spaces that a cluster can have. */
export const maxSpaces = 10_000;
/** The length limit of the names of groups, state machines and localities, in UTF-16 code units. */
export const maxNameLength = 255;

interface NewGroup {
  readonly name: string;
  readonly machine: string;
  readonly placement: Placement;
}

/** A change of a space. */
export type SpaceCommand =
  /** Adds a space with one partition. Unless it is `exclusive`, an existing space of the same kind is no error. */
  | ({ readonly do: 'createSpace'; readonly exclusive: boolean } & Pick<SpaceRecord, 'name' | 'kind' | 'placement' | 'settings'>)
  | {
      readonly do: 'updateSpace';
      readonly space: SpaceId;
      readonly ifRevision?: number | undefined;
      readonly placement?: Placement | undefined;
      readonly settings?: string | undefined;
    }
  /** Lets each partition's leader drop its group once it remembers no transaction. `force` drops them all at once. */
  | { readonly do: 'dropSpace'; readonly space: SpaceId; readonly force: boolean; readonly ifRevision?: number | undefined }
  /** Adds an empty partition, to which `group` then hands its keys from `start` on. */
  | { readonly do: 'split'; readonly space: SpaceId; readonly group: GroupId; readonly start: string }
  /** Records that the new partition `group` owns its whole range. */
  | { readonly do: 'endSplit'; readonly space: SpaceId; readonly group: GroupId }
  /** Lets `group` hand all its keys to `into`, which must be the next partition. It needs version 2. */
  | { readonly do: 'merge'; readonly space: SpaceId; readonly group: GroupId; readonly into: GroupId }
  /** Records that `group` has handed all its keys over and remembers no transaction, so that it may be dropped. It needs version 2. */
  | { readonly do: 'endMerge'; readonly space: SpaceId; readonly group: GroupId };

/** A step of a restore of spaces, which needs version 2. `id` is that of the restore. */
export type RestoreCommand =
  /** Adds a hidden space with its first partition. */
  | ({ readonly do: 'reserveSpace' } & HiddenSpace['restore'] & Omit<SpaceRecord, 'id' | 'isDropping'>)
  | { readonly do: 'reservePartitions'; readonly space: SpaceId; readonly starts: readonly string[] }
  /** Gives the restore's spaces their names, if it still has `count` of them. */
  | { readonly do: 'publishSpaces'; readonly id: string; readonly count: number }
  /** Drops the restore's spaces, unless they have been published. */
  | { readonly do: 'abandonSpaces'; readonly id: string };

/** A change of the directory. Each checks its own precondition, because it may be applied late or without its predecessor. */
export type Command =
  | SpaceCommand
  | RestoreCommand
  /** Adds or updates a node, and abandons what its earlier incarnations were seeding. */
  | ({ readonly do: 'announce' } & Omit<NodeRecord, 'isDraining' | 'isFull'>)
  | { readonly do: 'drain'; readonly node: NodeId; readonly isDraining: boolean }
  | { readonly do: 'fill'; readonly node: NodeId; readonly isFull: boolean }
  /** Forgets a node. Its replicas stay in their groups' records until moves have replaced them. */
  | { readonly do: 'remove'; readonly node: NodeId }
  | ({ readonly do: 'create' } & NewGroup)
  /** Gives a new group its initial voters. The first one should lead. */
  | { readonly do: 'place'; readonly group: GroupId; readonly revision: number; readonly nodes: readonly NodeId[] }
  | { readonly do: 'drop'; readonly group: GroupId }
  | { readonly do: 'setPlacement'; readonly group: GroupId; readonly placement: Placement }
  /** Step 1 of a move: sets the goal to the members `keep` and to new ones on the nodes `add`. It replaces any earlier goal. */
  | {
      readonly do: 'move';
      readonly group: GroupId;
      readonly revision: number;
      readonly keep: readonly MemberId[];
      readonly add: readonly NodeId[];
      readonly pin?: boolean;
    }
  /** Step 2: makes a committed configuration the genesis of the joiners in it, whose nodes then create them (step 3). */
  | { readonly do: 'joined'; readonly group: GroupId; readonly config: Config }
  /** Step 4: reports the committed configuration that ends the move, so that the replicas outside it can be deleted. */
  | {
      readonly do: 'moved';
      readonly group: GroupId;
      readonly revision: number;
      readonly configId: number;
      readonly voters: readonly MemberId[];
    }
  /** Adds a group that is `seeding`, with one replica on `node`. */
  | ({ readonly do: 'reserve'; readonly node: NodeId; readonly incarnation: number } & NewGroup)
  /** Gives a seeded group its name, and drops the group `replaces`, which must own the name (absent: none may). */
  | { readonly do: 'activate'; readonly group: GroupId; readonly replaces?: GroupId | undefined }
  /** Drops a group if it is still `seeding`. */
  | { readonly do: 'abandon'; readonly group: GroupId };

/** Why a command changed nothing. */
export interface Refusal {
  readonly code: ConsensusErrorCode;
  readonly text: string;
}

/** The result of a command: a refusal, or the id of the group that it concerned (0 for a node). */
export type Result = Refusal | GroupId;

type Test = (value: unknown) => boolean;

/** True if the value can be the name of a group, a state machine or a locality. */
export function isName(value: unknown): value is string {
  return typeof value === 'string' && value.length > 0 && value.length <= maxNameLength;
}

const isText: Test = (value) => typeof value === 'string';
const isFlag: Test = (value) => typeof value === 'boolean';
const isCount: Test = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const optional =
  (test: Test): Test =>
  (value) =>
    value === undefined || test(value);
const setOf =
  (test: Test): Test =>
  (value) =>
    Array.isArray(value) && value.every(test) && new Set(value).size === value.length;
const isIds = setOf(isCount);

function matches(value: unknown, fields: Readonly<Record<string, Test>>): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return (
    Object.keys(value).every((key) => Object.hasOwn(fields, key)) &&
    Object.entries(fields).every(([key, test]) => test((value as Record<string, unknown>)[key]))
  );
}

const placement: Test = (value) =>
  matches(value, {
    replicas: optional((count) => count === 1 || count === 3 || count === 5),
    survive: optional((domain) => domain === 'machine' || domain === 'zone' || domain === 'region'),
    regions: optional((regions) => Array.isArray(regions) && regions.every(isText)),
    leaderRegion: optional(isText),
  });
const newGroup = { name: isName, machine: isName, placement };
const planned = { group: isCount, revision: isCount };

type Shapes<Of extends Command> = Readonly<Record<Of['do'], Readonly<Record<string, Test>>>>;

const spaceShapes: Shapes<SpaceCommand> = {
  createSpace: { name: isName, kind: isName, placement, settings: isText, exclusive: isFlag },
  updateSpace: { space: isCount, ifRevision: optional(isCount), placement: optional(placement), settings: optional(isText) },
  dropSpace: { space: isCount, force: isFlag, ifRevision: optional(isCount) },
  split: { space: isCount, group: isCount, start: isText },
  endSplit: { space: isCount, group: isCount },
  merge: { space: isCount, group: isCount, into: isCount },
  endMerge: { space: isCount, group: isCount },
};

const restoreShapes: Shapes<RestoreCommand> = {
  reserveSpace: { id: isName, node: isCount, name: isName, kind: isName, placement, settings: isText, revision: isCount },
  reservePartitions: { space: isCount, starts: setOf(isText) },
  publishSpaces: { id: isName, count: isCount },
  abandonSpaces: { id: isName },
};

const shapes: Shapes<Command> = {
  ...restoreShapes,
  ...spaceShapes,
  announce: {
    id: isCount,
    name: isText,
    region: isText,
    zone: isText,
    machine: isText,
    machines: setOf(isText),
    versions: optional((value) => typeof value === 'object' && value !== null && Object.values(value).every(isCount)),
    incarnation: isCount,
  },
  drain: { node: isCount, isDraining: isFlag },
  fill: { node: isCount, isFull: isFlag },
  remove: { node: isCount },
  create: newGroup,
  place: { ...planned, nodes: isIds },
  drop: { group: isCount },
  setPlacement: { group: isCount, placement },
  move: { ...planned, keep: isIds, add: isIds, pin: optional(isFlag) },
  joined: { group: isCount, config: (value) => value !== undefined && decodeConfig(encodeJson(value)) !== undefined },
  moved: { ...planned, configId: isCount, voters: isIds },
  reserve: { ...newGroup, node: isCount, incarnation: isCount },
  activate: { group: isCount, replaces: optional(isCount) },
  abandon: { group: isCount },
};

/** True if the value is a well-formed command. */
export function isCommand(value: unknown): value is Command {
  const kind = (value as Partial<Command> | null)?.do;
  return typeof kind === 'string' && Object.hasOwn(shapes, kind) && matches(value, { do: isText, ...shapes[kind] });
}

/** Returns the version of the directory from which every node knows the command. */
export function versionOf(command: Command): number {
  return isRestoreCommand(command) || command.do === 'merge' || command.do === 'endMerge' || 'versions' in command ? 2 : 1;
}

export function isSpaceCommand(command: Command): command is SpaceCommand {
  return Object.hasOwn(spaceShapes, command.do);
}

export function isRestoreCommand(command: Command): command is RestoreCommand {
  return Object.hasOwn(restoreShapes, command.do);
}

/** Encodes the commands of one entry, or their results. */
export function encodeJson(value: unknown): Uint8Array {
  return encodeText(JSON.stringify(value));
}

/** Decodes the commands of one entry, or their results. Malformed bytes hold none. */
export function decodeList(bytes: Uint8Array): readonly unknown[] {
  try {
    const list: unknown = JSON.parse(decodeText(bytes) ?? '');
    return Array.isArray(list) ? list : [];
  } catch {
    return []; // JSON.parse throws only on malformed input.
  }
}
