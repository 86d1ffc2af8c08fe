import { type Config, isChanged } from '@quorate/interface';
import { type Feature, featureSet } from '../features/feature-table.ts';

/** Replaces the last random digits of a new disk id. It is all that tells Preview 5 that a peer which is down can read command ids. */
export const commandIdDiskMark = '00001d01';

/** Previews 1 to 5 record no features of their peers. Returns those that follow from what they do record. */
export function impliedFeatures(
  peer: { diskId: string; hasIncarnations: boolean },
  cluster: { config: Config; history: string | undefined },
): number {
  const isMarked = peer.diskId.includes(commandIdDiskMark);
  // The id of the history was agreed only after all members had a release with repairs.
  const hasHistory = cluster.history !== undefined;
  const implied: Partial<Record<Feature, boolean>> = {
    // Every release that tracks incarnations supports changes, and its data directory cannot be opened by an earlier one.
    membership: peer.hasIncarnations || isChanged(cluster.config),
    repairs: hasHistory,
    history: hasHistory,
    commandIds: isMarked,
    protocolChange: isMarked,
  };
  return featureSet((feature) => implied[feature] === true);
}
