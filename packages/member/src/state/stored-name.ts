import { failure, isFailure } from '@quorate/interface';
import type { Failure, Storage } from '@quorate/interface';
import { readStored } from '../bootstrap/stored-member.ts';
import type { PlainMachine } from './plain-machine.ts';

/**
 * Gives the state machine of the state `name` the name of the data in a storage. Returns a failure if the initial state was
 * edited in a way that it cannot follow. Other problems of the storage are left for the start to report.
 */
export async function adoptStoredName(
  machine: PlainMachine<object>,
  name: string,
  storage: Storage,
): Promise<Failure | undefined> {
  const stored = await readStored(storage);
  const written = isFailure(stored) ? undefined : stored.owner?.machine?.name;
  if (written?.startsWith(`${name} from `) !== true || machine.adoptName(written)) return undefined;
  const what = `the data was created with another initial state: it holds the state machine ${written}, but this program runs the state machine ${machine.name}`;
  const isOtherKind = written[`${name} from `.length] !== machine.name[`${name} from `.length];
  const advice = isOtherKind
    ? 'A state cannot change between a list and an object, not even in upgrade. Undo that edit'
    : 'If you edited state.initial, undo that and use state.version and state.upgrade instead, or first move to mutations';
  const order = written.includes('… (CRC-32 ')
    ? ' In an initial state of more than 100 characters, the order of the keys counts too.'
    : '';
  return failure('E_SERVICE', `${what}. ${advice}.${order} The data was not changed.`, 78);
}
