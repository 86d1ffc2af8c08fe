import type { Placement } from '@quorate/groups';
import type { ConsensusError } from '@quorate/interface';
import { textOf } from '@quorate/runtime/internal';
import { ApiError, invalid, invalidParameter } from '../errors.ts';
import type { Tag } from '../requests/table-requests.ts';
import type { TableDefinition } from './definition.ts';
import { repeated } from './schema.ts';

type Tags = TableDefinition['tags'];

const maxTags = 50;
const maxRegions = 64;

/** For each tag that sets the placement: the values that it takes, and what one means, or undefined if it is none of them. */
const placementTags = new Map<string, readonly [expected: string, read: (value: string) => Placement | undefined]>([
  ['quorate:replicas', ['1, 3 or 5', (value) => (/^[135]$/.test(value) ? { replicas: Number(value) as 1 | 3 | 5 } : undefined)]],
  [
    'quorate:survive',
    [
      'machine, zone or region',
      (survive) => (survive === 'machine' || survive === 'zone' || survive === 'region' ? { survive } : undefined),
    ],
  ],
  ['quorate:regions', [`1 to ${maxRegions} regions, separated by spaces`, readRegions]],
  ['quorate:leader-region', ['the name of a region', (leaderRegion) => (leaderRegion === '' ? undefined : { leaderRegion })]],
]);

function readRegions(value: string): Placement | undefined {
  const regions = value.split(' ').filter((region) => region !== '');
  return regions.length > 0 && regions.length <= maxRegions ? { regions } : undefined;
}

/** Returns the tags with others added or replaced, in the order of their keys. */
export function withTags(tags: Tags, added: readonly Tag[]): Tags {
  const key = repeated(added.map(({ Key }) => Key));
  if (key !== undefined) throw invalid(`Duplicate Tag Keys provided as input: Duplicate Tag Key found ${key}`);
  if (added.some(({ Key }) => /^aws:/i.test(Key))) throw invalid('Tag Key cannot be prefixed with aws:');
  const all = new Map([...tags, ...added.map(({ Key, Value }) => [Key, Value] as const)]);
  if (all.size > maxTags)
    throw invalidParameter(`Number of Tags exceed the current limit of ${maxTags} for the provided ResourceArn`);
  return [...all].sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Returns the placement that the tags ask for. Any other tag with their prefix is refused, because a typo would cost replicas unnoticed. */
export function placementOf(tags: Tags): Placement {
  const placement: Placement = {};
  for (const [key, value] of tags.filter(([name]) => /^quorate:/i.test(name))) {
    const rule = placementTags.get(key);
    if (rule === undefined)
      throw invalid(`The tag ${key} is unknown. The tags for placement are ${[...placementTags.keys()].join(', ')}.`);
    const [expected, read] = rule;
    const field = read(value);
    if (field === undefined) throw invalid(`The tag ${key} must be ${expected}, but is "${value}".`);
    Object.assign(placement, field);
  }
  const { replicas, survive, regions, leaderRegion } = placement;
  if (replicas === 1 && survive !== undefined)
    throw invalid(
      `One replica cannot survive the loss of a ${survive}. Set quorate:replicas to 3 or 5, or remove quorate:survive.`,
    );
  if (leaderRegion !== undefined && regions?.includes(leaderRegion) === false)
    throw invalid(`The tag quorate:leader-region is "${leaderRegion}", which is not among quorate:regions. Change one of them.`);
  return placement;
}

export function unmetPlacement(error: ConsensusError): ApiError {
  const text = `The nodes cannot meet the placement of the table: ${textOf(error)}`;
  return error.reason === 'full-nodes' ? new ApiError('LimitExceededException', text) : invalid(text);
}
