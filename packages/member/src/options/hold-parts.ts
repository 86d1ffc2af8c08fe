import type { Host, StateMachine } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { usage } from './member-addresses.ts';
import { resetMachine } from './reset-machine.ts';

const exclusive = ['transport', 'clientTransport', 'storage'] as const;
const holders = new WeakMap<object, () => boolean>();

/**
 * Calls `start`, and keeps other members away from the transports and the storage in `options` until its replica has ended. The parts cannot
 * refuse a second member by themselves, because its failed start would close them under the first.
 */
export async function holdingParts<Started>(
  options: { readonly [Name in (typeof exclusive)[number]]?: object | undefined } & {
    readonly stateMachine?: StateMachine | undefined;
    readonly host: Host;
  },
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
  if (stateMachine !== undefined && stateMachine.durable === undefined) {
    if (holders.get(stateMachine)?.() === true || !resetMachine(stateMachine))
      throw usage(
        'the object in the option "stateMachine" has served a member before, so it would apply commands twice. Create a new one for each member and each start',
      );
    parts.push(stateMachine);
  }
  for (const part of parts) holders.set(part, () => true);
  try {
    const started = await (options.host.detach?.(start) ?? start());
    const replica = replicaOf(started);
    for (const part of parts) holders.set(part, () => !['stopped', 'failed'].includes(replica.status().state));
    return started;
  } catch (error) {
    for (const part of parts) holders.delete(part);
    throw error;
  }
}
