import type { Difference } from './differences.ts';

interface IntendedDifference {
  /** The item of the list in the manual, word for word. */
  readonly text: string;
  readonly covers: (difference: Difference) => boolean;
}

const inHttp: readonly IntendedDifference[] = [];

// The requests of these differences start with "DNS".

const inDns: readonly IntendedDifference[] = [];

/** Where the service differs from Consul 1.7.3 on purpose. The test fails if one of them never occurs. */
export const intendedDifferences: readonly IntendedDifference[] = [...inHttp, ...inDns];
