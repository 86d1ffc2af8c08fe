import type { Action, BugInjectors, Observer, SimMember, SimulationContext } from '@quorate/simulator';
import { describe, expect, test } from 'vitest';
import { baselinePlan } from '../../src/injected-bugs/baseline-plan.ts';
import { decorateCore } from '../../src/injected-bugs/decorate.ts';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';

const fault = { member: 0, peer: 1, amount: 0.5 };
const faultMs = 4000;
const leadAtFirst: Action = { ...fault, atMs: 3000, kind: 'transfer', forMs: 0 };
// Among three members, the ring lacks the link between the first and the last.
const cutLink: Action = { ...fault, atMs: faultMs, kind: 'ring', forMs: 38_000 };
const hang = (member: number): Action => ({ ...fault, atMs: faultMs, kind: 'disk-stuck', member, forMs: 6000 });

interface Story {
  readonly action: Action;
  /** Returns what is wrong shortly before the fault ends. */
  readonly problem: (members: readonly SimMember[]) => string | undefined;
  readonly plants?: BugInjectors;
  readonly sabotage?: (member: SimMember) => void;
}

const statusOf = ({ replica }: SimMember) => replica?.status() ?? expect.unreachable();
const follow =
  (...leaders: (number | undefined)[]): Story['problem'] =>
  (members) =>
    members.every((member, i) => statusOf(member).leader === leaders[i]) ? undefined : 'not all follow the expected leader';
const linkedTo =
  (id: number): Story['problem'] =>
  (members) =>
    members.some((member) => statusOf(member).links.some(({ peer, kind }) => kind === 'member' && peer === id))
      ? 'the member that cannot write counts as alive'
      : undefined;

/** Returns the violations. Until the fault ends, clients must keep committing, and the leader may change only once. */
function run(name: string, { action, problem, plants, sabotage }: Story): string[] {
  const protocol = protocolNamed(name) ?? expect.unreachable();
  const endMs = action.atMs + action.forMs - 100;
  const plan = baselinePlan(planOf(protocol, 1, endMs / 1000 + 0.5), {
    electionTimeoutMs: 600,
    heartbeatMs: 200,
    workload: { clients: 3, operationsPerSecond: 6, keys: 5 },
    actions: [leadAtFirst, action],
  });
  const watch = ({ world: { time, ledger }, cluster }: SimulationContext): Observer[] => {
    const leaders = new Set<number>();
    let committed = 0;
    time.at(faultMs - 1, () => {
      expect(cluster.leader?.id).toBe(1);
      for (const member of cluster.members) sabotage?.(member);
    });
    time.at(endMs - 2000, () => (committed = ledger.committedTo));
    time.at(endMs, () => {
      const text = problem(cluster.members) ?? (ledger.committedTo > committed ? undefined : 'nothing is committed');
      if (text !== undefined || leaders.size > 1) ledger.violate('progress', text ?? 'the leader keeps changing');
    });
    const isDuring = (): boolean => time.nowMs > faultMs;
    return [
      {
        event: (_, event) =>
          void (isDuring() && event.type === 'role' && event.role.ready && leaders.add(event.role.epoch.round)),
      },
    ];
  };
  return runSeed({ protocol, plan, watch, crc32: nodeCrc32, ...(plants && { plants }) }).violations.map(({ text }) => text);
}

describe.each(protocolNames)('under %s', (name) => {
  test('the member that reaches all takes over from a leader with a cut link, and the third follows it', () => {
    expect(run(name, { action: cutLink, problem: follow(2, 2, 2) })).toEqual([]);
  });

  test.each([1, 3])('member %i withdraws while its disk hangs, and returns', (id) => {
    expect(run(name, { action: hang(id), problem: linkedTo(id) })).toEqual([]);
  });
});

test('these checks can fail', () => {
  const isLate = (now: number, since: { ms?: number }): boolean => now - (since.ms ??= now) > 2 * faultMs;
  const plants: BugInjectors = {
    core: (kind) =>
      decorateCore(kind, (core) => {
        const since = {};
        return { step: (input, now) => (isLate(now, since) && input.type === 'transfer' ? undefined : core.step(input, now)) };
      }),
  };
  const sabotage = ({ replica }: SimMember) => void Object.assign(replica?.hooks?.diskStall ?? {}, { report() {} });
  expect([
    ...run('raft', { action: cutLink, problem: follow(2, 2, 2), plants }),
    ...run('raft', { action: hang(3), problem: linkedTo(3), sabotage }),
  ]).toEqual([expect.stringContaining('not all follow'), expect.stringContaining('counts as alive')]);
});
