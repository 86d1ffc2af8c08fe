import { argumentError } from '@quorate/interface';
import type { CoreInput } from '@quorate/interface';
import type { TurnState } from '../turn.ts';

type Known = Pick<TurnState<unknown>, 'now' | 'writeNumber' | 'commitIndex'>;

/** Throws `E_USAGE` unless `now` is a time that has not gone back. */
export function checkTime(state: Known, now: number): void {
  if (!(now >= state.now))
    throw argumentError(`now is ${now} after ${state.now}, but monotonic time never decreases. Pass it to every step and drain.`);
}

/**
 * Throws `E_USAGE` for an input that the program around a core has built wrongly, before it changes anything. The content of a message
 * comes from a peer, and is left to the protocol's own validation.
 */
export function checkInput<M>(state: Known, input: CoreInput<M>, now: number): void {
  checkTime(state, now);
  const problem = problemOf(state, input);
  if (problem !== false) throw argumentError(`the input ${input.type} ${problem}.`);
}

function problemOf<M>(state: Known, input: CoreInput<M>): string | false {
  switch (input.type) {
    case 'message':
      return (
        (typeof input.from !== 'number' || typeof input.link !== 'number' || !Array.isArray(input.entries)) &&
        'needs the numbers from and link, and the entries that were sent with it, even if that list is empty'
      );
    case 'propose':
      return (
        (typeof input.run?.firstId !== 'number' || typeof input.run.count !== 'number') &&
        'needs a run, as in { firstId, ...packPayloads(commands, checksum) }'
      );
    case 'persisted':
      return (
        !(input.write <= state.writeNumber) &&
        `names the write ${input.write}, but only writes that were issued can complete: they count from 1 at each start, and the last was ${state.writeNumber}`
      );
    case 'applied':
      return (
        !(input.index <= state.commitIndex) &&
        `names the index ${input.index}, but only committed entries are applied, which end at ${state.commitIndex}`
      );
    case 'linkUp':
    case 'linkDown':
      return (
        !(typeof input.peer === 'number' && typeof input.link === 'number' && input.link > 0) &&
        'needs the id of the peer, and a number above 0 as its link'
      );
    case 'read':
      return typeof input.context !== 'number' && 'needs a number as its context';
    case 'fetched':
      return (
        (typeof input.fetch !== 'number' || !Array.isArray(input.entries)) &&
        'needs the number of its fetch, and a list of entries'
      );
    case 'snapshotTaken':
    case 'snapshotReceived':
    case 'snapshotFailed':
      return (
        (typeof input.meta?.id !== 'string' || input.meta.epoch === undefined) &&
        'needs the whole meta of the snapshot, with an id and the fields of metaAt'
      );
    case 'reconfigure':
    case 'transfer':
    case 'campaign':
    case 'suspect':
    case 'wake':
      return false;
    default:
      return 'is unknown. CoreInput lists the types';
  }
}
