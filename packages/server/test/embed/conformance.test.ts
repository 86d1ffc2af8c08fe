import { plan } from '@quorate/conformance';
import { stateMachineSuite } from '@quorate/conformance/state-machine';
import { encodeText } from '@quorate/interface';
import { test } from 'vitest';
import { encodeCommand, plainMachine, wholeState } from '@quorate/member/internal';
import { register } from '../fixtures/register-service.ts';

// The suites run on a known register, so that a failure is not a fault of the state machine.
const commands = Array.from({ length: 30 }, (_, i) => encodeText(`value ${i} "${'ä'.repeat(i)}"`));
const subject = { create: register, commands, queries: [new Uint8Array(0)], malformed: [Uint8Array.of(255)] };
const manifest = { prepare: 'a value is replicated as it is', events: 'nobody subscribes' };

for (const { title, skipped, run } of plan(stateMachineSuite(subject), manifest)) test.skipIf(skipped)(title, run);

// A plain-data state, which defines only `apply`.
const list = {
  create: () =>
    plainMachine({
      name: 'list',
      initial: { values: [] as unknown[] },
      apply: (state, value) => state.values.push(value),
    }),
  commands: Array.from({ length: 30 }, (_, i) => encodeCommand({ number: i, text: 'ä'.repeat(i) })),
  queries: [wholeState, new Uint8Array(0)],
  malformed: [Uint8Array.of(255), encodeText('{')],
};

for (const { title, skipped, run } of plan(stateMachineSuite(list), manifest))
  test.skipIf(skipped)(`a state of plain data: ${title}`, run);
