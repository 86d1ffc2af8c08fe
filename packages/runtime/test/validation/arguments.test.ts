import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import {
  checkBytes,
  checkCallback,
  checkCallOptions,
  checkConsistency,
  checkMilliseconds,
} from '../../src/validation/arguments.ts';

const problemOf = (check: () => void): unknown => {
  try {
    return check();
  } catch (error) {
    return error;
  }
};

describe('bytes of a caller', () => {
  const moved = new Uint8Array(3);
  structuredClone(moved, { transfer: [moved.buffer] });
  const resizable = new Uint8Array(new ArrayBuffer(2, { maxByteLength: 8 }));

  test.each<[string, unknown, RegExp]>([
    ['a string', 'text', /^command must be a Uint8Array, got a string\. Encode it: new TextEncoder\(\)\.encode\(text\)\.$/u],
    ['an ArrayBuffer', new ArrayBuffer(2), /got an ArrayBuffer\. .*new Uint8Array\(buffer\)\.$/u],
    ['nothing', undefined, /got undefined\.$/u],
    ['null', null, /got null\.$/u],
    ['a number', 5, /got a number\.$/u],
    ['a list', [1, 2], /got an Array\.$/u],
    ['a DataView', new DataView(new ArrayBuffer(2)), /got a DataView\. .*byteOffset/u],
    ['wider elements', new Uint16Array(2), /got a Uint16Array\./u],
    ['what only looks like bytes', Object.create(Uint8Array.prototype), /^command must be a Uint8Array/u],
    ['bytes that were transferred', moved, /^command must not be a view of a detached buffer/u],
    ['bytes that may grow', resizable, /^command must not be a view of a resizable buffer/u],
  ])('%s is refused by name', (_what, value, text) => {
    const problem = problemOf(() => checkBytes(value, 'command'));
    expect(problem).toBeInstanceOf(TypeError);
    expect(problem).toMatchObject({ code: 'E_USAGE', outcome: 'not-applied', message: expect.stringMatching(text) as string });
  });

  test.each<[string, unknown]>([
    ['none', new Uint8Array(0)],
    ['some', Uint8Array.of(1)],
    ['a Buffer', Buffer.from('a')],
    ['shared memory', new Uint8Array(new SharedArrayBuffer(2))],
    ['an array of another realm', runInNewContext('Uint8Array.of(1)')],
  ])('%s are accepted', (_what, value) => {
    expect(() => checkBytes(value, 'command')).not.toThrow();
  });
});

describe('the rest of a call', () => {
  test.each<[string, () => void, string]>([
    [
      'a timeout that is a string',
      () => checkCallOptions({ timeoutMs: '5' }, 0),
      'timeoutMs must be a number of at least 0, got a string.',
    ],
    [
      'a timeout that is NaN',
      () => checkCallOptions({ timeoutMs: Number.NaN }, 0),
      'timeoutMs must be a number of at least 0, got NaN.',
    ],
    ['a negative timeout', () => checkCallOptions({ timeoutMs: -1 }, 0), 'timeoutMs must be a number of at least 0, got -1.'],
    [
      'a timeout of zero',
      () => checkCallOptions({ timeoutMs: 0 }, Number.MIN_VALUE),
      'timeoutMs must be a number above 0, got 0.',
    ],
    ['a deadline that is NaN', () => checkMilliseconds(Number.NaN, 'deadlineMs'), 'deadlineMs must be a number, got NaN.'],
    [
      'a timeout instead of the options',
      () => checkCallOptions(5000, 0),
      'options must be an object such as { timeoutMs: 5000 }, got a number.',
    ],
    [
      'a signal that is not an AbortSignal',
      () => checkCallOptions({ signal: true }, 0),
      'signal must be an AbortSignal, got a boolean.',
    ],
    [
      'a misspelt consistency',
      () => checkCallOptions({ consistency: 'linearisable' }, 0),
      'consistency must be "linearizable", "session" or "local", got "linearisable".',
    ],
    ['no consistency', () => checkConsistency(undefined), 'consistency must be "linearizable" or "local", got undefined.'],
    ['a callback that is not a function', () => checkCallback({}, 'done'), 'done must be a function, got an Object.'],
  ])('%s is refused by name', (_what, check, message) => {
    expect(problemOf(check)).toMatchObject({ name: 'TypeError', code: 'E_USAGE', message });
  });

  test('absent options are valid', () => {
    expect(() => checkCallOptions(undefined, 0)).not.toThrow();
    expect(() => checkCallOptions({ timeoutMs: undefined, signal: null }, 0)).not.toThrow();
    expect(() =>
      checkCallOptions({ timeoutMs: Infinity, signal: new AbortController().signal, consistency: 'local' }, 0),
    ).not.toThrow();
    expect(() => checkMilliseconds(-5, 'deadlineMs')).not.toThrow();
  });
});
