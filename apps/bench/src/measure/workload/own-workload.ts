import type { ConsensusError, StateMachine } from '@quorate/interface';
import { randomOf } from '@quorate/interface/internal';
import { decodeReply, encodeCommand, plainMachine } from '@quorate/member/assembly';
import { decodeResult, encodeWorkloadQuery, isQueryRefused } from '@quorate/member/internal';
import type { DrawArguments, StateMachineWorkload, StateWorkload } from '../../config/bench-config.ts';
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

/** If so many mutations, or so many queries, throw before any succeeds, the workload has a mistake. */
const maxFirstRefusals = 100;

/** Each type of call has a histogram, and the user's code chooses the types. Further types are counted together. */
const maxTypes = 20;

/** Loads a workload from its config. */
export async function ownWorkload(name: string, own: OwnWorkload): Promise<LoadedWorkload> {
  const given = await loadWorkload(own.config, name);
  const source = 'state' in given ? stateSource(given) : machineSource(given);
  const { readShare } = own;
  let sequence = 0;
  const types = new Set<string>();
  const listedType = (type: unknown): string => {
    if (typeof type !== 'string') return '';
    if (types.size < maxTypes) types.add(type);
    return types.has(type) ? type : '(other types)';
  };
  return {
    settings: ownSettings(name, own),
    prepare: () => [],
    operation(random) {
      const isRead = readShare > 0 && random() < readShare;
      try {
        const { body, type } = source.draw(isRead, drawArguments(random, sequence++));
        return { body, isRead, call: { type: listedType(type), isRefused: false } };
      } catch (error) {
        throw new Fault('threw', `creating a ${isRead ? 'read' : 'command'} failed: ${errorText(error)}`, 'workload');
      }
    },
    decode(reply, { isRead, call }) {
      try {
        if (call !== undefined) call.isRefused = source.isRefused(reply, isRead);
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

function onlyInFuzz(): never {
  throw new Fault('threw', 'only fuzz has client and calls. For the bench, use random and id');
}

/** A function written for `fuzz` must not take a missing field for an empty history, so reading either field throws. */
const fieldsOfFuzz = Object.defineProperties({}, { client: { get: onlyInFuzz }, calls: { get: onlyInFuzz } });

function drawArguments(random: () => number, id: number): DrawArguments {
  return [
    Object.assign(randomOf(random), { random, sequence: id }),
    Object.assign(Object.create(fieldsOfFuzz) as object, { id }),
  ];
}

interface Source {
  readonly stateMachine: () => StateMachine;
  /** Returns the next request, and its `type` if it has one. */
  readonly draw: (isRead: boolean, given: DrawArguments) => { readonly body: Uint8Array; readonly type?: unknown };
  /** Throws if the reply reports a mistake in the workload. */
  readonly isRefused: (reply: Uint8Array, isRead: boolean) => boolean;
}

function stateSource(workload: StateWorkload<unknown, DrawArguments>): Source {
  const refusalsLeft = { command: maxFirstRefusals, read: maxFirstRefusals };
  return {
    stateMachine: () => plainMachine(workload.state),
    draw(isRead, given) {
      // An empty request is a read barrier, and has an empty reply.
      if (isRead && workload.read === undefined) return { body: new Uint8Array(0), type: 'barrier' };
      const value = isRead ? workload.read?.(...given) : workload.command(...given);
      return { body: (isRead ? encodeWorkloadQuery : encodeCommand)(value), type: (value as { type?: unknown } | null)?.type };
    },
    isRefused(reply, isRead) {
      if (isRead && workload.read === undefined) return false;
      const kind = isRead ? 'read' : 'command';
      const isRefused = (isRead ? isQueryRefused : isMutationRefused)(reply);
      if (!isRefused) refusalsLeft[kind] = Infinity;
      // Decoding the reply throws the refusal, which tells the user what is wrong.
      else if (--refusalsLeft[kind] <= 0) (isRead ? decodeResult : decodeReply)(reply);
      return isRefused;
    },
  };
}

/** A mutation refuses by throwing. That answer goes through the log, so it counts as an operation. Throws any other error. */
function isMutationRefused(reply: Uint8Array): boolean {
  try {
    if (reply.length > 0) decodeReply(reply);
    return false;
  } catch (error) {
    const { code, outcome } = error as ConsensusError;
    if (code !== 'E_STATE_MACHINE' || outcome !== 'not-applied') throw error;
    return true;
  }
}

function machineSource(workload: StateMachineWorkload<DrawArguments>): Source {
  return {
    stateMachine: () => workload.stateMachine(),
    draw(isRead, given) {
      const body: unknown = isRead ? workload.read?.(...given) : workload.command(...given);
      if (body instanceof Uint8Array) return { body };
      throw new Fault('threw', `it is ${shown(body)}, but a state machine needs a Uint8Array`);
    },
    isRefused: () => false,
  };
}
