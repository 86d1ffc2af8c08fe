import { isBytes, resolveOptions } from '@quorate/interface';
import type { OptionTable } from '@quorate/interface';
import type { StateDefinition } from '@quorate/member';
import { usage } from '../cluster/options.ts';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import type { FuzzClient, KeepLiterals } from '../fuzz/options.ts';
import type { Random } from '../fuzz/random.ts';

/** The load under which a test cluster's `deploy` runs. */
export interface DeployLoad<Command, Reply> {
  /**
   * Returns a client's next command, or undefined to send none, as for `fuzz`. `isDeployed` is true once all members run the new code and
   * its version is active. Until then, return the commands of the old program.
   */
  readonly command: (
    random: Random,
    client: FuzzClient<Command, Reply> & { readonly isDeployed: boolean },
  ) => Command | undefined | KeepLiterals;
  /** How often `command` is called before the first restart, and after each. Default 60. */
  readonly commandsPerStep?: number;
}

export type AnyState = StateDefinition<object, unknown, unknown>;

export interface DeployOptions extends Required<DeployLoad<unknown, unknown>> {
  readonly state?: AnyState;
  readonly stateMachine?: StateMachineFactory;
  readonly query?: Uint8Array;
}

/** Throws `E_USAGE`, also if the new code is of another kind than the cluster's. */
export function resolveDeployOptions(given: object, isPlain: boolean): DeployOptions {
  const code = isPlain
    ? { state: { having: ['apply'] } }
    : { stateMachine: { type: 'function' }, query: { words: 'the bytes of a read request', accepts: isBytes } };
  const rules = { ...code, command: { type: 'function' }, commandsPerStep: { wholeFrom: 1 } };
  return resolveOptions(
    { of: 'deploy', error: usage, defaults: { commandsPerStep: 60 }, rules } as OptionTable<DeployOptions>,
    given,
  );
}
