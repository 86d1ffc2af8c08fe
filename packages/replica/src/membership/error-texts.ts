import { failure } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';
import type { Refusal } from './plan-change.ts';

/** The advice on how to add a member to a running cluster. */
export const joinAdvice =
  'To add it, run etcdctl member add NAME --peer-urls=http://HOST:PORT (other services: POST /v1/members), then start it with an empty directory and --initial-cluster-state existing.';

/** The failure with which a member stops when it learns of its removal. */
export const removedFailure: Failure = failure(
  'E_REMOVED',
  `this member was removed from the cluster, and its id cannot be used again. ${joinAdvice}`,
  78,
);

/** Returns the text with which a removed member's hello is refused. `removingConfigId` parses it on that member. */
export function removedRefusal(id: MemberId, configId: number): string {
  return `E_REMOVED: member ${id.toString(16)} was removed from the cluster (configuration ${configId}).`;
}

/** If `text` is a refusal that says that this member was removed, returns the configuration id in it. Otherwise returns 0. */
export function removingConfigId(text: string, self: MemberId): number {
  const [, id, configId] = /^E_REMOVED: member (\w+) .*?\(configuration (\d+)\)/u.exec(text) ?? [];
  return id === self.toString(16) ? Number(configId) : 0;
}

/** Returns the refusal of a membership change that the named members may not support. */
export function oldReleaseRefusal(names: string): Refusal {
  return {
    code: 'E_VERSION',
    text: `not known to run a version that can change members: ${names}. Upgrade and start each of them first.`,
  };
}

/** The startup failure if neither the options nor the log name a voter. */
export const unknownGenesis: Failure = failure(
  'E_CLUSTER_ID',
  'the data directory does not record the cluster’s members yet. Start the member once with the --name, peer URLs, --initial-cluster and --initial-cluster-token of its first start, or use another --data-dir.',
  78,
);

/**
 * Returns the startup failure for a name that belongs to another member. The operator has probably mixed up the data directories.
 */
export function nameTaken(name: string, owner: string): Failure {
  if (owner === '')
    return failure(
      'E_MEMBER_ID',
      `the cluster already has a member named ${name}. Remove that member and empty this directory, or choose another --name.`,
      78,
    );
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, and ${name} is another member. Correct --data-dir or --name.`,
    78,
  );
}

/**
 * Returns the startup failure for flags that have nothing in common with the data directory. The directory is probably a copy,
 * which must not join the original's cluster.
 */
export function unrelatedDirectory(owner: string): Failure {
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, but the name, peer URLs and other members in the flags do not match its cluster. To move the member, list the other members in --initial-cluster. To run a copy on its own, pass --force-new-cluster.`,
    78,
  );
}
