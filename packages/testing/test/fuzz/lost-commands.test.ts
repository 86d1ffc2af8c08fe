import { crc32, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { simulate } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { FuzzRun } from '../../src/fuzz/checks/fuzz-run.ts';
import { machineSubject } from '../../src/fuzz/checks/subject.ts';
import { Fuzzer } from '../../src/fuzz/fuzzer.ts';
import { simulationSetup } from '../../src/fuzz/simulation/setup.ts';
import { Sum } from './fixtures/sum.ts';

const stateMachine = (): Sum => new Sum();
const ignored = { awaited: false, reply: () => undefined, emit: () => undefined };

// No option of `fuzz` can break the replica, so these bugs are injected between it and the state machine.
test.each<[string, (machine: StateMachine) => StateMachine['apply'], RegExp]>([
  ['acknowledges a command without applying it', () => () => undefined, /^true-replies: .* never applied/u],
  [
    'applies a command twice',
    (machine) => (command, stamp, out) => {
      machine.apply(command, stamp, out);
      machine.apply(command, { ...stamp, index: stamp.index + 1 }, ignored);
    },
    /^exactly-once: .* applied again/u,
  ],
  [
    'returns another reply',
    (machine) => (command, stamp, out) => {
      machine.apply(command, stamp, ignored);
      out.reply(encodeText('0'));
    },
    /^true-replies: .* was <0>, but the committed commands give <1>/u,
  ],
])('a member that %s is found', (_name, applyOf, text) => {
  const fuzzer = new Fuzzer({ stateMachine, command: () => Uint8Array.of(1) });
  const protocol = fuzzer.protocolOf(16);
  const service = { stateMachine: () => run.stateMachine('n1'), isUnique: () => false, loadCommand: () => new Uint8Array(0) };
  let run: FuzzRun;
  const { violations } = simulate({
    ...simulationSetup(protocol, fuzzer.planOf(protocol, 16, 1), service),
    crc32,
    workload: (scene) => (run = new FuzzRun(machineSubject(stateMachine), fuzzer.options, scene)),
    observers: () => [],
    plants: { machine: (machine) => ({ ...machine, apply: applyOf(machine) }) },
  });
  expect(`${violations[0]?.invariant}: ${violations[0]?.text}`).toMatch(text);
});
