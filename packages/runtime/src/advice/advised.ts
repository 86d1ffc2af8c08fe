import { failure } from '@quorate/interface';
import type { Failure, FailureReason } from '@quorate/interface';
import { adviceFor } from './member-advice.ts';
import type { Advice, Audience } from './member-advice.ts';

type Wording = (advice: Advice, fields: NonNullable<Failure['fields']>) => string;

const byReason: Readonly<Partial<Record<FailureReason, Wording>>> = {
  'lost-data': (advice) => advice.lostData,
  'other-protocol': (advice) => `${advice.useFirstProtocol}, or another data directory.`,
  'other-cluster': (advice, { owner }) => `It belongs to ${owner}: ${advice.useFirstCluster}, or another data directory.`,
  'other-member': (advice) => `${advice.useFirstName}, or another data directory.`,
  'other-service': (advice, { more }) => `${advice.ownDirectory}, or start the other program on this one. ${more}`,
  'other-engine': (advice, { engine = '' }) => `${advice.passEngine(engine)}. The data was not changed.`,
  'unwritable-directory': (advice) => `${advice.correctDirectory}, or its permissions.`,
  'missing-transport': (advice, { install }) => (install ? `${install}, or use ${advice.tcp}.` : `Use ${advice.tcp}.`),
};

/** Returns a part's failure with the advice for an audience. One that has such advice already, or an unknown reason, stays as it is. */
export function advised(failed: Failure, audience: Audience | undefined): Failure {
  const wording = isSplit(failed) ? failed.reason && byReason[failed.reason] : undefined;
  return wording === undefined ? failed : withAdvice(failed, wording(adviceFor(audience), failed.fields ?? {}));
}

/** Returns a failure with other advice in place of its own. If it does not keep fact and advice apart, the new advice follows its text. */
export function withAdvice(failed: Failure, advice: string): Failure {
  return failure(failed.code, { fact: factOf(failed), advice }, failed.exit);
}

/** Returns what is wrong, without the advice if the failure keeps that apart. */
export function factOf(failed: Failure): string {
  return isSplit(failed) ? failed.fact : failed.text;
}

/** A copy that was given another text, as by a storage that wraps another, still has the fact and the advice of the original. */
function isSplit(failed: Failure): failed is Failure & { readonly fact: string } {
  return failed.text === `${failed.fact} ${failed.advice}`;
}
