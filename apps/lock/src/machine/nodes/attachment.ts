import type { AttachmentRecord } from '@quorate/codec-protobuf/lock';
import type { Recorded } from '../moments.ts';

/**
 * The present connection of a session that a client of ZooKeeper's protocol opened. Writes name their connection and are numbered on it.
 * So they take effect once and in the client's order under every protocol, also where a member sends them again to a new leader.
 */
export class Attachment implements Recorded {
  readonly born: number;
  readonly session: number;
  /** A hash of the session's password, so that neither log nor snapshot holds the password. */
  readonly fingerprint: Uint8Array;
  /** The ordinal of the command that attached the connection. */
  ordinal: number;
  /** The number of the connection's next write. */
  sequence: number;

  constructor(born: number, fields: Omit<AttachmentRecord, 'kind'>) {
    this.born = born;
    this.session = fields.session;
    this.fingerprint = new Uint8Array(fields.fingerprint);
    this.ordinal = fields.ordinal;
    this.sequence = fields.sequence;
  }

  hasFingerprint(fingerprint: Uint8Array): boolean {
    return fingerprint.length === this.fingerprint.length && fingerprint.every((byte, place) => byte === this.fingerprint[place]);
  }

  record(): AttachmentRecord {
    const { session, fingerprint, ordinal, sequence } = this;
    return { kind: 'attachment', session, fingerprint, ordinal, sequence };
  }
}
