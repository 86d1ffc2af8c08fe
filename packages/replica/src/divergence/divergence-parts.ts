import type { MemberId } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import type { Proposals } from '../commands/proposals.ts';
import type { Uses } from '../components.ts';
import type { DeploySnapshots } from '../deploys/deploy-snapshots.ts';
import type { Features } from '../features/features.ts';
import type { JournalWriter } from '../journal-writer.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Links } from '../peers/links.ts';
import type { CatchUp } from '../reads/catch-up.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';

/** The components of the member that the comparison and the repair of states use. */
export interface DivergenceParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Readonly<Apply<M>>;
  readonly features: Uses<Features<M>, 'has' | 'entryObstacle'>;
  readonly writer: Uses<JournalWriter<M>, 'checked' | 'storeChecked'>;
  readonly deploySnapshots: Uses<DeploySnapshots<M>, 'replaysCode'> | undefined;
  readonly links: Uses<Links<M>, 'peers' | 'linkOf' | 'sendRuntime' | 'watch'>;
  readonly catchUp: Uses<CatchUp<M>, 'isDone'>;
  readonly proposals: Uses<Proposals<M>, 'submit'>;
  readonly snapshots: Uses<Snapshots<M>, 'doing' | 'calls' | 'current'>;
  readonly transfers: { start(to: MemberId, now: number): unknown };
  readonly captures: { restored(): void };
  readonly comparison: { forget(): void };
}
