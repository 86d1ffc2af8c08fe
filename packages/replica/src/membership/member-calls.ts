import { ConsensusError } from '@quorate/interface';
import type { Config, MemberId } from '@quorate/interface';
import { toPromise } from '../replica-facade.ts';
import type { CallOptions } from '../replica-facade.ts';
import type { Replica } from '../replica.ts';
import { isReplacedInPlace, predecessorOf } from './same-address.ts';

/** A member that is not in the cluster yet. */
export interface NewMember {
  /** The member's name. If it is absent, the member announces its name when it starts. */
  readonly name?: string;
  readonly peerUrls: readonly string[];
}

/**
 * The complete target membership: existing members by id or name, and new ones by description. Members that are not listed are removed.
 */
export interface Reconfiguration<Existing = MemberId> {
  readonly voters: readonly (Existing | NewMember)[];
  readonly learners?: readonly (Existing | NewMember)[];
  /**
   * Makes the call fail with `E_CONFIG_ID` unless this is the id of the current configuration. It also lets the call replace an
   * unfinished change that is waiting for a new member.
   */
  readonly expectedConfigId?: number;
}

/** A membership request for {@link Replica.changeMembers}. {@link MemberCalls} describes each operation. */
export type MemberRequest =
  | { readonly do: 'list' }
  | ({ readonly do: 'reconfigure' } & Reconfiguration)
  | ({ readonly do: 'add'; readonly learner?: boolean } & NewMember)
  | { readonly do: 'remove' | 'promote'; readonly id: MemberId }
  | { readonly do: 'update'; readonly id: MemberId; readonly peerUrls: readonly string[] };

/** Called with either an error, or the committed configuration that resulted from the request. */
export type MembersDone = (error: ConsensusError | undefined, config: Config | undefined) => void;

/**
 * Membership operations, which can be called on any member, and take members by name or id. Each resolves with the committed configuration (docs/operating/membership.md).
 *
 * They reject with a `ConsensusError`, such as `E_NO_QUORUM` if the change would leave no working quorum, `E_NOT_MEMBER` for an
 * unknown name or id, or `E_MEMBER_EXISTS` if a name or URL is taken.
 */
export interface MemberCalls {
  // The calls that take names are methods, so that a test double which takes only ids is assignable to them.

  /** Returns a configuration that reflects every change which completed before the call. */
  readonly listMembers: (options?: CallOptions) => Promise<Config>;
  /**
   * Adds the new members as learners, waits until they have caught up, switches all votes at once, and removes the members that
   * are not listed. Rejects with `E_CHANGE_IN_PROGRESS` if another change is unfinished and not overdue, unless `expectedConfigId` is given.
   */
  reconfigure(this: void, change: Reconfiguration<MemberId | string>, options?: CallOptions): Promise<Config>;
  /**
   * Adds a member, and resolves without waiting for it to start. Unless `learner` is set, it becomes a voter once it has caught
   * up.
   */
  readonly addMember: (member: NewMember & { readonly learner?: boolean }, options?: CallOptions) => Promise<Config>;
  /** Removes a member, which stops with `E_REMOVED` when it learns of that. The name of a member in repair stands for both its ids. */
  removeMember(this: void, member: MemberId | string, options?: CallOptions): Promise<Config>;
  /**
   * Promotes a learner to a voter. Rejects with `E_NOT_CAUGHT_UP` if it lags behind, and with `E_NOT_LEARNER` if it is already a
   * voter.
   */
  promoteMember(this: void, member: MemberId | string, options?: CallOptions): Promise<Config>;
  /** Changes the URLs at which the other members dial this one. */
  updateMember(this: void, member: MemberId | string, peerUrls: readonly string[], options?: CallOptions): Promise<Config>;
}

/**
 * Wraps {@link Replica.changeMembers} in methods that return promises. `deadlineMs` converts a call's options into its monotonic
 * deadline.
 */
export function memberCalls(
  replica: Pick<Replica, 'changeMembers'>,
  deadlineMs: (options: CallOptions | undefined) => number,
): MemberCalls {
  const call = async (request: NamingRequest, options: CallOptions | undefined): Promise<Config> => {
    let untilMs: number | undefined;
    const ask = (byId: MemberRequest): Promise<Config> =>
      toPromise<Config>(
        (done) => replica.changeMembers(byId, (untilMs ??= deadlineMs(options)), done),
        byId.do !== 'list',
        options,
      );
    const hasNames = [request.id, request.voters, request.learners].flat().some((member) => typeof member === 'string');
    if (!hasNames) return ask(request as MemberRequest);
    const config = await ask({ do: 'list' });
    const byId = withIds(request, config) as MemberRequest;
    // A member in repair has two ids. The old one goes first, because only its removal can be refused for want of a quorum.
    const old = byId.do === 'remove' ? predecessorOf(config, byId.id) : undefined;
    if (old !== undefined) await ask({ do: 'remove', id: old });
    return ask(byId);
  };
  return {
    listMembers: (options) => call({ do: 'list' }, options),
    reconfigure: (change, options) => call({ ...change, do: 'reconfigure' }, options),
    addMember: (member, options) => call({ ...member, do: 'add' }, options),
    removeMember: (id, options) => call({ do: 'remove', id }, options),
    promoteMember: (id, options) => call({ do: 'promote', id }, options),
    updateMember: (id, peerUrls, options) => call({ do: 'update', id, peerUrls }, options),
  };
}

/** A request that has not been validated, and may name members. */
type NamingRequest = { readonly do: MemberRequest['do'] } & Readonly<Record<string, unknown>> &
  Partial<Record<'id' | 'voters' | 'learners', unknown>>;

/** Replaces the names in a request with ids. A member that takes over a name later is therefore not affected. */
function withIds(request: NamingRequest, config: Config): NamingRequest {
  const members = config.members.filter(
    ({ id }) => !config.members.some((next) => isReplacedInPlace(config, id, next.id) && next.becomes?.leaves !== true),
  );
  const idOf = (given: unknown): unknown => {
    if (typeof given !== 'string') return given;
    const [found, other] = members.filter(({ name }) => name === given && name !== '');
    if (found !== undefined && other === undefined) return found.id;
    const text =
      found === undefined
        ? `there is no member ${JSON.stringify(given)} (allowed: ${members.map(({ name, id }) => name || id).join(', ')}).`
        : `the members ${found.id} and ${other?.id} are both named ${given}, because one replaces the other. Pass an id.`;
    throw new ConsensusError(found === undefined ? 'E_NOT_MEMBER' : 'E_USAGE', text, 'not-applied');
  };
  const named = (['id', 'voters', 'learners'] as const).filter((key) => request[key] !== undefined);
  const resolved = (value: unknown): unknown => (Array.isArray(value) ? value.map(idOf) : idOf(value));
  return { ...request, ...Object.fromEntries(named.map((key) => [key, resolved(request[key])])) };
}
