import process from 'node:process';
import { onTestFinished } from 'vitest';
import { hasWine, openWine, type Wine } from './open-wine.mjs';

/** True if the tests under Wine are to be skipped. CI installs Wine, so that a missing one is an error there. */
export const skipsWine: boolean = process.env['CI'] !== 'true' && !hasWine();

/** Creates a prefix that ends with the running test. */
export async function useWine(): Promise<Wine> {
  const wine = await openWine();
  onTestFinished(wine.close);
  return wine;
}
