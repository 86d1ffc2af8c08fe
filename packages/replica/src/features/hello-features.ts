import type { Hello } from '@quorate/interface';
import { releasedFlagsIn, withReleasedFlags } from '../older-releases/hello-flags.ts';
import { type Feature, featureSet, featureTable, hasFeature } from './feature-table.ts';

/** Returns the features of the sender of a hello. Bits that this release does not know are kept, for a later release to read. */
export function featuresIn(hello: Hello): number {
  const flags = releasedFlagsIn(hello);
  const unflagged = (hello.features?.own ?? 0) & ~featureSet((feature) => feature in flags);
  return (unflagged | featureSet((feature) => flags[feature] === true)) >>> 0;
}

/** True if the sender of a hello supports a feature. */
export function announces(hello: Hello, feature: Feature): boolean {
  return hasFeature(featuresIn(hello), feature);
}

/** Adds features to a hello. The default is for a process that asks to join, and must only show that it can read the log. */
export function withFeatures(hello: Hello, own: number = featureSet((feature) => 'isActive' in featureTable[feature])): Hello {
  return { ...withReleasedFlags(hello, own), features: { own, known: [] } };
}
