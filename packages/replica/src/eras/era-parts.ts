import type { Apply } from '../apply/apply.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { Member } from '../member.ts';
import type { Membership } from '../membership/membership.ts';
import type { Links } from '../peers/links.ts';
import type { Reads } from '../reads/reads.ts';
import type { SnapshotPull } from '../snapshots/snapshot-pull.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Startup } from '../startup.ts';

/** The components of the member that a change of protocol uses. */
export interface EraParts<M> {
  readonly apply: Apply<M>;
  readonly proposals: Proposals<M>;
  readonly writer: JournalWriter<M>;
  readonly member: Member<M>;
  readonly membership: Membership<M>;
  readonly links: Links<M>;
  readonly reads: Reads<M>;
  readonly pull: SnapshotPull<M>;
  readonly snapshots: Snapshots<M>;
  readonly startup: Startup<M>;
}
