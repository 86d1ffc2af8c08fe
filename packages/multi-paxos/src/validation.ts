import { at, compareEpochs, decodeConfig, lastOf, payloadOf, sameEpoch } from '@quorate/interface';
import type { EntryBatch, MemberId } from '@quorate/interface';
import { impossiblePosition, malformedContents, malformedCounts, malformedSnapshot } from '@quorate/replicated-log';
import type { Ballot } from './ballot.ts';
import type { Accept, Accepted, Chosen, ChosenRun, MultiPaxosMessage } from './messages.ts';

/**
 * Returns an error text if no correct member could have sent the message. All later code relies on this check: numbers are
 * non-negative safe integers, a proposer uses only its own ballots, and entries are well-formed and in ascending slot order,
 * possibly with holes.
 */
export function validateMessage(from: MemberId, message: MultiPaxosMessage, entries: readonly EntryBatch[]): string | undefined {
  // The frequent kinds are dispatched first, because V8 reads properties slowly in code that sees every shape of message.
  switch (message.kind) {
    case 'accept':
      return (
        malformedProposals(message.ballot, entries) ?? malformedOwner(from, message.ballot) ?? malformedChosen(message.chosen)
      );
    case 'accepted':
      if (entries.length > 0) return misplaced;
      return isBallot(message.ballot) ? malformedRuns(message.runs, 1) : notBallot;
    case 'chosen':
      return malformedBatches(entries) ?? malformedChosen(message.runs);
    default:
      return malformedEntries(message, entries) ?? malformedBallot(from, message) ?? malformedNumbers(message);
  }
}

type OtherMessage = Exclude<MultiPaxosMessage, Accept | Accepted | Chosen>;

function malformedOwner(from: MemberId, ballot: Ballot): string | undefined {
  if (!isBallot(ballot)) return notBallot;
  return ballot.owner === from ? undefined : 'a ballot that does not belong to its sender';
}

function malformedBallot(from: MemberId, message: OtherMessage): string | undefined {
  switch (message.kind) {
    case 'prepare':
    case 'heartbeat':
    case 'take-over':
      return malformedOwner(from, message.ballot);
    case 'promise':
    case 'heartbeat-response':
      return isBallot(message.ballot) ? undefined : notBallot;
    case 'learned':
      return message.lost === undefined || isBallot(message.lost) ? undefined : notBallot;
    case 'read-request':
      return message.highest === undefined || isBallot(message.highest) ? undefined : notBallot;
    case 'nack':
      if (!isBallot(message.ballot) || !isBallot(message.promised)) return notBallot;
      return compareEpochs(message.ballot, message.promised) < 0
        ? undefined
        : 'a Nack whose promised ballot is not above the refused one';
    default:
      return undefined;
  }
}

function malformedNumbers(message: OtherMessage): string | undefined {
  switch (message.kind) {
    case 'prepare':
    case 'learn-request':
      return isSlot(message.fromSlot) ? undefined : notCount;
    case 'promise':
      if (!isSlot(message.fromSlot) || !isSlot(message.trimmedBelow)) return notCount;
      return message.toSlot === 0 || message.toSlot >= message.fromSlot
        ? malformedCounts(message.toSlot, message.chosenUpTo)
        : 'a chunk of a promise that ends before it begins';
    case 'heartbeat':
      return malformedCounts(message.chosenFrom, message.chosenUpTo, message.readRound);
    case 'heartbeat-response':
      return malformedCounts(message.readRound, message.chosenUpTo, message.lastSlot);
    case 'learn-reply':
      return isSlot(message.fromSlot) ? malformedCounts(message.chosenUpTo) : notCount;
    case 'learned':
      return malformedCounts(message.chosenUpTo);
    case 'have-snapshot':
      return malformedMeta(message.meta);
    case 'read-request':
    case 'read-query':
      return malformedCounts(message.incarnation, message.context);
    case 'read-reply':
      return malformedCounts(message.incarnation, message.context, message.index);
    case 'read-query-reply':
      return malformedCounts(message.incarnation, message.context, message.lastSlot);
    case 'nack':
    case 'take-over':
      return undefined;
    default:
      return 'an unknown kind of message';
  }
}

