import type { StateMachine } from '@quorate/interface';
import { type Application, applicationKey, type Patches } from '@quorate/replica/internal';

/** How a tool wraps a state machine. */
interface Wrapper {
  readonly prepare: StateMachine['prepare'];
  /** Returns the part of an entry that the state machine gets, or undefined for a filler, which only loads the cluster. */
  readonly unwrap: (entry: Uint8Array) => Uint8Array | undefined;
}

/** Returns the properties that a wrapper needs if its state machine has mutations. Fillers stay outside the chain of patches. */
export function wrappedMutations(machine: StateMachine, { prepare, unwrap }: Wrapper): Pick<StateMachine, 'prepare'> {
  const application = Reflect.get(machine, applicationKey) as Application | undefined;
  if (application?.patches.areMade !== true || prepare === undefined) return {};
  const inner = application.patches;
  let isFiller = false;
  const replaced: Pick<Patches, 'proposed' | 'follows'> = {
    proposed: (onApplied) => (isFiller ? undefined : inner.proposed(onApplied)),
    follows(entry, ordinal) {
      const patch = unwrap(entry);
      return patch === undefined || inner.follows(patch, ordinal);
    },
  };
  const patches = new Proxy(inner, {
    get(_, key): unknown {
      const value: unknown = Reflect.get(replaced, key) ?? Reflect.get(inner, key);
      return typeof value === 'function' ? value.bind(inner) : value;
    },
  });
  const hooks = { [applicationKey]: { ...application, patches } };
  return {
    ...hooks,
    prepare(command, stamp) {
      isFiller = unwrap(command) === undefined;
      return prepare(command, stamp);
    },
  };
}
