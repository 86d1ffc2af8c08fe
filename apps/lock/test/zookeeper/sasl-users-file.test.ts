import { writeFileSync } from 'node:fs';
import { firstStartFlags } from '@quorate/server/internal';
import { expect, test } from 'vitest';
import { lockService } from '../../src/lock-service.ts';
import { saslUsers } from '../../src/zookeeper/sockets/zookeeper-flags.ts';
import { testFolder } from '../fixtures/migration-source.ts';

test.each([
  [undefined, /cannot be read \(ENOENT/u],
  ['', /is empty/u],
  ['{}', /has no users/u],
  ['["hunter2"]', /does not hold an object/u],
  ['{"app": "hunter2",}', /is not JSON .*position 18/u],
  ['{"app": hunter2}', /is not JSON .*double quotes/u],
  ['{"app": 1234}', /for "app" that is not a string/u],
  ['{"app": ""}', /empty password for "app"/u],
])('the error for the SASL users file %j names the cause, and no password', (content, cause) => {
  const path = testFolder()('users.json');
  if (content !== undefined) writeFileSync(path, content);
  const problem = saslUsers(firstStartFlags(lockService(), { argv: [`--sasl-users-file=${path}`], env: {} }).flags);
  expect(problem).toMatch(cause);
  expect(problem).not.toContain('hunter2');
});
