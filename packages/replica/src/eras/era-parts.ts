import type { AppliedState } from '../apply/applied-state.ts';
import type { Apply } from '../apply/apply.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Staging } from '../intake/staging.ts';
import type { Uses } from '../components.ts';
import type { CoreDriver } from '../core-driver.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Membership } from '../membership/membership.ts';
import type { Links, PeerLinks } from '../peers/links.ts';
import type { Reads } from '../reads/reads.ts';
import type { SnapshotPull } from '../snapshots/snapshot-pull.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Startup } from '../startup.ts';

/** The components of the member that a change of protocol uses. */
export interface EraParts<M> {
  readonly apply: AppliedState & Uses<Apply<M>, 'seal' | 'paused' | 'awaitSnapshot' | 'passSeal'>;
  readonly proposals: Uses<Proposals<M>, 'endEra'>;
  readonly staging: Uses<Staging<M>, 'proposeOwn'>;
  readonly writer: Uses<JournalWriter<M>, 'enter' | 'appendOwn'>;
  readonly member: ReplicaContext<M>;
  readonly membership: Uses<Membership<M>, 'dropUnapplied'>;
  readonly links: PeerLinks & Uses<Links<M>, 'causes' | 'attachAll' | 'eraOf'>;
  readonly reads: Uses<Reads<M>, 'confirm' | 'repeatAll'>;
  readonly pull: Uses<SnapshotPull<M>, 'meta' | 'receive' | 'cancel'>;
  readonly snapshots: Uses<Snapshots<M>, 'current' | 'guard' | 'calls' | 'skip' | 'adopt'>;
  readonly startup: Uses<Startup<M>, 'createCore'>;
  readonly driver: Uses<CoreDriver<M>, 'retireCore' | 'replaceCore'>;
}
