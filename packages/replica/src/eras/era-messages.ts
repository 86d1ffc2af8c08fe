import { consensusErrorCodes } from '@quorate/interface';
import type { Index, MemberId, SnapshotMeta } from '@quorate/interface';
import type { Refusal } from '../membership/plan-change.ts';
import { areCounts, decodeJson, isConfig, isEra } from './era.ts';
import type { Era } from './era.ts';

/** A protocol, with the settings that must be the same on all members. */
export type Target = Pick<Era, 'protocol' | 'formatVersion' | 'quorumSizes'>;

/** A change, and the era and configuration for which its caller has checked the members. */
export interface ChangeRequest extends Target {
  readonly era: number;
  readonly configId: number;
  /** The index that a member must have applied to count as caught up. */
  readonly applied: Index;
}

/** The bodies of the runtime message `era`. They are rare and small, so they are JSON. Any of them may be lost or repeated. */
export type EraMessage =
  /** Makes the sender's era known, which is in the header of the frame. `yours` is the era in which the sender believes the receiver to be. */
  | { readonly do: 'announce'; readonly yours: number }
  /** The three steps of a change. `check` and `prepare` go to all members, and get a reply; `seal` goes to the leader. */
  | { readonly do: 'check' | 'prepare' | 'seal'; readonly token: number; readonly request: ChangeRequest }
  | { readonly do: 'reply'; readonly token: number; readonly refusal?: Refusal | undefined }
  /** A member that has missed a seal asks for a snapshot of a later era. */
  | { readonly do: 'ask' }
  | { readonly do: 'offer'; readonly era: Era; readonly meta: Omit<SnapshotMeta, 'core'>; readonly core: readonly number[] };

/** Sends a message to a connected member, or to this member itself. */
export type SendEra = (to: MemberId, message: EraMessage) => void;

/** Returns undefined if the message is malformed. */
export function decodeEraMessage(raw: Uint8Array): EraMessage | undefined {
  const message = decodeJson(raw) as Partial<EraMessage>;
  return isValid(message) ? (message as EraMessage) : undefined;
}

function isValid(message: Partial<EraMessage>): boolean {
  switch (message.do) {
    case 'announce':
      return areCounts(message.yours);
    case 'check':
    case 'prepare':
    case 'seal': {
      const { protocol, formatVersion, era, configId, applied } = message.request ?? {};
      return typeof protocol === 'string' && areCounts(message.token, formatVersion, era, configId, applied);
    }
    case 'reply': {
      const { token, refusal } = message;
      return (
        areCounts(token) &&
        (refusal === undefined || (typeof refusal?.text === 'string' && consensusErrorCodes.includes(refusal.code)))
      );
    }
    case 'offer': {
      const { id, index = 0, epoch, ordinal, version, bytes, configs } = message.meta ?? {};
      const hasConfig = Array.isArray(configs) && configs.length > 0 && configs.every(isConfig);
      // The id becomes a file name.
      const isMeta =
        typeof id === 'string' &&
        /^[a-z0-9-]{1,200}$/iu.test(id) &&
        areCounts(index, epoch?.round, epoch?.owner, ordinal, version, bytes);
      return isMeta && hasConfig && Array.isArray(message.core) && isEra(message.era) && index >= message.era.base;
    }
    default:
      return message.do === 'ask';
  }
}
