import { checkSuiteOptions } from '../conformance-case.ts';
import type { ConformanceCase, SuiteOptions } from '../conformance-case.ts';
import { frameCases } from './frame-cases.ts';
import { linkCases } from './link-cases.ts';
import { misuseCases } from './misuse-cases.ts';
import { peerCases } from './peer-cases.ts';
import { runCase } from './test-network.ts';
import type { TransportCapability, TransportHarness } from './transport-harness.ts';

/**
 * Returns the conformance cases for a `Transport`. Each case calls `open` for a network of its own and runs a few transports in
 * it. Every case also checks that no handler is called synchronously from a method, that a link is announced before its frames
 * and goes down once, that at most one link to a member is up, and that delivered frames do not change.
 *
 * @example
 * ```ts
 * const manifest = { fifo: true, clients: true, privateFrames: true, exclusivePlaces: true, sever: true } as const;
 * for (const { title, skipped, run } of plan(transportSuite(openHarness), manifest)) test(title, { skip: skipped }, run);
 * ```
 */
export function transportSuite(
  open: () => Promise<TransportHarness>,
  options: SuiteOptions = {},
): readonly ConformanceCase<TransportCapability>[] {
  checkSuiteOptions('transportSuite', options);
  return [...frameCases, ...linkCases, ...peerCases, ...(options.checksCaller === true ? misuseCases : [])].map((one) => ({
    name: one.name,
    needs: one.needs,
    run: () => runCase(open, one.check),
  }));
}
