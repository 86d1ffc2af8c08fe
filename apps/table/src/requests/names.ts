import { text } from './shapes.ts';
import type { Shape } from './shapes.ts';

const tableArn = /^arn:[^:]+:dynamodb:[^:]*:[^:]*:table\/([^/]+)$/;
const namePattern = '[a-zA-Z0-9_.-]+';
const validName = /^[a-zA-Z0-9_.-]{3,255}$/;

/** The constraints of a name, as DynamoDB lists them for the keys of a map. */
export const nameConstraints: string = [
  'Member must have length less than or equal to 255',
  'Member must have length greater than or equal to 3',
  `Member must satisfy regular expression pattern: ${namePattern}`,
].join(', ');

export function isName(name: string): boolean {
  return validName.test(name);
}

/** Returns the name in a table's ARN, whatever its region and account. Any other text is returned as it is. */
export function nameInArn(nameOrArn: string): string {
  return nameOrArn.startsWith('arn:') ? (tableArn.exec(nameOrArn)?.[1] ?? nameOrArn) : nameOrArn;
}

/** The name of an index or a table. */
export const plainName: Shape<string> = text({ min: 3, max: 255 }, namePattern);

/** The name or ARN of a table, reduced to the name. */
export const tableName: Shape<string> = (json, findings) =>
  plainName(typeof json === 'string' ? nameInArn(json) : json, findings);
