import type { CoreKind, EntryBatch, MemberId } from '@quorate/interface';
import type { Manifest } from '../conformance-case.ts';

/**
 * The optional capabilities of a core. `coreManifest` derives them from what the core declares.
 *
 * - `failover`: another member can take over if the leader fails or transfers leadership.
 * - `datagrams`: the core tolerates loss, duplication and reordering on a link that stays up.
 * - `partialLinks`: a leader can be elected even if only one member reaches all the others.
 * - `outOfOrderChoice`, `quorumReads`, `reconfigure`: the fields of the same names in `CoreKind.abilities`.
 */
export type CoreCapability = 'failover' | 'datagrams' | 'partialLinks' | 'outOfOrderChoice' | 'quorumReads' | 'reconfigure';

/** An invalid message, which no correct member would send. `what` describes it in failure messages. */
export interface ImpossibleMessage<M> {
  readonly what: string;
  readonly message: M;
  readonly entries?: readonly EntryBatch[];
}

/** A core under test, with the information that the suite needs. */
export interface CoreSubject<M> {
  readonly kind: CoreKind<M>;
  /** The time in virtual milliseconds within which a healthy group certainly has a settled leader, even after a failed election. */
  readonly settleMs: number;
  /**
   * A leader that loses its quorum must stop reporting `settled` within twice this time. Default: `kind.electionTimeoutMs`, or
   * else `settleMs`.
   */
  readonly electionTimeoutMs?: number;
  /** Returns invalid messages that appear to come from member `from`. The core must count each one and close the link. */
  readonly impossible: (from: MemberId) => readonly ImpossibleMessage<M>[];
}

/** Returns `wanted`, or 0 if the core cannot change its members. A member becomes a learner only through such a change. */
export function learnersFor<M>({ kind }: Pick<CoreSubject<M>, 'kind'>, wanted: number): number {
  return kind.abilities.reconfigure ? wanted : 0;
}

/** Creates a manifest from the abilities that a core declares. */
export function coreManifest<M>(kind: CoreKind<M>): Manifest<CoreCapability> {
  const { protocol, needs, abilities } = kind;
  const declares = (is: boolean, reason: string): true | string => is || `${protocol} ${reason}`;
  const failover = declares(abilities.failover ?? true, 'does not replace a failed leader');
  return {
    failover,
    datagrams: declares(!needs.fifoLinks, 'needs links that neither lose nor reorder messages'),
    partialLinks:
      failover === true
        ? declares(abilities.electsThroughPartialLinks, 'elects only among members that all reach each other')
        : failover,
    outOfOrderChoice: declares(abilities.outOfOrderChoice, 'commits entries in log order'),
    quorumReads: declares(abilities.quorumReads, 'reads through its leader'),
    reconfigure: declares(abilities.reconfigure, 'does not support membership changes'),
  };
}
