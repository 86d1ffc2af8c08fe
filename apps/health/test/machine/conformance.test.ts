import { plan } from '@quorate/conformance';
import { stateMachineSuite } from '@quorate/conformance/state-machine';
import type { StateMachine } from '@quorate/interface';
import { test } from 'vitest';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { snapshotOf, storedLog } from './stored-log.ts';

/** The suite sees a state only through queries, while the listeners read it directly. So here a query returns the snapshot. */
function create(): StateMachine {
  const machine = healthStateMachine();
  return Object.assign(machine, { query: () => snapshotOf(machine) });
}

const suite = stateMachineSuite({
  create,
  commands: storedLog.map((line) => Buffer.from(line)),
  queries: [new Uint8Array(0)],
  malformed: ['null', '1', '[]', '{"op":"constructor"}', '{"op":'].map((text) => Buffer.from(text)),
});
const manifest = { events: 'listeners subscribe at the state machine', prepare: 'members put ids into commands themselves' };

for (const { title, skipped, run } of plan(suite, manifest)) test.skipIf(skipped)(title, run);
