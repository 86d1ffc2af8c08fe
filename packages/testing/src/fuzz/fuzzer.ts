import { at, crc32, encodeText } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';
import { wholeState } from '@quorate/member/internal';
import { simulate } from '@quorate/simulator';
import { referencePlan, withWindows } from '@quorate/simulator/internal';
import type { Observer, Plan, SimulationContext, SimulationResult } from '@quorate/simulator';
import type { StateMachineFactory } from '../engines/machine-factory.ts';
import { FuzzRun } from './checks/fuzz-run.ts';
import { noop, numbered } from './checks/numbered-machine.ts';
import { machineSubject, plainSubject } from './checks/subject.ts';
import type { Subject } from './checks/subject.ts';
import { replayedPlan } from './failure/replay-token.ts';
import { runText } from './failure/run-text.ts';
import type { FuzzCall } from './options.ts';
import { resolveFuzzOptions, simulated } from './resolve-options.ts';
import type { ResolvedFuzzOptions } from './resolve-options.ts';
import { blamedOnCore } from './simulation/core-blame.ts';
import { fuzzPlan } from './simulation/fuzz-plan.ts';
import { builtInProtocols, leftOutOf, sizesOf } from './simulation/protocols.ts';
import type { SimulatedProtocol } from './simulation/protocols.ts';
import { codecOf, simulationSetup } from './simulation/setup.ts';

/** The result of one run of a {@link Fuzzer}. */
export interface FuzzedRun extends SimulationResult {
  /** The number of the user's commands that were applied. */
  readonly applied: number;
  /** The number of reads that were checked for linearizability. Absent for a protocol that is given by its name, which gets no reads. */
  readonly reads?: number | undefined;
  readonly calls: readonly FuzzCall<unknown, unknown>[];
  /** The first warning of a leader about an exception in a mutation. */
  readonly warning?: string | undefined;
  /** Describes the commands, the faults and the final state for people. */
  readonly describe: () => string;
}

/** Runs single seeds for the options of `fuzz`. */
export class Fuzzer {
  /** The name of the state or state machine. */
  readonly name: string;
  readonly protocols: readonly SimulatedProtocol[];
  readonly options: ResolvedFuzzOptions;
  private readonly subject: Subject;

  /** Throws `E_USAGE` for invalid options. */
  constructor(given: unknown) {
    const options = resolveFuzzOptions(given);
    const { state, stateMachine } = options;
    this.options = options;
    this.subject = state === undefined ? machineSubject(stateMachine as StateMachineFactory) : plainSubject(state);
    this.name = this.subject.name;
    this.protocols = options.protocols.map(simulated);
    for (const protocol of this.protocols) {
      codecOf(protocol, referencePlan(0, 0));
      sizesOf(protocol);
    }
  }

  /** Describes what no plan contains because of what the cores declare: of the protocol with this name, or else of all. */
  leftOut(name?: string): readonly string[] {
    return this.protocols.filter((protocol) => protocol.name === (name ?? protocol.name)).flatMap(leftOutOf);
  }

  /** Returns the protocol whose turn it is at this seed. Seed 1 has the first one. */
  protocolOf(seed: number): SimulatedProtocol {
    const { length } = this.protocols;
    return at(this.protocols, ((seed % length) + length - 1) % length);
  }

  protocolNamed(name: string): SimulatedProtocol | undefined {
    return this.protocols.find((protocol) => protocol.name === name);
  }

  planOf(protocol: SimulatedProtocol, seed: number, seconds: number): Plan {
    const { skipFaults, storage, windowsRules } = this.options;
    const plan = fuzzPlan(protocol, { seed, seconds, skipFaults });
    if (windowsRules === undefined && storage === undefined) return withWindows(plan);
    return windowsRules === true ? withWindows(plan, 1) : plan;
  }

  /** Rebuilds the shrunk plan that a value of the option `replay` stands for. Rejects with `E_USAGE` if it cannot. */
  async replayed(token: string): Promise<{ readonly protocol: SimulatedProtocol; readonly plan: Plan }> {
    const { protocol, plan } = await replayedPlan(token, (name, seed, seconds) => {
      const named = this.protocolNamed(name);
      return named && this.planOf(named, seed, seconds);
    });
    return { protocol: this.protocolNamed(protocol) as SimulatedProtocol, plan };
  }

  /** Runs one plan synchronously. Violations are returned, not thrown. `watch` adds observers, which also get the cores' traces. */
  run(
    protocol: SimulatedProtocol,
    plan: Plan,
    extra: { readonly crc32?: Crc32; readonly watch?: (scene: SimulationContext) => readonly Observer[] } = {},
  ): FuzzedRun {
    const { subject, options } = this;
    // The simulator creates the workload before it starts a member.
    let run!: FuzzRun;
    let starting = '';
    const hasOwnCore = !builtInProtocols.includes(protocol);
    const setup = simulationSetup(protocol, plan, {
      stateMachine: () => run.stateMachine(starting),
      storage: options.storage,
      // The plan already follows the option.
      windowsRules: true,
      // The run tells repeated commands by their numbers.
      isUnique: () => false,
      loadCommand: (ordinal, bytes) => numbered(noop, encodeText(String(ordinal).padEnd(bytes))),
      ...(subject.isPlain && { wholeRead: () => wholeState }),
    });
    try {
      const result = simulate({
        ...setup,
        assembly(context) {
          starting = `n${context.member}`;
          return setup.assembly(context);
        },
        prepareMayThrow: true,
        crc32: extra.crc32 ?? crc32,
        tracing: extra.watch !== undefined,
        workload: (scene) => (run = new FuzzRun(subject, options, scene, hasOwnCore)),
        observers: extra.watch ?? (() => []),
      });
      const isCoreSuspect = hasOwnCore && options.storage === undefined && subject.isPlain;
      const violations = isCoreSuspect ? result.violations.map(blamedOnCore) : result.violations;
      return {
        ...result,
        violations,
        applied: run.applied,
        reads: run.reads?.checked,
        calls: run.history(),
        warning: run.warning,
        describe: () => runText(run),
      };
    } finally {
      subject.release?.();
    }
  }
}
