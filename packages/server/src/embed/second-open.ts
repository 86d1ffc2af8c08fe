import { withAdvice } from '@quorate/runtime/internal';
import { errorOf, failureIn } from '@quorate/member/internal';

const sharing = {
  openMember: 'open the member in one of them, with a clientUrl, and call connect in the others',
  openNode: 'open the node in one of them, and send it the requests of the others',
};

/**
 * Rethrows the error of a start. If the directory or an address is taken, it gives advice for a program that runs its own code twice.
 * Storages and transports suggest another directory or address, which would give such a program two members with one name.
 */
export async function explainSecondOpen(error: unknown, call: keyof typeof sharing): Promise<never> {
  const failed = failureIn(error);
  if (failed?.code !== 'E_DATA_LOCKED' && failed?.code !== 'E_ADDRESS_IN_USE') throw error;
  const { reason, advice: partAdvice } = failed;
  const { isWorker } = (await import('node:cluster')).default;
  const isRepeated = reason === 'locked-by-self' || isWorker || partAdvice === undefined;
  const sentences = [
    reason !== 'locked-by-other' &&
      `If a reload or a second bundle calls ${call} again, keep the promise of the first call on globalThis, and reuse it.`,
    `With several workers or threads, ${sharing[call]}.`,
    isRepeated ? 'A different member needs another name, address and directory.' : `Otherwise: ${partAdvice}`,
  ];
  throw errorOf(withAdvice(failed, sentences.filter((sentence) => sentence !== false).join(' ')));
}
