import { expect, test } from 'vitest';
import { sharedStorageSuite } from '../src/storage/shared-storage-suite.ts';
import { storageSuite } from '../src/storage/storage-suite.ts';
import { transportSuite } from '../src/transport/transport-suite.ts';

test.each([storageSuite, sharedStorageSuite, transportSuite])('a suite refuses a misspelt option (%#)', (suite) => {
  expect(() => suite(undefined as never, { checkCaller: true } as never)).toThrow(/^E_USAGE: .*unknown option checkCaller/u);
});
