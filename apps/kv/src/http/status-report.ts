import { emptyBytes } from '@quorate/codec-protobuf/etcd';
import type { Config, MemberId } from '@quorate/interface';
import { memberName } from '@quorate/replica/internal';
import type { ReplicaStatus } from '@quorate/replica';
import { clusterStatus } from '@quorate/server/service';
import { protocolState } from '@quorate/server/internal';
import type { Health } from '@quorate/server/service';
import type { MemberContext } from '../api/context.ts';
import type { WatchScheduler } from '../api/watch/watch-scheduler.ts';
import { raisedAlarms } from '../http/health-checks.ts';
import type { CallMeter } from '../metrics/call-meter.ts';
import type { SpaceGuard } from '../space/space-guard.ts';

/** The state that the status page shows. */
interface StatusContext extends Pick<MemberContext, 'machine' | 'options' | 'store'> {
  readonly space: Pick<SpaceGuard, 'quotaBytes'>;
  readonly watches: Pick<WatchScheduler, 'hub'>;
}

/** Builds the data for the status page. Any user may read it, so it contains no keys, values, user names or lease ids. */
export function statusReport(service: StatusContext, { writes }: CallMeter, health: Health): object {
  const { store, options } = service;
  // A custom `KvReplica` may omit fields from its status.
  const status: Partial<ReplicaStatus> = options.replica.status();
  const { core, leader, config = options.genesis } = status;
  const nameOf = (id: MemberId): string => store.members.get(id)?.name ?? memberName(config, id);
  return {
    name: nameOf(options.self),
    clusterId: options.clusterId,
    protocol: status.identity?.protocol,
    incarnation: status.identity?.incarnation,
    nowMs: options.host.monotonicMs(),
    health,
    alarms: raisedAlarms(service),
    leader: leader === undefined ? undefined : nameOf(leader),
    members: membersOf(service, { ...status, config }),
    log: {
      first: core?.first,
      last: core?.last,
      commit: core?.commit,
      applied: status.applied,
      snapshot: status.snapshot?.index,
    },
    state: protocolState(core?.detail ?? {}, nameOf),
    writes,
    memory: status.memory,
    history: status.history,
    pendingChanges: status.pendingChanges?.map((change) => ({ ...change, id: change.id.toString(16) })),
    pendingFeatures: status.pendingFeatures,
    slowMembers: status.slowMembers,
    skewedClocks: status.skewedClocks,
    repairs: status.repairs,
    certificates: status.certificates,
    store: options.machine === service.machine ? storeOf(service) : {},
  };
}

function storeOf({ store, space, watches }: StatusContext): object {
  return {
    revision: store.revision,
    keys: store.tree.countLive(emptyBytes, undefined),
    bytes: store.footprintBytes,
    quotaBytes: space.quotaBytes,
    leases: store.leases.size,
    ...watches.hub.counts(),
  };
}

function membersOf(
  { store, options }: StatusContext,
  status: Partial<ReplicaStatus> & { readonly config: Config },
): readonly object[] {
  return clusterStatus(status, options.host.monotonicMs(), options.self).members.map(
    ({ id, name, role, isSelf, isLinked, lag }) => {
      const published = store.members.get(Number.parseInt(id, 16));
      return {
        name: published?.name ?? name,
        id,
        role,
        isSelf,
        isLinked,
        lag: lag ?? undefined,
        clientUrls: published?.clientUrls ?? [],
      };
    },
  );
}
