import { failure } from '@quorate/interface';
import type { Failure, MemberId } from '@quorate/interface';
import type { Refusal } from './plan-change.ts';

/** How a process becomes a member of a running cluster. */
export const joinAdvice =
  'To let it join: etcdctl member add NAME --peer-urls=http://HOST:PORT (lock service: POST /v1/members), then start it with an empty directory and --initial-cluster-state existing.';

/** The end of a member that has heard of its removal. */
export const removedFailure: Failure = failure(
  'E_REMOVED',
  `this member was removed from the cluster, and its id never returns. ${joinAdvice}`,
  78,
);

/** The refusal of a removed member's hello. */
export function removedRefusal(id: MemberId): string {
  return `E_REMOVED: member ${id.toString(16)} was removed from the cluster.`;
}

/** The refusal of a change that these members could not read. */
export function behindRefusal(names: string): Refusal {
  return {
    code: 'E_VERSION',
    text: `not known to run a version that can change members: ${names}. Upgrade and start each of them first.`,
  };
}

/** The end of a start where neither the options nor the log name a voter. */
export const unknownGenesis: Failure = failure(
  'E_CLUSTER_ID',
  'the data directory does not record its members yet. Start it once more with the --name, peer URLs, --initial-cluster and --initial-cluster-token of its first start, or with another --data-dir.',
  78,
);

/** The end of a start under the name of another member: the directories are probably mixed up. */
export function nameTaken(name: string, owner: string): Failure {
  return failure(
    'E_MEMBER_ID',
    `the data directory belongs to ${owner}, and ${name} is another member. Correct --data-dir or --name.`,
    78,
  );
}
