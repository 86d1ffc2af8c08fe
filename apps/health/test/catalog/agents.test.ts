import type { Tenure } from '@quorate/interface';
import { describe, expect, it } from 'vitest';
import { startNode } from '../../src/agent/catalog/start-node.ts';
import type { CheckResult } from '../../src/machine/catalog/records.ts';
import { check, instance } from './definitions.ts';
import { scriptedMember } from './scripted-member.ts';

const tcp = { kind: 'tcp', host: 'db', port: 1, intervalMs: 10_000, timeoutMs: 2000 } as const;
const passing: CheckResult = { status: 'passing', output: '' };

describe('the checks of a member', () => {
  it('does not count its own stall towards a TTL or a timeout', () => {
    const { world, probes, start, advance, register, statusOf } = scriptedMember();
    start();
    register(check('ttl'));
    register(check('tcp', { source: tcp }));
    advance(1000);
    world.nowMs += 60_000;
    advance(500);
    expect([statusOf('ttl'), statusOf('tcp'), probes[0]?.isOpen]).toEqual(['passing', 'passing', true]);
    advance(8500);
    expect([statusOf('ttl'), statusOf('tcp'), probes[0]?.isOpen]).toEqual(['critical', 'critical', false]);
  });

  it('repeats a lost command, and corrects one that is applied late', () => {
    const { world, apply, start, advance, register, statusOf } = scriptedMember();
    const checks = start();
    register(check('ttl'));
    world.isCutOff = true;
    advance(11_000);
    world.isCutOff = false;
    advance(600);
    expect(statusOf('ttl')).toBe('critical');
    checks.report('ttl', passing, () => {});
    expect(world.lost).not.toEqual([]);
    for (const command of world.lost) apply(command);
    advance(100);
    expect(statusOf('ttl')).toBe('passing');
  });

  it('ignores the probes and commands of an older registration, but keeps an unchanged probe running', () => {
    const { world, probes, apply, start, advance, register, statusOf } = scriptedMember();
    start();
    register(check('tcp', { source: tcp }));
    world.isCutOff = true;
    advance(13_500);
    world.isCutOff = false;
    register(check('tcp', { source: tcp }));
    expect(probes[1]?.isOpen).toBe(true);
    register(check('tcp', { source: { ...tcp, port: 2 } }));
    probes[1]?.done({ status: 'warning', output: '' });
    expect(world.lost).not.toEqual([]);
    for (const command of world.lost) apply(command);
    expect([statusOf('tcp'), probes[1]?.isOpen]).toEqual(['passing', false]);
  });

  it('spreads the probes of critical checks after a start, keeps at most 256 open, and leaves nothing behind when it stops', () => {
    const { probes, timers, start, advance, register } = scriptedMember();
    for (let i = 0; i < 400; i++) register(check(`c${i}`, { status: 'critical', source: { ...tcp, timeoutMs: 60_000 } }));
    const checks = start();
    advance(1000);
    expect(probes.length).toBeGreaterThan(30);
    expect(probes.length).toBeLessThan(50);
    advance(10_000);
    expect(probes.filter(({ isOpen }) => isOpen)).toHaveLength(256);
    checks.stop();
    expect([probes.filter(({ isOpen }) => isOpen).length, timers.size]).toEqual([0, 0]);
  });

  it('removes a service only after its check was critical for the whole time', () => {
    const { machine, apply, start, advance } = scriptedMember();
    const checks = start();
    const ttl = check('ttl', { serviceId: 'web', status: 'critical', deregisterAfterMs: 60_000 });
    apply({ op: 'registerService', node: 'n1', service: instance('web'), checks: [ttl], replaceChecks: false });
    advance(59_000);
    checks.report('ttl', passing, () => {});
    apply({ op: 'reapService', node: 'n1', id: 'ttl', modifyIndex: 2 });
    advance(69_000);
    expect(machine.state.catalog.hasInstances('web')).toBe(true);
    advance(1200);
    expect(machine.state.catalog.hasInstances('web')).toBe(false);
  });

  it.each(['critical', 'passing'] as const)(
    'counts the critical time before its start, once a probe has answered: %s',
    (status) => {
      const { member, machine, apply, probes, start, advance } = scriptedMember();
      Object.assign(member.replica, { hooks: { ageMs: () => 3_600_000 } });
      const old = check('tcp', { serviceId: 'web', status: 'critical', source: tcp, deregisterAfterMs: 3_600_000 });
      apply({ op: 'registerService', node: 'n1', service: instance('web'), checks: [old], replaceChecks: false });
      start();
      advance(7000);
      probes[0]?.done({ status, output: '' });
      // The next probe times out, which begins a new period.
      advance(20_000);
      expect(machine.state.catalog.hasInstances('web')).toBe(status === 'passing');
    },
  );

  it.each([
    [10_000, 10_000],
    [600_000, 60_000],
  ])('counts the critical time before its start, once a TTL of %i ms has had no heartbeat for %i ms', (ttlMs, waitMs) => {
    const { member, machine, apply, start, advance } = scriptedMember();
    Object.assign(member.replica, { hooks: { ageMs: () => 3_600_000 } });
    const old = check('ttl', {
      serviceId: 'web',
      status: 'critical',
      source: { kind: 'ttl', ttlMs },
      deregisterAfterMs: 3_600_000,
    });
    apply({ op: 'registerService', node: 'n1', service: instance('web'), checks: [old], replaceChecks: false });
    start();
    advance(waitMs - 500);
    expect(machine.state.catalog.hasInstances('web')).toBe(true);
    advance(1000);
    expect(machine.state.catalog.hasInstances('web')).toBe(false);
  });
});

it('a leader that has stalled hears its peers before it judges them', () => {
  const { member, machine, apply, world, advance } = scriptedMember();
  apply({ op: 'announceNode', node: { name: 'n2', memberId: 2, clusterId: '', clientUrls: [], peerUrls: [] } });
  startNode(member, { whenVerified: (done) => done() });
  machine.duties?.({
    number: 1,
    now: () => world.nowMs,
    at: (atMs, run) => member.host.at(atMs, run),
    propose: apply,
  } satisfies Tenure);
  world.nowMs += 60_000;
  advance(500);
  world.heardAt = world.nowMs;
  advance(4900);
  expect(machine.state.catalog.isAlive('n2')).toBe(true);
  advance(500);
  expect(machine.state.catalog.isAlive('n2')).toBe(false);
});
