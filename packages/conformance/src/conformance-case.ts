import { resolveOptions } from '@quorate/interface';

/**
 * One test case of a contract, as plain data that any test runner, simulator or browser page can run. If the implementation
 * breaks the contract, `run` rejects with a `ConformanceFailure` that names the rule and the observed behaviour.
 */
export interface ConformanceCase<Capability extends string = string> {
  /**
   * A sentence about the implementation. It is unique within its suite and stable across releases, so a test runner can select or
   * skip the case by name.
   */
  readonly name: string;
  /** The capabilities that an implementation needs for this case. Empty: every implementation must pass. */
  readonly needs: readonly (Capability | OptionalCapability)[];
  /**
   * Returns a reason to skip the case if it would test nothing with this implementation, for example because an optional method
   * is missing.
   */
  readonly skipReason?: () => string | undefined;
  readonly run: () => Promise<void>;
}

/** The options of the suites for storages and transports. */
export interface SuiteOptions {
  /**
   * Adds cases whose caller breaks the contract, and expects the error `E_USAGE` instead of lost or corrupt data. A part that only members
   * use need not pass them. Default: false.
   */
  readonly checksCaller?: boolean;
}

/**
 * Declares the capabilities of an implementation. Each value is `true`, or the reason why the capability is missing, which
 * appears in the titles of the skipped cases.
 */
export type Manifest<Capability extends string> = Readonly<
  Record<Capability, true | string> & Partial<Record<OptionalCapability, true | string>>
>;

/**
 * Groups of optional `Storage` methods. A manifest may omit these capabilities, and their cases are then skipped.
 *
 * - `lives` (incarnation tracking): `readLives`, `writeLives`, `Journal.sequence` and `Journal.met`.
 * - `identity`: `readMember`, `rememberGenesis` and `setMark`.
 * - `machineName`: `rememberMachine`.
 * - `clusterChange`: `rememberCluster`.
 * - `quorumSizes`: `rememberQuorumSizes`.
 * - `history`: `rememberHistory`.
 * - `protocolChange`: `unbindProtocol`.
 */
export type OptionalCapability = (typeof optionalCapabilities)[number];

/** The values of {@link OptionalCapability}. */
export const optionalCapabilities = [
  'lives',
  'identity',
  'machineName',
  'clusterChange',
  'quorumSizes',
  'history',
  'protocolChange',
] as const;

/** Throws `E_USAGE` for invalid options: a misspelt one would leave out its cases, and the suite would pass. */
export function checkSuiteOptions(of: string, options: SuiteOptions): void {
  resolveOptions({ of, rules: { checksCaller: { oneOf: [true, false] } }, defaults: { checksCaller: false } }, options);
}
