import { at } from '@quorate/interface';
import { expect, test } from 'vitest';
import { checkWakeUps } from '../src/check-wake-ups.ts';
import type { MemberRuntime } from '../src/member-runtime.ts';
import { leading, ScriptedMember } from './fixtures/scripted-member.ts';

/** A leader that has caught up, and whose control plane therefore has nothing to do. */
function restingLeader() {
  const scripted = new ScriptedMember();
  scripted.give({ role: leading(1) });
  scripted.give({ reads: [{ context: at(scripted.readContexts, 0), index: 0, method: 'read-index', validUntil: Infinity }] });
  const { replica } = scripted.node;
  expect(replica.status().caughtUp).toBe(true);
  const submit = () => {
    scripted.cluster.submit(scripted.node, 'set a 1');
    scripted.cluster.world.pass(5);
  };
  submit();
  return { replica, ...(replica as MemberRuntime<unknown>).parts, submit };
}

test('a command does not visit the control plane, and a request does', () => {
  const { control, member, submit } = restingLeader();
  const skipped = new Set();
  control.onSkipped = (phase) => skipped.add(phase);
  submit();
  expect(skipped.size).toBe(5);
  skipped.clear();
  member.request();
  submit();
  expect(skipped.size).toBe(0);
});

test('the check fails a member whose component has work without a wake-up', () => {
  const { replica, links, submit } = restingLeader();
  checkWakeUps(replica);
  submit();
  expect(replica.status().state).toBe('running');
  links.watch.silences += 1;
  submit();
  expect(replica.status().state).toBe('failed');
});
