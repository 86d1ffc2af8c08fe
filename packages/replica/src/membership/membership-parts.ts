import type { AppliedState } from '../apply/applied-state.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Links, PeerLinks } from '../peers/links.ts';
import type { CatchUp } from '../reads/catch-up.ts';
import type { Reads } from '../reads/reads.ts';

/** The components of a member that membership changes use. */
export interface MembershipParts<M> {
  readonly member: ReplicaContext<M>;
  readonly roster: ReplicaContext<M>['roster'];
  readonly links: PeerLinks & Uses<Links<M>, 'causes' | 'setPeers' | 'sendMembers' | 'flush'>;
  readonly apply: AppliedState;
  readonly reads: Uses<Reads<M>, 'confirm'>;
  readonly catchUp: Uses<CatchUp<M>, 'isDone'>;
  /** Returns true while this leader holds back new work, in order to end its era. */
  readonly isSealing: () => boolean;
}
