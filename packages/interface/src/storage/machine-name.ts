import { failure } from '../errors.ts';
import type { Failure } from '../errors.ts';

/**
 * Identifies the kind of replicated state. It is the same on all members of a cluster, and never changes for a data directory.
 */
export interface MachineName {
  /** The name of the service that runs the state machine. Empty if the member is embedded in another program. */
  readonly service: string;
  /** The `name` of the {@link StateMachine}. */
  readonly name: string;
}

/** True if both names can refer to the same kind of state. An empty service name matches any service. */
export function isSameMachine(a: MachineName, b: MachineName): boolean {
  return a.name === b.name && (a.service === b.service || a.service === '' || b.service === '');
}

/** Formats the name for errors and logs, such as `quorate-kv (state machine kv)`. */
export function describeMachine({ service, name }: MachineName): string {
  return service === '' ? `the state machine ${name}` : `${service} (state machine ${name})`;
}

/**
 * Returns the failure `E_SERVICE` for a storage that holds another service's data. `location` describes the storage, and `owner` names the
 * other service, for example through {@link describeMachine}.
 */
export function machineMismatch(location: string, owner: string, own: MachineName): Failure {
  const fact = `${location} holds the data of ${owner}, but this program runs ${describeMachine(own)}.`;
  const edited =
    own.service === '' ? 'If you edited state.initial, undo that and use state.version and state.upgrade instead. ' : '';
  const more = `${edited}The data was not changed.`;
  const advice = `Give this program a data directory of its own, or start the other program on this one. ${more}`;
  return failure('E_SERVICE', { fact, advice, reason: 'other-service', fields: { more } }, 78);
}
