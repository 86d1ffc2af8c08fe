import { invariant } from '@quorate/interface';
import type { CoreKind, Crc32 } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import type { Observer, Plan, SimulationContext } from '@quorate/simulator';
import type { SimulatedProtocol } from '@quorate/testing/seeds';
import { zab } from '@quorate/zab';
import { Recorder } from '../recording/recorder.ts';
import type { Recording } from '../recording/recording.ts';
import type { Scenario } from './scenario.ts';
import { simulateScenario } from './simulate-scenario.ts';

/** The protocols that a scenario runs on. */
export type ProtocolName = 'raft' | 'multi-paxos' | 'zab';

const cores = { raft, 'multi-paxos': multiPaxos, zab };

/** The settings of {@link runScenario}. Only `limits` changes what happens. */
export interface ScenarioOptions {
  /** Ends the run early. What was recorded until then is the same as in the whole run. Default: the scenario's length. */
  readonly untilMs?: number | undefined;
  /** Overrides of the members' limits. Default: none. */
  readonly limits?: Plan['limits'] | undefined;
  /** Default: the portable implementation. */
  readonly crc32?: Crc32;
  /** Returns further observers, such as the invariants of the protocol. */
  readonly watch?: (scene: SimulationContext) => readonly Observer[];
}

/**
 * Runs a valid scenario in the simulator, on production members of one protocol, and returns what happened. Apart from the two
 * timeouts, a protocol that is given by name has its default options. Throws `E_USAGE` if the core refuses the number of members.
 */
export function runScenario(
  scenario: Scenario,
  given: ProtocolName | SimulatedProtocol,
  options: ScenarioOptions = {},
): Recording {
  const protocol = typeof given === 'string' ? builtIn(given) : given;
  const { watch } = options;
  let recorder: Recorder | undefined;
  const { result, requests } = simulateScenario(scenario, protocol, {
    ...options,
    // The invariants of the protocols read the cores' trace events.
    tracing: watch !== undefined,
    report: (text) => recorder?.note(text),
    watch: (scene, core) => {
      // A variant of a built-in protocol is explained in the terms of that protocol.
      recorder = new Recorder(core.protocol);
      return [...(watch?.(scene) ?? []), recorder.watch(scene)];
    },
  });
  invariant(recorder !== undefined, 'a simulation asks for its observers');
  return { ...recorder.finish(result), requests, ...(typeof given !== 'string' && { title: given.name }) };
}

function builtIn(name: ProtocolName): SimulatedProtocol {
  return {
    name,
    core: ({ electionTimeoutMs, heartbeatMs }) => cores[name]({ electionTimeoutMs, heartbeatMs }) as unknown as CoreKind<never>,
  };
}
