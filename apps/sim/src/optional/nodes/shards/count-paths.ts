import type { Shards } from '@quorate/shards/internal';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import type { ShardMark } from '../cluster/node-marks.ts';
import type { Answer, Command } from './call-faults.ts';

/** Counts the rare paths of a node, from its calls to partitions. `isReading` knows the deadlines of the calls of `readTogether`. */
export function countPaths(
  nodes: NodeCluster,
  { client, node, partitions }: Shards,
  isReading: (deadlineMs: number) => boolean,
): void {
  const [submit, wait] = [client.submit.bind(client), client.wait.bind(client)];
  /** This node's attempts in which a participant has prepared. */
  const prepared = new Set<number>();
  /** The upper bound of the slice that this node has last sent to each partition. */
  const sent = new Map<number, string>();
  const marksOf = (command: Command, answer: Answer): Partial<Record<ShardMark, boolean>> => {
    const isOwn = 'id' in command && command.id.router === node.self;
    return {
      'key had moved': answer.is === 'moved',
      'prepare fenced': answer.is === 'fenced',
      'transaction met a dropped space': command.do === 'prepare' && answer.is === 'shut',
      'recovery committed a transaction': command.do === 'commit' && !isOwn,
      'recovery aborted a transaction': command.do === 'abort' && !isOwn,
      'router learned its lost vote': command.do === 'ask' && isOwn && answer.is === 'committed',
      'router found its transaction forgotten': isOwn && answer.is === 'forgotten',
    };
  };
  client.submit = (group, command, deadlineMs, done) => {
    if (command.do === 'prepare' && prepared.has(command.id.counter)) nodes.count('partitions locked in order');
    if (command.do === 'prepare' && isReading(deadlineMs)) nodes.count('readTogether took locks');
    if (command.do === 'adopt' && sent.get(group) === command.end) nodes.count('slice sent again');
    if (command.do === 'adopt') sent.set(group, command.end);
    const closing = command.do === 'release' ? partitions.of(group)?.machine.state.closing : undefined;
    if (command.do === 'release' && command.start > (closing?.start ?? command.start))
      nodes.count('slice handed over in two commands');
    submit(group, command, deadlineMs, (answer) => {
      for (const [mark, isReached] of Object.entries(marksOf(command, answer))) if (isReached) nodes.count(mark as ShardMark);
      if (command.do === 'prepare' && answer.is === 'prepared') prepared.add(command.id.counter);
      done(answer);
    });
  };
  client.wait = (group, blocked, query, until, done) => {
    if (query.ask !== 'probe') nodes.count('read waited for a key');
    wait(group, blocked, query, until, done);
  };
}
