import type { MemberId } from '@quorate/interface';
import type { ReplicaStatus } from '@quorate/replica';
import { treeVersion } from '../machine/nodes/tree-commands.ts';
import type { ZooKeeperDeskOptions } from './desk-options.ts';

/** Whether this member can serve ZooKeeper's clients. An election does not count against it: their requests just wait. */
export class Standing {
  /** True once the member has been without a leader for too long, so that its clients had better try another one. */
  isCutOff = false;
  private readonly options: ZooKeeperDeskOptions;
  private ledMs: number;
  private hadTree = false;

  constructor(options: ZooKeeperDeskOptions) {
    this.options = options;
    this.ledMs = options.host.monotonicMs();
  }

  /** True once every member can apply the commands of the tree. */
  hasTree(): boolean {
    return (this.hadTree ||= this.options.replica.status().machine.versionInForce >= treeVersion);
  }

  look(status: ReplicaStatus, now: number): void {
    if (isLed(status)) this.ledMs = now;
    this.isCutOff = now - this.ledMs > this.options.settings.leaderlessMs;
  }
}

/** In Multi-Paxos a member that is alone goes on naming its last leader, which may be itself. So the links must confirm the name. */
function isLed({ leader, identity, links, config: { voters } }: ReplicaStatus): boolean {
  const reaches = (member: MemberId): boolean => member === identity?.member || links.some(({ peer }) => peer === member);
  if (leader === undefined || !reaches(leader)) return false;
  return leader !== identity?.member || 2 * voters.filter(reaches).length > voters.length;
}
