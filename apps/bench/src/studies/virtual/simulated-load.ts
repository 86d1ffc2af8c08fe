import { decodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { kvStateMachine } from '@quorate/kv/state-machine';
import { wrappedMutations } from '@quorate/member/internal';
import { burst } from '@quorate/playground/internal';
import type { WorkloadDescription } from '../../config/describe-config.ts';
import { errorText, Fault } from '../../measure/faults.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import { ownWorkload } from '../../measure/workload/own-workload.ts';
import { storeWorkload } from '../../measure/workload/store-workload.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import type { Load } from '../faults/fault-run.ts';

/** A workload of the store or of a config. */
export type LoadDescription = WorkloadDescription & { readonly sizes: WorkloadSizes };

/** A workload that draws so many reads in a row is taken to have no writes. */
const maxDraws = 200;

/** Runs experiments with a workload. It runs in a child process. Rejects with a `Fault`, which blames the workload for its own errors. */
export async function withLoad<Result>(
  { workload: name, own, sizes }: LoadDescription,
  seed: number,
  run: (load: Load) => Result,
): Promise<Result> {
  const workload =
    own === undefined ? { ...storeWorkload(name, sizes), stateMachine: kvStateMachine } : await ownWorkload(name, own);
  const random = seededRandom(seed);
  // The simulator and the replica catch exceptions, so the first fault is kept here.
  let fault: Fault | undefined;
  const watched = <T>(work: () => T): T => {
    try {
      return work();
    } catch (error) {
      const text = errorText(error);
      if (own !== undefined && text.includes('E_STATE_MACHINE')) fault ??= new Fault('threw', text, 'workload');
      throw (fault ??= error instanceof Fault ? error : new Fault('threw', text));
    }
  };
  const operation = (isProbe: boolean, draws = 1): ReturnType<Load['operation']> => {
    const drawn = watched(() => workload.operation(random));
    return isProbe && (drawn.next ?? drawn).isRead && draws < maxDraws ? operation(true, draws + 1) : drawn;
  };
  const result = watched(() =>
    run({
      operation,
      stateMachine: () => ignoringBursts(watched(() => workload.stateMachine())),
      prepare: () => [...workload.prepare()],
      answered: (sent, error, reply) =>
        watched(() => (error ? workload.rejected?.(error) : reply && workload.decode(reply, sent))),
    }),
  );
  if (fault !== undefined) throw fault;
  return result;
}

/** Keeps the filler of the step `burst` from a state machine, which would not understand it. */
function ignoringBursts(machine: StateMachine): StateMachine {
  const isFiller = (command: unknown): boolean =>
    command instanceof Uint8Array && command.length === burst.bytes && decodeText(command.subarray(0, 9)) === 'request -';
  const instead: Record<PropertyKey, (command: unknown) => unknown> = {
    prepare: (command) => command,
    recognizes: () => true,
    grows: () => false,
    apply: () => undefined,
  };
  const prepare = machine.prepare?.bind(machine);
  const forMutations = wrappedMutations(machine, {
    prepare: prepare && ((command, stamp) => (isFiller(command) ? command : prepare(command, stamp))),
    unwrap: (entry) => (isFiller(entry) ? undefined : entry),
  });
  return new Proxy({} as StateMachine, {
    get(_target, field): unknown {
      if (Object.hasOwn(forMutations, field)) return Reflect.get(forMutations, field);
      const value: unknown = Reflect.get(machine, field);
      if (typeof value !== 'function') return value;
      return (...args: unknown[]): unknown => Reflect.apply((isFiller(args[0]) && instead[field]) || value, machine, args);
    },
  });
}
