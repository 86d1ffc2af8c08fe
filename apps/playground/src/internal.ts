// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { checksumService, commandOf } from './scenario/checksum-service.ts';
export { attemptMs, scheduleProbes } from './scenario/direct-workload.ts';
export { IdealClient } from './scenario/ideal-client.ts';
export { Operator } from './scenario/operator.ts';
export { scheduleRequests } from './scenario/requests.ts';
export {
  burst,
  cpuLimit,
  defaultScenario,
  faultTable,
  lateMs,
  machines,
  scenarioProblem,
  settings as scenarioSettings,
  slowSyncMs,
  throttledRate,
} from './scenario/scenario.ts';
