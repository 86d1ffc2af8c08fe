import type { Plan } from '@quorate/simulator';
import { halfFailureOf } from '../cluster/half-failures.ts';
import { calmNodes, nodeBug } from './group-bugs.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';

const change = (plan: Plan): Plan => calmNodes(plan, { workload: { clients: 1, operationsPerSecond: 10, keys: 5 } });

/** Bugs in working around cut links and hanging disks. */
export const halfFailureBugs: readonly KnownBug[] = [
  nodeBug(
    {
      name: 'relay-after-unknown',
      text: 'a node whose replica is cut off from its leader relays a command whose outcome is unknown',
      suits: (seed) => halfFailureOf(seed) === 'cut link',
      seconds: 2,
      change,
    },
    {
      node({ router, directory, replicas, host, electionTimeoutMs }) {
        const submit = router.submit.bind(router);
        router.submit = (name, machine, command, deadlineMs, done) =>
          submit(name, machine, command, deadlineMs, (error, reply) => {
            const own = replicas.of(directory.named(name)?.id ?? 0);
            if (error?.outcome !== 'unknown' || own === undefined || !router.isCutOff(own)) done(error, reply);
            else submit(name, machine, command, host.monotonicMs() + 3 * electionTimeoutMs, done);
          });
      },
    },
  ),
  nodeBug(
    {
      name: 'stalled-node-beats',
      text: 'a node whose disk hangs keeps its connections, so its replicas are never replaced',
      suits: (seed) => halfFailureOf(seed) === 'hanging disk',
      seconds: 2,
      change,
    },
    { node: ({ directoryReplica }) => void Object.assign(directoryReplica.hooks.diskStall, { report: () => undefined }) },
  ),
];
