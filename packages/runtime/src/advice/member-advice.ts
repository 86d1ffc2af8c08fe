/** Who reads an error: the operator of a service, a program that embeds a member, or a program that runs a node. */
export type Audience = 'operator' | 'member' | 'node';

/** One piece of advice in the words of each audience. A node gets a member's if it has none of its own. */
interface Wordings {
  readonly operator: string;
  readonly member: string;
  readonly node?: string;
}

const wordings = {
  // Adding and replacing members
  replaceMember: {
    operator:
      'run etcdctl member remove ID and etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: DELETE and POST at /v1/members)',
    member: 'call removeMember(id) and addMember({ name, peerUrls }) on a running member',
    node: 'call removeNode(name) on a running node',
  },
  startEmpty: {
    operator: 'start it with an empty directory and --initial-cluster-state existing',
    member: 'start it with an empty directory and the option "existing"',
    node: 'open it with an empty directory and the option "join"',
  },
  addAndStart: {
    operator:
      'To add it, run etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: POST /v1/members), then start it with an empty directory and --initial-cluster-state existing.',
    member:
      'To add it, call addMember({ name, peerUrls }) on a running member, then start it with an empty directory and the option "existing".',
    node: 'To add it, open it with an empty directory and the option "join".',
  },
  addFirst: {
    operator:
      'Correct --data-dir if the data is elsewhere. To add the member, run etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: POST /v1/members). A member of a new cluster starts with --initial-cluster-state new',
    member:
      'Correct the option "directory" if the data is elsewhere. To add the member, call addMember({ name, peerUrls }) on a running member. A member of a new cluster starts without the option "existing"',
  },
  removeVoter: {
    operator: 'remove the member (etcdctl member remove ID; other services: DELETE /v1/members/ID)',
    member: 'remove the member with removeMember(id)',
    node: 'remove the member with removeNode(name)',
  },
  removeJoiners: { operator: 'remove those', member: 'call removeMember for those', node: 'call removeNode for those' },
  orAddMember: { operator: '', member: ', or call addMember and open the new member with the option "existing"', node: '' },
  existingIsSet: { operator: '--initial-cluster-state is "existing"', member: 'the option "existing" is set' },
  startWithoutData: {
    operator: 'start it without data and with --initial-cluster-state existing',
    member: 'start it without data and with the option "existing"',
  },

  joinInstead: {
    operator:
      'To join it, run etcdctl member add NAME --peer-urls=http://HOST:PORT there (other services: POST /v1/members), then start this member with an empty --data-dir and --initial-cluster-state existing',
    member:
      'To join it, call addMember({ name, peerUrls }) there, then open this member with an empty "directory" and the option "existing"',
    node: 'To join it, open this node with an empty "directory" and the option "join"',
  },

  // Self-repair
  useRepair: {
    operator: 'With --self-repair on all members, a healthy quorum replaces this one by itself',
    member: 'With the option "selfRepair" on all members, a healthy quorum replaces this one by itself',
  },
  allowRepair: { operator: 'Start it with --self-repair', member: 'Open it with the option "selfRepair"' },
  allowWiped: { operator: 'Give it --self-repair-wiped too', member: 'Give it { selfRepair: { wiped: true } } too' },
  repairWiped: { operator: '--self-repair and --self-repair-wiped', member: '{ selfRepair: { wiped: true } }' },
  restartAll: {
    operator: 'stop all members, and start them with --initial-cluster-state new, which begins with an empty state',
    member: 'stop all members, and open them as at their first start, which begins with an empty state',
  },
  finishRepair: { operator: 'To finish it, pass --self-repair', member: 'To finish it, pass the option "selfRepair"' },

  // The list of members
  nobodyToAsk: { operator: '--initial-cluster names no other member to ask', member: '"members" names no other member to ask' },
  nobodyReached: {
    operator: 'no member in --initial-cluster could be reached',
    member: 'no member in the option "members" could be reached',
  },
  alsoLists: { operator: 'but --initial-cluster also lists', member: 'but "members" also lists' },
  sameCluster: {
    operator: 'All members need the same --initial-cluster and --initial-cluster-token at their first start',
    member: 'All members need the same "members" and "token" at their first start',
  },
  // A data directory keeps its first cluster id, so correcting the flags alone does not help.
  restartCorrected: {
    operator: 'restart it with the correct ones and a new --data-dir',
    member: 'restart it with the correct ones and a new "directory"',
  },
  addedLater: {
    operator: 'needs an empty --data-dir and --initial-cluster-state existing',
    member: 'needs an empty "directory" and the option "existing"',
  },
  separateClusters: {
    operator: 'with its own --data-dir and with different addresses or a different --initial-cluster-token',
    member: 'with its own "directory" and with different addresses or a different "token"',
  },

  // Data directories
  correctDirectory: { operator: 'Correct --data-dir', member: 'Correct the option "directory"' },
  correctDirectoryOrName: { operator: 'Correct --data-dir or --name', member: 'Correct the option "directory" or "name"' },
  ownDirectory: { operator: 'Give this program its own --data-dir', member: 'Give this program its own "directory"' },
  previousDirectory: {
    operator: 'Start it with the data directory that it had before (--data-dir).',
    member: 'Start it with the data directory that it had before ("directory").',
  },
  ownPreviousDirectory: {
    operator: 'Start the member with the data directory that it had before (--data-dir).',
    member: 'Start the member with the data directory that it had before ("directory").',
  },
  moveEngineData: {
    operator: "Move it out of the engine's place",
    member: 'Move it away. To start from it, call importState with an empty "directory"',
    node: 'Move it away',
  },
  repeatFirstStart: {
    operator:
      'Start the member once with the --name, peer URLs, --initial-cluster and --initial-cluster-token of its first start, or use another --data-dir.',
    member: 'Start the member once with the "name", "members" and "token" of its first start, or use another "directory".',
  },
  useFirstCluster: {
    operator: 'use the --name, --initial-cluster and --initial-cluster-token of its first start',
    member: 'use the "name", "members" and "token" of its first start',
  },
  useFirstName: {
    operator: 'Use the --name and the peer URLs of its first start',
    member: 'Use the "name" and the peer URLs of its first start',
  },
  anotherName: { operator: 'choose another --name', member: 'choose another "name"' },
  moveOrForce: {
    operator:
      'in the flags do not match its cluster. To move the member, list the other members in --initial-cluster. To run a copy on its own, pass --force-new-cluster.',
    member:
      'in the options do not match its cluster. To move the member, list the other members in the option "members". To run a copy on its own, pass the option "forceNewCluster".',
  },

  // Changing the protocol
  listProtocol: {
    operator: 'pass --parts with a module that has the core in "protocols"',
    member: 'open that member with the core in "protocols"',
  },
  without: { operator: '--without', member: 'the option "without"' },

  // Forcing a new cluster
  forceNeedsData: {
    operator: '--force-new-cluster needs the data directory of a surviving member',
    member: '"forceNewCluster" needs the data directory of a surviving member',
  },
  forceIsIgnored: { operator: '--force-new-cluster is ignored', member: '"forceNewCluster" is ignored' },
  forceOnlyOnce: {
    operator: 'Leave --force-new-cluster out at the next start.',
    member: 'Leave "forceNewCluster" out at the next start.',
  },

  // Protocols and transports
  correctProtocol: { operator: 'Correct --protocol', member: 'Correct the option "core"' },
  useFirstProtocol: { operator: 'Use the --protocol that wrote it', member: 'Use the "core" that wrote it' },
  tcp: { operator: '--transport tcp', member: 'TCP, the default transport' },
} as const;

