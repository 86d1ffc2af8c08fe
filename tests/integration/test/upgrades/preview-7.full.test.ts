// earlier-releases.nightly.ts has the other releases and protocols, and the way through Preview 8.
import { beforeAll, describe, test } from 'vitest';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';
import { lacksEtcdctl } from '../fixtures/operated-cluster.ts';
import { restartAsWhole, useIdsWithOneGone } from './refused-release.ts';

const release = '2c08793';

describe.skipIf(lacksRelease(release))('the newest release that cannot run beside this one', () => {
  let built: Awaited<ReturnType<typeof buildRelease>>;
  beforeAll(async () => (built = await buildRelease(release)).remove);

  test.skipIf(lacksEtcdctl)('is refused by name, and restarts as a whole', () => restartAsWhole('raft', built.kv));
  test('has stored data on which command ids work with a member gone for good', () => useIdsWithOneGone(built.root));
});
