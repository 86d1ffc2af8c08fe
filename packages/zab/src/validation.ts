import { lastOf } from '@quorate/interface';
import type { EntryBatch } from '@quorate/interface';
import {
  hasVoters,
  impossiblePosition,
  isCount,
  malformedContents,
  malformedCounts,
  malformedSnapshot,
} from '@quorate/replicated-log';
import { serverStates } from './messages.ts';
import type { Inform, Propose, Snap, ZabMessage } from './messages.ts';
import { decodeEpochStarts } from './zxid.ts';

/**
 * Returns an error text if no correct member could have sent the message. All later code relies on this check: numbers are
 * non-negative safe integers, zxids are valid, and txns are contiguous with non-decreasing epochs.
 */
export function validateMessage(message: ZabMessage, entries: readonly EntryBatch[]): string | undefined {
  if (message.kind === 'propose' || message.kind === 'inform') return malformedTxns(message, entries);
  return entries.length > 0 ? 'entries attached to a kind of message that carries none' : malformedOther(message);
}

function malformedTxns(message: Propose | Inform, entries: readonly EntryBatch[]): string | undefined {
  const { epoch, zxidEpoch, zxidCounter } = message;
  const [first] = entries;
  if (first === undefined) return 'a PROPOSE or INFORM without txns';
  if (!isEpoch(epoch) || !isEpoch(zxidEpoch) || !isCount(zxidCounter) || zxidCounter === 0) return notZxid;
  if (first.epoch.round !== zxidEpoch) return 'a zxid whose epoch differs from that of its txn';
  let next = first.first;
  let newest = zxidEpoch;
  for (const batch of entries) {
    const problem = malformedBatch(batch, next, newest, epoch);
    if (problem !== undefined) return problem;
    next = lastOf(batch) + 1;
    newest = batch.epoch.round;
  }
  return undefined;
}

function malformedBatch(batch: EntryBatch, next: number, newest: number, leaderEpoch: number): string | undefined {
  const { first, count, epoch } = batch;
  if (!isCount(first) || first === 0 || first !== next || !isCount(count) || count === 0 || !isCount(first + count))
    return 'entries that are not contiguous';
  if (epoch.owner !== 0 || !isEpoch(epoch.round) || epoch.round < newest || epoch.round > leaderEpoch)
    return 'txns with invalid or decreasing epochs';
  return malformedContents(batch);
}

function malformedOther(message: Exclude<ZabMessage, Propose | Inform>): string | undefined {
  switch (message.kind) {
    case 'notification':
      if (message.state > serverStates.observing) return 'an unknown server state';
      if (message.excluded?.ids.every((id) => isCount(id)) === false) return 'an excluded candidate with an invalid id';
      if (message.config !== undefined && !hasVoters(message.config)) return 'a configuration without voters';
      return (
        malformedCounts(message.leader, message.peerEpoch, message.round, message.state) ??
        zxid(message.zxidEpoch, message.zxidCounter) ??
        (message.round === 0 ? 'a notification with election round 0' : undefined)
      );
    case 'cepoch':
      return malformedCounts(message.acceptedEpoch);
    case 'new-epoch':
    case 'ack-leader':
      return epochs(message.epoch);
    case 'ack-epoch':
      return (
        epochs(message.epoch) ??
        malformedCounts(message.currentEpoch) ??
        zxid(message.zxidEpoch, message.zxidCounter) ??
        (message.currentEpoch > message.epoch || message.zxidEpoch > message.epoch
          ? 'an ACK-E whose history is later than the epoch it acknowledges'
          : undefined)
      );
    case 'diff':
    case 'trunc':
    case 'new-leader':
    case 'up-to-date':
    case 'stored':
      return epochs(message.epoch) ?? zxid(message.zxidEpoch, message.zxidCounter);
    case 'snap':
      return epochs(message.epoch) ?? malformedMeta(message);
    case 'ack':
    case 'commit':
      return epochs(message.epoch) ?? malformedCounts(message.from, message.to) ?? run(message.from, message.to);
    case 'ping':
    case 'pong':
      return malformedCounts(message.epoch, message.readRound);
    case 'sync':
      return epochs(message.epoch) ?? malformedCounts(message.incarnation, message.context);
    case 'sync-response':
      return epochs(message.epoch) ?? malformedCounts(message.incarnation, message.context, message.index);
    case 'designate':
      return epochs(message.epoch) ?? malformedCounts(message.leader);
    default:
      return 'an unknown kind of message';
  }
}

function malformedMeta({ epoch, meta }: Snap): string | undefined {
  const problem = malformedSnapshot(meta);
  if (problem !== undefined) return problem;
  if (meta.epoch.round > epoch || meta.epoch.owner !== 0) return impossiblePosition;
  const last = decodeEpochStarts(meta.core)?.at(-1);
  return last === undefined || last.epoch !== meta.epoch.round || last.first > meta.index
    ? "a snapshot whose epoch table does not end with the snapshot's epoch"
    : undefined;
}

function run(from: number, to: number): string | undefined {
  return from >= 1 && from <= to ? undefined : 'an empty or invalid range of txns';
}

function zxid(epoch: number, counter: number): string | undefined {
  return isCount(epoch) && isCount(counter) && (epoch === 0) === (counter === 0) ? undefined : notZxid;
}

function epochs(epoch: number): string | undefined {
  return isEpoch(epoch) ? undefined : 'an epoch that is not a positive integer';
}

function isEpoch(value: number): boolean {
  return isCount(value) && value > 0;
}

const notZxid = 'an invalid zxid';
