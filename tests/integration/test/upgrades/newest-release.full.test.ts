import { expect } from 'vitest';
import { releases } from './releases.ts';
import { testUpgradeFrom } from './upgrade-from.ts';

testUpgradeFrom(releases.at(-1) ?? expect.unreachable('.ci/install lists no release'));
