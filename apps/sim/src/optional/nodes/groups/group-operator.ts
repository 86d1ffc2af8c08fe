import type { NodeContext } from '@quorate/groups/assembly';
import { ConsensusError, isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { callTimeouts, Operator } from '../cluster/operator.ts';
import type { AdminCall, Finished, NodeActions, Random } from '../cluster/operator.ts';
import { pick } from '../../../workloads/pick.ts';
import { machineKey } from './list-machine.ts';

type Backup = Parameters<NodeContext['recovery']['restore']>[1];

/** An operator who also creates, drops, moves, restores and revives groups. */
export class GroupOperator extends Operator {
  /** The names of the groups, which need not exist at all times. */
  readonly names: readonly string[] = Array.from({ length: this.nodes.scene.plan.workload.keys }, (_, i) => `list-${i}`);
  /** Called when a backup begins. The function that it returns gets the state machine's snapshot, if the backup succeeds. */
  onBackup: ((name: string, isLinearizable: boolean) => (state: Iterable<Uint8Array>) => void) | undefined;
  /** The names whose groups a call may have dropped or replaced. */
  private readonly removedNames = new Set<string>();

  mayHaveRemoved(name: string): boolean {
    return this.removedNames.has(name);
  }

  protected readonly ownActions: NodeActions = {
    'create-group': (_nodes, _action, next) => this.createSoon(pick(this.names, next()), next, 0),
    'drop-group': (_nodes, { forMs }, next) => {
      const name = pick(this.names, next());
      this.drop(name, next);
      this.createSoon(name, next, forMs / 2);
    },
    'move-group': (_nodes, _action, next) => this.move(pick(this.names, next()), next),
    'set-placement': (_nodes, _action, next) => {
      const [name, placement] = [pick(this.names, next()), this.drawPlacement(next)];
      this.call('placement changed', next, ({ admin }, ...rest) => admin.groups.setPlacement(name, placement, ...rest));
    },
    'restore-group': (_nodes, _action, next) => this.restore(pick(this.names, next()), next),
    'revive-group': (nodes, { forMs }, next) => {
      const { cluster, nemesis, plan } = nodes.scene;
      const name = pick(this.names, next());
      const replicas = nodes.directory?.named(name)?.replicas ?? [];
      const survivor = pick(replicas, next());
      // The operator may be wrong to give up on the others: those whose nodes were only killed come back.
      for (const { member, node } of replicas.filter((replica) => replica !== survivor))
        if (next() < 0.6) nodes.broken.add(member);
        else nemesis.supervisor.end(cluster.member(node), false, forMs);
      nemesis.later(3 * plan.electionTimeoutMs, () => this.revive(name, next));
    },
  };

  protected createAll(next: Random): void {
    for (const name of this.names) this.createSoon(name, next, 0);
  }

  protected majorityLost(name: string): void {
    this.revive(name, this.repairs, (error) => {
      if (error?.code === 'E_UNAVAILABLE' || error?.code === 'E_NOT_CAUGHT_UP') this.drop(name, this.repairs);
    });
  }

  /** Creates a group, and tries again until it exists. */
  private createSoon(name: string, next: Random, afterMs: number): void {
    const { nemesis, plan } = this.nodes.scene;
    nemesis.later(afterMs, () => {
      if (this.nodes.directory?.named(name) !== undefined && afterMs > 0) return;
      const group = { name, machine: machineKey, placement: this.drawPlacement(next) };
      this.call('group created', next, ({ admin }, ...rest) => admin.groups.create(group, ...rest));
      this.createSoon(name, next, plan.electionTimeoutMs);
    });
  }

  private drop(name: string, next: Random, then?: Finished): void {
    this.removedNames.add(name);
    this.call('group dropped', next, ({ admin }, ...rest) => admin.groups.drop(name, ...rest), then);
  }

  /** Backs a group up, drops it, and restores it. */
  private restore(name: string, next: Random): void {
    const consistency = pick(['linearizable', 'local'] as const, next());
    const group = { name, machine: machineKey, placement: this.drawPlacement(next) };
    const check = this.onBackup?.(name, consistency === 'linearizable');
    let backup: Backup | undefined;
    const take: AdminCall = (context, { deadlineMs }, done) =>
      readBackup(context, { name, consistency }, deadlineMs, (error, read) => {
        backup = read;
        if (read !== undefined) check?.(read.state);
        done(error);
      });
    this.call('group backed up', next, take, () => {
      const taken = backup;
      if (taken === undefined || this.isResting) return;
      this.drop(name, next, () =>
        this.call('group restored', next, ({ recovery }, until, done) =>
          recovery.restore(group, taken, until, (error) => done(errorOf(error))),
        ),
      );
      this.createSoon(name, next, callTimeouts * this.nodes.scene.plan.electionTimeoutMs);
    });
  }

  private revive(name: string, next: Random, then?: Finished): void {
    this.removedNames.add(name);
    this.call('group revived', next, ({ recovery }, ...rest) => recovery.revival.revive(name, undefined, ...rest), then);
  }
}

function readBackup(
  { recovery }: NodeContext,
  request: Parameters<NodeContext['recovery']['backups']['open']>[0],
  deadlineMs: number,
  done: (error: ConsensusError | undefined, backup?: Backup) => void,
): void {
  recovery.backups.open(request, deadlineMs, (refusal, backup) => {
    if (backup === undefined) return done(refusal);
    const state: Uint8Array[] = [];
    const take: Parameters<typeof backup.next>[0] = (error, chunk) => {
      if (chunk === undefined) {
        backup.close();
        return error === undefined ? done(undefined, { info: backup.info, state }) : done(error);
      }
      state.push(chunk.slice());
      return backup.next(take);
    };
    return backup.next(take);
  });
}

function errorOf(error: ConsensusError | Failure | undefined): ConsensusError | undefined {
  return isFailure(error) ? new ConsensusError('E_UNAVAILABLE', error.text, 'unknown') : error;
}
