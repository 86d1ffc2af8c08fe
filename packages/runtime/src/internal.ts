// Shared with the other packages of Quorate. Not for users: any release may change these names.
export { advised, factOf, withAdvice } from './advice/advised.ts';
export { type Advice, adviceFor, type Audience, nodesKeepProtocol } from './advice/member-advice.ts';
export { splitCode, textOf } from './advice/split-code.ts';
export { Alarm } from './alarm.ts';
export { causeLine, fieldsOf, invalidInputCode, receivedError, type Thrown, withCause } from './causes.ts';
export { reportedMethods } from './messages/reported-methods.ts';
export { fragmentsBit, pacedClientVersion } from './pacing/format.ts';
export { PacedTransport } from './pacing/paced-transport.ts';
export { saturationText } from './pacing/saturation.ts';
export { ShortTimeout } from './pacing/short-timeout.ts';
export { TransferSize } from './pacing/transfer-size.ts';
export { type PoolProbe, poolProbeKey } from './pool-probe.ts';
export { type Random, randomOf } from './random.ts';
export { defaultElectionTimeoutMs, defaultGraceMs, defaultTimers, scaledWaitMs } from './timeouts.ts';
export { isError, isPromise } from './validation/any-realm.ts';
export {
  checkBytes,
  checkCallback,
  checkCallOptions,
  checkConsistency,
  checkMilliseconds,
  checkReadChoice,
  checkReadLevel,
} from './validation/arguments.ts';
export { checkCommandId, isCommandId, maxIdBytes } from './validation/command-id.ts';
export { callOptionNames, checkListenerOptionNames, executeOptionNames, readOptionNames } from './validation/option-names.ts';
export type { WithDefaults } from './validation/with-defaults.ts';
export { isRecord } from './validation/record.ts';
export { hasFixedLeader, hasQuorum, majority, quorumSize } from './voters-needed.ts';
