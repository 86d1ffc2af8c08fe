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
 * Returns the fault of a message that no correct member sends, or undefined if the message is well-formed. Later code relies on this
 * check: numbers are safe and not negative, zxids are valid, txns follow each other with epochs that never fall.
 */
export function malformation(message: ZabMessage, entries: readonly EntryBatch[]): string | undefined {
  if (message.kind === 'propose' || message.kind === 'inform') return malformedTxns(message, entries);
  return entries.length > 0 ? 'entries beside a message that carries none' : malformedOther(message);
}

function malformedTxns(message: Propose | Inform, entries: readonly EntryBatch[]): string | undefined {
  const { epoch, zxidEpoch, zxidCounter } = message;
  const [first] = entries;
  if (first === undefined) return 'txns that are not there';
  if (!isEpoch(epoch) || !isEpoch(zxidEpoch) || !isCount(zxidCounter) || zxidCounter === 0) return notZxid;
  if (first.epoch.round !== zxidEpoch) return 'a zxid of another epoch than its txn';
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
    return 'entries with a gap';
  if (epoch.owner !== 0 || !isEpoch(epoch.round) || epoch.round < newest || epoch.round > leaderEpoch)
    return 'epochs that fall, or are not epochs';
  return malformedContents(batch);
}

function malformedOther(message: Exclude<ZabMessage, Propose | Inform>): string | undefined {
  switch (message.kind) {
    case 'notification':
      if (message.state > serverStates.observing) return 'a state that is none';
      if (message.config !== undefined && !hasVoters(message.config)) return 'a configuration without voters';
      return (
        malformedCounts(message.leader, message.peerEpoch, message.round, message.state) ??
        zxid(message.zxidEpoch, message.zxidCounter) ??
        (message.round === 0 ? 'a round that never began' : undefined)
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
        (message.currentEpoch > message.epoch || message.zxidEpoch > message.epoch ? 'a history from the future' : undefined)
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
      return 'an unknown kind';
  }
}

function malformedMeta({ epoch, meta }: Snap): string | undefined {
  const problem = malformedSnapshot(meta);
  if (problem !== undefined) return problem;
  if (meta.epoch.round > epoch || meta.epoch.owner !== 0) return impossiblePosition;
  const last = decodeEpochStarts(meta.core)?.at(-1);
  return last === undefined || last.epoch !== meta.epoch.round || last.first > meta.index
    ? 'a snapshot whose table of epochs does not end with its own'
    : undefined;
}

function run(from: number, to: number): string | undefined {
  return from >= 1 && from <= to ? undefined : 'a run that is empty, or falls';
}

function zxid(epoch: number, counter: number): string | undefined {
  return isCount(epoch) && isCount(counter) && (epoch === 0) === (counter === 0) ? undefined : notZxid;
}

function epochs(epoch: number): string | undefined {
  return isEpoch(epoch) ? undefined : 'an epoch that is no positive integer';
}

function isEpoch(value: number): boolean {
  return isCount(value) && value > 0;
}

const notZxid = 'a zxid that is none';
