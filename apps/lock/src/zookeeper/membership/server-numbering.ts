import type { Config, MemberId, MemberInfo } from '@quorate/interface';
import type { ServerNumber } from '../../machine/server-numbers.ts';

/** The highest server number that can be derived from a member name. */
export const maxServerNumber = 999_999_999;

/** The digits at the end of a name, as in `n1` or `locks-0`. */
function numberInName(name: string): number | undefined {
  const digits = /\d{1,9}$/u.exec(name)?.[0];
  return digits === undefined ? undefined : Number(digits);
}

/** Returns the member that replaces a leaving one under the same name, if there is one. */
export function successorOf({ members }: Config, { id, name, becomes }: MemberInfo): MemberInfo | undefined {
  if (becomes?.leaves !== true || name === '') return undefined;
  return members.find((other) => other.id !== id && other.name === name && other.becomes?.leaves !== true);
}

/**
 * Assigns a server number to each member. A member keeps its stored number; otherwise it gets the number in its name if that is
 * free, or else the lowest free one. A member without a name yet loses its number to a member whose name contains it. A member
 * shares the number of the one that it replaces. That one may be gone already, so `listedAt` gives the number that a member's address has had.
 */
export function assignServerNumbers(
  config: Config,
  stored: readonly ServerNumber[],
  listedAt: (member: MemberInfo) => number | undefined = () => undefined,
): readonly ServerNumber[] {
  const holders = new Map(config.members.map((info) => [info.id, (successorOf(config, info) ?? info).id]));
  const members = config.members.filter(({ id }) => holders.get(id) === id);
  const numbers = new Map<MemberId, number>();
  const taken = new Set<number>();
  const assign = (member: MemberId, number: number | undefined): void => {
    if (number === undefined || numbers.has(member) || taken.has(number)) return;
    numbers.set(member, number);
    taken.add(number);
  };
  const present = stored
    .map((entry) => ({ ...entry, member: holders.get(entry.member) ?? 0 }))
    .filter(({ member }) => member !== 0);
  for (const { member, number, isNamed } of present) if (isNamed) assign(member, number);
  for (const { id, name } of members) assign(id, numberInName(name));
  for (const { member, number } of present) assign(member, number);
  for (const info of members) assign(info.id, listedAt(info));
  for (const { id } of members) for (let number = 1; !numbers.has(id); number++) assign(id, number);
  return config.members.map(({ id, name }) => ({
    member: id,
    number: numbers.get(holders.get(id) ?? id) ?? 0,
    isNamed: name !== '',
  }));
}

/**
 * Computes the server numbers exactly as members before version 3 do: the numbers in the member names if all are distinct, and
 * otherwise the member ids.
 */
export function derivedServerNumbers({ members }: Config): readonly ServerNumber[] {
  const numbers = members.map(({ name }) => numberInName(name));
  const areDistinct = !numbers.includes(undefined) && new Set(numbers).size === numbers.length;
  return members.map(({ id }, i) => ({ member: id, number: areDistinct ? (numbers[i] ?? id) : id, isNamed: true }));
}
