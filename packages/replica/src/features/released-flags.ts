// Preview 8 lets these fields overrule the bits of a hello, so it would take a member without them for one that lacks the features.
// Nothing here reads them. They can go once Preview 8 no longer has to run beside this release, and new features get none.
import type { Hello } from '@quorate/runtime';
import { hasFeature } from './feature-table.ts';

/** Sets the fields for a set of features. */
export function withReleasedFlags(hello: Hello, own: number): Hello {
  const presence = hello.presence && {
    ...hello.presence,
    takesTransfers: true,
    ...(hasFeature(own, 'learners') && { takesLearners: true }),
    ...(hasFeature(own, 'repairs') && { takesRepairs: true }),
    ...(hasFeature(own, 'history') && { takesHistory: true }),
    takesCommandIds: true,
  };
  return { ...hello, ...(presence && { presence }), takesJoins: true };
}
