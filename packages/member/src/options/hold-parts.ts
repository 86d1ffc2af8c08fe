import type { StateMachine } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { emitWarning } from '../errors/emit-warning.ts';
import { usage } from './member-addresses.ts';

const exclusive = ['transport', 'clientTransport', 'storage'] as const;
const holders = new WeakMap<object, () => boolean>();
const usedMachines = new WeakSet<StateMachine>();

/**
 * Calls `start`, and keeps other members away from the transports and the storage in `options` until its replica has ended. The parts cannot
 * refuse a second member by themselves, because its failed start would close them under the first.
 */
export async function holdingParts<Started>(
  options: { readonly [Name in (typeof exclusive)[number]]?: object } & { readonly stateMachine?: StateMachine | undefined },
  start: () => Promise<Started>,
  replicaOf: (started: Started) => Replica,
): Promise<Started> {
  const parts: object[] = [];
  for (const name of exclusive) {
    const part = options[name];
    if (part === undefined) continue;
    if (parts.includes(part) || holders.get(part)?.() === true)
      throw usage(`the object in the option "${name}" is already in use. Create a new one for each member and each option`);
    parts.push(part);
  }
  const { stateMachine } = options;
  // This is no error, because the program may have reset the state machine, or it may have no state.
  if (stateMachine !== undefined && stateMachine.durable === undefined && usedMachines.has(stateMachine))
    emitWarning(
      'the object in the option "stateMachine" has served a member before, so it may apply commands twice. Create a new one for each start.',
    );
  for (const part of parts) holders.set(part, () => true);
  try {
    const started = await start();
    const replica = replicaOf(started);
    if (stateMachine !== undefined) usedMachines.add(stateMachine);
    for (const part of parts) holders.set(part, () => !['stopped', 'failed'].includes(replica.status().state));
    return started;
  } catch (error) {
    for (const part of parts) holders.delete(part);
    throw error;
  }
}
