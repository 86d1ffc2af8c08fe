import { Big } from 'big.js';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addNumbers, canonicalNumber, compareNumbers, subtractNumbers } from '../../src/values/numbers.ts';
import { numbers } from '../support/arbitraries.ts';

const nines = '9'.repeat(38);

test('numbers lose their exponent, their plus sign and their leading and trailing zeros', async () => {
  const spellings = {
    '-0': '0',
    '0.00': '0',
    '0e999999999': '0',
    '+5': '5',
    '007': '7',
    '1.50': '1.5',
    '-.5': '-0.5',
    '5.': '5',
    '12E+3': '12000',
    '1200e-3': '1.2',
  };
  for (const [text, canonical] of Object.entries(spellings)) expect(canonicalNumber(text), text).toBe(canonical);
  expect(canonicalNumber(`${nines}e88`)).toBe(nines + '0'.repeat(88));
  expect(canonicalNumber('1e-130')).toBe(`0.${'0'.repeat(129)}1`);
  await fc.assert(
    fc.property(numbers, (text) => canonicalNumber(text) === text && canonicalNumber(new Big(text).toExponential()) === text),
  );
});

test('texts that are no numbers are refused', () => {
  for (const text of ['', ' 1', '1 ', '1\n', '.', '-', '+-1', '1e', 'e1', '1.2.3', '1,5', '0x10', 'NaN', 'Infinity', '١']) {
    expect(() => canonicalNumber(text), text).toThrow('cannot be converted to a numeric value');
  }
});

test('numbers beyond the limits are refused, however long they are', () => {
  const megabyte = '1'.repeat(1_000_000);
  for (const text of ['1e126', '-10e125', '1e999999999', `1e${megabyte}`, megabyte])
    expect(() => canonicalNumber(text)).toThrow('overflow');
  for (const text of ['1e-131', '0.1e-130', `1e-${megabyte}`]) expect(() => canonicalNumber(text)).toThrow('underflow');
  for (const text of [`${nines}9`, `0.${megabyte}`]) expect(() => canonicalNumber(text)).toThrow('38 significant digits');
  expect(() => canonicalNumber(`${megabyte}x`)).toThrow(/^The parameter cannot be converted to a numeric value: 1{1000}\.\.\.$/);
  expect(canonicalNumber(`${'0'.repeat(1_000_000)}1.${'0'.repeat(1_000_000)}`)).toBe('1');
});

test('sums and differences are exact, or refused', () => {
  expect(addNumbers('0.1', '0.2')).toBe('0.3');
  expect(addNumbers(nines, '1')).toBe(`1${'0'.repeat(38)}`);
  expect(subtractNumbers('-1.5', '-1.5')).toBe('0');
  expect(subtractNumbers('9007199254740993', '9007199254740995')).toBe('-2');
  expect(() => addNumbers(nines, '0.1')).toThrow('38 significant digits');
  expect(() => addNumbers(canonicalNumber('9e125'), canonicalNumber('1e125'))).toThrow('overflow');
  expect(() => subtractNumbers(canonicalNumber('1.1e-130'), canonicalNumber('1e-130'))).toThrow('underflow');
});

test('numbers compare exactly, also where doubles cannot tell them apart', async () => {
  expect(compareNumbers(nines, `${nines.slice(1)}8`)).toBe(1);
  expect(compareNumbers(`-${nines}`, `-${nines.slice(1)}8`)).toBe(-1);
  await fc.assert(fc.property(numbers, numbers, (a, b) => compareNumbers(a, b) === new Big(a).cmp(b)));
});
