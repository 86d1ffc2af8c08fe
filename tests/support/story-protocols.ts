import process from 'node:process';

const protocols = ['raft', 'multi-paxos', 'zab'] as const;
type ProtocolName = (typeof protocols)[number];

/**
 * The protocols on which a test of a service runs: `usual`, unless QUORATE_TEST_PROTOCOLS is `all`, or `others` as in the nightly
 * run. Tests of elections, recovery, membership and upgrades do not use this: they always run on all three.
 */
export function storyProtocols(usual: ProtocolName): readonly ProtocolName[] {
  const choice = process.env['QUORATE_TEST_PROTOCOLS'];
  if (choice === 'others') return protocols.filter((name) => name !== usual);
  return choice === 'all' ? protocols : [usual];
}
