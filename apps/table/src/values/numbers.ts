import { Big } from 'big.js';
import { excerpt } from './text.ts';
import { about, invalid } from '../errors.ts';

/** A number as ±d.ddd × 10^exponent. `digits` has no leading or trailing zeros, so it is empty for zero. */
export interface Decimal {
  readonly isNegative: boolean;
  readonly digits: string;
  readonly exponent: number;
}

/** The exponents of all numbers, from this one to 125, fit into one byte. */
export const minExponent = -130;
const maxExponent = 125;
const maxDigits = 38;
const zeroCode = 48;

const canonicalSyntax = /^(?:0|-?[1-9]\d*|-?(?:0|[1-9]\d*)\.\d*[1-9])$/;
const numberSyntax = /^([-+]?)(\d+(?:\.\d*)?|\.\d+)(?:e([-+]?\d+))?$/i;

/** Splits a number that is written without an exponent, such as a canonical one. */
export function decimalOf(text: string): Decimal {
  const isNegative = text.startsWith('-');
  const point = text.indexOf('.');
  const all = point < 0 ? text : text.slice(0, point) + text.slice(point + 1);
  let start = isNegative ? 1 : 0;
  let end = all.length;
  while (start < end && all.charCodeAt(start) === zeroCode) start++;
  while (start < end && all.charCodeAt(end - 1) === zeroCode) end--;
  return { isNegative, digits: all.slice(start, end), exponent: (point < 0 ? all.length : point) - start - 1 };
}

/** Returns the canonical text of a number. */
export function textOfDecimal({ isNegative, digits, exponent }: Decimal): string {
  if (digits === '') return '0';
  const sign = isNegative ? '-' : '';
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  if (digits.length <= exponent + 1) return sign + digits.padEnd(exponent + 1, '0');
  return `${sign}${digits.slice(0, exponent + 1)}.${digits.slice(exponent + 1)}`;
}

/** Returns the two digits from `index` on as a number below 100. A missing last digit counts as 0. */
export function digitPair(digits: string, index: number): number {
  const second = index + 1 < digits.length ? digits.charCodeAt(index + 1) - zeroCode : 0;
  return (digits.charCodeAt(index) - zeroCode) * 10 + second;
}

/**
 * Returns the canonical form of an untrusted number, or throws a `ValidationException`. The limits are checked on the text, because big.js
 * would first build an array of all the digits.
 */
export function canonicalNumber(text: string): string {
  if (text.length <= maxDigits && canonicalSyntax.test(text)) return text;
  const [, sign, mantissa, power = '0'] = numberSyntax.exec(text) ?? [];
  if (mantissa === undefined) {
    throw about(
      'number',
      invalid(`The parameter cannot be converted to a numeric value${text === '' ? '' : `: ${excerpt(text)}`}`),
    );
  }
  const { digits, exponent: shift } = decimalOf(mantissa);
  if (digits === '') return '0';
  const exponent = shift + Number(power);
  if (exponent > maxExponent)
    throw about('number', invalid('Number overflow. Attempting to store a number with magnitude larger than supported range'));
  if (exponent < minExponent)
    throw about('number', invalid('Number underflow. Attempting to store a number with magnitude smaller than supported range'));
  if (digits.length > maxDigits)
    throw about('number', invalid('Attempting to store more than 38 significant digits in a Number'));
  return textOfDecimal({ isNegative: sign === '-', digits, exponent });
}

/** Returns the exact sum of canonical numbers. Throws a `ValidationException` if it is out of range or has too many digits. */
export function addNumbers(a: string, b: string): string {
  return canonicalNumber(new Big(a).plus(b).toFixed());
}

/** Like {@link addNumbers}, for `a` − `b`. */
export function subtractNumbers(a: string, b: string): string {
  return canonicalNumber(new Big(a).minus(b).toFixed());
}

/** Returns -1, 0 or 1 as the canonical number `a` is below, equal to or above `b`. */
export function compareNumbers(a: string, b: string): number {
  if (a === b) return 0;
  // Rounding to doubles can make two numbers equal, but never swaps them.
  return Math.sign(Number(a) - Number(b)) || new Big(a).cmp(b);
}
