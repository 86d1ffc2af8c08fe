import type { MemberId } from '@quorate/interface';
import type { Ledger, MemberRecord } from '../recording/ledger.ts';
import type { Observer } from '../recording/observer.ts';

/** The error codes with which a member may end because of an injected fault. */
const faultCodes = /^E_(DISK|DATA|JOURNAL|SNAP|IDENTITY|LOG|SEGMENT|STOPPED)_?/u;

/**
 * A member with a stale data directory may also exit with this code. The backup can contain writes that the up-to-date disk later
 * lost in a power failure, so each of the two has data that the other lacks.
 */
const copyCode = 'E_HISTORY_SPLIT';

/**
 * Matches the log lines with which a replica reports exceptions in application code. The simulated services must never cause
 * them.
 */
const applicationErrors = /^(E_STATE_MACHINE: |a callback that this member was given threw: )/u;

const prepareError = 'E_STATE_MACHINE: prepare of ';
const upgradeTooLarge = /^E_STATE_MACHINE: version \d+ .* the result of upgrade does not fit: it needs more than/u;

/** Matches the log line about a mutation that has thrown what may be a programming error, such as a `TypeError`. */
export const mutationError: RegExp = /^E_STATE_MACHINE: (?:a|the) mutation /u;

/**
 * Matches the errors that a member raises in a mutation which breaks the rules of the state. They have the same class as the `TypeError`
 * with which a program refuses an argument, so only their text tells them apart. The tests of `fuzz` provoke them.
 */
export const brokenMutationRule: RegExp = new RegExp(
  [
    '(?:The state|A reply|An event) may contain only',
    'levels deep, or contains itself',
    'a mutation must be synchronous',
    'the state cannot (?:have getters|have the key|get another prototype)',
    'a list of the state cannot have',
    'the state was (?:frozen earlier|used after its mutation)',
    'called after the mutation had returned',
    'The state in a mutation is a proxy',
  ].join('|'),
  'u',
);

/**
 * Checks that a member fails only after an injected fault, reports an error code that fits such a fault, and does nothing
 * afterwards. Internal errors and divergence are always violations.
 */
export function failStop(
  ledger: Ledger,
  mayFail: (member: MemberId, code: string) => boolean,
  { prepareMayThrow, hasMemoryLimit }: Partial<Record<'prepareMayThrow' | 'hasMemoryLimit', boolean | undefined>> = {},
): Observer {
  const failed = new Set<string>();
  const hasFailed = (id: MemberId, lives: number): boolean => failed.size > 0 && failed.has(`${id}/${lives}`);
  return {
    event(member, event) {
      if (event.type === 'log' && applicationErrors.test(event.text)) checkException(member, event.text);
      if (event.type !== 'fatal') return;
      failed.add(`${member.id}/${member.lives}`);
      checkFailure(member, event.failure.code, event.failure.text);
    },
    appended(member) {
      if (hasFailed(member.id, member.lives)) ledger.violate('clean-end', `member ${member.id} kept writing after a fatal error`);
    },
    drained(member) {
      if (hasFailed(member.id, member.lives)) ledger.violate('clean-end', `member ${member.id} kept running after a fatal error`);
    },
    ended(member, end) {
      if (end.how === 'exit' && end.code !== undefined) checkFailure(member, end.code, end.text ?? '');
    },
  };

  function checkException({ id }: MemberRecord, text: string): void {
    if (prepareMayThrow === true && text.startsWith(prepareError)) return;
    if (hasMemoryLimit === true && upgradeTooLarge.test(text)) return;
    if (!mutationError.test(text)) ledger.violate('clean-end', `member ${id}: ${text}`);
    // Any other exception of a mutation changes nothing, and may be how the program refuses a call.
    else if (brokenMutationRule.test(text)) ledger.violate('mutation-returns', `member ${id}: ${text}`);
  }

  function checkFailure({ id, isCopy, expectedCode }: MemberRecord, code: string, text: string): void {
    // The supervisor checks that the member was removed.
    if (code === 'E_REMOVED') return;
    if (code === expectedCode) return;
    if (code === 'E_INTERNAL' || code === 'E_DIVERGED') ledger.violate('clean-end', `member ${id} failed with ${code}: ${text}`);
    else if (!mayFail(id, code))
      ledger.violate('clean-end', `member ${id} failed with ${code} although its disk had no fault: ${text}`);
    else if (!faultCodes.test(code) && !(isCopy && code === copyCode))
      ledger.violate('clean-end', `member ${id} failed with ${code}, which no injected fault should cause: ${text}`);
  }
}