/** The advice that names flags, options or calls, in the words of one audience. */
export type Advice = Readonly<Record<keyof typeof wordings, string>> & {
  /** The end of an error that asks for a usable data directory: how to replace the member if there is no such directory. */
  readonly noData: string;
  /** The whole advice about corrupt or missing data. */
  readonly lostData: string;
  /** For a member that joins by itself, which those of services do not. */
  removeFirst(id: number): string;
  passEngine(name: string): string;
};

function worded(audience: Audience): Advice {
  const entries = Object.entries<Wordings>(wordings).map(([name, entry]) => [name, entry[audience] ?? entry.member]);
  const pieces = Object.fromEntries(entries) as Record<keyof typeof wordings, string>;
  const noData = `If there is none, replace the member: ${pieces.replaceMember}, then ${pieces.startEmpty}.`;
  return {
    ...pieces,
    noData,
    lostData: `Start the member with a copy of its data directory that was made since it last ran. ${noData}`,
    removeFirst: (id) => (audience === 'node' ? 'call removeNode(name) first' : `call removeMember(${id}) first`),
    passEngine: (name) => (audience === 'operator' ? `Pass --engine ${name}` : `Pass the option engine: ${name}()`),
  };
}

const byAudience = { operator: worded('operator'), member: worded('member'), node: worded('node') };

/** Returns the advice for an audience. A member words its refusals for its own, because its peers run the same program. */
export function adviceFor(audience: Audience = 'operator'): Advice {
  return byAudience[audience];
}

/** The refusal of a change of protocol on nodes. */
export const nodesKeepProtocol =
  'nodes cannot change their protocol. Restore a backup into a new cluster that runs the other one.';
