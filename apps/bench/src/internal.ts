// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { createCluster } from './systems/processes/launcher.ts';
export type { LaunchedCluster, LaunchedMember, LaunchOptions, ServiceProgram } from './systems/processes/launcher.ts';
export { spawnMember, startMember } from './systems/processes/member-process.ts';
export { ChildProcesses } from './measure/child-processes.ts';
export { runRounds } from './measure/run-rounds.ts';
export { untilIdle } from './studies/versus/scorecard/until-idle.ts';
export { median, quantile } from './measure/statistics/median.ts';
export { seededRandom } from './measure/statistics/random.ts';
export { cpuSecondsOf } from './systems/cluster/process-cpu.ts';
export { medianInterval } from './measure/statistics/median-interval.ts';
export { typicalRatio } from './measure/statistics/paired-ratio.ts';
export { GrpcConnection } from './measure/load/grpc-connection.ts';
export { areSyncsDelayed, parseSyncDelay, runWithSyncDelay } from './systems/disk/sync-delay.ts';
export { fourLetterWord } from './systems/processes/ensemble.ts';
export { connectEtcd } from './systems/processes/etcd-connection.ts';
export { hasProgram } from './systems/processes/etcdctl.ts';
export { freePorts } from './systems/processes/free-ports.ts';
export { createUnaryCaller, EtcdError, type UnaryCaller } from './systems/processes/unary-call.ts';
