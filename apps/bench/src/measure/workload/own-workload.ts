import type { ConsensusError, StateMachine } from '@quorate/interface';
import {
  decodeReply,
  decodeResult,
  encodeCommand,
  encodeWorkloadQuery,
  isQueryRefused,
  plainMachine,
} from '@quorate/member/internal';
import type { DrawArguments, StateMachineWorkload, StateWorkload } from '../../config/bench-config.ts';
import { shown } from '../../config/check-config.ts';
import { checkedPart } from '../../config/create-parts.ts';
import type { OwnWorkload } from '../../config/describe-config.ts';
import { loadWorkload } from '../../config/load-config.ts';
import { Fault, errorText } from '../faults.ts';
import { drawWith } from './draw-function.ts';
import { ownSettings } from './workload-named.ts';
import type { Operation, Workload } from './workload.ts';

/** A user's workload. All its methods throw a `Fault` of the workload if the user's code throws. */
export interface LoadedWorkload extends Workload {
  stateMachine(): StateMachine;
}

/** The errors that an operation itself causes, whatever the system. */
const ownErrors: ReadonlySet<string> = new Set(['E_STATE_MACHINE', 'E_TOO_LARGE', 'E_USAGE']);

/** A mutation may refuse a call with one of these errors, but more often they point to a mistake. */
const suspectErrors: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'SyntaxError', 'URIError']);

/** If so many mutations, or so many queries, throw before any succeeds, the workload has a mistake. */
const maxFirstRefusals = 100;

/** Each type of call has a histogram, and the user's code chooses the types. Further types are counted together. */
const maxTypes = 20;

/** Loads a workload from its config. */
export async function ownWorkload(name: string, own: OwnWorkload): Promise<LoadedWorkload> {
  const given = await loadWorkload(own.config, name);
  const source = 'state' in given ? stateSource(given) : machineSource(given);
  const command = drawWith(given, given.command);
  const read = given.read && drawWith(given, given.read);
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
        const id = sequence++;
        const { body, type } = source.encode((isRead ? read : command)?.(random, id), isRead);
        return { body, isRead, call: { type: listedType(type), isRefused: false } };
      } catch (error) {
        throw new Fault('threw', `creating a ${isRead ? 'read' : 'command'} failed: ${errorText(error)}`, 'workload');
      }
    },
    decode(reply, { isRead, call }) {
      try {
        if (call !== undefined) Object.assign(call, source.judge(reply, isRead));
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

type Verdict = Pick<NonNullable<Operation['call']>, 'isRefused' | 'warning'>;

interface Source {
  readonly stateMachine: () => StateMachine;
  /** Returns the request for what the workload has drawn, and its `type` if it has one. */
  readonly encode: (value: unknown, isRead: boolean) => { readonly body: Uint8Array; readonly type?: unknown };
  /** Throws if the reply reports a mistake in the workload. */
  readonly judge: (reply: Uint8Array, isRead: boolean) => Verdict;
}

function stateSource(workload: StateWorkload<unknown, DrawArguments>): Source {
  const refusalsLeft = { command: maxFirstRefusals, read: maxFirstRefusals };
  return {
    stateMachine: () => plainMachine(workload.state),
    encode(value, isRead) {
      // An empty request is a read barrier, and has an empty reply.
      if (isRead && workload.read === undefined) return { body: new Uint8Array(0), type: 'barrier' };
      return { body: (isRead ? encodeWorkloadQuery : encodeCommand)(value), type: (value as { type?: unknown } | null)?.type };
    },
    judge(reply, isRead) {
      if (isRead && workload.read === undefined) return { isRefused: false };
      const kind = isRead ? 'read' : 'command';
      const verdict = isRead ? { isRefused: isQueryRefused(reply) } : judgeMutation(reply);
      if (!verdict.isRefused) refusalsLeft[kind] = Infinity;
      // Decoding the reply throws the refusal, which tells the user what is wrong.
      else if (--refusalsLeft[kind] <= 0) (isRead ? decodeResult : decodeReply)(reply);
      return verdict;
    },
  };
}

/** A mutation refuses by throwing. That answer goes through the log, so it counts as an operation. Throws any other error. */
function judgeMutation(reply: Uint8Array): Verdict {
  try {
    if (reply.length > 0) decodeReply(reply);
    return { isRefused: false };
  } catch (error) {
    const { code, outcome, cause } = error as ConsensusError;
    if (code !== 'E_STATE_MACHINE' || outcome !== 'not-applied') throw error;
    const thrown = (cause ?? {}) as { readonly name?: string; readonly message?: string };
    return { isRefused: true, ...(suspectErrors.has(thrown.name) && { warning: `${thrown.name}: ${thrown.message}` }) };
  }
}

function machineSource(workload: StateMachineWorkload<DrawArguments>): Source {
  return {
    stateMachine: () => workload.stateMachine(),
    encode(body) {
      if (body instanceof Uint8Array) return { body };
      throw new Fault('threw', `it is ${shown(body)}, but a state machine needs a Uint8Array`);
    },
    judge: () => ({ isRefused: false }),
  };
}
