// Previews 1 to 5 show each feature in a field of its own. Those fields stay decisive for these features, and new features get none.
import type { Hello } from '@quorate/interface';
import { type Feature, hasFeature } from '../features/feature-table.ts';

/** Reads the fields. */
export function releasedFlagsIn({ presence, machine, takesJoins }: Hello): Partial<Record<Feature, boolean | undefined>> {
  return {
    membership: presence !== undefined,
    stateHashes: machine !== undefined,
    transfers: presence?.takesTransfers,
    joins: takesJoins,
    learners: presence?.takesLearners,
    repairs: presence?.takesRepairs,
    history: presence?.takesHistory,
    commandIds: presence?.takesCommandIds,
    // Preview 5 brought both features, and has one field for them.
    protocolChange: presence?.takesCommandIds,
  };
}

/** Sets the fields for a set of features. */
export function withReleasedFlags(hello: Hello, own: number): Hello {
  const presence = hello.presence && {
    ...hello.presence,
    ...(hasFeature(own, 'transfers') && { takesTransfers: true }),
    ...(hasFeature(own, 'learners') && { takesLearners: true }),
    ...(hasFeature(own, 'repairs') && { takesRepairs: true }),
    ...(hasFeature(own, 'history') && { takesHistory: true }),
    ...(hasFeature(own, 'commandIds') && { takesCommandIds: true }),
  };
  return { ...hello, ...(presence && { presence }), ...(hasFeature(own, 'joins') && { takesJoins: true }) };
}
