import { firstWithMutations, lastWithoutFeatures, newestRelease } from './releases.ts';
import { testUpgradeFrom } from './upgrade-from.ts';

testUpgradeFrom(newestRelease, 'ci');
testUpgradeFrom(lastWithoutFeatures, 'ci');
// Only the test of an edited `initial` needs this release in CI.
testUpgradeFrom(firstWithMutations, 'ci');