function malformedRuns(runs: readonly { readonly from: number; readonly to: number }[], least: number): string | undefined {
  if (runs.length < least) return 'a missing or invalid range of slots';
  for (const { from, to } of runs) if (!isSlot(from) || !isSlot(to) || from > to) return 'a missing or invalid range of slots';
  return undefined;
}

function malformedChosen(runs: readonly ChosenRun[]): string | undefined {
  const problem = malformedRuns(runs, 0);
  if (problem !== undefined) return problem;
  for (const { ballot } of runs) if (!isBallot(ballot)) return notBallot;
  return undefined;
}

function malformedProposals(ballot: Ballot, entries: readonly EntryBatch[]): string | undefined {
  if (entries.length === 0) return 'an Accept without a proposal';
  const problem = malformedBatches(entries);
  if (problem !== undefined) return problem;
  return isProposedUnder(ballot, entries) ? undefined : 'a proposal whose ballot differs from that of its Accept';
}

function malformedEntries(message: OtherMessage, entries: readonly EntryBatch[]): string | undefined {
  if (entries.length === 0) return undefined;
  if (message.kind !== 'promise' && message.kind !== 'learn-reply') return misplaced;
  return malformedBatches(entries) ?? (message.kind === 'promise' ? malformedVotes(message, entries) : undefined);
}

function malformedBatches(entries: readonly EntryBatch[]): string | undefined {
  let next = 1;
  for (const batch of entries) {
    const problem = malformedBatch(batch, next);
    if (problem !== undefined) return problem;
    next = lastOf(batch) + 1;
  }
  return undefined;
}

function malformedVotes(
  { ballot, fromSlot, toSlot }: Extract<MultiPaxosMessage, { kind: 'promise' }>,
  entries: readonly EntryBatch[],
): string | undefined {
  if (entries.some(({ epoch }) => compareEpochs(epoch, ballot) > 0)) return 'a vote whose ballot is above the promised one';
  const first = at(entries, 0).first;
  const last = lastOf(at(entries, entries.length - 1));
  return first < fromSlot || (toSlot !== 0 && last > toSlot) ? 'votes outside the slot range of their promise' : undefined;
}

function malformedBatch(batch: EntryBatch, next: number): string | undefined {
  const { first, count, epoch } = batch;
  if (!isSlot(first) || first < next || !isSlot(count) || !isSlot(first + count))
    return 'entries whose slots are invalid or not ascending';
  if (!isBallot(epoch)) return notBallot;
  return malformedContents(batch) ?? malformedConfigs(batch);
}

function malformedMeta(meta: Extract<MultiPaxosMessage, { kind: 'have-snapshot' }>['meta']): string | undefined {
  const problem = malformedSnapshot(meta);
  if (problem !== undefined) return problem;
  if (!isBallot(meta.epoch)) return impossiblePosition;
  return meta.configs.every((config) => config.next === undefined) ? undefined : jointConfig;
}

// Multi-Paxos changes membership with stop-signs, so a joint configuration is invalid.
function malformedConfigs(batch: EntryBatch): string | undefined {
  if (batch.kind !== 'config') return undefined;
  for (let slot = batch.first; slot <= lastOf(batch); slot++)
    if (decodeConfig(payloadOf(batch, slot))?.next !== undefined) return jointConfig;
  return undefined;
}

const notCount = 'an invalid slot number';
const jointConfig = 'a joint configuration';
const misplaced = 'entries attached to a kind of message that carries none';
const notBallot = 'an invalid ballot';
// This limit is far above any round reached in practice and far below the largest safe integer, so a faulty peer cannot make our
// next round overflow.
const highestRound = 2 ** 52;

function isBallot({ round, owner }: Ballot): boolean {
  return isSlot(round) && round <= highestRound && isSlot(owner);
}

function isSlot(value: number): boolean {
  return Number.isSafeInteger(value) && value > 0;
}

/** True if every entry carries `ballot`, as all proposals in an Accept must. */
export function isProposedUnder(ballot: Ballot, entries: readonly EntryBatch[]): boolean {
  for (const { epoch } of entries) if (!sameEpoch(epoch, ballot)) return false;
  return true;
}
