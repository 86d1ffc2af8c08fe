/** Matches a flag as a word of its own, so that a path which contains its text is left alone. */
const flag = (name: string): RegExp => new RegExp(`(?<![\\w/-])--${name}\\b`, 'gu');

/**
 * What an operator does on the command line, and what a program does instead. Longer phrases come first. The replica and the
 * storages advise operators, and some of their texts arrive from other members, so the texts are translated here.
 */
const terms: readonly (readonly [commandLine: string | RegExp, program: string])[] = [
  // Members of earlier releases word it so.
  ['lock service: ', 'other services: '],
  [
    'run etcdctl member remove ID and etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: DELETE and POST at /v1/members)',
    'call removeMember(id) and addMember({ name, peerUrls }) on a running member',
  ],
  [
    'run etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: POST /v1/members)',
    'call addMember({ name, peerUrls }) on a running member',
  ],
  ['(etcdctl member remove ID; other services: DELETE /v1/members/ID)', 'with removeMember(id)'],
  ['the same --max-request-bytes, or the same maxFrameBytes in a program', 'the same maxFrameBytes'],
  ['with --initial-cluster-state new', 'without the option "existing"'],
  ['--initial-cluster-state is "existing"', 'the option "existing" is set'],
  ['--initial-cluster-state existing', 'the option "existing"'],
  ['the --name, peer URLs, --initial-cluster and', 'the --name, --initial-cluster and'],
  [/,? or use --transport tcp|Use --transport tcp\./gu, ''],
  ['in the flags', 'in the options'],
  [/\b(Correct|in|pass) (?=--[a-z])/gu, '$1 the option '],
  [flag('initial-cluster-token'), '"token"'],
  [flag('initial-cluster'), '"members"'],
  [flag('force-new-cluster'), '"forceNewCluster"'],
  [flag('data-dir'), '"directory"'],
  [flag('protocol'), '"core"'],
  [flag('name'), '"name"'],
];

/** Rewrites the advice in an error or log line for a program that embeds a member, which has options instead of flags. */
export function inOptionTerms(text: string): string {
  return terms.reduce((result, [commandLine, program]) => result.replaceAll(commandLine, program), text);
}
