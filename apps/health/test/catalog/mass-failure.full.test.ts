import { describe, expect, it } from 'vitest';
import { startChecks, type Prober } from '../../src/agent/catalog/start-checks.ts';
import { check, instance } from './definitions.ts';
import { scriptedMember } from './scripted-member.ts';

type Behaviour = 'passes' | 'refuses' | 'hangs' | 'slow' | 'no files';
const size = 1000;

/** A large service that is checked every 10 s, and then two small services that are checked each second. */
function fleet(maxProbes: number, instances = size) {
  const { member, machine, apply, world, advance, statusOf } = scriptedMember();
  const targets: Record<string, Behaviour> = { api: 'passes', web: 'passes', slow: 'slow' };
  const seen = { open: 0, mostOpen: 0, web: [] as number[], failed: new Set<string>() };
  const prober: Prober = (probe, done) => {
    const name = probe.kind === 'tcp' ? probe.host : '';
    const behaviour = targets[name];
    if (name === 'web') seen.web.push(world.nowMs);
    seen.mostOpen = Math.max(seen.mostOpen, ++seen.open);
    const result = { status: behaviour === 'refuses' ? 'critical' : 'passing', output: 'answer' } as const;
    const answer = () => done(behaviour === 'no files' ? undefined : result);
    if (behaviour !== 'hangs') member.host.at(world.nowMs + (behaviour === 'slow' ? 800 : 1), answer);
    return () => void seen.open--;
  };
  const add = (name: string, id: string, ms: number) => {
    const checks = [check(id, { serviceId: id, source: { kind: 'tcp', host: name, port: 1, intervalMs: ms, timeoutMs: ms } })];
    apply({ op: 'registerService', node: 'n1', service: { ...instance(id), name }, checks, replaceChecks: false });
  };
  for (let i = 0; i < instances; i++) add('api', `api${i}`, 10_000);
  for (const name of ['web', 'slow']) add(name, name, 1000);
  machine.subscribe(() => ['web', 'slow'].forEach((id) => statusOf(id) === 'critical' && seen.failed.add(id)));
  const start = () => startChecks({ ...member, maxProbes }, prober);
  const critical = () => machine.state.catalog.checksOn('n1').filter(({ status }) => status === 'critical').length;
  return { targets, seen, start, advance, statusOf, critical, world };
}

describe.each([68, 8192])('1 000 instances fail, with %i sockets', (maxProbes) => {
  it.each([
    ['hangs', 'while the member runs'],
    ['refuses', 'while the member runs'],
    ['hangs', 'before the member starts'],
  ] as const)('each %s %s, and the other checks go on', (behaviour, when) => {
    const { targets, seen, start, advance, statusOf, critical, world } = fleet(maxProbes);
    if (when.startsWith('before')) targets['api'] = behaviour;
    const checks = start();
    let isVerified = false;
    checks.whenVerified(() => (isVerified = true));
    advance(12_000);
    expect(isVerified).toBe(true);
    targets['api'] = behaviour;
    advance(25_000);
    const gaps = [...seen.web, world.nowMs].map((ms, i) => ms - (seen.web[i - 1] ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(1400);
    expect([...seen.failed]).toEqual([]);
    const isShort = maxProbes < size && behaviour === 'hangs';
    if (isShort) expect(checks.probes().late).toBeGreaterThan(size / 5);
    else expect(critical()).toBe(size);
    for (const next of ['refuses', 'passes', 'hangs'] as const) {
      targets['web'] = next;
      advance(2500);
      expect(statusOf('web')).toBe(next === 'passes' ? 'passing' : 'critical');
    }
    Object.assign(targets, { api: 'passes', web: 'passes' });
    advance(35_000);
    expect([critical(), checks.probes().late]).toEqual([0, 0]);
    checks.stop();
    expect(seen.open).toBe(0);
    expect(seen.mostOpen).toBeLessThanOrEqual(maxProbes);
  });
});

it('a start among many healthy checks fails none of them for its wait in the queue', () => {
  const { start, advance, critical } = fleet(340, 5000);
  start();
  for (let ms = 0; ms < 6000; ms += 200) {
    advance(200);
    expect(critical()).toBe(0);
  }
});

it('a lack of open files makes probes late, and fails no check', () => {
  const { targets, start, advance, critical } = fleet(340, 5000);
  Object.assign(targets, { api: 'no files', web: 'no files' });
  const checks = start();
  advance(12_050);
  expect([critical(), checks.probes().late]).toEqual([0, 5001]);
});
