import type { ConsensusError } from '@quorate/interface';
import type { InitialState } from '@quorate/replica';
import { hasRetention } from '@quorate/replica/internal';
import { refusal } from '../admin/lookups.ts';
import type { Admin } from '../admin/admin.ts';
import type { Until } from '../admin/waits.ts';
import { isPartitionName } from '../directory/partition-names.ts';
import { catchUp } from '../directory/propose.ts';
import { partitionOnly } from '../directory/refusals.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { ControlContext } from '../node/control-context.ts';
import { canHold } from '../placement/requirements.ts';
import { Backups } from './backups.ts';
import type { GroupBackupInfo } from './backups.ts';
import { Revival } from './revival.ts';
import { Seeding } from './seeding.ts';
import type { Seeded } from './seeding.ts';
import { serveCensus } from './survivors.ts';

type NewGroup = Pick<GroupRecord, 'name' | 'machine' | 'placement'>;

/** Backup, restore and revival of single groups, in callback form. The arguments must be valid. */
export class GroupRecovery {
  readonly backups: Backups;
  readonly revival: Revival;
  private readonly context: ControlContext & { readonly admin: Admin };
  private readonly seeding: Seeding;

  constructor(context: ControlContext & { readonly admin: Admin }) {
    this.context = context;
    this.backups = new Backups(context);
    this.seeding = new Seeding(context);
    this.revival = new Revival(context, this.seeding);
    serveCensus(context);
  }

  /**
   * Creates a group from a backup, with its first voter on this node. The caller must have checked that the group's state machine can read
   * the backup. The deadline limits the wait for the directory, but not the writing of the state.
   */
  restore(
    group: NewGroup,
    backup: { readonly info: GroupBackupInfo } & Pick<InitialState, 'state' | 'commandIds'>,
    until: Until,
    done: Seeded,
  ): void {
    const { directory, directoryReplica, admin, host } = this.context;
    const { version, versionInForce, ordinal, clusterMs, tokenOffset, wallMs } = backup.info;
    const timeoutMs = until.deadlineMs - host.monotonicMs();
    const objection = (): ConsensusError | undefined => {
      if (until.isCanceled?.() === true) return refusal('E_ABORTED', 'the caller stopped waiting.');
      if (isPartitionName(group.name)) return refusal(partitionOnly.code, partitionOnly.text);
      const obstacle = hasRetention(backup.commandIds ?? []) ? directoryReplica.hooks.featureObstacle('idRetention') : undefined;
      if (obstacle !== undefined) return refusal('E_VERSION', `the backup has command ids, but ${obstacle}`);
      if (directory.named(group.name) === undefined) return undefined;
      return refusal(
        'E_GROUP_EXISTS',
        `the group ${JSON.stringify(group.name)} exists, and a restore never overwrites data. Choose another name, or drop that group first.`,
      );
    };
    const initial = {
      version,
      versionInForce,
      ordinal,
      clusterMs,
      tokenOffset,
      state: backup.state,
      commandIds: backup.commandIds,
    };
    catchUp(directoryReplica, until.deadlineMs, (error) => {
      const problem = error ?? objection();
      if (problem !== undefined) return done(problem);
      return admin.groups.whenPlaceable(group, until, done, () => {
        const misplaced = this.misplacement(group);
        if (misplaced !== undefined) return done(misplaced);
        return this.seeding.run({ group, initial, recovery: { cause: 'restore', wallMs }, timeoutMs, objection }, done);
      });
    });
  }

  /** Ends the backups, and calls `done` once no state is being written. */
  stop(done: () => void): void {
    this.backups.stop();
    this.seeding.stop(done);
  }

  /** The first replica is written here, and not even that one may be outside the group's regions. */
  private misplacement({ machine, placement }: NewGroup): ConsensusError | undefined {
    const { directory, self } = this.context;
    const able = [...directory.nodes.values()].filter((node) => canHold(node, placement, machine) && node.isFull !== true);
    if (able.some(({ id }) => id === self)) return undefined;
    if (!directory.nodes.has(self)) return refusal('E_NOT_READY', 'this node has not announced itself yet. Try again.');
    const names = able.map(({ name }) => name).toSorted();
    return refusal(
      'E_PLACEMENT',
      `this node is draining, full or outside the group's regions, so it cannot hold the first replica. Restore at one of ${names.join(', ')}.`,
    );
  }
}
