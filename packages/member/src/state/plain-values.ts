import { argumentError, describeValue } from '@quorate/interface';
import { isError } from '@quorate/runtime/internal';
import { type PlainKind, plainProblem } from './plain-data.ts';

export function jsonOf(value: unknown, kind: PlainKind): string {
  checkPlain(value, kind);
  return JSON.stringify(value);
}

export function checkPlain(value: unknown, kind: PlainKind): void {
  const problem = plainProblem(value, kind);
  if (problem !== undefined) throw argumentError(`${problem}. ${advice(kind)}`);
}

/** Throws if JSON cannot hold a state. */
export function checkState(state: object): void {
  const problem = plainProblem(state, 'state');
  if (problem !== undefined) throw new TypeError(`${problem}. ${advice('state')}`);
}

export function advice(kind: PlainKind): string {
  const holds = {
    command: 'A command may contain',
    answer: 'A reply may contain',
    event: 'An event may contain',
    state: 'A snapshot may contain each object only once, and',
  }[kind];
  return `${holds} only JSON values: objects, arrays, strings, finite numbers, booleans and null. Omit undefined values.`;
}

/** Formats an error with its source location, because the caller may have no access to the member's log. */
export function textOf(error: unknown): string {
  // `String` throws for an object whose `toString` is no function, such as a part of a command.
  if (!isError(error)) return `${Object(error) === error ? describeValue(error) : String(error)}.`;
  const location = /([^\s/\\(]+:\d+):\d+\)?$/mu.exec(error.stack?.slice(error.stack.indexOf('\n    at ')) ?? '')?.[1];
  return `${error.name}: ${error.message.replace(/\.$/u, '')}${location === undefined ? '' : ` (${location})`}.`;
}

/** For an error about the program's code, for which {@link textOf} would name one of our files. */
export function withoutStack(error: Error): Error {
  return Object.assign(error, { stack: '' });
}
