import { inOptionTerms } from '@quorate/member/assembly';

/** What a program does with a member, and what it does with a node instead. Longer phrases come first. */
const terms: readonly (readonly [member: string | RegExp, node: string])[] = [
  [
    'call removeMember(id) and addMember({ name, peerUrls }) on a running member, then start it with an empty directory and the option "existing"',
    'call removeNode(name) on a running node, then open it with an empty directory and the option "join"',
  ],
  [
    'call addMember({ name, peerUrls }) on a running member, then start it with an empty directory and the option "existing"',
    'open it with an empty directory and the option "join"',
  ],
  [', or call addMember and open the new member with the option "existing"', ''],
  [/removeMember\(\w+\)/gu, 'removeNode(name)'],
  ['call removeMember', 'call removeNode'],
];

/** Rewrites the advice in an error or log line of a replica for a program that runs a node. */
export function inNodeTerms(text: string): string {
  return terms.reduce((result, [member, node]) => result.replaceAll(member, node), inOptionTerms(text));
}
