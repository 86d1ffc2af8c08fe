import { releases } from './releases.ts';
import { testUpgradeFrom } from './upgrade-from.ts';

// The first two releases have only two of the services, and tests of their own.
for (const release of releases.slice(2, -1)) testUpgradeFrom(release);
