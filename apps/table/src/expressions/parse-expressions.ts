import { invalid } from '../errors.ts';
import type { Item } from '../values/value.ts';
import { toKeyCondition } from './key-condition.ts';
import { Parser } from './parser.ts';
import { Placeholders } from './placeholders.ts';
import type { Condition, KeyCondition, Projection, Update } from './syntax.ts';

/** The fields of a request that have to do with expressions. */
export interface ExpressionFields {
  readonly ConditionExpression?: string | undefined;
  readonly UpdateExpression?: string | undefined;
  readonly FilterExpression?: string | undefined;
  readonly KeyConditionExpression?: string | undefined;
  readonly ProjectionExpression?: string | undefined;
  readonly ExpressionAttributeNames?: Readonly<Record<string, string>> | undefined;
  /** Checked and in canonical form. */
  readonly ExpressionAttributeValues?: Item | undefined;
}

export interface Expressions {
  condition?: Condition;
  update?: Update;
  filter?: Condition;
  keyCondition?: KeyCondition;
  projection?: Projection;
}

/** How DynamoDB names the fields of an operation that could have used values. */
const absentFields: Partial<Record<string, string>> = {
  PutItem: ': ConditionExpression is null',
  DeleteItem: ': ConditionExpression is null',
  UpdateItem: ': UpdateExpression and ConditionExpression are null',
  Query: ': FilterExpression and KeyConditionExpression are null',
  Scan: ': FilterExpression is null',
};

/**
 * Parses the expressions of a request, and makes every check that needs no table, in DynamoDB's order. Throws a
 * `ValidationException`. The operation's name only completes the message about values without an expression.
 */
export function parseExpressions(request: ExpressionFields, operation = ''): Expressions {
  const { UpdateExpression: update, ConditionExpression: condition, KeyConditionExpression: key } = request;
  const { FilterExpression: filter, ProjectionExpression: projection } = request;
  const { ExpressionAttributeNames: names, ExpressionAttributeValues: values } = request;
  if ((update ?? condition ?? key ?? filter) === undefined) {
    if (names !== undefined && projection === undefined) {
      throw invalid('ExpressionAttributeNames can only be specified when using expressions');
    }
    if (values !== undefined) {
      throw invalid(`ExpressionAttributeValues can only be specified when using expressions${absentFields[operation] ?? ''}`);
    }
    if (projection === undefined) return {};
  }

  const placeholders = new Placeholders(names, values);
  const result: Expressions = {};
  if (update !== undefined) result.update = new Parser('UpdateExpression', update, placeholders).update();
  if (condition !== undefined) result.condition = new Parser('ConditionExpression', condition, placeholders).condition();
  const keyCondition = key === undefined ? undefined : new Parser('KeyConditionExpression', key, placeholders).condition();
  if (filter !== undefined) result.filter = new Parser('FilterExpression', filter, placeholders).condition();
  if (projection !== undefined) result.projection = new Parser('ProjectionExpression', projection, placeholders).projection();
  placeholders.checkAllUsed();
  if (keyCondition !== undefined) result.keyCondition = toKeyCondition(keyCondition);
  return result;
}
