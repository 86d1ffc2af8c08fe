import { expect, onTestFinished, test, vi } from 'vitest';
import { TimeDriver } from '../src/awaiting/time-driver.ts';
import { VirtualTime } from '../src/scheduler.ts';

test('a sandbox that hides MessageChannel gets advice', () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('MessageChannel', undefined);
  expect(() => new TimeDriver(new VirtualTime())).toThrow('@jest-environment node');
});
