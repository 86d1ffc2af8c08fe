import { ConsensusError } from '@quorate/interface';
import type { Done, Replica } from '@quorate/replica';
import type { GroupId } from '../identifiers.ts';
import { decodeList, encodeJson } from './commands.ts';
import type { Command, Result } from './commands.ts';

/** Replicates commands in one entry of the directory's log. Without an error, this node's copy has applied them. */
export function proposeAll(
  directoryReplica: Replica,
  commands: readonly Command[],
  deadlineMs: number,
  done: (error: ConsensusError | undefined, results: readonly Result[]) => void,
): void {
  const answered: Done = (error, reply) => done(error, reply === undefined ? [] : (decodeList(reply) as Result[]));
  // The commands are urgent, because a node that is busy with its groups would otherwise shed those that relieve it.
  directoryReplica.submit(encodeJson(commands), deadlineMs, answered, true);
}

/** Replicates one command, and passes on the id of its group. A refusal becomes an error with the outcome `not-applied`. */
export function propose(
  directoryReplica: Replica,
  command: Command,
  deadlineMs: number,
  done: (error: ConsensusError | undefined, group: GroupId) => void,
): void {
  proposeAll(directoryReplica, [command], deadlineMs, (error, [result = 0]) => {
    if (typeof result === 'number') done(error, result);
    else done(new ConsensusError(result.code, result.text, 'not-applied'), 0);
  });
}

/** Calls `done` once this node's copy of the directory reflects every command that was acknowledged before the call. */
export function catchUp(directoryReplica: Replica, deadlineMs: number, done: (error: ConsensusError | undefined) => void): void {
  directoryReplica.query(new Uint8Array(0), 'linearizable', deadlineMs, (error) => done(error));
}
