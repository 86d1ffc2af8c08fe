import { Alarm } from '@quorate/runtime/internal';
import type { GroupId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

/** A limit is renewed this often in each election timeout, and ends two timeouts after its last renewal. */
const renewals = 4;

/**
 * Makes a group's leader refuse the commands for which a follower with failing snapshots has no room. The follower must store whatever
 * is committed, so it cannot protect its node's journal by itself.
 */
export class JournalLimits {
  private readonly context: ControlContext;
  private readonly alarm: Alarm;
  private readonly failing = new Set<HostedReplica>();

  constructor(context: ControlContext) {
    const { requests, replicas, host, electionTimeoutMs } = context;
    this.context = context;
    this.alarm = new Alarm(host, () => this.renew());
    requests.serve<readonly [GroupId, number], null>('limit-commands', ([group, bytes], reply) => {
      replicas.of(group)?.replica?.hooks.disk.limitCommands(bytes, host.monotonicMs() + 2 * electionTimeoutMs);
      reply(null);
    });
  }

  onSnapshotFailed(hosted: HostedReplica): void {
    this.failing.add(hosted);
    this.alarm.setIn(0);
  }

  stop(): void {
    this.alarm.stop();
  }

  private renew(): void {
    const { requests, host, electionTimeoutMs } = this.context;
    for (const hosted of this.failing) {
      const { leaderNode, isLeader, description } = hosted;
      const disk = hosted.replica?.hooks.disk;
      if (hosted.state !== 'running' || disk?.isFailing !== true) this.failing.delete(hosted);
      else if (leaderNode !== undefined && !isLeader && Number.isFinite(disk.journalLimit)) {
        // The next renewal makes up for a request that fails.
        const body = [description.group, disk.journalLimit];
        requests.ask(leaderNode, 'limit-commands', body, host.monotonicMs() + electionTimeoutMs, () => {});
      }
    }
    if (this.failing.size > 0) this.alarm.setIn(electionTimeoutMs / renewals);
  }
}
