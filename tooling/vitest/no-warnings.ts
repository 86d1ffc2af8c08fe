import process from 'node:process';
import { afterAll, afterEach, expect } from 'vitest';

// A printed warning looks like trouble to whoever runs the tests. A test that provokes a warning asserts it instead, with a spy on
// `process.emitWarning`. Node's own warnings are not checked, because they differ between its versions.
const printed: string[] = [];
// Late timers, a slow call, a slow disk and a saturated link tell of the machine's load, and not of the test.
const ofLoad = /a timer fired|have overrun the time slice|E_DISK_STALLED|the disk has fallen behind|is saturated at|is slow/u;
const record = ({ name, message }: Error): void =>
  void (name === 'QuorateWarning' && !ofLoad.test(message) && printed.push(message));
const expectNone = (): void => expect(printed.splice(0), 'warnings that no test has asserted').toEqual([]);

process.on('warning', record);
afterEach(async () => {
  // Node emits a warning in the next tick.
  await new Promise((resolve) => process.nextTick(resolve));
  if (printed.length > 0) expectNone();
});
afterAll(() => {
  process.off('warning', record);
  expectNone();
});
