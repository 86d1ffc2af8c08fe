import { vi } from 'vitest';
import { waitTimeoutMs } from './test-settings.ts';

// Vitest has a setting for the timeout of `expect.poll`, but none for that of `vi.waitFor`. This file runs again for each test file.
const { waitFor } = vi;
const waitLonger: typeof waitFor = (check, options = {}) =>
  waitFor(check, typeof options === 'number' ? options : { timeout: waitTimeoutMs, ...options });
if (waitFor.name !== waitLonger.name) vi.waitFor = waitLonger;
