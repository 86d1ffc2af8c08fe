import type { Registration } from '../registration.ts';
import { diskPartitionBugs } from './bugs/disk-partition-bugs.ts';
import { groupBugs } from './bugs/group-bugs.ts';
import { halfFailureBugs } from './bugs/half-failure-bugs.ts';
import { mergeBugs } from './bugs/merge-bugs.ts';
import { restoreBugs } from './bugs/restore-bugs.ts';
import { salvageBugs } from './bugs/salvage-bugs.ts';
import { shardBugs } from './bugs/shard-bugs.ts';
import { spaceSnapshotBugs } from './bugs/space-snapshot-bugs.ts';
import { groupsUnderTest, heavyServices, shardsUnderTest } from './node-services.ts';

export const nodes: Registration = {
  workloads: [groupsUnderTest(), shardsUnderTest()],
  variants: heavyServices,
  bugs: [
    ...groupBugs,
    ...halfFailureBugs,
    ...shardBugs,
    ...mergeBugs,
    ...spaceSnapshotBugs,
    ...restoreBugs,
    ...salvageBugs,
    ...diskPartitionBugs,
  ],
};
