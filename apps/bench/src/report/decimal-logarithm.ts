import { logarithm } from '@quorate/simulator/internal';

/** Returns the base-10 logarithm of a positive number. Unlike `Math.log10`, it gives the same bits in every JavaScript engine. */
export function decimalLogarithm(value: number): number {
  return logarithm(value) / logarithm(10);
}

/** Returns the decimal exponent of a positive number: 3 for 1000, 2 for 999. */
export function decadeOf(value: number): number {
  return Number(value.toExponential().split('e')[1]);
}
