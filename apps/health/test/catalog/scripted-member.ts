import { ConsensusError } from '@quorate/interface';
import { startChecks } from '../../src/agent/catalog/start-checks.ts';
import type { Member } from '../../src/agent/member.ts';
import type { CheckDefinition, CheckResult } from '../../src/machine/catalog/records.ts';
import { healthStateMachine } from '../../src/machine/health-state-machine.ts';
import { withNode } from './definitions.ts';

/** A member whose process can stall, and whose commands can be held back. */
export function scriptedMember() {
  const machine = healthStateMachine();
  const apply = withNode(machine);
  const timers = new Set<{ atMs: number; run: () => void }>();
  const world = { nowMs: 0, isCutOff: false, lost: [] as Uint8Array[], heardAt: 0 };
  const probes: { done: (result: CheckResult) => void; isOpen: boolean }[] = [];
  let draws = 0;
  const host = {
    monotonicMs: () => world.nowMs,
    random: () => (++draws * 0.618) % 1,
    at(atMs: number, run: () => void) {
      const timer = { atMs, run };
      timers.add(timer);
      return { cancel: () => timers.delete(timer) };
    },
  };
  const submit = (command: Uint8Array, _: number, done: (error?: Error) => void): void => {
    if (world.isCutOff) world.lost.push(command);
    else apply(command);
    done(world.isCutOff ? new ConsensusError('E_TIMEOUT', 'lost', 'unknown') : undefined);
  };
  const members = [1, 2].map((id) => ({ id, name: `n${id}`, peerUrls: [] }));
  const status = () => ({ config: { members }, core: { detail: { peers: [{ id: 2, heardAt: world.heardAt }] } } });
  const query = (...call: readonly unknown[]): void => (call.at(-1) as () => void)();
  const member = {
    self: { id: 1, name: 'n1' },
    clientUrls: [],
    machine,
    host,
    replica: { submit, query, status },
  } as unknown as Member;
  const start = () =>
    startChecks(member, (_, done) => {
      const probe = { done, isOpen: true };
      probes.push(probe);
      return () => void (probe.isOpen = false);
    });
  const advance = (ms: number): void => {
    for (const untilMs = world.nowMs + ms; world.nowMs < untilMs;) {
      world.nowMs += 50;
      for (const timer of timers) if (timer.atMs <= world.nowMs && timers.delete(timer)) timer.run();
    }
  };
  const register = (definition: CheckDefinition): void => apply({ op: 'registerCheck', node: 'n1', check: definition });
  const statusOf = (id: string) => machine.state.catalog.check('n1', id)?.status;
  return { member, machine, apply, world, probes, timers, start, advance, register, statusOf };
}
