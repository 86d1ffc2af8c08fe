import { isDeepStrictEqual } from 'node:util';
import type { Answer } from './answers.ts';
import type { Call } from './item-calls.ts';
import type { Json } from './values.ts';

export interface Difference extends Call {
  readonly ours: Answer;
  readonly theirs: Answer;
}

interface KnownDifference {
  readonly reason: string;
  readonly covers: (difference: Difference) => boolean;
}

type Covers = KnownDifference['covers'];

const conditionFailed = 'The conditional request failed';

/** Both sides refuse with the same type of error, and with the same message once each side's pattern is taken out. */
function worded(ourPart: RegExp, theirPart: RegExp): Covers {
  return ({ ours, theirs }) =>
    ours.type === theirs.type &&
    ourPart.test(ours.message ?? '') &&
    ours.message?.replace(ourPart, '') === theirs.message?.replace(theirPart, '');
}

/** The service refuses what dynalite lets through, to succeed or to fail a later check. */
function refused(message: RegExp): Covers {
  return ({ ours }) => ours.status === 400 && message.test(ours.message ?? '');
}

/** The answers are equal without the fields that `isIgnored` chooses, at any depth. */
function equalWithout({ ours, theirs }: Difference, isIgnored: (name: string, value: unknown, holder: Json) => boolean): boolean {
  const rest = (answer: Answer): unknown =>
    JSON.parse(
      JSON.stringify(answer, function (this: Json, name, value: unknown) {
        return isIgnored(name, value, this) ? undefined : value;
      }),
    );
  return isDeepStrictEqual(rest(ours), rest(theirs));
}

function textOf({ request }: Difference, ...kinds: string[]): string {
  return kinds.map((kind) => (request[`${kind}Expression`] as string | undefined) ?? '').join(' ');
}

/** A filter kept other items of the same ones, or a condition failed on one side only. */
function decidedOtherwise(difference: Difference): boolean {
  const { ours, theirs } = difference;
  if (ours.status === 200 && theirs.status === 200)
    return equalWithout(difference, (name) => /^(?:Items|order|Count|ConsumedCapacity)$/.test(name));
  return (ours.message === conditionFailed) !== (theirs.message === conditionFailed);
}

/** Whether a right side of SET names an attribute that another action changes. */
function readsWhatItChanges(difference: Difference): boolean {
  const actions = textOf(difference, 'Update')
    .replaceAll('#', '')
    .split(/(?:SET|REMOVE|ADD|delete) |, (?![^(]*\))/);
  const names = actions.map((action): string[] => action.match(/(?<![:.\w])[a-z]\w*/g) ?? []);
  return names.some(([target], at) => names.some((others, other) => other !== at && others.includes(target, 1)));
}

function entriesOf({ request }: Difference, ...fields: string[]): Json[] {
  return fields.flatMap((field) => Object.values((request[field] ?? {}) as Record<string, Json>));
}

const comparisonsOf = (difference: Difference): Json[] => entriesOf(difference, 'Expected', 'QueryFilter', 'ScanFilter');

const newerFields = /^(?:DeletionProtectionEnabled|WarmThroughput|TableThroughputModeSummary)$/;

function describesSameTable(difference: Difference): boolean {
  const { operation } = difference;
  // dynalite answers before a change has taken effect. The next DescribeTable compares the outcome.
  const unsettled: Record<string, RegExp | undefined> = {
    CreateTable: /Status$/,
    UpdateTable: /Status$|^ProvisionedThroughput$/,
    DeleteTable: /^GlobalSecondaryIndexes$/,
  };
  return (
    operation.endsWith('Table') &&
    equalWithout(difference, (name) => newerFields.test(name) || unsettled[operation]?.test(name) === true)
  );
}

