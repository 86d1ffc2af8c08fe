import type { ConsensusError } from '@quorate/interface';
import type { HeldIds } from '../apply/command-id-table.ts';
import { envelopeKinds, EnvelopeReader, setRetention, withoutRetention } from '../apply/envelope.ts';
import { usedIdError } from '../apply/repeated-commands.ts';
import { hasChecksum } from '../apply/same-command.ts';
import { entriesBetween } from '../eras/era.ts';
import { bytesPerId, idLimitBytes } from '../memory/id-share.ts';
import type { IntakeParts } from './intake.ts';

const defaultRetentionMs = 600_000;
/** Each checkpoint of a state on disk contains all ids in one piece, which is copied while the member waits. */
const maxIdsOnDisk = 500_000;

type IdParts<M> = Pick<IntakeParts<M>, 'member' | 'apply' | 'features' | 'clock' | 'onNewId'>;

/**
 * Decides whether a leader logs a command with an id, and in which form. No table may forget an id early, so memory can be limited only
 * here, before the log.
 */
export class IdGate<M> {
  private readonly parts: IdParts<M>;
  private readonly unappended: () => number;
  /** The ids in the table and in flight when they were last counted, and those that were admitted since. */
  private ids = 0;
  private warnedMs = Number.NEGATIVE_INFINITY;

  /** `unappended` returns the number of admitted commands that are not in the core's log yet. */
  constructor(parts: IdParts<M>, unappended: () => number) {
    this.parts = parts;
    this.unappended = unappended;
    parts.member.memory.countIds = (now) => this.count(now);
  }

  /** A leader without the option leaves the retention as it is. */
  private get retentionMs(): number {
    const { member, apply } = this.parts;
    return member.options.idRetentionMs ?? (apply.commandIds.retentionMs || defaultRetentionMs);
  }

  /** Takes a stamped command with an id. Returns the entry for it, or the reason why it must not be logged. */
  admit(entry: Uint8Array): Uint8Array | ConsensusError {
    const { member, apply, features } = this.parts;
    const { stateMachine, clientGuard } = member.options;
    const reader = new EnvelopeReader();
    reader.read(entry);
    const { text } = reader.id();
    const first = apply.commandIds.find(text, reader.clusterMs);
    if (reader.kind === envelopeKinds.idCommand) {
      // The sender runs Preview 8 or older, which would give its caller the other command's reply. A guard may have changed the command.
      const isOther = first && clientGuard === undefined && hasChecksum(reader.command(), stateMachine, first.checksum) === false;
      if (isOther === true) return usedIdError(member, text);
      if (apply.commandIds.retentionMs === 0) return entry;
    } else if (features.entryObstacle('idRetention') === undefined) setRetention(entry, this.retentionMs);
    else return withoutRetention(entry);
    return first === undefined ? (this.reserve() ?? entry) : entry;
  }

  private reserve(): ConsensusError | undefined {
    const { member } = this.parts;
    const now = member.now();
    const full = member.memory.fullOfIds(now);
    if (full === undefined && (member.options.stateMachine.durable === undefined || this.ids < maxIdsOnDisk)) {
      this.ids += 1;
      member.memory.ids.add();
      this.parts.onNewId();
      return undefined;
    }
    const bytes = idLimitBytes(full?.limit);
    const what =
      full === undefined
        ? `a state on disk holds at most ${maxIdsOnDisk} ids`
        : `${full.name} has ${bytes} bytes for ids, enough for ${Math.floor(bytes / bytesPerId)}, and they are used up`;
    const remedy = full === undefined ? 'lower idRetentionMs' : `restart ${full.name} with more memory and a larger heap`;
    const text = `no new id is accepted, because ${what}. An id is kept for at least ${this.retentionMs} ms. Try again when older ones have expired, or ${remedy}. Calls without an id are not affected.`;
    if (now >= this.warnedMs + 60_000) {
      member.log('warn', `E_QUOTA: ${text}`);
      this.warnedMs = now;
    }
    member.counters.refused += 1;
    return member.error('E_QUOTA', text, 'not-applied');
  }

  /** A leader has not read the entries of its predecessor, so each entry that it has not applied counts as an id. */
  private count(now: number): HeldIds | undefined {
    const { member, apply, clock } = this.parts;
    const { commandIds: table } = apply;
    if (table.size === 0 && this.ids === 0) return undefined;
    const held = table.heldAt(apply.clusterMs + clock.quietMs(now), member.leading ? this.retentionMs : table.retentionMs);
    const last = Math.max(member.core?.status().last ?? 0, apply.applied);
    this.ids = held.ids + (member.leading ? entriesBetween(apply.applied, last) + this.unappended() : 0);
    return { ids: this.ids, replyBytes: held.replyBytes };
  }
}
