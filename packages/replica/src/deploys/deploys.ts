import { failure } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import { comparesStates } from '../features/feature-table.ts';
import type { Features } from '../features/features.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { commandIdDiskMark } from '../old-data/disk-mark.ts';
import type { ClusterClock } from '../time/cluster-clock.ts';
import { applicationOf } from './application.ts';
import { DeploySnapshots, type DeploySnapshotParts } from './deploy-snapshots.ts';
import { type NewFieldParts, NewFields } from './new-fields.ts';
import { type TrialParts, UpgradeTrials } from './upgrade-trials.ts';

type DeployParts<M> = DeploySnapshotParts<M> &
  NewFieldParts<M> &
  TrialParts<M> & {
    readonly member: ReplicaContext<M>;
    readonly apply: Uses<Apply<M>, 'commandIds' | 'clusterMs'>;
    readonly clock: ClusterClock;
    readonly versionWait: () => string;
    readonly features: Uses<Features<M>, 'memberLacking' | 'entryObstacle'>;
  };

export interface Deploys<M> {
  readonly deploySnapshots: DeploySnapshots<M> | undefined;
  readonly trials: UpgradeTrials<M> | undefined;
  readonly newFields: NewFields<M> | undefined;
}

const replaceAdvice = ' With compareStates: false that cannot be told, so remove this member, and add it again without its data.';

/** Connects an application to its member, and creates the components that protect its deploys. Of other state machines, those that compare their states get the snapshots. */
export function assembleDeploys<M>(parts: DeployParts<M>): Deploys<M> {
  const { member, apply, features, clock } = parts;
  const application = applicationOf(member.options.stateMachine);
  const warn = (text: string): void => member.log('warn', text);
  application?.attach({
    isInGroup: member.share !== undefined,
    now: () => member.now(),
    time: () => ({ clusterMs: apply.clusterMs + clock.quietMs(member.now()), wallMs: member.options.host.wallMs() }),
    warn,
    recordCall: member.userTime.calls.recorder(application.name, application.callTypes, member.options.limits.sliceMs, warn),
    versionError: (text) => new MemberStop(failure('E_VERSION', text, 70)),
    serviceError: (text) => new MemberStop(failure('E_SERVICE', text, 78)),
    patchFailed(text) {
      member.log('error', `E_STATE_MACHINE: ${text}${comparesStates(member.options) ? '' : replaceAdvice}`);
      member.request();
    },
    versionWait: parts.versionWait,
    upgradeRoom: () => member.memory.upgradeRoom(),
    wake: () => member.wakeControl(),
    memberLacking: (type) => features.memberLacking(type),
    allAreAfterPreview8: () => features.entryObstacle('idRetention') === undefined,
    mayPredatePreview5: () => !apply.commandIds.isUsed && member.identity?.diskId.includes(commandIdDiskMark) !== true,
  });
  return {
    deploySnapshots:
      application || member.options.stateMachine.compareStates ? new DeploySnapshots<M>(parts, application) : undefined,
    newFields: application?.patches.areMade === true ? new NewFields<M>(parts, application) : undefined,
    trials: application && new UpgradeTrials<M>(parts, application),
  };
}
