import type { Config, ConsensusError, MemberId } from '@quorate/interface';
import { promised } from '../replica-facade.ts';
import type { CallOptions } from '../replica-facade.ts';
import type { Replica } from '../replica.ts';

/** A member that is not in the cluster yet. */
export interface NewMember {
  /** May be left out: the member tells its name when it starts. */
  readonly name?: string;
  readonly peerUrls: readonly string[];
}

/** All members of a configuration to come: those of today by id, and new ones. Members that are not named are removed. */
export interface Reconfiguration {
  readonly voters: readonly (MemberId | NewMember)[];
  readonly learners?: readonly (MemberId | NewMember)[];
  /** Refuse unless this configuration is in force. With it the call also takes the place of a change that waits for a joiner. */
  readonly expectedConfigId?: number;
}

/** A request about the members, as {@link MemberCalls} describes them. */
export type MemberRequest =
  | { readonly do: 'list' }
  | ({ readonly do: 'reconfigure' } & Reconfiguration)
  | ({ readonly do: 'add'; readonly learner?: boolean } & NewMember)
  | { readonly do: 'remove' | 'promote'; readonly id: MemberId }
  | { readonly do: 'update'; readonly id: MemberId; readonly peerUrls: readonly string[] };

/** Gets the committed configuration in which a request has ended, or the error. */
export type MembersDone = (error: ConsensusError | undefined, config: Config | undefined) => void;

/** Changes of the members, at any member. Each call resolves with the committed configuration (docs/members.md). */
export interface MemberCalls {
  /** The members after all changes that ended before the call. */
  readonly listMembers: (options?: CallOptions) => Promise<Config>;
  /** Adds joiners as learners, waits until they have caught up, changes all votes at once, and removes the members that leave. */
  readonly reconfigure: (change: Reconfiguration, options?: CallOptions) => Promise<Config>;
  /** Resolves before the new member runs. Unless it is a `learner`, it gets its vote once it has caught up. */
  readonly addMember: (member: NewMember & { readonly learner?: boolean }, options?: CallOptions) => Promise<Config>;
  readonly removeMember: (id: MemberId, options?: CallOptions) => Promise<Config>;
  /** Gives a learner a vote; refused unless it has caught up. */
  readonly promoteMember: (id: MemberId, options?: CallOptions) => Promise<Config>;
  /** Records where a member will be dialled from now on. */
  readonly updateMember: (id: MemberId, peerUrls: readonly string[], options?: CallOptions) => Promise<Config>;
}

/** The calls with promises, over a replica. `deadlineMs` turns the options of a call into its deadline. */
export function memberCalls(
  replica: Pick<Replica, 'changeMembers'>,
  deadlineMs: (options: CallOptions | undefined) => number,
): MemberCalls {
  const call = (request: MemberRequest, options: CallOptions | undefined): Promise<Config> =>
    promised<Config>((done) => replica.changeMembers(request, deadlineMs(options), done), request.do !== 'list', options);
  return {
    listMembers: (options) => call({ do: 'list' }, options),
    reconfigure: (change, options) => call({ ...change, do: 'reconfigure' }, options),
    addMember: (member, options) => call({ ...member, do: 'add' }, options),
    removeMember: (id, options) => call({ do: 'remove', id }, options),
    promoteMember: (id, options) => call({ do: 'promote', id }, options),
    updateMember: (id, peerUrls, options) => call({ do: 'update', id, peerUrls }, options),
  };
}
