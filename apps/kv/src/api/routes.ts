import { authRoutes } from './auth/auth-routes.ts';
import { clusterRoutes } from './cluster/cluster-routes.ts';
import type { ConcurrencyContext } from './concurrency/candidates.ts';
import { campaign, electionRoutes, observe } from './concurrency/election-routes.ts';
import { lock, unlock } from './concurrency/lock-routes.ts';
import { checkServing, watchServing } from './health-routes.ts';
import { kvRoutes } from './kv/kv-routes.ts';
import type { KvContext } from './kv/kv-routes.ts';
import { rangeStream } from './kv/range-stream.ts';
import { keepAlive, leaseRoutes } from './lease/lease-routes.ts';
import type { KeepAliveContext } from './lease/lease-routes.ts';
import { maintenanceRoutes } from './maintenance/maintenance-routes.ts';
import type { MaintenanceContext } from './maintenance/maintenance-routes.ts';
import { snapshotRoute } from './maintenance/snapshot-route.ts';
import type { Route, StreamRoute } from './route.ts';
import { watch } from './watch/watch-route.ts';
import type { WatchContext } from './watch/watch-route.ts';
import { changeProtocol } from './cluster/change-protocol.ts';

/** Everything that the routes need together. `EtcdService` implements it. */
export type ApiContext = KvContext & KeepAliveContext & WatchContext & MaintenanceContext & ConcurrencyContext;

/** The unary methods by path. */
export const routes: ReadonlyMap<string, Route<ApiContext>> = new Map([
  ...pathsOf('etcdserverpb.KV', kvRoutes),
  ...pathsOf('etcdserverpb.Lease', leaseRoutes),
  ...pathsOf('etcdserverpb.Cluster', clusterRoutes),
  ...pathsOf('etcdserverpb.Maintenance', maintenanceRoutes),
  ...pathsOf('etcdserverpb.Auth', authRoutes),
  ...pathsOf('v3electionpb.Election', electionRoutes),
  ['/quorate.Cluster/ChangeProtocol', changeProtocol],
  ['/v3lockpb.Lock/Unlock', unlock],
  ['/grpc.health.v1.Health/Check', checkServing],
]);

/**
 * The streaming methods by path. Lock and Campaign are unary for clients, but are handled as streams because they may block for a
 * long time.
 */
export const streamRoutes: ReadonlyMap<string, StreamRoute<ApiContext>> = new Map<string, StreamRoute<ApiContext>>([
  ['/etcdserverpb.KV/RangeStream', rangeStream],
  ['/etcdserverpb.Watch/Watch', watch],
  ['/etcdserverpb.Lease/LeaseKeepAlive', keepAlive],
  ['/etcdserverpb.Maintenance/Snapshot', snapshotRoute],
  ['/v3lockpb.Lock/Lock', lock],
  ['/v3electionpb.Election/Campaign', campaign],
  ['/v3electionpb.Election/Observe', observe],
  ['/grpc.health.v1.Health/Watch', watchServing],
]);

/**
 * The write methods, which are subject to load shedding. Compact, LeaseRevoke and LeaseKeepAlive are exempt, because they free
 * space or keep leases alive.
 */
export const writeMethods: ReadonlySet<string> = new Set([
  '/etcdserverpb.KV/Put',
  '/etcdserverpb.KV/DeleteRange',
  '/etcdserverpb.KV/Txn',
  '/etcdserverpb.Lease/LeaseGrant',
]);

/** The methods that ignore the token. Clients still send their expired token when they ask for a new one. */
export const withoutCredentials: ReadonlySet<string> = new Set([
  '/etcdserverpb.Auth/Authenticate',
  '/grpc.health.v1.Health/Check',
]);

/** True for methods that read the state machine directly. */
export function needsMachine(path: string): boolean {
  return /^\/(?:v3|etcdserverpb\.(?:Watch|Auth|Maintenance\/(?:Hash|Snapshot)))/u.test(path);
}

function pathsOf(service: string, methods: Readonly<Record<string, Route<ApiContext>>>): [string, Route<ApiContext>][] {
  return Object.entries(methods).map(([name, route]) => [`/${service}/${name}`, route]);
}
