import { expect, test } from 'vitest';
import { pageSteps } from '../page-steps.mjs';

const block = (language: string, code: string): string => `\`\`\`${language}\n${code}\n\`\`\`\n\n`;
const file = block('js', '// a.mjs\none();\ntwo();\none();');

test('a command gets the output that follows it, and one that is not run is left out', () => {
  const page = `<!-- not run: slow -->\n\n${block('sh', 'make')}${block('sh', 'ls')}It prints:\n\n${block('text', 'a.mjs')}`;
  expect(pageSteps(page)).toEqual([{ script: 'ls\n', output: 'a.mjs\n' }]);
});

test('a change writes the whole file again', () => {
  const [, step] = pageSteps(file + block('diff', ' // a.mjs\n-two();\n+three();\n one();'));
  expect(step?.script).toContain('\n// a.mjs\none();\nthree();\none();\n');
});

test.each([
  [block('js', 'one();'), 'names no file'],
  [block('diff', ' // a.mjs\n-one();'), 'fits 2 places'],
  [block('diff', ' // b.mjs\n-two();'), 'fits 0 places'],
])('a reader could not follow %j', (text, problem) => {
  expect(() => pageSteps(file + text)).toThrow(problem);
});
