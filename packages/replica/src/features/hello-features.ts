import type { Hello } from '@quorate/interface';
import { applicationOf } from '../deploys/application.ts';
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

/** Returns the features of a process that asks to join. It must show that it can read the log, and whether its `initial` may differ. */
export function joinFeatures(machine: object = {}): number {
  const hasMutations = applicationOf(machine)?.patches.areMade === true;
  return featureSet((feature) => 'isActive' in featureTable[feature] || (feature === 'mutations' && hasMutations));
}

/** Adds features to a hello. */
export function withFeatures(hello: Hello, own: number = joinFeatures()): Hello {
  return { ...withReleasedFlags(hello, own), features: { own, known: [] } };
}

/** True if a hello names the own state with another `initial`, and that is safe. A process that joins takes over this member's name. */
export function mayDiffer(hello: Hello, own: { readonly service: string; readonly stateMachine: object }): boolean {
  const [shape, { service, name = '' } = {}] = [applicationOf(own.stateMachine)?.shape, hello.machine];
  if (shape === undefined || service !== own.service || !announces(hello, 'mutations')) return false;
  return hello.join === undefined ? shape.admits(name) : shape.isAlike(name);
}
