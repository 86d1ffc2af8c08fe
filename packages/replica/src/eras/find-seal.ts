import { isFailure, lastOf, payloadOf } from '@quorate/interface';
import type { EntryBatch, Failure, Index, IndexRange, Journal } from '@quorate/interface';
import { fetchBytes } from '../apply/entry-fetcher.ts';
import { envelopeKinds, EnvelopeReader } from '../apply/envelope.ts';
import { sealedEra } from './era.ts';

/** Finds the first valid seal in a range of a journal. It loops, because recursion over a synchronous journal would overflow the stack. */
export function findSeal(journal: Journal, range: IndexRange, done: (seal: Index | undefined | Failure) => void): void {
  let { from } = range;
  let [isLooping, isDue] = [false, false];
  const take: Parameters<Journal['read']>[2] = (entries) => {
    if (isFailure(entries)) return done(entries);
    const batches = entries === 'compacted' ? [] : entries;
    const [seal, last] = [sealIn(batches), batches.at(-1)];
    if (seal !== undefined || last === undefined) return done(seal);
    from = lastOf(last) + 1;
    return proceed();
  };
  const proceed = (): void => {
    isDue = true;
    if (isLooping) return;
    isLooping = true;
    while (isDue) {
      isDue = false;
      if (from > range.to) done(undefined);
      else journal.read({ from, to: range.to }, fetchBytes, take);
    }
    isLooping = false;
  };
  proceed();
}

/** Returns the index of the first valid seal among some entries. */
export function sealIn(batches: readonly EntryBatch[]): Index | undefined {
  const reader = new EnvelopeReader();
  for (const batch of batches.filter(({ kind }) => kind === 'command'))
    for (let index = batch.first; index <= lastOf(batch); index++) {
      const isSeal = reader.read(payloadOf(batch, index)) === 'ok' && reader.kind === envelopeKinds.seal;
      if (isSeal && sealedEra(reader.command(), index) !== undefined) return index;
    }
  return undefined;
}
