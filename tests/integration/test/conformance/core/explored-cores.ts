import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';

/** One heartbeat in each interval of an exploration. */
export const timers = { electionTimeoutMs: 300, heartbeatMs: 100 };
export const exploredCores: readonly CoreKind<unknown>[] = [raft(timers), multiPaxos(timers), zab(timers)];
