import { ConsensusError } from '@quorate/interface';
import { holdWatch, TimeSlices } from '@quorate/member/internal';
import type { Done, ExecuteOptions } from '@quorate/replica';
import { sharedUserTime } from '@quorate/replica/internal';
import type { GroupId } from '../identifiers.ts';
import type { ControlContext } from '../node/control-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';
import { decodeCall, encodeResult } from './call-format.ts';
import type { Operation } from './call-format.ts';
import { CutOffReplicas } from './cut-off-replicas.ts';
import type { Serve } from './exchange.ts';
import { isUrgent } from './urgent-commands.ts';

/** Why a replica that is cut off takes no call. It travels as `E_NOT_READY`, at which older nodes also try the next replica. */
export const reachesNoLeader = 'its replicas reach no leader';

/** Runs calls on this node's replicas, for its own callers and for other nodes. */
export class LocalCalls {
  readonly cutOff: CutOffReplicas;
  private readonly context: ControlContext;
  /** Runs the queries of the watches that all replicas hold. */
  private readonly slices: TimeSlices;

  constructor(context: ControlContext) {
    this.context = context;
    this.slices = new TimeSlices(sharedUserTime(context.shared, context.host).budget, 'watchers');
    this.cutOff = new CutOffReplicas(context);
  }

  /**
   * Returns the replica that takes a group's calls here. A joiner takes none until it has caught up. A leaving follower takes none either,
   * because its removal would end the calls in flight with an unknown outcome. A replica whose state is wrong takes only local reads.
   */
  serving(group: GroupId, operation: Operation): HostedReplica | undefined {
    const { replicas, directory } = this.context;
    const hosted = replicas.of(group);
    if (operation !== 'local' && hosted?.stateProblem() !== undefined) return undefined;
    if (hosted === undefined || hosted.isLeader) return hosted;
    return hosted.staysVoter && directory.groups.get(group)?.goal?.includes(hosted.member) !== false ? hosted : undefined;
  }

  /** Returns why this node has no serving replica of a group, and lets a waiting one start next. */
  refusal(group: GroupId): ConsensusError {
    const { replicas, options } = this.context;
    const hosted = replicas.wanted(group);
    const [problem, failure] = [hosted?.stateProblem(), hosted?.failure];
    if (problem !== undefined) return problem;
    if (failure === undefined)
      return new ConsensusError('E_NOT_READY', `${options.name} has no running voter of it`, 'not-applied');
    return new ConsensusError('E_UNAVAILABLE', `its replica on ${options.name} has failed with ${failure.code}`, 'not-applied');
  }

  /** For a command with `options`, this returns the function that withdraws it. */
  run(
    { replica, machine }: HostedReplica,
    operation: Operation,
    bytes: Uint8Array,
    deadlineMs: number,
    done: Done,
    options?: ExecuteOptions,
  ): (() => void) | undefined {
    const { slices, context } = this;
    if (options !== undefined) return replica?.hooks.execute(bytes, deadlineMs, options, done);
    if (operation === 'command') replica?.submit(bytes, deadlineMs, done, isUrgent(machine, bytes));
    else if (!(
      replica?.hooks &&
      machine &&
      holdWatch({ hooks: replica.hooks, machine, clock: context.host, slices }, bytes, done)
    ))
      replica?.query(bytes, operation, deadlineMs, done);
    return undefined;
  }

  /** Serves a call from another node. It is never passed on to a third, so that calls cannot go round in circles. */
  readonly serve: Serve = (_from, request, respond) => {
    const call = decodeCall(request);
    if (call === undefined) return false;
    const hosted = this.serving(call.group, call.operation);
    if (hosted === undefined) respond(this.refusal(call.group));
    else if (call.operation !== 'local' && this.cutOff.stateOf(hosted) === 'cut-off')
      respond(new ConsensusError('E_NOT_READY', reachesNoLeader, 'not-applied'));
    else
      this.run(
        hosted,
        call.operation,
        call.bytes,
        this.context.host.monotonicMs() + call.timeoutMs,
        (error, result) => respond(error ?? encodeResult(hosted.leaderNode, result as Uint8Array)),
        call.id === undefined ? undefined : { id: call.id },
      );
    return true;
  };
}
