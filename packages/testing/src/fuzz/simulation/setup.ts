import { protobufCodec, runtimeCodec } from '@quorate/codec-protobuf';
import { fixedTimeout } from '@quorate/failure-detector';
import { ConsensusError } from '@quorate/interface';
import type { MessageCodec, StateMachine, Storage } from '@quorate/interface';
import type { Assembly, AssemblyContext, Plan, SimulationSetup } from '@quorate/simulator';
import { withoutWindows } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { defaultGraceMs } from '@quorate/runtime/internal';
import { HandleCodec } from './handle-codec.ts';
import type { SimulatedProtocol } from './protocols.ts';

/** What the members of a simulated cluster replicate, and where they store it. */
export interface SimulatedService {
  /** Returns the production state machine of one member. */
  stateMachine(): StateMachine & { stateHash(): number };
  /** Creates the storage of one member, on its simulated disk. Default: the file storage. */
  readonly storage?: ((context: AssemblyContext) => Storage) | undefined;
  /** Whether a plan's `disk.windows` applies. Default: only to the file storage. */
  readonly windowsRules?: boolean | undefined;
  /** True for commands that occur only once in a run. */
  isUnique(command: Uint8Array): boolean;
  /** Returns a command of about this many bytes that changes nothing. Each ordinal gives a different one. */
  loadCommand(ordinal: number, bytes: number): Uint8Array;
  /** Returns a read of the whole state. Omit it if the service has no such read. */
  readonly wholeRead?: () => Uint8Array;
}

/** Returns the arguments of `simulate` that follow from a protocol, a plan and a service. */
export function simulationSetup(
  protocol: SimulatedProtocol,
  plan: Plan,
  service: SimulatedService,
): Omit<SimulationSetup, 'crc32' | 'workload' | 'observers'> {
  const core = protocol.core(plan);
  return {
    plan: (service.windowsRules ?? service.storage === undefined) ? plan : withoutWindows(plan),
    assembly: assembly(protocol, plan, service),
    isUnique: (command) => service.isUnique(command),
    electsThroughPartialLinks: core.abilities.electsThroughPartialLinks,
    needsFifo: core.needs.fifoLinks,
    failover: core.abilities.failover,
    votersNeeded: core.votersNeeded,
    changesAtOnce: protocol.changesAtOnce ?? core.abilities.changesAtOnce ?? true,
    loadCommand: (ordinal, bytes) => service.loadCommand(ordinal, bytes),
    ...(service.wholeRead && { wholeRead: service.wholeRead }),
  };
}

/**
 * Returns an assembly that builds members from the production core, codec, storage and state machine. Throws `E_USAGE` if the
 * protocol has no codec.
 */
export function assembly(
  protocol: SimulatedProtocol,
  plan: Plan,
  service: Pick<SimulatedService, 'stateMachine' | 'storage'>,
): Assembly {
  const real = codecOf(protocol, plan);
  const codec = plan.realCodec ? real : new HandleCodec(real);
  return (context) => {
    const { host, disk, report } = context;
    const stateMachine = service.stateMachine();
    return {
      core: protocol.core(plan),
      codec,
      runtimeCodec,
      storage:
        service.storage?.(context) ??
        fileStorage({ directory: 'data', disk, host, reserve: false, segmentBytes: plan.segmentBytes, report }),
      stateMachine,
      stateHash: () => stateMachine.stateHash(),
      limits: plan.limits,
      snapshotCount: plan.snapshotCount,
      scrubIntervalMs: plan.scrubIntervalMs,
      graceMs: defaultGraceMs(plan.electionTimeoutMs),
      detector: fixedTimeout({ timeoutMs: plan.electionTimeoutMs }),
    };
  };
}

/** Returns the protocol's own codec or the built-in one. Throws `E_USAGE` if there is neither. */
export function codecOf({ name, core, codec }: SimulatedProtocol, plan: Plan): MessageCodec<never> {
  const found = (codec as MessageCodec<never> | undefined) ?? protobufCodec(name) ?? protobufCodec(core(plan).protocol);
  if (found !== undefined) return found;
  const text = `there is no built-in codec for the protocol ${name}. Pass yours as "codec", beside its "core".`;
  throw new ConsensusError('E_USAGE', text, 'not-applied');
}
