import type { GroupId } from '../identifiers.ts';
import { maxGroups, maxSpaces } from './commands.ts';
import type { Refusal, RestoreCommand, Result } from './commands.ts';
import type { DirectoryState } from './directory-state.ts';
import type { HiddenSpace } from './records.ts';
import { tooManyGroups } from './refusals.ts';

// A restore fills spaces that own no name and take no other command, and then publishes them all at once. Until then no transaction can
// involve their partitions, so abandoning them drops those at once.

type Of<Kind extends RestoreCommand['do']> = Extract<RestoreCommand, { readonly do: Kind }>;

const abandoned: Refusal = {
  code: 'E_ABORTED',
  text: "the cluster has abandoned the restore, because the directory's leader could not reach its node. Restore again.",
};
const tooManySpaces: Refusal = { code: 'E_TOO_LARGE', text: `a cluster has at most ${maxSpaces} spaces. Drop some first.` };

export function applyRestoreCommand(state: DirectoryState, command: RestoreCommand): Result {
  if (command.do === 'reserveSpace') return reserveSpace(state, command);
  if (command.do === 'reservePartitions') return reservePartitions(state, command);
  const spaces = [...state.spaces.hidden.values()].filter(({ restore }) => restore.id === command.id);
  if (command.do === 'publishSpaces') return spaces.length === command.count ? publish(state, spaces) : abandoned;
  for (const { id } of spaces) for (const group of state.spaces.partitionsOf(id)) state.drop(group);
  return 0;
}

function reserveSpace(state: DirectoryState, command: Of<'reserveSpace'>): Result {
  const { spaces } = state;
  const { name, kind, placement, settings, revision, node, id } = command;
  if (spaces.size >= maxSpaces) return tooManySpaces;
  if (state.groups.size >= maxGroups) return tooManyGroups;
  const space = { id: state.lastGroup + 1, name, kind, placement, settings, revision, restore: { node, id } };
  spaces.put(space);
  return spaces.addPartition(space, { start: '' });
}

function reservePartitions({ spaces, groups }: DirectoryState, { space: id, starts }: Of<'reservePartitions'>): Result {
  const space = spaces.hidden.get(id);
  if (space === undefined) return abandoned;
  if (groups.size + starts.length > maxGroups) return tooManyGroups;
  const known = new Set(spaces.partitionsOf(id).map(({ partition }) => partition.start));
  for (const start of starts) if (!known.has(start)) spaces.addPartition(space, { start });
  return id;
}

function publish(state: DirectoryState, hidden: readonly HiddenSpace[]): Refusal | GroupId {
  const { spaces } = state;
  const taken = hidden.find(({ name }) => spaces.byName.has(name));
  if (taken !== undefined) {
    const text = `${JSON.stringify(taken.name)} was created during the restore. Delete it or leave it out, and restore again.`;
    return { code: 'E_SPACE_EXISTS', text };
  }
  if (spaces.byId.size + hidden.length > maxSpaces) return tooManySpaces;
  for (const { restore: _, ...space } of hidden) spaces.put(space);
  for (const { id } of hidden) for (const group of spaces.partitionsOf(id)) state.onChange(group.id);
  return 0;
}
