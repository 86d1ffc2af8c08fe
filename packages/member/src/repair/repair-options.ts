import { failure } from '@quorate/interface';
import type { Failure, OptionRule } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import { adviceFor, advised } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';

/** The details of the option `selfRepair`. */
export interface SelfRepairOptions {
  /**
   * Also replaces a member whose storage is empty or a stale copy. A wrong mount looks the same, and would be filled with a new copy of the
   * data. Default false.
   */
  readonly wiped?: boolean | undefined;
  /** A member is replaced at most once in this many milliseconds, so that a bad disk gets noticed. Default 86 400 000: a day. */
  readonly minIntervalMs?: number | undefined;
  /** How many milliseconds opening waits for room and a healthy quorum before it fails with the error about the damage. Default: no limit. */
  readonly timeoutMs?: number | undefined;
}

const fieldRules: Readonly<Record<string, (value: unknown) => boolean>> = {
  wiped: (value) => typeof value === 'boolean',
  minIntervalMs: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
  timeoutMs: (value) => Number.isSafeInteger(value) && (value as number) >= 1,
};

/** The rule for the option `selfRepair`. */
export const selfRepairRule: OptionRule = {
  words: 'true, false, or an object with any of wiped (true or false), minIntervalMs and timeoutMs (whole numbers)',
  accepts: (value) =>
    typeof value === 'boolean' ||
    (typeof value === 'object' &&
      !Array.isArray(value) &&
      Object.entries(value as object).every(
        ([name, field]) => Object.hasOwn(fieldRules, name) && (field === undefined || fieldRules[name]?.(field)),
      )),
};

/** Fills in the defaults. */
export function resolveRepairOptions(given: true | SelfRepairOptions): WithDefaults<SelfRepairOptions> {
  const { wiped = false, minIntervalMs = 86_400_000, timeoutMs = Number.POSITIVE_INFINITY } = given === true ? {} : given;
  return { wiped, minIntervalMs, timeoutMs };
}

const corruption = new Set([
  'E_JOURNAL_CORRUPT',
  'E_JOURNAL_MISSING',
  'E_DATA_DAMAGED',
  'E_SNAP_DAMAGED',
  'E_SNAP_MISSING',
  'E_IDENTITY_DAMAGED',
  'E_IDENTITY_MISSING',
  'E_LIVES_DAMAGED',
]);
/** Intact data that is not the member's newest. The empty code stands for an empty storage. */
const wrongData = new Set(['', 'E_MEMBER_WIPED', 'E_DATA_OLD', 'E_LOG_LOST', 'E_JOURNAL_FOREIGN']);

/**
 * True if a failure with this code calls for a replacement. No other does: after a split history or a removal the data may be the only copy,
 * and a new id does not help against faulty memory or a disk that fails.
 */
export function isRepairable(code: string, { wiped }: { readonly wiped: boolean }): boolean {
  return corruption.has(code) || (wiped && wrongData.has(code));
}

/** Adds the hint at self-repair to an error about corrupt data, for a member that runs without it. Returns any other failure as it is. */
export function withRepairAdvice(failed: Failure, audience: Audience | undefined): Failure {
  if (!corruption.has(failed.code)) return failed;
  const { code, text, exit } = advised(failed, audience);
  return failure(code, `${text} ${adviceFor(audience).useRepair}.`, exit);
}
