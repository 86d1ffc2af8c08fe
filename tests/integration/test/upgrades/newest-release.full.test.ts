import { newestRelease } from './releases.ts';
import { testUpgradeFrom } from './upgrade-from.ts';

testUpgradeFrom(newestRelease);
