import type { Hello } from '@quorate/runtime';
import { applicationOf } from '../deploys/application.ts';
import { type Feature, featureSet, featureTable, hasFeature, predatesPreview8 } from './feature-table.ts';
import { withReleasedFlags } from './released-flags.ts';

/** Returns the features of the sender of a hello. Bits that this release does not know are kept, for a later release to read. */
export function featuresIn(hello: Hello): number {
  return hello.features?.own ?? 0;
}

/**
 * Refuses the hello of a member whose release is too old to run beside this one, and returns undefined for any other member.
 *
 * The text has no fields, and does not begin with "member" and an id, because either would make that member stop. The first member to be
 * upgraded would then stop all others, whereas now they go on serving without it.
 */
export function oldReleaseRefusal(hello: Hello, name: string): string | undefined {
  if (!predatesPreview8(featuresIn(hello))) return undefined;
  return `E_VERSION: ${name} runs Preview 7 or earlier, which cannot run beside a release after Preview 8. Stop all members and start them with the new release, or upgrade all of them to Preview 8 first.`;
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
