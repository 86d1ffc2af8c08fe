import { neighborsOf, propose } from '@quorate/groups/internal';
import type { Shards } from '@quorate/shards/internal';
import type { NodeActions } from '../cluster/operator.ts';

/** Merges one participant of a transaction away while the commit is late at the others, which then ask it for the outcome. */
export class LateCommits {
  private isArmed = false;

  readonly actions: NodeActions = { 'merge-before-commit': () => (this.isArmed = true) };

  heal(): void {
    this.isArmed = false;
  }

  attach({ client, node }: Shards): void {
    const { directory, directoryReplica, host, electionTimeoutMs } = node;
    const submit = client.submit.bind(client);
    /** The id of the transaction whose further commits are late. */
    let late: object | undefined;
    client.submit = (id, command, deadlineMs, done) => {
      if (command.do === 'commit' && command.id === late)
        return void host.at(host.monotonicMs() + 2 * electionTimeoutMs, () => submit(id, command, deadlineMs, done));
      const group = this.isArmed && command.do === 'commit' ? directory.groups.get(id) : undefined;
      const partition = group?.partition;
      const next = group && partition && neighborsOf(directory.partitionsOf(partition.space), { ...group, partition }).next;
      if (next !== undefined && 'id' in command) {
        [this.isArmed, late] = [false, command.id];
        propose(
          directoryReplica,
          { do: 'merge', space: next.partition.space, group: id, into: next.id },
          deadlineMs,
          () => undefined,
        );
      }
      return submit(id, command, deadlineMs, done);
    };
  }
}
