import { crc32, packPayloads, placeEntries } from '@quorate/interface';
import type { EntryBatch, Epoch, Failure, Index, Journal, JournalBatch, MemberId, RecoveryCommand } from '@quorate/interface';
import { envelopeBytes, envelopeKinds, EnvelopeStamper, writeEnvelope } from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import { recoveryMarker } from '../apply/fencing-tokens.ts';

/** A state machine's recovery command, with the `Stamp.wallMs` that it is applied with. */
export interface StampedRecovery extends RecoveryCommand {
  readonly wallMs: number;
}

/** The origin of recovery entries. It is not a valid member id, so no member mistakes them for its own callers' commands. */
const noMemberId: MemberId = 2 ** 48;

/**
 * Builds the entries that activate the version which the recovery command needs, and then run the command. Returns no entries if
 * there is no recovery command.
 */
export function recoveryEntries(recovery: StampedRecovery | undefined, first: Index, epoch: Epoch): EntryBatch[] {
  if (recovery === undefined) return [];
  const { command, version, wallMs } = recovery;
  const upgrade = version > 1 ? [wrap(envelopeKinds.useVersion, new Uint8Array(0), wallMs, version)] : [];
  return [commandBatch([...upgrade, wrap(envelopeKinds.command, command, wallMs)], first, epoch)];
}

/** Builds the entry that ends the lost cluster's tenure, and makes the fencing token of the next one jump. */
export function tokenJumpEntry(wallMs: number, index: Index, epoch: Epoch): EntryBatch {
  return commandBatch([wrap(envelopeKinds.beginTenure, recoveryMarker, wallMs)], index, epoch);
}

function commandBatch(commands: Uint8Array[], first: Index, epoch: Epoch): EntryBatch {
  const payloads = packPayloads(commands, (bytes) => crc32(bytes, 0));
  return placeEntries(payloads, first, epoch, 'command');
}

function wrap(kind: EnvelopeKind, body: Uint8Array, wallMs: number, number = 0): Uint8Array {
  const bytes = new Uint8Array(envelopeBytes(kind) + body.length);
  const fields = { kind, origin: noMemberId, incarnation: 1, sequence: 1, position: undefined, number };
  writeEnvelope(new DataView(bytes.buffer), 0, fields);
  // Cluster time never decreases, so a stamp of 0 leaves it unchanged.
  new EnvelopeStamper().stamp(bytes, 0, wallMs);
  bytes.set(body, envelopeBytes(kind));
  return bytes;
}

/** Appends and syncs one batch in an open journal that no running member uses. */
export function appendDurably(journal: Journal, batch: JournalBatch, done: (failure?: Failure) => void): void {
  let isOver = false;
  const finish = (failure?: Failure): void => {
    if (isOver) return;
    isOver = true;
    done(failure);
  };
  journal.onDurable = () => finish();
  journal.onFailure = finish;
  journal.append(batch);
  journal.flush();
}
