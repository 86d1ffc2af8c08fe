import type { Member } from './member.ts';
import { holdingParts } from './options/hold-parts.ts';
import { resolveMemberOptions } from './options/member-options.ts';
import type { MemberOptions, StateMemberOptions } from './options/member-options.ts';
import { startMember } from './start-member.ts';
import type { StateMember } from './state/state-member.ts';
import type { Queries, QueryCalls } from './queries/query-types.ts';

// The compiler explains a mistake by the last overload, so that is the usual one.
/** Opens a member with a state machine, whose commands and replies are bytes. */
export async function openMember<M = never>(given: MemberOptions<M>): Promise<Member>;
/**
 * Opens a member from the parts that you give it: recovers its storage, applies the committed commands, and connects to the other
 * members. Resolves without waiting for a leader; commands wait until there is one. Rejects with an error whose `code` names the
 * cause, such as `E_USAGE` for invalid options, `E_DATA_LOCKED` or `E_ADDRESS_IN_USE`.
 *
 * @example
 * ```ts
 * const host = webHost();
 * await using member = await openMember({
 *   name: 'n1',
 *   members: { n1: 'memory://n1' },
 *   state: { name: 'counter', initial: { total: 0 }, apply: (state, command: { add: number }) => (state.total += command.add) },
 *   core: raft(),
 *   transport: memoryNetwork({ host }).transport('memory://n1'),
 *   storage: memoryStorage({ host }),
 *   host,
 * });
 * console.log(await member.execute({ add: 1 }));
 * ```
 */
export async function openMember<
  State extends object,
  Command,
  Reply,
  M = never,
  Event extends object = object,
  Q extends Queries<State> = Queries<State>,
>(
  given: StateMemberOptions<State, Command, Reply, M, Event, Q>,
): Promise<StateMember<State, Command, Reply, Event> & QueryCalls<Q, Event>>;
export async function openMember(given: object): Promise<object> {
  const options = resolveMemberOptions(given);
  return (
    await holdingParts(
      options,
      () => startMember(options),
      ({ replica }) => replica,
    )
  ).member;
}
