import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root, workspaceFolders } from '../../../../tooling/setup/repository.mjs';
import { filesOfTests } from '../../../../tooling/setup/testing/left-out.mjs';

const systemImport = /from '(?:node:(?:fs|fs\/promises|child_process|os|path)|@quorate\/processes)'/u;
const relativeImport = /(?<=from ')\.[^']+\.(?:ts|mjs)(?=')/gu;

/** The files of `npm test` that import a module for files or processes, themselves or through a helper. The paths start at the root. */
export function systemTests(): string[] {
  const files: string[] = filesOfTests(workspaceFolders());
  return files.filter((file) => /(?<!\.full)\.test\.ts$/u.test(file) && touchesSystem(join(root, file)));
}

function touchesSystem(test: string): boolean {
  const reached = new Set([test]);
  // A Set's iterator also visits what is added meanwhile.
  for (const file of reached) {
    const text = readFileSync(file, 'utf8');
    if (systemImport.test(text)) return true;
    const helpers = (text.match(relativeImport) ?? []).filter((path) => !path.includes('/src/'));
    // Some tests have programs as strings, whose imports lead nowhere.
    for (const helper of helpers.map((path) => join(dirname(file), path))) if (existsSync(helper)) reached.add(helper);
  }
  return false;
}
