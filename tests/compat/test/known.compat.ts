import { expect, onTestFinished, test } from 'vitest';
import { run } from '../harness/processes.mjs';
import { enterProject } from '../harness/user-project.mjs';

test.each([
  ['accepts a new field', '{"list":[1],"id":7,"more":0}', 0],
  ['refuses another value', '{"list":[2],"id":7}', 1],
  ['refuses a longer list', '{"list":[1,2],"id":7}', 1],
  ['refuses a missing field', '{"list":[1]}', 1],
])('the comparison of the shell programs %s', async (_what, answer, code) => {
  onTestFinished(await enterProject());
  expect(await run('node', ['../known.mjs', '{"list":[1],"id":"*"}', answer])).toMatchObject({ code });
});