/** Where the service may differ from dynalite. Each reason says what the service does, and the first one that covers a call counts. */
export const knownDifferences: readonly KnownDifference[] = [
  {
    reason: "A syntax error names its token, as in DynamoDB; dynalite prints its parser's message",
    covers: worded(/Syntax error;.*/s, /Syntax error;.*/s),
  },
  { reason: 'A wrong operand of ADD or DELETE also names the allowed types', covers: worded(/, typeSet: \w+$/, /$/) },
  {
    reason: 'A message does not repeat the objects of a request',
    covers: worded(/Value '\[?\{\.\.\.\}.*?' at/, /Value '\[?\{.*?' at/s),
  },
  { reason: 'An empty key has the newer wording', covers: worded(/are not valid\./, /were invalid:/) },
  { reason: 'A table that exists is named; dynalite sends no message', covers: worded(/^Table already exists: .*/, /$/) },
  {
    reason: 'The calls for tags name a missing ARN; dynalite misspells the field, or leaves it out',
    covers: (difference) =>
      difference.operation.endsWith('Resource') && worded(/: ResourceArn: \S+ not found$/, /: ResourcArn: .*/)(difference),
  },
  {
    reason: 'A starting key that does not fit has one message, of which dynalite sends one half or the other',
    covers: ({ ours, theirs }) =>
      ours.message?.startsWith('The provided starting key is invalid: ') === true &&
      ours.message.split(': ').includes(theirs.message ?? ''),
  },
  {
    reason: 'Of two faults, a duplicate key of BatchGetItem or a wrong type for an index key of UpdateItem is reported last',
    covers: ({ operation, ours, theirs }) =>
      ours.status === 400 &&
      /^BatchGetItem .* contains duplicates$|^UpdateItem .* Type mismatch for Index Key/.test(`${operation} ${theirs.message}`) &&
      /^Requested resource not found|^Invalid ProjectionExpression|^The provided expression refers/.test(ours.message ?? ''),
  },
  {
    reason: 'Only strings, numbers and binary values have an order',
    covers: refused(/operator or function: (?:[<>]=?|BETWEEN), operand type: (?:BOOL|NULL|L|M|[SNB]S)$/),
  },
  {
    reason: 'A global index refuses to return attributes that it lacks',
    covers: refused(/Global secondary index \w+ does not project/),
  },
  {
    reason: 'A scan of a global index refuses ConsistentRead, as a query does',
    covers: (difference) => difference.operation === 'Scan' && refused(/^Consistent reads are not supported/)(difference),
  },
  {
    reason: 'Segment and TotalSegments need each other',
    covers: refused(/^The (?:TotalSegments|Segment) parameter is required/),
  },
  {
    reason: 'DeleteItem refuses the ReturnValues of UpdateItem',
    covers: (difference) =>
      difference.request['ReturnValues'] === 'ALL_NEW' &&
      difference.operation === 'DeleteItem' &&
      refused(/^ReturnValues can only/)(difference),
  },
  { reason: 'A table is changed at once, and its description has newer fields', covers: describesSameTable },
  {
    reason: 'An update with nothing to return has no Attributes, not empty ones',
    covers: (difference) => equalWithout(difference, (name, value) => name === 'Attributes' && isDeepStrictEqual(value, {})),
  },
  {
    reason: 'A page without items costs as much as a small one; dynalite charges nothing',
    covers: (difference) =>
      equalWithout(difference, (name, _, page) => name === 'ConsumedCapacity' && page['ScannedCount'] === 0),
  },
  {
    reason: 'A local index fetches from the table what a filter or a projection names',
    covers: (difference) =>
      difference.request['IndexName'] === 'local' &&
      difference.request['Select'] !== 'ALL_ATTRIBUTES' &&
      /(?<![.\w]#?)(?:s|b|ok|nil|ss|ns|bs|l|a_b|name|gk)\b/.test(textOf(difference, 'Filter', 'Projection')) &&
      decidedOtherwise(difference),
  },
  {
    reason: 'Two absent attributes are not equal',
    covers: (difference) =>
      /[\w\]] (?:=|<>|<=|>=) [#a-z]/.test(textOf(difference, 'Filter', 'Condition')) && decidedOtherwise(difference),
  },
  {
    reason: 'IN compares maps and lists by their content',
    covers: (difference) => {
      const operands = textOf(difference, 'Filter', 'Condition').match(/(?<= IN \([^)]*):v\d+/g) ?? [];
      const values = difference.request['ExpressionAttributeValues'] as Record<string, Json | undefined>;
      return operands.some((name) => (values[name]?.['M'] ?? values[name]?.['L']) !== undefined) && decidedOtherwise(difference);
    },
  },
  {
    reason: 'Every path of an update refers to the old item; dynalite runs the actions one after the other',
    covers: (difference) => difference.operation === 'UpdateItem' && readsWhatItChanges(difference),
  },
  {
    reason: 'OR needs one condition that holds; dynalite looks only at the first',
    covers: (difference) => difference.request['ConditionalOperator'] === 'OR' && decidedOtherwise(difference),
  },
  {
    reason: 'NOT_CONTAINS is false for an absent attribute',
    covers: (difference) =>
      comparisonsOf(difference).some((one) => one['ComparisonOperator'] === 'NOT_CONTAINS') && decidedOtherwise(difference),
  },
  {
    reason: 'Exists: true compares the value too; dynalite ignores it',
    covers: (difference) =>
      comparisonsOf(difference).some((one) => one['Exists'] === true) && difference.ours.message === conditionFailed,
  },
  {
    reason: 'Expected compares numbers by value; with an operator, dynalite compares their spelling',
    covers: (difference) =>
      entriesOf(difference, 'Expected').some(
        (one) => 'ComparisonOperator' in one && /"(?:2e1|-1\.50)"/.test(JSON.stringify(one)),
      ) && decidedOtherwise(difference),
  },
  {
    reason: 'Expected refuses the types that a filter refuses',
    covers: (difference) =>
      difference.request['Expected'] !== undefined && refused(/ComparisonOperator \w+ is not valid for/)(difference),
  },
  {
    reason: 'EQ and NE in a filter take every type',
    covers: ({ theirs }) => /ComparisonOperator (?:EQ|NE) is not valid for (?:BOOL|NULL|L|M) /.test(theirs.message ?? ''),
  },
  {
    reason: 'A write that mixes both kinds of parameter also names ConditionalOperator',
    covers: worded(/(?<=Expected), ConditionalOperator/, /$/),
  },
  {
    reason: 'An update expression that only removes creates no item',
    covers: (difference) =>
      /^(?!.*\b(?:SET|ADD) )(?:REMOVE|delete) /.test(textOf(difference, 'Update')) &&
      difference.ours.status === 200 &&
      difference.ours.result?.['stored'] === undefined &&
      difference.ours.result?.['Attributes'] === undefined &&
      Object.keys(difference.theirs.result?.['stored'] ?? {}).length === Object.keys(difference.request['Key'] as Json).length &&
      equalWithout(difference, (name) => name === 'stored' || name === 'Attributes'),
  },
  {
    reason: 'AttributeUpdates that only delete create no item',
    covers: (difference) =>
      difference.request['AttributeUpdates'] !== undefined &&
      entriesOf(difference, 'AttributeUpdates').every((one) => one['Action'] === 'DELETE') &&
      difference.theirs.status === 200 &&
      isDeepStrictEqual(difference.ours.result, { stored: undefined }),
  },
];
