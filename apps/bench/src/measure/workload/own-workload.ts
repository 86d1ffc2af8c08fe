import type { ConsensusError, StateMachine } from '@quorate/interface';
import { decodeReply, encodeCommand, plainMachine } from '@quorate/member/assembly';
import type { OperationContext, StateMachineWorkload, StateWorkload } from '../../config/bench-config.ts';
import { shown } from '../../config/check-config.ts';
import { checkedPart } from '../../config/create-parts.ts';
import type { OwnWorkload } from '../../config/describe-config.ts';
import { loadWorkload } from '../../config/load-config.ts';
import { Fault, errorText } from '../faults.ts';
import { ownSettings } from './workload-named.ts';
import type { Workload } from './workload.ts';

/** A user's workload. All its methods throw a `Fault` of the workload if the user's code throws. */
export interface LoadedWorkload extends Workload {
  stateMachine(): StateMachine;
}

/** The errors that an operation itself causes, whatever the system. */
const ownErrors: ReadonlySet<string> = new Set(['E_STATE_MACHINE', 'E_TOO_LARGE', 'E_USAGE']);

/** If so many mutations throw before any succeeds, the workload has a mistake. */
const maxFirstRefusals = 100;

/** Loads a workload from its config. */
export async function ownWorkload(name: string, own: OwnWorkload): Promise<LoadedWorkload> {
  const given = await loadWorkload(own.config, name);
  const source = 'state' in given ? stateSource(given) : machineSource(given);
  const { readShare } = own;
  let sequence = 0;
  return {
    settings: ownSettings(name, own),
    prepare: () => [],
    operation(random) {
      const isRead = readShare > 0 && random() < readShare;
      try {
        return { body: (isRead ? source.read : source.command)({ random, sequence: sequence++ }), isRead };
      } catch (error) {
        throw new Fault('threw', `creating a ${isRead ? 'read' : 'command'} failed: ${errorText(error)}`, 'workload');
      }
    },
    decode(reply) {
      try {
        source.checkReply(reply);
        return true;
      } catch (error) {
        throw new Fault('threw', (error as Error).message, 'workload');
      }
    },
    rejected({ code, message }) {
      if (ownErrors.has(code)) throw new Fault('threw', message, 'workload');
    },
    stateMachine() {
      try {
        return checkedPart('stateMachine', source.stateMachine()) as StateMachine;
      } catch (error) {
        throw new Fault('threw', `creating the state machine failed: ${errorText(error)}`, 'workload');
      }
    },
  };
}

interface Source {
  readonly stateMachine: () => StateMachine;
  readonly command: (context: OperationContext) => Uint8Array;
  readonly read: (context: OperationContext) => Uint8Array;
  /** Throws if the reply reports a mistake in the workload. */
  readonly checkReply: (reply: Uint8Array) => void;
}

function stateSource(workload: StateWorkload): Source {
  let refusalsLeft = maxFirstRefusals;
  return {
    stateMachine: () => plainMachine(workload.state),
    command: (context) => encodeCommand(workload.command(context)),
    // An empty request is a read barrier, and has an empty reply.
    read: () => new Uint8Array(0),
    checkReply(reply) {
      if (reply.length === 0) return;
      try {
        decodeReply(reply);
        refusalsLeft = Infinity;
      } catch (error) {
        // A mutation refuses by throwing. That answer goes through the log, so it counts as an operation.
        const { code, outcome } = error as ConsensusError;
        if (code !== 'E_STATE_MACHINE' || outcome !== 'not-applied' || --refusalsLeft <= 0) throw error;
      }
    },
  };
}

function machineSource(workload: StateMachineWorkload): Source {
  const bytes = (value: unknown): Uint8Array => {
    if (value instanceof Uint8Array) return value;
    throw new Fault('threw', `it is ${shown(value)}, but a state machine needs a Uint8Array`);
  };
  return {
    stateMachine: () => workload.stateMachine(),
    command: (context) => bytes(workload.command(context)),
    read: (context) => bytes(workload.read?.(context)),
    checkReply: () => undefined,
  };
}
