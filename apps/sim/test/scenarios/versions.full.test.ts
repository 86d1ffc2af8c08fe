import { crc32 } from 'node:zlib';
import type { MemberId, StateMachine } from '@quorate/interface';
import { expect, test } from 'vitest';
import { withoutFeatures } from '../../src/injected-bugs/baseline-plan.ts';
import { protocolNames, protocolNamed } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';

const newest = 4;

/** Each start of a member runs a newer version of the program, also after crashes. Records which version was active at each command. */
function upgrades(): { machine: (machine: StateMachine, member: MemberId) => StateMachine; inForce: Map<number, Set<number>> } {
  const starts = new Map<MemberId, number>();
  const inForce = new Map<number, Set<number>>();
  return {
    inForce,
    machine: (machine, member) => {
      const version = Math.min((starts.get(member) ?? 1) + 1, newest);
      starts.set(member, version);
      return {
        ...machine,
        version,
        apply: (command, stamp, out) => {
          const active = stamp.version ?? 0;
          if (active > version) throw new Error(`version ${active} is active in a program of version ${version}`);
          inForce.set(stamp.index, (inForce.get(stamp.index) ?? new Set()).add(active));
          machine.apply(command, stamp, out);
        },
        snapshot: (active) => ({ ...machine.snapshot(active), version: active ?? 0 }),
      };
    },
  };
}

test.each(protocolNames)('%s: members that are upgraded amid faults agree on the version of each entry', (name) => {
  const protocol = protocolNamed(name) ?? expect.unreachable('the protocol must be known');
  const risen = new Set<number>();
  for (const seed of [11, 12, 13]) {
    const { machine, inForce } = upgrades();
    // The model engine would take its snapshots past the wrapper, without the wrapper's versions.
    const { violations } = runSeed({ protocol, plan: withoutFeatures(planOf(protocol, seed, 10)), plants: { machine }, crc32 });
    expect(violations, `seed ${seed}`).toEqual([]);
    let before = 1;
    for (const [index, versions] of [...inForce].sort(([a], [b]) => a - b)) {
      const [version = 0] = versions;
      expect(versions.size, `seed ${seed}, entry ${index}`).toBe(1);
      expect(version, `seed ${seed}, entry ${index}`).toBeGreaterThanOrEqual(before);
      before = version;
    }
    risen.add(before);
  }
  expect(Math.max(...risen)).toBeGreaterThan(2);
});
