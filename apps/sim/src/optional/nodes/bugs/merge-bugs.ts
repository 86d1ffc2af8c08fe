import { neighborsOf, propose } from '@quorate/groups/internal';
import type { NodeActionKind } from '../../../shrink/node-actions.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';
import { only, shardBug } from './shard-bugs.ts';

/** The faults of `only`, and besides them one of these actions every 100 ms. */
function often(actions: readonly NodeActionKind[], faults: readonly NodeActionKind[] = []): KnownBug['change'] {
  return (given) => {
    const plan = only(faults)(given);
    const added = Array.from({ length: 15 }, (_, i) =>
      actions.flatMap((kind, k) => (i % actions.length === k ? { id: i + 1, atMs: 450 + 100 * i, kind, forMs: 0 } : [])),
    );
    return { ...plan, nodeActions: [...(plan.nodeActions ?? []), ...added.flat()] };
  };
}

/** Bugs in merges and in the forwarding of calls on hot keys. */
export const mergeBugs: readonly KnownBug[] = [
  shardBug(
    'merge-leftwards',
    'a partition is merged into the previous one, which so gets back keys that it has handed over',
    often(['split-partition', 'merge-partitions']),
    {
      shards({ client, node: { directory } }) {
        const submit = client.submit.bind(client);
        client.submit = (id, command, ...rest) => {
          const group = directory.groups.get(id);
          if (command.do !== 'close' || group?.partition?.mergeInto === undefined) return submit(id, command, ...rest);
          const { partition } = group;
          const { previous } = neighborsOf(directory.partitionsOf(partition.space), { ...group, partition });
          return submit(id, previous ? { ...command, to: previous.id } : command, ...rest);
        };
      },
      machine(machine) {
        const apply = machine.apply.bind(machine);
        const adopting = machine as unknown as { adopt(slice: { start: string; end: string }): unknown };
        const adopt = adopting.adopt.bind(machine);
        let end: string | undefined;
        adopting.adopt = (slice) => {
          if (slice.start >= machine.state.end) ({ end } = slice);
          return adopt(slice);
        };
        // Within the command, the partition's own assertion would stop this before the simulator's checks see it.
        machine.apply = (...command) => {
          apply(...command);
          [machine.state.end, end] = [end ?? machine.state.end, undefined];
        };
      },
    },
  ),
  shardBug(
    'drop-before-forget',
    'a merged partition is dropped while it remembers a commit, so another participant aborts',
    only(['merge-before-commit']),
    {
      shards({ client, node: { directory, directoryReplica } }) {
        const submit = client.submit.bind(client);
        client.submit = (group, command, deadlineMs, done) =>
          submit(group, command, deadlineMs, (answer) => {
            const { space = 0, start, mergeInto } = directory.groups.get(group)?.partition ?? {};
            if (command.do === 'release' && answer.is === 'ok' && mergeInto !== undefined && command.start === start)
              propose(directoryReplica, { do: 'endMerge', space, group }, deadlineMs, () =>
                propose(directoryReplica, { do: 'drop', group }, deadlineMs, () => undefined),
              );
            done(answer);
          });
      },
    },
  ),
  shardBug(
    'empty-slice-loses-version',
    'a slice without records does not pass on the versions of the deleted ones',
    often(['split-partition', 'merge-partitions']),
    {
      shards({ client }) {
        const submit = client.submit.bind(client);
        client.submit = (group, command, ...rest) => {
          const isEmpty = command.do === 'adopt' && command.entries.length === 0;
          submit(group, isEmpty ? { ...command, lastVersion: 0, lastDeletion: 0 } : command, ...rest);
        };
      },
    },
  ),
  shardBug(
    'forward-repeated',
    'a node forwards a call again after an unknown outcome',
    often(['contend', 'split-partition'], ['delay-votes']),
    {
      shards({ node: { requests } }) {
        const ask = requests.ask.bind(requests);
        requests.ask = <Reply>(...[to, kind, body, deadlineMs, done, bytes]: Parameters<typeof ask<Reply>>) =>
          ask<Reply>(
            to,
            kind,
            body,
            deadlineMs,
            (error, ...reply) =>
              kind === 'transaction-forward' && error?.outcome === 'unknown'
                ? ask(to, kind, body, deadlineMs, done, bytes)
                : done(error, ...reply),
            bytes,
          );
      },
    },
  ),
];
