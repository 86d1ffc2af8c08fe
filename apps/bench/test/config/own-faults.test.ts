import { expect, test } from 'vitest';
import { configProblems } from '../../src/config/check-config.ts';

test.each([
  [{ star: [[0, 'heal']] }, 'built-in fault'],
  [{ mine: [0, 'kill', 'leader'] }, 'a list of steps'],
  [{ mine: [['kill', 'leader']] }, 'whole milliseconds'],
  [{ mine: [[10_001, 'heal']] }, 'from 0 to 10000'],
  [{ mine: [[0, 'crash', 'leader']] }, 'The actions are kill,'],
  [{ mine: [[0, 'cut', 'leader']] }, 'needs 2 different members'],
  [{ mine: [[0, 'kill', 'boss']] }, 'There is no member “boss”'],
])('refuses the faults %j', (faults, text) => {
  expect(configProblems({ faults })).toEqual([expect.stringContaining(text)]);
});
