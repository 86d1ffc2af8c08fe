import type { MemberId, Tenure } from '@quorate/interface';
import { serfHealth } from '../../machine/catalog/records.ts';
import type { Command } from '../../machine/commands.ts';
import { encodeJson } from '../../machine/json.ts';
import { submit, type Member } from '../member.ts';
import type { ChecksAgent } from './start-checks.ts';

/** Keeps this member's node in the catalog and, while the member leads, judges the other nodes. */
export interface NodeAgent {
  /** Returns why sessions and services cannot be created on this member's node yet, or undefined if they can. */
  notReadyReason(): string | undefined;
  stop(): void;
}

const pollMs = 250;
/** A member fails after 5 s of silence. The last second is counted in polls, so that a leader that stalled hears its peers first. */
const suspectAfterMs = 4000;
const confirmingPolls = 4;

/**
 * Announces this member, and does so again whenever it finds its node missing or failed. So only the leader calls a node failed, and
 * only a command of the node itself, which proves that it is heard, makes it pass again. That brings back the node's services,
 * so the first announcement waits until their checks are verified.
 */
export function startNode(member: Member, checks: Pick<ChecksAgent, 'whenVerified'>): NodeAgent {
  const { self, machine, replica, host } = member;
  let isAnnounced = false;
  let isAnnouncing = false;
  let timer: { cancel(): void } | undefined;
  const isListed = (): boolean =>
    isAnnounced && machine.state.catalog.node(self.name)?.memberId === self.id && machine.state.catalog.isAlive(self.name);
  const announce = (): void => {
    if (isAnnouncing || isListed()) return;
    const { config, identity, repairs } = replica.status();
    // A member that has been removed must not bring its node back.
    const peerUrls = config.members.find(({ id }) => id === self.id)?.peerUrls;
    if (!peerUrls) return;
    isAnnouncing = true;
    const node = {
      name: self.name,
      memberId: self.id,
      clusterId: identity?.clusterId ?? '',
      clientUrls: member.clientUrls,
      peerUrls,
    };
    const done = (error: unknown): void => {
      isAnnouncing = false;
      isAnnounced ||= error === undefined;
    };
    submit(member, { op: 'announceNode', node, ...((repairs?.own ?? 0) > 0 && { isRepaired: true }) }, done, true);
  };
  const poll = (): void => {
    timer = host.at(host.monotonicMs() + pollMs, poll);
    announce();
  };
  checks.whenVerified(poll);
  const stopJudging = machine.whileLeader((tenure) => judgeNodes(member, tenure));
  return {
    notReadyReason: () => (isListed() ? undefined : `NODE NOT REGISTERED: its ${serfHealth} check is not passing yet`),
    stop() {
      timer?.cancel();
      stopJudging();
    },
  };
}

/** Fails the nodes of silent members and removes those of former members. A lost proposal is repeated at the next poll. */
function judgeNodes({ self, machine, replica }: Member, tenure: Tenure): () => void {
  const startMs = tenure.now();
  let silentPolls = new Map<string, number>();
  const propose = (command: Command): void => tenure.propose(encodeJson(command));
  const poll = (): void => {
    timer = tenure.at(tenure.now() + pollMs, poll);
    const { config, core } = replica.status();
    // Unlike `peerProgress`, this includes peers that have confirmed no entry yet, such as one that is receiving a snapshot.
    const { peers = [] }: { readonly peers?: readonly { id: MemberId; heardAt: number }[] } = core?.detail ?? {};
    const earlier = silentPolls;
    silentPolls = new Map();
    for (const { name, memberId } of machine.state.catalog.nodes()) {
      // After a restore a name may have another id. An added member has no name in the configuration at first. One that replaces
      // another of its name comes after it.
      const current = config.members.findLast((one) => (one.name === '' ? one.id === memberId : one.name === name));
      if (!current) propose({ op: 'removeNode', name, memberId });
      if (!current || current.id === self.id || !machine.state.catalog.isAlive(name)) continue;
      const heardMs = Math.max(startMs, peers.find(({ id }) => id === current.id)?.heardAt ?? 0);
      if (tenure.now() - heardMs < suspectAfterMs) continue;
      const polls = earlier.get(name) ?? 0;
      silentPolls.set(name, polls + 1);
      if (polls >= confirmingPolls) propose({ op: 'failNode', name, memberId });
    }
  };
  let timer = tenure.at(startMs + pollMs, poll);
  return () => timer.cancel();
}
