import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { root } from '../../../tooling/setup/repository.mjs';
import { offers } from '../harness/offers.mjs';
import { productFolders } from '../harness/user-project.mjs';

const read = (...path) => readFileSync(join(root, ...path), 'utf8');

const promised = productFolders.filter((folder) => existsSync(join(root, folder, 'api.txt')));

/** Writes what users' programs may rely on: the exported names, the examples of the manual, and the offers. */
export async function recordInterface(folder) {
  writeFileSync(join(folder, 'names.json'), `${JSON.stringify(await exportedNames(), undefined, 1)}\n`);
  writeFileSync(join(folder, 'examples.md'), examples());
  const errors = read('docs/reference/errors.md');
  const isDocumented = (line) => !line.startsWith('error ') || errors.includes(`\`${line.slice('error '.length)}\``);
  writeFileSync(join(folder, 'offers.txt'), `${(await offers()).filter(isDocumented).join('\n')}\n`);
}

async function exportedNames() {
  const inProject = createRequire(resolve('program.mjs'));
  const names = {};
  for (const section of promised.flatMap((folder) => read(folder, 'api.txt').split(/^# /mu).slice(1))) {
    const [entry, ...lines] = section.split('\n').filter((line) => line !== '');
    if (entry === '@quorate/replicated-log') continue; // Its README promises only the subpath kit.
    names[entry] = {
      values: Object.keys(await import(inProject.resolve(entry))),
      types: lines.map((line) => line.split(' ').at(-1)),
    };
  }
  return names;
}

function examples() {
  const ofReadmes = ['.', ...promised].flatMap((folder) => read(folder, 'README.md').match(/^```ts\n.*?^```\n/gmsu) ?? []);
  const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((page) => page.endsWith('.md'));
  // In the manual only whole programs in TypeScript count. The other blocks are excerpts, or quote a file in JavaScript.
  const ofManual = pages
    .toSorted()
    .flatMap((page) => read('docs', page).match(/(?<!\.mjs -->\n\n)^```ts\nimport .*?^```\n/gmsu) ?? []);
  const selfContained = [...ofReadmes, ...ofManual].filter((example) => !/from '(?!@quorate\/|node:)/u.test(example));
  // They are compiled as .mts, where a generic arrow function needs this comma.
  return selfContained.join('\n').replaceAll(/= <([A-Z]\w*)>\(/gu, '= <$1,>(');
}
